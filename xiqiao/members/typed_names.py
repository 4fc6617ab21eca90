"""Find members by names typed into a form: one a line, separated by 、, or pasted from a group chat (接龙, @)."""

import re
from collections.abc import Iterable, Iterator

from sqlalchemy import ColumnElement, or_, select

from xiqiao.core.characters import unspaced
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.names import plain_name
from xiqiao.members.models import PRESENT, Member, Standing
from xiqiao.members.name_conditions import comparable, has_name

HAN = "[\u4e00-\u9fff]"
#: Separators of names: 陈立民、何秀英, or 陈立民 何秀英 as in a chat.
BETWEEN_NAMES = re.compile(rf"[、，,；;@\n]|(?<={HAN})[。.](?=\s|$)|(?<={HAN}{HAN}|\d\d|生）)[^\S\n]+(?={HAN}{HAN})")
#: Heading of a 接龙 from a group chat, up to its first numbered line, such as 1. 麦小苗.
HEADING = re.compile(r"^\s*#?\s*接龙.*?(?=(?<!\d)1\s*[.．、](?!\d))", re.DOTALL)
LIST_NUMBER = re.compile(r"(?:^|(?<=[\s、，,；;]))[(（]?\d{1,3}\s*[.．。、)）:：](?!\d)")
REMARK = re.compile(r"[(（][^()（）\d]*[)）]|同志")
WIDE_BRACKETS = str.maketrans("()", "（）")
#: A name with its month of birth: 黄国权 1980-05, or 黄国权（1980-05生） as `Member.display_name` has it.
NAME_WITH_BIRTH = re.compile(r"(\S+?)[\s(（]+(\d{4}\s*[-./。年]\s*\d{1,2})\s*月?生?[)）]?")


def members_named(
    text: str, field: str, former_members: Iterable[Member] = (), condition: ColumnElement[bool] | None = None
) -> list[Member]:
    """Find the members whom the text names. Raises RuleBroken at `field` for an unknown or ambiguous name.

    `former_members` are the previous values of the field; they are accepted even if they have left or died. Everybody
    else must fulfil `condition`, which by default accepts present members and guests.
    """
    is_candidate = _is_candidate(former_members, condition)
    # The register tells some namesakes apart by a note in brackets, which must not be dropped as a remark.
    has_note = or_(Member.name.contains("（"), Member.name.contains("("))
    text = text.translate(WIDE_BRACKETS)
    members = []
    for member in db.session.scalars(select(Member).where(is_candidate, has_note)):
        name = re.escape(member.name.translate(WIDE_BRACKETS)).replace("（", r"\s*（")
        text, count = re.subn(f"(?<!{HAN}){name}", "\n", text)
        if count:
            members.append(member)
    errors = []
    text = LIST_NUMBER.sub("\n", REMARK.sub(" ", HEADING.sub("", text)))
    for line in dict.fromkeys(filter(None, map(str.strip, BETWEEN_NAMES.split(text)))):
        people = list(_people_named(line, is_candidate))
        if len(people) == 1:
            members.append(people[0])
        elif people:
            errors.append(f"{line}（同名的有 {len(people)} 人，请加出生年月）")
        else:
            errors.append(f"{line}（名册里没有）")
    if errors:
        raise RuleBroken(f"这些人没有认出来：{'、'.join(errors[:10])}。", field)
    return list(dict.fromkeys(members))


def _is_candidate(members: Iterable[Member], condition: ColumnElement[bool] | None = None) -> ColumnElement[bool]:
    """SQL: one of these members, or a person who fulfils the condition."""
    if condition is None:
        condition = Member.standing.in_((*PRESENT, Standing.GUEST))
    return or_(condition, Member.id.in_([member.id for member in members]))


def _people_named(line: str, is_candidate: ColumnElement[bool]) -> Iterator[Member]:
    line = plain_name(line)
    match = NAME_WITH_BIRTH.fullmatch(line)
    name = match[1] if match else line
    try:
        birth = PartialDate.parse(re.sub(r"\s", "", match[2])) if match else None
    except ValueError:
        return
    for member in db.session.scalars(select(Member).where(has_name(name), is_candidate)):
        if birth is None or (member.birth is not None and member.birth.iso[:7] == birth.iso[:7]):
            yield member


def names_of(members: Iterable[Member]) -> str:
    """Return the names one a line, as `members_named` reads them. Namesakes get their month of birth."""
    names = {member: unspaced(member.name) for member in members}
    members_with_these_names = select(Member.id, comparable(Member.name)).where(
        comparable(Member.name).in_(names.values()), _is_candidate(names)
    )
    same_names = db.session.execute(members_with_these_names).all() if names else []

    def line_for(member: Member) -> str:
        has_namesake = any(other_id != member.id and name == names[member] for other_id, name in same_names)
        return f"{member.name} {member.birth.iso[:7]}" if has_namesake and member.birth else member.name

    return "\n".join(map(line_for, names))
