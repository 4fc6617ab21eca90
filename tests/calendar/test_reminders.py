"""提醒: what is news to whom, until when; computed, never sent round."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, select, update

from tests.actions import cancel_event, edit_event, move_event, plan_event, publish_event, restore_event
from tests.calendar.answers import answer, enter, excuse, leave
from tests.calendar.conftest import at, events_of, loaded, soon
from tests.cast import member, one
from xiqiao.calendar.act_models import ActKind
from xiqiao.calendar.acts import store_act
from xiqiao.calendar.date_format import event_time_text, short_day
from xiqiao.calendar.lectures import ask_lecturer
from xiqiao.calendar.models import Audience, Event, EventChange, NoticeKind
from xiqiao.calendar.queries import changes_of
from xiqiao.calendar.reminder_state import choose_kinds, reminder_state, see_all
from xiqiao.calendar.reminders import moves_and_cancellations, notices_for
from xiqiao.calendar.sign_ups import queued_event_ids
from xiqiao.calendar.viewers import viewer_of, viewer_of_member
from xiqiao.core.clock import now, start_of_day, today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.resources.models import Lecturer

SECOND = timedelta(seconds=1)


@pytest.fixture
def bell(context, person):
    """`bell("hebo")`: the news of 何炳坤, the first first; of what this test does alone."""
    hush()

    def ring(login="hebo", moment=None):
        account = person(login)
        return notices_for(viewer_of(account), account.id, moment or now())

    return ring


def hush():
    """The demonstration's own events say nothing."""
    db.session.execute(delete(EventChange))
    db.session.execute(
        update(Event).values(wants_reply=False, audience=Audience.INVITED, capacity=None, lecturer_id=None)
    )
    db.session.commit()


def kinds(found):
    return [notice.kind for notice in found]


def put_off(event, day):
    move_event(event, at(day), at(day, "16:00"), "台风")
    db.session.commit()


def call_off(event, by=None):
    cancel_event(event, "台风", by=by)
    db.session.commit()


# -- what was made known


def test_news_reaches_down_from_the_unit_that_is_meant(publish, bell):
    for unit in ("东一", "樵东村", "西樵镇"):
        publish(unit, soon())
    counts = {
        "hebo": 3,
        "wen": 3,
        "liang": 2,
        "jie": 1,
        "lin": 1,
    }  # 温家兴 is a member of 东一, 梁彩霞 keeps the village
    assert {login: len(bell(login)) for login in counts} == counts


def test_another_place_is_a_change_that_does_not_press(publish, draw_up, bell):
    event = publish("东一", soon())
    other = draw_up("东一", soon(), place_words="村委会二楼")
    edit_event(event, other, reason="", drawn_from=event.version)
    db.session.commit()
    (notice,) = bell()
    assert (notice.kind, notice.heading, notice.is_pressing) == (NoticeKind.CHANGED, "内容变更", False)
    assert "东一党群服务站 → 村委会二楼" in notice.detail


def test_another_place_for_many_events_is_one_notice_with_the_day_of_the_first(publish, bell):
    events = [(event.id, event.unit_id) for event in (publish("东一", soon(days)) for days in (5, 4, 3))]
    asked = {"place_id": 0, "place_words": "祠堂", "where": "祠堂"}
    store_act(ActKind.PLACE, events, title="换到祠堂", by=None, at=now(), asked=asked)
    db.session.commit()
    (notice,) = bell()
    assert (notice.event.id, notice.count) == (events[2][0], 3)
    assert notice.detail.startswith(event_time_text(notice.event))


def test_a_cancellation_outdates_all_before_it_and_a_return_outdates_that(publish, bell):
    event = publish("东一", soon())
    put_off(event, soon(21))
    call_off(event)
    assert [(notice.kind, notice.heading) for notice in bell()] == [(NoticeKind.CANCELLED, "已取消")]
    restore_event(loaded(event.id), "台风已过")
    db.session.commit()
    assert [(notice.kind, notice.heading) for notice in bell()] == [(NoticeKind.CHANGED, "恢复")]


def test_what_one_did_oneself_is_no_news(draw_up, bell, person):
    event = plan_event(draw_up("东一", soon()), by=person("feng"))
    publish_event(event, by=person("feng"))
    db.session.commit()
    assert bell("feng") == []
    assert kinds(bell("hebo")) == [NoticeKind.PUBLISHED]
    call_off(loaded(event.id), by=person("hebo"))
    assert kinds(bell("feng")) == [NoticeKind.CANCELLED]
    assert bell("hebo") == []  # nor is what was true before it


def test_a_series_is_one_piece_of_news_and_so_is_its_end(repeat, bell):
    series = repeat(
        "东一",
        since=soon(),
        until=soon(300),
        on=soon(-1),
    )
    found, moment = events_of(series), now()
    assert kinds(bell()) == [NoticeKind.PUBLISHED]
    for event in found:
        cancel_event(event, "并入村里", at=moment)
    db.session.commit()
    (notice,) = bell()
    assert notice.kind is NoticeKind.CANCELLED
    assert notice.detail.endswith(f"（同系列共 {len(found)} 次）")
    assert notice.event == found[0]


def test_what_was_published_together_stays_news_beside_the_reminder_of_its_first_event(draw_up, bell):
    moment = now()
    for days in (1, 9):
        publish_event(plan_event(draw_up(day=soon(days))), at=moment)
    assert kinds(bell()) == [NoticeKind.TOMORROW, NoticeKind.PUBLISHED]


def test_called_off_and_moved_stand_on_top_for_some_days_then_in_their_turn(publish, bell):
    event, moment = publish("东一", soon(), title="先"), now() - timedelta(days=5)
    cancel_event(event, "台风", at=moment)
    publish("东一", soon(), title="后")
    told = db.session.scalars(select(EventChange).where(EventChange.event_id != event.id)).one()
    told.at = moment + SECOND
    db.session.commit()

    def titles(when):
        return [notice.event.title for notice in bell(moment=when)]

    assert titles(moment + 3 * ONE_DAY - SECOND) == ["先", "后"]
    assert titles(moment + 3 * ONE_DAY) == ["后", "先"]


def test_old_news_goes(publish, bell):
    publish("东一", soon(60))
    told = one(EventChange).at
    assert kinds(bell(moment=told + 30 * ONE_DAY - SECOND)) == [NoticeKind.PUBLISHED]
    assert bell(moment=told + 30 * ONE_DAY) == []


def test_that_something_takes_place_is_no_news_when_it_is_over(publish, bell):
    event = publish("东一", soon(1))
    assert NoticeKind.PUBLISHED in kinds(bell(moment=event.ends_at - SECOND))
    assert NoticeKind.PUBLISHED not in kinds(bell(moment=event.ends_at))


def test_an_old_entry_that_has_correction_is_no_news_but_to_whoever_would_have_come(publish, bell):
    yesterday = today() - timedelta(days=1)
    call_off(publish("东一", yesterday, title="没有开成的"))
    put_off(publish("东一", yesterday, title="日子写错的"), yesterday - timedelta(days=1))
    put_off(publish("东一", today(), title="提前开了的"), yesterday)
    assert [notice.event.title for notice in bell()] == ["提前开了的"]


def test_an_open_series_is_news_when_it_begins_and_then_to_those_who_signed_up(repeat, bell):
    series = repeat("东一", audience_kind=Audience.OPEN, since=soon(), until=soon(100), on=soon(-1))
    assert kinds(bell("hebo")) == kinds(bell("mai")) == [NoticeKind.PUBLISHED]
    event = events_of(series)[1]
    enter(event, "麦小苗")
    call_off(event)
    assert kinds(bell("mai")) == [NoticeKind.CANCELLED, NoticeKind.PUBLISHED]
    assert kinds(bell("hebo")) == [NoticeKind.PUBLISHED]


# -- what is to come


def test_tomorrow_is_told_all_the_day_before_if_the_day_is_fixed(publish, bell):
    event, begins = publish("东一", soon(40)), start_of_day(soon(39))
    assert bell(moment=begins - SECOND) == bell(moment=begins + ONE_DAY) == []
    (notice,) = bell(moment=begins + SECOND)
    assert (notice.heading, notice.detail, notice.at) == ("明天", f"{event_time_text(event)}，东一党群服务站。", begins)
    event.published_at = at(soon(39))
    assert bell(moment=begins)[0].at == event.published_at, "new to whoever looked in the morning"
    event.is_provisional = True  # as a plan leaves it that says 4月
    assert bell(moment=begins) == []


def test_whoever_asked_for_leave_is_not_reminded_of_the_day(publish, bell):
    event = publish("东一", soon(1), wants_reply=True)
    excuse(event, "何炳坤")
    answer(event, "冯月好")
    db.session.commit()
    assert kinds(bell("feng")) == [NoticeKind.TOMORROW]
    assert kinds(bell("hebo")) == [NoticeKind.PUBLISHED]
    assert kinds(bell("mai")) == [NoticeKind.REPLY], "one event is one piece of news"
    put_off(event, soon(2))
    assert kinds(bell("hebo")) == [NoticeKind.CHANGED, NoticeKind.REPLY], "the answer was for another day"
    call_off(event)
    assert kinds(bell("mai")) == [NoticeKind.CANCELLED], "neither tomorrow nor to be answered"


def test_a_missing_reply_is_reminded_of_in_the_week_before_the_close(publish, bell):
    since, until = at(soon(41), "18:00"), at(soon(48), "18:00")
    event = publish("东一", soon(50), wants_reply=True, reply_until=until)
    answer(publish("东一", soon(50), wants_reply=True), "何炳坤")
    publish("东一", soon(45), wants_reply=True, audience_kind=Audience.OPEN)
    assert bell(moment=since - SECOND) == bell(moment=until) == bell("liang", since) == []
    detail = f"{event_time_text(event)}。请在{short_day(soon(48))} 18:00前回复参加或请假。"
    for moment in (since, until - SECOND):
        assert [(notice.detail, notice.at) for notice in bell(moment=moment)] == [(detail, since)]
    event.published_at = until - ONE_DAY
    assert bell(moment=until - SECOND)[0].at == event.published_at


# -- what befell one person alone


def test_a_place_that_came_free_is_news_to_whoever_got_it_for_a_month(publish, bell):
    event = publish("东一", soon(40), audience_kind=Audience.OPEN, capacity=1)
    for name in ("何炳坤", "麦小苗"):
        enter(event, name)
    leave(event, "何炳坤", at=(freed := at(soon(5))))
    assert [(notice.heading, notice.at) for notice in bell("mai", at(soon(34)))] == [("已递补", freed)]
    assert bell("hebo", at(soon(34))) == bell("mai", at(soon(35))) == []
    leave(event, "麦小苗")
    enter(publish("东一", soon(40), audience_kind=Audience.OPEN), "麦小苗")
    assert [notice.detail for notice in bell("mai", at(soon(39)))] == [
        f"{event_time_text(event)}，东一党群服务站。"
    ] * 2


def test_tomorrow_tells_who_has_no_place_since_a_move_or_in_the_queue(publish, bell):
    event = publish("东一", soon(), audience_kind=Audience.OPEN, capacity=1)
    for name in ("何炳坤", "麦小苗", "冯月好"):
        enter(event, name)
    put_off(loaded(event.id), soon(1))
    assert "报过名的，要来请再报一次" in bell()[0].detail
    for name in ("何炳坤", "麦小苗"):
        enter(event, name)
    when = event_time_text(event)
    assert [
        [(notice.heading, notice.detail.partition(when)[0][:5]) for notice in bell(login)[1:]]
        for login in ("hebo", "mai", "feng", "wen")
    ] == [[("明天", "")], [("明天（候补）", "您还在候补")], [("明天", "时间改过，")], [("明天", "")]]
    assert [queued_event_ids(member(name).id) for name in ("麦小苗", "冯月好", "何炳坤")] == [[event.id], [], []]


# -- what was seen, and what is not wanted


def test_a_lecturer_hears_of_the_lecture_and_is_asked_for_no_reply(publish, bell):
    publish("西一", soon(1), lecturer=one(Lecturer, name="何炳坤"), wants_reply=True)
    assert kinds(bell("hebo")) == [NoticeKind.TOMORROW]
    assert kinds(bell("mai")) == []


def test_a_request_to_speak_is_the_only_reminder_of_its_event_until_the_start(draw_up, bell, person):
    plan = draw_up("西一", lecturer=one(Lecturer, name="何炳坤"))
    event = ask_lecturer(plan, drawn_from=None, by=person("jie"), at=(asked := now()))
    for before in (ONE_DAY, SECOND):
        assert [(notice.kind, notice.at) for notice in bell(moment=event.starts_at - before)] == [
            (NoticeKind.REPLY, asked)
        ]
    assert bell(moment=event.starts_at) == []


def test_a_page_that_was_drawn_earlier_takes_nothing_back(person):
    late = now()
    see_all(person("hebo").id, late)
    db.session.flush()
    see_all(person("hebo").id, late - timedelta(hours=1))
    assert reminder_state(person("hebo").id)[0] == late
    see_all(person("hebo").id, late + timedelta(days=9))
    assert reminder_state(person("hebo").id)[0] is None, "a wrong clock hides no news"


def test_each_kind_can_be_turned_off(publish, bell, person):
    make_every_kind(publish)
    choose_kinds(person("mai").id, [])
    see_all(person("hebo").id, bell()[0].at)
    assert [notice.heading for notice in bell() if notice.is_new] == ["已递补"]
    assert [notice.heading for notice in bell()] == ["已改期", "已取消", "明天", "待回复", "已递补", "新活动"]
    for kind in NoticeKind:
        choose_kinds(person("hebo").id, set(NoticeKind) - {kind})
        assert set(kinds(bell())) == set(NoticeKind) - {kind}, kind
    assert bell("mai") == []


def make_every_kind(publish):
    publish("东一", soon(1), wants_reply=True)
    publish("东一", soon(1), title="明天的")
    publish("东一", soon(), title="新的")
    call_off(publish("东一", soon(), title="取消的"))
    put_off(publish("东一", soon(), title="改期的"), soon(22))
    walk = publish("东一", soon(), title="报名的", audience_kind=Audience.OPEN, capacity=1)
    for name in ("麦小苗", "何炳坤"):
        enter(walk, name)
    leave(walk, "麦小苗")
    db.session.commit()


def test_a_card_tells_moves_and_cancellations_for_two_weeks_each_under_its_next_day(publish, bell):
    call_off(publish("东一", soon(30)))
    publish("东一", soon())
    for first, *days in ((25, 40, 50), (40, 27), (13, 35), (12, 36)):
        event = publish("东一", soon(first))
        for day in days:
            put_off(event, soon(day))
    viewer = viewer_of_member(member("何炳坤").id)
    notices = moves_and_cancellations(viewer, now() + 13 * ONE_DAY)
    assert [notice.day for notice in notices] == [*map(soon, (13, 25, 27, 30, 36))]
    assert notices[1].detail == changes_of(notices[1].event.id)[0].sentence
    assert moves_and_cancellations(viewer, now() + 14 * ONE_DAY) == []


def test_the_bell_costs_four_reads_however_much_there_is(publish, bell, person, statements):
    for number in range(3):
        publish("东一", soon(1 + number), wants_reply=True)
    account = person("hebo")
    with statements() as seen:
        notices_for(viewer_of(account), account.id, now())
    assert len([each for each in seen if "FROM" in each]) == 4
