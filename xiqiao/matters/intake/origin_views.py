"""Page that turns the task of a meeting into a matter. `outreach` reuses it for the notes of visits."""

from collections.abc import Callable

from flask import Blueprint, Response, request, url_for
from flask_login import current_user

from xiqiao.core.authority import may, require
from xiqiao.core.clock import now
from xiqiao.core.fields import ReadByFew, ReadByTown, text_field
from xiqiao.core.forms import Form
from xiqiao.core.pages import flash_message, redirect_to, redirect_to_path, render_page
from xiqiao.matters.models import Matter, MatterOrigin, Track
from xiqiao.matters.projects.rules import PROJECT_READERS
from xiqiao.matters.reports.actions import report_matter
from xiqiao.matters.workflow.actions import begin_matter
from xiqiao.matters.workflow.tasks import convert_task, refuse_converted
from xiqiao.meetings.policy import is_from_criticism
from xiqiao.meetings.tasks.views import visible_task
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import village_of

bp = Blueprint("matter_origin", __name__)


class SmallMatterForm(Form):
    """Form for a 微实事 that comes from a task or a visit."""

    track = Track.SMALL
    text = text_field("要办什么事", 2000, "请写明要办什么事。", rows=3)
    place = text_field("在哪里", 100, hint="例如：东一祠堂旁边")

    def begin(self, unit: Unit, origin: MatterOrigin, origin_id: int) -> Matter:
        return report_matter(
            unit,
            text=self.text.data,
            place=self.place.data,
            by=current_user,
            at=now(),
            origin=origin,
            origin_id=origin_id,
            account=current_user,
        )


class ProjectCandidateForm(Form):
    """Form for a candidate for 重点项目 that comes from a task or a visit. Leaders and all villages can read it."""

    track = Track.PROJECT
    title = text_field("项目名称", 60, "请填写项目名称。", hint=ReadByTown(PROJECT_READERS))
    text = text_field("要办什么、为什么", 2000, "请写明要办什么、为什么。", hint=ReadByTown(PROJECT_READERS), rows=3)

    def begin(self, unit: Unit, origin: MatterOrigin, origin_id: int) -> Matter:
        return begin_matter(
            Track.PROJECT,
            unit,
            title=self.title.data,
            text=self.text.data,
            by=current_user,
            at=now(),
            origin=origin,
            origin_id=origin_id,
        )


OriginForm = SmallMatterForm | ProjectCandidateForm


def chosen_form() -> OriginForm:
    """Return the form of the button that was pressed."""
    return ProjectCandidateForm() if request.values.get("track") == Track.PROJECT.value else SmallMatterForm()


@bp.route("/tasks/<int:task_id>/matter", methods=["GET", "POST"])
def from_task(task_id: int) -> Response:
    """Turn the task of a meeting into a matter."""
    task = visible_task(task_id)
    require("begin_matter_at", task.unit)
    refuse_converted(task)
    form = chosen_form()
    return ask_and_begin_matter(
        form,
        lambda: convert_task(task, form.begin(task.unit, MatterOrigin.TASK, task.id), by=current_user),
        unit=task.unit,
        source_text=task.text,
        may_copy=not is_from_criticism(task),
        back=(url_for("task.show", task_id=task.id), "会议任务"),
    )


def ask_and_begin_matter(
    form: OriginForm,
    begin: Callable[[], Matter],
    *,
    unit: Unit,
    source_text: str,
    may_copy: bool,
    back: tuple[str, str],
    fallback_url: str = "",
) -> Response:
    """Show the form for a matter that comes from a task or a visit, and call `begin` when it is posted.

    Unless `may_copy` is true, `source_text` is shown beside the form instead of being copied into it.
    """
    if may_copy and not form.is_submitted():
        form.text.data = source_text
    if isinstance(form, SmallMatterForm):
        village = village_of(unit)
        form.text.description = ReadByFew(f"{village.short_name}和党建办看得到，不写和这件事无关的家事")
    if form.validate_and_run(begin):
        return go_to_new_matter(form.action_result, fallback_url or back[0])
    restricted_text = "" if may_copy else source_text
    return render_page(
        "matters/intake/from_origin.html", form.status, form=form, restricted_text=restricted_text, back=back
    )


def go_to_new_matter(matter: Matter, fallback_url: str) -> Response:
    """Say who has the new matter, and go to it, or to `fallback_url` if the person may not read the matter."""
    flash_message(f"已转为{matter.track.label}，待{matter.holder.short_name}{matter.stage}。")
    if may("read_matter", matter):
        return redirect_to("matter_step.show", matter_id=matter.id)
    return redirect_to_path(fallback_url)
