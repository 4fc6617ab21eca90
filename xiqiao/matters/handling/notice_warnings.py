"""Warnings that a notice or sheet may not say what the meetings decided. A posted notice keeps its text."""

import re

from xiqiao.core.text.phones import without_phones
from xiqiao.matters.handling.papers import notice_text
from xiqiao.matters.models import Matter, MatterState, Step
from xiqiao.matters.steps import is_vote, last_round, notice_after, undone_name
from xiqiao.matters.workflow.resolutions import counting_votes, decided_until, resolution_warning, typed_words
from xiqiao.matters.workflow.vote_records import comparable_name, invalid_votes, tally_text

_VOTES_IN_FAVOUR = re.compile(r"赞成\s*(\d+)\s*票")


def notice_warning(matter: Matter) -> str:
    """Return a warning if a notice may state an outdated 决议, or a vote that was undone; else ""."""
    if matter.state is MatterState.DROPPED:
        return ""
    names = {step.name for step in matter.steps}
    corrected_votes = [step for step in last_round(matter.steps) if is_vote(step) and undone_name(step.name) in names]
    for vote in reversed(corrected_votes):
        notice = notice_after(vote, matter.steps)
        if notice and _may_be_outdated(matter, notice, vote):
            change = f"更正过，现在是{tally_text(vote) or vote.sentence}" if vote.is_carried_out else "已经撤回"
            return (
                f"“{vote.name}”的表决{change}。已经贴出的“{notice.name}”不会跟着改，请核对；"
                f"不一致的，点“撤回一步”撤回“{notice.name}”，改好内容重新贴出。{resolution_warning(matter)}"
            )
    return resolution_warning(matter)


def _may_be_outdated(matter: Matter, notice: Step, vote: Step) -> bool:
    if not vote.is_carried_out:
        return vote.done_on is None
    was_posted_first = vote.details.get("posted_notice") == notice.id
    if was_posted_first and comparable_name(notice_text(matter)) not in comparable_name(notice.text):
        return True
    # A notice may be posted again with its old text, and earlier releases did not store which came first.
    counts = set(
        _VOTES_IN_FAVOUR.findall(" ".join(tally_text(step) or step.sentence for step in last_round(matter.steps)))
    )
    return not counts.issuperset(_VOTES_IN_FAVOUR.findall(notice.text))


def print_warning(matter: Matter) -> str:
    """Return `notice_warning`, and name the votes whose amendments the papers lack because they do not count now."""
    if matter.state is MatterState.DROPPED:
        return ""
    reasons = "".join(vote.reason for vote in invalid_votes(matter.steps))
    votes = [step for step in last_round(matter.steps) if is_vote(step)]
    last_position = max((vote.position for vote in votes if vote.is_carried_out), default=0)
    for vote in votes:
        if vote.done_on is None and vote.position < last_position:
            reasons += f"“{vote.name}”还没有登记。"
    advice = "印出来的可能不是最后议定的方案，请先不要签字、张贴。" if reasons else ""
    return advice + reasons + notice_warning(matter)


def notice_doubts(matter: Matter, text: str) -> str:
    """Name the decisions that the text of a new notice lacks, and those in it that were undone; else ""."""
    votes = counting_votes(matter)
    if not votes:
        return ""
    decided = [without_phones(words.text) for words in decided_until(matter, votes[-1])]
    comparable_text = comparable_name(without_phones(text))
    missing = [words for words in decided if comparable_name(words) not in comparable_text]
    names = {undone_name(step.name) for step in matter.steps if is_vote(step)}
    old_texts = [without_phones(typed_words(matter, step)) for step in matter.steps if step.name in names]
    withdrawn = [words for words in old_texts if words and words in text and words not in notice_text(matter)]
    doubts = (("没有会上议定的", missing), ("还写着已经撤回的", withdrawn))
    return "，".join(f"{label}“{'；'.join(dict.fromkeys(texts))}”" for label, texts in doubts if texts)
