"""签到表 of events and meetings."""

from collections.abc import Sequence

from xiqiao.documents.blocks import Facts, Paper, Table

TITLE = "签　到　表"
#: Header and width of each column, in millimetres.
COLUMNS = {"序号": 16, "姓名": 32, "身份": 32, "签名": 46, "备注": 30}
LABEL_WIDTH = 24
ROWS_ON_FIRST_SHEET = 14
#: Empty rows for people who are not listed. There are fewer if that saves a second sheet.
SPARE_ROWS = 5
LEAST_SPARE_ROWS = 2


def sign_in_paper(facts: Sequence[tuple[str, str]], people: Sequence[Sequence[str]]) -> Paper:
    """Return the sheet. Each person is a row of cells from 姓名 on; missing cells are left blank for writing."""
    free_rows = ROWS_ON_FIRST_SHEET - len(people)
    spare_count = free_rows if LEAST_SPARE_ROWS <= free_rows < SPARE_ROWS else SPARE_ROWS
    spare_rows = [()] * spare_count
    rows = [_padded([str(number), *cells]) for number, cells in enumerate([*people, *spare_rows], 1)]
    table = Table(list(COLUMNS), rows, list(COLUMNS.values()), height=10)
    return Paper(TITLE, (Facts([(label, text or "　") for label, text in facts], LABEL_WIDTH), table))


def _padded(cells: list[str]) -> list[str]:
    return cells + [""] * (len(COLUMNS) - len(cells))
