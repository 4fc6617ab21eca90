"""A series of 组织生活会 in the form of a 支委会 or of 党小组会."""

from datetime import date

from tests.calendar.helpers import AUGUST, YEAR_END, at, events_of
from tests.support.cast import account
from xiqiao.calendar.models import OPEN_STATES, Whose
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.calendar.series.actions import change_following
from xiqiao.core.db import db

BOTH = ("life_meeting", "committee_meeting")
NOVEMBER = date(2026, 11, 1)


def test_series_invites_the_committee_or_the_group_of_each_holder(repeat):
    for kinds, counts in [
        (BOTH, {"东一": 3, "东二": 2}),  # the second has no committee
        (("life_meeting", "group_meeting"), {"第一小组": 5, "第二小组": 4}),
    ]:
        series = repeat("樵东村", units=[*counts], kinds=kinds, since=NOVEMBER, until=YEAR_END)
        for short, count in counts.items():
            assert [len(expected_people(event)) for event in events_of(series, short)] == [count] * 2, short


def test_events_for_all_members_stay_so_when_their_series_changes(repeat, draw_series):
    series = repeat(kinds=BOTH, until=YEAR_END)
    for event in events_of(series):
        event.whose = Whose.MEMBERS  # as earlier releases stored it
    db.session.commit()
    drawn = draw_series(kinds=BOTH, since=NOVEMBER, until=YEAR_END, place_words="祠堂")
    changed = change_following(series, NOVEMBER, drawn, "调整", by=account("zhou"), at=at(AUGUST), today=AUGUST)
    db.session.commit()
    events = [event for event in events_of(changed) if event.state in OPEN_STATES]
    assert [(event.place_words, event.whose) for event in events] == [("祠堂", Whose.MEMBERS)] * 2
