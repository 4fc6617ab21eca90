"""Page for the full-text search in records."""

from flask import Blueprint, Response
from flask_login import current_user
from wtforms import StringField
from wtforms.validators import Length, Optional

from xiqiao.core.authority import require
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import page
from xiqiao.meetings.queries import visible_meetings, without_void
from xiqiao.meetings.search import hits_of
from xiqiao.meetings.search_terms import terms_of
from xiqiao.meetings.views import RecordFilter


class RecordSearchForm(RecordFilter):
    """Form for the full-text search."""

    words = StringField("找什么", [Optional(), Length(max=200)], default="")


bp = Blueprint("meeting_search", __name__)


@bp.get("/search")
def index() -> Response:
    """Show the passages with all terms; void records only if the filter asks for them."""
    require("list_meetings")
    form = RecordSearchForm.read()
    terms = []
    status = 200
    try:
        terms = terms_of(form.words.data or "")
    except RuleBroken as error:
        form.words.errors = [error.sentence]
        status = 422
    records = form.narrow(visible_meetings(current_user))
    hits = hits_of(
        records if form.state.data else without_void(records), current_user, terms=terms, page_number=form.number.data
    )
    return page("meetings/search.html", status, form=form, terms=terms, listing=hits)
