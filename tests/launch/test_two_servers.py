"""Two servers on one database, with one folder of files between them (docs/operations.zh-CN.md)."""

from dataclasses import replace
from datetime import date

import pytest

from tests.files.samples import picture
from tests.meetings.duties.helpers import YEAR, enable, final
from tests.support.engines import test_app as made_app
from tests.support.visitor import Visitor
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading
from xiqiao.files.models import File
from xiqiao.files.store import send, store_unlogged
from xiqiao.files.uploads import inspect
from xiqiao.jobs.lock import hold_lock, release_lock
from xiqiao.meetings.duties.queries import board_of, year_of


@pytest.fixture
def second(settings, tmp_path):
    """Another machine: it has the key, the URL of the database and the files, and nothing else."""
    (tmp_path / "files").symlink_to(settings.files_folder)
    settings.files_folder.mkdir(exist_ok=True)
    database = f"{settings.database_url}{'&' if '?' in settings.database_url else '?'}application_name=second"
    app = made_app(replace(settings, instance=tmp_path, database_url=database))
    yield app
    with app.app_context():
        db.session.remove()
        db.engine.dispose()


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_two_servers_use_the_same_sessions_files_and_cache_and_only_one_worker(app, visitor, second):
    lin, there = visitor("lin"), Visitor(second)
    cookie = lin.client.get_cookie(app.config["SESSION_COOKIE_NAME"])
    there.client.set_cookie(cookie.key, cookie.value)
    assert "退出" in there.open("/more"), "who signed in at one is signed in at the other"

    content = picture()
    with app.app_context():
        file = store_unlogged(inspect(content, "照片.jpg"), "照片.jpg", by=None, at=now())
        db.session.commit()
        key = file.id
    with second.test_request_context():
        assert len(send(db.session.get_one(File, key)).get_data()) > 100

    with app.app_context():
        enable("东一")
    for server in (app, second, app):
        with server.app_context():
            final("东一", date(YEAR, 5, 8), "party_day")
        assert counted(app) == counted(second) > 0, "what is kept at one hears of what is written at the other"

    with app.app_context():
        assert hold_lock("first", now())
    with second.app_context():
        assert not hold_lock("second", now()), "one worker at a time"
    with app.app_context():
        release_lock("first")
    with second.app_context():
        assert hold_lock("second", now())


def counted(server):
    """The records of the duties, as pages are shown them."""
    with server.app_context(), reading():
        return len(board_of(["/"], year_of(date(YEAR, 1, 1))).records)
