"""Contents of the bundle; `tests/soak/test_bundles.py` builds and starts it."""

import importlib
import re
import shutil

import pytest

from xiqiao.config import ROOT
from xiqiao.operations.doctor import sqlite_finding


@pytest.fixture
def bundle(monkeypatch):
    monkeypatch.syspath_prepend(str(ROOT / "tools"))
    return importlib.import_module("bundle")


def test_every_pin_in_the_lock_file_is_read_with_its_hashes(bundle):
    pins = list(bundle.locked())
    text = (ROOT / "requirements.txt").read_text("utf-8")
    assert len(pins) == len(re.findall(r"^[a-z0-9-]+==", text, re.MULTILINE))
    assert sum(pin.count("--hash=sha256:") for pin, _ in pins) == text.count("--hash=sha256:")
    assert all(re.fullmatch(r"[a-z0-9-]+==\S+( --hash=sha256:[0-9a-f]{64})+\n", pin) for pin, _ in pins)


MARKERS = {
    "sys_platform == 'win32'": {"Linux": False, "Windows": True},
    "platform_system == 'Linux'": {"Linux": True, "Windows": False},
    "platform_python_implementation == 'PyPy'": {"Linux": False, "Windows": False},
    "python_full_version < '3.15'": {"Linux": False, "Windows": True},
    None: {"Linux": True, "Windows": True},
}


@pytest.mark.parametrize("marker", MARKERS)
def test_dependency_markers_are_evaluated_for_the_target_platform_of_the_bundle(bundle, marker):
    for platform in bundle.PLATFORMS:
        assert platform.needs(marker) is MARKERS[marker][platform.facts["platform_system"]]


def test_bundle_needs_a_package_only_if_the_cpu_and_python_version_match_its_marker(bundle):
    markers = [marker for pin, marker in bundle.locked() if pin.startswith("pysqlite3==")]
    assert [platform.name for platform in bundle.PLATFORMS if not platform.needs(*markers)] == ["linux-aarch64"]
    assert not any(platform.needs("python_version < '3.14'") for platform in bundle.PLATFORMS)


def test_each_platform_has_a_pinned_python_with_certificates_and_a_safe_sqlite(bundle):
    interpreter = importlib.import_module("interpreter")
    for platform in bundle.PLATFORMS:
        packages = interpreter.pinned(platform.conda_name)
        assert all(re.fullmatch("[0-9a-f]{64}", package["sha256"]) and package["licence"] for package in packages)
        versions = dict(package["file"].partition("/")[2].rsplit("-", 2)[:2] for package in packages)
        assert versions["python"].startswith(f"{platform.python}.")
        assert "ca-certificates" in versions
        assert sqlite_finding(versions["libsqlite"]).level == "good"


def test_download_uses_the_mirror_and_refuses_a_wrong_hash(bundle, tmp_path, monkeypatch):
    interpreter = importlib.import_module("interpreter")
    (tmp_path / "a.conda").write_bytes(b"package")
    package = {"file": "a.conda", "sha256": interpreter.digest(tmp_path / "a.conda")}
    monkeypatch.setenv("CONDA_CHANNEL", tmp_path.as_uri())
    monkeypatch.setattr(interpreter, "DOWNLOADS", tmp_path / "downloads")
    assert interpreter.downloaded(package).read_bytes() == b"package"
    with pytest.raises(SystemExit, match="校验值不符"):
        interpreter.downloaded({**package, "sha256": "0" * 64})


def test_server_manuals_and_upgrade_notes_can_be_read_before_unpacking(bundle, tmp_path):
    bundle.copy_loose_files(ROOT, tmp_path, "1")
    pages = {path.stem for path in (tmp_path / "docs").iterdir()}
    assert pages == {"operations", "operations.zh-CN", "upgrading", "upgrading.zh-CN"}


def test_batch_files_are_written_in_gbk_with_crlf(bundle, tmp_path):
    bundle.copy_loose_files(ROOT, tmp_path, "1")
    text = (tmp_path / "xiqiao.cmd").read_bytes().decode("gbk")
    assert "正在解开程序" in text
    assert text.count("\n") == text.count("\r\n")


@pytest.mark.skipif(not (ROOT / ".git").exists() or not shutil.which("git"), reason="no checkout of git")
def test_bundle_contains_the_committed_project_files(bundle, tmp_path):
    bundle.copy_project(tmp_path)
    assert {path.name for path in tmp_path.iterdir()} == set(bundle.PROGRAM)
    assert list(tmp_path.glob("static/vendor/*/htmx.min.js"))
