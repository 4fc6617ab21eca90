"""签到表 of events and meetings: its columns, and the free lines below the names."""

from collections.abc import Sequence

from xiqiao.core.paper import Facts, Paper, Table

TITLE = "签　到　表"
#: Head and width in millimetres. Columns without a value are left free for writing.
COLUMNS = {"序号": 16, "姓名": 32, "身份": 32, "签名": 46, "备注": 30}
#: Free rows for other people who come.
SPARE = 5
#: Rows of the first sheet. If only two to four of them are left, no further free rows begin a second sheet.
ON_FIRST_SHEET = 14


def sign_in_paper(facts: Sequence[tuple[str, str]], people: Sequence[Sequence[str]]) -> Paper:
    """Return the paper for signing in. `people`: name, standing and the further columns of each."""
    room = ON_FIRST_SHEET - len(people)
    spare = room if 2 <= room < SPARE else SPARE
    names = enumerate([*people, *[()] * spare], 1)
    rows = [[str(number), *person, *[""] * (len(COLUMNS) - 1 - len(person))] for number, person in names]
    table = Table(list(COLUMNS), rows, list(COLUMNS.values()), height=10)
    return Paper(TITLE, (Facts([(label, text or "　") for label, text in facts], 24), table))
