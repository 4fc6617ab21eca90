"""Properties of an event."""

from datetime import date

from tests.calendar.conftest import at
from xiqiao.calendar.models import Event, EventState, Hours, Reply
from xiqiao.members.models import Member
from xiqiao.resources.models import Place

DAY = date(2026, 12, 5)


def test_only_a_published_event_is_coming_until_it_begins_and_over_when_it_ends():
    for state, shown in zip(
        EventState,
        ("草稿 草稿", "将到 已发布 已结束", "将到 已改期 已结束", "已取消 已取消", "已结束 已结束"),
        strict=True,
    ):
        event = Event(state=state, starts_at=at(DAY), ends_at=at(DAY, "16:00"))
        coming = ["将到" for clock in ("14:29", "14:30") if event.is_coming(at(DAY, clock))]
        assert coming + [event.state_at(at(DAY, clock)).label for clock in ("15:59", "16:00")] == shown.split()


def test_a_place_is_named_with_its_room_and_whether_one_may_join_online():
    assert Event(place=Place(name="党校"), place_words="二楼", online="腾讯会议").place_text == "党校，二楼，线上"


def test_an_event_of_a_series_is_provisional_for_the_holidays_and_another_for_its_day():
    assert [Event(series_id=key).provisional_reason[:4] for key in (1, None)] == ["时间暂定", "具体日子"]


def test_another_start_or_end_gives_forms_other_hours():
    assert (
        len(
            {
                str(Hours(DAY, at(DAY, starts), at(DAY, ends)))
                for starts in ("8:00", "9:00")
                for ends in ("10:00", "11:00")
            }
        )
        == 4
    )


def test_a_reply_names_who_entered_it_for_another():
    replies = (Reply(member=Member(name="何炳坤"), by_name=name) for name in ("何炳坤", "何炳坤，个人卡", "冯月好"))
    assert [reply.entered_by for reply in replies] == ["", "", "冯月好"]
