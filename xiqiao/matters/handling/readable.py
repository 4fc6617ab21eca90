"""Texts and names on the page of a matter, as one reader may see them."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from xiqiao.core.display.formatting import brief_day, shortened
from xiqiao.core.text.phones import without_phones
from xiqiao.matters.models import ANSWER, EVALUATION, MILESTONES, NOTICE, Matter, MatterState, Step
from xiqiao.matters.reports.actions import reporter_account
from xiqiao.matters.steps import MatterEvent, awaits_answer, is_vote
from xiqiao.matters.workflow.vote_records import shown_remark, tally_text

_LONGEST_GIST = 30
#: Heading of the result, by the entry of the step that states it.
_RESULT_HEADINGS = {ANSWER: "答复", EVALUATION: "完成情况"}


class MatterResult(NamedTuple):
    """Result of a finished matter."""

    heading: str
    text: str


@dataclass(frozen=True)
class ReadableTexts:
    """Presenter that hides the reporter's name and words, and masks phones, unless `policy.may_read_reporter` holds."""

    may_read_reporter: bool
    #: Ids of reports that are or were joined to the matter, and whose reporters this reader may not read.
    hidden_report_ids: Collection[int] = ()

    def _is_of_hidden_report(self, step: Step) -> bool:
        return step.details.get("report") in self.hidden_report_ids

    def text(self, text: str) -> str:
        return text if self.may_read_reporter else without_phones(text)

    def step_text(self, step: Step) -> str:
        is_hidden = self._is_of_hidden_report(step) or (step.is_of_reporter and not self.may_read_reporter)
        return "" if is_hidden else self.text(step.text)

    def remark(self, step: Step) -> str:
        return self.text(shown_remark(step))

    def remark_label(self, step: Step) -> str:
        """Return the label of the step's remark. An import keeps a project's rating there, as it was written."""
        if step.entry == EVALUATION:
            is_rating = step.satisfaction is None or step.remark == step.satisfaction.label
            return "群众评价" if is_rating else "怎么听取的"
        return "收到的意见" if step.entry == NOTICE else "不同意见"

    def gist(self, step: Step) -> str:
        """Return the outcome of a step in one line, for the timeline."""
        if step.entry == NOTICE and step.since and not step.is_skipped:
            remark = f"，收到的意见：{self.text(step.remark)}" if step.remark else ""
            return shortened(f"{brief_day(step.since)}起公开{remark}", _LONGEST_GIST)
        if step.entry == MILESTONES and step.is_carried_out:  # its text has a line for each
            return f"{len(step.text.splitlines())} 个里程碑"
        if tally := tally_text(step):
            return f"通过：{tally}" if is_vote(step) else tally
        return shortened(self.step_text(step) or self.text(step.sentence), _LONGEST_GIST)

    def result(self, done_steps: Sequence[Step]) -> MatterResult | None:
        """Return the text of the last answer, evaluation or notice; None if it has none."""
        steps = [step for step in done_steps if step.entry in (*_RESULT_HEADINGS, NOTICE) and step.is_carried_out]
        last = max(steps, key=lambda step: step.position, default=None)
        if last is None or not self.step_text(last):
            return None
        return MatterResult(_RESULT_HEADINGS.get(last.entry, last.name.removesuffix("公开")), self.step_text(last))

    def outcome(self, matter: Matter) -> MatterResult | None:
        """Return the answer that stands, or the reason of 不再办理, for the pages of the reports joined to a matter."""
        if matter.state is MatterState.DROPPED:
            droppings = [step for step in matter.steps if step.entry == MatterEvent.DROPPED.value]
            return MatterResult("原因", self.step_text(droppings[-1]))
        return None if awaits_answer(matter) else self.result(matter.steps)

    def author(self, step: Step) -> str:
        if self._is_of_hidden_report(step):
            return "反映人"
        # A join does not name its reporter, because the event stays when the reports are separated.
        is_named_reporter = step.by_name and not step.by_unit and not step.is_joined_by_reporter
        return step.by_name if self.may_read_reporter and is_named_reporter else step.author

    def printed_author(self, matter: Matter, step: Step) -> str:
        """Return the author for paper, which anybody may see. It names no reporter, not even one who is staff."""
        may_be_own_step = step.by_name and (step.is_of_reporter or not step.by_unit)
        is_own_step = may_be_own_step and step.by_name in _reporter_names(matter)
        is_reaction = "report" in step.details  # an objection, or the rating of a joined report
        return "反映人" if is_own_step or is_reaction else step.author

    def has_report(self, matter: Matter) -> bool:
        """Return whether the page quotes the reporter's own words."""
        return matter.is_reported and self.may_read_reporter

    def has_content(self, matter: Matter) -> bool:
        """Return whether the page shows 主要内容. Of a listed project, other readers get only the entry in the list."""
        return not matter.is_reported and bool(matter.text) and (self.may_read_reporter or not matter.responsible)

    def description(self, matter: Matter) -> str:
        """Return the matter's text and place, or "" if this reader may not see them."""
        if not (self.has_report(matter) or self.has_content(matter)):
            return ""
        return self.text(matter.text) + (f"（{self.text(matter.place)}）" if matter.place else "")


def _reporter_names(matter: Matter) -> set[str]:
    """Return the name typed in the report, and that of the reporter's account, which signs their steps."""
    return {named.name for named in (matter.report, reporter_account(matter)) if named}
