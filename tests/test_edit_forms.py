"""Every form whose URL ends in /edit: saving it unchanged changes nothing, and a typed text is stored.

A new form is found by its URL. If the cast has no row for it, add one in `furnish`.
"""

import lxml.html
import pytest
from sqlalchemy import desc, event, inspect, select, update
from sqlalchemy.orm import Session
from werkzeug.datastructures import MultiDict

from tests.appraisal.practice.helpers import written
from tests.appraisal.rounds.helpers import opened, planned
from tests.calendar.helpers import drawn_up, whole_days
from tests.meetings.helpers import task_given
from tests.meetings.ready import ready
from tests.meetings.votes.helpers import polled, voters
from tests.support.actions import plan_event
from xiqiao.accounts.models import Account
from xiqiao.calendar.artworks.models import Artwork
from xiqiao.calendar.guides.models import MonthlyGuide
from xiqiao.calendar.models import Event
from xiqiao.calendar.photographs.models import EventPhotograph
from xiqiao.core.clock import now
from xiqiao.core.db import Base, db
from xiqiao.demo.calendar import add_pictures, call_for_artworks, make_lessons, request_lecture
from xiqiao.meetings.votes.actions import take_vote
from xiqiao.meetings.votes.models import Vote
from xiqiao.resources.models import Place

#: Each form is tried by the first of these who may open it: the office, the administrator, a clerk.
LOGINS = ("lin", "axi", "feng")
#: Each empty field gets the first of these that it accepts.
TEXTS = ("19:30", "2026-12-09", "3", "13800001234")
#: Columns that a save may change by itself, with the reason.
STAMPS = {
    "version": "counts saves",
    "changed_at": "dates the last save",
    "seen_at": "dates the session's last request",
    "asked_at": "saving a request asks the lecturer again",
    "audience_rows": "a lecturer's audiences are written anew, with the same values",
}
#: Fields whose text does not come back in the form, with the reason.
EXEMPT_FIELDS = {
    ("event.edit", "reason"): "explains a change, and goes into its announcement",
    ("event.edit", "reply_until"): "is stored only if replies are asked for, as its hint says",
    ("unit.edit", "basis"): "explains a change, and goes into the unit's history",
    ("vote.correct", "issued"): "counts ballot papers, which a show of hands lacks",
    ("vote.correct", "returned"): "counts ballot papers, which a show of hands lacks",
    **{("round.edit", f"numbers_{step}"): "counts only for a tie-breaker by indicators" for step in range(1, 5)},
}
#: Arguments of the URLs for which the newest row of a table will not do.
EXAMPLES = {
    "event.edit": select(Event.id.label("event_id")).where(Event.is_whole_day).order_by(Event.id.desc()),
    "lecture.ask": select(Event.id.label("event_id")).where(Event.asked_at.is_not(None)).order_by(Event.id),
    "artwork.edit": select(Artwork.event_id, Artwork.id.label("artwork_id")).order_by(Artwork.is_chosen, Artwork.id),
    "event_photograph.edit": select(EventPhotograph.event_id).order_by(EventPhotograph.id),
    "vote.correct": select(Vote.meeting_id, Vote.id.label("vote_id")).order_by(Vote.id.desc()),
    "guide.edit": select(MonthlyGuide.year, MonthlyGuide.month).order_by(MonthlyGuide.id.desc()),
}


def furnish():
    """Add the rows that the cast lacks, venues of one name, and an event without hours."""
    written(opened())
    planned(title="2027年星级评定", year=2027)
    task_given("东一")
    meeting = ready("东一", absent=0)
    take_vote(meeting, **polled(in_favour=len(voters(meeting))), by=None)
    people = {account.login: account for account in db.session.scalars(select(Account))}
    make_lessons(people)
    for add_rows in (add_pictures, request_lecture, call_for_artworks):
        add_rows(people, now())
    db.session.execute(update(Place).where(Place.name.endswith("党群服务中心")).values(name="党群服务中心"))
    plan_event(drawn_up(**whole_days()))


def example_path(rule):
    """Return the URL for the rule's example, or else for the newest row of the model that its argument names."""
    query = EXAMPLES.get(rule.endpoint)
    if query is None:
        argument = "".join(rule.arguments)
        models = {f"{mapper.class_.__name__.lower()}_id": mapper.class_ for mapper in Base.registry.mappers}
        if argument not in models:
            return None
        query = select(models[argument].id.label(argument)).order_by(desc(argument))
    row = db.session.execute(query).mappings().first()
    return rule.build(dict(row))[1] if row else None


def form_at(client, path):
    return next(iter(lxml.html.fromstring(client.get(path).text).xpath("//form[@action=$path]", path=path)), None)


def is_saved(client, form, **typed):
    typed.setdefault("reason", "更正")
    values = dict.fromkeys(form.xpath(".//input[@checked and @value='']/@name"), "") | typed  # lxml would send "on"
    pairs = [(name, values.get(name, value)) for name, value in form.form_values()]
    return client.post(form.action, data=MultiDict(pairs)).status_code == 303


def form_errors(endpoint, path, clients, changed_columns):
    client = next((client for client in clients if path and form_at(client, path) is not None), None)
    if client is None:
        yield "has no example that opens"
        return
    form = form_at(client, path)
    changed_columns.clear()
    if not is_saved(client, form):
        yield "cannot be saved unchanged"
        return
    yield from (f"saving changed {name}" for name in changed_columns - STAMPS.keys())
    for field in form.xpath(".//textarea | .//input[@type='text' or @type='tel' or @type='number' or @type='url']"):
        is_tried = not (field.value or "").strip() and (endpoint, field.name) not in EXEMPT_FIELDS
        if is_tried and (error := field_error(client, path, field.name)):
            yield f"{field.name} {error}"


def field_error(client, path, name):
    """Fill an empty field and empty it again. Return the error, or ""; a refusal drops nothing, so it is none."""
    form = form_at(client, path)
    if not any(is_saved(client, form, **{name: text}) for text in TEXTS):
        return ""
    form = form_at(client, path)
    if not form.fields[name].strip():
        return "was dropped"
    if is_saved(client, form, **{name: ""}) and form_at(client, path).fields[name].strip():
        return "cannot be emptied"
    return ""


@pytest.fixture
def changed_columns():
    """Collect the names of the attributes that any session changes."""
    names = set()

    def note_changes(session, *_):
        for row in session.dirty:
            names.update(attribute.key for attribute in inspect(row).attrs if attribute.history.has_changes())

    event.listen(Session, "before_flush", note_changes)
    yield names
    event.remove(Session, "before_flush", note_changes)


@pytest.mark.long
def test_edit_forms_store_what_is_typed_and_nothing_else(app, in_db, visitor, changed_columns):
    in_db(furnish)
    rules = [rule for rule in app.url_map.iter_rules() if rule.rule.endswith("/edit") and not rule.build_only]
    paths = in_db(lambda: {rule.endpoint: example_path(rule) for rule in rules})
    clients = [visitor(login).client for login in LOGINS]
    errors = [
        f"{endpoint} ({path}): {error}"
        for endpoint, path in paths.items()
        for error in form_errors(endpoint, path, clients, changed_columns)
    ]
    assert paths.keys() > EXAMPLES.keys()
    assert not errors, "\n".join(errors)
