"""What can be imported can be downloaded in the same form, and comes back as unchanged."""

from datetime import date

from sqlalchemy import delete, select

from tests.appraisal.applications import applying
from tests.imports.books import book
from tests.imports.conftest import import_all
from tests.imports.staged import staged_rows
from xiqiao.appraisal.models import PastStar, StationState
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.exports import list_workbook
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.models import StagedRow
from xiqiao.members.models import PRESENT, Member
from xiqiao.members.queries import members_of
from xiqiao.members.roster import roster_workbook
from xiqiao.organisation.queries import town
from xiqiao.resources.queries import all_lecturers


def test_every_list_comes_back_as_it_left(take_in, office, person):
    """Each that is registered, so that no new one is forgotten. Where nothing is there, its own example comes first."""
    applying("东一", state=StationState.APPLIED)
    db.session.scalars(all_lecturers()).unique().first().audiences = ("校园", "企业")  # ticked in no order
    db.session.commit()
    changed = {}
    for kind, importer in importers().items():
        last = importer.likely_year(today())
        days = [date(last, 1, 1), date(2025, 1, 1)] if last else [today()]  # the year of the examples
        if kind == "members":
            people = list(db.session.scalars(members_of(town()).where(Member.standing.in_(PRESENT))))
            day, content = today(), roster_workbook(town(), people, "", with_phone=True)
        else:
            if not any(list(importer.current_records(day, person("lin"))) for day in days):
                words = [[column.label for column in importer.columns], [column.example for column in importer.columns]]
                import_all(take_in(book(words), kind, days[0]), office)
            day = next(day for day in days if list(importer.current_records(day, person("lin"))))
            content = list_workbook(importer, importer.current_records(day, person("lin")))
        batch = take_in(content, kind, day if importer.day_label else today())
        rows = [*staged_rows(batch), *db.session.scalars(select(StagedRow).where(StagedRow.action.is_(None)))]
        assert rows, kind
        said = [(row.title, row.action, row.changed, row.row_findings) for row in rows if row.action is not Action.SAME]
        changed |= {kind: said} if said else {}
        db.session.execute(delete(StagedRow))
    assert changed == {}


def test_a_template_is_no_list_and_gives_no_warning(take_in):
    """Its second sheet, which says how to fill it in, names the columns too."""
    said = {}
    for kind, importer in importers().items():
        batch = take_in(list_workbook(importer), kind, today())
        rows = db.session.scalars(select(StagedRow).where(StagedRow.batch_id == batch.id)).all()
        said |= {kind: [row.row_findings for row in rows if row.findings]}
    assert {kind: found for kind, found in said.items() if found} == {}


def test_a_list_is_handed_out_to_who_may_import_it_and_leaves_its_trace(visitor, in_db):
    office = visitor("lin")
    answer = office.client.get("/imports/star_history/list?year=2024")
    assert "2024" in answer.headers["Content-Disposition"]
    before = today().year - 2
    star = {"place_id": 1, "year": before, "star": 3, "source": "文件", "made_at": now(), "made_by_name": "林"}
    in_db(lambda: db.session.add(PastStar(**star)))
    named = office.client.get("/imports/star_history/list").headers["Content-Disposition"]
    assert str(before) in named, "the year before, where the last has none"
    in_db(lambda: db.session.add(PastStar(**star | {"year": before + 2})))
    assert office.client.get("/imports/star_history/list").headers["Content-Disposition"] == named, "earlier first"
    assert office.client.get("/imports/members/list").headers["Location"].endswith("/roster"), "where a reason is asked"
    assert visitor("feng").client.get("/imports/lecturers/list").status_code == 403
    details = select(Entry.details).where(Entry.act == "access.list_exported").order_by(Entry.seq.desc())
    assert '"count":1' in in_db(lambda: db.session.scalar(details))
