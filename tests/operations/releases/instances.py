"""Instance folders as released programs left them, and their upgrade.

Each archive beside this module was written by the release of its name, on SQLite, with the cast of the demonstration.
An archive is never made again or edited: if it does not upgrade, a migration is wrong or missing.
"""

import shutil
import tarfile
from datetime import UTC, datetime
from pathlib import Path
from uuid import uuid4

from flask_migrate import upgrade
from sqlalchemy import MetaData, create_engine, func, select

from tests.support import engines
from xiqiao.config import Settings
from xiqiao.core import clock
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS, known_revision, revision_of, stored_revision

#: Tables that are not copied to PostgreSQL. The search index differs by engine, and the upgrade builds it anew.
NOT_COPIED = ("alembic_version", "search_row")


def shift_clock(monkeypatch) -> None:
    """Set the clock to a day or two after the work was left: later, its lists and roles would have expired."""
    offset = datetime(2026, 12, 28, 1, tzinfo=UTC) - datetime.now(UTC)

    class Shifted(datetime):
        @classmethod
        def now(cls, tz=None):
            return datetime.now(tz) + offset

    monkeypatch.setattr(clock, "datetime", Shifted)


def upgraded(release: str, engine: str) -> Settings:
    """Return a copy of the release's installation after `xiqiao upgrade`, which runs once for each engine."""
    instance, template = engines.once(f"upgraded-{release}-{engine}", lambda: _upgrade(release, engine))
    settings = engines.new_settings(template and engines.create_database(f"xiqiao_{uuid4().hex[:12]}", template))
    shutil.copytree(instance, settings.instance, dirs_exist_ok=True)
    return settings


def _upgrade(release: str, engine: str) -> tuple[str, str]:
    """Unpack and upgrade an installation. Return its folder, and on PostgreSQL the name of its database."""
    settings = engines.empty(engine)
    with tarfile.open(Path(__file__).with_name(f"{release}.tar.xz")) as archive:
        for member in archive:
            path = settings.instance / member.name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(archive.extractfile(member).read())
    app = engines.test_app(settings)
    if not settings.is_sqlite:
        with app.app_context():
            _move_to_postgresql(settings.sqlite_path)
    result = app.test_cli_runner().invoke(args=["upgrade"], catch_exceptions=False)
    assert result.exit_code == 0, result.output
    with app.app_context():
        assert stored_revision() == known_revision()
        db.session.remove()
        db.engine.dispose()
    return str(settings.instance), "" if settings.is_sqlite else engines.name_of_database(settings)


def _move_to_postgresql(path: Path) -> None:
    """Build the schema of this SQLite file in the empty database, copy its rows, and delete the file."""
    sqlite = create_engine(f"sqlite:///{path}")
    old_schema, new_schema = MetaData(), MetaData()
    with sqlite.connect() as source:
        upgrade(directory=str(MIGRATIONS), revision=revision_of(source))
        with db.engine.begin() as target:
            new_schema.reflect(target)
            old_schema.reflect(source, only=list(new_schema.tables))
            tables = [table for table in new_schema.sorted_tables if table.name not in NOT_COPIED]
            for table in reversed(tables):
                if target.scalar(select(func.count()).select_from(table)):  # rows that migrations bring
                    target.execute(table.delete())
            for table in tables:
                old_table = old_schema.tables[table.name]
                rows = source.execute(select(old_table).order_by(*old_table.primary_key)).mappings().all()
                values = [{name: _in_utc(row[name]) for name in row} for row in rows]
                if values and table.name == "matter":  # a report may refer to a later one, so all go in at once
                    target.execute(table.insert().values(values))
                elif values:
                    target.execute(table.insert(), values)
                if (key := table.autoincrement_column) is not None:
                    sequence = func.pg_get_serial_sequence(table.name, key.name)
                    target.execute(select(func.setval(sequence, func.max(key))))
    sqlite.dispose()
    path.unlink()


def _in_utc(value: object) -> object:
    return value.replace(tzinfo=UTC) if isinstance(value, datetime) else value
