"""Meetings whose minutes, written elsewhere, ask for more than presses: a form is filled in on the way to 定稿."""

import re

import pytest

from tests.meetings.conftest import loaded
from tests.meetings.test_proposal_views_kinds import with_minutes
from tests.meetings.vote_pages.test_views_persons import follow
from tests.members.people import still_on_probation
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.proposals import Proposals
from xiqiao.meetings.votes.models import Outcome


@pytest.fixture
def pasted(visitor, in_db):
    """Of minutes that somebody pasted into the record of an event: 冯月好, the record, and its page to write on."""

    def paste(text, *kinds):
        feng = visitor("feng")
        key, minutes = with_minutes(feng, in_db, "东一", kinds, text)
        page = feng.open(minutes)
        everybody, *others = re.findall(r'<li class="take" id="proposal-(\w+)"', page.html)
        feng.submit(page, f"/meetings/{key}/proposals/{everybody}", status=303, act="take")
        return feng, key, minutes, others

    return paste


def signed(feng, key, in_db):
    paper = f"/meetings/{key}/confirmation/paper"
    feng.fill_in(paper)
    return in_db(lambda: loaded(key).state)


def test_of_a_转正_before_the_time_is_up_the_form_asks_one_thing(pasted, in_db):
    in_db(still_on_probation)
    feng, key, minutes, others = pasted(
        "全体党员都到会。\n讨论麦小苗同志预备期满转正。举手表决，赞成9票，反对0票，同意麦小苗按期转正。",
        "members_meeting",
    )
    assert len(others) == 1
    form = follow(feng, feng.open(minutes), "：赞成 9，反对 0")  # 打开表决
    feng.submit(form, f"/meetings/{key}/votes/new?decision=voting.confirmation", status=303, is_early="y")
    assert in_db(lambda: [(vote.outcome, vote.in_favour) for vote in loaded(key).votes]) == [(Outcome.PASSED, 9)]
    assert not in_db(lambda: Proposals(loaded(key), with_criticism=False).open)
    assert signed(feng, key, in_db) is MeetingState.FINAL
