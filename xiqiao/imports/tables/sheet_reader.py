"""Reading of a table's rows. Titles and headings apply to the rows below them; problems are noted for the user."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from xiqiao.imports.cells.columns import Column, plain_header, spaceless
from xiqiao.imports.cells.plan_dates import is_yearless, with_year, year_in
from xiqiao.imports.cells.readers import CellError, CellInDoubt, LeftOut, Repaired, person_name, shown_text
from xiqiao.imports.headers.headings import SECTIONS, ColumnHeading
from xiqiao.imports.headers.row_states import COME_IN, ROW_STATE
from xiqiao.imports.tables.invalid_rows import note_invalid, note_invalid_title, note_remarks, summarise_remarks
from xiqiao.imports.tables.remarks import find_doubtful_remark
from xiqiao.imports.tables.row_splitting import split_row
from xiqiao.imports.tables.rows import ERROR, NOTE, WARNING, Row
from xiqiao.imports.tables.sections import NO_ROW, NO_ROW_ALONE
from xiqiao.imports.tables.sheet_table import MONTH_HEADER, SheetTable
from xiqiao.imports.tables.texts import (
    CELL_NOT_READ,
    LEFT_OUT_SENTENCES,
    LONGEST_QUOTE,
    ROW_BY_ROW,
    FindingKind,
    question_for_all,
)
from xiqiao.imports.tables.titles import month_heading, month_in, title_of_former_members

#: A day that needs the month of a title, a heading or another column: 5日, 上旬.
DAY_WITHOUT_MONTH = re.compile(
    r"\d{1,2}([-~～—–至到]+\d{1,2})?[日号]|\d{1,2}$|[上中下]旬|月?[初底末]\s*$|第.个?(周|星期)", re.ASCII
)
NUMBER_OF_MONTH = re.compile(r"([1-9]|1[0-2])月?份?")
#: Texts for a day that is still open, below a month.
NO_DAY_YET = ("", "待定", "未定", "另行通知")
#: Rows that Excel adds for 分类汇总.
SUBTOTAL = re.compile(r"\S.* (汇总|计数|平均值)|总(计数?|平均值)")


class SheetReader:
    """Reader of the rows of one table. `reader.read_workbook` explains `year`, `answers` and `has_sections`."""

    def __init__(self, table: SheetTable, *, year: int | None, answers: Mapping[str, str], has_sections: bool) -> None:
        self.table = table
        self.answers = answers
        self.has_sections = has_sections
        self.year = year_in(table.title) or year_in(table.sheet.name) or year
        self.month = month_in(table.title, table.sheet.name)
        #: Values that titles and headings give to all rows below them, by column.
        self.section_values = {**table.title_values}
        #: Whether the last heading such as 已转出党员 also applies below the headings of units.
        self.state_spans_units = False
        #: Title or sheet name that marks the whole table as people who left, whatever its headings say.
        self.former_title = (
            title_of_former_members(table.title, table.sheet.name) if table.headers.is_of_members else ""
        )
        #: Texts of the cells for which rows were skipped, by reason.
        self.skipped_texts = defaultdict[str, list[str]](list)

    def rows(self) -> list[Row]:
        """Read and return all data rows, and add warnings about skipped rows and vague remarks to the table."""
        rows = [*self._read_rows()]
        for reason, texts in self.skipped_texts.items():
            self.table.note(WARNING, "、".join(dict.fromkeys(texts)) + reason, kind=FindingKind.SKIPPED)
        summarise_remarks(self.table, rows)
        return rows

    def _read_rows(self) -> Iterator[Row]:
        """Yield the data rows with the values from the headings above them. Omit rows whose `makes_row` is empty."""
        table = self.table
        reads_headings = table.headers.answers.get(SECTIONS) != ""
        necessary_keys = [column.key for column in table.columns.values() if column.makes_row]
        if table.sections:
            self._offer_headings_as_column(is_read=reads_headings)
        for number, is_hidden, cells in table.sheet.rows:
            if number in table.sections and reads_headings:
                self._apply_heading(number)
            elif number <= table.header.last or number in table.sections:
                continue
            elif month := month_heading(cells):
                self.month = month
                self.year = year_in("".join(map(shown_text, cells))) or self.year
            elif self._is_row(number, cells):
                for row_cells in split_row(table, number, cells):
                    row = self._read_row(number, row_cells, is_hidden=is_hidden)
                    # An empty cell gives None. A faulty cell sets no key, so its row is kept and shows the error.
                    if row.is_skipped or all(row.values.get(key, "") is not None for key in necessary_keys):
                        yield row

    def _offer_headings_as_column(self, *, is_read: bool) -> None:
        """List the section headings in `table.headings` like a column, so that the user can choose not to read them."""
        columns, words = zip(*self.table.sections.values(), strict=True)
        key = columns[0].key if is_read else ""
        self.table.headings.append(ColumnHeading(SECTIONS, key, samples="、".join(words[:2]), letter="—"))

    def _apply_heading(self, number: int) -> None:
        """Make the value of the heading in row `number` the default for the rows below, and add a note about it.

        It ends the headings of lower levels: a new branch ends the last 党小组.
        """
        table = self.table
        column, word = table.sections[number]
        # Importers declare wider columns first: the branch before its 党小组.
        column_order = [*table.headers.by_key, ROW_STATE]
        kept_keys = column_order[: column_order.index(column.key)]
        # 已转出党员 usually ends at the next heading. If it stands above the header or directly above another heading,
        # it covers all units below, until a heading such as 正式党员.
        if column.key == ROW_STATE:
            self.state_spans_units = number < table.header.first or number + 1 in table.sections
        elif self.state_spans_units and not column.is_membership:
            kept_keys.append(ROW_STATE)
        self.section_values = {key: value for key, value in self.section_values.items() if key in kept_keys}
        self.section_values[column.key] = column.read(word)
        table.note(NOTE, f"从这一行起，{column.label}按“{word}”读入。", number=number, index=0)

    def _is_row(self, number: int, cells: Sequence[Any]) -> bool:
        """Return whether a row holds data. Empty rows, totals, remarks and repeated headers do not.

        For a total or a remark, a note or warning is added to the sheet.
        """
        table = self.table
        texts = {index: text for index, cell in enumerate(cells) if (text := shown_text(cell))}
        column_texts = {index: plain_header(text) for index, text in texts.items() if index in table.columns}
        if not column_texts:
            return False
        first_text, *other_texts = texts.values()
        has_only_figures = not any(re.search(r"[^\W\d]", text) for text in other_texts)
        is_total = NO_ROW.fullmatch(spaceless(first_text)) or (has_only_figures and SUBTOTAL.fullmatch(first_text))
        if is_total or (not other_texts and self._is_remark(number, first_text, indexes=column_texts.keys())):
            may_name_members = table.headers.is_of_members and find_doubtful_remark(first_text, is_remark=False)
            level = WARNING if may_name_members else NOTE
            table.note(level, "看来是合计或说明，没有读入。", number=number, index=0, cell=first_text)
            return False
        for index, word in column_texts.items():
            if table.columns[index].read is person_name and word in table.headers.by_header:
                return False  # nobody is called 姓名
        # A repeated header has nothing but the header's own texts.
        return any(
            word not in {"", *map(plain_header, table.header.levels[index])} for index, word in column_texts.items()
        )

    def _is_remark(self, number: int, text: str, *, indexes: Iterable[int]) -> bool:
        """Return whether the only text of a row is a remark: it is merged across the list, or is a signature."""
        if not self.has_sections and self._has_wide_cell(number):
            return True
        required_columns = [self.table.columns[index] for index in indexes if self.table.columns[index].is_required]
        is_day = text[0].isdigit() and any(column.can_read(text) for column in required_columns)
        return not is_day and NO_ROW_ALONE.fullmatch(spaceless(text)) is not None

    def _has_wide_cell(self, number: int) -> bool:
        """Return whether a cell of the row is merged across several columns of the list."""
        return any(
            top == bottom == number and len(self.table.columns.keys() & range(left - 1, right)) > 1
            for top, left, bottom, right in self.table.sheet.merged
        )

    def _read_row(self, number: int, cells: Sequence[Any], *, is_hidden: bool) -> Row:
        """Build a `Row` from the cells, headings and the user's answers, and add errors, warnings and questions."""
        table = self.table
        # The value may be in a doubtful column. The placeholder "" keeps it from being reported as missing.
        row = Row(table.sheet.name, number, {key: "" for key in table.proposed_keys if key})
        faulty_keys = self._read_cells(row, cells)
        for key, value in self.section_values.items():
            if key != ROW_STATE and not row.values.get(key):
                row.values[key] = value
        self._note_empty(row, faulty_keys)
        if title := self.section_values.get(ROW_STATE, self.former_title[:LONGEST_QUOTE]):
            note_invalid_title(table, row, str(title))
        note_invalid(table, row, cells)
        self._fill_missing_columns(row)
        for index, header in table.yes_no_headers.items():
            word = spaceless(shown_text(table.cell(number, index, cells)))
            if "是否" in header or COME_IN in word:
                row.yes_no_words[header] = word
        if table.headers.is_of_members and COME_IN in str(row.values.get("note", "")):
            row.yes_no_words["备注"] = COME_IN
        if table.headers.is_of_members and row.is_sound:
            note_remarks(table, row, cells)
        if is_hidden:
            table.note(WARNING, "这一行在表格里是隐藏的（常见于已转出的人），请核对是否该导入。", row=row)
        return row

    def _read_cells(self, row: Row, cells: Sequence[Any]) -> set[str]:
        """Read the cells into `row.values`, and return the keys of the columns whose cell has an error.

        Errors, warnings, and questions about ambiguous cells are added to the row.
        """
        table = self.table
        faulty_keys = set[str]()
        month = self._month_beside(row.number, cells) or self.month
        for index, column in table.columns.items():
            cell = table.joined_cell(row.number, index, cells)
            if (row.number, index) in table.merged_values:
                row.continued.add(column.key)
            try:
                value = column.read(self._with_month_and_year(column, index, cell, month=month))
                row.values[column.key] = value
                if column.second_value:
                    row.values |= column.second_values(cell)
                if isinstance(value, Repaired):
                    table.note(WARNING, value.remark, index=index, cell=cell, row=row)
            except CellInDoubt as doubt:
                answer = self._answer_or_ask(
                    row,
                    question_for_all_rows=f"{column.label}{doubt.column_question}",
                    question_for_row=(
                        f"第{row.number}行{row.title}的{column.label}写着{shown_text(cell)}，{doubt.row_question}"
                    ),
                    choices=[*doubt.answers],
                )
                row.values[column.key] = column.read(doubt.answers.get(answer))
                if not answer:
                    faulty_keys.add(column.key)
                    table.note(ERROR, str(doubt), index=index, cell=cell, row=row)
            except LeftOut as error:
                row.values[column.key] = None
                if column.makes_row:  # the preview usually lacks the row, so the sheet gets a note too
                    faulty_keys.add(column.key)
                    table.note(ERROR, str(error), index=index, cell=cell, kind=FindingKind.SKIPPED, row=row)
                    self.skipped_texts[str(error)].append(shown_text(cell)[:LONGEST_QUOTE])
                else:
                    table.note(WARNING, f"{CELL_NOT_READ}{error}", index=index, cell=cell, row=row)
            except ValueError as error:
                faulty_keys.add(column.key)
                table.note(ERROR, str(error), index=index, cell=cell, kind=getattr(error, "kind", ""), row=row)
        return faulty_keys

    def _month_beside(self, number: int, cells: Sequence[Any]) -> str:
        """Return the row's month from the table's separate month column, in the form 3月; "" if there is none."""
        index = self.table.month_index
        month = "" if index is None else shown_text(self.table.cell(number, index, cells)).removesuffix("份")
        return f"{month}月" if month.isdecimal() else month

    def _note_empty(self, row: Row, faulty_keys: Collection[str]) -> None:
        """Add an error for each required column whose cell is empty, unless it has an error already."""
        indexes = {column.key: index for index, column in self.table.columns.items()}
        for column in self.table.headers.by_key.values():
            keys = [key for key in (column.key, column.replaced_by, column.spare_key) if key and key in indexes]
            has_value = any(row.values.get(key) is not None or key in faulty_keys for key in (*keys, column.key))
            if column.is_required and keys and not has_value:
                label = column.label
                self.table.note(
                    ERROR, f"没有填{label}。", index=indexes[keys[0]], label=label, kind=FindingKind.MISSING, row=row
                )

    def _answer_or_ask(
        self, row: Row, *, question_for_all_rows: str, question_for_row: str, choices: Sequence[str]
    ) -> str:
        """Return the user's answer for all rows, or for this row if they chose to answer row by row.

        Without an answer, add the open question to `row.asks` and return "".
        """
        answer = self.answers.get(question_for_all_rows, "")
        if answer == ROW_BY_ROW:
            answer = self.answers.get(question_for_row, "")
            if not answer:
                row.asks[question_for_row] = [*choices]
        elif not answer:
            row.asks[question_for_all_rows] = [*choices, ROW_BY_ROW] if choices else []
        return answer

    def _fill_missing_columns(self, row: Row) -> None:
        """Fill required columns that the table lacks, from the row's title or the user's answers.

        Without an answer, the row gets a question and an error. Nothing is done for a row that has no question yet and
        has an error that no answer can resolve.
        """
        answerable_kinds = {*LEFT_OUT_SENTENCES, FindingKind.NO_YEAR}
        errors = [finding for finding in row.findings if finding.level is ERROR]
        if not row.asks and any(error.kind not in answerable_kinds for error in errors):
            return
        for column in self.table.missing:
            if row.values.get(column.key):
                continue
            if column.header_values:
                # The title may begin with the kind (支委会研究计划), but 党员大会精神学习 refers to another meeting.
                kind = re.match(f"({column.header_values})(?!精神)", plain_header(row.title))
                if kind:
                    row.values[column.key] = column.read(kind[1])
                    continue
            for_all_rows = question_for_all(column.label)
            for_row = f"第{row.number}行{row.title}的{column.label}？"  # namesakes must not share an answer
            answer = self._answer_or_ask(
                row, question_for_all_rows=for_all_rows, question_for_row=for_row, choices=column.fixed_values
            )
            row.missing[column.key] = for_row if for_row in row.asks else for_all_rows
            try:
                row.values[column.key] = column.read(answer)
                row.values |= column.second_values(answer)
            except ValueError as error:
                self.table.note(ERROR, str(error), row=row)
            if not answer:
                self.table.note(ERROR, f"没有填{column.label}。", label=column.label, kind=FindingKind.MISSING, row=row)

    def _with_month_and_year(self, column: Column, index: int, cell: Any, *, month: str) -> Any:
        """Return a date cell completed with `month` and the list's year where it lacks them; other cells unchanged.

        If no year is known, a date that Excel stored keeps the year in which it was typed, and any other date without a
        year raises CellError.
        """
        if not column.year_above:
            return cell
        word = shown_text(cell)
        if MONTH_HEADER.fullmatch(plain_header(self.table.header_texts[index])) and NUMBER_OF_MONTH.fullmatch(word):
            cell = f"{word.rstrip('月份')}月"
        elif month and not isinstance(cell, dict) and DAY_WITHOUT_MONTH.match(word):
            cell = f"{month}{word}{'日' if word.isdecimal() else ''}"
        elif month and column.is_required and word in NO_DAY_YET:
            cell = month
        if not is_yearless(cell):
            return cell
        if self.year is None and not isinstance(cell, dict):
            raise CellError("没有写年份，请说明是哪一年的，或写成 2027-3-5 这样。", FindingKind.NO_YEAR)
        return with_year(cell, self.year) if self.year else cell
