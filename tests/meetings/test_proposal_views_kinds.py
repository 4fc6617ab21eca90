"""Usual meetings whose minutes were written elsewhere: what these say enters the record by a press for each thing.

Those that ask for more than presses are in test_proposal_views_forms.py.
"""

import re
from datetime import timedelta

import pytest

from tests.calendar.conftest import published
from tests.meetings.conftest import loaded
from xiqiao.core.clock import today
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.proposals import Proposals
from xiqiao.meetings.votes.models import Outcome


def with_minutes(feng, in_db, unit, kinds, text):
    """The record of yesterday's event, begun with this text in its first item: its id, and the page to write on."""
    day = today() - timedelta(days=1)
    event = in_db(lambda: published(unit, day, kinds=kinds, starts="19:30", ends="21:00").id)
    minutes = feng.fill_in(f"/calendar/events/{event}", f"/meetings/start/{event}").location
    key = int(re.search(r"/meetings/(\d+)/", minutes)[1])
    page = feng.open(minutes)
    item = int(re.search(r'name="item(\d+)-text"', page.html)[1])
    feng.submit(page, f"/meetings/{key}/items/{item}", status=303, act="save", **{f"item{item}-text": text})
    return key, minutes


@pytest.mark.parametrize(
    ("unit", "kinds", "text", "most", "outcomes"),
    [
        (
            "东一",
            ("committee_meeting",),
            "三名委员都到会。\n一、慰问老党员\n口头表决，3票赞成。\n二、修党群服务站\n口头表决，3票赞成。",
            3,
            [Outcome.PASSED] * 2,
        ),
        (
            "东一",
            ("members_meeting", "committee_election"),
            "全体党员都到会。\n无记名投票选举支部委员会委员，应选3名。发出选票8张，收回8张。"
            "温家兴8票，冯月好8票，罗耀祥6票，李丽华1票，黄国权1票。温家兴、冯月好、罗耀祥当选。",
            2,
            [Outcome.PASSED],
        ),
        (
            "第一小组",
            ("group_meeting",),
            "黄国权外出务工请假，其余到会。\n学习后，大家说了先给路口装灯。",
            1,
            [],
        ),
    ],
    ids=["committee", "election", "group"],
)
def test_a_record_is_final_after_a_press_for_each_thing_that_its_minutes_say(
    visitor, in_db, unit, kinds, text, most, outcomes
):
    """`most`: so many presses at most between the text and the signature."""
    feng = visitor("feng")
    key, minutes = with_minutes(feng, in_db, unit, kinds, text)
    proposed = in_db(lambda: [each.key for each in Proposals(loaded(key), with_criticism=False).open])
    for each in proposed:
        feng.fill_in(minutes, f"/meetings/{key}/proposals/{each}", act="take")
    paper = f"/meetings/{key}/confirmation/paper"
    feng.fill_in(paper)
    came_of = in_db(lambda: (loaded(key).state, [vote.outcome for vote in loaded(key).votes]))
    assert came_of == (MeetingState.FINAL, outcomes)
    assert len(proposed) <= most
