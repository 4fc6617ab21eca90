"""Match the rows of a list of 职务 with members, units and present posts."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from xiqiao.core.dates import PartialDate, eve
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.text.lists import grouped_rows
from xiqiao.imports.cells import dates as date_cells
from xiqiao.imports.importers import (
    DOUBT,
    Action,
    RowOutcome,
    conflict,
)
from xiqiao.imports.tables.rows import Row
from xiqiao.members.importing.elections import SINCE_QUESTION, BadRow, Elections, Seat
from xiqiao.members.importing.matches import IS_OTHER, IS_SAME
from xiqiao.members.importing.people import (
    PeopleRegister,
    is_group,
    is_member_of,
    may_be_renamed,
)
from xiqiao.members.importing.post_levels import is_branch_level_above_branches, unit_at_level
from xiqiao.members.models import COMMITTEE, Member, Post, PostKind
from xiqiao.members.posts.actions import SINGLE, post_kinds_for, why_not_elected
from xiqiao.members.posts.holders import WHOLE_POSTS
from xiqiao.organisation.higher_column import find_row_unit
from xiqiao.organisation.models import BRANCH_FORMS, Unit, path_order
from xiqiao.organisation.queries import unit_label, village_of
from xiqiao.organisation.terms import latest_terms
from xiqiao.organisation.town_names import town_wording
from xiqiao.organisation.unit_names import form_meant

_UNKNOWN_MEMBER = "名册里没有这个党员，请先导入党员。改过姓名的，请先在党员页面点“修改资料”。"


class PostRegister(PeopleRegister):
    """Index of posts, to find the predecessor of each row.

    A row adds its post to `posts`, so that a later row of the same list cannot take it again.
    """

    def __init__(self, today: date) -> None:
        super().__init__(today)
        posts = db.session.scalars(WHOLE_POSTS.order_by(Post.since, Post.id))
        self.posts = grouped_rows(((post.unit_id, post.kind), post) for post in posts)
        self.terms = latest_terms()
        #: Rows that name a member and a post on a committee, by the `id()` of the row.
        self._seats: dict[int, Seat] = {}
        #: Unit of a row's post if it is not the row's own, by sheet, number and name. None if it is unclear.
        self._higher_units: dict[tuple[str, int, str], Unit | None] = {}
        self._by_branch = grouped_rows((member.branch, member) for member in self.members if member.branch)

    def outcomes(self, rows: Sequence[Row]) -> list[RowOutcome]:
        """Return the outcomes as 增补, unless the list may be a 换届: then they follow the user's answer."""
        outcomes = list(super().outcomes(rows))
        bad_rows = [self._bad_row(row) for row in rows if self._lacks_seat(row)]
        seated = {seat.member for seat in self._seats.values()}
        # A title such as 村主任 means no seat if it is a non-member's, or stands beside a post on a committee.
        bad_rows = [bad for bad in bad_rows if not bad.row.is_skipped or (bad.people and seated.isdisjoint(bad.people))]
        return Elections(self._seats, bad_rows, self.terms).outcomes(outcomes)

    def _lacks_seat(self, row: Row) -> bool:
        is_group_leader = row.values.get("post") == PostKind.GROUP_LEADER.value
        return id(row) not in self._seats and not (row.is_left_out or is_group_leader)

    def _bad_row(self, row: Row) -> BadRow:
        """Return the units whose committee a faulty row may belong to. Without a unit, they are its person's."""
        unit = find_row_unit(row, self.units).unit if row.values.get("unit") else None
        people = self.namesakes(row)
        if unit:
            return BadRow(row, {unit.id, (unit_at_level(row.text("level"), unit, self.units) or unit).id}, people)
        paths = (member.branch.path for member in people if member.branch)
        return BadRow(row, {unit_id for path in paths for unit_id in path_order(path)}, people)

    def outcome_at(self, unit: Unit, row: Row) -> RowOutcome:
        kind = PostKind(str(row.values["post"]))
        level = row.text("level")
        post_unit = unit_at_level(level, unit, self.units)
        row_key = row.sheet, row.number, row.title
        if post_unit is not unit:
            self._higher_units[row_key] = post_unit
        if post_unit is None and form_meant(level) == BRANCH_FORMS:
            other = self.units.find(level, below=village_of(unit)).unit
            owner = other.short_name if other else f"“{level}”"
            reason = f"职务是{owner}的{kind.label}，这一行的单位却是{unit.short_name}。"
            return conflict(row, f"{reason}是{unit.short_name}的，请只写“{kind.label}”。")
        if post_unit is None:
            reason = f"不清楚“{level}{kind.label}”是哪个单位的：{unit.short_name}和它的上级都对不上。"
            advice = town_wording(f"是镇党委的，请写成“镇党委{kind.label}”；其他的，请核对单位和它的组织形式。")
            return conflict(row, reason + advice)
        if not level and kind is not PostKind.GROUP_LEADER and row_key in self._higher_units:
            return self._outcome_at_chosen_level(row, kind, higher=self._higher_units[row_key], row_unit=unit)
        return self._outcome_of_kind(row, post_unit, kind, row_unit=unit)

    def _outcome_at_chosen_level(self, row: Row, kind: PostKind, *, higher: Unit | None, row_unit: Unit) -> RowOutcome:
        """Return the outcome of a post at `higher` or `row_unit`, as the user chose; until then, a conflict that asks.

        In 党委委员、组织委员, the second post may belong to either. The answer is stored under the question's words.
        If `higher` is None, the conflict asks nothing.
        """
        question = f"{row_unit.short_name}的{row.title}是哪个单位的{kind.label}？"
        choices = {unit.name: unit for unit in (higher, row_unit)} if higher else {}
        if unit := choices.get(row.answers.get(question, "")):
            return self._outcome_of_kind(row, unit, kind, row_unit=row_unit)
        reason = f"不清楚“{kind.label}”是哪一级的，请在前面写上“支部”“总支”或“党委”。"
        return conflict(row, reason, {question: [*choices]} if choices else None)

    def _outcome_of_kind(self, row: Row, unit: Unit, kind: PostKind, *, row_unit: Unit) -> RowOutcome:
        """Find the row's member, and return the outcome for their post at `unit`, or at its 党小组 for a 组长.

        It is a conflict if the unit has no such post, or member or group is unclear. `row_unit` tells namesakes apart.
        """
        # A list names the branch of a 党小组组长, so the group is still to be found.
        leads_group = kind is PostKind.GROUP_LEADER and unit.is_branch
        if not leads_group and kind not in post_kinds_for(unit):
            return conflict(row, f"{unit.short_name}没有“{kind.label}”这个职务。")
        people = self.people_of(row, row_unit)
        likely_member = None if people else self._likely_member(row, row_unit)
        if likely_member:
            question = f"{row.title}和系统里的{likely_member.display_name}是同一个人吗？"  # stored with its answer
            if question not in row.answers:
                reason = f"系统里没有这个姓名，相近的有{likely_member.name}，请说明。"
                return conflict(row, reason, {question: [IS_SAME, IS_OTHER]})
            people = [likely_member] if row.answers[question] == IS_SAME else []
        if len(people) != 1:
            sentence = f"有 {len(people)} 个叫这个名字的党员，请补上出生年月。"
            return conflict(row, sentence if people else _UNKNOWN_MEMBER)
        group = self._group(row, unit, people[0]) if leads_group else unit
        if group is None:
            return conflict(row, "不清楚是哪个党小组的组长，请核对“党小组”一列。")
        if kind in COMMITTEE:
            self._seats[id(row)] = Seat(row, unit, kind, people[0], self._lines_to_check(row, unit, people[0]))
        outcome = self._post_outcome(row, group, kind=kind, member=people[0])
        return replace(outcome, target_id=likely_member.id) if likely_member else outcome

    def _likely_member(self, row: Row, unit: Unit) -> Member | None:
        """Return the member of the unit who has nearly the row's name, or its phone; None unless exactly one fits."""
        members = (member for branch, members in self._by_branch.items() if unit.contains(branch) for member in members)
        likely_members = [member for member in members if may_be_renamed(member, row)]
        return likely_members[0] if len(likely_members) == 1 else None

    def _group(self, row: Row, branch: Unit, leader: Member) -> Unit | None:
        """Return the leader's 党小组: the row's, else their own, else the branch's only one; None if unclear."""
        if name := row.text("group"):
            return self.units.find(name, is_group, below=branch).unit
        groups = [unit for unit in self.units.by_id.values() if is_group(unit) and branch.contains(unit)]
        candidates = [unit for unit in groups if unit.id == leader.group_id] or groups
        return candidates[0] if len(candidates) == 1 else None

    def _post_outcome(self, row: Row, unit: Unit, kind: PostKind, member: Member) -> RowOutcome:
        """Return `Action.NEW` for the member's post, SAME if they hold it, or a conflict if its start is invalid.

        A post with only one holder replaces the present one. A new post is also added to `self.posts`, so that later
        rows see it.
        """
        title = self._post_title(unit, kind)
        posts = self.posts[unit.id, kind]
        if any(post.member_id == member.id and post.until is None for post in posts):
            return RowOutcome(Action.SAME, member.name, row, target_id=member.id, changes={"职务": ("", title)})
        since = self._first_day(row, unit)
        if since is None:
            return conflict(row, "没有填任职日期。", {SINCE_QUESTION: []})
        if since > self.today:
            return conflict(row, "任职日期在今天以后，请到那一天再登记。")
        if why_not := why_not_elected(member, unit, since):
            return conflict(row, why_not)
        conflicting = self._posts_in_the_way(unit, kind, member, since)
        predecessor = conflicting[0] if conflicting else None
        # A row replaces one holder at most.
        if predecessor and (len(conflicting) > 1 or not _can_replace(predecessor, since)):
            return conflict(row, f"{predecessor.member.name}在这段时间任{kind.label}，请先登记免职，或核对任职日期。")
        changes = {"职务": ("", title), "任职日期": ("", day(since)), **self._lines_to_check(row, unit, member)}
        if predecessor:
            posts.remove(predecessor)
            changes["接替"] = ("", f"{predecessor.member.name}，任职到{day(eve(since))}")
        posts.append(Post(member_id=member.id, member=member, since=since))
        plan = {
            **row.values,
            "since": since.isoformat(),
            "unit_id": unit.id,
            "member_id": member.id,
            "replaces": predecessor and predecessor.id,
        }
        return RowOutcome(Action.NEW, member.name, row, changes=changes, plan=plan)

    def _roll_unit(self, unit: Unit) -> Unit:
        """Return the branch of a 党小组, and any other unit itself."""
        return self.units.by_id[unit.parent_id or 0] if is_group(unit) else unit

    def _post_title(self, unit: Unit, kind: PostKind) -> str:
        if is_group(unit):  # 东一第一党小组组长
            return f"{self._roll_unit(unit).short_name}{unit.short_name}{kind.label.removeprefix('党小组')}"
        return f"{unit_label(unit)}{kind.label}"

    def _first_day(self, row: Row, unit: Unit) -> date | None:
        """Return the start in the row, else that of the unit's term, else the user's answer; None without any."""
        term = self.terms.get(unit.id)
        since = (
            row.values.get("since") or (term and term.began_on) or date_cells.first_day(row.answers.get(SINCE_QUESTION))
        )
        return PartialDate.parse(str(since)).first if since else None

    def _posts_in_the_way(self, unit: Unit, kind: PostKind, member: Member, since: date) -> list[Post]:
        """Return the posts that overlap the new one: the member's own, or anybody's if the post has only one holder."""
        overlapping = [post for post in self.posts[unit.id, kind] if post.until is None or post.until >= since]
        return [post for post in overlapping if kind in SINGLE or post.member_id == member.id]

    def _lines_to_check(self, row: Row, unit: Unit, member: Member) -> dict[str, tuple[str, str]]:
        """Return the lines of the preview by which the user can notice a wrong person or a wrong unit."""
        roll_unit = self._roll_unit(unit)
        own_branch = unit_label(member.branch) if member.branch else "别处"
        lines = {}
        if roll_unit.parent_id is None:  # a post of the town may go to anybody of that name
            lines["所在支部"] = ("", own_branch)
        if not is_member_of(member, roll_unit):
            where = f"组织关系不在这个{'支部' if roll_unit.is_branch else '单位'}，在{own_branch}，请核对。"
            lines[DOUBT] = ("", f"{where}只是同名的，请从表里删去这一行再传。")
        elif is_branch_level_above_branches(row.text("level"), unit):
            lines[DOUBT] = ("", f"表里写的是支部的职务，{unit.short_name}却是{unit.form.label}，请核对。")
        return lines


def _can_replace(holder: Post, since: date) -> bool:
    """Return whether the import may end this post: it is stored, has no end yet, and began before `since`.

    A post without an id comes from an earlier row of the same list.
    """
    return holder.id is not None and holder.until is None and holder.since < since
