"""The page of a year: the year that it opens on, and the files that a branch once submitted."""

from datetime import date, timedelta

import pytest

from tests.meetings.duties.helpers import begin, final
from tests.meetings.ready import finalised
from tests.meetings.yearbook.helpers import submitted
from tests.support.cast import unit
from tests.support.log import log_entries
from xiqiao.core.clock import today
from xiqiao.documents.blocks import Heading
from xiqiao.meetings.yearbook.content import Yearbook
from xiqiao.meetings.yearbook.papers import yearbook_paper
from xiqiao.meetings.yearbook.views import YearQuery

YEAR = today().year - 1
MAY = date(YEAR, 5, 8)


@pytest.mark.parametrize(
    ("first_day", "on", "year"),
    [
        (date(2026, 12, 18), date(2027, 2, 20), 2026),
        (date(2026, 12, 18), date(2027, 3, 31), 2026),
        (date(2026, 12, 18), date(2027, 4, 1), 2027),
        (date(2027, 1, 4), date(2027, 1, 31), 2027),
    ],
)
def test_year_filter_defaults_to_a_previous_year_of_use_until_march(app, in_db, monkeypatch, first_day, on, year):
    in_db(lambda: begin(first_day))
    monkeypatch.setattr("xiqiao.meetings.yearbook.views.today", lambda: on)
    with app.test_request_context():
        field = YearQuery.read().year
    assert (field.data, [int(key) for key, *_ in field.choices]) == (year, [*range(2027, 2016, -1)])


def test_list_of_meetings_names_the_group_on_paper(context):
    finalised("东一", day=MAY, chair="何炳坤")
    final("第一小组", MAY + timedelta(days=1), "group_meeting", title="党小组会")
    for is_compact in (True, False):
        blocks = yearbook_paper(Yearbook(unit("东一"), YEAR, today()), "", is_compact=is_compact).blocks
        table = blocks[blocks.index(Heading("四、会议总表")) + 1]
        assert ["党小组会（第一小组）" in row for row in table.rows] == [False, True]
        assert "东一" not in str(table.rows)


def test_newest_submitted_file_opens_only_for_the_branchs_own_staff_and_the_office(visitor, in_db):
    with in_db:
        for short, year, content in (("东一", YEAR, b"old"), ("东一", YEAR, b"new"), ("东一", YEAR + 1, b"next")):
            submitted(short, year, content)
    path = f"/meetings/books/4/submission.docx?year={YEAR}"
    for login, reads in {"feng": True, "zhou": True, "wen": False, "liang": False, "ji": False}.items():
        reader = visitor(login)
        page = reader.open(f"/meetings/books/4?year={YEAR}")
        assert "2026年12月27日" in page.words.partition("报送过一份")[0][-30:], login
        assert ("报送的手册（Word）" in page, "请向党建办要" in page, "打印手册" in page) == (reads, not reads, True)
        assert (reader.client.get(path, buffered=True).data == b"new") == reads, login
    assert len(in_db(lambda: log_entries("access.submitted_book_read"))) == 2
    assert "报送" not in visitor("feng").open(f"/meetings/books/4?year={YEAR - 1}")
