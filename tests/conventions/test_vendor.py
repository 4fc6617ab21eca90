"""The layout template, `vendor.lock` and `static/vendor` name the same third-party files."""

import hashlib
import re
import tomllib

from xiqiao.config import ROOT
from xiqiao.core.http.assets import script_urls

LOCK = tomllib.loads((ROOT / "vendor.lock").read_text("utf-8"))["file"]


def test_each_vendored_file_matches_its_hash_in_the_lock_file():
    for entry in LOCK:
        assert hashlib.sha256((ROOT / entry["target"]).read_bytes()).hexdigest() == entry["sha256"]


def test_pages_load_exactly_the_vendored_files_of_the_lock_file(app):
    with app.test_request_context("/"):
        used = {url.partition("/vendor/")[2] for url in script_urls() if "/vendor/" in url}
    assert {f"static/vendor/{path}" for path in used} == {entry["target"] for entry in LOCK}


def test_vendor_folder_contains_only_files_listed_in_the_lock_file():
    present = {str(path.relative_to(ROOT)) for path in (ROOT / "static/vendor").rglob("*") if path.is_file()}
    assert present == {entry["target"] for entry in LOCK}


def test_every_dependency_is_pinned_with_a_hash():
    for name in ("requirements.txt", "requirements-dev.txt"):
        text = (ROOT / name).read_text("utf-8")
        packages = re.findall(r"^[a-z0-9][\w.-]*(?:\[[^]]*\])?==[^\s;]+.*$", text, re.MULTILINE)
        assert packages
        assert all(line.rstrip().endswith("\\") for line in packages), "a package without a hash"
        assert not re.search(r"https?://|index-url|find-links", text)


def test_every_direct_dependency_is_listed_in_the_documentation():
    explained = (ROOT / "docs/dependencies.md").read_text("utf-8").lower()
    for name in ("requirements.in", "requirements-dev.in"):
        for line in (ROOT / name).read_text("utf-8").splitlines():
            package = re.split(r"[=<>~\[;\s]", line.strip())[0].lower()
            if package and not package.startswith(("#", "-")):
                assert f"| {package} " in explained, f"{package} is not in docs/dependencies.md"
