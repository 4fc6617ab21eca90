"""The list of an event: one row for each member, with the reply and then the arrival."""

from dataclasses import dataclass, field

from xiqiao.calendar.models import Event
from xiqiao.calendar.replies.actions import ReplySummary, summary_of
from xiqiao.calendar.replies.participants import (
    guest_branches,
    listed_people,
    namesake_notes,
    people_on_own_lists,
    people_who_came,
)
from xiqiao.members.models import Member


@dataclass(frozen=True)
class AttendanceList:
    """People on the signed-in person's list, with their answers."""

    #: Those who are expected or have a place, followed by others who came.
    people: list[Member]
    expected_count: int
    replies: ReplySummary
    arrived_ids: set[int]
    is_asked: bool
    #: Name of the branch, by member id, for guests at a joint event. Their own clerk ticks them.
    guests: dict[int, str] = field(default_factory=dict)

    @property
    def on_leave_ids(self) -> set[int]:
        """Return the ids of those who asked for leave and did not come after all."""
        return {row.member_id for row in self.replies.excused} - self.arrived_ids

    @property
    def by_name_ids(self) -> set[int]:
        """Return the ids of those whom 全选 leaves out."""
        return self.on_leave_ids | set(self.guests)

    def rows(self, *, is_brief: bool) -> list[tuple[int, str, str]]:
        """Return id, name and state of each person. A brief row does not say who entered the reply."""
        notes = namesake_notes(self.people)
        texts = self._reply_texts(is_brief=is_brief) if self.is_asked else {}
        rows = []
        for member in self.people:
            arrival = "已到" if member.id in self.arrived_ids else ""
            parts = (self.guests.get(member.id), notes.get(member.id), texts.get(member.id), arrival)
            rows.append((member.id, member.name, "，".join(filter(None, parts))))
        return rows

    def _reply_texts(self, *, is_brief: bool) -> dict[int, str]:
        texts = {member.id: "未回复" for member in self.replies.silent}
        texts |= {key: f"改期前回复{row.answer.label}" for key, row in self.replies.earlier.items()}
        for row in (*self.replies.attending, *self.replies.excused):
            entered_by = f"{row.entered_by}代回复" if row.entered_by and not is_brief else ""
            details = "，".join(filter(None, (row.reason, entered_by)))
            texts[row.member_id] = row.answer.label + (f"（{details}）" if details else "")
        return texts


def own_attendance_list(event: Event) -> AttendanceList:
    expected = people_on_own_lists(listed_people(event), event)
    arrived = people_on_own_lists(people_who_came(event), event)
    branches = guest_branches(event)
    expected.sort(key=lambda member: branches.get(member.id, ""))
    people = list(dict.fromkeys([*expected, *arrived]))
    return AttendanceList(
        people=people,
        expected_count=len(expected),
        replies=summary_of(event, expected),
        arrived_ids={member.id for member in arrived},
        is_asked=event.asks_for_reply,
        guests={member.id: branches[member.id] for member in people if member.id in branches},
    )
