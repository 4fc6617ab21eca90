"""Pages of 节假日: the days of a year, and the events that fall on a holiday."""

from flask import Blueprint, Response, abort
from flask_login import current_user

from xiqiao.calendar.days.holiday_notice import WORK
from xiqiao.calendar.days.holidays import HOLIDAYS, known_days
from xiqiao.calendar.days.labels import year_sheet
from xiqiao.calendar.days.queries import events_on_days_off
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.days.working_days import state_of_year
from xiqiao.calendar.settings import COMMEMORATIONS
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import may, require
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.http.ids import ticked_ids
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.rulebook.definitions import YEARS
from xiqiao.rulebook.queries import setting_in_force

bp = Blueprint("calendar_days", __name__, url_prefix="/calendar/days")


@bp.get("")
@bp.get("/<int:year>")
def show(year: int | None = None) -> Response:
    """Show the holidays of a year. The default is this year, or in December the next."""
    require("read_days")
    year = later(today(), months=1).year if year is None else year
    if year not in YEARS:
        abort(404)
    notice = setting_in_force(HOLIDAYS.of(year))
    return render_page(
        "calendar/days/holidays.html",
        year=year,
        years=[neighbour for neighbour in (year - 1, year + 1) if neighbour in YEARS],
        notice_of_year=notice,
        workday_count=sum(kind == WORK for _, kind, _ in notice.value),
        is_complete=year in known_days().official,
        state_text=state_of_year(year, known_days()),
        months=year_sheet(year),
        today=today(),
        rule=HOLIDAYS.of(year),
        commemoration_rule=COMMEMORATIONS,
        events_on_days_off=events_on_days_off(year, viewer_of(current_user)) if may("plan_events") else [],
    )


@bp.post("/<int:year>/kept")
def keep(year: int) -> Response:
    """就在这天: confirm that the chosen group of events stays on its holiday.

    A group is named by the id of its first event. If it was moved or confirmed meanwhile, the page is only re-rendered.
    """
    require("plan_events")
    if year not in YEARS:
        abort(404)
    for group in events_on_days_off(year, viewer_of(current_user)):
        if group.first.id in ticked_ids():
            group.confirm()
            flash_message(f"“{group.first.title}”就在{short_day(group.first.day)}。")
    return redirect_to("calendar_days.show", year=year)
