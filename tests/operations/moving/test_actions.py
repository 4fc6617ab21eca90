"""`xiqiao move-database`: there and back, and what is left after a refusal or a kill."""

import os
import signal
import sqlite3
import stat
from contextlib import closing, contextmanager
from pathlib import Path
from uuid import uuid4

import pytest
from sqlalchemy import NullPool, create_engine, text
from sqlalchemy.engine import make_url
from sqlalchemy.exc import DBAPIError

from tests.meetings.ready import finalised, ready, with_pages
from tests.support import engines
from tests.support.forked import forked
from tests.support.machine import PATIENCE
from tests.support.visitor import Visitor
from xiqiao.commands import database as database_commands
from xiqiao.config import load_settings
from xiqiao.core.db import Base, db
from xiqiao.operations.backups.actions import list_backups
from xiqiao.operations.backups.databases import open_sqlite
from xiqiao.operations.moving import actions, rows


@pytest.fixture
def town(monkeypatch):
    """The folder of an installation on SQLite, which commands find by the environment."""
    settings = engines.fresh("sqlite")
    (settings.instance / "secret_key").touch(0o600)
    (settings.instance / "secret_key").write_text(settings.secret_key)
    engines.written.add(settings.instance)  # or a record that was made once would be laid over the folder
    monkeypatch.setenv("XIQIAO_INSTANCE", str(settings.instance))
    monkeypatch.delenv("DATABASE_URL", raising=False)
    monkeypatch.setattr("xiqiao.app.create_app", engines.test_app)
    yield settings.instance
    engines.drop(settings)


@pytest.fixture
def url():
    """The URL of an empty PostgreSQL database, for its owner, who is no superuser."""
    name = f"xiqiao_{uuid4().hex[:12]}"
    with engines.administration().connect() as connection:
        connection.execute(text(f"CREATE ROLE {name} LOGIN CREATEDB PASSWORD 'garden'"))
        connection.execute(text(f"CREATE DATABASE {name} OWNER {name} TEMPLATE template0 ENCODING 'UTF8'"))
    yield engines.cluster().set(username=name, password="garden", database=name).render_as_string(hide_password=False)
    with engines.administration().connect() as connection:
        for database in connection.scalars(text(f"SELECT datname FROM pg_database WHERE datname ^@ '{name}'")).all():
            connection.execute(text(f"DROP DATABASE {database} WITH (FORCE)"))  # a restore keeps the former one
        connection.execute(text(f"DROP ROLE {name}"))


@contextmanager
def in_use():
    """Yield the application that a start would make now."""
    app = engines.test_app(load_settings())
    try:
        yield app
    finally:
        with app.app_context():
            db.engine.dispose()


def run(app, *words, code=0):
    result = app.test_cli_runner().invoke(args=words, catch_exceptions=False)
    assert result.exit_code == code, result.output
    return result.output


def move(target, **options):
    with in_use() as app:
        return run(app, "move-database", target, **options)


def contents(app):
    """Return all rows but those of the log, to which a move adds."""
    with app.app_context(), db.engine.connect() as connection:
        return {
            name: sorted(repr(dict(row)) for batch in rows.batches(table, connection) for row in batch)
            for name, table in Base.metadata.tables.items()
            if name != "audit_entry"
        }


def execute(town, statement):
    with closing(sqlite3.connect(town / "xiqiao.sqlite3")) as connection:
        connection.executescript(statement)


def test_move_database_to_postgresql_and_back_keeps_all_data(town, url):
    (town / "config.toml").write_text("# 我们的设置\ntrusted_proxies = 1\n", "utf-8-sig")
    execute(
        town, "DELETE FROM sqlite_sequence WHERE name = 'lesson'; INSERT INTO sqlite_sequence VALUES ('lesson', 70)"
    )
    with in_use() as app, app.app_context():
        record_id = finalised("东一").id
        with_pages(ready("东一"), "签到表.jpg")
    for target, engine, lesson_id in ((url, "postgresql", 71), ("sqlite", "sqlite", 72)):
        with in_use() as app:
            before = contents(app)
            assert "已搬完并核对" in run(app, "move-database", target)
        with in_use() as app:
            assert contents(app) == before
            assert "[问题]" not in run(app, "doctor")
            assert "审计链完整" in run(app, "audit", "verify")
            assert "一致" in run(app, "search", "verify")
            assert "演练通过" in run(app, "backup", "drill")
            office = Visitor(app)
            office.sign_in_as("zhou")
            assert "修缮党群服务站" in office.open(f"/meetings/{record_id}")
            office.fill_in("/lessons/new", title=engine, speaker="程晓岚", address=f"https://example.cn/{engine}")
            with app.app_context():
                assert db.engine.name == list_backups()[0].manifest["engine"] == engine
                assert db.session.scalar(text("SELECT max(id) FROM lesson")) == lesson_id, "no id is given twice"
                with pytest.raises(DBAPIError):
                    db.session.execute(text("DELETE FROM audit_entry"))
        assert (town / "xiqiao.sqlite3").exists() is (engine == "sqlite")
        assert stat.S_IMODE((town / "config.toml").stat().st_mode) == 0o600
    assert (town / "config.toml").read_text("utf-8") == "# 我们的设置\ntrusted_proxies = 1\n"
    assert len(list(town.glob("xiqiao.sqlite3.before-move-*"))) == 1
    with closing(sqlite3.connect(town / "xiqiao.sqlite3")) as connection:
        statistics = connection.execute("SELECT name FROM sqlite_master WHERE name GLOB 'sqlite_stat?'").fetchall()
        filled = [name for (name,) in statistics if connection.execute(f"SELECT 1 FROM {name}").fetchone()]
    assert filled == ["sqlite_stat1"], "samples in sqlite_stat4 slow every page down"


@pytest.mark.long
def test_restore_survives_an_extension_default_privileges_and_a_grant_to_a_missing_role(town, url):
    move(url)
    name = make_url(url).database
    reader = f"{name}_reader"
    superuser = create_engine(engines.administration().url.set(database=name), poolclass=NullPool)
    with superuser.begin() as connection:
        connection.exec_driver_sql("CREATE EXTENSION pg_stat_statements")
        connection.exec_driver_sql("CREATE EXTENSION pg_trgm; CREATE INDEX ON member USING gin (name gin_trgm_ops)")
        connection.exec_driver_sql("ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT ON TABLES TO pg_monitor")
        connection.exec_driver_sql(f"CREATE ROLE {reader}; GRANT SELECT ON ALL TABLES IN SCHEMA public TO {reader}")
    with in_use() as app:
        before = contents(app)
        backup_name = Path(run(app, "backup", "create").strip()).name
        with superuser.begin() as connection:
            connection.exec_driver_sql(f"DROP OWNED BY {reader}; DROP ROLE {reader}; UPDATE account SET name = '别人'")
        assert "演练通过" in run(app, "backup", "drill", backup_name)
        assert "请数据库管理员重新加上" in run(app, "backup", "restore", backup_name, "--yes")
        assert contents(app) == before


@pytest.mark.long
def test_superuser_restores_a_backup_with_a_view_on_an_untrusted_extension(town, url):
    move(url)
    name = make_url(url).database
    superuser = create_engine(engines.administration().url.set(database=name), poolclass=NullPool)
    with superuser.begin() as connection:
        connection.exec_driver_sql(f"ALTER ROLE {name} SUPERUSER; CREATE EXTENSION pg_stat_statements")
        connection.exec_driver_sql("CREATE VIEW slow_queries AS SELECT query FROM pg_stat_statements")
    with in_use() as app:
        before = contents(app)
        backup_name = Path(run(app, "backup", "create").strip()).name
        with superuser.begin() as connection:
            connection.exec_driver_sql("DROP VIEW slow_queries; UPDATE account SET name = '别人'")
        run(app, "backup", "restore", backup_name, "--yes")
        assert contents(app) == before
    with superuser.begin() as connection:
        assert connection.scalar(text("SELECT to_regclass('slow_queries')")) == "slow_queries"
        connection.exec_driver_sql(f"DROP VIEW slow_queries; ALTER ROLE {name} NOSUPERUSER")  # as the manual advises
    with in_use() as app:
        run(app, "backup", "create")
        assert "演练通过" in run(app, "backup", "drill")


def test_restoring_a_postgresql_backup_on_sqlite_asks_for_database_url(town, url):
    move(url)
    config = town / "config.toml"
    database_line = config.read_text("utf-8")
    config.unlink()
    with in_use() as app, app.app_context():
        name = list_backups()[0].name
        assert "database_url 那一行" in run(app, "backup", "restore", name, "--yes", code=1)
    config.write_text(database_line, "utf-8")
    with in_use() as app:
        assert "演练通过" in run(app, "backup", "drill", name)


def test_move_to_postgresql_fails_and_names_the_row_if_a_value_is_too_long(town, url):
    for value, error in (
        (f"'{'长' * 300}'", "表 unit 里 id=3 的一行搬不过去：name 有 300 个字"),
        (f"'东{' ' * 300}'", "表 unit 里 id=3 的一行搬过去以后不一致"),  # PostgreSQL cuts spaces off without a word
    ):
        execute(town, f"UPDATE unit SET name = {value} WHERE id = 3")
        assert error in move(url, code=1)
        assert load_settings().is_sqlite
    execute(town, "UPDATE unit SET name = '东九' WHERE id = 3")
    assert "已搬完并核对" in move(url)


def test_database_move_to_or_from_postgresql_can_be_rerun_after_being_killed(town, url):
    def kill_at(module, name, target):
        def act():
            setattr(module, name, lambda *_: os.kill(os.getpid(), signal.SIGKILL))
            move(target)

        process = forked(act)
        process.join(PATIENCE)
        assert process.exitcode == -signal.SIGKILL

    with in_use() as app:
        before = contents(app)
    kill_at(rows, "compare_rows", url)
    kill_at(actions, "write_database_url", url)
    assert load_settings().is_sqlite
    execute(town, "UPDATE unit SET name = '东九' WHERE id = 3")  # work goes on, and the copy is outdated
    kill_at(database_commands, "finish_move", url)
    assert "不用再搬" in move(url)
    assert not (town / "xiqiao.sqlite3").exists()
    kill_at(rows, "compare_rows", "sqlite")
    kill_at(actions, "write_database_url", "sqlite")
    assert not load_settings().is_sqlite
    move("sqlite")
    with in_use() as app:
        after = contents(app)
    assert "东九" in "".join(after.pop("unit"))
    assert after == {name: table for name, table in before.items() if name != "unit"}
    assert not list(town.glob(".part-*"))


def test_move_to_postgresql_is_refused_if_a_database_is_in_use_or_the_url_is_invalid(town, monkeypatch):
    other_town = engines.fresh("postgresql")
    with in_use() as app:
        assert "已经有别的数据" in run(app, "move-database", other_town.database_url, code=1)
        with open_sqlite(town / "xiqiao.sqlite3").connect() as server:
            server.exec_driver_sql("PRAGMA journal_mode=WAL")
            server.exec_driver_sql("SELECT count(*) FROM unit")
            assert "数据库正在使用" in run(app, "move-database", other_town.database_url, code=1)
        for target in ("mysql://x/y", "postgresql://x:port/y", "postgres"):
            assert "请写 sqlite，或者 PostgreSQL 的网址" in run(app, "move-database", target, code=1)
        monkeypatch.setenv("DATABASE_URL", other_town.database_url)
        assert "环境变量 DATABASE_URL" in run(app, "move-database", "sqlite", code=1)
    assert not (town / "config.toml").exists()
    engines.drop(other_town)


def test_database_password_is_prompted_for_or_read_from_the_environment(context, monkeypatch):
    def password_in(target):
        return make_url(actions.target_settings(target, lambda: "p@ss/密码").database_url).password

    monkeypatch.delenv("DATABASE_URL", raising=False)
    monkeypatch.delenv("PGPASSWORD", raising=False)
    monkeypatch.setattr(actions, "needs_password", lambda url: url.username == "asked")
    assert password_in("postgresql://asked@127.0.0.1/xiqiao") == "p@ss/密码"
    assert password_in("postgresql://asked:given@127.0.0.1/xiqiao") == "given"
    assert password_in("postgresql://trusted@127.0.0.1/xiqiao") is None
    monkeypatch.setenv("PGPASSWORD", "kept")
    assert password_in("postgresql://asked@127.0.0.1/xiqiao") == "kept"
