"""试评: pages on which the office prepares the samples for practice."""

from collections.abc import Sequence
from functools import partial
from itertools import product
from types import SimpleNamespace
from typing import Any

from flask import Blueprint, Response, request, url_for
from flask_login import current_user
from wtforms import SelectField, StringField, TextAreaField
from wtforms.validators import Length

from xiqiao.appraisal.forms import checked_by
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.practice.models import Sample
from xiqiao.appraisal.practice.samples import (
    EVIDENCE_FIELDS,
    MOST_SAMPLE_FILES,
    copy_sample,
    edit_sample,
    indicators_for_judges,
    prepare_sample,
    refuse_outside_practice,
    remove_sample,
    texts_of,
    whole_samples,
)
from xiqiao.appraisal.queries import round_for
from xiqiao.appraisal.rubrics.buttons import choices_of
from xiqiao.appraisal.rubrics.entries import points_of
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, points_text
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.core.authority import require, require_user
from xiqiao.core.clock import now
from xiqiao.core.fields import choices, text_field
from xiqiao.core.forms import EditForm, Form, form_view
from xiqiao.core.lookups import one_or_404
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.files.attachments import AttachmentViews, serve_files

#: Hints for the kinds of indicators whose entry is not simply the points.
ENTRY_HINTS = {
    IndicatorKind.DEDUCT: "填扣掉的分数，不扣填 0",
    IndicatorKind.COUNT: "填次数",
    IndicatorKind.SURVEY: "依次填各种回答的人数，用逗号隔开",
}


def sample_form(indicators: Sequence[Indicator], stored_values: SimpleNamespace | None) -> EditForm:
    """Return a form with three fields for each indicator. An incomplete sample can be saved."""
    fields: dict[str, Any] = {
        "name": text_field("名称", 60, if_empty="请给样例起个名称。", hint="不要用本轮参评站点的名称"),
        "text": text_field("总的情况", 2000, rows=3),
    }
    length_checks = [Length(max=300, message="最多 300 个字。")]
    for indicator in indicators:
        fields[f"text_{indicator.id}"] = TextAreaField("现场情况", length_checks, render_kw={"rows": 2})
        fields[f"entry_{indicator.id}"] = _entry_field(indicator)
        fields[f"reason_{indicator.id}"] = StringField("评分理由", length_checks)
    form: EditForm = type("SampleForm", (EditForm,), fields)(obj=stored_values)
    # A complete sample needs all fields but 总的情况. The flag only removes their label 选填; it validates nothing.
    for name in fields.keys() - {"text"}:
        form[name].flags.required = True
    return form


def _entry_field(indicator: Indicator) -> SelectField | StringField:
    """Return the field for the reference mark: a choice if judges get buttons for the indicator, else a text."""
    buttons = choices_of(indicator.kind, indicator.scale)
    if buttons:
        options = [("", "未定"), *((choice.entry, choice.label) for choice in buttons)]
        return SelectField("参考评分", choices=choices(options), default="")
    hint = ENTRY_HINTS.get(indicator.kind, f"0 到 {points_text(indicator.most)} 分")
    validator = checked_by(partial(points_of, indicator.kind, indicator.scale), error_prefix=f"“{indicator.title}”")
    return StringField("参考评分", [validator], description=hint)


bp = Blueprint("practice_sample", __name__)


def sample_for(rule: str, sample_id: int) -> Sample:
    """Return the sample if `rule` allows this person to act on its round."""
    require_user()  # ask for a sign-in before a 404 can reveal which ids exist
    sample: Sample = one_or_404(whole_samples(), sample_id)
    require(rule, sample.round)
    return sample


editable_sample = partial(sample_for, "keep_samples")


@bp.route("/rounds/<int:round_id>/samples/new", methods=["GET", "POST"])
def add(round_id: int) -> Response:
    return _sample_page(round_for(round_id, "keep_samples"), sample=None)


@bp.route("/samples/<int:sample_id>/edit", methods=["GET", "POST"])
def edit(sample_id: int) -> Response:
    sample = editable_sample(sample_id)
    return _sample_page(sample.round, sample)


def _sample_page(round_: Round, sample: Sample | None) -> Response:
    """Show and store the form of a sample, or of a new one if `sample` is None."""
    refuse_outside_practice(round_)
    indicators = indicators_for_judges(round_)
    stored_values = SimpleNamespace(version=sample.version, **texts_of(sample)) if sample else None
    form = sample_form(indicators, stored_values)

    def save() -> Sample:
        texts = {"name": form.name.data, "text": form.text.data}
        for indicator, part in product(indicators, EVIDENCE_FIELDS):
            name = f"{part}_{indicator.id}"
            texts[name] = form[name].data
        if sample is None:
            return prepare_sample(round_, texts, by=current_user, at=now())
        edit_sample(sample, texts, version=form.version.data, by=current_user, at=now())
        return sample

    if form.validate_and_run(save, stored_values):
        saved_sample = form.action_result
        incomplete_text = f"已保存。还有 {saved_sample.lacking} 项未填写，写全以后评委才看得到。"
        flash_message("已保存，评委可以试评了。" if saved_sample.is_ready else incomplete_text)
        return redirect_to("practice_sample.edit", sample_id=saved_sample.id)
    return render_page(
        "appraisal/practice/sample.html", form.status, round_=round_, sample=sample, form=form, indicators=indicators
    )


@bp.post("/rounds/<int:round_id>/samples/copies")
def copy(round_id: int) -> Response:
    """Copy the sample of another round that the field `sample` names (沿用)."""
    round_ = round_for(round_id, "keep_samples")
    sample = copy_sample(request.form.get("sample", 0, type=int), round_, by=current_user, at=now())
    flash_message(f"已沿用样例 {sample.name}，请看一看是否还合适。")
    return redirect_to("practice_sample.edit", sample_id=sample.id)


photographs = AttachmentViews(
    kind="sample",
    endpoint="practice_sample.edit",
    find_editable=editable_sample,
    find_readable=partial(sample_for, "read_practice"),
    most_files=MOST_SAMPLE_FILES,
    refusal_if_full=f"一个样例最多 {MOST_SAMPLE_FILES} 张照片。",
    noun="照片",
    only_images=True,
    refuse_change=lambda sample: refuse_outside_practice(sample.round),
    template="appraisal/practice/_sample_files.html",
)
serve_files(bp, "/samples/<int:sample_id>/files", photographs)


@bp.route("/samples/<int:sample_id>/removal", methods=["GET", "POST"])
def remove(sample_id: int) -> Response:
    sample = editable_sample(sample_id)
    form = Form()
    return form_view(
        form,
        lambda: remove_sample(sample, by=current_user),
        f"已删除样例 {sample.name}。",
        back=(url_for("practice_sample.edit", sample_id=sample_id), sample.name),
        then=url_for("practice.index", round_id=sample.round_id),
        heading="删除样例",
        submit="删除",
        danger=True,
        intro=f"{sample.name}删除以后不能恢复，评委在上面的试评也一起删除。不影响正式评分。",
    )
