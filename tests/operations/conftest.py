import pytest

from tests.support.cast import unit
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.store import store_content
from xiqiao.operations.backups.actions import create_backup


@pytest.fixture
def run(app):
    """Return a function that runs a command, and returns its exit code and output."""

    def invoke(*arguments: str) -> tuple[int, str]:
        done = app.test_cli_runner().invoke(args=list(arguments))
        assert done.exception is None or isinstance(done.exception, SystemExit), done.exception
        return done.exit_code, done.output

    return invoke


@pytest.fixture
def attachment(app) -> str:
    """Store an attachment of the unit 东一, and return its digest."""
    with app.app_context():
        digest = store_content(b"minutes of the meeting")
        facts = {"mime": "application/pdf", "octets": 22, "stored_by_id": 1, "stored_at": now()}
        file = File(digest=digest, name="a.pdf", **facts)
        db.session.add(file)
        db.session.flush()
        unit("东一").brand_photo_id = file.id
        db.session.commit()
    return digest


@pytest.fixture
def backup(app, attachment):
    with app.app_context():
        return create_backup()
