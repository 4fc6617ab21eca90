"""A list is taken in and read, as the worker does it; and what was read, for tests of what becomes of it."""

import io
from datetime import date

from werkzeug.datastructures import FileStorage

from tests.imports.books import raw_sheet
from tests.support.cast import account
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches import actions as batches
from xiqiao.imports.batches import queries as batch_queries
from xiqiao.imports.batches.rereading import read_with_answers
from xiqiao.imports.batches.staging import read_batch
from xiqiao.imports.importers import importers
from xiqiao.imports.models import Batch, BatchState
from xiqiao.imports.tables.reader import read_workbook


def taken_in(content, name, kind, day=None):
    """Import a file as the head of the office, and return the batch."""
    return read_now(batches.receive(content, name, importers()[kind], day or today(), by=account("lin"), at=now()))


def read_now(batch):
    """Also once more, after something was answered."""
    db.session.commit()
    key = batch.id
    read_batch(key)
    return db.session.get(Batch, key, populate_existing=True)


def answered(batch, answers):
    """Answer questions by their words, and read the list again."""
    read_with_answers(batch, columns={}, other_answers=answers, at=now())
    return read_now(batch)


def staged_rows(batch):
    return list(db.session.scalars(batch_queries.staged_rows(batch)))


def open_questions(batch):
    """Return the headers of doubtful columns, and the other questions."""
    return [*(each.word for each in batch.columns_read if each.is_doubtful), *batch.questions]


def reasons(batch):
    """Return the reasons why rows are refused."""
    return " ".join(pair[1] for row in staged_rows(batch) for label, pair in row.changed.items() if label == "原因")


def tables_of(importer, *sheets, columns=None, **options):
    """Read sheets without a database. A sheet is a `raw_sheet` or its text; `columns` are the user's answers."""
    sheets = [raw_sheet(sheet) if isinstance(sheet, str) else sheet for sheet in sheets]
    return read_workbook(sheets, importer.columns, columns or {}, **options)


def lines_read(tables):
    """Return each row with its number and values, followed by its findings and questions; then those of the sheets."""
    lines = []
    for row in tables.rows:
        lines.append(" ".join([str(row.number), *(f"{key}={value}" for key, value in row.values.items() if value)]))
        lines += map(finding_text, row.findings)
        lines += [" ".join([question, *answers]) for question, answers in row.asks.items()]
    return lines + [f"{finding.sheet}：{finding_text(finding)}" for finding in tables.findings]


def reading(*arguments, **options):
    return lines_read(tables_of(*arguments, **options))


def finding_text(finding):
    parts = finding.level.label, finding.cell, finding.label, finding.cell_text, finding.sentence, finding.kind
    return " ".join(filter(None, parts))


def stored_batch(**fields):
    """Store a batch without a file: a roster of 林 that waits for confirmation, unless `fields` say otherwise."""
    usual = {"kind": "members", "name": "名册.xlsx", "digest": "", "day": date(2026, 1, 1), "state": BatchState.READY}
    batch = Batch(**usual | {"by_id": 1, "by_name": "林", "received_at": now()} | fields)
    db.session.add(batch)
    db.session.flush()
    return batch


def attempt(reader, cell):
    """Return the value that is read from a cell, and the sentence that refuses it; one of them is None."""
    try:
        return reader(cell), None
    except ValueError as error:
        return None, str(error)


def post_file(person, kind, content, name="名册.xlsx", **fields):
    page = person.open(f"/imports/{kind}/new").form(f"/imports/{kind}/new")
    data = {**page["fields"], **fields, "file": FileStorage(io.BytesIO(content), filename=name)}
    return person.client.post(f"/imports/{kind}/new", data=data, content_type="multipart/form-data")


def read(app, path):
    """Read the batch at this URL, as the worker does."""
    with app.app_context():
        read_batch(int(path.rsplit("/", 1)[1]))


def uploaded(person, content, kind="members", **fields):
    """Upload a list on its page, have it read, and return the URL of its batch."""
    path = post_file(person, kind, content, **fields).location
    read(person.app, path)
    return path


def answered_page(person, path, **values):
    """Answer the questions on the page of a batch, and return the page after it was read again."""
    person.fill_in(path, f"{path}/answers", **values)
    read(person.app, path)
    return person.open(path)


def confirmed_page(person, path):
    person.fill_in(path, f"{path}/confirm")
    return person.open(path)
