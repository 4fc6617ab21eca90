"""Kinds of findings, and sentences and questions that several modules share."""

from enum import StrEnum

#: Most characters of a cell that are quoted.
LONGEST_QUOTE = 40
#: End of the sentence for each invalid row.
ROW_NOT_READ = "这一行没有读入。"
NO_MEMBER_YET = f"还不是党员，{ROW_NOT_READ}"
#: A batch stores each answer under the text of its question, so do not reword the following questions and answers.
WHICH_YEAR = "没有写年份的日期是哪一年的？"
WHETHER_STRUCK = "划掉的行要读入吗？"
ANSWER_READ = "读入"
ANSWER_SKIP = "不读入"
#: Answer after which the question is asked for each row.
ROW_BY_ROW = "各有不同，逐个说明"
ANSWER_ESTABLISH = "设立"
ANSWER_DECLINE = "不设立"
ANSWER_RENAME = "改名"
ANSWER_KEEP_NAME = "名称不改"
#: Question for the first day in branches without members. It is never shown: keeping the default date answers it.
FIRST_DAY = "还没有党员的支部，从哪天算起？"


class FindingKind(StrEnum):
    """Kinds of findings that the program treats in a special way. All others are only shown."""

    LEFT_OUT = "left_out"  # a row that is not valid any more
    CANDIDATE = "candidate"  # a person who is not a member yet
    STRUCK = "struck"  # a row that is struck out
    NO_YEAR = "no_year"  # a date whose year the user is asked for
    MISSING = "missing"  # the value of a required column is nowhere in the list
    REMARK = "remark"  # somebody may have left
    PRIVATE = "private"  # a column that is never read
    UNREAD = "unread"  # an unknown column
    NO_HEADER = "no_header"  # a sheet in which no header was found
    NO_ROWS = "no_rows"  # a list that has its header and nothing to import
    LAYOUT = "layout"  # no choice of columns could explain the sheet
    OUT_OF_REACH = "out_of_reach"  # filled columns that are not read until the file is corrected
    SKIPPED = "skipped"  # cells that were left out, and their rows with them


#: Start of the finding about a dropped cell. Stored previews are grouped by it, so do not reword it.
CELL_NOT_READ = "这一格没有读入："
#: Sentences for rows that are not imported because the list says that they are invalid.
LEFT_OUT_SENTENCES = {
    FindingKind.LEFT_OUT: ROW_NOT_READ,
    FindingKind.CANDIDATE: NO_MEMBER_YET,
    FindingKind.STRUCK: f"划掉了，{ROW_NOT_READ}",
}
#: Sentences for invalid rows that the user includes anyway.
READ_ANYWAY_SENTENCES: dict[str, str] = {
    FindingKind.LEFT_OUT: "表里写着不算在内，按说明照样读入。",
    FindingKind.CANDIDATE: "还不是党员，按说明照样读入。",
    FindingKind.STRUCK: "划掉了，按说明照样读入。",
}


def question_for_all(label: str) -> str:
    """Return the question which value all rows have in a missing column. It is a stored key, so do not reword it."""
    return f"表里没有{label}，都是？"


def owner_question(sheet: str) -> str:
    """Return the question for the unit of a whole sheet. Its answer is stored under it, so do not reword it."""
    return f"“{sheet}”是哪个单位的名单？"


def row_key(sheet: str, number: int) -> str:
    """Return the key under which a batch stores the answer that a row is included. Do not change its form."""
    return f"{sheet} {number}"


def left_out_key(sheet: str, number: int, title: str) -> str:
    """Return the key under which a batch stores that the user excluded a row.

    It includes the title, because one row of a sheet may hold several units.
    """
    return f"{row_key(sheet, number)} {title}"


# A batch stores the answers about a unit that it brings along under the following questions. Do not reword them.


def establishment_question(name: str) -> str:
    return f"要一起设立吗：{name}"


def parent_question(name: str) -> str:
    return f"“{name}”的上级是哪个单位？"


def kind_question(name: str) -> str:
    return f"“{name}”是哪一类单位？"


def renaming_question(old_name: str, name: str) -> str:
    return f"“{old_name}”改名为“{name}”吗？"
