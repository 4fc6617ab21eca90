"""A server recovers from mistakes that raise in tests. Strictness is fixed at import, so it needs a new process."""

import os
import re
import subprocess
import sys

import pytest
from sqlalchemy.exc import InvalidRequestError

from tests.support.cast import account
from xiqiao.config import ROOT

SERVER = """
import sys
from pathlib import Path
from sqlalchemy import text
from xiqiao import Settings, create_app
from xiqiao.core import dashboard
from xiqiao.core.db import db

# Only now, since importing the tests sets XIQIAO_STRICT.
from tests.support.cast import account
from tests.support.visitor import Visitor

app = create_app(Settings(instance=Path(sys.argv[1]), secret_key="k" * 48, database_url=sys.argv[2]))
with app.app_context():
    assert account("feng").member.name == "冯月好"

def links(page):
    return {link["href"] for link in page.document.all("a")}

visitors = {login: Visitor(app) for login in ("feng", "zhou", "hebo", "chen", "gu")}
before = {}
for login, visitor in visitors.items():
    visitor.sign_in_as(login)
    before[login] = links(visitor.open("/"))
dashboard._sources.insert(0, dashboard.TodoSource(lambda _: db.session.execute(text("SELECT missing_column"))))
for login, visitor in visitors.items():
    page = visitor.open("/")
    assert "有些待办没有读出来" in page and "暂无待办" not in page, login
    assert links(page) >= before[login], login
    print(page.words)
"""


def test_forgotten_relationship_raises_in_tests(context):
    with pytest.raises(InvalidRequestError, match="raise_on_sql"):
        _ = account("feng").member


@pytest.mark.long
@pytest.mark.both_engines
@pytest.mark.own_app
def test_server_loads_a_forgotten_relationship_and_shows_the_dashboard_after_an_sql_error(settings):
    environment = os.environ | {"XIQIAO_DEVELOPMENT": "false", "PYTHONUTF8": "1"}
    del environment["XIQIAO_STRICT"]
    command = [sys.executable, "-", settings.instance, settings.database_url]
    server = subprocess.run(
        command, input=SERVER, cwd=ROOT, env=environment, capture_output=True, encoding="utf-8", check=False
    )
    assert server.returncode == 0, server.stderr
    numbers = re.findall(r"问题编号 (\w+)", server.stdout)
    assert len(numbers) == 5
    assert numbers == re.findall(r"fault (\w+) in", server.stderr)
