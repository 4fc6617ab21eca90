"""Page for the full-text search in records."""

from flask import Blueprint, Response
from flask_login import current_user

from xiqiao.core.authority import require
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.filters import text_argument
from xiqiao.core.pages import render_page
from xiqiao.meetings.policy import visible_meetings
from xiqiao.meetings.queries import without_void
from xiqiao.meetings.search.results import hits_of
from xiqiao.meetings.search.terms import terms_of
from xiqiao.meetings.views import RecordFilter


class RecordSearchForm(RecordFilter):
    """Filter of the list of records, with the words to find. The list's own field `search` is not used here."""

    words = text_argument("关键词", longest=200)


bp = Blueprint("meeting_search", __name__)


@bp.get("/search")
def index() -> Response:
    """Show the passages with all terms. Void records are searched only if the filter asks for that state."""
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
    if not form.state.data:
        records = without_void(records)
    hits = hits_of(records, current_user, terms=terms, page_number=form.number.data)
    return render_page("meetings/search.html", status, form=form, terms=terms, listing=hits)
