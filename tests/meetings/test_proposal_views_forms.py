"""Meetings whose minutes, written elsewhere, ask for more than presses: a form is filled in on the way to 定稿."""

import re

from tests.meetings.conftest import loaded
from tests.meetings.test_proposal_views_kinds import with_minutes
from tests.meetings.vote_pages.test_views_persons import follow
from tests.members.people import still_on_probation
from xiqiao.meetings.votes.models import Outcome


def test_of_a_转正_before_the_time_is_up_the_form_asks_one_thing(visitor, in_db):
    in_db(still_on_probation)
    feng = visitor("feng")
    text = "全体党员都到会。\n讨论麦小苗同志预备期满转正。举手表决，赞成9票，反对0票，同意麦小苗按期转正。"
    key, minutes = with_minutes(feng, in_db, "东一", ["members_meeting"], text)
    everybody, _ = re.findall(r'<li class="take" id="proposal-(\w+)"', feng.open(minutes).html)
    feng.post(f"/meetings/{key}/proposals/{everybody}")
    form = follow(feng, feng.open(minutes), "：赞成 9，反对 0")  # 打开表决
    feng.submit(form, f"/meetings/{key}/votes/new?decision=voting.confirmation", status=303, is_early="y")
    assert in_db(lambda: [(vote.outcome, vote.in_favour) for vote in loaded(key).votes]) == [(Outcome.PASSED, 9)]
    feng.fill_in(f"/meetings/{key}/confirmation/paper")
