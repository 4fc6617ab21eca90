"""Accept a report (受理), hand it over (交办), send it back (退回), and correct its wording."""

from dataclasses import replace

from xiqiao.audit.record import audit_log
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.holders import holder_at
from xiqiao.matters.models import HAND, Matter, Step, is_provisional_title
from xiqiao.matters.queries import joined_into
from xiqiao.matters.steps import MatterEvent, rating_step, steps_now
from xiqiao.matters.workflow.actions import Edit, add_event, finish_step, open_copy, refuse_stale_edit, store_change
from xiqiao.matters.workflow.tasks import copy_title_to_tasks
from xiqiao.organisation.models import Unit


def set_title(matter: Matter, title: str) -> None:
    """Set the title, also in the tasks that link to the matter. The caller stores and logs the change.

    Raises RuleBroken for a title that would be taken for a provisional one.
    """
    if is_provisional_title(title, matter.track):
        raise RuleBroken("请不要用“，几月几日”结尾；日期可以写在前面。", "title")
    matter.title = title
    copy_title_to_tasks(matter)


def accept(
    matter: Matter,
    step: Step,
    *,
    to: Unit | None,
    theme: str,
    title: str = "",
    shows_files: bool = False,
    edit: Edit,
) -> None:
    """Accept a report (受理). If `to` is another unit and the track has a 交办, hand the report over at once.

    The title is public; without one, the present title stays. The photographs become public only with `shows_files`.
    Raises VersionConflict, RuleBroken.
    """
    matter.theme = theme
    if title:
        set_title(matter, title)
    if matter.report:
        matter.report.shows_files = shows_files
    finish_step(matter, step, edit=edit)
    handover = next((open_step for open_step in steps_now(matter.steps) if open_step.entry == HAND), None)
    if handover is not None and to is not None and to != matter.holder:
        hand_over(matter, handover, to, text="", edit=replace(edit, version=matter.version))


def hand_over(matter: Matter, step: Step, to: Unit, text: str, edit: Edit) -> None:
    """Hand the matter over to another unit (交办). Raises VersionConflict, RuleBroken."""
    if matter.is_direct and any(reported.is_hidden_from(to) for reported in (matter, *joined_into(matter))):
        raise RuleBroken("反映人要求直接交镇，不能再交给现在或原来所在的村（社区）。", "to")
    finish_step(matter, step, text=text, sentence=f"交{to.short_name}办", edit=edit)
    matter.holder = to
    audit_log("matter.handed", by=edit.by, about=matter, to=to.short_name)


def is_handover(step: Step) -> bool:
    """Return whether the step handed the matter to another unit. Only then does a 交办 step have a `sentence`."""
    return step.entry == HAND and bool(step.sentence)


def send_back(matter: Matter, text: str, edit: Edit) -> None:
    """Return a matter to the unit that handed it over (退回). The deadline does not change.

    This is allowed only once, so that units do not pass a matter back and forth.
    """
    refuse_stale_edit(matter, edit)
    handover = next(filter(is_handover, reversed(matter.steps)), None)
    if handover is None or rating_step(matter.steps) or holder_at(handover, matter) == matter.holder:
        raise RuleBroken("只有交办来、还没有答复的事能退回。")
    if any(step.entry == MatterEvent.RETURN.value for step in matter.steps):
        raise RuleBroken("这件事已经退回过一次，不能再退。职责有争议的，由党建办协调。")
    add_event(matter, MatterEvent.RETURN, text=text, edit=edit)
    if not any(step.entry == HAND for step in steps_now(matter.steps)):  # a new round has its own 交办
        matter.steps.append(open_copy(handover, handover.position))
    matter.holder = holder_at(handover, matter)
    store_change(matter)
    db.session.flush()
    audit_log("matter.sent_back", by=edit.by, about=matter, reason=text)


def reword(
    matter: Matter,
    title: str,
    *,
    text: str = "",
    shows_files: bool | None = None,
    edit: Edit,
) -> None:
    """Correct the title or text of a matter, and keep the old wording as a note.

    A report gets no such note, since its old title may contain somebody's name. `text` and `shows_files` (whether a
    report's photographs are public) stay as they are unless given. Raises VersionConflict, RuleBroken.
    """
    matter.check_version(edit.version)
    text = text or matter.text
    old_texts = [old for old, new in ((matter.title, title), (matter.text, text)) if old != new]
    if matter.report and shows_files is not None:
        matter.report.shows_files = shows_files
    if old_texts and not matter.report:
        text_before = "\n".join(old_texts)
        add_event(matter, MatterEvent.NOTE, text=text_before, name="更正", sentence="以上是原来写的。", edit=edit)
    set_title(matter, title)
    matter.text = text
    store_change(matter)
    audit_log("matter.reworded" if matter.report else "matter.renamed", by=edit.by, about=matter)
