"""`make run` before the program runs: when its environment is kept, made anew, and what is said if that fails."""

import ast
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from tests.tools.scripts import load_script
from xiqiao.config import ROOT

HERE = "cpython-315 linux-x86_64"


@pytest.fixture
def set_up(tmp_path, monkeypatch):
    """The script with an environment in a folder of this test; notes what it would have done instead of doing it."""
    module = load_script("set_up")
    monkeypatch.setattr(module, "VENV", tmp_path)
    monkeypatch.setattr(module, "PYTHON", tmp_path / "python")
    module.done = []

    def make_environment():
        module.done.append("made anew")
        for stamp in tmp_path.glob(".*.installed"):
            stamp.unlink()
        stand_in(module, has_pip=True)

    monkeypatch.setattr(module, "make_environment", make_environment)
    monkeypatch.setattr(module, "pip", lambda action, *_: module.done.append(action))
    return module


def stand_in(set_up, has_pip):
    """For the environment's Python: says what it is, and whether it has pip."""
    set_up.PYTHON.write_text(f'#!/bin/sh\ncase "$2" in "import pip"*) exit {int(not has_pip)};; esac\necho {HERE}\n')
    set_up.PYTHON.chmod(0o755)


@pytest.mark.skipif(os.name == "nt", reason="the stand-in is a shell script")
@pytest.mark.parametrize(
    ("has_pip", "stamp", "done"),
    [
        (None, None, ["made anew", "install"]),
        (False, None, ["made anew", "install"]),  # python3-venv was missing, or the system's Python is another
        (True, None, ["install"]),  # interrupted while it installed packages
        (True, "earlier-lock", ["install"]),  # as set-up wrote it once
        (True, f"earlier-lock {HERE}", ["install"]),
        (True, "earlier-lock cpython-315 linux-aarch64", ["made anew", "install"]),  # copied from another machine
    ],
)
def test_virtualenv_is_reused_unless_it_is_broken(set_up, has_pip, stamp, done):
    if has_pip is not None:
        stand_in(set_up, has_pip)
    if stamp:
        (set_up.VENV / ".requirements-dev.installed").write_text(stamp)
    set_up.install(ROOT / "requirements.txt")
    assert set_up.done == done
    set_up.install(ROOT / "requirements.txt")
    assert set_up.done == done, "a second call changes nothing"


@pytest.mark.parametrize(("oldest", "is_kept"), [((3, 0), True), ((4, 0), False)])
def test_virtualenv_of_an_older_python_is_not_kept(set_up, monkeypatch, oldest, is_kept):
    monkeypatch.setattr(set_up, "PYTHON", Path(sys.executable))
    monkeypatch.setattr(set_up, "OLDEST_PYTHON", oldest)
    assert set_up.works() is is_kept


@pytest.mark.parametrize(
    ("said", "sentence"),
    [
        ("ERROR: Could not install packages: [Errno 28] No space left on device", "磁盘已满"),
        ("ERROR: No matching distribution found for pillow==12.0.0", "没有适合这台机器（）的 pillow==12.0.0"),
        ("ERROR: No matching distribution found for lxml==6.0.2", "先删除 .venv"),
        ("WARNING: Retrying (Retry(total=4))\nERROR: No matching distribution found for flask==3.1.3", "检查网络"),
        ("", "检查网络"),
    ],
)
def test_a_failed_installation_names_its_likely_cause(set_up, said, sentence):
    chinese, english = set_up.cause(said).splitlines()
    assert sentence in chinese
    assert english.isascii()


def test_old_python_gets_an_error_message_in_both_languages():
    """Python 3.10 has no `tomllib`, and 3.6, which CentOS 7 has, no `from __future__ import annotations`."""
    script = ROOT / "tools/set_up.py"
    old = "import runpy, sys; sys.version_info = (3, 14); sys.modules['tomllib'] = None; "
    program = f"{old}runpy.run_path({str(script)!r}, run_name='__main__')"
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stderr.startswith("需要 Python 3.15 或更新版本")
    assert "\nPython 3.15 or later is needed" in done.stderr
    source = script.read_text("utf-8")
    ast.parse(source, feature_version=(3, 6))
    assert "from __future__" not in source


def test_front_end_setup_writes_the_command_and_creates_no_virtualenv(set_up, monkeypatch, tmp_path):
    (tmp_path / "vendor.lock").write_bytes((ROOT / "vendor.lock").read_bytes())
    monkeypatch.setattr(set_up, "ROOT", tmp_path)
    monkeypatch.setattr(sys, "argv", ["set_up.py", "--front-end"])
    monkeypatch.setattr(
        set_up, "install_vendor_file", lambda entry, python: set_up.done.append((entry["name"], python))
    )
    set_up.main()
    assert set_up.done == [("htmx", sys.executable)]
    assert f"exec {shlex.quote(sys.executable)} " in (tmp_path / "bin/xiqiao").read_text("utf-8")
