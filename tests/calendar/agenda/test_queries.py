"""Whose events stand in a schedule, which are gathered in a line, and in what order."""

from datetime import date

import pytest

from tests.calendar.answers import enter, member
from tests.calendar.helpers import at, drawn_up, events_of, invited, lecturer_named, published, whole_days
from tests.support.actions import cancel_event, plan_event
from tests.support.cast import one, unit
from tests.support.days import soon
from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope, scopes_for
from xiqiao.calendar.agenda.lines import by_day, by_first_day
from xiqiao.calendar.agenda.queries import events_of_line, lines, lines_up_to
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.models import Audience
from xiqiao.calendar.viewers import Viewer, _viewer_in, viewer_of, viewer_of_member, viewer_of_unit
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Post
from xiqiao.organisation.models import UnitKind
from xiqiao.resources.models import Place

#: A day on which nothing of the demonstration takes place: beyond what its series have planned.
DAY = date(2030, 3, 12)
#: Arguments of `repeat` for a series with one date, that day.
TWELFTH = {"since": DAY, "on": DAY, "until": DAY, "rhythm": RepeatRule(Repeat.MONTHLY_DAY, day=12)}
#: Who belongs where: 东一 and 樵东村 above it, as the cast has it; the others of the cast belong to where one of these does.
OF_EAST_ONE = {"feng", "hebo", "wen"}
OF_EAST = {"liang", *OF_EAST_ONE}
OF_WEST_ONE = {"jie"}
EVERYBODY = {"zhou", "gu", *OF_EAST, *OF_WEST_ONE}


@pytest.fixture
def agenda(person):
    """`agenda("feng", Scope.MINE)`: her lines of a day, or from one day to another."""
    return lambda login="zhou", *args, **more: lines(criteria(person(login), *args, **more))


def march(day):
    return DAY.replace(day=day)


def criteria(somebody, scope=Scope.TOWN, since=DAY, until=None, theme_id=None):
    return AgendaCriteria(viewer_of(somebody), scope, since, until or since, theme_id=theme_id)


def titles(found):
    return [(line.title, line.count) for line in found]


def own_ids(name):
    return [line.event_id for line in lines(AgendaCriteria(viewer_of_member(member(name).id), Scope.MINE, DAY, DAY))]


# -- whose


def test_each_calendar_scope_shows_an_event_to_the_expected_users(agenda):
    joint = published("东一", DAY, audience=["东一", "西一"], co_holders=[unit("西一")])
    table = (
        (published("东一", march(13)), OF_EAST_ONE, OF_EAST_ONE, OF_EAST, EVERYBODY),
        (published("樵东村", march(14)), OF_EAST, set(), OF_EAST, EVERYBODY),
        (joint, OF_EAST_ONE | OF_WEST_ONE, OF_EAST_ONE | OF_WEST_ONE, OF_EAST | OF_WEST_ONE, EVERYBODY),
        (published("东一", DAY, **invited("何炳坤")), {"hebo"}, OF_EAST_ONE, OF_EAST, OF_EAST | {"zhou"}),
        (plan_event(drawn_up("东一", march(15))), set(), set(), set(), set()),
    )
    for column, scope in enumerate(Scope, 1):
        for login in EVERYBODY:
            shown = {line.event_id for line in agenda(login, scope, DAY, march(15))}
            assert shown == {row[0].id for row in table if login in row[column]}, (scope, login)


def test_guest_member_sees_events_of_the_host_branch_until_the_stay_ends(context):
    visit = one(Fact, kind=FactKind.PARTICIPATION)
    for visit.kind, visit.until, is_guest in (
        (FactKind.PARTICIPATION, None, True),
        (FactKind.PARTICIPATION, soon(-1), False),
        (FactKind.HOSTED, today(), True),
    ):
        assert (visit.unit_id in viewer_of_member(visit.member_id).unit_ids) is is_guest, visit.until
    visit.superseded_at, visit.superseded_reason = now(), "录错了"
    assert visit.unit_id not in viewer_of_member(visit.member_id).unit_ids


@pytest.mark.both_engines
def test_personal_calendar_shows_a_committee_meeting_only_to_those_serving_that_day(agenda):
    event = published("东一", DAY, kinds=("committee_meeting",))
    published("东一", DAY, kinds=("committee_meeting",), audience=["樵东村"])
    assert (own_ids("何炳坤"), agenda("hebo", Scope.BRANCH)[0].event) == ([], event)
    post = one(Post, member_id=member("李丽华").id)
    post.left_basis = "换届"
    for post.since, post.until, sits in ((DAY, DAY, True), (march(1), march(11), False), (march(13), march(14), False)):
        assert own_ids("李丽华") == [event.id] * sits, post.since


def test_personal_calendar_shows_a_party_group_meeting_only_to_group_members(context):
    event = published("东一", DAY, audience=["第一小组"])
    published("东一", DAY, kinds=("committee_meeting",), audience=["第一小组"])
    assert (own_ids("罗耀祥"), own_ids("何炳坤")) == ([event.id], [])


@pytest.mark.both_engines
def test_personal_calendar_shows_a_monthly_day_with_sign_up_to_everybody(repeat):
    series = repeat(
        "西樵镇",
        **TWELFTH | {"until": date(2030, 4, 30)},
        audience_kind=Audience.OPEN,
        capacity=1,
        lecturer=lecturer_named("温家兴"),
    )
    event, next_event = events_of(series)
    enter(event, "李丽华")
    enter(event, "何炳坤")  # in the queue
    enter(next_event, "麦小苗")
    assert [own_ids(name) for name in ("何炳坤", "温家兴", "麦小苗")] == [[event.id]] * 3


def test_available_calendar_scopes_are_listed_with_the_default_first(person):
    assert scopes_for(viewer_of(person("liang")), Scope.MINE) == [Scope.MINE, Scope.VILLAGE, Scope.TOWN]
    in_group_of_village = _viewer_in([("/1/2/", UnitKind.VILLAGE), ("/1/2/9/", UnitKind.PARTY_GROUP)], kept_paths=())
    assert Scope.VILLAGE in scopes_for(in_group_of_village, Scope.MINE)
    # of an organ branch
    assert scopes_for(viewer_of(person("zhou")), Scope.TOWN) == [Scope.TOWN, Scope.BRANCH, Scope.MINE]


def test_calendar_of_a_unit_covers_its_ancestors_and_subunits(context):
    assert viewer_of_unit(unit("樵东村")) == Viewer(None, {1, 3}, set(), {"/1/3/"}, ("/1/3/",))


# -- gathered


@pytest.mark.both_engines
def test_multi_branch_series_is_grouped_into_one_agenda_line(repeat, person, agenda):
    series = repeat("西樵镇", units=["东一", "东二", "西一"], **TWELFTH)
    events_of(series, "东一")[0].title = "改了名的"
    published("西樵镇", DAY, title="全镇大会", starts="8:00")
    published("樵西村", DAY, title="樵西清塘", starts="7:00", theme="为群众办实事")
    published("东一", DAY, title="东一清塘", starts="7:00")
    for login, own_unit in {"zhou": None, "hebo": "东一", "liang": None, "jie": "西一"}.items():
        *_, line = town = agenda(login)
        assert titles(town) == [("东一清塘", 1), ("樵西清塘", 1), ("全镇大会", 1), ("每月主题党日", 3)], login
        assert (line.own_event and line.own_event.unit.short_name, line.series_id) == (own_unit, series.id), login
    assert titles(agenda("feng", Scope.VILLAGE)) == [("东一清塘", 1), ("每月主题党日", 2)]
    assert agenda("jie", Scope.VILLAGE)[-1].series_id == series.id, "although it is alone there"
    events = db.session.scalars(events_of_line(criteria(person("jie")), series_id=series.id))
    assert [event.unit.short_name for event in events] == ["西一", "东一", "东二"]


def test_grouped_calendar_line_points_to_the_users_own_earliest_event(agenda):
    _, early, other, _ = (
        published("东一", DAY, title=title, starts=starts)
        for title, starts in (("清塘", "15:00"), ("清塘", "9:00"), ("义诊", "8:00"), ("清塘", "10:00"))
    )
    assert [line.own_event for line in agenda("hebo")] == [other, early]


def test_grouped_calendar_line_shows_only_the_hours_and_place_common_to_its_events(agenda):
    for day, first, second, text in (
        (1, {}, {}, "14:30 14:30–16:00 东一党群服务站"),
        (2, {}, {"ends": "17:00", "place_words": "祠堂"}, "14:30 14:30起 地点各自定"),
        (3, {"starts": "15:00"}, {"place": one(Place, name="听音湖广场")}, "14:30 14:30起 地点各自定"),
        (4, whole_days(), whole_days(), "全天 全天 东一党群服务站"),
        (5, whole_days(), {"online": "腾讯会议"}, "00:00 00:00起 地点各自定"),
        (6, {"ends": "64:00"}, {"ends": "64:00"}, "14:30至3月8日 周五 16:00 14:30至3月8日 周五 16:00 东一党群服务站"),
    ):
        published("东一", march(day), **first)
        published("东二", march(day), **second)
        [line] = agenda(since=march(day))
        assert f"{line.start_text()} {line.hours_text()} {line.place_label}" == text


def test_grouped_line_is_provisional_if_any_of_its_events_is_provisional(agenda):
    published("东二", DAY).is_provisional = True
    own = published("东一", DAY)
    (line,) = agenda()
    assert (line.start_text(), line.hours_text()) == ("14:30（暂定）", "14:30–16:00（暂定）")
    own.is_provisional = True
    assert (agenda()[0].start_text(), agenda("feng", Scope.MINE)[0].has_open_day) == ("日子待定", True)


def test_outreach_visits_are_visible_to_all_but_other_invitation_only_events_are_not(person, agenda):
    """直联 is told to the whole town, and its lines are those of the wall; what it is about stays with the team."""
    for name, kind in (("樵东村", "outreach"), ("樵西村", "themed_outreach"), ("樵东村", "talk")):
        published(name, DAY, title="走访", kinds=(kind,), **invited("罗耀祥"))
    assert [(line.circle.value, line.count) for line in agenda()] == [("invited", 1), ("outreach", 2)]
    assert titles(agenda("gu")) == titles(lines(criteria(person("zhou")).for_everybody)) == [("走访", 2)]
    assert [(line.circle.value, line.count) for line in agenda("jie", Scope.VILLAGE)] == [("outreach", 1)]
    assert not db.session.scalar(events_of_line(criteria(person("gu")), series_id=None))


def test_many_branch_events_on_one_day_are_grouped_by_theme(repeat, person):
    for name, title in (("东一", "清塘"), ("东二", "清塘"), ("西一", "义诊")):
        published(name, DAY, title=title)
    question = criteria(person("zhou"))
    line = lines(question)[1]
    alike = db.session.scalars(events_of_line(question, series_id=line.series_id, like=line.title_event_id))
    assert [event.unit.short_name for event in alike.unique()] == ["东一", "东二"]
    published("东二", DAY, title="读书", starts="9:00")
    assert titles(lines(question)) == [("读书", 1), ("义诊", 1), ("清塘", 2)]
    repeat("樵西村", title="村里每月一次", **TWELFTH)
    (line,) = lines(criteria(person("jie")))
    assert line.own_event.title == "义诊"
    assert (line.title, line.count, line.series_id, line.title_event_id) == ("主题党日", 5, None, None)
    assert line.starts_at == at(DAY, "9:00")
    repeat("西樵镇", units=["东一"], **TWELFTH)
    published("东一", DAY, theme="三会一课")
    published("西樵镇", DAY)
    published("东一", march(11), ends="40:00")
    events = events_of_line(criteria(person("jie"), Scope.TOWN, theme_id=line.theme.id), series_id=None)
    assert [event.unit.short_name for event in db.session.scalars(events)] == ["樵西村", "西一", "东一", "东二", "东二"]


def test_calendar_line_names_up_to_three_units_and_otherwise_gives_a_count(agenda):
    events = [published("西一", DAY)]
    for name, text in (
        ("西一", "西一"),
        ("东二", "东二、西一"),
        ("东一", "东一、东二、西一"),
        ("樵东村", "樵东村、樵西村的 4 个单位"),
        ("樵园社区", "樵东村、樵西村、樵园社区的 5 个单位"),
        ("樵泰社区", "6 个单位"),
    ):
        events.append(published(name, DAY))
        assert agenda()[0].units_text == text
    for event in events[:5]:
        cancel_event(event, "台风")
    assert agenda()[0].units_text == "6 个单位，其中樵东村、樵西村的 4 个单位已取消"
    for event in events[5:]:
        cancel_event(event, "台风")
    (line,) = agenda()
    assert (line.units_text, line.is_cancelled) == ("6 个单位", True)


# -- order, days, themes


def test_event_is_listed_on_each_of_its_days_unless_it_ends_in_the_small_hours(agenda):
    published("东一", march(10), ends_at=at(march(15), "12:00"))
    published("东一", DAY, ends="25:00")
    published("东一", march(14), ends="30:00")
    found = course, evening, night = agenda("feng", Scope.MINE, DAY, march(20))
    assert by_day(found, DAY, march(14)) == {DAY: [course, evening], march(13): [course], march(14): [course, night]}
    assert by_first_day(found, DAY) == [(DAY, [course, evening]), (march(14), [night])]
    assert night.last_day == march(15)
    assert course.start_text(DAY).endswith("开始，到3月15日 周五 12:00")


@pytest.mark.both_engines
def test_long_event_list_is_truncated_between_days_and_keeps_its_first_day(person):
    for day, starts in ((17, "9:00"), (12, "15:00"), (12, "9:00")):
        published("东一", march(day), starts=starts, title=f"{day}日{starts}")
    published("东一", march(1), ends_at=at(march(20)), title="展览")
    question, ordered = (
        criteria(person("feng"), Scope.MINE, DAY, march(21)),
        ["展览", "12日9:00", "12日15:00", "17日9:00"],
    )
    assert [line.title for line in lines(question, 2)] == ordered[:2]
    for limit, count, last in ((1, 3, 12), (3, 3, 16), (4, 4, 21)):
        found, until = lines_up_to(question, limit)
        assert ([line.title for line in found], until) == (ordered[:count], march(last)), limit
