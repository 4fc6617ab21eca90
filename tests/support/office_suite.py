"""Open our documents in LibreOffice, to calculate their formulas and lay out their pages."""

import io
import os
import shutil
import subprocess
import tempfile
from collections.abc import Mapping
from pathlib import Path

import pytest
from openpyxl import Workbook, load_workbook

from tests.support.engines import scratch
from tests.support.machine import PATIENCE

MISSING = "没有 LibreOffice：apt-get install libreoffice-calc libreoffice-writer"


def office_suite() -> str | None:
    return shutil.which("soffice") or shutil.which("libreoffice")


def converted(files: Mapping[str, bytes], to: str) -> dict[str, bytes]:
    """Convert all files in one start of LibreOffice. `files`: content by name with its suffix."""
    program = office_suite()
    if program is None:
        if os.environ.get("CI") == "true":
            pytest.fail(MISSING)
        pytest.skip(MISSING)
    profile = scratch() / f"libreoffice-{os.getpid()}"  # kept, since LibreOffice restarts after creating one
    with tempfile.TemporaryDirectory() as folder:
        given, made = Path(folder, "given"), Path(folder, "made")
        given.mkdir()
        for name, content in files.items():
            (given / name).write_bytes(content)
        command = [
            program,
            "--headless",
            f"-env:UserInstallation={profile.as_uri()}",
            "--convert-to",
            to,
            "--outdir",
            str(made),
            *map(str, sorted(given.iterdir())),
        ]
        subprocess.run(command, check=True, capture_output=True, timeout=PATIENCE)
        return {name: (made / f"{Path(name).stem}.{to}").read_bytes() for name in files}


def counted(content: bytes) -> Workbook:
    """Return the workbook with the results of its formulas."""
    return load_workbook(io.BytesIO(converted({"book.xlsx": content}, "xlsx")["book.xlsx"]), data_only=True)


def text_of(pdf: bytes, mode: str = "-layout") -> str:
    if shutil.which("pdftotext") is None:
        pytest.skip("没有 pdftotext（poppler-utils），文件内容没有核对")
    return subprocess.run(["pdftotext", mode, "-", "-"], input=pdf, check=True, capture_output=True).stdout.decode()


def sheets_of(pdf: bytes) -> list[str]:
    """Return the text of each page of a PDF, without white space."""
    return ["".join(sheet.split()) for sheet in text_of(pdf, "-raw").split("\f")[:-1]]
