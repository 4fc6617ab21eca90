"""Date field of the planning forms, and the confirmation of unlikely days."""

from datetime import date
from typing import Any

from xiqiao.calendar.days.labels import signs_of
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.models import Event
from xiqiao.calendar.settings import NEXT_YEAR_IS_LIKELY_WITHIN
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.display.formatting import day as long_day
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import DayField


class PickedDayField(DayField):
    """Date field with a text box and a picker below it (macro `pick_day`).

    The form also sends the day that it was rendered with, so the field uses whichever of the two inputs was changed. A
    button that suggests another day overrides both.
    """

    #: If true, the text box starts empty and the default day is only selected in the picker.
    is_rendered_empty = False

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, is_planned=True, **options)

    def process(self, formdata: Any, *args: Any, **options: Any) -> None:
        posted = formdata or {}
        self.picked_day = posted.get(f"{self.name}-picked", "")
        self.rendered_day = posted.get(f"{self.name}-was", "")
        self.suggested_day = posted.get(f"{self.name}-instead", "")
        super().process(formdata, *args, **options)

    def process_formdata(self, valuelist: list[str]) -> None:
        typed_text = valuelist[0].strip() if valuelist else ""
        is_newly_picked = self.picked_day != self.rendered_day
        is_only_in_picker = self.is_rendered_empty and not typed_text
        if self.suggested_day:
            valuelist = [self.suggested_day]
            self.raw_data = valuelist
        elif self.picked_day and (is_newly_picked or is_only_in_picker):
            is_newly_typed = typed_text not in ("", self.rendered_day)
            if is_newly_typed and self.parse(typed_text).isoformat() != self.picked_day:
                raise ValueError(f"写的是{typed_text}，点的是{short_day(self.parse(self.picked_day))}，请只留一个。")
            valuelist = [self.picked_day]
            self.raw_data = valuelist
        super().process_formdata(valuelist)


class BlankDayField(PickedDayField):
    """Date field whose text box starts empty, for pages on which people mostly tap a day."""

    is_rendered_empty = True


def refuse_unlikely_year(day: date, *, is_meant: bool) -> None:
    """Refuse a day in the past or after next year, unless the person confirmed it (`is_meant`)."""
    years_ahead = day.year - today().year
    if is_meant or (day >= today() and years_ahead <= 1):  # plans are made for this year and the next
        return
    # Suggest the next time that this day and month come round.
    likely_day = later(day, years=today().year - day.year)
    if likely_day < today():
        likely_day = later(likely_day, years=1)
    hint = f"，是不是{likely_day.year}年？" if likely_day - today() < NEXT_YEAR_IS_LIKELY_WITHIN else "。"
    distance_text = f"还有{years_ahead}年" if years_ahead > 0 else "已经过去"
    raise RuleBroken(f"{long_day(day)}{distance_text}{hint}没有写错的，请勾选这一项。", "is_past")


def refuse_day_off(day: date, *, is_meant: bool) -> None:
    """Refuse a coming holiday, unless the person confirmed it (`is_meant`)."""
    sign = signs_of(day, day)[day]
    if sign.is_holiday and day >= today() and not is_meant:
        name = sign.notice_name or (sign.line if sign.kind == "feast" else "")
        raise RuleBroken(f"{short_day(day)}{name}放假，还是这一天吗？", "is_off")


def store_confirmed_day_off(event: Event, form: Any) -> None:
    """Store the event's day as a confirmed holiday if `is_off` is ticked, so that nobody is asked again.

    `form` is a `DayQuestionsForm`, whose module imports this one.
    """
    if form.is_off.data:
        event.day_off = event.day
