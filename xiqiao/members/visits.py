"""Actions and queries of 走访慰问."""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, case, exists, func, or_, select, true
from sqlalchemy.orm import joinedload

from xiqiao.accounts.roles import LOCAL, OFFICE
from xiqiao.audit.changes import NONE
from xiqiao.audit.record import record
from xiqiao.core.authority import Person, holds_any, verdict
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import day
from xiqiao.members.dated_conditions import is_in_force_on, is_years_ago
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PRESENT, Fact, Member, Visit
from xiqiao.members.queries import name_order, visible_members
from xiqiao.members.settings import VISIT_AGE, VISIT_HIGH_AGE, VISIT_PARTY_AGE
from xiqiao.organisation.queries import handed_to, ids_inside
from xiqiao.rulebook.queries import in_force

#: Length of the column `Visit.made_by`.
LONGEST_MADE_BY = 100
NONE_TICKED = "请勾选还没有登记的。"


def plan_visit(member: Member, purpose: str, planned_for: date, *, by: Person) -> Visit:
    """Plan a visit. The purpose is not logged, because it may name an illness and the log is permanent."""
    if not member.is_present:
        raise RuleBroken(f"{member.name}{member.standing.label}，不能安排走访。")
    visit = Visit(member=member, purpose=purpose, planned_for=planned_for, planned_by_name=by.name)
    db.session.add(visit)
    db.session.flush()
    record("visit.planned", by=by, about=member, on=day(planned_for))
    return visit


def plan_visits(members: Iterable[Member], *, purpose: str, planned_for: date, by: Person) -> int:
    """Plan a visit to each member whose visits the person may keep, and return their number."""
    allowed = [member for member in members if verdict("keep_visit", by, member)]
    if not allowed:
        raise RuleBroken(NONE_TICKED)
    for member in allowed:
        plan_visit(member, purpose=purpose, planned_for=planned_for, by=by)
    return len(allowed)


def make_visit(visit: Visit, *, made_on: date, made_by: str, note: str, drawn_from: int | None, by: Person) -> None:
    """Enter a visit as made, or correct its entry. The note is not logged. Raises Outdated or RuleBroken."""
    visit.check_version(drawn_from)
    if visit.has_addition:
        raise RuleBroken("这次走访已经有人补充，不能撤回。写错的请再补充说明。")
    if not is_writer(visit, by):
        raise RuleBroken(f"这是{visit.made_by}写的，您可以补充，不能改动。")
    if made_on > today():
        raise RuleBroken("走访日期不能在今天以后。", "made_on")
    if not is_named(by, made_by):
        made_by = f"{made_by}（登记：{by.name}）"
        if len(made_by) > LONGEST_MADE_BY:
            raise RuleBroken("走访人写得太长，请写短一些。", "made_by")
    visit.made_on = made_on
    visit.made_by = made_by
    visit.note = note
    visit.bump()
    record("visit.made", by=by, about=visit, on=day(made_on))


def make_visits(visits: Iterable[Visit], *, made_on: date, made_by: str, by: Person) -> int:
    """Enter each visit that the person may keep as made, and return their number. The notes stay unchanged."""
    allowed = [visit for visit in visits if verdict("keep_visit", by, visit.member)]
    if not allowed:
        raise RuleBroken(NONE_TICKED)
    for visit in allowed:
        make_visit(visit, made_on=made_on, made_by=made_by, note=visit.note, drawn_from=visit.version, by=by)
    return len(allowed)


def withdraw_visit(visit: Visit, *, by: Person) -> None:
    """Delete a planned visit. Raises RuleBroken once it was made."""
    if visit.made_on:
        raise RuleBroken("已经登记走访，不能撤回安排。")
    record("member.edited", by=by, about=visit.member, changes={"走访安排": (day(visit.planned_for), NONE)})
    db.session.delete(visit)


def unmake_visit(visit: Visit, *, by: Person) -> None:
    """Turn a visit that was entered by mistake into a planned one again, with its note.

    Raises RuleBroken if somebody else entered it, or once anybody has added to its note.
    """
    if visit.made_on is None:
        raise RuleBroken("还没有登记走访。")
    if visit.has_addition:
        raise RuleBroken("这次走访已经有人补充，不能撤回。写错的请再补充说明。")
    if not is_writer(visit, by):
        raise RuleBroken(f"这是{visit.made_by}登记的，请登记的人撤回。")
    record("member.edited", by=by, about=visit.member, changes={"走访": (day(visit.made_on), NONE)})
    visit.made_on = None
    visit.made_by = None
    visit.bump()


def is_named(person: Person, made_by: str) -> bool:
    """Return whether the list of visitors has this person's whole name: 王明华 does not name 王明."""
    return re.search(rf"(?<![\w·]){re.escape(person.name)}(?![\w·])", made_by) is not None


def is_writer(visit: Visit, person: Person) -> bool:
    """Return whether the person may edit the note: the visit is open, or it is theirs and nobody added to the note."""
    return visit.made_by is None or (is_named(person, visit.made_by) and not visit.has_addition)


def add_to_note(visit: Visit, note: str, *, drawn_from: int | None, by: Person) -> None:
    """Append a person's words to the note. Raises Outdated."""
    visit.check_version(drawn_from)
    visit.note = f"{visit.note}\n{day(today())}，{by.name}补充：{note}".strip()
    visit.has_addition = True
    visit.bump()
    record("visit.made", by=by, about=visit, on=day(visit.made_on or today()))


def visible_visits(person: Person) -> Select[Visit]:
    """Select the visits that the person may see, the planned ones first.

    After a transfer the new branch does not see the visits of the former one. Plans for members who died or left are
    not shown.
    """
    visible_ids = visible_members(person).with_only_columns(Member.id).order_by(None)
    present_ids = select(Member.id).where(Member.standing.in_(PRESENT))
    is_made_or_possible = or_(Visit.made_on.is_not(None), Visit.member_id.in_(present_ids))
    is_own = true() if holds_any(person, OFFICE) else ~_was_at_other_branch(person.reach(*LOCAL))
    return (
        select(Visit)
        .where(Visit.member_id.in_(visible_ids), is_made_or_possible, is_own)
        .options(joinedload(Visit.member).joinedload(Member.branch))
        .order_by(Visit.made_on.is_not(None), Visit.planned_for.desc(), Visit.id)
    )


def open_visits(person: Person) -> Select[Visit]:
    """Select the visible visits that are planned and not made yet."""
    return visible_visits(person).where(Visit.made_on.is_(None))


def _was_at_other_branch(paths: Sequence[str]) -> ColumnElement[bool]:
    """SQL: on the day of the visit the member belonged to a branch outside these units and those merged into them."""
    unit_ids = ids_inside(paths)
    return exists().where(
        Fact.member_id == Visit.member_id,
        is_in_force_on(Visit.made_on, FactKind.AFFILIATION),
        Fact.unit_id.not_in(unit_ids),
        Fact.unit_id.not_in(handed_to(unit_ids)),
    )


def members_to_visit(members: Select[Member], on: date, selection: str = "") -> Select[Member]:
    """Select old members and those with many years in the Party. Members not visited this year come first.

    The selection "high" narrows the list to the very old, and "party" to those with many years in the Party.
    """
    is_old = is_years_ago(Member.birth, in_force(VISIT_AGE), on)
    is_senior = is_years_ago(Member.party_age_from, in_force(VISIT_PARTY_AGE), on)
    conditions = {"high": is_years_ago(Member.birth, in_force(VISIT_HIGH_AGE), on), "party": is_senior}
    is_visited = exists().where(Visit.member_id == Member.id, Visit.made_on >= date(on.year, 1, 1))
    return (
        members.where(Member.standing.in_(PRESENT), conditions.get(selection, or_(is_old, is_senior)))
        .order_by(None)
        .order_by(is_visited, *name_order())
    )


def visit_days_of(members: Sequence[Member]) -> dict[int, Any]:
    """Return a row by member id, with the days of the `last` visit and of the next `planned` one."""
    planned = func.min(case((Visit.made_on.is_(None), Visit.planned_for))).label("planned")
    days = select(Visit.member_id, func.max(Visit.made_on).label("last"), planned).group_by(Visit.member_id)
    rows = db.session.execute(days.where(Visit.member_id.in_([member.id for member in members])))
    return {row.member_id: row for row in rows}
