"""Match rows of lists with members: by branch, name and month of birth, never by a guess.

See docs/rules.md#member-data.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from functools import lru_cache
from itertools import zip_longest
from operator import attrgetter
from typing import Any

import sqlalchemy
from sqlalchemy import Select, select
from sqlalchemy.orm import joinedload

from xiqiao.audit.record import Changes
from xiqiao.core.characters import unspaced
from xiqiao.core.dates import PartialDate, later
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.phones import masked_phone
from xiqiao.imports import cells
from xiqiao.imports.importers import Action, RowOutcome, conflict
from xiqiao.imports.names import is_called, name_alone, remove_remarks
from xiqiao.imports.rows import Row
from xiqiao.imports.sentences import LEFT_OUT_SENTENCES, FindingKind
from xiqiao.members.facts import contradictions
from xiqiao.members.import_rows import facts_planned
from xiqiao.members.models import PRESENT, Fact, Member, Sex
from xiqiao.members.party_age import joining_warnings, party_age_start, period_of, probation_ends
from xiqiao.members.settings import OF_AGE
from xiqiao.organisation.list_importer import Register
from xiqiao.organisation.models import Unit, UnitForm, UnitKind
from xiqiao.organisation.unit_names import FoundUnits

#: One function for all rows, since `UnitFinder` caches results by it.
IS_BRANCH = attrgetter("is_branch")
#: Labels of the values that are compared, by their keys in a row.
DATES = {"birth": "出生年月", "joined": "入党日期", "confirmed": "转正日期"}
COMPARED = {"sex": "性别", **DATES, "phone": "手机", "group": "党小组"}

KnownMember = sqlalchemy.Row[Any]
#: Columns of a member that are compared with a roster.
ROSTER_COLUMNS = (
    "id", "name", "birth", "sex", "phone", "standing", "branch_id", "group_id", "joined", "confirmed", "version",
)  # fmt: skip
#: Question about full members without a date of 转正, which most rosters have. It is asked once for the whole roster.
WHEN_CONFIRMED = "入党已满一年、表里没有转正日期的人，转正日期怎么算？"
A_YEAR_LATER = "按入党满一年算，只记年月"
NOT_YET_IN = "先不收这些人"
#: Added to the basis of a 转正 whose date was estimated.
ESTIMATED = "转正按入党满一年算"
#: Question about groups that the branches of a roster do not have.
FOUND_GROUPS = "名册里有还没有设立的党小组，要一起设立吗？"
FOUND = "设立"
LEAVE_OUT = "不设立，先不编组"
#: Answers to whether a row means a member who differs in one thing. A name is corrected on the member's page alone.
IS_SAME = "是同一个人"
IS_OTHER = "是另一个人"
NO_BRANCH_GIVEN = "没有写是哪个支部，请补上。"


def known_members() -> Select[Any]:
    """Select all members, with the columns that are compared with a roster."""
    return select(*(getattr(Member, name) for name in ROSTER_COLUMNS)).order_by(Member.id)


def known_facts() -> Select[Any]:
    """Select the present facts of all members, with which an import has to agree."""
    columns: list[Any] = [Fact.id, Fact.member_id, Fact.kind, Fact.unit_id, Fact.since, Fact.until, Fact.is_rough]
    return select(*columns).where(Fact.superseded_at.is_(None)).order_by(Fact.id)


class PeopleRegister(Register):
    """Base for lists that name members, such as those of posts and accounts."""

    def __init__(self, today: date) -> None:
        super().__init__(today)
        self.members = self.load_members()
        self.by_name = grouped_rows((name_alone(member.name), member) for member in self.members)

    def load_members(self) -> Sequence[Any]:
        members = select(Member).where(Member.standing.in_(PRESENT)).options(joinedload(Member.branch))
        return db.session.scalars(members.order_by(Member.id)).all()

    def namesakes(self, row: Row) -> list[Any]:
        """Return the members with the name of the row whose month of birth may be the same."""
        name = str(row.values.get("name") or "")
        birth = _date_of(row, "birth")
        members = [member for member in self.by_name[name_alone(name)] if is_called(member.name, name)]
        return [member for member in members if may_be_same_month(member.birth, birth)]

    def people_of(self, row: Row, unit: Unit) -> list[Member]:
        """Return the members whom a row may mean. The unit and then the phone decide between namesakes."""
        phone = row.values.get("phone")
        members = self.namesakes(row)
        members = [member for member in members if is_member_of(member, unit)] or members
        return [member for member in members if phone and member.phone == phone] or members


def is_member_of(member: Member, unit: Unit) -> bool:
    return member.group_id == unit.id or (member.branch is not None and unit.contains(member.branch))


class Roster(PeopleRegister):
    """The present register, and the members that the rows of a workbook matched so far."""

    def __init__(self, rows: Sequence[Row], day: date, today: date) -> None:
        super().__init__(today)
        self.day = day
        #: Sheets with a column for the branch; for their rows the name of the sheet is no branch.
        self.sheets_with_branches = {row.sheet for row in rows if row.values.get("branch") is not None}
        remove_remarks(rows, lambda row: self._branch(row).units)
        present_members = (member for member in self.members if member.standing in PRESENT)
        self.present_by_branch: dict[int, list[KnownMember]] = grouped_rows(
            (member.branch_id, member) for member in present_members
        )
        #: Branches that the rows name.
        self.branch_ids: set[int] = set()
        #: Ids of members who are not reported as missing.
        self.matched: set[int] = set()
        #: Ids of members to whom an earlier row belongs.
        self.taken: set[int] = set()
        #: Names and months of birth in earlier rows.
        self.earlier_names: set[tuple[str, str]] = set()
        self.all_names = {_name_and_birth(row) for row in rows}
        #: Places and names with a month of birth. The same name without one is ambiguous.
        self.names_with_birth = {_place_and_name(row) for row in rows if row.values.get("birth")}

    def load_members(self) -> Sequence[KnownMember]:
        return db.session.execute(known_members()).all()

    def outcome(self, row: Row) -> RowOutcome:
        """Return the outcome of a row. It depends on the rows before, so call it in the order of the workbook."""
        match = self._branch(row)
        branch = match.unit
        if branch is None:
            if not match.answer_key:
                return conflict(row, NO_BRANCH_GIVEN)
            return conflict(row, match.why_not("支部"), match.asks)
        self.branch_ids.add(branch.id)
        if _date_of(row, "birth") is None and _place_and_name(row) in self.names_with_birth:
            return conflict(row, "名册里这个支部还有同名的人，分不清是谁，请补上出生年月。")
        for key, label in DATES.items():
            value = _date_of(row, key)
            if value is not None and value.first > self.today:
                return conflict(row, f"{label}在今天以后，请核对。")
        if _name_and_birth(row) in self.earlier_names:
            return conflict(row, "名册里这个人出现了两次，只看前面的一行。")
        self.earlier_names.add(_name_and_birth(row))
        group, asks = self._group(row, branch)
        outcome = self._match(row, branch, group)
        return replace(outcome, asks=asks) if asks else outcome

    def _group(self, row: Row, branch: Unit) -> tuple[Unit | None, dict[str, list[str]]]:
        """Return the group of a row, and the question whether to found it. An unknown group does not refuse the row."""
        name = str(row.values.get("group") or "")
        if not name:
            return None, {}
        match = self.units.find(name, is_group, below=branch)
        if match.units:
            return match.unit, {}
        if FOUND_GROUPS not in row.answers:
            return None, {FOUND_GROUPS: [FOUND, LEAVE_OUT]}
        return self._to_be_founded(name, branch) if row.answers[FOUND_GROUPS] == FOUND else None, {}

    def _to_be_founded(self, name: str, branch: Unit) -> Unit:
        """Return a new group with a negative id, which `RosterWriting` replaces when it writes the roster."""
        temporary_id = min(0, *self.units.by_id) - 1
        group = Unit(id=temporary_id, parent_id=branch.id, path=f"{branch.path}{temporary_id}/", is_functional=False)
        group.kind = UnitKind.PARTY_GROUP
        group.form = UnitForm.GROUP
        group.name = f"{branch.name.removesuffix('委员会')}{name}"
        group.short_name = name
        self.units.add(group)
        return group

    def _branch(self, row: Row) -> FoundUnits:
        """Return the branch of a row: by its cell, or by title, sheet or file if the list has no such column."""
        if name := str(row.values.get("branch") or ""):
            return self.units.find_for_row(row, name, IS_BRANCH)
        return FoundUnits("", ()) if row.sheet in self.sheets_with_branches else self.units.find_owner(row, IS_BRANCH)

    def pass_over(self, row: Row) -> None:
        """Note the person of a row with errors, so that they are not reported as missing, and ask for its branch.

        If the row says that somebody left, its target is that member.
        """
        match = self._branch(row)
        branch_ids = {branch.id for branch in match.units}
        self.branch_ids |= branch_ids
        if row.is_asked and match.answer_key and not match.unit:  # all open questions of a row are asked at once
            row.asks |= match.asks
        self.matched.update(member.id for member in self.by_name[name_alone(row.values.get("name"))])
        if any(finding.kind in LEFT_OUT_SENTENCES for finding in row.findings):
            targets = [member.id for member in self.namesakes(row) if member.branch_id in branch_ids]
            row.target_id = targets[0] if len(targets) == 1 else None

    def complete(self, row: Row) -> None:
        """Do not ask for the sex of known members: the register has it."""
        if "sex" in row.missing and self.namesakes(row):
            row.values["sex"] = None
            row.asks.pop(row.missing["sex"], None)
            missing = FindingKind.MISSING, COMPARED["sex"]
            row.findings = [finding for finding in row.findings if (finding.kind, finding.label) != missing]

    def _match(self, row: Row, branch: Unit, group: Unit | None) -> RowOutcome:
        """Match a row with a member of its branch, with a member elsewhere, or with a likely one of the branch."""
        namesakes = self.namesakes(row)
        name = str(row.values["name"])
        in_branch = [member for member in namesakes if member.branch_id == branch.id and member.standing in PRESENT]
        in_branch = [member for member in in_branch if unspaced(member.name) == unspaced(name)] or in_branch
        has_exact_match = _date_of(row, "birth") is not None and any(member.birth for member in namesakes)
        if len(in_branch) > 1 or (in_branch and in_branch[0].birth is None and has_exact_match):
            return conflict(row, "系统里有几个同名的人，分不清是哪一个，请核对出生年月。")
        if in_branch:
            return self._match_once(row, branch, group, in_branch[0])
        if namesakes:
            return self._conflict_elsewhere(row, namesakes[0])
        likely_member = self._find_likely_member(row, branch)
        if likely_member is None:
            return self._compare(row, branch, group, member=None)
        stored_person = f"{likely_member.name}（{likely_member.birth}出生，{likely_member.joined}入党）"
        question = f"{name}（{_date_of(row, 'birth')}出生）和系统里的{stored_person}是同一个人吗？"
        answer = row.answers.get(question)
        if answer == IS_OTHER:
            return self._compare(row, branch, group, member=None)
        if answer == IS_SAME:
            return self._match_once(row, branch, group, likely_member)
        self.matched.add(likely_member.id)
        return conflict(row, "系统里有一个人和这一行只差一处，请说明。", {question: [IS_SAME, IS_OTHER]})

    def _conflict_elsewhere(self, row: Row, member: KnownMember) -> RowOutcome:
        """Return the conflict for a member of another branch, or one who left."""
        self.matched.add(member.id)
        branch = self.units.by_id.get(member.branch_id or 0)
        place = f"在{branch.name}" if branch and member.standing in PRESENT else member.standing.label
        return conflict(row, f"系统里这个人{place}。转过来了的，请办理转接；是另一个人的，请补上出生年月。")

    def _find_likely_member(self, row: Row, branch: Unit) -> KnownMember | None:
        """Find a member of the branch who may be meant and whom no other row names."""
        for member in self.present_by_branch[branch.id]:
            name_and_birth = (unspaced(member.name), member.birth.iso[:7] if member.birth else "")
            is_named = member.id in self.matched or name_and_birth in self.all_names
            if not is_named and _is_likely(member, row):
                return member
        return None

    def _match_once(self, row: Row, branch: Unit, group: Unit | None, member: KnownMember) -> RowOutcome:
        """Return the outcome for a member of this branch, whom no other row may take."""
        self.matched.add(member.id)
        if member.id in self.taken:
            return conflict(row, "前面已有一行对上系统里的这个人，分不清是哪一行，请核对出生年月。")
        self.taken.add(member.id)
        return self._compare(row, branch, group, member=member)

    def _compare(self, row: Row, branch: Unit, group: Unit | None, *, member: KnownMember | None) -> RowOutcome:
        """Return the outcome with the changes of a known member, or with all values of a new one."""
        is_new = member is None
        old = _present_values(member)
        values = {**row.values, **_new_dates(row, old), "group": group.id if group else None}
        joined = parse_date(values["joined"] or old["joined"])
        confirmed = parse_date(values["confirmed"] or old["confirmed"])
        may_estimate = not confirmed and (is_new or row.values.get("standing") == "full")
        estimate = _estimated_confirmation(row, joined, self.day) if may_estimate else None
        if estimate:
            confirmed = estimate
            values["confirmed"] = estimate.iso
        new = {key: values[key] for key in COMPARED if values.get(key) not in (None, "", old[key])}
        since = max(self.day, joined.first) if joined else self.day
        plan: dict[str, Any] = {"new": new, "since": since.isoformat()}
        plan |= _extras(row, group, estimate)
        if member:
            plan |= {"version": member.version, "old": {key: old[key] for key in ("sex", "birth", "phone")}}
        else:
            plan |= {"name": row.values["name"], "note": row.values.get("note") or "", "branch_id": branch.id}
            if fault := next(contradictions(facts_planned(plan), _date_of(row, "birth")), None):
                return conflict(row, fault.sentence)
        is_full = party_age_start(joined, confirmed) is not None
        if unclear := _standing_conflict(
            row, joined, is_full=is_full, is_new=is_new, is_estimated=estimate is not None
        ):
            return unclear
        changes = self._changes(old, new, is_new=is_new)
        if is_new:
            changes = {"支部": ("", branch.short_name), "类别": ("", "正式党员" if is_full else "预备党员")} | changes
            if plan["note"]:
                changes["备注"] = ("", plan["note"])
        if doubts := "".join(_doubts(row, group, confirmed, is_new=is_new)):
            changes["请核对"] = ("", doubts)
        if member is None:
            return RowOutcome(Action.NEW, row.title, row, changes=changes, plan=plan)
        if not new:
            return RowOutcome(Action.SAME, member.name, row, target_id=member.id, changes=changes)
        return RowOutcome(Action.UPDATE, member.name, row, target_id=member.id, changes=changes, plan=plan)

    def _changes(self, old: dict[str, Any], new: dict[str, Any], *, is_new: bool) -> Changes:
        """Return old and new values by label, as people read them. The old phone is masked."""
        old = old | {"phone": old["phone"] and masked_phone(old["phone"])}
        return {
            COMPARED[key]: ("" if is_new else self._value_text(key, old[key]), self._value_text(key, value))
            for key, value in new.items()
        }

    def _value_text(self, key: str, value: Any) -> str:
        if key == "group" and value in self.units.by_id:
            return f"{self.units.by_id[value].short_name}{'（一起设立）' if value < 0 else ''}"
        if key == "group" or value is None:
            return "无"
        return Sex(value).label if key == "sex" else str(value)

    def absent(self) -> Iterator[RowOutcome]:
        """Yield the members of the branches who are not in the workbook: listed, never removed."""
        for branch_id in self.branch_ids:
            for member in self.present_by_branch[branch_id]:
                if member.id not in self.matched:
                    changes = {"支部": ("", self.units.by_id[branch_id].short_name)}
                    yield RowOutcome(Action.ABSENT, member.name, target_id=member.id, changes=changes)


def _present_values(member: KnownMember | None) -> dict[str, Any]:
    """Return the values of a member as a roster has them; None for each if the member is new."""
    if member is None:
        return dict.fromkeys(COMPARED)
    dates = {key: getattr(member, key) for key in DATES}
    values = {key: value.iso if value else None for key, value in dates.items()}
    return values | {"sex": member.sex.value, "phone": member.phone, "group": member.group_id}


def _new_dates(row: Row, old: dict[str, Any]) -> dict[str, Any]:
    """Return the dates of a row. Those that are only the year or month of the stored date are None."""
    dates = {}
    for key in DATES:
        value = row.values.get(key) if _date_of(row, key) else None
        dates[key] = None if old[key] and value == old[key][:7] else value
    return dates


def _date_of(row: Row, key: str) -> PartialDate | None:
    return parse_date(row.values.get(key))


def _name_and_birth(row: Row) -> tuple[str, str]:
    birth = _date_of(row, "birth")
    return unspaced(str(row.values.get("name"))), birth.iso[:7] if birth else ""


def _place_and_name(row: Row) -> tuple[Any, ...]:
    return row.sheet, row.values.get("branch"), unspaced(str(row.values.get("name")))


def is_group(unit: Unit) -> bool:
    return unit.kind is UnitKind.PARTY_GROUP


def may_be_same_month(first: PartialDate | None, second: PartialDate | None) -> bool:
    """Return whether two dates have the same month, or one of them is unknown."""
    return first is None or second is None or first.iso[:7] == second.iso[:7]


def _is_likely(member: KnownMember, row: Row) -> bool:
    """Return whether a row may mean this member, with a mistake in the month of birth or in the name.

    A namesake has the same phone, or may have joined in the same month. Somebody with another name joined on the same
    day, may be born in the same month, and has the same phone or all characters of the name but one.
    """
    row_name = name_alone(row.values["name"])
    member_name = name_alone(member.name)
    joined = _date_of(row, "joined")
    has_phone = bool(member.phone and member.phone == row.values.get("phone"))
    if member_name == row_name:
        return has_phone or may_be_same_month(member.joined, joined)
    if joined != member.joined or not may_be_same_month(member.birth, _date_of(row, "birth")):
        return False
    return has_phone or sum(first != second for first, second in zip_longest(row_name, member_name)) == 1


def _extras(row: Row, group: Unit | None, estimate: PartialDate | None) -> dict[str, Any]:
    """Return the parts of a plan that few rows have: a group to be founded, and how 转正 was estimated."""
    extras: dict[str, Any] = {}
    if group and group.id < 0:
        names = {"name": group.name, "short_name": group.short_name}
        extras["founds"] = {"id": group.id, "below": group.parent_id, **names}
    if estimate:
        year = year_alone(row.values.get("joined"))
        extras["how_counted"] = f"，{year}年入党，{ESTIMATED}" if year else f"，{ESTIMATED}"
    return extras


def _standing_conflict(
    row: Row, joined: PartialDate | None, *, is_full: bool, is_new: bool, is_estimated: bool
) -> RowOutcome | None:
    """Return a conflict if it is not clear whether somebody is 正式 or 预备, on which votes depend; else None.

    `is_full`: by the dates. `is_estimated`: one of them is an estimate, which the person has to accept.
    """
    standing = row.values.get("standing")
    if standing == "probationary" and is_full:
        return conflict(row, "写着预备党员，但日期说明已经是正式党员，请核对。")
    is_accepted = not is_estimated or row.answers.get(WHEN_CONFIRMED) == A_YEAR_LATER
    # Without an estimate the 预备期 is not over yet, so a date of joining says enough.
    has_date = probation_ends(joined, extended_until=None) is not None
    is_clear = is_full or standing == "probationary" or (not standing and (has_date or not is_new))
    if is_accepted and is_clear:
        return None
    asks = {WHEN_CONFIRMED: [A_YEAR_LATER, NOT_YET_IN]} if is_estimated and WHEN_CONFIRMED not in row.answers else {}
    return conflict(row, "没有转正日期，请补上；是预备党员的，请写明。", asks)


def _estimated_confirmation(row: Row, joined: PartialDate | None, on: date) -> PartialDate | None:
    """Return the month in which 预备期 ended, for people who must be full members by now; None if it is not sure.

    If the roster has only the year, it is the first possible month.
    """
    if row.values.get("standing") == "probationary" or (joined and not period_of(joined).has_probation):
        return None
    if (year := year_alone(row.values.get("confirmed"))) and year <= on.year:
        return PartialDate(year, joined.month if joined and joined.year + 1 == year else 1)
    earliest_joined = joined
    latest_joined = joined
    if joined is None and (year := year_alone(row.values.get("joined"))):
        earliest_joined = PartialDate(year, 1)
        latest_joined = PartialDate(year, 12)
        if not period_of(earliest_joined).has_probation:
            return earliest_joined
    earliest_end = probation_ends(earliest_joined, extended_until=None)
    latest_end = probation_ends(latest_joined, extended_until=None)
    if earliest_end is None or latest_end is None or latest_end >= on:
        return None
    return PartialDate(earliest_end.year, earliest_end.month)


def year_alone(text: Any) -> int | None:
    """Return the year of a date of which no more is known."""
    return int(text) if isinstance(text, str) and cells.YEAR_ALONE.fullmatch(text) else None


def _doubts(row: Row, group: Unit | None, confirmed: PartialDate | None, *, is_new: bool) -> Iterator[str]:
    """Yield the doubts about a row that can be taken."""
    if (name := row.values.get("group")) and group is None:
        yield f"支部里没有党小组“{name}”，先不编组。"
    birth = _date_of(row, "birth")
    joined = _date_of(row, "joined")
    if birth and joined and joined.first < later(birth.first, years=OF_AGE):  # 党章第一条; mostly a year is wrong
        yield f"入党时不满 {OF_AGE} 岁，请核对出生年月和入党日期。"
    if is_new and not year_alone(row.values.get("joined")):  # `list_warnings` has one sentence for all these rows
        yield from joining_warnings(joined, confirmed)


@lru_cache(maxsize=20_000)  # thousands of rows share a few thousand days
def parse_date(text: Any) -> PartialDate | None:
    """Parse a date of a row; None without one, or for a year alone (`year_alone`)."""
    return PartialDate.parse(text) if isinstance(text, str) and text and not cells.YEAR_ALONE.fullmatch(text) else None
