"""The version is written once, and shown with the commit where that is known."""

import pytest
from click.testing import CliRunner

from xiqiao.cli import main
from xiqiao.operations.doctor import examine
from xiqiao.operations.version import VERSION, commit_of, version_text

COMMIT = "3f71c0f8" * 5
ON_MAIN = "ref: refs/heads/main\n"


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, ""),
        ({".git/HEAD": ON_MAIN}, ""),
        ({".git/HEAD": COMMIT}, COMMIT),
        (
            {".git/HEAD": ON_MAIN, ".git/refs/heads/main": f"{COMMIT}\n", ".git/packed-refs": "0 refs/heads/main"},
            COMMIT,
        ),
        ({".git/HEAD": ON_MAIN, ".git/packed-refs": f"{'0' * 40} refs/heads/old\n{COMMIT} refs/heads/main\n"}, COMMIT),
        ({".git": "gitdir: a/b\n", "a/b/HEAD": ON_MAIN, "a/b/commondir": "..\n", "a/refs/heads/main": COMMIT}, COMMIT),
    ],
)
def test_the_commit_is_read_from_the_checkout(tmp_path, files, expected):
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert commit_of(tmp_path) == expected


def test_version_is_the_same_on_the_command_line_in_doctor_and_on_pages(visitor, in_db):
    assert version_text().startswith(VERSION)
    assert CliRunner().invoke(main, ["--version"]).output == f"xiqiao {version_text()}\n"
    assert version_text() in in_db(lambda: examine(quick=True))[0].sentence
    assert all(version_text() in visitor("axi").open(path) for path in ("/system", "/system/self-check"))
