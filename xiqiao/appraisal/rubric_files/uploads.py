"""Upload of a table of indicators. If its columns are unclear, the file is stored until the person has named them."""

import json
import re
from collections.abc import Sequence
from dataclasses import dataclass

from flask import abort, request
from flask_wtf.file import FileField, FileRequired
from wtforms import HiddenField

from xiqiao.appraisal.rubric_files.columns import COLUMNS
from xiqiao.appraisal.rubric_files.importer import UnknownColumns, read_rubric, read_sheets
from xiqiao.appraisal.rubrics.drafts import RubricDraft
from xiqiao.core.db import reading_aside
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.forms import Form
from xiqiao.core.text.fingerprints import text_digest
from xiqiao.imports.batches.files import folder
from xiqiao.imports.batches.forms import column_answers, column_fields
from xiqiao.imports.batches.rereading import refuse_duplicates
from xiqiao.imports.cells.columns import spaceless
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.formats.workbook import SUFFIXES
from xiqiao.imports.headers.headings import ColumnHeading
from xiqiao.imports.stored_forms import heading_as_json, heading_from_json, sheet_as_json, sheet_from_json
from xiqiao.organisation.data_sources import source_labels

#: Key of a stored file: the SHA-256 of its content. Nothing else may become part of a path.
UPLOAD_KEY = re.compile(r"[0-9a-f]{64}")


class RubricFileForm(Form):
    file = FileField("考评表", [FileRequired("请选择文件。")], render_kw={"accept": ",".join(SUFFIXES)})


@dataclass
class RubricUpload:
    """Outcome of an upload. Without a draft, the form is shown again and asks about `headings`, if any."""

    form: RubricFileForm
    #: Name of the uploaded file.
    name: str = ""
    draft: RubricDraft | None = None
    headings: Sequence[ColumnHeading] = ()


def read_upload() -> RubricUpload:
    """Read the posted file, or a stored file together with the posted answers about its columns."""
    key = request.form.get("table")
    return _read_stored_file(key) if key else _read_file()


def _read_file() -> RubricUpload:
    """Read an uploaded file. If its columns are unclear, store it, and return a form that asks about them."""
    form = RubricFileForm()
    if not form.validate_on_submit():
        return RubricUpload(form)
    name = form.file.data.filename or ""
    headings: Sequence[ColumnHeading] = ()
    try:
        with reading_aside():  # parsing is slow, and must not block other writers
            draft = read_rubric(form.file.data.read(), name, source_labels())
            return RubricUpload(form, name=name, draft=draft)
    except RuleBroken as error:
        if isinstance(error, UnknownColumns) and any(heading.is_doubtful for heading in error.headings):
            headings = error.headings
            key = _store_sheets(name, error.sheets, headings)
            form = _columns_form(key, headings)
            if _is_readable_as_proposed(error):
                return RubricUpload(form, headings=headings)
        form.refuse(error)
    return RubricUpload(form, headings=headings)


def _is_readable_as_proposed(error: UnknownColumns) -> bool:
    """Return whether the proposed columns give a table, so that the person only has to confirm them."""
    answers = {spaceless(heading.word): heading.likely_key for heading in error.headings if heading.likely_key}
    try:
        read_sheets(error.sheets, "", source_labels(), answers=answers)
    except RuleBroken:
        return False
    return True


def _read_stored_file(key: str) -> RubricUpload:
    """Read a stored file with the answers about its columns. Raises RuleBroken if it was deleted."""
    if not UPLOAD_KEY.fullmatch(key):
        abort(404)
    path = folder() / f"{key}.json"
    if not path.exists():
        raise RuleBroken("读过的表格已经清理，请重新上传。")
    upload = json.loads(path.read_text("utf-8"))
    sheets = [sheet_from_json(sheet) for sheet in upload["sheets"]]
    headings = [heading_from_json(heading) for heading in upload["headings"]]
    form = _columns_form(key, headings)
    if form.validate_on_submit():
        answers = column_answers(form, headings)
        try:
            refuse_duplicates([column for column in COLUMNS if column.key != "text"], answers)
            draft = read_sheets(sheets, upload["name"], source_labels(), answers=answers)
            return RubricUpload(form, name=upload["name"], draft=draft)
        except RuleBroken as error:
            form.refuse(error)
    return RubricUpload(form, headings=headings)


def _store_sheets(name: str, sheets: Sequence[RawSheet], headings: Sequence[ColumnHeading]) -> str:
    """Store the parsed sheets in the imports' staging folder, whose cleanup removes them. Return their key."""
    upload = {"name": name, "sheets": [*map(sheet_as_json, sheets)], "headings": [*map(heading_as_json, headings)]}
    content = json.dumps(upload, ensure_ascii=False)
    key = text_digest(content)
    folder().mkdir(exist_ok=True)
    (folder() / f"{key}.json").write_text(content, "utf-8")
    return key


def _columns_form(key: str, headings: Sequence[ColumnHeading]) -> RubricFileForm:
    """Build the form with a question for each column in place of the file."""
    # Several columns can be 评分标准, so one that is read as such must not use up that choice.
    headings = [
        heading._replace(key="", likely_key="text") if heading.key == "text" else heading for heading in headings
    ]
    fields = column_fields(headings, COLUMNS, {}) | {"file": None, "table": HiddenField(default=key)}
    form: RubricFileForm = type("RubricColumnsForm", (RubricFileForm,), fields)()
    return form
