"""Events, series and places that name a leaver as 联系人.

A contact is a typed name and phone, not a link to a person. So `Leaver.is_contact` decides whom it means.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime

from sqlalchemy import or_, select

from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.core.text.phones import is_mobile
from xiqiao.home.handovers.leaver import Leaver
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place

WithContact = Event | Series | Place


@dataclass
class Contacts:
    """Rows that have the leaver's name or phone, by what a handover can do with them."""

    #: The leaver's contacts by workplace. The key None has those of the leaver's own unit.
    own: dict[Unit | None, list[WithContact]] = field(default_factory=dict)
    #: Contacts of that name at a workplace, which may be a namesake's.
    doubtful: list[WithContact] = field(default_factory=list)
    #: Contacts that seem to be the leaver's, but lie outside all workplaces or have another name beside the phone.
    others: list[WithContact] = field(default_factory=list)


def contacts_of(leaver: Leaver) -> Contacts:
    """Return the coming events, their series, the running series and the places that may name the leaver."""
    events, places = leaver.contacts_by_name
    series_ids = {event.series_id for event in events if event.series_id}
    is_named = or_(Series.contact == leaver.name, Series.contact_phone.in_(leaver.phones))
    named_series = db.session.scalars(select(Series).where(is_named).order_by(Series.id))
    series = (row for row in named_series if row.id in series_ids or has_more_dates(row))
    rows: list[WithContact] = [*series, *events, *places]
    contacts = Contacts()
    for row in rows:
        workplace = leaver.workplace_over(row.unit)
        if workplace and _is_own(leaver, row, workplace):
            # Up to 1.13.0 a series without such an event was no part of a handover, so older ones must not take it.
            is_lone_series = isinstance(row, Series) and row.id not in series_ids
            key = None if workplace is leaver.unit and not is_lone_series else workplace
            contacts.own.setdefault(key, []).append(row)
        elif may_name(leaver, row):
            contacts.others.append(row)
        elif workplace:
            contacts.doubtful.append(row)
    return contacts


def has_more_dates(series: Series) -> bool:
    return series.overlaps(today() + ONE_DAY, None)


def _is_own(leaver: Leaver, row: WithContact, workplace: Unit) -> bool:
    return row.contact == leaver.name and leaver.is_contact(phone_of(row), workplace)


def may_name(leaver: Leaver, row: WithContact) -> bool:
    """Return whether a contact that has the leaver's name or phone is likely enough theirs to warn of it."""
    phone = phone_of(row)
    workplace = leaver.workplace_over(row.unit)
    if phone in leaver.phones or (workplace and _is_own(leaver, row, workplace)):
        return True
    return not (leaver.has_namesake or (leaver.phones and is_mobile(phone)))


@contextmanager
def new_dates_following(since: datetime) -> Iterator[None]:
    """Pass a change of a series' contact within this context on to the events that have copied it after `since`.

    An undo restores only the rows of its act, and the nights in between have added dates.
    """
    contacts = select(Series.id, Series.contact, Series.contact_phone)
    before = {series_id: (name, phone) for series_id, name, phone in db.session.execute(contacts)}
    yield
    for series_id, name, phone in db.session.execute(contacts).all():
        old_name, old_phone = before[series_id]
        if (name, phone) != (old_name, old_phone):
            copies = select(Event).filter_by(series_id=series_id, contact=old_name, contact_phone=old_phone)
            for event in db.session.scalars(copies.where(Event.created_at > since)).all():
                event.contact, event.contact_phone = name, phone
                event.bump_version()


def phone_of(row: WithContact) -> str | None:
    return row.phone if isinstance(row, Place) else row.contact_phone


def counts_text(rows: Sequence[WithContact]) -> str:
    """Count the rows by kind: 52 项活动、1 个系列、2 处阵地."""
    nouns = {Event: "项活动", Series: "个系列", Place: "处阵地"}
    counts = {noun: sum(isinstance(row, model) for row in rows) for model, noun in nouns.items()}
    return "、".join(f"{count} {noun}" for noun, count in counts.items() if count)
