"""Every kind of list as people, spreadsheets and other programs write the same cells: its rows say the same."""

import re
from datetime import date

import pytest

from tests.imports.books import book, on_disk
from xiqiao.imports.date_cells import SERIAL_START
from xiqiao.imports.importers import importers
from xiqiao.imports.tables import read_workbook
from xiqiao.imports.workbook import unpack

WIDE = str.maketrans("0123456789", "０１２３４５６７８９")


DAYS = {
    "in figures": lambda day: f"{day.year}.{day.month}.{day.day}",
    "in words": lambda day: f"{day.year}年{day.month}月{day.day}号",
    "with its midnight": lambda day: f"{day.year}/{day.month}/{day.day} 0:00",
    "counted": lambda day: (day - SERIAL_START).days,
    "counted, as text": lambda day: str((day - SERIAL_START).days),
    "kept from Excel": lambda day: f"'{day}",
}
NUMBERS = {
    "as text": str,
    "with a point": lambda number: str(float(number)),
    "wide": lambda number: str(number).translate(WIDE),
    "kept from Excel": lambda number: f"'{number}",
}
TEXTS = {
    "with spaces": lambda text: f"\u00a0{text}　",
    "with the line end of a web page": lambda text: f"{text}_x000D_\n",
}
NOTHING = ("—", "/", "NULL", "nan")


def typed(example):
    """The example of a column as Excel keeps it."""
    if found := re.fullmatch(r"(\d{4})-(\d{1,2})-(\d{1,2})", example):
        return date(*map(int, found.groups()))
    return int(example) if example.isdecimal() else example or None


def spellings(importer):
    """The example of the list as it is meant, and in each other way: name, cells meant, cells written."""
    cells = [typed(column.example) for column in importer.columns]
    for kind, ways in ((date, DAYS), (int, NUMBERS), (str, TEXTS)):
        for way, spelling in ways.items():
            yield f"{kind.__name__} {way}", cells, [spelling(cell) if type(cell) is kind else cell for cell in cells]
    needed = [cell if column.is_required else None for column, cell in zip(importer.columns, cells, strict=True)]
    for word in NOTHING:
        yield word, needed, [word if cell is None else cell for cell in needed]


@pytest.mark.usefixtures("context")
def test_each_list_says_the_same_however_its_cells_are_written(tmp_path):
    wrong = []
    for importer in importers().values():
        ways = [*spellings(importer)]
        rows = [cells for _, meant, written in ways for cells in (meant, written)]
        content = book([[column.label for column in importer.columns], *rows])
        read = read_workbook(unpack(on_disk(content, tmp_path), "名单.xlsx"), importer.columns, {}, year=2026).rows
        values = [[{**row.values, "": row.is_sound} for row in read if row.number == at + 2] for at in range(len(rows))]
        assert all(values), importer.kind
        pairs = zip(ways, values[::2], values[1::2], strict=True)
        wrong += [(importer.kind, way, found) for (way, *_), meant, found in pairs if found != meant]
    assert wrong == []
