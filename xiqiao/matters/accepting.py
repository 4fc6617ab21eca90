"""受理: accept a report and pass it to the unit that has to do it; later, correct its name or text."""

from dataclasses import replace

from xiqiao.audit.record import record
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.actions import Edit, add_event, finish_step, hand_over, store_change
from xiqiao.matters.models import HAND, Matter, Step, is_provisional_title
from xiqiao.matters.steps import MatterEvent, steps_now
from xiqiao.matters.tasks import copy_title_to_tasks
from xiqiao.organisation.models import Unit


def retitle(matter: Matter, title: str) -> None:
    """Rename the matter, and update its title in the tasks that link to it."""
    if is_provisional_title(title, matter.track):
        raise RuleBroken("请不要用“，几月几日”结尾；日期可以写在前面。", "title")
    matter.title = title
    copy_title_to_tasks(matter)


def accept(
    matter: Matter,
    step: Step,
    to: Unit | None,
    theme: str,
    title: str = "",
    shows_files: bool = False,
    *,
    edit: Edit,
) -> None:
    """Accept a report (受理). If `to` is another unit, hand the report over at once (交办).

    The title is public, and `shows_files` makes the photographs public too. Raises Outdated, RuleBroken.
    """
    matter.theme = theme
    if title:
        retitle(matter, title)
    if matter.report:
        matter.report.shows_files = shows_files
    finish_step(matter, step, edit=edit)
    handover = next((open_step for open_step in steps_now(matter.steps) if open_step.entry == HAND), None)
    if handover is not None and to is not None and to != matter.holder:
        hand_over(matter, handover, to, text="", edit=replace(edit, drawn_from=matter.version))


def rename(
    matter: Matter,
    title: str,
    text: str = "",
    shows_files: bool = False,
    *,
    edit: Edit,
) -> None:
    """Correct the title or text of a matter, and keep the old wording as a note. An empty `text` is not changed.

    A report gets no such note, since its old title may contain somebody's name. Raises Outdated, RuleBroken.
    """
    matter.check_version(edit.drawn_from)
    text = text or matter.text
    old_texts = [old for old, new in ((matter.title, title), (matter.text, text)) if old != new]
    if matter.report:
        matter.report.shows_files = shows_files
    elif old_texts:
        text_before = "\n".join(old_texts)
        add_event(matter, MatterEvent.NOTE, text=text_before, name="更正", sentence="以上是原来写的。", edit=edit)
    retitle(matter, title)
    matter.text = text
    store_change(matter)
    record("matter.reworded" if matter.report else "matter.renamed", by=edit.by, about=matter)
