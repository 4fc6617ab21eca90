"""The version of the program. The package's metadata reads it from here."""

import re
from functools import cache
from pathlib import Path

VERSION = "1.25.0"
#: `git archive` replaces this text by the commit (.gitattributes).
ARCHIVED_COMMIT = "$Format:%H$"
COMMIT = re.compile(r"[0-9a-f]{40,64}")
SHOWN_DIGITS = 8


@cache
def version_text() -> str:
    """Return the version, with the commit if that is known: 1.25.0 (3f71c0f8)."""
    commit = ARCHIVED_COMMIT if COMMIT.fullmatch(ARCHIVED_COMMIT) else commit_of(Path(__file__).parents[2])
    return f"{VERSION} ({commit[:SHOWN_DIGITS]})" if commit else VERSION


def commit_of(checkout: Path) -> str:
    """Return the commit of a git checkout; "" for any other folder.

    This reads git's files, because git itself refuses a checkout of another user, as that of the service is.
    """
    own_folder = checkout / ".git"
    if link := _text_of(own_folder):  # in a worktree it is a file that names the folder
        own_folder = checkout / link.removeprefix("gitdir: ")
    shared_folder = own_folder / _text_of(own_folder / "commondir")
    commit = _text_of(own_folder / "HEAD")
    if commit.startswith("ref: "):
        branch = commit.removeprefix("ref: ")
        packed_lines = _text_of(shared_folder / "packed-refs").splitlines()
        packed_commits = (line.split()[0] for line in packed_lines if line.endswith(f" {branch}"))
        commit = _text_of(shared_folder / branch) or next(packed_commits, "")
    return commit if COMMIT.fullmatch(commit) else ""


def _text_of(path: Path) -> str:
    try:
        return path.read_text("utf-8", errors="replace").strip()
    except OSError:
        return ""
