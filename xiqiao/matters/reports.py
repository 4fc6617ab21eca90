"""Reports (微实事), which come from signed-in people, from callers, or through the QR code of a 党群服务站."""

import re
from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, func, or_, select

from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person, may
from xiqiao.core.clock import local, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.ids import id_in, is_proved, new_nonce
from xiqiao.core.phones import without_phones
from xiqiao.core.statements import built_once
from xiqiao.core.text import shortened
from xiqiao.matters.actions import begin_matter
from xiqiao.matters.closing import is_rateable
from xiqiao.matters.models import (
    ANSWER,
    RATING,
    RECEIPT,
    Matter,
    MatterOrigin,
    MatterState,
    Report,
    Track,
    provisional_title,
)
from xiqiao.matters.project_changes import linked_matter_id
from xiqiao.matters.queries import (
    WHOLE,
    clock,
    handled_as,
    is_answered,
    is_to_do,
    joined_into,
    reported_by,
    was_accepted,
)
from xiqiao.matters.settings import REMINDER_TIME, REPORTS_A_DAY
from xiqiao.matters.steps import rating_step
from xiqiao.organisation.models import Unit, first_level_of
from xiqiao.organisation.queries import ids_inside
from xiqiao.resources.models import Place

#: Only this many of a person's newest reports are checked for news.
MOST_CHECKED = 20
#: Maximum number of open reports listed above the form for a new report.
MOST_LISTED = 3
#: Maximum length of a title that is made from a report's first sentence.
LONGEST_TITLE = 24
#: Characters of a title that fit on one line of a phone.
PHONE_LINE_LENGTH = 12
#: Leading number of a list item, such as “1、” or “一.”.
NUMERAL = re.compile(r"\A\s*(?:\d{1,2}|[一二三四五六七八九十]{1,3})\s*[、.．)）]\s*(?!\d)")
FIRST_SENTENCE = re.compile(r"[^。！？!?；;，,、\s][^。！？!?；;\n]*")


def reports_with_news(person: Person) -> list[Matter]:
    """Return this person's reports that were answered and not rated, or dropped lately; the newest first."""
    since = today() - REMINDER_TIME

    def has_news(own_matter: Matter) -> bool:
        matter = handled_as(own_matter)
        if matter.state is MatterState.DROPPED:
            return matter.ended_on is not None and matter.ended_on >= since
        # `reports_to_check` selects an open report only if it is answered.
        return own_matter.is_open or is_rateable(own_matter, matter)

    return [own_matter for own_matter in db.session.scalars(reports_to_check(person, since)) if has_news(own_matter)]


@built_once
def reports_to_check(person: Person, since: date) -> Select[Matter]:
    """Select the person's reports that may have news. Reports dropped before `since` are left out."""
    was_dropped = and_(Matter.state == MatterState.DROPPED, Matter.ended_on >= since)
    is_to_rate = and_(Matter.state == MatterState.OPEN, is_answered())
    may_have_news = or_(is_to_rate, Matter.state == MatterState.JOINED, was_dropped)
    return reported_by(person).where(may_have_news).limit(MOST_CHECKED)


def title_of(text: str) -> str:
    """Return the first sentence of a report, without phones, short enough for a list."""
    sentence = FIRST_SENTENCE.search(NUMERAL.sub("", without_phones(text)))
    return shortened(sentence[0].rstrip(" ，,、") if sentence else text, LONGEST_TITLE)


def display_title(matter: Matter) -> str:
    """Return the title. Until there is one, return the reporter's first words, if this person may read them."""
    if matter.has_title or not may("read_reporter", matter):
        return matter.title
    return shortened(title_of(matter.text), PHONE_LINE_LENGTH)


def report_matter(
    unit: Unit,
    text: str,
    place: str,
    origin: MatterOrigin,
    name: str = "",
    phone: str = "",
    *,
    account: Account | None = None,
    is_direct: bool = False,
    origin_id: int | None = None,
    by: Person | None,
    at: datetime,
) -> Matter:
    """Begin a 微实事. `text` and `place` are in the reporter's own words.

    The reporter's `name` and `phone` default to those of `account`. Raises RuleBroken if the unit's stations have
    received too many reports today.
    """
    if origin is MatterOrigin.STATION:
        refuse_flood(unit, local(at).date())
    matter = begin_matter(
        Track.SMALL,
        unit,
        title=provisional_title(unit, local(at).date()),
        text=text,
        origin=origin,
        place=place,
        is_direct=is_direct,
        origin_id=origin_id,
        by=by,
        at=at,
    )
    matter.report = Report(
        name=name or (account.name if account else ""),
        phone=phone or (account.phone if account else "") or "",
        nonce=new_nonce(),
        reported_at=at,
        shows_files=False,
        account_id=account.id if account else None,
    )
    db.session.flush()
    return matter


def refuse_flood(unit: Unit, today: date) -> None:
    """Limit the anonymous reports per unit and day, against bots. Phones share IP addresses, so these are not used."""
    reports = select(func.count(Matter.id)).where(Matter.unit_id == unit.id, Matter.begun_on == today)
    if db.session.scalars(reports.where(Matter.origin == MatterOrigin.STATION)).one() >= REPORTS_A_DAY:
        raise RuleBroken("今天从这里反映的事太多，收不下了。内容还在下面，请明天再提交，急事请打上面的电话。")


def find_by_receipt(code: str) -> Matter | None:
    """Return the report whose receipt has this code."""
    matter = db.session.scalars(select(Matter).where(Matter.id == (id_in(code) or 0)).options(*WHOLE)).unique().first()
    if matter and matter.report and is_proved(code, RECEIPT, key=matter.id, nonce=matter.report.nonce):
        return matter
    return None


def reporter_account(matter: Matter) -> Account | None:
    account_id = matter.report.account_id if matter.report else None
    return db.session.get(Account, account_id) if account_id else None


def open_reports_at(station: Place) -> Sequence[Matter]:
    """Return the newest open reports that came by the code of this station."""
    return _newest_open_reports(Matter.origin == MatterOrigin.STATION, Matter.origin_id == station.id)


def open_reports_near(unit: Unit) -> Sequence[Matter]:
    """Return the newest open reports of the unit's village."""
    return _newest_open_reports(in_village_of(unit))


def find_open_report_near(unit: Unit, matter_id: int) -> Matter | None:
    return next(iter(_newest_open_reports(in_village_of(unit), Matter.id == matter_id)), None)


def in_village_of(unit: Unit) -> ColumnElement[bool]:
    """Return the condition that a matter is about the village of this unit."""
    return Matter.unit_id.in_(ids_inside([first_level_of(unit.path) or unit.path]))


def _newest_open_reports(*conditions: ColumnElement[bool]) -> Sequence[Matter]:
    """Return the newest open reports that meet the conditions and whose titles are public."""
    is_public = and_(Matter.track == Track.SMALL, Matter.is_direct.is_(False), was_accepted())
    reports = select(Matter).where(*conditions, is_public, is_to_do())
    return db.session.scalars(reports.order_by(Matter.id.desc()).limit(MOST_LISTED)).all()


def readable_reports(matter: Matter) -> list[Report]:
    """Return the reports that this matter answers, without direct ones that this person may not read."""
    joined_matters = (joined for joined in joined_into(matter) if not joined.is_direct or may("read_matter", joined))
    return [reported.report for reported in (matter, *joined_matters) if reported.report]


def progress_values(own_matter: Matter) -> dict[str, Any]:
    """Return the state of a report as template values, for its receipt and for phone calls."""
    matter = handled_as(own_matter)
    project_id = linked_matter_id(matter) if matter.is_reported else None
    steps = own_matter.steps if own_matter is matter else [*own_matter.steps, *matter.steps]
    return {
        "own_matter": own_matter,
        "matter": matter,
        "clock": clock(),
        "is_answered": rating_step(matter.steps) is not None,
        "answers": [step for step in steps if step.entry == ANSWER and step.done_on and not step.is_skipped],
        "ratings": [
            *(step for step in own_matter.steps if step.entry == RATING and step.satisfaction),
            *(step for step in matter.steps if step.satisfaction and step.details.get("report") == own_matter.id),
        ],
        "project": db.session.get(Matter, project_id) if project_id else None,
    }
