"""Whose events stand in a schedule, which are gathered in a line, and in what order."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.actions import cancel_event, plan_event
from tests.calendar.answers import enter, member
from tests.calendar.conftest import at, loaded, unit_named
from tests.cast import one
from xiqiao.calendar.agenda_criteria import AgendaCriteria, Scope, scopes_for
from xiqiao.calendar.agenda_lines import by_day, year_plan
from xiqiao.calendar.agenda_queries import events_of_line, lines, lines_up_to
from xiqiao.calendar.models import Audience, Event, SignUp, SignUpState, Theme
from xiqiao.calendar.queries import hall_of
from xiqiao.calendar.recurrence import Repeat, RepeatRule
from xiqiao.calendar.viewers import _viewer_in, viewer_of, viewer_of_member
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import COMMITTEE, Fact, Member, Post
from xiqiao.organisation.models import UnitKind

#: A day on which nothing of the demonstration takes place: beyond what its series have planned.
DAY = date(2030, 3, 12)
#: Who belongs where: 东一 and 樵东村 above it, as the cast has it; the others of the cast belong to where one of these does.
OF_EAST_ONE = {"feng", "hebo", "wen"}
OF_EAST = {"liang", *OF_EAST_ONE}
OF_WEST_ONE = {"jie"}
EVERYBODY = {"zhou", "gu", *OF_EAST, *OF_WEST_ONE}


@pytest.fixture
def seen(person):
    """Who of the cast sees this event in a scope."""
    people = {login: person(login) for login in EVERYBODY}

    def ask(event, scope):
        return {
            login
            for login, somebody in people.items()
            if event.id in {line.event_id for line in lines(criteria(somebody, scope, event.day))}
        }

    return ask


def criteria(somebody, scope, since=DAY, until=None, theme_id=None):
    return AgendaCriteria(viewer_of(somebody), scope, since, until or since, theme_id=theme_id)


def titles(found):
    return [(line.title, line.count) for line in found]


# -- whose


def test_each_scope_shows_an_event_to_those_whom_it_concerns(publish, draw_up, seen):
    joint = publish("东一", DAY, audience=["东一", "西一"], co_holders=[unit_named("西一")])
    closed = publish("东一", DAY, audience=(), audience_kind=Audience.INVITED, invitees=[member("何炳坤")])
    for number, (event, *readers) in enumerate((
        (publish("东一", DAY + timedelta(days=1)), OF_EAST_ONE, OF_EAST_ONE, OF_EAST, EVERYBODY),
        (publish("樵东村", DAY + timedelta(days=2)), OF_EAST, set(), OF_EAST, EVERYBODY),
        (joint, OF_EAST_ONE | OF_WEST_ONE, OF_EAST_ONE | OF_WEST_ONE, OF_EAST | OF_WEST_ONE, EVERYBODY),
        (closed, {"hebo"}, OF_EAST_ONE, OF_EAST, OF_EAST | {"zhou"}),
        (plan_event(draw_up("东一", DAY + timedelta(days=3))), set(), set(), set(), set()),
    )):  # fmt: skip
        assert [seen(event, scope) for scope in Scope] == readers, number


@pytest.mark.parametrize(("days_left", "is_guest"), [(None, True), (30, True), (0, True), (-1, False)])
def test_a_guest_belongs_to_the_branch_until_the_last_day_of_the_visit(context, days_left, is_guest):
    visit = db.session.scalars(select(Fact).where(Fact.kind == FactKind.PARTICIPATION).order_by(Fact.id)).first()
    visit.until = None if days_left is None else today() + timedelta(days=days_left)
    db.session.flush()
    assert (visit.unit_id in viewer_of_member(visit.member_id).unit_ids) is is_guest
    visit.superseded_at, visit.superseded_reason = now(), "录错了"
    assert visit.unit_id not in viewer_of_member(visit.member_id).unit_ids


def somebody_of(branch):
    return db.session.scalars(select(Member).where(Member.branch_id == unit_named(branch).id)).first()


@pytest.mark.both_engines
def test_a_committee_meeting_is_the_committees_and_the_others_may_know_of_it(publish, seen):
    event = publish("东一", DAY, kinds=("committee_meeting",))
    sitting = set(
        db.session.scalars(
            select(Post.member_id).where(
                Post.unit_id == unit_named("东一").id, Post.kind.in_(COMMITTEE), Post.until.is_(None)
            )
        )
    )
    assert sitting, "the demonstration has a committee"
    for each in db.session.scalars(select(Member).where(Member.branch_id == unit_named("东一").id)):
        own_lines = lines(AgendaCriteria(viewer_of_member(each.id), Scope.MINE, DAY, DAY))
        assert (event.id in {line.event_id for line in own_lines}) is (each.id in sitting), each.name
    assert seen(event, Scope.BRANCH) == OF_EAST_ONE


def test_a_committee_meeting_before_or_after_ones_post_is_not_ones_own(publish):
    event = publish("东一", DAY, kinds=("committee_meeting",))
    post = db.session.scalars(
        select(Post).where(Post.unit_id == unit_named("东一").id, Post.kind.in_(COMMITTEE), Post.until.is_(None))
    ).first()
    own_criteria = AgendaCriteria(viewer_of_member(post.member_id), Scope.MINE, DAY, DAY)
    post.until, post.left_basis = DAY, "换届"
    assert event.id in {line.event_id for line in lines(own_criteria)}
    post.until -= timedelta(days=1)
    assert event.id not in {line.event_id for line in lines(own_criteria)}


@pytest.mark.both_engines
def test_what_repeats_and_is_open_to_all_is_ones_own_once_one_has_signed_up(repeat, person):
    series = repeat(
        "西樵镇", audience_kind=Audience.OPEN, since=DAY, on=DAY - timedelta(days=5), until=DAY + timedelta(days=60)
    )
    event = db.session.scalars(select(Event).where(Event.series_id == series.id).order_by(Event.day)).first()
    own_criteria = criteria(person("hebo"), Scope.MINE, event.day)
    assert event.id not in {line.event_id for line in lines(own_criteria)}
    enter(loaded(event.id), "何炳坤", at=at(DAY - timedelta(days=4)))
    db.session.flush()
    assert event.id in {line.event_id for line in lines(own_criteria)}
    db.session.scalar(select(SignUp).filter_by(event_id=event.id)).state = SignUpState.WITHDRAWN
    assert event.id not in {line.event_id for line in lines(own_criteria)}


def test_the_scopes_are_those_to_which_one_belongs_the_usual_one_first(person):
    assert scopes_for(viewer_of(person("hebo")), Scope.MINE) == [Scope.MINE, Scope.BRANCH, Scope.VILLAGE, Scope.TOWN]
    assert scopes_for(viewer_of(person("liang")), Scope.MINE) == [Scope.MINE, Scope.VILLAGE, Scope.TOWN]
    in_group_of_village = _viewer_in([("/1/2/", UnitKind.VILLAGE), ("/1/2/9/", UnitKind.PARTY_GROUP)], kept_paths=())
    assert Scope.VILLAGE in scopes_for(in_group_of_village, Scope.MINE)
    # of an organ branch
    assert scopes_for(viewer_of(person("zhou")), Scope.TOWN) == [Scope.TOWN, Scope.BRANCH, Scope.MINE]


# -- gathered


@pytest.mark.both_engines
def test_the_town_has_one_calendar_in_which_everybody_finds_their_own(repeat, person, publish):
    """A series of many branches is one line with its count for the office, a village and a member alike."""
    day = date(2030, 4, 5)
    repeat(
        "西樵镇",
        units=["东一", "东二", "西一"],
        since=DAY,
        on=DAY - timedelta(days=5),
        until=DAY + timedelta(days=30),
        title="每月5日主题党日",
    )
    publish("西樵镇", day, title="全镇大会", starts="8:00", ends="9:00")
    publish("东一", day, title="东一清塘", starts="7:00", ends="8:00")
    publish("樵西村", day, title="樵西清塘", starts="7:00", ends="8:00", theme="为群众办实事")
    expected = [("东一清塘", 1), ("樵西清塘", 1), ("全镇大会", 1), ("每月5日主题党日", 3)]
    own = {"zhou": [None], "lin": [None], "feng": ["东一"], "hebo": ["东一"], "liang": [None], "jie": ["西一"]}
    for login, theirs in own.items():
        agenda = lines(criteria(person(login), Scope.TOWN, day, day + timedelta(days=5)))
        assert titles(agenda) == expected, login
        assert [line.own_event and line.own_event.unit.short_name for line in agenda if line.count > 1] == theirs, login
    printed = criteria(person("feng"), Scope.TOWN, day, day + timedelta(days=5)).for_everybody
    assert titles(lines(printed)) == expected


def test_a_line_of_many_says_hours_and_place_where_they_have_them_in_common(publish, person):
    for name in ("东一", "东二"):
        publish(name, DAY, place_words="各党群服务站")
        publish(name, DAY + timedelta(days=1), place_words=f"{name}祠堂", ends="16:00" if name == "东一" else "17:00")
    publish("东一", DAY + timedelta(days=2))
    publish("东二", DAY + timedelta(days=2), starts="15:00", place=hall_of(unit_named("东一")))
    alike, others, third = lines(criteria(person("zhou"), Scope.TOWN, DAY, DAY + timedelta(days=2)))
    assert (third.hours_text(), third.place_label) == ("14:30起", "地点各自定")
    assert (alike.title, alike.hours_text(), alike.place_label) == ("十二月主题党日", "14:30–16:00", "各党群服务站")
    assert (others.title, others.hours_text(), others.place_label) == ("十二月主题党日", "14:30起", "地点各自定")


def test_everybody_may_know_when_a_team_visits_and_nobody_of_other_invitations(publish, person):
    """直联 is told to the whole town, and its lines are those of the wall; what it is about stays with the team."""
    for name in ("樵东村", "樵西村"):
        publish(
            name,
            DAY,
            title="驻点直联",
            kinds=("outreach",),
            audience_kind=Audience.INVITED,
            invitees=[somebody_of("东一")],
        )
    publish("樵东村", DAY, title="只请几位", audience_kind=Audience.INVITED, invitees=[somebody_of("东一")])
    for login in ("zhou", "jie", "gu"):
        question = criteria(person(login), Scope.TOWN)
        assert ("驻点直联", 2) in titles(lines(question)), login
        assert titles(lines(question.for_everybody)) == [("驻点直联", 2)], login
    assert ("只请几位", 1) in titles(lines(criteria(person("zhou"), Scope.TOWN)))
    assert titles(lines(criteria(person("jie"), Scope.TOWN))) == [("驻点直联", 2)]


def test_what_branches_plan_for_themselves_is_gathered_under_its_theme_where_it_is_much(publish, repeat, person):
    for name, title in (("东一", "清塘"), ("东二", "清塘"), ("西一", "义诊")):
        publish(name, DAY, title=title)
    question = criteria(person("zhou"), Scope.TOWN)
    assert titles(lines(question)) == [("义诊", 1), ("清塘", 2)]
    line = lines(question)[1]
    alike = db.session.scalars(events_of_line(question, series_id=line.series_id, like=line.title_event_id))
    assert [event.unit.short_name for event in alike.unique()] == ["东一", "东二"]
    publish("东二", DAY, title="读书", starts="9:00", ends="10:00")
    assert titles(lines(question)) == [("读书", 1), ("义诊", 1), ("清塘", 2)]
    once = {"since": DAY, "on": DAY, "until": DAY, "rhythm": RepeatRule(Repeat.MONTHLY_DAY, day=DAY.day)}
    repeat("樵西村", title="村里每月一次", **once)
    (line,) = lines(question)
    assert (line.title, line.count, line.series_id, line.title_event_id) == ("主题党日", 5, None, None)
    assert line.starts_at == at(DAY, "9:00")
    repeat("西樵镇", units=["东一"], **once)
    publish("东一", DAY, theme="三会一课")
    publish("东一", DAY - timedelta(days=1), ends="40:00")
    events = events_of_line(criteria(person("jie"), Scope.TOWN, theme_id=line.theme.id), series_id=None)
    assert [event.unit.short_name for event in db.session.scalars(events)] == ["樵西村", "西一", "东一", "东二", "东二"]


def test_few_units_or_their_villages_are_named_so_that_each_finds_its_day(publish, person):
    for name in ("西一", "东二", "东一"):
        publish(name, DAY)
        publish(name, DAY + timedelta(days=1))
    publish("樵东村", DAY + timedelta(days=1))
    publish("东一", DAY + timedelta(days=1), starts="19:00", ends="20:00")
    publish("东一", DAY + timedelta(days=2))
    publish("东一", DAY + timedelta(days=2), starts="19:00", ends="20:00")
    agenda = lines(criteria(person("zhou"), Scope.TOWN, DAY, DAY + timedelta(days=2)))
    assert [line.units_text for line in agenda] == ["东一、东二、西一", "樵东村、樵西村的 4 个单位", "东一"]


def test_what_is_cancelled_stays_in_the_wider_views_and_is_said(publish, person):
    cancel_event(publish("东一", DAY, title="取消的"), "台风")
    db.session.commit()
    [line] = lines(criteria(person("zhou"), Scope.TOWN))
    assert (line.title, line.is_cancelled) == ("取消的", True)
    publish("东二", DAY, title="取消的")
    publish("西一", DAY, title="取消的")
    [line] = lines(criteria(person("zhou"), Scope.TOWN))
    assert (line.units_text, line.is_cancelled) == ("东一、东二、西一，其中东一已取消", False)
    assert "取消的" in [line.title for line in lines(criteria(person("feng"), Scope.BRANCH))]


# -- order, days, themes


def test_an_event_of_several_days_stands_under_each_of_them(publish, person):
    event = publish("东一", DAY, ends_at=at(DAY + timedelta(days=3), "12:00"), title="培训")
    later_day = DAY + timedelta(days=2)
    agenda = lines(criteria(person("feng"), Scope.MINE, later_day, later_day + timedelta(days=10)))
    assert [line.event_id for line in agenda] == [event.id]
    days = by_day(agenda, later_day, later_day + timedelta(days=10))
    assert sorted(days) == [later_day, later_day + timedelta(days=1)]
    assert agenda[0].time_text(later_day).endswith("开始，到3月15日 周五 12:00")


def test_what_ends_in_the_small_hours_is_listed_under_its_evening_alone(publish, person):
    event = publish("东一", DAY, starts="22:00", ends_at=at(DAY + timedelta(days=1), "1:00"))
    agenda = lines(criteria(person("feng"), Scope.MINE, DAY, DAY + timedelta(days=1)))
    assert list(by_day(agenda, DAY, DAY + timedelta(days=1))) == [DAY]
    event.ends_at = at(DAY, "30:00")
    assert agenda[0].last_day == event.last_day


@pytest.mark.both_engines
def test_a_theme_leaves_the_others_out(publish, person):
    theme = one(Theme, name="听红色党课")
    publish("东一", DAY, title="党课", theme="听红色党课")
    publish("东一", DAY, title="别的")
    agenda = lines(criteria(person("feng"), Scope.MINE, theme_id=theme.id))
    assert [line.title for line in agenda] == ["党课"]


# -- a list ends after a whole day


@pytest.mark.both_engines
def test_a_day_with_more_than_a_page_holds_is_shown_whole(publish, person):
    made = {publish("东一", DAY, title=str(number)).id for number in range(4)}
    publish("东一", DAY + timedelta(days=1))
    found, until = lines_up_to(criteria(person("feng"), Scope.MINE, DAY, DAY + timedelta(days=9)), 2)
    assert ({line.event_id for line in found}, until) == (made, DAY)


def test_one_that_began_long_before_does_not_hide_what_follows(publish, person):
    publish("东一", DAY - timedelta(days=20), ends_at=at(DAY + timedelta(days=8)), title="展览")
    after = publish("东一", DAY + timedelta(days=5), title="以后的")
    found, until = lines_up_to(criteria(person("feng"), Scope.MINE, DAY, DAY + timedelta(days=9)), 1)
    assert until == DAY + timedelta(days=4)
    found, _ = lines_up_to(criteria(person("feng"), Scope.MINE, until + timedelta(days=1), DAY + timedelta(days=9)), 1)
    assert after.id in {line.event_id for line in found}


# -- units change


def test_a_schedule_costs_four_reads_whatever_it_holds(publish, person, statements):
    for name in ("东一", "东二", "西一", "樵东村", "西樵镇"):
        publish(name, DAY)
    for scope in Scope:
        question = criteria(person("feng"), scope)
        with statements() as seen_sql:
            lines(question)
        assert len(seen_sql) <= 4, scope


# -- grids


def test_the_plan_of_a_year_sends_nobody_to_another_place_or_hour(publish, person):
    """What differs in place, hour or length is an entry of its own; what differs in the day alone is one."""
    for day, title, more in (
        (DAY, "志愿服务", {"place_words": "东一涌边"}),
        (date(2029, 12, 31), "去年的", {"ends": "40:00"}),
        (DAY + timedelta(days=7), "志愿服务", {"place_words": "镇文化中心"}),
        (DAY + timedelta(days=14), "志愿服务", {"place_words": "东一涌边"}),
        (DAY + timedelta(days=15), "志愿服务", {"place_words": "东一涌边", "starts": "19:30", "ends": "21:00"}),
    ):
        publish("东一", day, title=title, **more)
    plan = year_plan(lines(criteria(person("feng"), Scope.MINE, date(2030, 1, 1), date(2030, 12, 31))), 2030)
    assert [month for month, _ in plan] == list(range(1, 13))
    entries = [entry for _, entries in plan for entry in entries]
    assert [[line.day for line in entry] for entry in entries] == [
        [DAY, DAY + timedelta(days=14)],
        [DAY + timedelta(days=7)],
        [DAY + timedelta(days=15)],
    ]


def test_a_gathered_line_tells_only_the_time_and_place_that_all_its_events_have(publish, person):
    for unit, online in (("东一", "腾讯会议"), ("东二", "")):
        publish(unit, DAY, title="开放日", starts="0:00", ends="24:00", is_whole_day=True)
        publish(unit, DAY, title="培训", ends="64:00", place_words="", online=online)
    whole_day, course = lines(criteria(person("zhou"), Scope.TOWN))
    assert (whole_day.time_text(), whole_day.hours_text()) == ("全天", "全天")
    assert (course.hours_text(), course.place_label) == ("14:30至3月14日 周四 16:00", "地点各自定")
