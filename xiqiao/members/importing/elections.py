"""换届 by a list of 职务: the question whether it is one, and the plan for each unit (docs/reference.md#rosters)."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any, NamedTuple

from xiqiao.core.dates import PartialDate, eve
from xiqiao.core.db import count_where, db
from xiqiao.core.display.formatting import day, first_five
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.lists import grouped_rows
from xiqiao.imports.cells import dates as date_cells
from xiqiao.imports.importers import Action, RowOutcome, conflict
from xiqiao.imports.tables.rows import Row
from xiqiao.imports.tables.texts import question_for_all
from xiqiao.members.importing.people import date_of, is_member_of
from xiqiao.members.models import COMMITTEE, Member, Post, PostKind
from xiqiao.members.posts.actions import CommitteeChange, committee_change
from xiqiao.members.posts.holders import WHOLE_POSTS, posts_to_list
from xiqiao.members.register.dated_conditions import belongs_to, is_full, is_in_party
from xiqiao.members.settings import COMMITTEE_LEAST
from xiqiao.organisation.models import BRANCH_FORMS, Term, Unit
from xiqiao.organisation.queries import unit_label
from xiqiao.organisation.settings import COMMITTEE_FROM
from xiqiao.organisation.terms import checked_due_day
from xiqiao.rulebook.queries import in_force

# A batch stores its questions and answers as these very words. They must not be reworded.
WHETHER_ELECTION = "这份名单是换届（名单以外的人不再任职），还是增补（现任的委员留任）？"
ELECTION = "换届"
ADDITION = "增补"
SINCE_QUESTION = question_for_all("任职日期")

_UNKNOWN_POST = "不清楚是不是新一届的委员；不是的，请删去这一行。"
#: Posts that a branch without a 支委会 has too.
_HEADS = {PostKind.SECRETARY, PostKind.DEPUTY_SECRETARY}


class Seat(NamedTuple):
    """Row that names a member and a post on the committee of a unit."""

    row: Row
    unit: Unit
    kind: PostKind
    member: Member
    #: Lines of the preview by which the user can notice a wrong person or unit.
    lines: dict[str, tuple[str, str]]

    @property
    def since(self) -> date | None:
        since = date_of(self.row, "since")
        return since.first if since else None

    def confirms(self, post: Post) -> bool:
        """Return whether the row names this post. Any post of its holder confirms a plain seat."""
        return post.member_id == self.member.id and post.kind in (self.kind, PostKind.COMMITTEE_MEMBER)


class BadRow(NamedTuple):
    """Row that may name a seat but was not understood, with the units and the people that it may mean."""

    row: Row
    unit_ids: set[int]
    people: Sequence[Member]


class Elections:
    """Committees of a list, beside the present ones. `seats` are keyed by the `id()` of their rows."""

    def __init__(self, seats: Mapping[int, Seat], bad_rows: Sequence[BadRow], terms: Mapping[int, Term]) -> None:
        self.seats = seats
        self.terms = terms
        self.committees: dict[Unit, list[Seat]] = grouped_rows((seat.unit, seat) for seat in seats.values())
        self.bad_rows = grouped_rows((unit_id, bad) for bad in bad_rows for unit_id in bad.unit_ids)
        held = db.session.scalars(WHOLE_POSTS.where(Post.until.is_(None), Post.kind.in_(COMMITTEE)).order_by(Post.id))
        self.posts = grouped_rows((post.unit_id, post) for post in posts_to_list(held.all()))

    def outcomes(self, additions: list[RowOutcome]) -> list[RowOutcome]:
        """Return the outcomes, given those of 增补. Nothing is imported while the question is open."""
        if not any(self._lacks_officers(unit) or self._is_elected_again(unit) for unit in self.committees):
            return additions
        answer = next(iter(self.seats.values())).row.answers.get(WHETHER_ELECTION)
        if answer == ADDITION:
            return additions
        if answer != ELECTION:
            return [*map(self._asking, additions)]
        elected = {id(outcome.row): outcome for unit in self.committees for outcome in self._election(unit)}
        outcomes = [
            replace(elected[id(old.row)], target_id=old.target_id) if id(old.row) in elected else old
            for old in additions
        ]
        bad_rows = {id(bad.row): bad.row for unit in self.committees for bad in self.bad_rows[unit.id]}
        return outcomes + [conflict(row, _UNKNOWN_POST) for row in bad_rows.values() if row.is_skipped]

    def _asking(self, outcome: RowOutcome) -> RowOutcome:
        if outcome.row is None or (outcome.action is Action.CONFLICT and id(outcome.row) not in self.seats):
            return outcome
        return conflict(outcome.row, "没有说明是换届还是增补。", {WHETHER_ELECTION: [ELECTION, ADDITION]})

    def _lacks_officers(self, unit: Unit) -> bool:
        in_bad_rows = [member for bad in self.bad_rows[unit.id] if not bad.row.is_skipped for member in bad.people]
        posts = (post for post in self.posts[unit.id] if post.member not in in_bad_rows)
        return any(not any(seat.confirms(post) for seat in self.committees[unit]) for post in posts)

    def _is_elected_again(self, unit: Unit) -> bool:
        """Return whether every row has a day after the start of the unit's term and of all its present posts."""
        starts = [post.since for post in self.posts[unit.id]]
        if not starts:
            return False
        if term := self.terms.get(unit.id):
            starts.append(term.began_on)
        return all(seat.since and seat.since > max(starts) for seat in self.committees[unit])

    def _repeats_register(self, unit: Unit) -> bool:
        """Return whether the rows are the present posts with their own days, as in a download."""
        listed = {(seat.member.id, seat.kind, seat.since) for seat in self.committees[unit]}
        return listed == {(post.member_id, post.kind, post.since) for post in self.posts[unit.id]}

    def _election(self, unit: Unit) -> list[RowOutcome]:
        """Return the outcomes of a unit's rows as a 换届, which is refused whole or not at all; [] if it had none."""
        if self._repeats_register(unit):
            return []
        seats = self.committees[unit]
        try:
            began_on = self._election_day(unit)
            if began_on is None:
                return [conflict(seat.row, "没有填当选的日期。", {SINCE_QUESTION: []}) for seat in seats]
            self._refuse_incomplete(unit, began_on)
            term = self.terms.get(unit.id)
            has_term = term is not None and term.began_on == began_on
            due_on = None if has_term else checked_due_day(unit, term, began_on=began_on, due_on=None)
            change = committee_change(unit, _elected(seats), began_on)
        except RuleBroken as error:
            return [conflict(seat.row, f"{unit_label(unit)}的换届不导入：{error.sentence}") for seat in seats]
        if has_term and not (change.ended or change.begun):
            return [RowOutcome(Action.SAME, seat.member.name, seat.row, changes=_title_line(seat)) for seat in seats]
        first, *others = (_seat_outcome(seat, seats, change, began_on) for seat in seats)
        plan = first.plan["election"] = _plan(seats, change, began_on, due_on)
        first.changes.update(_unit_lines(plan["leavers"], began_on, due_on))
        return [first, *others]

    def _election_day(self, unit: Unit) -> date | None:
        """Return the one day in the unit's rows, else the user's answer; None without any. Raises RuleBroken."""
        seats = self.committees[unit]
        days = sorted({seat.since for seat in seats if seat.since})
        if days[1:]:
            raise RuleBroken(f"任职日期不一样（{'、'.join(map(day, days))}），请都写当选的那天。")
        if days:
            return days[0]
        answer = date_cells.first_day(seats[0].row.answers.get(SINCE_QUESTION))
        return PartialDate.parse(str(answer)).first if answer else None

    def _refuse_incomplete(self, unit: Unit, began_on: date) -> None:
        """Raise RuleBroken if the rows may not be the unit's whole committee, so that a mistake dismisses nobody."""
        seats = self.committees[unit]
        if bad_rows := self.bad_rows[unit.id]:
            raise RuleBroken(f"第{bad_rows[0].row.number}行（{bad_rows[0].row.title}）有问题，请先改好。")
        holders = [post.member for post in self.posts[unit.id]]
        for seat in seats:
            if not (unit.is_functional or is_member_of(seat.member, unit) or seat.member in holders):
                raise RuleBroken(f"{seat.member.name}的组织关系不在这里，请核对。")
        kinds = {seat.kind for seat in seats}
        # One 镇党委委员 in the list of a branch is not the town's new committee.
        if kinds.isdisjoint(_HEADS) and len({seat.member for seat in seats}) < COMMITTEE_LEAST:
            raise RuleBroken("表里只有个别委员，没有书记。这里也换届的，请列出书记和全部委员。")
        if kinds <= _HEADS and _needs_committee(unit, began_on):
            raise RuleBroken("这里应设委员会，表里却没有委员。请列出全部委员；只换书记的，按增补导入。")


def election_sentences(outcomes: Sequence[RowOutcome]) -> list[str]:
    """Return the summary above the preview, in which the rows that name who leaves may be folded."""
    plans = [plan for outcome in outcomes if (plan := outcome.plan.get("election"))]
    if not plans:
        return []
    names = first_five(title for plan in plans for title in plan["leavers"])
    return [f"{len(plans)} 个单位换届。" + (names and f"不再担任：{names}，详见各单位的第一行。")]


def _elected(seats: Sequence[Seat]) -> dict[PostKind, list[Member]]:
    return {kind: [seat.member for seat in seats if seat.kind is kind] for kind in COMMITTEE}


def _needs_committee(unit: Unit, on: date) -> bool:
    """Return whether the unit is above branches, or has enough 正式党员 for a 支委会 (支部工作条例第二十条)."""
    if unit.form not in BRANCH_FORMS:
        return True
    return count_where(Member, belongs_to([unit.id], on), is_full(on), is_in_party(on)) >= in_force(COMMITTEE_FROM, on)


def _title_line(seat: Seat) -> dict[str, tuple[str, str]]:
    return {"职务": ("", f"{unit_label(seat.unit)}{seat.kind.label}")}


def _seat_outcome(seat: Seat, seats: Sequence[Seat], change: CommitteeChange, began_on: date) -> RowOutcome:
    is_new = (seat.kind, seat.member) in change.begun
    since_text = day(began_on) if is_new else "连任"
    officers = (other.member for other in seats if other.kind is not PostKind.COMMITTEE_MEMBER)
    if seat.kind is PostKind.COMMITTEE_MEMBER and seat.member in officers:
        since_text = "已有别的职务，不另登记"
    changes = _title_line(seat) | {"任职日期": ("", since_text)} | seat.lines
    action = Action.NEW if is_new else Action.UPDATE
    return RowOutcome(action, seat.member.name, seat.row, changes=changes, plan={"election": None})


def _unit_lines(leavers: Sequence[str], began_on: date, due_on: date | None) -> dict[str, tuple[str, str]]:
    """Return the lines of the preview about the whole unit: its new term, and who leaves."""
    lines = {"新一届": ("", f"{day(began_on)}至{day(due_on)}")} if due_on else {}
    if names := "、".join(leavers):
        lines["不再担任"] = ("", f"{names}，任职到{day(eve(began_on))}")
    return lines


def _plan(seats: Sequence[Seat], change: CommitteeChange, began_on: date, due_on: date | None) -> dict[str, Any]:
    """Return the plan that `election_writes` carries out. Without "due_on", the unit has its term already."""
    left_posts = (post for post in change.ended if not any(seat.confirms(post) for seat in seats))
    return {
        "unit_id": seats[0].unit.id,
        "began_on": began_on.isoformat(),
        "due_on": due_on and due_on.isoformat(),
        "basis": next(filter(None, (seat.row.text("basis") for seat in seats)), ""),
        "ended": [post.id for post in change.ended],
        "leavers": [post.kind.label + post.member.name for post in left_posts],
        "begun": [[kind.value, member.id] for kind, member in change.begun],
    }
