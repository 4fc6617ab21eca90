"""民主测评: tallies of each member's sheets, and the grade that was then given.

Who gave which grade is never asked. 预备党员 take part and get no grade (docs/rules.md#reviews).
"""

import hashlib
from collections.abc import Iterable, Iterator
from fractions import Fraction

from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import Outdated, RuleBroken
from xiqiao.core.text import first_names
from xiqiao.meetings.attendance import Attendance
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.votes.models import TALLY_WORDS, Assessment, Grade
from xiqiao.meetings.votes.settings import EXCELLENT_SHARE
from xiqiao.members.rolls import RollStanding
from xiqiao.rulebook.queries import in_force

#: Key of the kind of meeting at which members are assessed.
REVIEW_KIND = "member_review"
#: Members of the branch. Guests neither give nor get a grade.
MEMBERS = (RollStanding.FULL, RollStanding.PROBATIONARY)


def members_to_grade(lines: Iterable[Attendance]) -> list[Attendance]:
    """Return people who get a grade: full members of this branch, also if they were absent."""
    return [line for line in lines if line.standing is RollStanding.FULL]


def probationary_members(lines: Iterable[Attendance]) -> list[Attendance]:
    """Return 预备党员, who get no grade."""
    return [line for line in lines if line.standing is RollStanding.PROBATIONARY]


def tallies_by_member(meeting: Meeting) -> list[tuple[Attendance, Assessment]]:
    """Return people who get a grade with their stored row, or an empty one."""
    rows = {row.member_id: row for row in meeting.assessments}
    return [(line, rows.get(line.member_id) or Assessment()) for line in members_to_grade(meeting.attendance)]


def count_raters(lines: Iterable[Attendance]) -> int:
    """Return how many sheets there can be for one member: 预备党员 fill them in too."""
    return sum(line.was_there for line in lines if line.standing in MEMBERS)


def refuse_tally(row: Assessment, sheets: int) -> None:
    """Raise RuleBroken, at the first figure of this member, for more sheets than people."""
    total = sum(row.counts)
    if total > sheets:
        terms = " + ".join(f"{word} {count}" for word, count in zip(TALLY_WORDS, row.counts, strict=True))
        raise RuleBroken(f"{row.name}：{terms} = {total} 票，多于到会的 {sheets} 人。", f"excellent_{row.member_id}")


def share_warning(full_members: int, excellent: int, share: Fraction) -> str | None:
    """Warn if more people are 优秀 than the usual share of full members, rounded down. The rule says 一般."""
    allowed = int(share * full_members)
    if excellent <= allowed:
        return None
    usual_share = f"正式党员 {full_members} 人的 {share}（{allowed} 人）"
    return f"评定为优秀的 {excellent} 人，多于{usual_share}；一般不超过这个比例，请核对。"


def is_review(meeting: Meeting) -> bool:
    """Return whether members are assessed at this meeting, or were."""
    return bool(meeting.assessments) or any(kind.key == REVIEW_KIND for kind in meeting.sitting.kinds)


def excellent_warning(meeting: Meeting) -> str | None:
    excellent = sum(row.grade is Grade.EXCELLENT for row in meeting.assessments)
    return share_warning(
        len(members_to_grade(meeting.attendance)), excellent, Fraction(in_force(EXCELLENT_SHARE, meeting.day))
    )


def tally_contradiction(meeting: Meeting) -> str:
    """Return why the tallies contradict the attendance; "" if they do not."""
    sheets = count_raters(meeting.attendance)
    impossible_rows = [row for row in meeting.assessments if sum(row.counts) > sheets]
    if not impossible_rows:
        return ""
    largest_total = max(sum(row.counts) for row in impossible_rows)
    names = first_names(row.name for row in impossible_rows)
    return f"{names}的测评票有 {largest_total} 张，多于到会的 {sheets} 人。请更正到会情况或者民主测评。"


def review_doubts(meeting: Meeting) -> Iterator[str]:
    """Yield what is worth a second look in a 民主评议."""
    if not is_review(meeting):
        return
    if not meeting.assessments:
        yield "民主评议还没有登记测评票数和评定等次。"
        return
    if ungraded_names := [line.name for line, row in tallies_by_member(meeting) if row.grade is None]:
        yield f"还有 {len(ungraded_names)} 名正式党员没有评定等次（{first_names(ungraded_names)}）。"
    if doubt := excellent_warning(meeting):
        yield doubt


def fingerprint(rows: Iterable[Assessment]) -> str:
    """Return a short hash of the stored rows, to notice changes after a form was drawn."""
    text = ";".join(f"{row.member_id}:{row.summary_text}" for row in rows)
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def save_assessment(meeting: Meeting, entered_rows: Iterable[Assessment], *, seen: str, by: Person | None) -> None:
    """Replace all tallies of the meeting. Empty ones are not stored.

    `seen`: `fingerprint` of the stored rows when the form was drawn. Raises Outdated, RuleBroken.
    """
    refuse_settled(meeting)
    if seen != fingerprint(meeting.assessments):
        raise Outdated
    lines = {line.member_id: line for line in members_to_grade(meeting.attendance)}
    sheets = count_raters(meeting.attendance)
    rows = [row for row in entered_rows if any(row.counts) or row.grade]
    for row in rows:
        if row.member_id not in lines:
            raise RuleBroken("只有本支部的正式党员评定等次。")
        row.position = lines[row.member_id].position
        row.name = lines[row.member_id].name
        refuse_tally(row, sheets)
    meeting.assessments.clear()
    db.session.flush()  # the rows go before others of the same members come
    meeting.assessments = rows
    db.session.flush()
    record("assessment.saved", by=by, about=meeting, count=len(rows))
