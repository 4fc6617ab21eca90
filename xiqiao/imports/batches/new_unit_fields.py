"""Form fields in which the user agrees to create the new units that a list names, or corrects them."""

from collections.abc import Iterator
from typing import Any

from wtforms import BooleanField, RadioField, SelectField, StringField
from wtforms.validators import Length, Optional

from xiqiao.core.fields import choices
from xiqiao.core.forms import Form
from xiqiao.imports.models import Batch
from xiqiao.imports.tables.rows import NewUnit
from xiqiao.imports.tables.texts import (
    ANSWER_DECLINE,
    ANSWER_ESTABLISH,
    ANSWER_KEEP_NAME,
    ANSWER_RENAME,
    establishment_question,
    kind_question,
    parent_question,
    renaming_question,
)

_PREDECESSOR_CHOICES = (
    (ANSWER_RENAME, "是同一个支部，改用表里的名称"),
    (ANSWER_KEEP_NAME, "是同一个支部，名称不改"),
    (ANSWER_ESTABLISH, "是分设或合并出来的，新设"),
)


def _numbered(batch: Batch) -> Iterator[tuple[int, NewUnit]]:
    """Yield (position in `batch.questions`, unit) for each new unit that still needs the user's agreement."""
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
        is_declined = batch.answers_about("units").get(establishment_question(unit.question)) == ANSWER_DECLINE
        fields[f"without_{number}"] = BooleanField("不设立，这些行先不导", default=is_declined)
        if unit.predecessor:
            fields[f"same_{number}"] = RadioField(
                "是同一个支部吗", choices=choices(_PREDECESSOR_CHOICES), default=unit.predecessor.likely_answer
            )
    return fields


def new_unit_answers(form: Form, batch: Batch) -> dict[str, str]:
    """Convert the posted fields about new units to answers by question: create, decline, rename, parent and kind.

    A unit is created if its fields were posted, unless the user declined it or said that it is an existing unit.
    """
    answers = {}
    for number, unit in _numbered(batch):
        parent = form[f"parent_{number}"]
        declined = form[f"without_{number}"]
        if parent.raw_data and declined.data != declined.default:
            answers[establishment_question(unit.question)] = ANSWER_DECLINE if declined.data else ""
        if not parent.raw_data or form[f"unit_{number}"].data or declined.data:
            continue
        if unit.name != unit.question:  # the name is an earlier answer, which the empty field must not erase
            answers[unit.question] = unit.name
        if unit.predecessor and (same := form[f"same_{number}"]).raw_data:
            renaming = renaming_question(unit.predecessor.name, unit.name)
            answers[renaming] = ANSWER_RENAME if same.data == ANSWER_RENAME else ""
            if same.data == ANSWER_KEEP_NAME:
                answers[unit.question] = unit.predecessor.name
            if same.data != ANSWER_ESTABLISH:
                answers[establishment_question(unit.question)] = ""
                continue
        answers[establishment_question(unit.question)] = ANSWER_ESTABLISH
        if parent.data != unit.parent or unit.refusal:
            answers[parent_question(unit.name)] = parent.data or ""
        if (kind := form[f"kind_{number}"].data) or unit.refusal:
            answers[kind_question(unit.name)] = kind or ""
    return answers
