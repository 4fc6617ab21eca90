"""A series for all branches follows the branches that come and go."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, select

from tests.calendar.answers import excuse
from tests.calendar.helpers import run_jobs
from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.organisation.growth import TITLE, bring, party_days, places_of_party_days, plan_party_days, roster, stations
from tests.support.cast import account, unit
from tests.support.days import ago, soon
from tests.support.visitor import Visitor
from xiqiao.calendar.bulk.actions import begin_act, undo_act
from xiqiao.calendar.bulk.models import Act, ActKind
from xiqiao.calendar.events.actions import cancel_event, move_event
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.guides.local_facts import local_place_label
from xiqiao.calendar.models import Event, EventState
from xiqiao.calendar.series.holders import update_holders
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.home.town.main_jobs import next_party_day
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place


@pytest.fixture
def office(app):
    """The office, which has planned party days for all branches, a past one too."""
    office = Visitor(app)
    office.sign_in_as("lin")
    plan_party_days(office, ago(45), soon(70))
    return office


def coming(name):
    return [event for event in party_days(name) if event.starts_at > now()]


def has_the_coming_days(name):
    return [event.starts_at for event in party_days(name)] == [event.starts_at for event in coming("东一")]


@pytest.mark.both_engines
def test_imported_branch_gets_upcoming_party_days_and_loses_them_on_rollback(office, in_db):
    path = uploaded(office, roster("龙启明 柳塘新村党支部|万秀珍 樵东村东九经济社党支部"))
    preview = answered_page(office, path)
    assert (f"“{TITLE}”以后的活动" in preview, "起启用" in preview) == (True, True)
    confirmed_page(office, path)
    with in_db:
        assert has_the_coming_days("柳塘新村")
        assert (unit("柳塘新村").enabled_on, unit("东九").enabled_on) == (today(), None)
    office.fill_in(f"{path}/roll-back")
    assert in_db(places_of_party_days).keys().isdisjoint({"柳塘新村", "东九"})


def test_import_rollback_is_refused_once_an_event_of_the_new_branch_has_a_reply(office, in_db):
    path = bring(office, roster("龙启明 柳塘新村党支部"))
    with in_db:
        excuse(coming("柳塘新村")[-1], "龙启明", "住院", is_on_behalf=True)
        db.session.commit()
    assert "已经有回复" in office.post(f"{path}/roll-back", status=422)
    assert in_db(lambda: has_the_coming_days("柳塘新村"))


def test_background_job_adds_many_imported_branches_to_the_series(office, in_db, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.series.holders.BATCH_SIZE", 1)
    with in_db:
        *_, moved_day, cancelled_day = (event.day for event in coming("东一"))
        for event in party_days():
            if event.day == cancelled_day:
                cancel_event(event, "台风", by=None, at=now())
            elif event.day == moved_day:
                later = timedelta(days=1)
                move_event(event, event.starts_at + later, event.ends_at + later, "调休", by=None, at=now())
        db.session.commit()
    path = bring(office, book("全称 类别|中心小学党支部 机关|卫生院党支部 机关", "Sheet"), "units")
    with in_db:
        assert party_days("卫生院") == []
        run_jobs()
        assert has_the_coming_days("卫生院")
        assert [event.state.label for event in party_days("卫生院")[-2:]] == ["已发布", "已取消"]
    office.fill_in(f"{path}/roll-back")
    assert in_db(lambda: party_days("卫生院")) == []


def test_branch_gets_party_days_when_established_and_loses_them_while_dissolved(office, in_db):
    path = f"/units/{in_db(lambda: unit('樵东村').id)}/units/new"
    office.fill_in(path, kind="cooperative_branch", form="branch", name="东九党支部", short_name="东九")
    assert in_db(lambda: has_the_coming_days("东九"))
    path = f"/units/{in_db(lambda: unit('东九').id)}"
    office.fill_in(f"{path}/end", successor_id=0, on=str(today()), basis="批复")
    assert in_db(lambda: party_days("东九")) == []
    office.post(f"{path}/end/withdrawal", status=303)
    assert in_db(lambda: has_the_coming_days("东九"))


def test_branch_leaving_a_series_keeps_only_past_events_and_those_with_replies(office, in_db):
    with in_db:
        past_ids = [event.id for event in party_days("东一") if event.starts_at <= now()]
        *unused, replied = coming("东一")
        assert past_ids
        assert unused
        excuse(replied, "何炳坤", "住院", is_on_behalf=True)
        update_holders(by=None, at=now(), without=[unit("东一")])
        states = {event.id: event.state for event in party_days("东一")}
        assert states == dict.fromkeys(past_ids, EventState.PUBLISHED) | {replied.id: EventState.CANCELLED}


def test_a_new_branch_gets_no_date_after_the_end_of_the_series(office, in_db):
    with in_db:
        first, *_, last = coming("东一")
        db.session.get_one(Series, first.series_id).until = first.nominal
        first_day = first.day
        assert last.nominal > first.nominal
    bring(office, roster("龙启明 柳塘新村党支部"))
    assert in_db(lambda: [event.day for event in party_days("柳塘新村")]) == [first_day]


def test_splitting_a_village_branch_gives_its_party_days_to_the_new_branches(office, in_db):
    bring(office, roster("龙启明 岩门村党支部|万秀珍 岩门村党支部|孔令军 岩门村党支部"))
    path = uploaded(office, roster("龙启明 岩门村第一党支部|万秀珍 岩门村第二党支部"))
    assert "由党支部改为党总支" in office.open(path)
    answered_page(office, path)
    answered_page(office, path, unit_0="按名册日期转接")
    assert "孔令军 岩门村，不在表里" in confirmed_page(office, path).words
    with in_db:
        assert unit("岩门村第二党支部").parent_id == unit("岩门村").id
        assert (party_days("岩门村"), has_the_coming_days("岩门村第二党支部")) == ([], True)
    office.fill_in(f"{path}/roll-back")
    with in_db:
        assert (party_days("岩门村第二党支部"), has_the_coming_days("岩门村")) == ([], True)


def test_event_asks_for_a_place_if_the_village_of_its_branch_has_two_halls(office, in_db):
    bring(office, stations("岩门村 桥头党群服务站|岩门村 河口党群服务站"), "places")
    bring(office, roster("龙启明 岩门村第一党支部"))
    with in_db:
        event = coming("岩门村第一党支部")[-1]
        path = f"/calendar/events/{event.id}"
        assert local_place_label(event) == ""
    page = office.open(path)
    assert ("地点待定" in page, "填写地点" in page, "各支部党群服务站" in page) == (True, True, False)
    assert "各支部党群服务站" not in office.open(f"{path}/sign-in-sheet")
    assert 'value="各支部党群服务站"' not in office.open(f"{path}/edit").html
    office.fill_in(f"{path}/edit", content="带笔记本")
    page = office.open(path)
    assert ("带笔记本" in page, "地点待定" in page, "填写地点" in page) == (True, True, True)
    office.fill_in(f"{path}/edit", place_words="祠堂")
    page = office.open(path)
    assert ("祠堂" in page, "填写地点" in page, "复制通知" in page) == (True, False, True)
    assert "地点待定 → 祠堂" in page
    assert "地点：祠堂" in office.open(f"{path}/text")


def test_replacing_the_default_hall_is_announced_as_a_single_place_change(office, in_db):
    bring(office, stations("岩门村 桥头党群服务站|柳塘新村 河口党群服务站"), "places")
    bring(office, roster("龙启明 岩门村第一党支部"))
    with in_db:
        path = f"/calendar/events/{coming('岩门村第一党支部')[-1].id}"
        place_id = db.session.scalar(select(Place.id).where(Place.name == "河口党群服务站"))
    office.fill_in(f"{path}/edit", place_id=str(place_id))
    assert "，地点 桥头党群服务站 → 河口党群服务站。" in office.open(f"{path}/text").words


def test_the_dashboard_names_a_branch_without_a_party_day(office, in_db):
    bring(office, roster("龙启明 柳塘新村党支部"))
    with in_db:
        assert next_party_day(today()).unplanned == []
        db.session.execute(delete(Event).where(Event.unit_id == unit("柳塘新村").id))
        db.session.commit()
        assert next_party_day(today()).unplanned == ["柳塘新村"]
    assert "月还没有的：柳塘新村" in office.open("/")


def test_undoing_bulk_changes_also_restores_the_events_of_a_branch_added_later(office, in_db):
    def plan(name):
        event = party_days(name)[-1]
        return event.starts_at, event.place_words, event.state.label

    with in_db:
        planned = plan("东二")
        first = party_days("东一")[-1]
        events = select(Event).filter_by(series_id=first.series_id, nominal=first.nominal)
        db.session.scalar(events.order_by(Event.id)).place_words = "祠堂"
        act_ids = [
            begin_act(kind, events, "台风", by=account("lin"), at=now(), by_days=1, place_words="礼堂").id
            for kind in (ActKind.PLACE, ActKind.MOVE, ActKind.CANCEL)
        ]
        db.session.commit()
    path = bring(office, book("全称 类别|卫生院党支部 机关", "Sheet"), "units")
    with in_db:
        assert plan("卫生院") == (planned[0] + timedelta(days=1), "礼堂", "已取消")
        for act_id in reversed(act_ids):
            undo_act(db.session.get(Act, act_id), by=account("lin"), at=now())
        assert plan("卫生院") == planned
        db.session.commit()
    office.fill_in(f"{path}/roll-back")
    assert in_db(lambda: db.session.scalar(select(Unit.id).filter_by(short_name="卫生院"))) is None
