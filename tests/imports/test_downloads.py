"""What can be imported can be downloaded in the same form, and comes back as unchanged."""

import io
from datetime import date
from urllib.parse import unquote

from openpyxl import load_workbook

from tests.appraisal.applications import applying
from tests.imports.books import book
from tests.support.batches import actions, confirmed
from tests.support.log import log_entries
from xiqiao.appraisal.models import PastStar, StationState
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches.preview import sheet_findings
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.list_workbooks import list_workbook
from xiqiao.members.models import PRESENT, Member
from xiqiao.members.register.queries import members_of
from xiqiao.members.roster.export import roster_workbook
from xiqiao.organisation.queries import town
from xiqiao.resources.queries import all_lecturers


def test_every_exported_list_imports_again_without_changes(take_in, person):
    """If a kind has no records yet, the example of its template is imported first."""
    applying("东一", state=StationState.APPLIED)
    db.session.scalars(all_lecturers()).unique().first().audiences = ("校园", "企业")  # ticked in no order
    db.session.commit()
    for kind, importer in importers().items():
        last = importer.likely_year(today())
        days = [date(last, 1, 1), date(2025, 1, 1)] if last else [today()]  # the year of the examples
        if kind == "members":
            people = list(db.session.scalars(members_of(town()).where(Member.standing.in_(PRESENT))))
            day, content = today(), roster_workbook(town(), people, "", with_phone=True)
        else:
            if not any(list(importer.current_records(day, person("lin"))) for day in days):
                words = [[column.label for column in importer.columns], [column.example for column in importer.columns]]
                confirmed(take_in(book(words), kind, days[0]))
            day = next(day for day in days if list(importer.current_records(day, person("lin"))))
            content = list_workbook(importer, importer.current_records(day, person("lin")))
        batch = take_in(content, kind, day if importer.day_label else today())
        assert ({*actions(batch)}, sheet_findings(batch)) == ({Action.SAME}, []), kind


def test_importing_an_empty_template_gives_no_warning_except_that_it_has_no_rows(take_in):
    """Its second sheet, which says how to fill it in, names the columns too."""
    for kind, importer in importers().items():
        assert all(column.example for column in importer.columns if column.is_required), kind
        batch = take_in(list_workbook(importer), kind, today())
        assert Action.ERROR not in actions(batch), kind
        assert {finding.kind for finding in sheet_findings(batch)} <= {"no_rows"}, kind


def test_list_download_needs_import_permission_and_is_logged(visitor, in_db):
    office = visitor("lin")

    def download(url):
        response = office.client.get(f"/imports/{url}")
        rows = load_workbook(io.BytesIO(response.data)).active.values
        return unquote(response.headers["Content-Disposition"].split("''")[1]), sum(map(any, rows)) - 1

    likely = today().year - 1
    assert download("star_history/list") == (f"往年星级 {likely}.xlsx", 0)
    star = {"place_id": 1, "star": 3, "source": "文件", "made_at": now(), "made_by_name": "林"}
    for year in (likely + 1, likely - 1, likely):  # each is preferred to those before it
        with in_db:
            db.session.add(PastStar(year=year, **star))
        assert download("star_history/list") == (f"往年星级 {year}.xlsx", 1)
    assert download("star_history/list?year=2020") == ("往年星级 2020.xlsx", 0)
    assert download("lecturers/template") == ("讲师团模板.xlsx", 0)
    name, count = download("lecturers/list")
    assert (name, count > 0) == (f"讲师团 {today()}.xlsx", True)
    with in_db:
        entry = log_entries()[-1]
        assert (entry.act, entry.actor_name) == ("access.list_exported", "林素芬")
        assert entry.facts == {"kind": "讲师团", "count": count}
    assert office.client.get("/imports/members/list").headers["Location"].endswith("/roster"), "where a reason is asked"
    for page in ("list", "template", "new"):
        visitor("feng").open(f"/imports/lecturers/{page}", 403)
        office.open(f"/imports/nothing/{page}", 404)
