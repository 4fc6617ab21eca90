"""Apply the user's answers while an uploaded list is read, among them the year of a yearly list.

The functions change `answers` and `day` of a detached batch, and `staging.stage` stores both. `AnswerSubject`
explains the keys of `answers`.
"""

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial
from pathlib import PurePath

from sqlalchemy import select

from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.cells.plan_dates import year_in
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.headings import SECTIONS
from xiqiao.imports.importers import Importer
from xiqiao.imports.models import Batch, BatchState
from xiqiao.imports.tables.reader import read_workbook
from xiqiao.imports.tables.rows import ERROR, NOTE, WARNING, Row, RowFinding, Tables
from xiqiao.imports.tables.texts import (
    ANSWER_READ,
    LEFT_OUT_SENTENCES,
    READ_ANYWAY_SENTENCES,
    ROW_NOT_READ,
    WHETHER_STRUCK,
    WHICH_YEAR,
    FindingKind,
    left_out_key,
    row_key,
)
from xiqiao.imports.tables.yes_no_columns import questions_about, settle_yes_no_columns

#: Number of earlier batches that are searched.
BATCHES_SEARCHED = 40


def _imported_batches(kind: str) -> Sequence[Batch]:
    """Return the latest confirmed batches of this kind, newest first, except those limited to certain units."""
    query = select(Batch).where(Batch.kind == kind, Batch.state == BatchState.CONFIRMED, Batch.limited_to == "")
    return db.session.scalars(query.order_by(Batch.id.desc()).limit(BATCHES_SEARCHED)).all()


def earlier_column_answers(kind: str, headers: Collection[str], taken_keys: Collection[str] = ()) -> dict[str, str]:
    """Return the meanings that users chose for these headers in earlier imports of this kind, as {header: column key}.

    The latest choice wins, and "" means that the column is not read. Answers about the layout, such as the header row
    or a column without a header, are reused only from a list with exactly the same headers. Answers from other lists
    are skipped if their key is in `taken_keys` or was already assigned.
    """
    answers: dict[str, str] = {}
    for batch in _imported_batches(kind):
        earlier_answers = batch.answers_about("columns")
        if earlier_answers and {column.word for column in batch.columns_read} == {*headers}:
            return earlier_answers | answers
        for column in batch.columns_read:
            key = earlier_answers.get(column.word)
            is_free = not key or key not in (*taken_keys, *answers.values())
            if key is not None and is_free and column.row and column.word in headers and column.word != SECTIONS:
                answers.setdefault(column.word, key)
    return answers


def _earlier_yes_no_answers(kind: str, rows: Sequence[Row]) -> dict[str, str]:
    """Return, by question, the latest answers from earlier imports of this kind about the rows' yes/no columns."""
    questions = questions_about(rows)
    answers: dict[str, str] = {}
    for batch in reversed(_imported_batches(kind) if questions else []):
        answers |= {question: answer for question, answer in batch.given_answers.items() if question in questions}
    return answers


def _earlier_unit_answers(rows: Sequence[Row]) -> dict[str, str]:
    """Map unclear unit names to the units that users chose for them in earlier lists. The latest answer counts.

    Names that occur nowhere in these rows are dropped, so that the preview does not list them.
    """
    is_read = Batch.state.in_([BatchState.READY, BatchState.CONFIRMED])
    query = (
        select(Batch.answers).where(is_read, Batch.limited_to == "").order_by(Batch.id.desc()).limit(BATCHES_SEARCHED)
    )
    units = dict[str, str]()
    for answers in reversed(db.session.scalars(query).all()):
        units |= {word: name for word, name in answers.get("units", {}).items() if name}
    if not units:
        return {}
    text = "\n".join({str(value) for row in rows for value in (*row.values.values(), *row.list_names)})
    return {word: name for word, name in units.items() if all(part in text for part in word.split())}


def read_sheets(batch: Batch, importer: Importer, sheets: Sequence[RawSheet]) -> Tables:
    """Read the sheets into rows, using the answers that the user gave for this batch.

    At the first reading, the meanings chosen for the same headers in earlier imports are reused, and copied to
    `batch.answers`. A table without any rows gets a warning.
    """
    answers = batch.given_answers
    default_year = batch.day.year if _is_yearly(importer) else None
    read = partial(
        read_workbook,
        sheets,
        importer.columns,
        answers=answers,
        year=year_in(answers.get(WHICH_YEAR) or batch.name) or default_year,
        file=PurePath(batch.name).stem,
    )
    tables = read(batch.answers_about("columns"))
    is_first_reading = batch.answers.keys() <= {"units"}
    taken_keys = {heading.key for heading in tables.headings.values() if not heading.is_doubtful}
    if is_first_reading and (earlier_answers := earlier_column_answers(batch.kind, tables.headings, taken_keys)):
        batch.answers = batch.answers | {"columns": earlier_answers}
        tables = read(earlier_answers)
        sentence = "表头和上次导入的一样的列，按上次的说明读入。"
        tables.findings.append(RowFinding(NOTE, "各列", sentence=sentence))
    headings = [*tables.headings.values()]
    has_errors = any(finding.level is ERROR for finding in tables.findings)
    has_rows = not all(row.is_skipped for row in tables.rows)
    if tables.has_table and not (has_rows or has_errors or any(heading.is_doubtful for heading in headings)):
        sentence = "表头下面没有可以导入的行。请核对是不是传了空表，或者没有保存。"
        tables.findings.append(RowFinding(WARNING, headings[0].sheet, sentence=sentence, kind=FindingKind.NO_ROWS))
    return tables


def apply_answers(batch: Batch, importer: Importer, tables: Tables) -> None:
    """Apply the user's answers to the rows in place: include or exclude rows, and set the year of a yearly list.

    Each row also gets the answers, and the title, sheet name and file name of its list, for the importer. The titles
    and the units chosen in earlier lists are kept in `batch.answers` too, because confirming compares the rows again
    and needs the same input.
    """
    batch.answers = batch.answers | {"titles": tables.titles}
    for row in tables.rows:
        row.list_names = names_of_list(batch, row.sheet)
    batch.answers = batch.answers | {"known": _earlier_unit_answers(tables.rows)}
    earlier_units = batch.earlier_units  # those just stored, without the names that the user reopened or answered anew
    if yes_no_answers := _earlier_yes_no_answers(batch.kind, tables.rows):
        batch.answers = batch.answers | {"units": yes_no_answers | batch.answers_about("units")}
    answers = batch.given_answers
    struck_answer = answers.get(WHETHER_STRUCK, "")
    row_answers = batch.answers_about("rows")
    settle_yes_no_columns(tables.rows, answers, of_members=any(column.is_membership for column in importer.columns))
    for row in tables.rows:
        row.answers = answers
        row.earlier_units = earlier_units
        is_included = row_key(row.sheet, row.number) in row_answers
        row.findings = [
            _settled_finding(finding, struck_answer=struck_answer, is_included=is_included) for finding in row.findings
        ]
        if left_out_key(row.sheet, row.number, row.title) in row_answers:
            sentence = f"按说明，{ROW_NOT_READ}"
            row.findings.append(RowFinding(ERROR, row.sheet, row.number, sentence=sentence, kind=FindingKind.LEFT_OUT))
    if _is_yearly(importer):
        _apply_year(batch, importer, tables)


def _is_yearly(importer: Importer) -> bool:
    return importer.day_label != "" and importer.likely_year(today()) is not None


def names_of_list(batch: Batch, sheet: str) -> tuple[str, ...]:
    """Return all texts that may name the unit of a sheet: its title, the sheet's name and the file's name."""
    title = batch.answers_about("titles").get(sheet)
    return tuple(filter(None, (title, sheet, PurePath(batch.name).stem)))


def _settled_finding(finding: RowFinding, *, struck_answer: str, is_included: bool) -> RowFinding:
    """Apply the user's decision to an error that keeps a row out; return any other finding unchanged.

    The error becomes a warning if the user included this row, or all rows that are struck out. For a struck-out row
    that the user chose not to read, its kind becomes `LEFT_OUT`, so that the question is not asked again.
    """
    is_struck = finding.kind == FindingKind.STRUCK
    if finding.kind in LEFT_OUT_SENTENCES and (is_included or (is_struck and struck_answer == ANSWER_READ)):
        return finding._replace(level=WARNING, sentence=READ_ANYWAY_SENTENCES[finding.kind], kind="")
    return finding._replace(kind=FindingKind.LEFT_OUT) if is_struck and struck_answer else finding


def _apply_year(batch: Batch, importer: Importer, tables: Tables) -> None:
    """Set `batch.day` to the year in the list's titles, sheet names or file name, with a warning if that changes it.

    If they name no year or several, the batch keeps the year of the upload. Each sheet's year then fills the rows'
    empty "year" values. If the importer has no such column, the rows of a sheet of another year get an error.
    """
    years = {row.sheet: next(filter(None, map(year_in, row.list_names)), None) for row in tables.rows}
    named_years = {year for year in years.values() if year}
    if len(named_years) == 1:
        (year,) = named_years
        if year != batch.day.year:
            batch.day = date(year, 1, 1)
            sentence = f"表里写的是{year}年，按{year}年的读入。"
            tables.findings.append(RowFinding(WARNING, "年份", sentence=sentence))
        return
    column = next((column for column in importer.columns if column.key == "year"), None)
    for row in tables.rows:
        year = years[row.sheet] or batch.day.year
        if column:
            row.values["year"] = row.values.get("year") or column.read(str(year))
        elif year != batch.day.year:
            sentence = f"这张工作表是{year}年的，这一批是{batch.day.year}年的。请每年各上传一次。"
            row.findings.append(RowFinding(ERROR, row.sheet, row.number, sentence=sentence))
