"""The log is append-only by the database itself, on both engines; and what an insider does anyway is named."""

import re
import sqlite3
from contextlib import closing

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from xiqiao.audit.queries import first_error, head
from xiqiao.audit.record import audit_log
from xiqiao.core.db import db
from xiqiao.core.storage.engine import sqlite_driver

pytestmark = pytest.mark.both_engines

COLUMNS = "seq, at, act, actor_id, actor_name, unit_path, ref_kind, ref_id, ref_title, details, algorithm, prev, hash"
#: A copy of entry 3 with another number and another predecessor.
INSERT = (
    f"INSERT INTO audit_entry ({COLUMNS}) SELECT {{seq}}, at, act, actor_id, '别人', unit_path, ref_kind, ref_id,"
    " ref_title, details, algorithm, {prev}, hash FROM audit_entry WHERE seq = 3"
)
NEWEST = "(SELECT MAX(seq) FROM audit_entry)"
LAST_HASH = f"(SELECT hash FROM audit_entry WHERE seq = {NEWEST})"
RIGHT = INSERT.format(seq=f"{NEWEST} + 1", prev=LAST_HASH)

REFUSED = {
    "update": "UPDATE audit_entry SET actor_name = '别人' WHERE seq = 3",
    "update of the last": f"UPDATE audit_entry SET hash = 'x' WHERE seq = {NEWEST}",
    "update that changes nothing": "UPDATE audit_entry SET act = act",
    "delete": "DELETE FROM audit_entry WHERE seq = 3",
    "delete of the last": f"DELETE FROM audit_entry WHERE seq = {NEWEST}",
    "delete of all": "DELETE FROM audit_entry",
    "insert with a gap": INSERT.format(seq=f"{NEWEST} + 2", prev=LAST_HASH),
    "insert of the past": INSERT.format(seq="0", prev=LAST_HASH),
    "insert with a negative number": INSERT.format(seq="-1", prev=LAST_HASH),
    "insert with the wrong prev": INSERT.format(seq=f"{NEWEST} + 1", prev="hash"),
    "insert with no prev": INSERT.format(seq=f"{NEWEST} + 1", prev="NULL"),
    "insert with no number": INSERT.format(seq="NULL", prev=LAST_HASH),
    "upsert": INSERT.format(seq="seq", prev="prev") + " ON CONFLICT (seq) DO UPDATE SET actor_name = '别人'",
    "upsert that does nothing": INSERT.format(seq="seq", prev="prev") + " ON CONFLICT DO NOTHING",
}
SQLITE_ONLY = {
    "insert or replace": INSERT.format(seq="seq", prev="prev").replace("INSERT", "INSERT OR REPLACE", 1),
    "replace": INSERT.format(seq="seq", prev="prev").replace("INSERT", "REPLACE", 1),
    "replace of the last": INSERT.format(seq=NEWEST, prev="prev").replace("INSERT", "INSERT OR REPLACE", 1),
    "insert or ignore": INSERT.format(seq="seq", prev="prev").replace("INSERT", "INSERT OR IGNORE", 1),
    "update or replace": "UPDATE OR REPLACE audit_entry SET seq = 4 WHERE seq = 3",
    "insert by rowid": INSERT.format(seq=f"{NEWEST} + 2", prev=LAST_HASH).replace("(seq,", "(rowid,"),
}
POSTGRESQL_ONLY = {
    "truncate": "TRUNCATE audit_entry",
    "truncate cascade": "TRUNCATE audit_entry RESTART IDENTITY CASCADE",
    "merge": "MERGE INTO audit_entry AS t USING audit_entry AS s ON t.seq = s.seq WHEN MATCHED THEN DELETE",
}


def all_rows():
    return [tuple(row) for row in db.session.execute(text("SELECT * FROM audit_entry ORDER BY seq"))]


def taken(statements: dict[str, str]) -> list[str]:
    """Those that the database does not refuse, or that leave something behind."""
    before, found = all_rows(), []
    for how, statement in statements.items():
        try:
            db.session.execute(text(statement.replace(":", r"\:")))
        except DBAPIError as error:
            is_refused = re.search(r"audit entries are|NOT NULL|not-null", str(error))
        else:
            is_refused = None
        db.session.rollback()
        if not is_refused or all_rows() != before:
            found.append(how)
        db.session.rollback()
    return found


def test_database_refuses_statements_that_alter_the_audit_log(context, engine):
    statements = REFUSED | (SQLITE_ONLY if engine == "sqlite" else POSTGRESQL_ONLY)
    if engine == "postgresql" and db.session.connection().dialect.server_version_info < (15,):
        del statements["merge"]  # that server has no such statement
    assert not taken(statements)


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_audit_triggers_also_stop_a_plain_sqlite_connection(settings):
    """Whoever opens the file with another program: recursive_triggers is off there, as SQLite has it."""
    library = sqlite_driver().get("module", sqlite3)  # within a process, another one would take the locks from this one
    with closing(library.connect(settings.sqlite_path)) as raw:
        entries = raw.execute("SELECT * FROM audit_entry").fetchall()
        for name, statement in (REFUSED | SQLITE_ONLY).items():
            with pytest.raises(library.IntegrityError, match=r"audit entries are|NOT NULL"):
                raw.execute(statement)
            raw.rollback()
            assert raw.execute("SELECT * FROM audit_entry").fetchall() == entries, name


def test_database_allows_appending_an_entry_to_the_audit_log(context):
    """The control: it is the place that is refused above, not the statement."""
    last_number = head().seq
    db.session.execute(text(RIGHT))
    assert head().seq == last_number + 1


def drop_guards(engine: str) -> None:
    names = ("append", "no_update", "no_delete") if engine == "sqlite" else ("append", "no_update", "no_truncate")
    for name in names:
        on = "" if engine == "sqlite" else " ON audit_entry"
        db.session.execute(text(f"DROP TRIGGER audit_entry_{name}{on}"))


TAMPERED = {
    "content": ("UPDATE audit_entry SET actor_name = '别人' WHERE seq = 5", "第 5 条的内容"),
    "time": ("UPDATE audit_entry SET at = (SELECT at FROM audit_entry WHERE seq = 1) WHERE seq = 5", "第 5 条的内容"),
    "hash": ("UPDATE audit_entry SET hash = prev WHERE seq = 5", "第 5 条的内容"),
    "prev": ("UPDATE audit_entry SET prev = hash WHERE seq = 5", "第 5 条与前一条"),
    "algorithm": ("UPDATE audit_entry SET algorithm = 'none' WHERE seq = 5", "第 5 条的内容"),
    "removed": ("DELETE FROM audit_entry WHERE seq = 5", "第 5 条缺失"),
    "first removed": ("DELETE FROM audit_entry WHERE seq = 1", "第 1 条缺失"),
    "renumbered": ("UPDATE audit_entry SET seq = 1000 WHERE seq = 5", "第 5 条缺失"),
    "an entry before the first": (INSERT.format(seq="0", prev="prev"), "第 1 条"),
}
SQLITE_TAMPERED = {
    "no time": ("UPDATE audit_entry SET at = 'never' WHERE seq = 5", "第 5 条读不出来"),
    "octets for text": ("UPDATE audit_entry SET details = X'FF' WHERE seq = 5", "第 5 条读不出来"),
    "text for a number": ("UPDATE audit_entry SET actor_id = 'ten' WHERE seq = 5", "第 5 条"),
}


def test_audit_log_verification_names_the_first_tampered_entry(context, engine):
    for name, (statement, words) in (TAMPERED | (SQLITE_TAMPERED if engine == "sqlite" else {})).items():
        drop_guards(engine)
        db.session.execute(text(statement))
        assert words in (first_error() or ""), name
        db.session.rollback()
        assert first_error() is None, name


def test_verify_command_reports_whether_the_chain_is_intact(app, engine):
    runner = app.test_cli_runner()
    untouched = runner.invoke(args=["audit", "verify"])
    assert untouched.exit_code == 0, untouched.output  # the control
    assert "审计链完整" in untouched.output
    statement, words = TAMPERED["content"]
    with app.app_context():
        drop_guards(engine)
        db.session.execute(text(statement))
        db.session.commit()
    done = runner.invoke(args=["audit", "verify"])
    assert done.exit_code == 1
    assert words in done.output


def test_empty_audit_log_passes_verification(context, engine):
    drop_guards(engine)
    db.session.execute(text("DELETE FROM audit_entry"))
    assert first_error() is None


def test_audit_entry_is_rolled_back_with_its_transaction(context):
    former_head = head()
    audit_log("backup.made", by=None, name="x", octets=1)
    assert head().seq == former_head.seq + 1
    db.session.rollback()
    assert head() == former_head
    audit_log("backup.made", by=None, name="y", octets=1)
    db.session.commit()
    assert first_error() is None
