"""Form with the questions about an uploaded list: its columns, the units that it names, and missing values."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from wtforms import BooleanField, HiddenField, RadioField, SelectField, StringField
from wtforms.validators import Length, Optional, ValidationError

from xiqiao.core.clock import today
from xiqiao.core.fields import DayField, choices
from xiqiao.core.forms import Form
from xiqiao.imports.batches.files import sheets_path, stored_sheets
from xiqiao.imports.batches.new_unit_fields import new_unit_answers, new_unit_fields
from xiqiao.imports.cells.columns import HEADER_WITHIN, Column
from xiqiao.imports.cells.names import likely_unit
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.headings import SECTIONS, ColumnHeading
from xiqiao.imports.headers.row_states import ROW_STATE
from xiqiao.imports.headers.rows import NO_HEADER_ROW, header_question
from xiqiao.imports.importers import Importer, importers
from xiqiao.imports.models import Batch
from xiqiao.imports.tables.texts import FIRST_DAY, WHICH_YEAR, question_for_all

#: Value of the choice 不读. It cannot be "", which means that the question is unanswered.
NOT_READ = "-"
ANSWER_LENGTH = Length(max=100, message="最多 100 个字。")


class AnswersForm(Form):
    """Answers to the questions about a list. `answers_form` adds a field `unit_N` for each, whatever it is about."""

    #: Sheets of the list, by the name of the field that chooses their header row.
    sheets: Mapping[str, RawSheet]

    #: Fingerprint of the preview. The fields are numbered, so they do not fit the questions of another preview.
    drawn_from = HiddenField()
    #: Posted with the open questions, since radio buttons post nothing while none is chosen.
    shows_questions = BooleanField()
    #: Posted by the button of `Importer.optional_answer`.
    gives_optional_answer = BooleanField()

    def question_answers(self, batch: Batch) -> dict[str, str]:
        """Return the answers by question. An empty answer means that the question is asked again.

        Fields that were not posted give no answer, because they only hold a default that the user has not seen.
        """
        fields = {question: self[f"unit_{number}"] for number, question in enumerate(batch.questions)}
        answers = dict.fromkeys(fields, "") if self.shows_questions.data else {}
        answers |= {question: field.data for question, field in fields.items() if field.raw_data}
        answers |= new_unit_answers(self, batch)
        if self.gives_optional_answer.data and (optional := importers()[batch.kind].optional_answer):
            answers[optional.question] = optional.answer
        for number, question in enumerate(settled_answers(batch)):
            if self[f"again_{number}"].data:
                answers[question] = ""
        return answers


def settled_answers(batch: Batch) -> dict[str, str]:
    """Return the answers by question that the user may reopen: this batch's, and units chosen in earlier lists."""
    answers = batch.earlier_units | batch.given_answers
    return {question: answer for question, answer in answers.items() if question != FIRST_DAY}


def column_answers(form: Form, headings: Sequence[ColumnHeading]) -> dict[str, str]:
    """Return the posted choices as {header: column key}, plus the header row that was chosen for each sheet.

    Unanswered fields are left out, and 不读 gives "". The upload of rubrics passes a plain form with `column_fields`,
    which has no fields for header rows.
    """
    answers = {heading.word: form[f"column_{number}"].data for number, heading in enumerate(headings)}
    if isinstance(form, AnswersForm):
        answers |= {header_question(sheet.name): form[name].data for name, sheet in form.sheets.items()}
    return {question: "" if key == NOT_READ else key for question, key in answers.items() if key}


def answers_form(batch: Batch) -> AnswersForm:
    """Build the form that asks about a batch's columns, header rows, units, date and other open questions.

    Its defaults show how the list is read now, and it has a checkbox to reopen each answered question.
    """
    importer = importers()[batch.kind]
    answers = batch.answers_about("columns")
    fields = column_fields(batch.columns_read, importer.columns, answers)
    unclear_units = batch.unclear_units
    with_predecessor = {question for question, unit in batch.proposed_units.items() if unit.predecessor}
    for number, (question, proposals) in enumerate(batch.questions.items()):
        if question in unclear_units:
            fields[f"unit_{number}"] = _unit_field(question, () if question in with_predecessor else proposals)
        else:
            fields[f"unit_{number}"] = _question_field(question, proposals, importer)
    fields |= new_unit_fields(batch)
    if importer.day_label and importer.likely_year(today()) is None:
        fields["day"] = DayField(importer.day_label, [Optional()], is_past=not importer.looks_ahead, default=batch.day)
    for number, (question, answer) in enumerate(settled_answers(batch).items()):
        fields[f"again_{number}"] = BooleanField(f"{question} {answer}")
    stored = stored_sheets(batch.id) if sheets_path(batch.id).exists() else []
    sheets = {f"header_{number}": sheet for number, sheet in enumerate(stored)}
    for name, sheet in sheets.items():
        question = header_question(sheet.name)
        row_numbers = ("", NO_HEADER_ROW, *(str(number) for number, *_ in sheet.rows[:HEADER_WITHIN]))
        options = choices((number, number) for number in row_numbers)
        fields[name] = RadioField(question, choices=options, default=answers.get(question, ""))
    form: AnswersForm = type("AnswersOfBatchForm", (AnswersForm,), fields | {"sheets": sheets})()
    form.drawn_from.data = form.drawn_from.data or batch.fingerprint
    return form


def column_fields(
    headings: Sequence[ColumnHeading], columns: Sequence[Column], answers: Mapping[str, str]
) -> dict[str, Any]:
    """Return a field for each column, to choose its meaning. A doubtful column is offered only unused meanings.

    Headings between the rows (`SECTIONS`) can only be read as they were, or not at all.
    """
    labels = {column.key: column.label for column in columns} | {ROW_STATE: "这一行是否有效"}
    used_keys = {heading.key for heading in headings}
    fields: dict[str, Any] = {}
    for number, heading in enumerate(headings):
        is_answered = heading.word in answers
        may_propose = not is_answered and heading.likely_key not in used_keys
        proposed_key = heading.key or (heading.likely_key if may_propose else "")
        keys = [*labels]
        if heading.word == SECTIONS:
            keys = [key for key in keys if key == heading.key]
        elif heading.is_doubtful:
            free_keys = {*heading.other_keys, proposed_key} - used_keys
            keys = sorted((key for key in keys if key in free_keys), key=lambda key: key != proposed_key)
        options = [*((key, labels[key]) for key in keys), (NOT_READ, "不读")]
        default = proposed_key or NOT_READ
        if heading.is_doubtful and not proposed_key and not is_answered:
            options.insert(0, ("", "请选择"))
            default = ""
        fields[f"column_{number}"] = SelectField(heading.word, choices=choices(options), default=default)
    return fields


def _readable_by(column: Column) -> Callable[[Form, StringField], None]:
    """Return a validator that refuses values which the column cannot read."""

    def check(_form: Form, field: StringField) -> None:
        try:
            column.read(field.data)
        except ValueError as error:
            raise ValidationError(str(error)) from error

    return check


def _unit_field(unclear_name: str, similar_units: Sequence[str]) -> Any:
    """Make a field that asks which unit a name means.

    A single similar unit is the default if it contains the name. Otherwise the hint names it, as after a renaming.
    """
    default = likely_unit(unclear_name, similar_units)
    hint = f"是不是{similar_units[0]}？" if len(similar_units) == 1 and not default else ""
    return StringField(f"“{unclear_name}”是哪个单位", [ANSWER_LENGTH], description=hint, default=default)


def _question_field(question: str, answers: Sequence[str], importer: Importer) -> Any:
    """Return a select field if there are several `answers`; else a text field, with a single answer as its default."""
    if len(answers) > 1:
        options = choices([("", "请选"), *((answer, answer) for answer in answers)])
        return SelectField(question, choices=options, default="")
    default = "".join(answers)
    if question == WHICH_YEAR:
        default = str(importer.likely_year(today()) or today().year)
    for column in importer.columns:
        if column.is_shared and question == question_for_all(column.label):
            checks = [ANSWER_LENGTH, _readable_by(column)]
            return StringField(question, checks, description=f"例如 {column.example}", default=default)
    return StringField(question, [ANSWER_LENGTH], default=default)
