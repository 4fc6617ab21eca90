"""Work that was begun in release e82fed49 (schema 0115) is finished after the upgrade.

It was left on 27 December 2026. 东一 has two records whose place differs from their text, which the clerk accepted: the
first is final, and the second a draft. Her card has entered a leave. A project is completed but not evaluated, and the
list for 2027 waits with its namesake in another village. The lists of members are imported in `test_work_in_progress.py`.
"""

from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.matters.telling import done, read_whole
from tests.meetings.editor.clerk import Clerk
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.helpers import confirm_list
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import member, one, person
from tests.support.days import stop_clock
from xiqiao.accounts.cards.actions import valid_cards
from xiqiao.calendar.models import Answer, Event, Reply
from xiqiao.core.clock import at_hour
from xiqiao.core.db import db
from xiqiao.matters.models import Matter, Satisfaction
from xiqiao.matters.projects.rules import projects_of_year
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("e82fed49-record.txt")
PARTY_DAY = 176
PROJECT = "穗丰市场停车场"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("e82fed49", engine)) as app:
        yield app


def test_final_record_with_an_accepted_difference_keeps_its_words(visitor, in_db):
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=1)))
    paper = words_of(visitor("feng").client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_draft_with_an_accepted_difference_keeps_the_table_until_the_clerk_chooses_her_text(visitor):
    feng = Clerk(visitor("feng"), "/meetings/2/documents/print")
    assert feng.tree.find_class("record-form")
    assert not feng.press("改为照原文印").tree.find_class("record-form")


def test_clerks_card_can_still_correct_the_reply_that_it_entered(visitor, in_db):
    def stored_answer():
        return one(Reply, event_id=PARTY_DAY, member_id=member_id).answer

    with in_db:
        [card] = valid_cards([member("冯月好").id]).values()
        card_id, card_path, member_id = card.id, f"/c/{card.code}", member("黄国权").id
        notice_path = f"/p/{db.session.get_one(Event, PARTY_DAY).uid}"
        assert stored_answer() is Answer.EXCUSED
    phone = visitor()
    phone.fill_in(card_path, f"{card_path}/remembrance")
    phone.fill_in(notice_path, f"/c/{card_id}/events/{PARTY_DAY}/replies", act="attend", chosen=member_id)
    assert in_db(stored_answer) is Answer.ATTEND


def test_project_completed_in_december_and_evaluated_in_january_counts_in_one_year(context, monkeypatch):
    stop_clock(monkeypatch, at_hour(date(2027, 1, 8), 10))
    done(read_whole(one(Matter, title=PROJECT)), by="lin", satisfaction=Satisfaction.SATISFIED)
    assert [len(projects_of_year(person("lin"), year)[0]) for year in (2026, 2027)] == [1, 0]


def test_waiting_list_of_projects_brings_the_namesake_that_the_release_had_skipped(lin, in_db):
    confirm_list(lin, in_db, 4)
    titles = in_db(lambda: db.session.scalars(select(Matter.title).order_by(Matter.id)).all())
    assert titles == [PROJECT, "环山步道照明", PROJECT]
