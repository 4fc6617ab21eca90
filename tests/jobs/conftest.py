import pytest

from xiqiao.audit.record import record
from xiqiao.jobs.queue import handlers

KIND = "test.note"


@pytest.fixture
def kind(monkeypatch) -> str:
    """A kind of job that leaves an entry in the log."""
    monkeypatch.setitem(handlers, KIND, lambda **facts: record("backup.made", by=None, **facts))
    return KIND
