"""The subprocesses find the server's packages, and a missing one is not blamed on the file."""

import subprocess
import sys

import pytest

from tests.files.samples import scanned_pdf
from tests.imports.books import archive
from xiqiao.config import ROOT
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.scans import scanned_pages
from xiqiao.files.subprocesses import run_script
from xiqiao.files.word_templates import fill
from xiqiao.imports.formats.workbook import unpack


def test_script_sees_packages_outside_the_installation_but_not_its_own_folder(tmp_path, monkeypatch):
    (packages := tmp_path / "packages").mkdir()
    (packages / "library.py").write_text("PLACE = 1")
    (tmp_path / "library.py").write_text("PLACE = 2")
    (script := tmp_path / "script.py").write_text("import library; print(library.PLACE)")
    monkeypatch.setenv("PYTHONPATH", str(packages))
    assert run_script(script, timeout=60) == 1


def test_isolated_server_starts_an_isolated_script(tmp_path):
    (script := tmp_path / "script.py").write_text("import sys; print(sys.flags.isolated)")
    server = (
        f"import sys; sys.path.append({str(ROOT)!r}); from xiqiao.files.subprocesses import run_script; "
        f"print(run_script({str(script)!r}, timeout=60))"
    )
    assert subprocess.check_output([sys.executable, "-I", "-c", server], text=True).strip() == "1"


@pytest.mark.usefixtures("programs_started")
@pytest.mark.parametrize("library", ["openpyxl", "docxtpl", "pypdfium2"])
def test_missing_library_is_blamed_on_the_server_and_logged(tmp_path, monkeypatch, caplog, library):
    (tmp_path / f"{library}.py").write_text("import gone")
    (book := tmp_path / "book.xlsx").write_bytes(archive({"xl/workbook.xml": "<workbook/>"}))
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    jobs = {
        "openpyxl": lambda: unpack(book, "名册.xlsx"),
        "docxtpl": lambda: fill(b"", {}, {}),
        "pypdfium2": lambda: scanned_pages("本.pdf", scanned_pdf(1)),
    }
    with pytest.raises(RuleBroken, match="不是文件的问题"):
        jobs[library]()
    assert "No module named 'gone'" in caplog.text
