"""Every workbook of the meetings, opened: it prints on A4, is wide enough to read, and runs nothing that people typed."""

import io
import zipfile
from datetime import date

import pytest
from openpyxl import load_workbook

from tests.actions import confirm, give_task
from tests.meetings.conftest import loaded, unit_named
from tests.meetings.ready import ready
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.meetings.models import Task

TYPED = ("=1+1", "+1", "-2+3", "@SUM(A1)", '=HYPERLINK("http://192.0.2.1","x")', "\t=1+1", "=cmd|' /C calc'!A0")
DAY = date(today().year - 1, 5, 8)


@pytest.fixture
def key(in_db):
    with in_db:
        # A record in which whatever people type begins like a formula.
        meeting = ready("东一", day=DAY, title=TYPED[0])
        item = meeting.sitting.items[-1]
        item.title, item.decision, item.text = TYPED[1], TYPED[2], TYPED[3]
        meeting.sitting.place = TYPED[4]
        for line in meeting.attendance:
            line.note = TYPED[5] if line.note else ""
        give_task(meeting, item, Task(text=TYPED[6], owner_name=TYPED[1], problem=TYPED[0]))
        confirm(loaded(meeting.id))
        db.session.commit()
        return meeting.id


@pytest.fixture
def files(visitor, in_db, key):
    unit = in_db(lambda: unit_named("东一").id)
    paths = (
        "/meetings/list.xlsx",
        f"/meetings/books/{unit}/book.xlsx?year={DAY.year}",
        f"/meetings/books/{unit}/rectification.xlsx?year={DAY.year}",
        f"/meetings/{key}/documents/rectification.xlsx",
        "/tasks/list.xlsx?which=all",
    )
    client = visitor("feng").client
    return {path: client.get(path).data for path in paths}


def test_nothing_that_people_typed_is_a_formula(files):
    for path, content in files.items():
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            sheets = [archive.read(name) for name in archive.namelist() if name.startswith("xl/worksheets/sheet")]
        assert sheets, path
        assert not any(b"<f>" in sheet or b"<f " in sheet or b"<hyperlink" in sheet for sheet in sheets), path
        cells = [cell for page in load_workbook(io.BytesIO(content)) for row in page.iter_rows() for cell in row]
        typed = [cell for cell in cells if str(cell.value or "").strip()[:1] in ("=", "+", "-", "@")]
        assert typed, path
        assert {(cell.data_type, cell.number_format) for cell in typed} == {("s", "@")}, path


def test_every_sheet_prints_whole_on_a4_with_its_headers_on_each(files):
    for path, content in files.items():
        for page in load_workbook(io.BytesIO(content)):
            where = f"{path} {page.title}"
            used = page.dimensions.split(":")[-1]
            assert page.print_area.replace("$", "").rpartition("!")[2] == f"A1:{used}", where
            assert page.print_title_rows, where
            setup = page.page_setup
            assert (str(setup.paperSize), setup.orientation, setup.fitToHeight) == (page.PAPERSIZE_A4, "landscape", 0)
            assert page.sheet_properties.pageSetUpPr.fitToPage, where
            assert page.freeze_panes, where


def test_columns_are_wide_enough_for_what_they_hold_or_it_is_wrapped(files):
    for path, content in files.items():
        for page in load_workbook(io.BytesIO(content)):
            for row in page.iter_rows(min_row=3, max_row=page.max_row):
                for cell in row:
                    text = max(str(cell.value or "").split("\n"), key=len)
                    octets = sum(1 if ord(character) < 0x2E80 else 2 for character in text)
                    is_note = cell.column == 1 and cell.row == page.max_row
                    width = page.column_dimensions[cell.column_letter].width
                    assert octets <= width or cell.alignment.wrap_text or is_note, f"{path} {cell.coordinate}"
