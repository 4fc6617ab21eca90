"""The bundle as an office gets it: on this Linux without any Python, and under Wine. Only `make soak` runs it.

It builds the archives, which needs the network. BUNDLE=dist/xiqiao-offline tries those that are built already.
"""

import importlib
import io
import os
import platform
import re
import shutil
import signal
import sqlite3
import subprocess
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import psutil
import pytest
from docx import Document
from werkzeug.middleware.http_proxy import ProxyMiddleware

from tests.appraisal.papers import FULL, fields
from tests.appraisal.rounds.helpers import scoring
from tests.calendar.helpers import week_without_holiday
from tests.calendar.planning.helpers import NEW
from tests.files.words import word
from tests.imports.books import HE, HEAD, book
from tests.meetings.ready import ready
from tests.support.cast import one, unit
from tests.support.forked import until
from tests.support.ports import free_port, is_listening
from xiqiao.calendar.models import Kind, Theme
from xiqiao.config import ROOT
from xiqiao.demo.township import PASSWORD

#: Seconds for one step. A first start under Wine takes minutes on a busy machine.
PATIENCE = 900
#: All that the scripts may call.
TOOLS = "sh cat dirname getconf grep gzip id mkdir mv readlink rm sha256sum tar uname"
COUNT_CERTIFICATES = "import ssl; print(ssl.create_default_context().cert_store_stats()['x509_ca'])"


class Linux:
    """A machine whose PATH has no Python."""

    kind = f"linux-{platform.machine()}"
    start = ("sh", "start.sh", "--no-demo")
    command = ("sh", "xiqiao.sh")
    python = (".venv/bin/python",)

    def __init__(self, top):
        self.disk = top
        (top / "bin").mkdir()
        for tool in TOOLS.split():
            (top / "bin" / tool).symlink_to(shutil.which(tool))
        self.environment = {"PATH": str(top / "bin")}

    def switch_off(self):
        pass


class Windows:
    """Wine, which has no Python either."""

    kind = "windows"
    start = ("wine", "cmd", "/c", r".\start-office.cmd", "--host", "127.0.0.1")
    command = ("wine", "cmd", "/c", r".\xiqiao.cmd")
    python = ("wine", r".venv\python.exe")

    def __init__(self, top):
        if not shutil.which("wine"):
            pytest.skip("Wine is missing: apt-get install --no-install-recommends wine wine64")
        self.disk = top / "wine/drive_c"
        wine = {"WINEPREFIX": str(top / "wine"), "WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree=;mshtml="}
        self.environment = {"PATH": os.defpath, "HOME": str(top), "LC_ALL": "C.UTF-8", **wine}
        for words in (("wineboot", "-i"), ("winecfg", "-v", "win10")):
            subprocess.run(["wine", *words], env=self.environment, check=True, timeout=PATIENCE)

    def switch_off(self):
        subprocess.run(["wineserver", "-k"], env=self.environment, check=False)  # of this prefix only


@pytest.fixture
def engine():
    return "sqlite"


@pytest.fixture(params=[Linux, Windows])
def machine(request, tmp_path, monkeypatch):
    """A machine with the bundle in `folder`, copied as from a stick: without links and modes."""
    machine = request.param(tmp_path)
    built = os.environ.get("BUNDLE") or tmp_path / "built"
    if not Path(built).exists():
        monkeypatch.syspath_prepend(ROOT / "tools")
        bundle = importlib.import_module("bundle")
        bundle.build(built, [kind for kind in bundle.PLATFORMS if kind.name == machine.kind])
    machine.folder = machine.disk / "党建 系统/xiqiao-offline"
    shutil.copytree(built, machine.folder, copy_function=shutil.copyfile)
    yield machine
    machine.switch_off()
    shutil.rmtree(tmp_path)


def launch(machine, words):
    """Start a command with pipes, since Python under Wine cannot write to a file of Linux."""
    streams = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    return subprocess.Popen(words, cwd=machine.folder, env=machine.environment, start_new_session=True, **streams)


def run(machine, *words, code=0):
    with launch(machine, words) as process:
        text = process.communicate(b"\n", PATIENCE)[0].decode("utf-8", "replace")
    assert process.returncode == code, text
    return text


@contextmanager
def started(machine, port):
    """Start as the manual says, yield the file of what it prints, and stop it with Ctrl-C."""
    output = machine.disk / "server output"
    with (
        launch(machine, (*machine.start, "--port", port)) as process,
        output.open("wb") as file,
        subprocess.Popen(["cat"], stdin=process.stdout, stdout=file),
    ):
        process.stdin.close()  # nobody presses a key after an error
        try:
            until(lambda: is_listening(port) or process.poll() is not None, PATIENCE)
            assert is_listening(port), output.read_text("utf-8", "replace")
            yield output
            servers = [each for each in psutil.process_iter(["cmdline"]) if is_server(each, machine, port)]
            for server in servers:
                server.send_signal(signal.SIGINT)
            until(lambda: not any(server.is_running() and server.status() != "zombie" for server in servers))
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
    assert not is_listening(port)
    assert "Traceback" not in output.read_text("utf-8", "replace")


def is_server(process, machine, port):
    """Wine gives its processes other parents, so they are known by their port and their folder."""
    words = process.info["cmdline"] or [""]
    return "python" in words[0] and port in words and Path(process.cwd()).is_relative_to(machine.disk)


def relay_to(port):
    """Return a WSGI application that passes each request on to this port."""
    proxy = ProxyMiddleware(None, {"/": {"target": f"http://127.0.0.1:{port}", "host": None}}, timeout=PATIENCE)
    proxy.targets = {"/": proxy.targets.popitem()[1]}  # it has made the prefix //
    return proxy


def text_of(response):
    document = Document(io.BytesIO(response.response.data))
    return "".join(document.element.body.itertext())


def write_a_record(recorder, record_id):
    recorder.fill_in(f"/meetings/{record_id}/confirmation/paper")
    assert "同意修缮方案" in text_of(recorder.open(f"/meetings/{record_id}/versions/1/record.docx"))


def use_an_own_template(office, kind_id):
    template = io.BytesIO(word("西樵镇的表样：{{ 会议名称 }}"))
    office.fill_in(f"/meetings/templates/{kind_id}/record", file=(template, "表样.docx"))
    example = text_of(office.open("/meetings/templates/versions/1/example.docx"))
    assert ("西樵镇的表样" in example, "{{" in example) == (True, False)


def import_a_member(office):
    path = office.fill_in("/imports/members/new", file=(io.BytesIO(book([HEAD, HE])), "名册.xlsx")).location
    until(lambda: f"{path}/confirm" in office.open(path), PATIENCE)  # the worker reads it
    office.fill_in(path, f"{path}/confirm")
    assert f"{path}/roll-back" in office.open(path)


def plan_an_event(planner, values):
    path = planner.fill_in(
        NEW.format(values.pop("unit")), title="春季党课", day=week_without_holiday(12), starts="14:30", **values
    ).location
    planner.fill_in(path, f"{path}/publication")
    return path


def score_a_station(judge):
    judge.fill_in("/sheets/1", "/sheets/1/beginning")
    judge.fill_in("/sheets/1", **fields(FULL), **{"m3-reason": "资料齐全"})
    judge.fill_in("/sheets/1/submission")


@pytest.mark.own_app
@pytest.mark.usefixtures("file_clock")  # the bundle has the machine's time, in which our sessions would have expired
def test_bundle_can_be_started_used_backed_up_and_restored(machine, app, settings, visitor, in_db):
    port, data = free_port(), machine.folder.with_name("xiqiao-instance")
    with started(machine, port) as output:
        assert output.read_text("utf-8", "replace").count("激活码") == 4
        assert "不能监听" in run(machine, *machine.start, "--port", port, code=1)
    assert int(run(machine, *machine.python, "-I", "-c", COUNT_CERTIFICATES).split()[-1]) > 100

    # The office's data, with work that is begun. From here on the visitors talk to the bundle.
    with in_db:
        scoring()
        record_id = ready("东一").id
        kind_id = one(Kind, key="party_day").id
        event = {"unit": unit("东一").id, "theme_id": one(Theme, name="主题党日").id, "kinds": [kind_id]}
    recorder, judge, office = visitor("feng"), visitor("judge-a"), visitor()
    with closing(sqlite3.connect(settings.sqlite_path)) as connection:
        connection.executescript("UPDATE installation SET demo = 0")
        for path in data.glob("xiqiao.sqlite3*"):
            path.unlink()
        connection.execute("VACUUM INTO ?", [str(data / "xiqiao.sqlite3")])
    (data / "secret_key").write_text(settings.secret_key)
    (backups := machine.disk / "backup 备份").mkdir()
    folder_text = r"C:\backup 备份" if machine.kind == "windows" else backups
    (data / "config.toml").touch(0o600)
    (data / "config.toml").write_text(f'backup_folder = "{folder_text}"\n', "utf-8-sig")
    app.wsgi_app = relay_to(port)

    with started(machine, port):
        office.fill_in("/sign-in", login="lin", password=PASSWORD)
        write_a_record(recorder, record_id)
        use_an_own_template(office, kind_id)
        import_a_member(office)
        score_a_station(judge)
        name = re.search(r"已备份：.*[/\\](\S+)", run(machine, *machine.command, "backup", "create"))[1]
        assert "春季党课" in office.open(plan_an_event(recorder, event))
        assert "数据库正在使用" in run(machine, *machine.command, "backup", "restore", name, "--yes", code=1)
    assert (backups / name).is_dir()
    assert counts(data) == (1, 1, 1), "after a stop the file of the database holds everything by itself"
    assert "已恢复" in run(machine, *machine.command, "backup", "restore", name, "--yes")
    assert "审计链：共" in run(machine, *machine.command, "doctor")
    assert counts(data) == (1, 1, 0)


def counts(data):
    """Return the numbers of final records, imported members and planned events in the database, without its -wal."""
    query = """SELECT (SELECT count(*) FROM meeting_version), (SELECT count(*) FROM member WHERE name = '陆阿金'),
        (SELECT count(*) FROM event WHERE title = '春季党课')"""
    with closing(sqlite3.connect(f"{(data / 'xiqiao.sqlite3').as_uri()}?immutable=1", uri=True)) as connection:
        return connection.execute(query).fetchone()
