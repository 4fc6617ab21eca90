"""A process builds at most two Word yearbooks at a time, and refuses nothing else meanwhile."""

from contextlib import contextmanager

import pytest
from lxml import html

from tests.meetings.helpers import committed, started
from tests.meetings.ready import ALL_ANSWERED, made_ready, page_called
from tests.meetings.yearbook.helpers import submitted
from tests.support.actions import confirm
from tests.support.cast import account, unit
from tests.support.days import ago
from tests.support.log import logged
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.attachments.actions import add_files
from xiqiao.meetings.yearbook import views
from xiqiao.meetings.yearbook.slots import word_slot

BUSY = "正在生成另外两份工作手册"


def add_photographed_record(day, pages):
    """Store a final record of 东一 that has these pages and no text."""
    meeting = made_ready(started(day=day))
    for item in meeting.sitting.items:
        item.text = item.points = item.decision = ""
    add_files(meeting, pages, by=account("feng"), at=now())
    meeting.note_answers(*ALL_ANSWERED)
    confirm(committed(meeting))
    db.session.commit()


@pytest.fixture
def url(in_db):
    """Return a function for the URLs of a yearbook with a photographed page."""
    with in_db:
        add_photographed_record(ago(3), [page_called("甲.jpg")])
        unit_id, year = unit("东一").id, ago(3).year
    return lambda path="": f"/meetings/books/{unit_id}{path}?year={year}"


@contextmanager
def both_slots_taken():
    with word_slot(""), word_slot(""):
        yield


def test_third_download_is_refused_with_a_link_to_try_again(visitor, in_db, url):
    feng = visitor("feng")
    with both_slots_taken():
        page = feng.open(url("/book.docx"), status=503)
    assert BUSY in page
    assert html.fromstring(page.html).xpath("//a[.='再试一次']/@href") == [url("/book.docx")]
    assert in_db(lambda: logged("access.book_exported")) == []
    with word_slot(""):
        assert feng.client.get(url("/book.docx")).data.startswith(b"PK")


def test_workbook_print_page_pictures_and_submitted_file_need_no_slot(visitor, in_db, url):
    feng = visitor("feng")
    in_db(lambda: submitted("东一", ago(3).year))
    with both_slots_taken():
        (picture,) = html.fromstring(feng.open(url("/book")).html).xpath("//main//img/@src")
        for path in (picture, url("/book.xlsx"), url("/submission.docx")):
            assert feng.client.get(path, buffered=True).status_code == 200, path


def test_failed_yearbook_frees_its_slot(visitor, url, monkeypatch):
    feng = visitor("feng")
    monkeypatch.setattr(views, "yearbook_papers", lambda *_, **__: 1 / 0)
    for _ in range(3):
        with pytest.raises(ZeroDivisionError):
            feng.client.get(url("/book.docx"))
