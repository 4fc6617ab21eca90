"""Migrations 0150 and 0153: stored answers and visits get their account where the log is certain."""

import re

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.meetings.helpers import loaded, started
from tests.meetings.ready import finalised
from tests.meetings.village import open_account
from tests.support.actions import reopen
from tests.support.cast import account, member, unit
from tests.support.days import soon
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.proposals.answers import answer_criticism
from xiqiao.meetings.proposals.questions import criticism_stamp
from xiqiao.meetings.workflow.old_words import OldWords, answer_old_words
from xiqiao.members.models import Visit
from xiqiao.members.visits.actions import make_visit, plan_visit
from xiqiao.operations.schema import MIGRATIONS

pytestmark = pytest.mark.both_engines


def migrate_again():
    db.session.commit()
    downgrade(str(MIGRATIONS), "0149")
    upgrade(str(MIGRATIONS))


def test_answer_gets_its_account_and_only_a_no_is_asked_again(context):
    answers = [(["feng"], True), (["namesake"], False), (["namesake", "feng"], True)]
    ids = [finalised("东一").id for _ in answers]
    open_account("namesake", "冯月好", "东一")
    for key, (logins, closes) in zip(ids, answers, strict=True):
        reopen(loaded(key), "更正")
        loaded(key).sitting.items[0].text = "改过了。"
        for login in logins:
            answer_old_words(loaded(key), closes=closes, by=account(login), at=now())
    migrate_again()
    stored = [loaded(key).versions[0].old_words for key in ids]
    assert [answer.by_id for answer in stored] == [account("feng").id, account("namesake").id, None]
    assert [answer.closes for answer in stored] == [True, False, True]
    assert [OldWords(loaded(key)).awaits_answer for key in ids] == [False, True, False]


def test_closed_record_gets_the_account_of_a_standing_yes_and_the_writers_counts_last(person):
    closers_by_answers = {
        "feng有 liang有": "feng",
        "liang有": "liang",
        "feng有 feng没有": None,
        "feng有 feng没有 liang有": "liang",
        "liang没有 feng有": "feng",
    }
    ids = []
    for answers in closers_by_answers:
        meeting = started(headings=["租金"])
        meeting.sitting.items[0].writer_id = account("liang").id
        for login, answer in re.findall("([a-z]+)(没?有)", answers):
            answer_criticism(meeting, is_criticism=answer == "有", stamp=criticism_stamp(meeting), by=person(login))
        ids.append(meeting.id)
    migrate_again()
    closer_ids = [loaded(key).criticism_stated_by_id for key in ids]
    assert closer_ids == [login and account(login).id for login in closers_by_answers.values()]


def test_visit_gets_its_account_unless_namesakes_have_planned_for_the_member(context):
    open_account("namesake", "冯月好", "东一")
    plans = [("何炳坤", "feng"), ("何炳坤", "wen"), ("关树根", "namesake"), ("潘秀珍", "feng"), ("潘秀珍", "namesake")]
    ids = [plan_visit(member(name), "慰问", soon(1), by=account(login)).id for name, login in plans]
    migrate_again()
    planners = db.session.scalars(select(Visit.planned_by_id).where(Visit.id.in_(ids)).order_by(Visit.id)).all()
    assert planners == [account("feng").id, account("wen").id, account("namesake").id, None, None]


def test_note_gets_its_writer_unless_several_of_those_named_have_entered_one(context):
    open_account("namesake", "冯月好", "东一")
    entries = [
        ("何炳坤", "feng"),
        ("何炳坤", "wen"),
        ("关树根", "namesake"),
        ("潘秀珍", "feng"),
        ("潘秀珍", "namesake"),
    ]
    visits = [plan_visit(member(name), "慰问", today(), by=account("zhou")) for name, _ in entries]
    visits.append(
        Visit(unit=unit("樵东村"), member=None, purpose="直联", planned_for=today(), planned_by_name="林", version=1)
    )
    for visit, login in zip(visits, [*(login for _, login in entries), "lin"], strict=True):
        make_visit(visit, made_on=today(), made_by="梁彩霞", note="", version=visit.version, by=account(login))
    db.session.add_all(visits)
    db.session.flush()
    ids = [visit.id for visit in visits]
    migrate_again()
    writers = db.session.scalars(select(Visit.writer_id).where(Visit.id.in_(ids)).order_by(Visit.id)).all()
    assert writers == [*(account(login).id for login in ("feng", "wen", "namesake")), None, None, account("lin").id]
