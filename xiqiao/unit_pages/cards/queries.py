"""Queries for the display cards: units' brands (一村一品) and members' pledges (三亮)."""

from collections.abc import Iterable, Sequence
from datetime import date

from sqlalchemy import Select, exists, select
from sqlalchemy.orm import joinedload

from xiqiao.audit.models import Entry
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.db import db, is_true
from xiqiao.core.roles import BRANCH, LOCAL, OFFICE
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.members.models import PRESENT, Member, Post
from xiqiao.members.register.queries import posts_on
from xiqiao.organisation.models import BRANCH_FORMS, Unit
from xiqiao.organisation.queries import all_units, is_inside, of_units, villages


def brand_cards(only_id: int | None) -> Select[Unit]:
    """Select the units that show a card, or the one with this id."""
    units = all_units().where(Unit.brand != "")
    return units.where(Unit.id == only_id) if only_id else units


def units_without_brand(person: Person) -> Sequence[Unit]:
    """Return the person's own units that show no card."""
    return db.session.scalars(all_units().where(Unit.path.in_(person.reach(*LOCAL)), Unit.brand == "")).all()


def villages_without_brand(person: Person) -> Sequence[Unit]:
    """Return the villages that show no card, if the person is of the office and may write any."""
    return db.session.scalars(villages().where(Unit.brand == "")).all() if holds_any(person, OFFICE) else []


def members_with_branch() -> Select[Member]:
    return select(Member).options(joinedload(Member.branch))


def pledge_cards(only_id: int | None, unit_words: str) -> Select[Member]:
    """Select the members who show a card, branch by branch: all, the one with this id, or those of some units."""
    members = members_with_branch().join(Member.branch).where(Member.pledge != "", Member.standing.in_(PRESENT))
    if only_id:
        members = members.where(Member.id == only_id)
    if unit_words:
        members = members.where(of_units(Member.branch_id, unit_words))
    return members.order_by(tree_order(Unit.path), Member.name_strokes, Member.id)


def is_pledge_withdrawn(member: Member) -> bool:
    """Return whether the member had a card and has none now."""
    withdrawal = exists().where(
        Entry.ref_kind == member.reference.kind, Entry.ref_id == member.id, Entry.act == "member.pledge_withdrawn"
    )
    return not member.pledge and is_true(withdrawal)


def board_branches() -> Select[Unit]:
    """Select the units that have a board (公示栏): the branches, 功能型 ones too."""
    return all_units().where(Unit.form.in_(BRANCH_FORMS))


def own_boards(person: Person) -> Sequence[Unit]:
    """Return the branches for which the person is 书记 or 文书, there or above."""
    paths = person.reach(*BRANCH)
    return db.session.scalars(board_branches().where(is_inside(paths))).all() if paths else []


def posts_of(members: Iterable[Member], on: date) -> Sequence[Post]:
    """Return the posts of these members on that day, the oldest first."""
    posts = posts_on(on).where(Post.member_id.in_([member.id for member in members]))
    return db.session.scalars(posts.options(joinedload(Post.unit)).order_by(Post.since, Post.id)).all()
