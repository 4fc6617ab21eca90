"""Public pages that the QR codes of a 个人卡 and of a poster lead to.

Nobody is signed in here: the secret address alone identifies the reader. A revoked or unknown address gives 404.
"""

from flask import Blueprint, Response, abort, request

from xiqiao.accounts.cards.actions import Card, card_of
from xiqiao.calendar.announcements.card_schedule import (
    CLOSED_TITLE,
    card_lines,
    card_parts,
    is_closed,
    replies_with_queues,
)
from xiqiao.calendar.announcements.texts import correction_text
from xiqiao.calendar.events.announced_changes import last_correction
from xiqiao.calendar.events.texts import audience_text
from xiqiao.calendar.guides.local_facts import local_facts
from xiqiao.calendar.models import Event, card_signature
from xiqiao.calendar.photographs.actions import public_photographs
from xiqiao.calendar.queries import event_of_member, poster_event
from xiqiao.calendar.reminders.queries import moves_and_cancellations
from xiqiao.calendar.replies.forms import (
    AnswerAct,
    AnswerForm,
    answer_form,
    in_place_response,
    is_given_in_place,
    store_answer,
)
from xiqiao.calendar.replies.own_replies import own_reply
from xiqiao.calendar.viewers import viewer_of_member
from xiqiao.core.authority import outward
from xiqiao.core.clock import now, today
from xiqiao.core.forms import Form
from xiqiao.core.http.outward import proved_by
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.files.store import file_or_404, send

cards = Blueprint("announcement_schedule", __name__, url_prefix="/c/<code>")
posters = Blueprint("announcement_poster", __name__)


def card_or_404(code: str) -> Card:
    return card_of(code) or abort(404)


@cards.get("")
@outward
def show(code: str) -> Response:
    card = card_or_404(code)
    viewer = viewer_of_member(card.member_id)
    changes = moves_and_cancellations(viewer, now())
    agenda = card_lines(viewer, changes)
    events = [line.event for line in agenda if line.event]
    return render_page(
        "calendar/announcements/card.html",
        owner=card,
        parts=card_parts(agenda, changes),
        own=replies_with_queues(events, card.member.id),
        facts=local_facts(events),
        today=today(),
        changed_ids={notice.event.id for notice in changes},
        new_place_ids={notice.event.id for notice in changes if notice.has_new_place},
        restorations={notice.event.id: notice.detail for notice in changes if notice.is_restored},
        now=now(),
        is_closed=is_closed,
        closed_title=CLOSED_TITLE,
    )


@cards.get("/events/<int:event_id>")
@outward
def event(code: str, event_id: int) -> Response:
    card = card_or_404(code)
    return outward_event_page(event_of_member(card.member_id, event_id), card, AnswerForm())


def outward_event_page(event: Event, card: Card | None = None, form: Form | None = None) -> Response:
    """Return the page of an event for the holder of a card, who may reply, or for readers of its poster."""
    return render_page(
        "calendar/announcements/card_closed.html" if is_closed(event) else "calendar/announcements/card_event.html",
        form.status if form else 200,
        card=card,
        event=event,
        form=form,
        closed_title=CLOSED_TITLE,
        state=event.state_at(now()),
        now=now(),
        correction=correction_text(event, last_correction(event, now())),
        audience=audience_text(event),
        photographs=public_photographs(event),
        own=own_reply(event, card.member, now()) if card else None,
    )


@cards.post("/events/<int:event_id>/withdrawal", defaults={"act": "withdrawal"})
@cards.post("/events/<int:event_id>/sign-up", defaults={"act": "sign-up"})
@cards.post("/events/<int:event_id>/reply", defaults={"act": "reply"})
@outward
@proved_by(card_of)
def answer(code: str, event_id: int, act: AnswerAct) -> Response:
    """Store the reply of a card's holder. The log says that it came by card."""
    card = card_or_404(code)
    event = event_of_member(card.member_id, event_id)
    form = answer_form(act)
    by_name = card_signature(card.member)
    if form.validate_and_run(
        lambda: store_answer(act, form, event=event, member=card.member, by=None, by_name=by_name)
    ):
        if is_given_in_place(form):
            return in_place_response(event, redirect_to("announcement_schedule.show", code=code))
        flash_message(form.action_result)
        return redirect_to("announcement_schedule.event", code=code, event_id=event_id)
    card = card_or_404(code)  # read again, since the refusal rolled the transaction back
    return outward_event_page(event_of_member(card.member_id, event_id), card, form)


def public_event(uid: str) -> Event:
    event = poster_event(uid) if uid.isprintable() else None  # PostgreSQL refuses NUL
    return event or abort(404)


@posters.get("/p/<uid>")
@outward
def show_poster(uid: str) -> Response:
    """Show the page that a poster leads to."""
    return outward_event_page(public_event(uid))


@posters.get("/p/<uid>/photographs/<file_code>")
@outward
def photograph(uid: str, file_code: str) -> Response:
    """Send a public photograph of an event; with `?small` its thumbnail."""
    files = (photograph.file for photograph in public_photographs(public_event(uid)))
    return send(file_or_404(files, file_code), thumbnail="small" in request.args)
