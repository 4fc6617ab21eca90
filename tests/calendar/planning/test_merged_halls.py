"""A merger and its undo are announced for the events whose place they change."""

import pytest
from sqlalchemy import select, update

from tests.calendar.helpers import card_path, edit, events_of, hush, told_of
from tests.organisation.helpers import end
from tests.support.cast import account, unit
from tests.support.days import ago, soon
from tests.support.undo import assert_undo_restores
from xiqiao.calendar.feeds.events import as_card_event
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.organisation.mergers import undo_ending
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind


@pytest.fixture
def party_days(repeat):
    """Return a function that opens these stations, the oldest first, and plans party days in each unit's own one."""

    def plan(**names_by_unit):
        hush()
        db.session.execute(update(Place).values(closed_on=ago(9), closing_reason="停用", opened_on=None))
        for owner, name in names_by_unit.items():
            add_resource(Place(name=name, kind=PlaceKind.SERVICE_STATION, unit=unit(owner)), by=None)
        days = {"since": soon(2), "on": today(), "until": soon(170)}
        return repeat("西樵镇", units=["东一", "东二", "西一"], place_words="各支部党群服务站", **days)

    return plan


def announced_places(series):
    """Return the places that were announced for each branch's next event, by branch."""
    places = {}
    next_events = {event.unit.short_name: event for event in reversed(events_of(series))}
    for name, event in next_events.items():
        for sentence in told_of(event):
            if "地点：" in sentence:
                places.setdefault(name, []).append(sentence.partition("地点：")[2].partition("。")[0])
    return places


@pytest.mark.parametrize(
    ("stations", "merger", "announced", "restored"),
    [
        # The members of the two branches come from different places, so no former place is named.
        ({"东二": "二站", "东一": "一站"}, "东二 东一", {"东一": ["一站"]}, {"东二": ["一站 → 二站"]}),
        ({"东二": "二站", "樵东村": "东站"}, "东二 东一", {"东一": ["东站"]}, {"东二": ["东站 → 二站"]}),
        ({"东一": "一站", "东二": "二站"}, "东二 东一", {"东一": ["一站"]}, {"东二": ["一站 → 二站"]}),
        ({"东一": "服务站", "东二": "服务站"}, "东二 东一", {"东一": ["服务站"]}, {"东二": ["服务站"]}),
        ({"樵东村": "东站"}, "东二 东一", {}, {}),
        ({"樵东村": "东站", "樵西村": "西站"}, "樵西村 樵东村", {}, {}),
        ({"樵西村": "西站", "樵东村": "东站"}, "樵西村 樵东村", {}, {}),
        (
            {"樵园社区": "园站", "樵东村": "东站"},
            "樵西村 樵园社区",
            {"西一": ["地点待定 → 园站"]},
            {"西一": ["园站 → 地点待定"]},
        ),
    ],
)
def test_merger_and_its_undo_announce_the_places_that_change(party_days, stations, merger, announced, restored):
    series = party_days(**stations)
    merged, successor = map(unit, merger.split())
    end(merged, successor, on=ago(1))
    assert announced_places(series) == announced
    undo_ending(merged, by=account("lin"), at=now())
    assert announced_places(series) == restored


def test_place_that_the_absorbed_branch_had_entered_counts_as_its_former_place(party_days):
    series = party_days(樵东村="东站")
    edit(events_of(series, "东二")[0], place_words="祠堂")
    end(unit("东二"), unit("东一"))
    first, second, *_ = events_of(series, "东一")
    assert (told_of(first)[-1].partition("地点：")[2], told_of(second)) == ("东站。原因：东二并入东一。", [])


def test_events_beyond_the_days_of_a_card_change_only_in_feeds(party_days):
    series = party_days(樵东村="东站")
    end(unit("樵西村"), unit("樵东村"))
    last = events_of(series, "西一")[-1]
    assert (told_of(last), as_card_event(last).sequence) == ([], 1)


@pytest.mark.both_engines
def test_office_and_cards_are_told_of_a_merger_and_of_its_undo(party_days, visitor):
    series = party_days(樵东村="东站")
    on_card = sum(event.day <= soon(90) for event in events_of(series, "西一"))
    card, path, successor_id = card_path("区文杰"), f"/units/{unit('樵西村').id}/end", unit("樵东村").id
    # The undo is announced, which marks its events as changed.
    marks = ("changed_at", "sequence", "version", "feed_revision", "feed_timestamp")
    columns = [column for column in Event.__table__.c if column.name not in marks]
    events = select(*columns).order_by(Event.id)
    former_events = db.session.execute(events).all()
    db.session.commit()
    office = visitor("lin")

    def undo(page):
        assert "次活动的地点跟着变了" in page
        assert "每月主题党日（东站）" in page
        assert visitor().open(card).words.count("东站") == on_card
        page = office.open(office.submit(page, f"{path}/withdrawal", status=303).location)
        assert "每月主题党日（地点待定）" in page
        assert visitor().open(card).words.count("地点待定 地点已改") == on_card

    assert_undo_restores(
        "organisation.mergers.end_unit_with_undo",
        office,
        lambda: office.fill_in(path, successor_id=successor_id, on=ago(1), basis="撤并"),
        undo=undo,
        kept=["event_change", "event"],
    )
    assert db.session.execute(events).all() == former_events
