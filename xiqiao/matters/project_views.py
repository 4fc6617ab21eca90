"""重点项目 of a year: the list, to read, print and download, and the monthly bulletins."""

from datetime import date

from flask import Blueprint, Response, abort, url_for
from flask_login import current_user

from xiqiao.audit.record import record_access
from xiqiao.core.authority import may, require
from xiqiao.core.clock import today
from xiqiao.core.pages import page
from xiqiao.core.paper import Paper, Table
from xiqiao.imports import exports
from xiqiao.matters.project_papers import COLUMNS, LIST_TITLE, bulletin, bulletin_author, list_line
from xiqiao.matters.projects import ProjectState, projects_on, urgency
from xiqiao.meetings.duties import Period, period_of
from xiqiao.meetings.kind_table import Rhythm

bp = Blueprint("project", __name__, url_prefix="/projects")


def day_in(year: int) -> date:
    """Return the day as of which the list of a year is shown. Aborts for a year to come."""
    if not 2000 <= year <= today().year:
        abort(404)
    return min(today(), date(year, 12, 31))


def month_in(year: int, month: int) -> Period:
    """Return a month that has begun."""
    if not 1 <= month <= 12 or day_in(year) < date(year, month, 1):
        abort(404)
    return period_of(Rhythm.MONTH, date(year, month, 1))


@bp.get("")
@bp.get("/<int:year>")
def of_year(year: int = 0) -> Response:
    """Show the list of a year: late projects first, then by their next day."""
    require("read_matters")
    year = year or today().year
    on = day_in(year)
    projects, candidates = projects_on(current_user, on)
    projects.sort(key=urgency)
    return page(
        "matters/projects.html",
        year=year,
        this_year=today().year,
        on=on,
        projects=projects,
        candidates=candidates if on == today() else [],
        counts={state: sum(snapshot.state is state for snapshot in projects) for state in ProjectState},
        months=range(on.month, 0, -1) if may("read_bulletin") else (),
    )


def back_to(year: int) -> tuple[str, str]:
    return url_for("project.of_year", year=year), "重点项目"


@exports.papers_at(bp, "/<int:year>/list", "xlsx")
def print_list(year: int, form: str) -> Response:
    require("read_matters")
    projects, _ = projects_on(current_user, day_in(year))
    rows = [[*list_line(number, snapshot).values()] for number, snapshot in enumerate(projects, 1)]
    title = f"{year}年{LIST_TITLE}清单"
    table = Table(list(COLUMNS), rows, list(COLUMNS.values()), left=(3, 4, 5, 7, 12, 14, 15), size=8)

    def workbook() -> bytes:
        record_access("access.matters_exported", by=current_user, count=len(projects), filters=title)
        footer = f"说明：{current_user.name} 于 {today():%Y-%m-%d} 导出，共 {len(projects)} 个项目。"
        return exports.write_workbook(
            [exports.Sheet("重点项目", list(COLUMNS), rows, title=title, footer=[footer], widest=12)]
        )

    papers = [Paper(title, [table], is_wide=True)]
    return exports.papers_page(
        form,
        title,
        papers=papers,
        file_name=title,
        labels={"xlsx": "下载 Excel"},
        back=back_to(year),
        workbook=workbook,
    )


@exports.papers_at(bp, "/<int:year>/<int:month>", "docx", file="/<int:year>/<int:month>/bulletin")
def month_bulletin(year: int, month: int, form: str) -> Response:
    """Show the bulletin of a month, as of its last day or today."""
    require("read_bulletin")
    period = month_in(year, month)
    on = min(period.until, today())
    projects, _ = projects_on(current_user, on)
    paper = bulletin(period, on=on, projects=projects, author=bulletin_author())
    return exports.papers_page(
        form,
        paper.title,
        papers=[paper],
        file_name=f"重点项目月报 {year}-{month:02d}",
        labels={"docx": "下载 Word"},
        back=back_to(year),
    )
