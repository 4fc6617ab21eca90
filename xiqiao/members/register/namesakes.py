"""Names that tell namesakes apart: by month of birth, or by branch where that is equal. Others keep their names."""

from collections import Counter
from collections.abc import Collection, Iterable

from sqlalchemy import select

from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import distinct_labels


def distinct_names(members: Iterable[Member], *, shows_month: bool = True) -> dict[int, str]:
    """Return the names by id, so that they differ among these members. `age_notes` can stand in for the month."""
    names: dict[int, str] = {}
    for namesakes in grouped_rows((member.name_key, member) for member in set(members)).values():
        names |= (
            _told_apart(namesakes, shows_month=shows_month) if namesakes[1:] else {namesakes[0].id: namesakes[0].name}
        )
    return names


def _told_apart(namesakes: list[Member], *, shows_month: bool) -> dict[int, str]:
    notes = {member.id: f"{member.birth.iso[:7]}生" for member in namesakes if member.birth}
    notes = notes if shows_month else age_notes(namesakes)
    counts = Counter(notes.get(member.id) for member in namesakes)
    alike = [member for member in namesakes if counts[notes.get(member.id)] > 1]
    branch_ids = {member.branch_id for member in alike if member.branch_id}
    if len(branch_ids) > 1:
        labels = distinct_labels([db.session.get_one(Unit, branch_id) for branch_id in branch_ids])
        notes |= {member.id: labels[member.branch_id] for member in alike if member.branch_id}
    return {
        member.id: f"{member.name}（{notes[member.id]}）" if member.id in notes else member.name for member in namesakes
    }


def names_in_town(members: Collection[Member]) -> dict[int, str]:
    """Return `distinct_names` among all members, for pages that may show only one of two namesakes."""
    name_keys = {member.name_key for member in members}
    return distinct_names(db.session.scalars(select(Member).where(Member.name_key.in_(name_keys))))


def distinct_name(member: Member) -> str:
    return names_in_town([member])[member.id]


def age_notes(people: Iterable[Member]) -> dict[int, str]:
    """Tell namesakes apart by their order of age, for readers who may not see a month of birth.

    Return the notes by id. Namesakes get none unless their months of birth are known and differ.
    """
    notes: dict[int, str] = {}
    for namesakes in grouped_rows((member.name, member) for member in people).values():
        ids_by_birth = {member.birth.iso: member.id for member in namesakes if member.birth}
        if len(ids_by_birth) == len(namesakes) > 1:
            for rank, birth in enumerate(sorted(ids_by_birth)):
                notes[ids_by_birth[birth]] = ("年长", "年轻")[rank] if len(namesakes) == 2 else f"年龄第{rank + 1}"
    return notes
