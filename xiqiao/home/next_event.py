"""A member's answers to the events on 我的工作台, and the choice of 下一次活动 that follows from them."""

from collections.abc import Collection, Container, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from sqlalchemy import select

from xiqiao.accounts.models import Account
from xiqiao.calendar.agenda.lines import AgendaLine
from xiqiao.calendar.models import Event, EventState
from xiqiao.calendar.reminders.queries import Notice, last_of_each_event
from xiqiao.calendar.replies.own_replies import OwnReply, own_replies
from xiqiao.core.db import db
from xiqiao.resources.models import Lecturer


@dataclass(frozen=True)
class DashboardAnswers:
    """A member's replies and sign-ups on the dashboard, by event id."""

    replies: Mapping[int, OwnReply] = field(default_factory=dict)
    #: Labels of the events with sign-up at which the member neither has a place nor speaks.
    placeless: Mapping[int, str] = field(default_factory=dict)

    @property
    def notes(self) -> dict[int, str]:
        """Return the sentence about a lost seat or reply, or else the label of `placeless`."""
        return {**self.placeless, **{event_id: own.loss for event_id, own in self.replies.items() if own.loss}}


def choose_next_line(agenda: Sequence[AgendaLine], placeless_ids: Container[int]) -> AgendaLine | None:
    """Return the first certain event that the member must attend, has a place at, or speaks at; else the first one."""
    certain = [line for line in agenda if _is_certain(line)]
    own = [line for line in certain if line.event_id not in placeless_ids]
    return next(iter(own or certain), None)


def _is_certain(line: AgendaLine) -> bool:
    return line.event is not None and not (line.is_cancelled or line.has_open_day)


def dashboard_answers(
    account: Account, agenda: Sequence[AgendaLine], news: Sequence[Notice], at: datetime
) -> DashboardAnswers:
    """Read the member's answers, and label the events at which the member has no place."""
    member_id = account.member_id or 0
    events = _events_with_answers(agenda, news)
    replies = own_replies(events, member_id, at)
    labels = {event_id: reply.missing_place for event_id, reply in replies.items() if reply.missing_place}
    talk_ids = _own_talk_ids([event for event in events if event.id in labels], member_id)
    return DashboardAnswers(
        replies, {event_id: label for event_id, label in labels.items() if event_id not in talk_ids}
    )


def _events_with_answers(agenda: Sequence[AgendaLine], news: Sequence[Notice]) -> list[Event]:
    """Return the events that may get the panel, and the other listed ones that take place for the member."""
    changes = last_of_each_event(notice for notice in news if notice.is_pressing)
    listed = [line.event for line in agenda if line.event]
    listed += [notice.event for notice in changes if not notice.is_withdrawal]
    return list({event for event in listed if event.state is not EventState.CANCELLED})


def _own_talk_ids(events: Collection[Event], member_id: int) -> set[int]:
    """Return the ids of those events at which the member is the lecturer."""
    if not any(event.lecturer_id for event in events):
        return set()
    lecturer_ids = set(db.session.scalars(select(Lecturer.id).where(Lecturer.member_id == member_id)))
    return {event.id for event in events if event.lecturer_id in lecturer_ids}
