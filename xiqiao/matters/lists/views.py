"""办事: the page that lists matters."""

from flask import Blueprint, Response
from flask_login import current_user

from xiqiao.core.authority import may, require
from xiqiao.core.clock import today
from xiqiao.core.dashboard import OLD_LABEL
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import render_page
from xiqiao.core.paging import paginate
from xiqiao.matters import queries
from xiqiao.matters.deadlines import countdown_today
from xiqiao.matters.handling.receipts import reports_with_news
from xiqiao.matters.lists.listing import ONLY_OLD, MatterFilter, count_old, filtered_matters
from xiqiao.matters.own_units import find_branch, tracks_to_begin, units_to_report_for
from xiqiao.matters.projects.rules import public_projects
from xiqiao.matters.reports.titles import title_of

MOST_OWN_REPORTS = 20

bp = Blueprint("matter", __name__, url_prefix="/matters")
bp.add_app_template_global(queries.handled_as)


@bp.get("")
def index() -> Response:
    """List matters by their deadlines, the person's own reports, and public decisions and projects."""
    require("list_matters")
    form = MatterFilter.read()
    matters = None
    old_count = 0
    status = 200
    may_read = may("read_matters")
    staff_units = units_to_report_for()
    this_month = today().replace(day=1)
    if may_read:
        try:
            query = filtered_matters(form, current_user)
            matters = paginate(query.options(*queries.ROW), form.number.data)
            if form.number.data == 1 and form.lamp.data != ONLY_OLD and not form.only.data:
                old_count = count_old(query)
        except RuleBroken as error:  # too many words to search for
            form.words.errors = [error.sentence]
            status = 422
    own_reports = db.session.scalars(queries.reported_by(current_user).limit(MOST_OWN_REPORTS)).all()
    branch = find_branch()
    tracks = tracks_to_begin() if form.track.data else []
    return render_page(
        "matters/lists/index.html",
        status,
        form=form,
        matters=matters,
        old_count=old_count,
        old_label=OLD_LABEL,
        old_arguments={**form.filter_arguments(), "lamp": ONLY_OLD},
        ids_with_complaint=queries.ids_with_complaint(matters.rows) if matters else (),
        own_reports=own_reports,
        reports_with_news=reports_with_news(current_user) if own_reports else [],
        decisions=paginate(queries.public_decisions(branch)).rows,
        projects=[] if may_read else public_projects(branch),
        staff_unit=staff_units[0] if staff_units else None,
        months=[this_month, eve(this_month)] if staff_units else [],  # a day of this month and of the last
        title_of=title_of,
        track_to_begin=next((track for track in tracks if track.value == form.track.data), None),
        countdown=countdown_today(),
        filter_arguments=form.filter_arguments(),
    )
