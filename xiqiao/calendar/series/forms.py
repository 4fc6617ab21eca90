"""Form of a series, and its conversion from and to `Series`."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from wtforms import BooleanField, HiddenField, IntegerField, RadioField, SelectField
from wtforms.validators import Length, NumberRange, Optional

from xiqiao.calendar.days.recurrence import WEEKS, Repeat, RepeatRule
from xiqiao.calendar.days.time_spans import adjusted_end
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.fields import (
    PlannedForm,
    blank_values,
    common_plan,
    fill_planned_choices,
    planned_form_values,
)
from xiqiao.calendar.events.queries import branches_below, units_by_ids, units_to_join
from xiqiao.calendar.events.series import Series, SeriesPreview, new_series
from xiqiao.calendar.models import PARTY_DAY, Audience
from xiqiao.calendar.series.holders import holding_branches
from xiqiao.calendar.settings import USUAL_MINUTES
from xiqiao.calendar.themes.queries import kind_of
from xiqiao.core.clock import now, start_of_day
from xiqiao.core.dates import WEEKDAYS
from xiqiao.core.exceptions import RuleBroken, refusals
from xiqiao.core.fields import DayField, TicksField, choices, enum_field, not_blank, of_enum, text_field
from xiqiao.core.times.times_of_day import MINUTES_PER_DAY
from xiqiao.organisation.models import Unit, UnitForm
from xiqiao.organisation.unit_choice import unit_choices

#: Value in the field `units` that selects all branches below the planning unit.
ALL_BELOW = 0
#: With more branches than this, the form offers ALL_BELOW instead of naming each.
MOST_NAMED = 40


class SeriesForm(PlannedForm):
    """Form of a series: the values of its events, and the rule by which they repeat."""

    repeat = RadioField("周期", [not_blank("请选择周期。")], choices=of_enum(Repeat), default=Repeat.MONTHLY_DAY.value)
    on_day = IntegerField(
        "几日",
        [Optional(), NumberRange(1, 31, "应在 1 到 31 之间。")],
        description="每月某日、每季度、每年用；小月没有的按最后一天",
    )
    week = SelectField("第几个", coerce=int, choices=choices(WEEKS.items()), default=1)
    weekday = SelectField(
        "星期几", coerce=int, choices=choices((number, f"周{name}") for number, name in enumerate(WEEKDAYS))
    )
    month = IntegerField(
        "几月",
        [Optional(), NumberRange(1, 12, "应在 1 到 12 之间。")],
        description="每年用 1 到 12，农历的也一样；每季度用 1 到 3，表示季度的第几个月",
    )
    shift = enum_field("遇节假日、周末", Shift, validators=[not_blank("请选择。")], default=Shift.LATER)
    since = DayField("从哪天起", [not_blank("请填写开始日期。")], is_planned=True)
    until = DayField("到哪天为止", [Optional()], is_planned=True, description="长期的不填，系统一直往后排一年左右")
    units = TicksField("由哪些单位举行", coerce=int, description="每个单位各是一次活动，各自的党员参加")
    window_days = IntegerField(
        "各单位可以前后挪几天", [Optional(), NumberRange(0, 31, "应在 0 到 31 之间。")], default=0
    )
    is_published = BooleanField("直接发布（不勾选则先存草稿，由各单位定好时间地点再发布）", default=True)
    reason = text_field("调整的原因", 200, hint="会告诉参加的人")
    is_open = BooleanField("自愿报名（可以限名额）")
    #: Digest of the dates, units and number of events in the preview that the person saw.
    seen = HiddenField(validators=[Length(max=64)], default="")
    #: Preview of the events, if the form is complete.
    preview: SeriesPreview | None = None
    #: Units that hold the series of the preview.
    holder_names: Sequence[str] = ()
    #: Warning of the preview for party days that count for no branch.
    village_warning: str = ""
    #: Last day of a change that ends the series earlier than before, which the preview points out.
    new_end: date | None = None
    #: Series that is changed; None for a new one.
    old_series: Series | None = None

    def missing_answers(self) -> Iterator[RuleBroken]:
        yield from super().missing_answers()
        if not self.units.data and self.old_series is not None:
            yield RuleBroken("请选择由哪些单位举行。", "units")
        if not self.repeat.errors:
            yield from refusals(self.rhythm)
        if not self.is_open.data:
            yield from refusals(self.invited_members)

    @property
    def ends_minute(self) -> int:
        """Return the end in minutes, at most midnight. A start moved past the unchanged end keeps the old length."""
        starts: int = self.starts.data
        ends: int | None = self.ends.data
        if self.old_series is not None:
            ends = adjusted_end(
                starts, ends, old_starts=self.old_series.starts_minute, old_ends=self.old_series.ends_minute
            )
        return min(starts + USUAL_MINUTES if ends is None else ends, MINUTES_PER_DAY)

    def chosen_audience(self) -> Audience:
        if self.is_open.data:
            return Audience.OPEN
        return Audience.INVITED if self.invited_members() else Audience.UNITS

    def rhythm(self) -> RepeatRule:
        """Return the rule of repetition. Raises RuleBroken for a missing part."""
        repeat = Repeat(self.repeat.data)
        if repeat is Repeat.WEEKLY:
            return RepeatRule(repeat, weekday=self.weekday.data)
        if repeat is Repeat.MONTHLY_WEEKDAY:
            return RepeatRule(repeat, week=self.week.data, weekday=self.weekday.data)
        if self.on_day.data is None:
            raise RuleBroken("请填写几日。", "on_day")
        if repeat is Repeat.MONTHLY_DAY:
            return RepeatRule(repeat, day=self.on_day.data)
        if repeat is Repeat.LUNAR and self.on_day.data > 30:
            raise RuleBroken("农历一个月最多 30 天。", "on_day")
        month_count = 3 if repeat is Repeat.QUARTERLY else 12
        if self.month.data is None or self.month.data > month_count:
            raise RuleBroken(f"请填写几月（1 到 {month_count}）。", "month")
        return RepeatRule(repeat, day=self.on_day.data, month=self.month.data)


def may_plan_for_branches(unit: Unit) -> bool:
    """Return whether the unit has branches below it, or is a 党委 or 党总支 whose branches are still to come."""
    return unit.form in (UnitForm.COMMITTEE, UnitForm.GENERAL_BRANCH) or bool(branches_below(unit))


def fill_series_choices(form: SeriesForm, unit: Unit, series: Series | None = None) -> None:
    """Set the choices of the form: a village plans for its branches, the town for all."""
    form.old_series = series
    fill_planned_choices(form, unit, series)
    units_below, _ = units_to_join(unit)
    audience = [unit, *units_below, *(series.audience_units if series else ())]
    form.audience_units.choices = unit_choices(dict.fromkeys(audience))
    branches_of_unit = branches_below(unit)
    listed_branches = branches_of_unit if len(branches_of_unit) <= MOST_NAMED else []
    chosen_units = series.units if series and len(series.units) <= MOST_NAMED else []
    label = f"下级全部党支部（{len(branches_of_unit)} 个）" if branches_of_unit else "下级全部党支部（还没有）"
    is_offered = may_plan_for_branches(unit) or (series is not None and series.is_for_all_branches)
    all_branches = [(ALL_BELOW, label)] if is_offered else []
    if is_offered and series is None:
        form.units.description = f"不选的，主题党日由下级全部党支部各自举行，其他活动由{unit.short_name}举行"
    offered_units = dict.fromkeys([unit, *listed_branches, *chosen_units])
    form.units.choices = [*choices(all_branches), *unit_choices(offered_units)]


def series_from(form: SeriesForm, unit: Unit) -> Series:
    """Return the unsaved series that the form describes.

    The computed end and units are written back into the form, so that the preview shows them.
    """
    if form.old_series is not None:
        form.ends.data = form.ends_minute
        form.ends.raw_data = None  # else the page would show the value that was sent
    if not form.units.data:
        is_party_day = kind_of(PARTY_DAY).id in (form.kinds.data or ())
        is_for_members = form.chosen_audience() is Audience.UNITS
        form.units.data = [ALL_BELOW if is_party_day and is_for_members and may_plan_for_branches(unit) else unit.id]
    is_for_all_branches = ALL_BELOW in form.units.data
    if is_for_all_branches:
        form.units.data = [ALL_BELOW]
    units = (
        (holding_branches(unit, form.old_series, now()) or [unit])
        if is_for_all_branches
        else units_by_ids(form.units.data)
    )
    midnight = start_of_day(form.since.data)  # a series ignores the times of its sample plan
    return new_series(
        common_plan(form, unit, form.chosen_audience(), starts_at=midnight, ends_at=midnight),
        form.rhythm(),
        shift=form.shift.data,
        since=form.since.data,
        until=form.until.data,
        is_published=form.is_published.data,
        starts_minute=form.starts.data,
        ends_minute=form.ends_minute,
        units=units,
        window_days=form.window_days.data or 0,
        is_for_all_branches=is_for_all_branches,
    )


def blank_series_values(unit: Unit) -> dict[str, Any]:
    """Return the initial data of the form. Above a branch the holders are left open, to follow the kind."""
    return blank_values(unit) | {"units": [unit.id] if unit.is_branch else [], "wants_reply": True}


def party_day_values(unit: Unit) -> dict[str, Any]:
    """Return the further initial data for somebody who came by the link 安排每月的主题党日."""
    return {"kinds": [kind_of(PARTY_DAY).id], "place_words": "" if unit.is_branch else "各支部党群服务站"}


def series_values(series: Series) -> dict[str, Any]:
    """Return the values of a series for the form that changes it."""
    is_named = not series.is_for_all_branches and len(series.units) <= MOST_NAMED
    return planned_form_values(series) | {
        "repeat": series.repeat.value,
        "on_day": series.day,
        "week": series.week or 1,
        "weekday": series.weekday or 0,
        "month": series.month,
        "shift": series.shift,
        "until": series.until,
        "starts": series.starts_minute,
        "ends": series.ends_minute,
        "units": [unit.id for unit in series.units] if is_named else [ALL_BELOW],
        "window_days": series.window_days,
        "is_published": series.is_published,
        "audience_units": [unit.id for unit in series.audience_units],
        "is_open": series.audience is Audience.OPEN,
    }
