"""Whatever comes in as a workbook: no page returns 500, the register stays as it is, no refusal takes long."""

import io
import random

import pytest
from sqlalchemy import select, text
from werkzeug.datastructures import FileStorage
from werkzeug.test import encode_multipart

from tests.imports.hostile import cpu, hostile
from xiqiao.core.db import db
from xiqiao.imports.batches.files import folder
from xiqiao.imports.batches.staging import read_batch
from xiqiao.imports.models import Batch, BatchState

#: In CPU: on a busy machine the clock is no measure. The dearest refusal takes four; a file that has us compute for as
#: long as it likes takes more than any machine's difference.
MOST_SECONDS = 15.0
KINDS = {"units": "lin", "members": "lin", "posts": "lin", "accounts": "axi"}
REGISTER = ("unit", "unit_state", "unit_term", "member", "member_fact", "post", "visit", "account", "role_grant")


def register() -> dict[str, list[tuple[object, ...]]]:
    """Every row of it."""
    found = {
        name: [tuple(row) for row in db.session.execute(text(f"SELECT * FROM {name} ORDER BY id"))] for name in REGISTER
    }
    db.session.rollback()
    return found


class Sender:
    """Uploads as somebody who may, has it read as the worker does, and looks at all that comes of it."""

    def __init__(self, app, visitor) -> None:
        self.app, self.errors = app, []
        self.people = {login: visitor(login) for login in set(KINDS.values())}

    def send(self, kind: str, what: str, name: str, content: bytes) -> None:
        person = self.people[KINDS[kind]]
        client = person.client
        begun = cpu()
        fields = {"csrf_token": person.token(), "day": "2026-1-1"}
        file = FileStorage(io.BytesIO(content), filename=name or None)
        boundary, body = encode_multipart({**fields, "file": file})
        form = f"multipart/form-data; boundary={boundary}"
        with client.post(f"/imports/{kind}/new", data=body, content_type=form) as response:
            status, location = response.status_code, response.headers.get("Location", "")
        if status != 303:
            self.judge(what, status, cpu() - begun)
            return
        key = int(location.rsplit("/", 1)[1])
        with self.app.app_context():
            read_batch(key)
            state = db.session.scalars(select(Batch.state).where(Batch.id == key)).one()
            db.session.rollback()
        if state is BatchState.FAILED:
            self.judge(what, 200, cpu() - begun)
        else:
            self.judge(what, 200 if state is BatchState.READY else 500, 0)
        for path in ("", "?action=error", "?number=2", "/findings", "/progress"):
            self.judge(what, client.get(f"/imports/batches/{key}{path}").status_code, 0)

    def judge(self, what: str, status: int, seconds: float) -> None:
        if status >= 500:
            self.errors.append(f"{what}: {status}")
        if seconds > MOST_SECONDS:
            self.errors.append(f"{what}: refused after {seconds:.1f} s")


@pytest.mark.usefixtures("programs_started")
def test_malformed_workbooks_cause_no_server_error_and_change_no_data(app, visitor, seed, amount):
    chance = random.Random(seed)
    app.testing = False  # an error returns 500, as it would in the office
    sender = Sender(app, visitor)
    with app.app_context():
        before = register()
    for _ in range(amount(10, 500)):
        what, name, content = hostile(chance)
        sender.send(chance.choice(list(KINDS)), what, name, content)
    with app.app_context():
        assert register() == before
        assert not list(folder().glob("*.xlsx")), "no workbook is kept"
    assert not sender.errors, "\n".join(sorted(set(sender.errors)))
