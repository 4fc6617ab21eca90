"""Forms for events and for the answers of their guests, and the conversion of such a form to a `Plan` and back."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any

from flask_login import current_user
from wtforms import BooleanField, HiddenField, IntegerField, SelectChoice, SelectField
from wtforms.validators import Length, NumberRange, Optional

from xiqiao.calendar.date_format import DAWN, last_day_until, last_evening
from xiqiao.calendar.day_fields import PickedDayField, refuse_day_off, refuse_unlikely_year
from xiqiao.calendar.event_plan import Plan
from xiqiao.calendar.models import Answer, Audience, Event, Part, Theme
from xiqiao.calendar.queries import FIRST_LEVEL, default_title, kinds, kinds_by_ids, place_called, themes, usual_theme
from xiqiao.calendar.series import Series
from xiqiao.calendar.settings import USUAL_MINUTES
from xiqiao.core.clock import at_minute, local, minute_of, start_of_day, today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.core.exceptions import Outdated, RuleBroken, refusals
from xiqiao.core.fields import (
    ClockField,
    DayField,
    TicksField,
    choices,
    enum_field,
    field_of,
    not_blank,
    phone_field,
    text_field,
)
from xiqiao.core.forms import EditForm, Form, ReasonForm
from xiqiao.core.text import shortened
from xiqiao.core.times_of_day import MINUTES_PER_DAY
from xiqiao.members.models import Member
from xiqiao.members.typed_names import members_named, names_of
from xiqiao.organisation.models import Unit, first_level_of
from xiqiao.organisation.queries import all_units
from xiqiao.organisation.unit_names import UnitFinder
from xiqiao.resources.models import Lecturer, Place, Route
from xiqiao.resources.queries import all_routes, lecturers, places, routes

#: Hour from which an event may last into the next day.
EVENING = 18


def options_of(rows: Iterable[Any], *first: tuple[int, str]) -> list[SelectChoice]:
    """Return the options of a select: `first`, then the rows by name."""
    return choices([*first, *((row.id, row.name) for row in rows)])


def unit_choices(units: Iterable[Unit]) -> list[SelectChoice]:
    return choices((unit.id, unit.short_name) for unit in units)


def units_to_join(unit: Unit) -> tuple[list[Unit], list[Unit]]:
    """Return the units below, which can take part in an event, and the neighbours, which can hold it too."""
    units_below = list(db.session.scalars(all_units().where(Unit.parent_id == unit.id)))
    if unit.parent_id is None:
        return units_below, []
    neighbours = all_units().where(Unit.parent_id == unit.parent_id, Unit.id != unit.id, Unit.kind == unit.kind)
    return units_below, list(db.session.scalars(neighbours))


def units_by_ids(unit_ids: Sequence[int] | None) -> list[Unit]:
    return list(db.session.scalars(all_units().where(Unit.id.in_(unit_ids or ()))))


class SeatForm(Form):
    """Form for 报名 and 退出. Pages take its field for a reason where people reply 请假."""

    reason = text_field("请假原因", 100)


class ReplyForm(SeatForm):
    """Form for the person's own 参加 or 请假."""

    answer = enum_field("答复", Answer)


class DayQuestionsForm(Form):
    """Base of forms with two checkboxes that confirm an unlikely day."""

    day: PickedDayField
    is_past = BooleanField("日期没有写错")
    is_off = BooleanField("放假那天也照常")

    def day_questions(self) -> Iterator[RuleBroken]:
        """Yield the questions about the day that were not confirmed yet."""
        yield from refusals(
            lambda: refuse_unlikely_year(self.day.data, is_meant=self.is_past.data),
            lambda: refuse_day_off(self.day.data, is_meant=self.is_off.data),
        )


class DayForm(EditForm):
    """Base of forms that edit a record with a day."""

    day: PickedDayField

    def show_conflict(self, error: Outdated, record: Any) -> None:
        """Take the stored day, unless the person chose another one."""
        if str(self.day.data) == self.day.was:
            self.day.data = record.day
            self.day.raw_data = []
        super().show_conflict(error, record)


class PlannedForm(EditForm):
    """Fields that one event and a series have in common."""

    title = text_field("名称", 60, hint="不填就用类别作名称")
    theme_id = SelectField("主题", coerce=int)
    kinds = TicksField("类别", coerce=int, description="一次活动可以同时是几类，例如党员大会和党课")
    starts = ClockField("开始", [Optional()], description="例如 14:30")  # `lacks` requires it, except for whole days
    ends = ClockField("结束", [Optional()], description="不填按两小时", start_field="starts")
    place_id = SelectField("阵地", coerce=int)
    place_words = field_of(Event.place_words)
    #: Place that the page showed: id, colon and words.
    placed = HiddenField(validators=[Length(max=100)], default="")
    online = field_of(Event.online)
    content = field_of(Event.content)
    teaching = field_of(Event.teaching)
    route_id = SelectField("红色线路", coerce=int)
    lecturer_id = SelectField("讲师", coerce=int)
    audience_units = TicksField("参加范围", coerce=int)
    invitees = text_field("邀请谁", 8000, hint="每行一个党员的姓名；同名的加出生年月，例如 何秀英 1960-7", rows=5)
    capacity = IntegerField("名额", [Optional(), NumberRange(1, 10000, "名额应在 1 到 10000 之间。")])
    wants_reply = BooleanField("请大家回复参加或请假")
    contact = field_of(Event.contact)
    contact_phone = phone_field(Event.contact_phone, "电话")
    cost = field_of(Event.cost)

    #: Members who were invited before.
    invited: Sequence[Member] = ()

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.starts.flags.required = True

    def lacks(self) -> Iterator[RuleBroken]:
        if not self.kinds.data:
            if not self.theme_id.data:
                yield RuleBroken("请至少选一个类别。", "kinds")
            elif not self.title.data:
                yield RuleBroken("请填写名称，或者选一个类别。", "title")
        elif not self.theme_id.data and usual_theme(kinds_by_ids(self.kinds.data), today().year) is None:
            yield RuleBroken("请选择主题。", "theme_id")
        if self.starts.data is None:
            yield RuleBroken("请填写开始时间。", "starts")
        if not self.place_id.errors:
            yield from refusals(lambda: place_from(self))

    def guests(self) -> list[Member]:
        """Return the invited members. Raises RuleBroken for unknown names."""
        return members_named(self.invitees.data or "", "invitees", self.invited)


class EventForm(PlannedForm, DayForm, DayQuestionsForm):
    """Form of an event. `offer` fills its choices."""

    day = PickedDayField("日期", [not_blank("请填写日期。")])
    last_day = DayField("最后一天", [Optional()], is_planned=True, description="只有一天的不填")
    is_whole_day = BooleanField("全天")
    audience = enum_field("参加的人", Audience, default=Audience.UNITS)
    co_holders = TicksField("联合承办", coerce=int)
    co_named = text_field("和别处的支部一起办", 200, hint="写支部的名称，几个的用、隔开，例如：机关一支部")
    reply_until = DayField("回复截止", [Optional()], is_planned=True, description="到这一天为止；不填到活动开始")
    artworks_until = field_of(Event.artworks_until)
    reason = text_field("变更原因", 200, hint="已发布的活动改了时间要写")

    #: Event that is edited; None for a new one.
    event: Event | None = None

    def lacks(self) -> Iterator[RuleBroken]:
        """Yield contradictions too, so that the page shows them together with missing fields.

        An event with an open day gets one here, if the form has an hour or another day.
        """
        if self.event is not None and self.event.has_open_day:
            self._set_open_day(self.event)
        for lack in super().lacks():
            if lack.field != "starts" or not self.is_whole_day.data:
                yield lack
        yield from refusals(self.chosen_co_holders)
        if self.audience.data is Audience.INVITED:
            yield from refusals(self.guests)
        if self.day.data is None:
            return
        if self.event is None or self.day.data != self.event.day:
            yield from self.day_questions()
        times = (self.last_day, self.starts, self.ends)
        if not any(field.errors for field in times) and (self.starts.data is not None or self.is_whole_day.data):
            yield from refusals(lambda: span_from(self))

    def _set_open_day(self, event: Event) -> None:
        """Drop the last day that an open day had, once a day or an hour is chosen."""
        if self.starts.data is not None:
            self.is_whole_day.data = False
        is_set = self.starts.data is not None or self.day.data != event.day
        if is_set and self.last_day.data == event.last_day:
            self.last_day.data = None

    def chosen_co_holders(self) -> list[Unit]:
        """Return the units that were ticked or named. Raises RuleBroken for an unknown or ambiguous name."""
        ticked = units_by_ids(self.co_holders.data)
        words = re.findall(r"[^、，,;；\s]+", self.co_named.data or "")
        if not words:
            return ticked
        units = UnitFinder(db.session.scalars(all_units()))
        matches = [units.find(word, lambda unit: unit.is_branch) for word in words]
        if unclear := [match.why_not("支部") for match in matches if match.unit is None]:
            raise RuleBroken("".join(unclear), "co_named")
        return [*ticked, *(match.unit for match in matches if match.unit)]


class EventMoveForm(DayQuestionsForm):
    """Form for 改期. `hours`: the time that the page showed."""

    hours = HiddenField()
    day = PickedDayField("改到哪天", [not_blank("请填写日期。")])
    starts = ClockField("开始", [Optional()])
    ends = ClockField("结束", [Optional()], description="不填的，时长不变", start_field="starts")
    reason = text_field("原因", 200)


class EventReasonForm(ReasonForm):
    """Reason for cancelling or restoring an event; `hours`: the time that the page showed."""

    hours = HiddenField()


class EventRestoreForm(EventReasonForm):
    place_words = text_field("换到哪里", 60, hint="还在原来地方的不填")


def offer(form: EventForm, unit: Unit, event: Event | None = None) -> None:
    """Fill the choices. Those of the event stay among them, even if they are no longer in use."""
    form.event = event
    offer_planned(form, unit, event)
    units_below, neighbours = units_to_join(unit)
    if event:
        units_below += own_audience(event)
        neighbours += event.co_holders
    form.audience_units.choices = unit_choices(dict.fromkeys([unit, *units_below]))
    form.co_holders.choices = unit_choices(dict.fromkeys(neighbours))


def _place_choices(unit: Unit, chosen_place: Place | None) -> list[SelectChoice]:
    """Return the places by village, with the unit's own village first."""
    villages = db.session.scalars(all_units().where(Unit.kind.in_(FIRST_LEVEL)))
    names = {village.path: village.short_name for village in villages}
    own_village = first_level_of(unit.path)
    offered_places = _with_chosen(db.session.scalars(places()).unique(), chosen_place)
    offered_places.sort(key=lambda place: first_level_of(place.unit.path) != own_village)
    return [
        SelectChoice(place.id, place.name, optgroup=names.get(first_level_of(place.unit.path), "全镇"))
        for place in offered_places
    ]


def offer_planned(form: PlannedForm, unit: Unit, planned: Event | Series | None) -> None:
    """Fill the choices of the fields that events and series have in common."""
    form.invited = planned.invitees if planned else ()
    if planned and not form.is_submitted():
        form.placed.data = f"{planned.place_id or 0}:{planned.place_words}"
    by_kind = [] if planned else [(0, "（按类别）")]
    form.theme_id.choices = options_of(_with_chosen(themes(), planned and planned.theme), *by_kind)
    form.kinds.choices = options_of(kinds(with_former=planned is not None))
    offered_routes = _with_chosen(db.session.scalars(routes()).unique(), planned and planned.route)
    form.route_id.choices = options_of(offered_routes, (0, "（不走线路）"))
    offered_lecturers = _with_chosen(db.session.scalars(lecturers()).unique(), planned and planned.lecturer)
    form.lecturer_id.choices = options_of(offered_lecturers, (0, "（没有）"))
    place_choices = _place_choices(unit, planned.place if planned else None)
    form.place_id.choices = [*choices([(0, "（不在名单上）")]), *place_choices]


def _with_chosen(rows: Iterable[Any], chosen_row: Any) -> list[Any]:
    """Return the rows, with the chosen one even if it is no longer in use."""
    return list(dict.fromkeys([*rows, chosen_row] if chosen_row else rows))


def own_audience(event: Event) -> list[Unit]:
    """Return the units of the audience that do not hold the event."""
    return [unit for unit in event.units_as(Part.AUDIENCE) if unit not in event.co_holders]


def plan_from(form: EventForm, unit: Unit) -> Plan:
    """Return the plan that the form describes. Raises RuleBroken for people who are not found."""
    starts_at, ends_at = span_from(form)
    holders = form.chosen_co_holders()
    guest = form.event.guest if form.event else ""
    return replace(
        common_plan(form, unit, form.audience.data, starts_at, ends_at),
        audience_units=[*(units_by_ids(form.audience_units.data) or ([] if guest else [unit])), *holders],
        is_whole_day=form.is_whole_day.data,
        co_holders=holders,
        reply_until=_reply_deadline(form, starts_at),
        artworks_until=form.artworks_until.data,
        guest=guest,
    )


def common_plan(form: PlannedForm, unit: Unit, audience: Audience, starts_at: datetime, ends_at: datetime) -> Plan:
    """Return a plan with the values of the fields that events and series have in common."""
    chosen_kinds = kinds_by_ids(form.kinds.data or [])
    theme = db.session.get(Theme, form.theme_id.data or 0) or usual_theme(chosen_kinds, today().year)
    if theme is None:
        raise RuleBroken("请选择主题。", "theme_id")
    place, place_words = place_from(form)
    route = db.session.scalar(all_routes().where(Route.id == form.route_id.data))
    return Plan(
        title=form.title.data or default_title(chosen_kinds),
        theme=theme,
        unit=unit,
        kinds=chosen_kinds,
        audience=audience,
        audience_units=units_by_ids(form.audience_units.data) or [unit],
        starts_at=starts_at,
        ends_at=ends_at,
        invitees=form.guests() if audience is Audience.INVITED else (),
        place=place,
        place_words=place_words,
        route=route,
        lecturer=db.session.get(Lecturer, form.lecturer_id.data or 0),
        online=form.online.data,
        content=form.content.data,
        teaching=form.teaching.data or shortened(route.teaching if route else "", 2000),
        cost=form.cost.data,
        contact=form.contact.data,
        contact_phone=form.contact_phone.data,
        wants_reply=form.wants_reply.data,
        capacity=form.capacity.data if audience is Audience.OPEN else None,
    )


def place_from(form: PlannedForm) -> tuple[Place | None, str]:
    """Return the place and further words about it. Words that name a place of the list become that place.

    A place that was chosen anew replaces words that were left unchanged.
    """
    place_id = form.place_id.data
    words = form.place_words.data
    old_id, _, old_words = form.placed.data.partition(":")
    if place_id and old_words == words and old_id != str(place_id):
        words = ""
    named_place, room = place_called(words)
    if not place_id or (named_place and named_place.id == place_id):
        return named_place, room
    chosen_place = db.session.get_one(Place, place_id)
    if named_place:
        sentence = f"阵地选的是{chosen_place.name}，地点写的是{named_place.name}，请只留一个。"
        raise RuleBroken(sentence, "place_words")
    return chosen_place, words


def span_from(form: EventForm) -> tuple[datetime, datetime]:
    """Return start and end of the event. Raises RuleBroken if it ends before it begins."""
    day = form.day.data
    last_day = form.last_day.data or day
    if last_day < day:
        raise RuleBroken("最后一天早于日期。", "last_day")
    if form.is_whole_day.data:
        return start_of_day(day), start_of_day(last_day + timedelta(days=1))
    starts = form.starts.data
    ends = form.ends.data
    if form.event is not None and last_day == day:
        old_starts = minute_of(form.event.starts_at)
        old_ends = minute_of(form.event.ends_at) or MINUTES_PER_DAY
        ends = adjusted_end(starts, ends, old_starts=old_starts, old_ends=old_ends)
    starts_at, ends_at = span_of(day, last_day, starts=starts, ends=ends)
    if last_day == day and ends_at <= starts_at:
        raise RuleBroken("结束时间应在开始时间之后；到第二天才结束的，请填写“最后一天”。", "ends")
    return starts_at, ends_at


def moved_span(form: EventMoveForm, event: Event) -> tuple[datetime, datetime]:
    """Return start and end after 改期. With empty fields the event keeps its length."""
    day = form.day.data
    starts = form.starts.data
    ends = form.ends.data
    stays_whole = event.is_whole_day and starts is None and ends is None
    if starts is None and not stays_whole:
        raise RuleBroken("请填写开始时间。", "starts")
    keeps_length = stays_whole or (ends is None and not event.is_whole_day)
    if keeps_length:
        starts_at = at_minute(day, starts or 0)
        return starts_at, starts_at + (ONE_DAY if event.has_open_day else event.ends_at - event.starts_at)
    is_of_one_day = event.has_open_day or last_evening(event) == event.day
    last_day = day if is_of_one_day else day + (event.last_day - event.day)
    return span_of(day, last_day, starts=starts, ends=ends)


def adjusted_end(starts: int, ends: int | None, old_starts: int, old_ends: int) -> int | None:
    """Return the end in minutes. If only the start was moved, and past the old end, the length stays."""
    if ends == old_ends and old_ends > old_starts and starts >= old_ends:
        return starts + old_ends - old_starts
    return ends


def span_of(day: date, last_day: date, starts: int, ends: int | None) -> tuple[datetime, datetime]:
    """Return start and end from minutes of the first and the last day. Without an end, the event lasts two hours.

    An evening event that ends before dawn ends on the next day.
    """
    if ends is None:
        ends = starts + USUAL_MINUTES
    elif last_day == day and ends <= DAWN * 60 and starts >= EVENING * 60:
        last_day += timedelta(days=1)
    return at_minute(day, starts), at_minute(last_day, ends)


def _reply_deadline(form: EventForm, starts_at: datetime) -> datetime | None:
    """Return the end of the last day for replies and sign-ups, or the start of the event on that day."""
    last_day = form.reply_until.data
    is_asked = form.wants_reply.data or form.audience.data is Audience.OPEN
    if not (is_asked and last_day):
        return None
    return starts_at if last_day == local(starts_at).date() else start_of_day(last_day + timedelta(days=1))


def form_values(event: Event) -> dict[str, Any]:
    """Return the values of the form for an event."""
    return planned_form_values(event) | {
        "day": event.day,
        "is_whole_day": event.is_whole_day,
        "starts": None if event.is_whole_day else minute_of(event.starts_at),
        "ends": None if event.is_whole_day else minute_of(event.ends_at) or MINUTES_PER_DAY,
        "last_day": event.last_day if event.last_day != event.day else None,
        "audience": event.audience,
        "audience_units": [unit.id for unit in own_audience(event)],
        "co_holders": [unit.id for unit in event.co_holders],
        "reply_until": last_day_until(event.reply_until) if event.reply_until else None,
        "artworks_until": event.artworks_until,
    }


def planned_form_values(planned: Event | Series) -> dict[str, Any]:
    """Return the form data that events and series have in common."""
    return {
        "version": planned.version,
        "title": planned.title,
        "theme_id": planned.theme_id,
        "kinds": [kind.id for kind in planned.kinds],
        "place_id": planned.place_id or 0,
        "place_words": planned.place_words,
        "online": planned.online,
        "content": planned.content,
        "teaching": planned.teaching,
        "route_id": planned.route_id or 0,
        "lecturer_id": planned.lecturer_id or 0,
        "invitees": names_of(planned.invitees),
        "capacity": planned.capacity,
        "wants_reply": planned.wants_reply,
        "contact": planned.contact,
        "contact_phone": planned.contact_phone,
        "cost": planned.cost,
    }


def blank_values(unit: Unit) -> dict[str, Any]:
    """Return the initial data of the form for a new event or series."""
    return {"audience_units": [unit.id], "contact": current_user.name, "wants_reply": unit.is_branch}
