"""Convert the raw sheets of a workbook to rows of values."""

from collections.abc import Iterator, Mapping, Sequence

from xiqiao.imports.cells.columns import Column
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.formats.unpacking import COLUMNS_MOST
from xiqiao.imports.headers.headings import ColumnHeading
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.row_states import ROW_STATE
from xiqiao.imports.headers.unpivot import melt_sheet
from xiqiao.imports.tables.rows import ERROR, NOTE, WARNING, RowFinding, Tables
from xiqiao.imports.tables.sheet_reader import SheetReader
from xiqiao.imports.tables.sheet_table import SheetTable
from xiqiao.imports.tables.texts import FindingKind

#: Name of the sheet with explanations in our own templates. A sheet of this name is skipped without a finding.
HELP_SHEET = "填写说明"
#: End of the names of further sheets in our downloads, which are skipped too.
SKIPPED_SUFFIX = "（不导入）"


def read_workbook(
    sheets: Sequence[RawSheet],
    columns: Sequence[Column],
    column_answers: Mapping[str, str],
    *,
    year: int | None = None,
    answers: Mapping[str, str] | None = None,
    has_sections: bool = False,
    file: str = "",
) -> Tables:
    """Read the rows of all sheets.

    `column_answers` has the user's choice of a column key for each header, and `answers` has all other answers. `year`
    is the default for dates without one. With `has_sections`, a cell that is merged across the table is read as a row
    and not as a remark. `file` is the file name, which may name the unit.
    """
    tables = Tables()
    headers = HeaderMatcher(columns, column_answers)
    unread_headings = dict[str, ColumnHeading]()
    for sheet in _readable_sheets(sheets, tables.findings):
        table = SheetTable(melt_sheet(sheet, headers), headers, file)
        if table.columns:
            tables.has_table = True
            tables.rows += SheetReader(table, year=year, answers=answers or {}, has_sections=has_sections).rows()
        tables.findings += table.findings
        if sheet.is_too_wide:
            sentence = f"第 {COLUMNS_MOST} 列以后的没有读入。要读的列请移到前面，或删去不用的列再传。"
            tables.findings.append(RowFinding(WARNING, sheet.name, sentence=sentence, kind=FindingKind.OUT_OF_REACH))
        if table.title:
            tables.titles[sheet.name] = table.title
        headings = tables.headings if table.columns else unread_headings
        for heading in table.headings:
            # The first sheet with a header explains it, unless a later one found words such as 已转出 below it.
            if heading.key == ROW_STATE or heading.word not in headings:
                headings[heading.word] = heading._replace(sheet=sheet.name)
    for position, finding in enumerate(tables.findings):
        if tables.headings and finding.kind == FindingKind.NO_HEADER:  # harmless if another sheet has the list
            tables.findings[position] = finding._replace(level=NOTE)
    # Headers of unread sheets are offered to the user only if no sheet was read.
    tables.headings = tables.headings or unread_headings
    return tables


def _readable_sheets(sheets: Sequence[RawSheet], findings: list[RowFinding]) -> Iterator[RawSheet]:
    """Yield the sheets to import, skipping our own help sheets and all sheets that share a name.

    Append an error to `findings` for each sheet with a shared name, and a warning if all sheets are empty.
    """
    names = [sheet.name for sheet in sheets]
    for sheet in sheets:
        if sheet.name == HELP_SHEET or sheet.name.endswith(SKIPPED_SUFFIX):
            continue
        if names.count(sheet.name) > 1:  # rows are identified by the name of their sheet and their number
            findings.append(RowFinding(ERROR, sheet.name, sentence="两张工作表同名，没有读入，请改名后重新导入。"))
        else:
            yield sheet
    if not any(sheet.rows for sheet in sheets):
        sentence = "里面是空的，请核对是不是传错了文件，或者没有保存。"
        findings.append(RowFinding(WARNING, "、".join(names) or "表格", sentence=sentence))
