"""Rules that no undo may break. The undo of an act and the roll-back of an import ask the same queries."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import aliased

from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.storage.aliases import shared_alias
from xiqiao.members.models import PRESENT, Member, Post
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import unit_label

_branch = shared_alias(aliased(Unit))
#: Names of the guards, which are stored with the rows that they find.
_ENDED_BRANCH = "in_ended_branch"
_OUTSIDE_POST = "post_outside_own_units"
#: Nobody may be left in an ended branch, in a group of another branch, or with a post outside their own units.
UNDO_GUARDS = (
    select(Member.id.label(_ENDED_BRANCH))
    .join(Unit, Member.branch_id == Unit.id)
    .where(Unit.ended_on.is_not(None), Member.standing.in_(PRESENT)),
    select(Member.id.label("group_of_other_branch"))
    .join(Unit, Member.group_id == Unit.id)
    .where(Unit.parent_id != Member.branch_id),
    select(Post.id.label(_OUTSIDE_POST))
    .join(Post.member)
    .join(Post.unit)
    .join(_branch, Member.branch_id == _branch.id)
    .where(Post.until.is_(None), Member.group_id.is_distinct_from(Unit.id), ~_branch.path.startswith(Unit.path)),
)
#: Most obstacles that a refusal names.
_MOST_NAMED = 3


def _broken_rules() -> set[tuple[str, int]]:
    return {(row._fields[0], row[0]) for guard in UNDO_GUARDS for row in db.session.execute(guard)}


def guard_trace() -> dict[str, Any]:
    """Return undo data with the rows that the guards find before an import. Its roll-back may bring them back."""
    return {"contradictions": [list(row) for row in sorted(_broken_rules())]}


@contextmanager
def guarded_roll_back(traces: Sequence[dict[str, Any]] = ()) -> Iterator[None]:
    """Raise RuleBroken, naming the obstacles, if the guards find new rows after this block. The caller rolls back."""
    known = _broken_rules() | {tuple(row) for trace in traces for row in trace.get("contradictions", ())}
    yield
    if broken := sorted(_broken_rules() - known):
        sentences = "".join(_obstacle_text(*row) for row in broken[:_MOST_NAMED])
        raise RuleBroken(f"不能撤回。{sentences}{f'共 {len(broken)} 处。' if broken[_MOST_NAMED:] else ''}")


def _obstacle_text(rule: str, record_id: int) -> str:
    if rule == _OUTSIDE_POST:
        post = db.session.get_one(Post, record_id)
        name = db.session.get_one(Member, post.member_id).name
        title = unit_label(db.session.get_one(Unit, post.unit_id)) + post.kind.label
        return f"撤回以后{name}任{title}，组织关系却不在那里，请先撤回后来的任职或转接。"
    member = db.session.get_one(Member, record_id)
    if rule == _ENDED_BRANCH:
        branch = db.session.get_one(Unit, member.branch_id)
        return f"{member.name}原来所在的{unit_label(branch)}已经撤销或并入其他组织，请先撤回那次撤销或合并。"
    return f"{member.name}后来编入了别的支部的党小组，请先撤回编组。"
