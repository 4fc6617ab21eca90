"""Pages for 支部工作手册 and 归档文件目录 of one unit and year: read, print and hand in."""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from flask import Blueprint, Response, abort, url_for
from flask_login import current_user
from wtforms import SelectField

from xiqiao.audit.record import record_access
from xiqiao.core.authority import require
from xiqiao.core.clock import now, today
from xiqiao.core.db import reading_aside
from xiqiao.core.fields import choices
from xiqiao.core.forms import QueryForm, page_number
from xiqiao.core.pages import go, page, say
from xiqiao.core.paging import slice_of
from xiqiao.core.paper import Note, Paper, Signatures, Table
from xiqiao.core.word import word_of
from xiqiao.files.store import send
from xiqiao.imports.exports import Sheet, Value, papers_at, papers_page, write_workbook
from xiqiao.meetings.documents.papers import sheet_title
from xiqiao.meetings.documents.yearbook import (
    Yearbook,
    count_records_of_year,
    last_submission,
    missing_yearbooks,
    records_of_year,
    submit_yearbook,
    yearbook_name,
    yearbook_paper,
    yearbook_workbook,
)
from xiqiao.meetings.duty_views import own_units_page
from xiqiao.meetings.models import Meeting, Source
from xiqiao.meetings.records import record_of
from xiqiao.meetings.retention import retention_of
from xiqiao.meetings.views import unit_for
from xiqiao.organisation.models import BRANCH_FORMS, Unit
from xiqiao.organisation.queries import children
from xiqiao.organisation.views import unit_or_404


class FiledList(NamedTuple):
    """List that is printed, signed and filed, or downloaded as a workbook. `widths`, `left`: as in `Table`.

    `file_label`: label of the links to its files. `count_text`: end of its last line, after the number of rows.
    """

    title: str
    file_label: str
    heads: Sequence[str]
    widths: Sequence[int]
    left: Sequence[int]
    signers: Sequence[str]
    count_text: str
    empty_text: str


Rows = Sequence[Sequence[Value]]
ARCHIVE_LIST = FiledList(
    title="归档文件目录",
    file_label="目录",
    heads=("序号", "文号/责任者", "题名", "日期", "页数", "保管期限", "备注"),
    widths=(14, 50, 72, 25, 14, 21, 29),
    left=(1, 2, 6),
    signers=("整理人", "检查人"),
    count_text="份。",
    empty_text="这一年没有已定稿的会议记录。",
)
KEEP_SAFE = "含个人信息，用后妥善保管。批评与自我批评的内容不在其中。"


def filed_paper(filed: FiledList, rows: Rows, *, owner: str) -> Paper:
    """Draw a numbered list. `owner`: unit and year, or the meeting, above the list."""
    texts = [[str(number), *map(str, row)] for number, row in enumerate(rows, 1)]
    table = Table(filed.heads, texts, filed.widths, filed.left, size=11)
    return Paper(filed.title, (Note(owner, is_small=True), table, Signatures(filed.signers)), is_wide=True)


def _filed_workbook(filed: FiledList, rows: Rows, *, owner: str) -> bytes:
    footer = f"说明：{current_user.name} 于 {today():%Y-%m-%d} 生成，共 {len(rows)} {filed.count_text}"
    numbered_rows = [(number, *row) for number, row in enumerate(rows, 1)]
    title = f"{owner}{filed.title}"
    return write_workbook([Sheet(filed.title, filed.heads, numbered_rows, title=title, footer=[footer])])


def filed_page(
    form: str,
    filed: FiledList,
    rows: Rows,
    *,
    owner: str,
    file_name: str,
    back: tuple[str, str],
    year: int | None = None,
) -> Response:
    """Show a numbered list, or send it as a file."""
    return papers_page(
        form,
        filed.title,
        [filed_paper(filed, rows, owner=owner)] if rows or form else [],
        file_name=file_name,
        labels={"docx": f"{filed.file_label}（Word）", "xlsx": f"{filed.file_label}（Excel）"},
        back=back,
        workbook=lambda: _filed_workbook(filed, rows, owner=owner),
        empty_text=filed.empty_text,
        url_arguments={"year": year} if year else None,
    )


def archive_rows(meetings: Iterable[Meeting]) -> list[list[Value]]:
    """Return the rows of 归档文件目录. Days have eight digits, by the rules of filing; pages are left open."""
    rows: list[list[Value]] = []
    for meeting in meetings:
        record = record_of(meeting, reads_criticism=False)
        kinds = "、".join(sheet_title(kind) for kind in record.kinds)
        title = f"{kinds}：{record.title}" if kinds else record.title
        title += f"（{record.ordinal}）" if record.ordinal else ""
        rows.append([record.unit, title, f"{record.starts:%Y%m%d}", "", retention_of(meeting), _note(meeting)])
    return rows


def _note(meeting: Meeting) -> str:
    """Return where the paper of a record is, if it is kept elsewhere."""
    if meeting.source is Source.BRIEF:
        return f"纸质在{meeting.kept_at}"
    return "" if meeting.source is Source.HERE else meeting.source.label


class YearQuery(QueryForm):
    """Choice of a year, as far back as records may be entered. Default: this year, in January the last.

    `number`: of the page of a list.
    """

    year = SelectField("年度", coerce=int)
    number = page_number()

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.year.default = today().year - 1 if today().month == 1 else today().year
        self.year.choices = choices((year, f"{year}年") for year in range(today().year, today().year - 11, -1))


bp = Blueprint("yearbook", __name__, url_prefix="/meetings/books")


@bp.get("")
def index() -> Response:
    require("list_yearbooks")
    return own_units_page("工作手册和归档目录", "yearbook.show")


@bp.get("/<int:unit_id>")
def show(unit_id: int) -> Response:
    """Show the lists of this unit and year, and the units below."""
    unit = unit_for("read_yearbooks", unit_id)
    form = YearQuery.read()
    year = form.year.data
    count, settled_count = count_records_of_year(unit, year)
    is_branch = unit.form in BRANCH_FORMS
    return page(
        "meetings/yearbook.html",
        unit=unit,
        form=form,
        year=year,
        count=count,
        settled=settled_count,
        is_branch=is_branch,
        submission=last_submission(unit, year) if is_branch else None,
        missing=missing_yearbooks(unit, year),
        below=[child for child, _ in children(unit)],
    )


@papers_at(bp, "/<int:unit_id>/book", "docx", "xlsx")
def printed(unit_id: int, form: str) -> Response:
    """Show or download the book. The access is logged, as it has a year of names."""
    unit = unit_for("read_yearbooks", unit_id)
    book = Yearbook(unit, YearQuery.read().year.data, today())
    record_access(
        "access.book_exported", by=current_user, about=unit.reference, year=book.year, count=len(book.entries)
    )
    return papers_page(
        form,
        "支部工作手册",
        [yearbook_paper(book, _footer())] if form != "xlsx" else [],
        file_name=yearbook_name(unit, book.year),
        labels={"docx": "支部工作手册（Word）", "xlsx": "名册、计划和会议清单（Excel）"},
        back=back_to_year(unit, book.year),
        workbook=lambda: yearbook_workbook(book, _footer()),
        url_arguments={"year": book.year},
    )


def _footer() -> str:
    return f"{current_user.name} 于 {today():%Y-%m-%d} 生成。{KEEP_SAFE}"


def back_to_year(unit: Unit, year: int) -> tuple[str, str]:
    return url_for("yearbook.show", unit_id=unit.id, year=year), f"工作手册和归档目录：{unit.short_name}"


@bp.post("/<int:unit_id>/submission")
def submit(unit_id: int) -> Response:
    """Draw and hand in the book (报送). Drawing takes seconds, so it runs outside the write queue."""
    unit = unit_for("submit_yearbook", unit_id)
    year = YearQuery.read().year.data
    with reading_aside():
        content = word_of([yearbook_paper(Yearbook(unit, year, today()), _footer())])
    submit_yearbook(unit_or_404(unit_id), year, content, by=current_user, at=now())
    say(f"已报送{year}年支部工作手册，村（社区）和镇党建办都能打开。以后记录又有改动的，可以再报送一次。")
    return go("yearbook.show", unit_id=unit_id, year=year)


@bp.get("/<int:unit_id>/submission.docx")
def submission(unit_id: int) -> Response:
    unit = unit_for("read_yearbooks", unit_id)
    year = YearQuery.read().year.data
    last = last_submission(unit, year) or abort(404)
    record_access("access.submitted_book_read", by=current_user, about=unit.reference, year=year)
    return send(last.file)


@bp.get("/<int:unit_id>/missing")
def missing(unit_id: int) -> Response:
    unit = unit_for("read_yearbooks", unit_id)
    form = YearQuery.read()
    year = form.year.data
    yearbooks = missing_yearbooks(unit, year)
    return page(
        "meetings/yearbooks_missing.html",
        unit=unit,
        form=form,
        year=year,
        all=yearbooks,
        found=slice_of(yearbooks, form.number.data),
    )


@papers_at(bp, "/<int:unit_id>/archive-list", "docx", "xlsx")
def archive_list(unit_id: int, form: str) -> Response:
    unit = unit_for("read_yearbooks", unit_id)
    year = YearQuery.read().year.data
    rows = archive_rows(records_of_year(unit, year, is_settled=True))
    return filed_page(
        form,
        ARCHIVE_LIST,
        rows,
        owner=f"{unit.name}{year}年度",
        file_name=f"{ARCHIVE_LIST.title} {unit.short_name} {year}年",
        back=back_to_year(unit, year),
        year=year,
    )
