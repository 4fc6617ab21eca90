"""The released page of replies, which is now one list with the arrivals. Only names.txt leads here."""

from flask import Response

from xiqiao.calendar.models import Event
from xiqiao.calendar.replies.actions import ReplySummary
from xiqiao.calendar.replies.participants import listed_people, people_on_own_lists, people_who_came
from xiqiao.calendar.replies.views import list_page
from xiqiao.core.forms import Form
from xiqiao.members.models import Member


def replies_page(event: Event, summary: ReplySummary, form: Form, phones: dict[int, str] | None = None) -> Response:
    """Return the page of replies. It reads the replies itself, so `summary` is ignored."""
    return list_page(event, form, phones)


def own_listed_people(event: Event) -> list[Member]:
    """Return the people on the sign-in sheet, followed by others who came."""
    people = dict.fromkeys([*listed_people(event), *people_who_came(event)])
    return people_on_own_lists(people, event)
