"""A member's page gives the attendance of this year and the last, from the records that its reader may read."""

import re
from datetime import date

import pytest

from tests.meetings.duties.helpers import final
from tests.meetings.helpers import loaded
from tests.meetings.ready import finalised
from tests.support.actions import reopen
from tests.support.cast import member, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState, Source
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Post, PostKind
from xiqiao.members.register.affiliations import transfer_member


@pytest.fixture
def shown(visitor, in_db):
    return lambda login, name="何炳坤": visitor(login).open(f"/members/{in_db(lambda: member(name).id)}").words


def test_final_records_count_and_reopened_ones_are_unknown(shown, in_db):
    absent_name = in_db(lambda: next(line.name for line in finalised("东一").attendance if line.absence))
    assert "到会 1 次，缺席 0 次" in shown("hebo")
    assert "到会 0 次，缺席 1 次" in shown("feng", absent_name)
    assert "缺席，因病" in shown("feng", absent_name)
    in_db(lambda: reopen(loaded(1), "记错了"))
    assert "有 1 份记录没有名单或者没有定稿" in shown("feng")
    assert "份记录" not in shown("hebo"), "a member reads no draft"


def test_new_branch_does_not_see_the_meetings_of_the_old_one(shown, in_db):
    with in_db:
        finalised("东一")
        member("何炳坤").branch_id = unit("西一").id
    assert ("到会 1 次" in shown("jie"), "到会 1 次" in shown("zhou")) == (False, True)


def test_each_year_names_the_time_in_a_branch_whose_records_the_reader_cannot_see(shown, in_db):
    in_db(
        lambda: transfer_member(member("何炳坤"), unit("西一"), since=date(2026, 12, 15), basis="", by=None, at=now())
    )
    assert re.findall(r"(\S+)，这段时间没有计全", shown("jie")) == [
        "2026年1月1日至2026年12月14日在东一",
        "2025年1月1日至2025年12月31日在东一",
    ]
    assert ("没有计全" in shown("zhou"), "没有计全" in shown("hebo")) == (False, False)


@pytest.mark.both_engines
def test_records_without_names_are_unknown_only_if_the_member_could_attend(shown, in_db):
    brief = {"source": Source.BRIEF, "kept_at": "支部"}
    with in_db:
        member_id = member("何炳坤").id
        db.session.query(Fact).filter_by(member_id=member_id, kind=FactKind.AFFILIATION).update({"since": ago(20)})
        db.session.add(
            Post(unit_id=unit("东一").id, member_id=member_id, kind=PostKind.PUBLICITY_OFFICER, since=ago(5))
        )
        for days, kind in (10, "party_day"), (3, "committee_meeting"):
            final("东一", ago(days), kind, **brief)
        for days, kind in (30, "party_day"), (10, "committee_meeting"), (10, "talk"):
            final("东一", ago(days), kind, **brief)
        final("东一", ago(10), state=MeetingState.VOID, **brief)
        final("东一", date(today().year - 2, 6, 1), **brief)
        final("东二", ago(10), **brief)
    assert ("年有 2 份记录" in shown("zhou"), "到会 0 次" in shown("zhou")) == (True, False)
    assert ("份记录" in shown("hebo"), "简录不在其中" in shown("hebo")) == (False, True)


def test_life_meeting_of_a_committee_without_names_is_unknown_for_every_member(shown, in_db):
    in_db(lambda: final("东一", ago(10), "committee_meeting", "life_meeting", source=Source.BRIEF, kept_at="支部"))
    assert "年有 1 份记录" in shown("zhou")
