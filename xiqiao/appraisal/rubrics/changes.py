"""Form to review a rubric line by line: answer questions about unclear criteria, and correct what was misread."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from types import SimpleNamespace
from typing import Any

from wtforms import BooleanField, RadioField, SelectField, StringField
from wtforms.validators import Length, Optional

from xiqiao.appraisal.forms import checked_by
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, Scale, points_from, points_text
from xiqiao.appraisal.rubrics.models import FULL_WEIGHT
from xiqiao.appraisal.rubrics.versions import rescaled, weight_of
from xiqiao.appraisal.rubrics.wording import PROPOSED_STEP, PROPOSED_TIERS
from xiqiao.core.fields import choices, text_field
from xiqiao.core.forms import Form

#: Kinds that the form offers, labelled for judges. A line of any other kind keeps that kind.
KIND_LABELS = {
    IndicatorKind.DEDUCT: "扣分",
    IndicatorKind.MANUAL: "打分",
    IndicatorKind.YESNO: "做到得满分，没做到 0 分",
    IndicatorKind.TIER: "分档（A、B、C、D）",
    IndicatorKind.COUNT: "按次数给分",
}
#: The field `figure` holds the points per occurrence for these kinds, and the step for all others.
PER_OCCURRENCE = (IndicatorKind.DEDUCT, IndicatorKind.COUNT, IndicatorKind.BONUS, IndicatorKind.MALUS)


def with_points(lines: Sequence[DraftLine], form_data: Mapping[str, str]) -> list[DraftLine]:
    """Fill in missing points from the form, and parse the criteria of those lines again."""
    return [_with_points(line, form_data.get(f"most_{line.row}", "")) if line.lacks_points else line for line in lines]


def _with_points(line: DraftLine, points: str) -> DraftLine:
    with suppress(ValueError):  # the field shows its error
        return replace(line, scale=replace(line.scale, most=points_from(points))).as_worded
    return line


def table_form(base: type[Form], lines: Sequence[DraftLine], **options: Any) -> Form:
    """Build the form. Each line has fields for corrections, and a question if its criteria are unclear."""
    fields: dict[str, Any] = {"is_scaled": BooleanField("就按这些分，折成 100 分")}
    defaults: dict[str, Any] = {}
    for line in lines:
        row = line.row
        if line.lacks_points:
            fields[f"most_{row}"] = _points_field(line.title)
            continue
        if line.is_unclear:
            labels = [(str(number), proposal.label) for number, proposal in enumerate(line.reading.proposals)]
            question = line.reading.question or "怎么给分？"
            fields[f"answer_{row}"] = RadioField(question, [Optional()], choices=choices(labels), validate_choice=False)
        labels_by_kind = {line.kind: line.kind.label} if line.kind and line.kind not in KIND_LABELS else KIND_LABELS
        kinds = [(kind.value, label) for kind, label in labels_by_kind.items()]
        if line.kind is None:
            kinds.insert(0, ("", "按上面选的"))
        fields |= {
            f"title_{row}": text_field("名称", 60, "请填写名称。", autocomplete="off"),
            f"text_{row}": text_field("评分标准", 1000, rows=2),
            f"most_{row}": _points_field("满分"),
            f"kind_{row}": SelectField("怎么评", choices=choices(kinds)),
            f"figure_{row}": _points_field("每次几分"),
            f"cap_{row}": _points_field("最多扣"),
        }
        defaults |= {f"{name}_{row}": value for name, value in _field_values(line).items()}
    form: Form = type("TableForm", (base,), fields)(data=defaults | options.pop("data", {}), **options)
    return form


def _field_values(line: DraftLine) -> dict[str, str]:
    scale = line.scale
    figure = scale.per if line.kind in PER_OCCURRENCE else scale.step
    return {
        "title": line.title,
        "text": line.text,
        "most": points_text(scale.most),
        "kind": line.kind.value if line.kind else "",
        "figure": "" if figure is None or line.kind is None else points_text(figure),
        "cap": "" if scale.cap is None else points_text(scale.cap),
    }


def _points_field(label: str) -> StringField:
    return StringField(label, [Optional(), Length(max=10), checked_by(points_from)], render_kw={"inputmode": "decimal"})


def changed_lines(form: Form, lines: Sequence[DraftLine]) -> list[DraftLine]:
    """Return the lines updated from a valid form. Weights that were scaled from the points are scaled again."""
    new_lines = [_changed_line(form, line) if f"kind_{line.row}" in form else line for line in lines]
    was_scaled = any(line.weight for line in lines) and rescaled(lines) == list(lines)
    return rescaled(new_lines) if was_scaled else new_lines


def _changed_line(form: Form, line: DraftLine) -> DraftLine:
    """Return a line updated from its fields. A changed kind replaces the question's answer; a figure amends it."""
    names = ("title", "text", "most", "kind", "figure", "cap")
    values = {name: form[f"{name}_{line.row}"].data or "" for name in names}
    most = points_from(values["most"]) if values["most"] else line.scale.most
    only = line.scale.only if most <= line.scale.most else ()  # else nobody could give the full points
    scale = replace(line.scale, most=most, only=only)
    changed_line = replace(line, title=values["title"], text=values["text"], scale=scale)
    kind = IndicatorKind(values["kind"]) if values["kind"] else line.kind
    answer = form[f"answer_{line.row}"].data if f"answer_{line.row}" in form else ""
    proposals = {str(number): proposal for number, proposal in enumerate(line.reading.proposals)} if answer else {}
    is_old_figure = values["figure"] == _field_values(line)["figure"]
    if answer in proposals and kind is line.kind:
        kind = proposals[answer].kind
        changed_line = replace(changed_line, kind=kind, scale=replace(proposals[answer].scale, most=most))
        values = {name: values[name] or proposed for name, proposed in _field_values(changed_line).items()}
    elif kind is IndicatorKind.MANUAL and line.kind in PER_OCCURRENCE and is_old_figure:
        values["figure"] = ""  # the field still holds the points per occurrence, which are no step
    scale = _changed_scale(changed_line, kind, figure=values["figure"], cap=values["cap"])
    return replace(changed_line, kind=kind, scale=scale)


def _changed_scale(line: DraftLine, kind: IndicatorKind | None, *, figure: str, cap: str) -> Scale:
    """Return the scale updated from the fields. If the kind changed, only the full points are carried over."""
    scale = line.scale if kind is line.kind else Scale(line.scale.most)
    if kind is IndicatorKind.TIER:
        return replace(scale, tiers=scale.tiers or PROPOSED_TIERS)
    if kind in (IndicatorKind.MANUAL, IndicatorKind.AUTO):
        step = points_from(figure) if figure else PROPOSED_STEP
        scale = replace(scale, step=step, only=scale.only if scale.step in (None, step) else ())
    elif kind in PER_OCCURRENCE:
        scale = replace(scale, per=points_from(figure) if figure else None)
    return _with_cap(scale, cap) if kind is IndicatorKind.DEDUCT else scale


def _with_cap(scale: Scale, cap: str) -> Scale:
    """Return the scale with the typed limit of deductions, which counts only if it is below the full points."""
    most_off = points_from(cap) if cap else None
    return replace(scale, cap=most_off if most_off and most_off < scale.most else None)


def table_context(form: Form, lines: Sequence[DraftLine]) -> SimpleNamespace:
    """Return the values for `_table_check.html`, with the form's changes applied to the lines."""
    with suppress(ValueError):  # the field of an invalid figure shows its error
        lines = changed_lines(form, lines) if form.is_submitted() else lines
    weight = weight_of(lines)
    return SimpleNamespace(
        unclear_lines=[line for line in lines if f"answer_{line.row}" in form],
        clear_lines=[line for line in lines if f"answer_{line.row}" not in form and not line.lacks_points],
        without_points=[line for line in lines if line.lacks_points],
        weight=weight,
        has_full_weight=weight == FULL_WEIGHT,
    )
