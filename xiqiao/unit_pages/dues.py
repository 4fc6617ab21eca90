"""Things that are due in a unit (需要办理): vacant posts, ending terms, rules of size, members without a 党小组.

They are advice only, and block nothing (docs/rules.md#size-and-terms). They have nothing to do with 党费.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date

from flask import url_for
from sqlalchemy import Select, select

from xiqiao.core.authority import Person, holds_any, may
from xiqiao.core.db import count_where
from xiqiao.core.display.formatting import day
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.core.storage.statements import built_once
from xiqiao.meetings.duties.committees import FEWEST_SEATS
from xiqiao.members.models import COMMITTEE, PRESENT, Member, Post, PostKind, Standing
from xiqiao.members.posts.actions import post_kinds_for
from xiqiao.members.posts.holders import has_committee, posts_to_come, why_not_in_office
from xiqiao.members.register.queries import groups_of
from xiqiao.organisation.models import BRANCH_FORMS, Term, Unit, UnitForm, UnitKind
from xiqiao.organisation.queries import all_units, is_inside
from xiqiao.organisation.settings import BRANCH_LEAST, BRANCH_MOST, COMMITTEE_FROM, REGULATION
from xiqiao.organisation.terms import announced_until, terms_due
from xiqiao.rulebook.queries import in_force

#: Minimum numbers of members of a 党总支 and of a 基层党委, and the regulation that sets them.
GENERAL_BRANCH_LEAST = 50
COMMITTEE_LEAST = 100
SIZE_SOURCE = (
    "《中国共产党党和国家机关基层组织工作条例》（2019年）等："
    "党员50人以上设总支部，100人以上设基层委员会，经批准可以不足"
)


@dataclass(frozen=True)
class Due:
    """Advice about a unit, with the regulation that it cites. `action` and `url` link to a page that settles it."""

    sentence: str
    source: str = ""
    action: str = ""
    url: str = ""


@built_once
def terms_to_watch(person: Person, until: date) -> Select[Term, Unit]:
    """Select the terms that end by that day or are over: all for the office, else those of the person's units."""
    terms = terms_due(until)
    return terms if holds_any(person, OFFICE) else terms.where(is_inside(person.reach(*LOCAL)))


def units_without_term(person: Person) -> Select[Unit]:
    """Select the units that hold elections but have no registered term, among those that `terms_to_watch` covers.

    The town's own committee is left out, as in 建档进度: that of a 街道 is not elected.
    """
    has_term = select(Term.id).where(Term.unit_id == Unit.id, Term.ended_on.is_(None)).exists()
    elects = Unit.form.not_in((UnitForm.GROUP, UnitForm.OFFICE)), ~Unit.is_functional, Unit.parent_id.is_not(None)
    units = all_units().where(*elects, ~has_term)
    return units if holds_any(person, OFFICE) else units.where(is_inside(person.reach(*LOCAL)))


def dues_of(unit: Unit, on: date, posts: list[Post], term: Term | None, counts: Mapping[Standing, int]) -> list[Due]:
    """Return the advice for a unit on that day. It may name people who lost a post, so callers check `keep_posts`."""
    if unit.ended_on is not None or unit.form is UnitForm.OFFICE or unit.is_functional:
        return []
    lost_posts = why_not_in_office(unit, posts, on)
    seats = [post for post in posts if post.kind in COMMITTEE and post.member_id not in lost_posts]
    return [
        *_post_dues(unit, posts, lost_posts=lost_posts, on=on),
        *_term_dues(unit, term, on),
        *_size_dues(unit.form, counts, seats=seats),
        *_group_dues(unit),
    ]


def _post_dues(unit: Unit, posts: list[Post], lost_posts: Mapping[int, str], on: date) -> Iterator[Due]:
    """Yield advice for a missing leader, and for each post in `lost_posts` (the reasons, by member id)."""
    leading_post = PostKind.GROUP_LEADER if unit.form is UnitForm.GROUP else PostKind.SECRETARY
    filled_kinds = {post.kind for post in (*posts, *posts_to_come(unit.id, on))}
    if leading_post in post_kinds_for(unit) and leading_post not in filled_kinds:
        yield Due(f"还没有登记{leading_post.label}。", action="登记任职", url=url_for("post.take", unit_id=unit.id))
    for post in posts:
        if post.member_id in lost_posts:
            sentence = f"{post.member.name}还登记着{post.kind.label}：{lost_posts[post.member_id]}"
            yield Due(sentence, action="登记免职", url=url_for("post.leave", post_id=post.id))


def _term_dues(unit: Unit, term: Term | None, on: date) -> Iterator[Due]:
    if unit.kind is UnitKind.PARTY_GROUP:
        return
    link = {"action": "登记换届", "url": url_for("term.begin", unit_id=unit.id)}
    if term is None:
        yield Due("还没有登记本届的当选日期，无法提醒换届。", **link)
    elif term.due_on < on:
        yield Due(f"本届{day(term.due_on)}任期已满，还没有登记换届。", term.basis, **link)
    elif term.due_on <= announced_until(on):
        yield Due(f"本届{day(term.due_on)}任期届满，请筹备换届。", term.basis, **link)


def _size_dues(form: UnitForm, counts: Mapping[Standing, int], *, seats: list[Post]) -> Iterator[Due]:
    """Yield the rules about size that the unit breaks. `seats` are the posts on its committee."""
    full_members = counts[Standing.FULL]
    total = sum(counts.values())
    if total == 0:
        return
    if form is UnitForm.GENERAL_BRANCH and total < GENERAL_BRANCH_LEAST:
        yield Due(f"党总支一般应有党员 {GENERAL_BRANCH_LEAST} 名以上，现有 {total} 名。", SIZE_SOURCE)
    if form is UnitForm.COMMITTEE and total < COMMITTEE_LEAST:
        yield Due(f"基层党委一般应有党员 {COMMITTEE_LEAST} 名以上，现有 {total} 名。", SIZE_SOURCE)
    if form not in BRANCH_FORMS:
        return
    fewest_members = in_force(BRANCH_LEAST)
    committee_from = in_force(COMMITTEE_FROM)
    most_members = in_force(BRANCH_MOST)
    if full_members < fewest_members:
        advice = "应与邻近单位成立联合党支部" if form is UnitForm.BRANCH else "应报上级党组织调整"
        yield Due(f"正式党员 {full_members} 名，不足 {fewest_members} 名，{advice}。", f"{REGULATION}第二章")
    seat_count = len({post.member_id for post in seats})
    if full_members >= committee_from and seat_count == FEWEST_SEATS:
        yield Due(f"支部委员会只有 {seat_count} 人，有空缺，应及时补选；支委会照常开。", f"{REGULATION}第二十一条")
    if full_members >= committee_from and seat_count < FEWEST_SEATS:
        sentence = f"正式党员 {full_members} 名，达到 {committee_from} 名，应设立支部委员会（3至5人，一般不超过7人）。"
        yield Due(sentence, f"{REGULATION}第二十条")
    if full_members < committee_from and has_committee(seats):
        sentence = (
            f"正式党员 {full_members} 名，不足 {committee_from} 名，设1名书记，必要时设1名副书记，不设支部委员会。"
        )
        yield Due(sentence, f"{REGULATION}第二十条")
    if total > most_members:
        yield Due(f"党员 {total} 名，一般不超过 {most_members} 名，可以考虑分设。", f"{REGULATION}第二章")


def _group_dues(unit: Unit) -> Iterator[Due]:
    """Yield advice if a branch has groups and members outside them. Only people who may assign them get a link."""
    is_ungrouped = (Member.branch_id == unit.id, Member.group_id.is_(None), Member.standing.in_(PRESENT))
    count = count_where(Member, *is_ungrouped) if unit.is_branch else 0
    if count and (groups := groups_of(unit.id)):
        target = groups[0] if len(groups) == 1 else unit  # a single group need not be chosen
        url = url_for("fact_group.assign", unit_id=target.id) if may("enrol_member", unit) else ""
        yield Due(f"{count} 名党员还没有编入党小组。", action="编组", url=url)
