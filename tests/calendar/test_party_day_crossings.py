"""A party day where it meets sign-up, a joint day, a booked hall, an earlier plan or a merger."""

from datetime import date

import pytest
from sqlalchemy import select, update

from tests.calendar.answers import activity, answer, enter, states
from tests.calendar.helpers import (
    THURSDAYS,
    at,
    card_path,
    close,
    edit,
    events_of,
    hush,
    loaded,
    publish_topic,
    published,
    put_off,
    run_jobs,
)
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, plan_of_clerk, plan_of_office
from tests.members import people
from tests.organisation.helpers import end
from tests.rulebook.rules import set_rule
from tests.support.actions import publish_event
from tests.support.batches import confirmed
from tests.support.cast import account, member, unit
from tests.support.days import ago, soon
from xiqiao.calendar.bulk.actions import begin_act
from xiqiao.calendar.bulk.models import ActKind
from xiqiao.calendar.chains.lines import read_chain
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.events.halls import hall_of, own_halls, renew_halls
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.guides.actions import guide_of
from xiqiao.calendar.guides.year_topics import own_topics
from xiqiao.calendar.models import Audience, Event, EventState, SignUp
from xiqiao.calendar.series.actions import plan_series
from xiqiao.calendar.settings import REPLIES_SHOWN
from xiqiao.calendar.viewers import viewer_of_member
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member
from xiqiao.operations.repairs import repair_stored_data
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Lecturer, Place, PlaceKind, Route

pytestmark = pytest.mark.usefixtures("context")


@pytest.mark.both_engines
def test_joint_day_of_a_series_with_sign_up_is_listed_asks_its_guest_and_has_a_sheet_for_each(repeat, visitor):
    hush()
    event = events_of(repeat(since=soon(2), on=today(), until=soon(40)))[0]
    key, both = event.id, [unit("东一"), unit("西一")]
    edit(event, audience=Audience.OPEN, capacity=5, co_holders=both[1:], audience_units=both)
    card = card_path()
    assert f"{card}/events/{key}/sign-up" in visitor().open(card).html
    assert loaded(key).day in [row.day for row in own_topics(viewer_of_member(member("何炳坤").id), today())]
    assert "一起办" in visitor("lin").open(f"/calendar/events/{key}")
    guest = db.session.scalars(select(Member).filter_by(branch_id=unit("西一").id)).first().name
    for name in ("何炳坤", guest):
        enter(loaded(key), name)
    feng = visitor("feng")
    assert f"{guest} 西一" in feng.open(f"/calendar/events/{key}/replies").words
    assert feng.open(f"/calendar/events/{key}/sign-in-sheet").words.count("主持人") == 2


def test_weekly_series_with_sign_up_is_on_a_card_only_after_signing_up(repeat, visitor):
    days = {"since": soon(2), "on": today(), "until": soon(30)}
    series = repeat(audience_kind=Audience.OPEN, rhythm=THURSDAYS, kinds=("activity",), title="夜校", **days)
    enter(events_of(series)[0], "何炳坤")
    assert ["夜校" in visitor().open(card_path(name)) for name in ("何炳坤", "李丽华")] == [True, False]


def test_move_over_two_full_times_seats_the_earliest_and_tells_the_others(visitor):
    event = activity("罗耀祥", "李丽华", capacity=2)
    key, day = event.id, event.day
    put_off(event, day, "9:00", "11:00")
    for name in ("何炳坤", "黄国权"):
        enter(event, name)
    put_off(event, day, "9:00", "16:30")
    assert "不再有名额的，请告诉本人：何炳坤、黄国权。" in visitor("feng").open(f"/calendar/events/{key}/replies")
    assert "名额有变" in visitor("hebo").open("/calendar/bell")
    edit(loaded(key), content="带水")
    assert list(states(loaded(key)).values()) == ["confirmed", "confirmed", "waiting", "waiting"]


def test_second_sign_up_for_other_hours_does_not_cost_the_first_seat(visitor):
    event = activity("罗耀祥", "李丽华", "黄国权", capacity=2)
    key = event.id
    put_off(event, event.day, "9:00", "11:00")
    enter(event, "罗耀祥")
    put_off(event, event.day)
    assert "罗耀祥 已报名 第 1 号" in visitor("feng").open(f"/calendar/events/{key}/replies").words
    assert states(loaded(key))["黄国权"] == "waiting"


def test_reply_of_a_hosted_member_is_counted_beside_the_expected_and_all_forms_take_her(visitor):
    people.enter(member("谭永福"), FactKind.HOSTED, str(ago(2)), place=unit("东一"))
    event = published(wants_reply=True)
    path, feng = f"/calendar/events/{event.id}", visitor("feng")
    answer(event, "谭永福")
    page = feng.open(path).words.replace(" ", "")
    assert ("参加0，请假0" in page, "应到以外参加1" in page) == (True, True)
    path, lin = f"/calendar/events/{published('樵东村', wants_reply=True, audience=['东一']).id}", visitor("lin")
    assert "名册里没有" not in lin.fill_in(f"{path}/replies", f"{path}/chain", text="1. 因住院请假 谭永福", status=200)


@pytest.fixture
def halls(repeat):
    """Return a series of 东一 and 东二, and the only hall of their village."""
    db.session.execute(update(Event).values(place_words="祠堂", hall_id=None))
    db.session.execute(update(Place).values(closed_on=ago(900), closing_reason="停用", opened_on=None))
    hall, _ = (
        add_resource(Place(name=f"{name}站", kind=PlaceKind.SERVICE_STATION, unit=unit(name)), by=None)
        for name in ("樵东村", "樵西村")
    )
    return repeat("西樵镇", units=["东一", "东二"], until=soon(120), place_words="各支部党群服务站"), hall


@pytest.mark.both_engines
def test_clash_with_a_day_of_a_series_warns_on_both_pages_after_an_edit_and_in_bulk(halls, visitor):
    series, hall = halls
    *_, earlier, last = events_of(series, "东一")
    key, day, earlier_id, lin = last.id, last.day, earlier.id, visitor("lin")
    assert "已有其他活动" not in lin.open(f"/calendar/events/{key}")
    other_id = published("西一", day, place=hall, place_words="", starts="9:00", ends="10:00").id
    saved = lin.fill_in(f"/calendar/events/{other_id}/edit", starts="14:30", ends="16:00", reason="停电")
    for path in (saved.location, f"/calendar/events/{key}"):
        assert "樵东村站这个时间已有其他活动" in lin.open(path)
    assert "满" in lin.open(f"/calendar/days/pick?event={other_id}&day={day}&starts=14:30")
    put_off(loaded(other_id), soon(20))
    chosen = select(Event).where(Event.id == earlier_id)
    act = begin_act(
        ActKind.MOVE, chosen, "台风", by=account("lin"), at=now(), by_days=(soon(20) - loaded(earlier_id).day).days
    )
    assert "地点没有改，请核对：樵东村站" in lin.open(f"/calendar/acts/{act.id}")


def test_merged_villages_keep_their_halls_until_one_closes(halls):
    series, hall = halls
    end(unit("樵东村"), unit("樵西村"), on=ago(1))
    events = events_of(series, "东一")
    assert set(own_halls(events).values()) == {"樵东村站"}
    assert [hall_of(unit(name)).name for name in ("东一", "西一")] == ["樵东村站", "樵西村站"]
    close(hall, ago(1))
    renew_halls()
    names = own_halls(events)
    assert {(event.ends_at < now(), names[event.id]) for event in events} == {(True, "樵东村站"), (False, "樵西村站")}


@pytest.mark.both_engines
def test_past_day_keeps_its_hall_after_a_merger_and_an_edit_and_the_undo(halls, visitor):
    series, hall = halls
    past, *_, coming = (event.id for event in events_of(series, "东一"))
    hall_id, village, lin = hall.id, f"/units/{unit('樵东村').id}", visitor("lin")
    lin.fill_in(f"{village}/end", successor_id=unit("樵西村").id, on=today(), basis="批复")
    assert "樵东村站" in lin.open(f"/calendar/events/{coming}")
    lin.fill_in(f"/calendar/events/{past}/edit", content="补记内容")
    assert (loaded(past).content, loaded(past).hall_id) == ("补记内容", hall_id)
    lin.fill_in(village, f"{village}/end/withdrawal")
    assert {event.hall_id for event in events_of(series, "东一")} == {hall_id}


def test_first_pages_lead_to_the_series_until_there_is_one(visitor):
    lin, paths = visitor("lin"), ("/", f"/calendar/year/{YEAR}")
    assert ["安排每月的主题党日" in lin.open(path) for path in paths] == [False, False]
    db.session.execute(update(Series).values(until=ago(1)))
    assert ["安排每月的主题党日" in lin.open(path) for path in paths] == [True, True]
    batch = confirmed(plan_of_office(f"{YEAR}年主题党日计划\n月份,活动主题\n2月,读书"))
    assert guide_of(YEAR, 2).topic == "读书"
    assert "安排每月的主题党日" in lin.open(f"/imports/batches/{batch.id}")
    assert "请核对日期" in lin.fill_in(
        "/calendar/series/new?party_days=y",
        f"/calendar/series/new?unit={unit('西樵镇').id}",
        starts="14:30",
        status=200,
    )


def test_series_replaces_the_imported_days_that_it_repeats(draw_series):
    db.session.execute(update(Series).values(until=ago(1)))
    confirmed(plan_of_office(f"{YEAR}年主题党日计划\n日期,活动主题\n1月5日,迎新春\n3月20日,植树"))
    confirmed(plan_of_clerk(f"{YEAR}年主题党日计划\n月份,活动主题\n2月,读书"))
    series = draw_series("西樵镇", units=["东一"], since=FIRST_QUARTER["since"], until=FIRST_QUARTER["until"])
    series.is_for_all_branches = True
    plan_series(series, by=account("lin"), at=now(), today=FIRST_QUARTER["on"])
    assert (guide_of(YEAR, 1).topic, [event.own_topic for event in events_of(series)]) == ("迎新春", ["", "读书", ""])
    assert db.session.scalars(select(Event.day).where(Event.batch_id.is_not(None))).all() == [date(YEAR, 3, 20)]


def test_series_leaves_an_imported_day_that_has_a_reply(draw_series):
    db.session.execute(update(Series).values(until=ago(1)))
    confirmed(plan_of_clerk(f"{YEAR}年主题党日计划\n日期,活动主题\n1月5日 14:30,迎新春\n2月5日 14:30,读书"))
    imported = select(Event).where(Event.batch_id.is_not(None)).order_by(Event.day)
    first = loaded(db.session.scalar(imported).id)
    edit(first, place_words="祠堂", wants_reply=True)
    publish_event(first)
    answer(first, "何炳坤")
    series = draw_series(since=FIRST_QUARTER["since"], until=FIRST_QUARTER["until"])
    plan_series(series, by=account("lin"), at=now(), today=FIRST_QUARTER["on"])
    assert db.session.scalars(imported).all() == [first]


def test_series_loses_nothing_of_the_imported_days(draw_series):
    db.session.execute(update(Series).values(until=ago(1)))
    lines = (
        f"{YEAR}年主题党日计划",
        "日期,活动主题,地点,联系人,联系电话,承办单位",
        "1月5日 9:00-11:00,迎新春,文化中心,陈一,,",
        "2月5日,读书,书院,,0757-86800000,东一",
        "3月5日,植树,,,,樵东村",
    )
    confirmed(plan_of_office("\n".join(lines)))
    days = {"since": FIRST_QUARTER["since"], "until": FIRST_QUARTER["until"]}
    first_series = draw_series("西樵镇", units=["东一"], **days)
    plan_series(first_series, by=account("lin"), at=now(), today=FIRST_QUARTER["on"])
    imported = select(Event.day).where(Event.batch_id.is_not(None)).order_by(Event.day)
    assert [day.month for day in db.session.scalars(imported)] == [1, 3]
    assert [event.contact_phone for event in events_of(first_series)] == ["", "075786800000", ""]
    series = draw_series("西樵镇", units=["东二"], **days)
    series.is_for_all_branches = True
    plan_series(series, by=account("lin"), at=now(), today=FIRST_QUARTER["on"])
    assert db.session.scalars(imported).all() == []
    assert guide_of(YEAR, 1).acts == "原计划时间：09:00–11:00\n原计划地点：文化中心\n联系人：陈一"


@pytest.mark.both_engines
def test_series_takes_lecturer_and_route_of_an_imported_day_and_books_no_lecturer_twice(draw_series):
    db.session.execute(update(Series).values(until=ago(1)))
    confirmed(plan_of_office(f"{YEAR}年主题党日计划\n日期,活动主题,承办单位\n1月5日,迎新春,东一\n2月5日,读书,樵东村"))
    lecturer = db.session.scalars(select(Lecturer)).first()
    route = Route(name="红色西樵", theme="", search_key="红色西樵")
    db.session.add(route)
    for twin in db.session.scalars(select(Event).where(Event.batch_id.is_not(None))).all():
        twin.lecturer, twin.route, twin.cost = lecturer, route, "党费"
    series = draw_series("樵东村", units=["东一", "东二"], since=FIRST_QUARTER["since"], until=FIRST_QUARTER["until"])
    series.is_for_all_branches = True
    plan_series(series, by=account("lin"), at=now(), today=FIRST_QUARTER["on"])
    assert db.session.scalars(select(Event).where(Event.batch_id.is_not(None))).all() == []
    days = [(day.lecturer_id, day.route_id, day.cost, day.content) for day in events_of(series, "东一")]
    assert days == [
        (lecturer.id, route.id, "党费", ""),
        (None, route.id, "党费", f"讲师：{lecturer.name}"),
        (None, None, "", ""),
    ]
    assert events_of(series, "东二")[0].route_id is None


@pytest.mark.both_engines
def test_branch_has_one_party_day_a_month_after_a_merger_of_branches_until_it_is_undone(repeat, visitor):
    def days():
        run_jobs()
        coming = select(Event.unit_id, Event.nominal).where(Event.title == "党日", Event.state != EventState.CANCELLED)
        return {(unit_id, day.day) for unit_id, day in db.session.execute(coming)}

    for name, day in (("东一", 12), ("东二", 18)):
        repeat(name, rhythm=RepeatRule(Repeat.MONTHLY_DAY, day=day), since=soon(2), on=today(), title="党日")
    before, lin = days(), visitor("lin")
    values = {"successor_id": unit("东一").id, "on": today(), "basis": "批复"}
    path = f"/units/{unit('东二').id}"
    lin.fill_in(f"{path}/end", **values)
    assert days() == {(unit("东一").id, 12)}
    assert db.session.scalars(select(Series.until).filter_by(title="党日").order_by(Series.id)).all() == [None, today()]
    lin.fill_in(path, f"{path}/end/withdrawal")
    assert days() == before


def test_name_typed_for_a_sign_up_means_the_namesake_who_may_sign_up(visitor):
    people.enrol("罗耀祥", short="西一", birth="1999-01")
    key = activity().id
    visitor("feng").fill_in(f"/calendar/events/{key}/replies", f"/calendar/events/{key}/sign-ups", names="罗耀祥")
    assert db.session.scalars(select(Member.branch_id).join(SignUp).where(SignUp.event_id == key)).all() == [
        unit("东一").id
    ]


@pytest.mark.both_engines
def test_branch_has_one_party_day_a_month_after_a_merger_of_villages(repeat):
    for village, branch, day in (("樵东村", "东一", 12), ("樵西村", "西一", 18)):
        rhythm = RepeatRule(Repeat.MONTHLY_DAY, day=day)
        series = repeat(village, units=[branch], rhythm=rhythm, since=soon(2), on=today(), until=soon(70), title="党日")
        series.is_for_all_branches = True
    end(unit("樵东村"), unit("樵西村"))
    run_jobs()
    days = select(Event.nominal).filter_by(title="党日", unit_id=unit("东一").id)
    assert {day.day for day in db.session.scalars(days)} == {12}


@pytest.mark.long
def test_upgrade_stores_the_halls_once(halls):
    series, hall = halls
    db.session.execute(update(Event).values(hall_id=None))
    repair_stored_data(now())
    hall.opened_on = today()
    repair_stored_data(now())
    db.session.flush()
    assert {event.hall_id for event in events_of(series)} == {hall.id}


def test_card_says_once_who_sees_a_reply_and_puts_two_themes_below_the_title(visitor):
    set_rule(REPLIES_SHOWN, True, today())
    publish_topic(soon(7), "迎新春")
    for title in ("党日甲", "党日乙"):
        published(title=title, wants_reply=True, own_topic="读书")
    page = visitor().open(card_path())
    assert page.words.count("本支部可能看得到您的回复") == 1
    assert ("<b>党日甲</b>" in page.html, "主题：迎新春；读书" in page) == (True, True)


@pytest.mark.parametrize(
    ("line", "reason"), [("因住院请假 何永康", "因住院"), ("请假人员：何永康", ""), ("一组 何永康 请假 出差", "出差")]
)
def test_chain_takes_a_reason_before_the_name(line, reason):
    assert read_chain(line, {1: "何永康"})[0].reason == reason


def test_series_replaces_no_day_that_is_over_or_was_planned_by_hand_and_no_guide(draw_series):
    db.session.execute(update(Series).values(until=ago(1)))
    confirmed(plan_of_office(f"{YEAR}年主题党日计划\n日期,活动主题\n1月5日 8:00-9:00,迎新春\n2月5日,读书"))
    publish_topic(date(YEAR, 2, 1), "植树")
    by_hand = published(day=date(YEAR, 3, 5)).id
    series = draw_series("西樵镇", units=["东一"], since=FIRST_QUARTER["since"], until=FIRST_QUARTER["until"])
    series.is_for_all_branches = True
    plan_series(series, by=account("lin"), at=at(date(YEAR, 1, 5), "10:00"), today=date(YEAR, 1, 5))
    assert db.session.scalars(select(Event.day).where(Event.batch_id.is_not(None))).all() == [date(YEAR, 1, 5)]
    assert (guide_of(YEAR, 2).topic, events_of(series)[1].own_topic) == ("植树", "读书")
    assert db.session.get(Event, by_hand, populate_existing=True)


def test_draft_of_a_series_replaces_no_published_day(draw_series):
    db.session.execute(update(Series).values(until=ago(1)))
    confirmed(plan_of_clerk(f"{YEAR}年主题党日计划\n日期,活动主题,地点\n1月5日 14:30,迎新春,祠堂"))
    imported = select(Event.id).where(Event.batch_id.is_not(None))
    publish_event(loaded(db.session.scalar(imported)))
    series = draw_series(since=FIRST_QUARTER["since"], until=FIRST_QUARTER["until"], is_published=False)
    plan_series(series, by=account("lin"), at=now(), today=FIRST_QUARTER["on"])
    assert db.session.scalar(imported)


@pytest.mark.parametrize(("holders", "has_own"), [(["东二"], False), (["东二", "西一"], True)])
def test_merger_ends_no_series_that_the_successor_or_another_branch_needs(repeat, holders, has_own):
    db.session.execute(update(Series).values(until=ago(1)))
    days = {"since": soon(2), "on": today()}
    if has_own:
        repeat("东一", **days)
    key = repeat("东二", units=holders, **days).id
    end(unit("东二"), unit("东一"))
    assert db.session.get(Series, key).until is None
