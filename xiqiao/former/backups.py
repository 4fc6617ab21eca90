"""Released helpers that backups no longer use. Only names.txt leads here."""

from collections.abc import Iterable
from pathlib import Path

from xiqiao.operations.backups.manifest import MANIFEST


def octets_of(paths: Iterable[Path]) -> int:
    return sum(path.stat().st_size for path in paths)


def files_below(folder: Path) -> list[Path]:
    """Return all files below the folder except the manifest. Symbolic links are included: `verify` refuses them."""
    paths = (path for path in folder.rglob("*") if path.is_symlink() or not path.is_dir())
    return sorted(path for path in paths if path != folder / MANIFEST)
