"""Rows of a pasted 接龙, and how 核对接龙 lists them: first the open ones, then the others in one summary."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from xiqiao.calendar.chains.lines import ChainLine
from xiqiao.calendar.models import Event, Reply, ReplyKind
from xiqiao.calendar.replies.whereabouts import away_ids_on
from xiqiao.members.models import Member
from xiqiao.members.register.typed_names import names_of


@dataclass(frozen=True)
class ChainRow:
    """Line of the 接龙 with the people whom it may mean, and what is chosen for it."""

    line: ChainLine
    people: Sequence[Member]
    member: Member | None
    answer: ReplyKind | None
    #: Whether the button 其余都参加 sets this row.
    is_rest: bool = False
    #: Whether the clerk chose 不登记.
    is_skipped: bool = False


def chosen_answers(rows: Sequence[ChainRow]) -> dict[Member, tuple[ReplyKind, str]]:
    """Return the answer and the reason of each member. Of several lines, the last counts."""
    return {row.member: (row.answer, row.line.reason) for row in rows if row.member and row.answer}


def open_rows(rows: Sequence[ChainRow]) -> list[ChainRow]:
    """Return the rows that enter nothing, except those of people for whom another row is chosen."""
    chosen = chosen_answers(rows)
    return [row for row in rows if not row.line.is_remark and row.member not in chosen]


class ShownChoice(NamedTuple):
    value: str
    label: str
    is_chosen: bool


class ShownLine(NamedTuple):
    #: Position in the 接龙, which is part of the names of its fields.
    number: int
    label: str
    quotation: str
    #: Id of the only member whom the line can mean. Without one, the clerk chooses among `people`.
    member_id: int | None
    people: list[ShownChoice]
    answers: list[ShownChoice]
    is_asked: bool


class ChainCheck:
    """Contents of the page. `stored` has the present replies by member id."""

    def __init__(
        self, event: Event, rows: Sequence[ChainRow], people: Sequence[Member], stored: Mapping[int, Reply]
    ) -> None:
        self._stored = stored
        self._names = dict(zip(people, names_of(people).splitlines(), strict=True))
        self._away_ids = away_ids_on(event.day)
        self._kinds = [kind for kind in ReplyKind if event.online or kind is not ReplyKind.ONLINE]
        chosen = {member: answer for member, (answer, _) in chosen_answers(rows).items()}
        self.open_lines = list[ShownLine]()
        self.understood_lines = list[ShownLine]()
        for number, row in enumerate(rows):
            if not row.line.is_remark:
                is_open = row.member not in chosen
                (self.open_lines if is_open else self.understood_lines).append(self._line(number, row, is_open=is_open))
        self.remarks = "\n".join(row.line.text for row in rows if row.line.is_remark)
        self.rest_count = len({row.member for row in rows if row.is_rest})
        self.asked_count = sum(line.is_asked for line in self.open_lines)
        #: Names of the members with each answer, by its label.
        self.names_by_answer = {
            kind.label: [self._names[member] for member, answer in chosen.items() if answer is kind]
            for kind in ReplyKind
            if kind in chosen.values()
        }
        #: A sentence for each stored reply that is replaced.
        self.changes = [
            f"{self._names[member]}由{reply.label}改为{answer.label}"
            for member, answer in chosen.items()
            if (reply := stored.get(member.id)) and reply.kind is not answer
        ]

    def _line(self, number: int, row: ChainRow, *, is_open: bool) -> ShownLine:
        only = row.people[0] if len(row.line.member_ids) == 1 else None
        if only:
            label, note = self._names[only], self._note(only)
        elif row.line.member_ids:
            label, note = "有同名的", ""
        else:
            label, note = "没有认出", "（名册里没有这个名字）" if row.people else "（名册里没有这个名字，不登记）"
        people = [
            ShownChoice(str(each.id), self._names[each] + self._note(each), each is row.member) for each in row.people
        ]
        answers = [ShownChoice(kind.value, kind.label, kind is row.answer) for kind in self._kinds]
        answers.append(ShownChoice("", "不登记", row.is_skipped))
        is_asked = is_open and bool(people) and not row.is_skipped
        return ShownLine(number, label, row.line.text + note, only.id if only else None, people, answers, is_asked)

    def _note(self, member: Member) -> str:
        """Say how the member has replied so far, and whether she is away."""
        away = "（外出）" if member.id in self._away_ids else ""
        if reply := self._stored.get(member.id):
            return f"（{f'{reply.entered_by}已代' if reply.entered_by else '本人已'}回复{reply.label}）{away}"
        return away
