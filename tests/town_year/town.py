"""The installation of the story: its commands, its server with the worker, and its clock."""

from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from unittest.mock import Mock

import segno

from tests.support import engines
from tests.support.days import stop_clock
from tests.support.forked import forked
from tests.support.machine import PATIENCE
from tests.town_year.person import Person
from xiqiao import cli, load_settings
from xiqiao.core.clock import SHANGHAI
from xiqiao.core.db import db
from xiqiao.core.display.qr_codes import qr
from xiqiao.jobs.worker import run_next_job
from xiqiao.launch.processes import shared_app
from xiqiao.operations.nightly import ensure_nightly

YEAR = 2026
INTRANET = "http://10.8.0.5:5000/"
PASSWORD = "榕树下 rongshu 4817"


class Town:
    def __init__(self, folder, monkeypatch):
        self.instance = folder / "data"
        self.console = folder / "console.txt"
        self.monkeypatch = monkeypatch
        self.servers = []
        self.clicks = 0
        #: Logins that were printed on slips, by name.
        self.logins = {}
        self.make_code = Mock(wraps=segno.make)
        monkeypatch.setattr(segno, "make", self.make_code)
        monkeypatch.setenv("XIQIAO_INSTANCE", str(self.instance))
        monkeypatch.delenv("DATABASE_URL", raising=False)

    @contextmanager
    def part(self, title, *, month, day, hour=9):
        """Move the clock on to a part of the story, and print its title and then its clicks."""
        print(f"{title} ... ", end="", flush=True)
        stop_clock(self.monkeypatch, datetime(YEAR, month, day, hour, tzinfo=SHANGHAI))
        if self.servers:
            self.work()
        self.clicks = 0
        yield
        print(f"ok, {self.clicks} clicks", flush=True)

    def command(self, line):
        """Run `xiqiao …` in a process of its own, and return what it printed."""
        self._close_connections()
        shared_app.cache_clear()  # the child must not inherit that of another test
        process = forked(lambda: cli.main(line.split()), self.console)
        process.join(PATIENCE)
        output = self.console.read_text("utf-8")
        assert process.exitcode == 0, output
        return output

    def start(self):
        """Start the intranet with the settings of its folder, and the public server if it has a URL."""
        self.settings = load_settings()
        self.intranet = engines.test_app(self.settings)
        self.servers = [self.intranet]
        with self.intranet.app_context():
            ensure_nightly()
        if self.settings.public_url:
            self.public_server = engines.test_app(replace(self.settings, public=True))
            self.servers.append(self.public_server)

    def stop(self):
        self._close_connections()
        self.servers = []

    def work(self):
        with self.intranet.app_context():
            while run_next_job():
                pass

    def at_computer(self):
        """Return a person in the office's network, at the page for signing in."""
        client = self.intranet.test_client()
        client.environ_base["REMOTE_ADDR"] = "10.8.0.23"
        person = Person(self, client)
        person.open(INTRANET)
        return person

    def scan(self, paper, near=""):
        """Return a phone on mobile data that has scanned a code on this person's page. It reaches no intranet."""
        urls = {call.args[0] for call in self.make_code.call_args_list}
        picture = paper.picture(near)
        [url] = [url for url in urls if qr(url) == picture]
        assert url.startswith(self.settings.public_url), f"no phone outside can open {url}"
        phone = Person(self, self.public_server.test_client())
        phone.open(url)
        return phone

    def activate(self, code):
        person = self.at_computer()
        person.click("用激活条设置密码")
        person.fill("激活码", code)
        person.click("下一步")
        person.fill("新密码", PASSWORD)
        person.fill("再输一次", PASSWORD)
        person.click("保存密码")
        return person

    def signed_in(self, name):
        person = self.at_computer()
        person.fill("账号", self.logins.get(name, name))
        person.fill("密码", PASSWORD)
        person.click("登录")
        return person

    def _close_connections(self):
        for server in self.servers:
            with server.app_context():
                db.engine.dispose()
