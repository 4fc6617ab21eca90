"""Warning about a posted notice whose vote was corrected. The text of the notice stays as it was posted."""

import re

from xiqiao.matters.handling.papers import notice_text
from xiqiao.matters.models import Matter, MatterState, Step
from xiqiao.matters.steps import is_vote, last_round, notice_after, taken_back_name
from xiqiao.matters.workflow.resolutions import resolution_warning
from xiqiao.matters.workflow.vote_records import comparable_name, tally_text

_VOTES_IN_FAVOUR = re.compile(r"赞成\s*(\d+)\s*票")


def notice_warning(matter: Matter) -> str:
    """Return a warning if a notice may state an outdated 决议, or a vote that was taken back; else ""."""
    if matter.state is MatterState.DROPPED:
        return ""
    names = {step.name for step in matter.steps}
    corrected_votes = [
        step for step in last_round(matter.steps) if is_vote(step) and taken_back_name(step.name) in names
    ]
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
