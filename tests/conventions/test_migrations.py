"""The migrations make the schema of the models, checks and partial indexes included, on both engines."""

import pytest
from flask_migrate import check
from sqlalchemy import ForeignKeyConstraint, inspect, text

from tests.support import engines
from tests.support.database import SEARCH_TABLES
from xiqiao.core.db import Base, db
from xiqiao.operations.schema import MIGRATIONS

pytestmark = pytest.mark.both_engines

#: Triggers that update SQLite's full-text table. PostgreSQL needs none, since it indexes the tokens in their own table.
SEARCH_TRIGGERS = {"search_row_added", "search_row_removed", "search_row_changed"}
#: Triggers that forbid changes to stored rubrics, marks and results.
APPRAISAL_TRIGGERS = {
    f"{table}_no_{action}"
    for table in (
        "rubric_version",
        "indicator",
        "mark",
        "shared_mark",
        "result_set",
        "result",
        "star_decision",
        "paper_entry",
        "paper_mark",
    )
    for action in ("update", "delete")
}
TRIGGERS = {
    "sqlite": {
        "audit_entry_append", "audit_entry_no_update", "audit_entry_no_delete",
        "meeting_version_no_update", "meeting_version_no_delete", *SEARCH_TRIGGERS,
        "official_document_no_update", "official_document_no_delete",
        *APPRAISAL_TRIGGERS,
    },
    "postgresql": {
        "audit_entry_append", "audit_entry_no_update", "audit_entry_no_truncate",
        "meeting_version_no_update", "meeting_version_no_delete", "meeting_version_no_truncate",
        "official_document_no_update", "official_document_no_delete",
        *APPRAISAL_TRIGGERS,
    },
}  # fmt: skip


def schema(bind) -> dict:
    """Return the schema that SQLAlchemy's inspector finds, as plain data that can be compared."""
    inspector, found = inspect(bind), {}
    columns, checks = inspector.get_multi_columns(), inspector.get_multi_check_constraints()
    unique, foreign = inspector.get_multi_unique_constraints(), inspector.get_multi_foreign_keys()
    indexes = inspector.get_multi_indexes()
    for table in columns:
        if table[1] == "alembic_version" or table[1] in SEARCH_TABLES:
            continue
        found[table[1]] = {
            "columns": {column["name"]: (str(column["type"]), column["nullable"]) for column in columns[table]},
            "checks": {check["name"]: " ".join(check["sqltext"].split()) for check in checks[table]},
            "unique": {key["name"]: key["column_names"] for key in unique[table]},
            "foreign": {key["name"]: (key["constrained_columns"], key["referred_table"]) for key in foreign[table]},
            "indexes": {index["name"]: (index["column_names"], index["unique"]) for index in indexes[table]},
        }
    return found


def test_models_and_migrations_make_the_same_schema(context, engine):
    migrated = schema(db.engine)
    with engines.running(engines.empty(engine)) as app, app.app_context():
        Base.metadata.create_all(db.engine)
        assert migrated == schema(db.engine)


def test_autogenerate_finds_no_schema_changes(context):
    """Otherwise `xiqiao db revision --autogenerate` would add unrelated changes to the next migration."""
    check(directory=str(MIGRATIONS))  # exits if it finds a difference


def test_migrations_create_the_triggers_for_the_audit_log_and_frozen_records(context, engine):
    listing = {
        "sqlite": "SELECT name FROM sqlite_master WHERE type = 'trigger'",
        "postgresql": "SELECT tgname FROM pg_trigger WHERE NOT tgisinternal",
    }
    assert set(db.session.scalars(text(listing[engine]))) == TRIGGERS[engine]


def test_migrations_create_the_sqlite_full_text_tables(context, engine):
    assert set(inspect(db.engine).get_table_names()) >= SEARCH_TABLES or engine != "sqlite"


def test_migrations_keep_autoincrement_on_sqlite_tables(context, engine):
    """A migration that rebuilds such a table must declare AUTOINCREMENT again."""
    declared = {
        name for name, table in Base.metadata.tables.items() if table.dialect_options["sqlite"]["autoincrement"]
    }
    found = "SELECT name FROM sqlite_master WHERE sql LIKE '%AUTOINCREMENT%'"
    assert engine != "sqlite" or declared == set(db.session.scalars(text(found))) >= {"role_grant", "post", "judge"}


def test_every_constraint_has_a_name():
    for table in Base.metadata.tables.values():
        assert all(constraint.name for constraint in table.constraints), table.name


def test_every_foreign_key_to_member_has_an_index():
    """Rolling back a wrong import may delete ten thousand members, and looks each up in every table that refers to them."""
    missing = []
    for table in Base.metadata.tables.values():
        keys = [
            each.columns for each in (*table.indexes, *table.constraints) if not isinstance(each, ForeignKeyConstraint)
        ]
        found = {next(iter(columns)).name for columns in keys if columns}
        missing += [
            str(key.parent)
            for key in table.foreign_keys
            if key.column.table.name == "member" and key.parent.name not in found
        ]
    assert missing == []
