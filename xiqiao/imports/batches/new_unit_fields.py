"""Fields in which the user agrees to the units that a list brings along, or corrects them."""

from collections.abc import Iterator
from typing import Any

from wtforms import BooleanField, SelectField, StringField
from wtforms.validators import Length, Optional

from xiqiao.core.fields import choices
from xiqiao.core.forms import Form
from xiqiao.imports.models import Batch
from xiqiao.imports.tables.rows import NewUnit
from xiqiao.imports.tables.texts import ANSWER_DECLINE, ANSWER_FOUND, founding_question, kind_question, parent_question


def _numbered(batch: Batch) -> Iterator[tuple[int, NewUnit]]:
    """Yield the proposed units, each with the number of the question which unit its name means."""
    proposals = batch.proposed_units
    return ((number, proposals[question]) for number, question in enumerate(batch.questions) if question in proposals)


def new_unit_fields(batch: Batch) -> dict[str, Any]:
    fields: dict[str, Any] = {}
    for number, unit in _numbered(batch):
        kinds = choices([("", "按名称和上级"), *((label, label) for label in unit.kinds)])
        fields[f"parent_{number}"] = StringField(
            "新设单位的上级", [Length(max=100, message="最多 100 个字。")], default=unit.parent
        )
        fields[f"kind_{number}"] = SelectField("类别", [Optional()], choices=kinds, default="")
        is_declined = batch.answers_about("units").get(founding_question(unit.question)) == ANSWER_DECLINE
        fields[f"without_{number}"] = BooleanField("不设立，这些行先不导", default=is_declined)
    return fields


def new_unit_answers(form: Form, batch: Batch) -> dict[str, str]:
    """Return the answers about the proposed units. One is founded if its fields were posted and name no other unit."""
    answers = {}
    for number, unit in _numbered(batch):
        parent = form[f"parent_{number}"]
        declined = form[f"without_{number}"]
        if parent.raw_data and declined.data != declined.default:
            answers[founding_question(unit.question)] = ANSWER_DECLINE if declined.data else ""
        if not parent.raw_data or form[f"unit_{number}"].data or declined.data:
            continue
        answers[founding_question(unit.question)] = ANSWER_FOUND
        if unit.name != unit.question:  # the name is an earlier answer, which the empty field must not erase
            answers[unit.question] = unit.name
        if parent.data != unit.parent or unit.refusal:
            answers[parent_question(unit.name)] = parent.data or ""
        if (kind := form[f"kind_{number}"].data) or unit.refusal:
            answers[kind_question(unit.name)] = kind or ""
    return answers
