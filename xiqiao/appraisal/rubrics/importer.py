"""Read the office's table of indicators from Excel or Word.

It may have titles, merged cells, headings of sections, totals and lines for signatures. How a line is marked follows
from its criteria (`wording.py`). If any cell cannot be read, nothing is imported, and all faults are named.
"""

import re
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import takewhile
from pathlib import Path

from xiqiao.appraisal.rubrics.columns import (
    COLUMNS,
    COLUMNS_WITH_DEDUCTIONS,
    COLUMNS_WITHOUT_POINTS,
    KIND_WORDS,
    has_deductions,
)
from xiqiao.appraisal.rubrics.drafts import DraftLine, RubricDraft
from xiqiao.appraisal.rubrics.indicators import AFTERWARDS, Gathering, IndicatorKind, points_text, scale_as_written
from xiqiao.appraisal.rubrics.wording import has_deduction, points_in, without_points
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import shortened
from xiqiao.imports.cells import shown_text
from xiqiao.imports.columns import plain_header, spaceless
from xiqiao.imports.headings import ColumnHeading
from xiqiao.imports.rows import FindingLevel, Row, RowFinding, Tables
from xiqiao.imports.tables import read_workbook
from xiqiao.imports.workbook import RawSheet, refuse_unsuitable_file, unpack

#: Tables of indicators have some dozens of lines. More is another kind of list.
MOST_LINES = 200
PATIENCE_SECONDS = 20
#: Most faults that are named at once.
MOST_FAULTS = 12
#: Most characters of the title of an indicator, and of its number.
LONGEST_TITLE = 60
LONGEST_NUMBER = 10
#: Columns that an unknown header may mean, in their usual order.
USUAL_KEYS = ("heading", "second", "text", "most", "third")
#: Heading of all lines in a table without headings.
DEFAULT_HEADING = "考评内容"
#: Names of sections: 一、硬件设施 or 服务群众（40分）.
SECTION = re.compile(r"[(（]?[一二三四五六七八九十]{1,3}[)）]?[、.．:：\s]|.*[(（]共?\d+分[)）]$")
#: Text before the name of a table: 附件2.
BEFORE_NAME = re.compile(r"^\s*附[件表]\s*[\d一二三四五六七八九十]*\s*[:：、.]?\s*")
#: Text after the name, such as the unit and the date.
AFTER_NAME = re.compile(
    r"\s*((被?考[评核]|被评|受评|检查)?(单位|站点|对象|时间|日期|人员)([（(][^（()）]*[)）])?[:：]|说明[:：]|年\s+月|[（(](总分|满分)).*"
)
#: Beginnings of lines for signatures and dates, and of sums.
SIGNATURE = re.compile(r"签[名字章]|盖章|[人员长位组](\(.*\))?:|(日期|时间):|^\d*年\d*月\d*日?$")
TOTAL = re.compile(r"[小合总共]计|[总满]分")


class UnknownColumns(RuleBroken):
    """Error for a table whose columns are unclear. A person can name the doubtful `headings`."""

    def __init__(self, sentence: str, sheets: Sequence[RawSheet], headings: Iterable[ColumnHeading]) -> None:
        super().__init__(sentence, "file")
        self.sheets = sheets
        self.headings = [*headings]

    @property
    def has_doubtful_columns(self) -> bool:
        return any(heading.is_doubtful for heading in self.headings)


def read_rubric(content: bytes, name: str, sources: dict[str, str]) -> RubricDraft:
    """Read a file as a draft. `sources`: labels of data sources by key. The page asks for missing points.

    Raises RuleBroken with all faults.
    """
    sheets = [_without_blanks(sheet) for sheet in sheets_of(content, name) if sheet.rows]
    return read_sheets(sheets, name, sources, answers={})


def _without_blanks(sheet: RawSheet) -> RawSheet:
    """Drop lines to fill in (名称： 分数： 日期：), which look like headings."""

    def is_blank(cells: Sequence[object]) -> bool:
        texts = [shown_text(cell) for cell in cells if cell is not None]
        return len(texts) > 1 and all(text.endswith(("：", ":")) for text in texts)

    return replace(sheet, rows=[row for row in sheet.rows if not is_blank(row[2])])


def read_sheets(
    sheets: Sequence[RawSheet], name: str, sources: dict[str, str], *, answers: Mapping[str, str]
) -> RubricDraft:
    """Read the sheets of a file. `answers`: keys of columns as a person named them, by header."""
    tables = _tables(sheets, answers)
    rows = tables.rows
    if not rows:
        sentence = "没有读到指标：前 15 行里要有表头，至少有“一级指标”“二级指标”和“分值”三列。"
        raise UnknownColumns(sentence, sheets, doubtful_headings(tables.headings.values()))
    if len({row.sheet for row in rows}) > 1:
        names = "、".join(dict.fromkeys(row.sheet for row in rows))
        raise RuleBroken(f"有几张工作表都像指标表（{names}），一次只能导入一张，请删掉其他的再传。", "file")
    if len(rows) > MOST_LINES:
        raise RuleBroken(f"指标超过 {MOST_LINES} 项，请核对是不是指标表。", "file")
    _refuse_without_titles(tables, sheets)
    reading = TableReading(rows, sources)
    if reading.faults:
        raise RuleBroken("".join([*dict.fromkeys(reading.faults)][:MOST_FAULTS]), "file")
    if not reading.lines:
        raise RuleBroken("没有读到指标。", "file")
    if all(line.lacks_points and not line.text for line in reading.lines):
        raise RuleBroken("表里没有分值，也没有评分标准，看来不是考评表。请换一份，或者加上“分值”一列再传。", "file")
    remarks = [finding for finding in tables.findings if finding.sheet == rows[0].sheet]
    remarks += [finding for row in rows for finding in row.findings if finding.level is not FindingLevel.ERROR]
    title = BEFORE_NAME.sub("", AFTER_NAME.sub("", tables.titles.get(rows[0].sheet, ""))) or Path(name).stem
    name = shortened(re.sub(r"\s+", "", title), LONGEST_TITLE)
    return RubricDraft(name=name, lines=reading.lines, notes="\n".join([*reading.notes, *map(_sentence, remarks)]))


def sheets_of(content: bytes, name: str) -> list[RawSheet]:
    """Return the sheets of a file. Raises RuleBroken."""
    refuse_unsuitable_file(content, name)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "table.xlsx"
        path.write_bytes(content)
        return unpack(path, name, PATIENCE_SECONDS)


def _tables(sheets: Sequence[RawSheet], answers: Mapping[str, str]) -> Tables:
    """Read the sheets. If there is no column of points, read them from the words: 1.标识醒目。(2分)."""
    columns_with_points = COLUMNS_WITH_DEDUCTIONS if has_deductions(sheets) else COLUMNS
    tables_with_points = read_workbook(sheets, columns_with_points, answers, has_sections=True)
    if tables_with_points.rows:
        return tables_with_points
    tables_without_points = None
    for columns in COLUMNS_WITHOUT_POINTS:
        tables = read_workbook(sheets, columns, answers, has_sections=True)
        for row in tables.rows:
            title = str(row.values.get("second") or "")
            points = points_in(title) or points_in(str(row.values.get("text") or ""))
            row.values |= {"most": points_text(points) if points else "", "second": without_points(title)}
        if any(row.values["most"] and row.values.get("heading") for row in tables.rows):
            return tables
        if tables.rows and tables_without_points is None:
            tables_without_points = tables
    return tables_without_points or tables_with_points


def _refuse_without_titles(tables: Tables, sheets: Sequence[RawSheet]) -> None:
    """Refuse a table without a column for the names of the indicators. Raises UnknownColumns."""
    keys = {heading.key for heading in tables.headings.values()}
    if keys & {"second", "third"}:
        return
    if "heading" in keys and not any(heading.samples and not heading.key for heading in tables.headings.values()):
        for row in tables.rows:  # with 项目, 分值 and 评分标准, the first column names the indicators
            row.values["second"] = row.values.pop("heading", None)
        return
    unknown_headers = "”“".join(heading.word for heading in tables.headings.values() if not heading.key)
    remark = f"表头“{unknown_headers}”不认识。" if unknown_headers else ""
    sentence = f"没有找到“二级指标”这一列。{remark}请把写指标名称的那一列的表头改成“二级指标”再传。"
    raise UnknownColumns(sentence, sheets, doubtful_headings(tables.headings.values()))


def doubtful_headings(headings: Iterable[ColumnHeading]) -> list[ColumnHeading]:
    """Return the headings. Mark the unknown ones as doubtful, and propose the missing columns in their usual order."""
    headings = [*headings]
    keys = {heading.key for heading in headings}
    unknown_headers = [heading.word for heading in headings if heading.samples and not heading.key]
    proposals = dict(zip(unknown_headers, (key for key in USUAL_KEYS if key not in keys), strict=False))
    return [
        heading._replace(
            is_doubtful=heading.word in unknown_headers,
            likely_key=proposals.get(heading.word, ""),
            other_keys=USUAL_KEYS,
            question="",
        )
        for heading in headings
    ]


def _sentence(finding: RowFinding) -> str:
    place = finding.cell or (f"第 {finding.row} 行" if finding.row else "")
    quote = f"“{finding.cell_text}”" if finding.cell_text else ""
    return f"{place}{quote}：{finding.sentence}" if place or quote else finding.sentence


class TableReading:
    """Lines of a table with their `faults`, and `notes` about rows that were left out or changed.

    A .csv file has a merged heading only in its first row, so each heading also applies to the rows below it.
    """

    def __init__(self, rows: Sequence[Row], sources: dict[str, str]) -> None:
        self.rows = rows
        self.sources = sources
        self.lines: list[DraftLine] = []
        self.faults: list[str] = []
        self.notes: list[str] = []
        self.has_third = any(row.values.get("third") for row in rows)
        self.heading = ""
        self.subheading = ""
        for index, row in enumerate(rows):
            if self._is_remark(row):
                self.notes.append(f"第 {row.number} 行看来是合计或签名，没有读入。")
            elif self.lines and self._is_continuation(row):
                self._add_to_last(row)
            elif section := self._section(row):
                self.heading = section
            elif self._is_heading(row, rows_below=rows[index + 1 :]):
                number = str(row.values.get("number") or "")
                self._take_headings(row, section="" if row.values.get("second") else number)
            elif line := self._line(row):
                self.lines.append(line)
        self._renumber_if_needed()
        self.lines = [line.as_worded for line in self.lines]

    def _title(self, row: Row) -> str:
        """Return the name of the indicator: 三级指标 if the table has them, else 二级指标."""
        return str(row.values.get("third" if self.has_third else "second") or "")

    def _is_remark(self, row: Row) -> bool:
        """Return whether the row is a total, a signature line, or a remark."""
        if not row.values.get("most") and has_deduction(str(row.values.get("text") or "")):  # 没有签字的扣2分
            return False
        first_cell = spaceless(next((str(value) for value in row.values.values() if value), ""))
        if not first_cell or (not row.values.get("most") and SIGNATURE.search(first_cell)):
            return True
        return not self._title(row) and bool(TOTAL.search(first_cell))

    def _is_continuation(self, row: Row) -> bool:
        """Return whether the row belongs to the indicator above: merged points, or more criteria."""
        return "most" in row.continued or (
            row.values.get("most") == "" and _filled_columns(row) in ({"text"}, {"text", "way"})
        )

    def _add_to_last(self, row: Row) -> None:
        """Add the text of a row to the criteria of the line above."""
        line = self.lines[-1]
        title = self._title(row)
        text = str(row.values.get("text") or "")
        if title and title != line.title:
            text = f"{title}：{text}" if text else title
        self.lines[-1] = replace(line, text="\n".join(filter(None, [line.text, text])))
        self.notes.append(f"第 {row.number} 行没有自己的分值，并入第 {line.row} 行的指标。")

    def _section(self, row: Row) -> str:
        """Return the name of a section, in a table without a column for headings; "" for other rows."""
        title = self._title(row)
        is_alone = "heading" not in row.values and not row.values.get("most") and not row.values.get("text")
        return title if is_alone and SECTION.match(title) else ""

    def _is_heading(self, row: Row, *, rows_below: Sequence[Row]) -> bool:
        """Return whether the row is the name of a section, alone or with the sum of its points."""
        if self._title(row) or _filled_columns(row) - {"number", "heading", "most", "second"}:
            return False
        lines = [row for row in takewhile(self._title, rows_below) if "most" not in row.continued]
        points = (Decimal(str(row.values.get("most") or 0)) for row in lines)
        return not row.values.get("most") or Decimal(str(row.values["most"])) == sum(points)

    def _take_headings(self, row: Row, *, section: str = "") -> None:
        """Remember the headings for the lines below. `section`: its name, for a row without 一级指标."""
        if heading := row.values.get("heading") or section:
            self.heading = str(heading)
            self.subheading = ""
        self.subheading = shortened(str(row.values.get("second") or self.subheading), LONGEST_TITLE)

    def _section_beside(self, row: Row) -> str:
        """Return the text of the column of numbers if it is 加分项 or 一票否决; "" for other rows."""
        text = str(row.values.get("number") or "")
        return text if _adjustment_kind(text) else ""

    def _line(self, row: Row) -> DraftLine | None:
        """Return the line of a row; None if it has a fault."""
        values = row.values
        title = self._title(row)
        if section := self._section_beside(row):
            self._take_headings(row, section=section)
            values = {key: value for key, value in values.items() if key != "number"}
        else:
            self._take_headings(row)
        if not row.is_sound:
            self.faults += [_sentence(finding) for finding in row.findings if finding.level is FindingLevel.ERROR]
            return None
        if "heading" not in values:
            self.heading = self.heading or DEFAULT_HEADING
        if not self.heading or not title:
            self.faults.append(f"第 {row.number} 行没有{'指标名称' if self.heading else '一级指标'}。")
            return None
        kind = self._kind(row)
        text = str(values.get("text") or "")
        if len(title) > LONGEST_TITLE:  # these are criteria without a name
            text = "\n".join(filter(None, [title, text]))
            title = shortened(re.split(r"[,，;；。:：]", title)[0], LONGEST_TITLE)
        elif not text:  # 环境整洁。发现一处脏乱扣1分。
            title, _, text = title.partition("。")
        source = next((key for key, label in self.sources.items() if values.get("source") in (key, label)), "")
        if kind is IndicatorKind.AUTO and not source:
            kind = IndicatorKind.MANUAL
            self.notes.append(f"第 {row.number} 行没有写系统里有的数据来源，由评委看材料打分。")
        return DraftLine(
            row=row.number,
            number=str(values.get("number") or len(self.lines) + 1),
            heading=self.heading,
            title=title,
            scale=scale_as_written({**values, "most": str(values.get("most") or "0").lstrip("+-"), "source": source}),
            kind=kind,
            gathering=Gathering(str(values.get("gathering") or Gathering.PER_JUDGE.value)),
            weight=Decimal(str(values["weight"])) if values.get("weight") else None,
            subheading=self.subheading if self.has_third else "",
            text=text,
            way=str(values.get("way") or ""),
            is_optional=values.get("is_optional") == "yes",
        )

    def _kind(self, row: Row) -> IndicatorKind | None:
        """Return the kind by its column, the sign of the points, or the name of section or line (加分项).

        A line whose points are crossed out (—) is a veto.
        """
        if text := row.values.get("kind"):
            return IndicatorKind(str(text))
        signs = {"-": IndicatorKind.MALUS, "+": IndicatorKind.BONUS}
        if kind := signs.get(str(row.values.get("most"))[:1]):
            return kind
        title = re.split("[:：]", self._title(row))[0]
        crossed_out = IndicatorKind.VETO if row.values.get("most") == "0" else None
        return _adjustment_kind(self.heading) or _adjustment_kind(title) or crossed_out

    def _renumber_if_needed(self) -> None:
        """Number all lines again if two have the same number, or one is too long."""
        numbers = {line.number for line in self.lines}
        if len(numbers) < len(self.lines) or any(len(number) > LONGEST_NUMBER for number in numbers):
            self.lines = [replace(line, number=str(number)) for number, line in enumerate(self.lines, 1)]
            self.notes.insert(0, "表里的序号有重复或者太长，已从 1 起重新编号。")


def _adjustment_kind(name: str) -> IndicatorKind | None:
    """Return bonus, malus or veto for a name such as 六、加分项 or 一票否决; None for other names."""
    key = KIND_WORDS.get(plain_header(re.sub(r"^[一二三四五六七八九十]+[、.．]", "", name)))
    kind = IndicatorKind(key) if key else None
    return kind if kind in AFTERWARDS else None


def _filled_columns(row: Row) -> set[str]:
    """Return the columns with a value in this row, without cells that are merged with those above."""
    return {key for key, value in row.values.items() if value} - row.continued
