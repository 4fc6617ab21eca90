"""Calendar of the story: party days with their themes, the meetings of 东一, and a few activities of the town."""

from dataclasses import replace
from datetime import date, datetime, timedelta

from sqlalchemy import select

from xiqiao.accounts.cards.actions import issue_card
from xiqiao.accounts.models import Account
from xiqiao.calendar.days.lunar import day_of_lunar
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.actions import move_event
from xiqiao.calendar.models import Answer, Audience, Event
from xiqiao.calendar.photographs.actions import add_photographs
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.replies.actions import reply
from xiqiao.calendar.replies.sign_ups import sign_up
from xiqiao.calendar.settings import REPLIES_BY_CLERK_CARD, REPLIES_SHOWN
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.demo.calendar import CalendarMaker
from xiqiao.demo.material import picture, progress, rows_of
from xiqiao.demo.meetings import CAST_BRANCHES
from xiqiao.demo.story.days import MONTHS_OF_RECORDS, first_recorded_day, next_party_day, working_day
from xiqiao.files.uploads import Received, inspect
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Lecturer, Place, PlaceKind, Route
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.queries import last_row_id

PARTY_DAY = "主题党日"
COMMITTEE_MEETING = "支委会"
QUARTERLY_MEETING = "党员大会和党课"
#: Number of months after this one that have a 月度指引.
GUIDES_AHEAD = 5
_OWN_TOPICS = ("听老党员讲村史", "清河涌 护桑基", "邻里互助日")


def make_calendar(people: dict[str, Account], at: datetime) -> None:
    progress.info("日历")
    maker = CalendarMaker(people, at)
    _show_replies(maker)
    plan_branch_series(maker)
    publish_guides(maker)
    prepare_party_day(maker)
    plan_festivals(maker)
    plan_town_events(maker)


def _show_replies(maker: CalendarMaker) -> None:
    """Switch on the lists on the pages of notices, and the clerk's entries there, before anybody replies."""
    for definition in (REPLIES_SHOWN, REPLIES_BY_CLERK_CARD):
        change_rule(
            definition,
            True,
            maker.today,
            source="党建办的决定",
            reason="用通知的链接代替群接龙",
            version=last_row_id(definition),
            by=maker.office,
            at=maker.at,
        )


def events_of(unit: Unit, title: str) -> list[Event]:
    """Return the unit's events with this title, the earliest first."""
    events = select(Event).where(Event.unit_id == unit.id, Event.title == title).options(*WHOLE_EVENTS)
    return list(db.session.scalars(events.order_by(Event.day)).unique())


def plan_branch_series(maker: CalendarMaker) -> None:
    """Plan the party days of the cast's branches. On the same days 东一 holds its 支委会 and its 党员大会."""
    since = first_recorded_day(maker.today)
    day = next_party_day(maker.today).day
    monthly = RepeatRule(Repeat.MONTHLY_DAY, day=day)
    home = [maker.unit("东一")]
    party_day = replace(maker.plan("每月5日主题党日", since), title=PARTY_DAY)
    maker.repeat(party_day, monthly, since, [maker.unit(name) for name in CAST_BRANCHES])
    committee = maker.plan(COMMITTEE_MEETING, since)
    an_hour_later = committee.starts_at + timedelta(hours=1)  # after the party day
    maker.repeat(replace(committee, starts_at=an_hour_later, wants_reply=False), monthly, since, home)
    quarterly = replace(maker.plan("第四季度党员大会和党课", since), title=QUARTERLY_MEETING, wants_reply=False)
    content = "学习上级文件，讨论本季度的重要事项，书记讲党课。"
    maker.repeat(replace(quarterly, content=content), RepeatRule(Repeat.QUARTERLY, day=day, month=3), since, home)


def publish_guides(maker: CalendarMaker) -> None:
    """Publish the theme of each month."""
    themes = rows_of("party_days")
    for months in range(-max(MONTHS_OF_RECORDS, maker.today.month - 1), GUIDES_AHEAD + 1):
        month = later(maker.today.replace(day=1), months=months)
        maker.publish_guide(month, themes[month.month - 1]["title"])


def prepare_party_day(maker: CalendarMaker) -> None:
    """Give the next party days themes and replies, and the last one of 东一 a photograph. Move a later activity."""
    clerk = maker.people["feng"]
    party_days = events_of(maker.unit("东一"), PARTY_DAY)
    coming = next(event for event in party_days if event.day > maker.today)
    for event, topic in zip(party_days[party_days.index(coming) :], _OWN_TOPICS, strict=False):
        event.own_topic = topic
    last = party_days[party_days.index(coming) - 1]
    add_photographs(last, [Received("榕树下.jpg", inspect(picture("pond"), "榕树下"))], by=clerk, at=maker.at)
    reply(coming, maker.member("罗耀祥"), Answer.ATTEND, reason="", by=None, by_name="罗耀祥", at=maker.at)
    reply(coming, maker.member("黄国权"), Answer.EXCUSED, reason="外出务工", by=clerk, by_name=clerk.name, at=maker.at)
    of_the_office = next(event for event in events_of(maker.unit("机关一支部"), PARTY_DAY) if event.day > maker.today)
    reply(
        of_the_office, maker.member("周小敏"), Answer.ATTEND, reason="", by=maker.office, by_name="周小敏", at=maker.at
    )
    issue_card(maker.member("何炳坤"), by=clerk, at=maker.at)
    moved = maker.publish("村史馆参观学习", working_day(coming.day + timedelta(days=5)))
    delay = working_day(moved.day + timedelta(days=2)) - moved.day
    move_event(
        moved,
        starts_at=moved.starts_at + delay,
        ends_at=moved.ends_at + delay,
        reason="场地检修",
        by=clerk,
        at=maker.at,
    )


def plan_festivals(maker: CalendarMaker) -> None:
    """Publish the festivals of three years. They are not for 东一, whose next activity is its party day."""
    for year in range(maker.today.year - 1, maker.today.year + 2):
        for title, day, guests in (
            ("我们的节日·端午：樵山诗会", day_of_lunar(year, 5, 5), "樵园社区"),
            ("庆祝“七一”活动", date(year, 7, 1), "机关一支部"),
            ("我们的节日·重阳：敬老茶话会", day_of_lunar(year, 9, 9), "樵乐社区"),
        ):
            if day and day >= first_recorded_day(maker.today):
                audience = {"audience": Audience.UNITS, "audience_units": [maker.unit(guests)]}
                maker.publish(title, working_day(day, Shift.EARLIER), **audience)


def plan_town_events(maker: CalendarMaker) -> None:
    """Publish the activities that are open to all: a walk with a waiting list, and two series."""
    town = [maker.unit("西樵镇")]
    since = first_recorded_day(maker.today)
    route = db.session.scalars(select(Route).order_by(Route.id).limit(1)).one()
    route.is_on_cards = True
    walk = maker.publish("环西樵山红色研学", working_day(maker.today + timedelta(days=30)), route=route, capacity=3)
    for name in ("李丽华", "潘秀珍", "郭美玲", "罗耀祥"):
        sign_up(walk, maker.member(name), by=None, by_name=name, at=maker.at)
    songs_since = later(maker.today.replace(day=1), months=-1)
    maker.repeat(maker.plan("每周红歌", songs_since), RepeatRule(Repeat.WEEKLY, weekday=3), songs_since, town)
    lecture = replace(
        maker.plan("宣讲“五个走进”：走进村（社区）", since),
        audience=Audience.OPEN,
        lecturer=db.session.scalar(select(Lecturer).where(Lecturer.name == "程晓岚")),
        place=db.session.scalar(select(Place).where(Place.kind == PlaceKind.PARTY_SCHOOL)),
    )
    maker.repeat(lecture, RepeatRule(Repeat.QUARTERLY, day=18, month=2), since, town)
    for event in events_of(town[0], lecture.title):
        event.destination = "村（社区）"
