"""Work that was begun in release 1.15.0 (7ba071031, schema 0125) is finished after the upgrade.

It was left on 27 December 2026. Records 1 to 4 are of 东一: a final one and a draft of whole-day events, a draft of a
trip from 14:00 to noon of the next day, and a final 组织生活会 of February for 2025, with two tasks. The draft of the
trip is out for signing, and so are the records 5 and 6 of the 功能型 branch 樵园花园; only 6 has a guest. 潘秀珍 of
东一 took part there, and has left the town.
"""

from pathlib import Path

import pytest

from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import member, one, unit
from xiqiao.core.clock import local
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: The result of `final_papers` in the release.
RELEASED = Path(__file__).with_name("7ba071031-record.txt")
FINAL_IDS = (1, 4)
OUTDATED = "及以前打印的已经过时"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("7ba071031", engine)) as app:
        yield app


def paper_of(office, meeting_id, version=1):
    return words_of(office.client.get(f"/meetings/{meeting_id}/versions/{version}/record.docx", buffered=True).data)


def final_papers(office):
    return "\n".join(paper_of(office, meeting_id) for meeting_id in FINAL_IDS)


def test_final_records_keep_their_words(lin, in_db):
    assert in_db(lambda: all(is_unchanged(one(MeetingVersion, meeting_id=key)) for key in FINAL_IDS))
    assert final_papers(lin).split() == RELEASED.read_text("utf-8").split()


def test_whole_day_loses_its_midnights_in_the_draft_and_in_the_reopened_record(lin):
    lin.fill_in("/meetings/1/reopening", reason="改正时间")
    for meeting_id in (1, 2):
        lin.fill_in(f"/meetings/{meeting_id}/confirmation/paper")
    papers = [paper_of(lin, 1), paper_of(lin, 1, version=2), paper_of(lin, 2)]
    assert ["00:00" in paper for paper in papers] == [True, False, False]


def test_trip_keeps_its_second_day_and_its_sheet_when_the_facts_are_saved(lin, in_db):
    lin.fill_in("/meetings/3/minutes", "/meetings/3/facts")
    assert OUTDATED not in lin.open("/meetings/3/confirmation/paper")
    lin.fill_in("/meetings/3/confirmation/paper")
    assert in_db(lambda: f"{local(loaded(3).sitting.ends_at):%m-%d %H:%M}") == "12-20 12:00"
    assert "14:00至12月20日12:00" in paper_of(lin, 3)


def test_sheet_of_an_estate_is_outdated_only_if_it_counted_a_guest(lin):
    assert [OUTDATED in lin.open(f"/meetings/{key}/confirmation/paper") for key in (5, 6)] == [False, True]
    lin.fill_in("/meetings/5/confirmation/paper")
    assert "参加 3 人" in paper_of(lin, 5)


def test_page_of_a_leaver_returns_from_the_estate_to_her_branch(visitor, in_db):
    with in_db:
        leaver = member("潘秀珍")
        assert leaver.branch_id == unit("东一").id
        page = f"/members/{leaver.id}"
    assert "潘秀珍" in visitor("feng").open(page)


def test_tasks_of_february_count_in_the_year_of_their_record(lin, in_db):
    branch_id = in_db(lambda: unit("东一").id)
    pages = [lin.open(f"/meetings/books/{branch_id}?year={year}").words for year in (2025, 2026)]
    assert ["共 2 项" in words for words in pages] == [True, False]
