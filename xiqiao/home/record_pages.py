"""Pages of the records that can stand in the way of an import's roll-back. Each is loaded as its own page loads it."""

from flask import url_for

from xiqiao.accounts.admin.views import account_or_404
from xiqiao.appraisal.stations.views import station_or_404
from xiqiao.calendar.events.series import series_or_404
from xiqiao.calendar.queries import visible_event
from xiqiao.core.authority import require
from xiqiao.core.db import db
from xiqiao.imports.obstacles import RecordPage
from xiqiao.matters.queries import visible_matter
from xiqiao.meetings.queries import visible_meeting
from xiqiao.meetings.tasks.views import visible_task
from xiqiao.members.roster.views import member_for
from xiqiao.organisation.unit_choice import unit_or_404
from xiqiao.resources.models import Lecturer, Route
from xiqiao.resources.places.views import readable_place


def _meeting(meeting_id: int) -> tuple[str, str]:
    return visible_meeting(meeting_id).sitting.title, url_for("meeting.show", meeting_id=meeting_id)


def _task(task_id: int) -> tuple[str, str]:
    return visible_task(task_id).reference.title, url_for("task.show", task_id=task_id)


def _event(event_id: int) -> tuple[str, str]:
    event = visible_event(event_id)
    require("read_event", event)
    return event.title, url_for("event.show", event_id=event_id)


def _series(series_id: int) -> tuple[str, str]:
    series = series_or_404(series_id)
    require("plan_event_at", series.unit)
    return series.title, url_for("series.show", series_id=series_id)


def _matter(matter_id: int) -> tuple[str, str]:
    return visible_matter(matter_id).reference.title, url_for("matter_step.show", matter_id=matter_id)


def _station(station_id: int) -> tuple[str, str]:
    return station_or_404(station_id).name, url_for("station.show", station_id=station_id)


def _route(route_id: int) -> tuple[str, str]:
    require("read_resources")
    return db.get_or_404(Route, route_id).name, url_for("route.show", route_id=route_id)


def _place(place_id: int) -> tuple[str, str]:
    return readable_place(place_id).name, url_for("place.show", place_id=place_id)


def _lecturer(lecturer_id: int) -> tuple[str, str]:
    require("read_resources")
    return db.get_or_404(Lecturer, lecturer_id).name, url_for("lecturer.show", lecturer_id=lecturer_id)


def _account(account_id: int) -> tuple[str, str]:
    account = account_or_404(account_id)
    require("read_account", account)
    return account.name, url_for("account.show", account_id=account_id)


def _member(member_id: int) -> tuple[str, str]:
    return member_for("read_member", member_id).name, url_for("member.show", member_id=member_id)


def _unit(unit_id: int) -> tuple[str, str]:
    require("read_network")
    return unit_or_404(unit_id).short_name, url_for("network.show", unit_id=unit_id)


#: The pages by table name, the most specific first.
RECORD_PAGES = {
    "meeting": RecordPage("会议记录", _meeting),
    "task": RecordPage("任务", _task),
    "event": RecordPage("活动", _event),
    "series": RecordPage("系列活动", _series),
    "matter": RecordPage("事项", _matter),
    "station": RecordPage("星级评定", _station),
    "route": RecordPage("红色线路", _route),
    "place": RecordPage("阵地", _place),
    "lecturer": RecordPage("讲师", _lecturer),
    "member": RecordPage("党员", _member),
    "account": RecordPage("账号", _account),
    "unit": RecordPage("单位", _unit),
}
