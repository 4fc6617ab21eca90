"""Tables, pictures and progress log of the demonstration. All people in them are invented."""

import csv
from logging import getLogger
from pathlib import Path

FOLDER = Path(__file__).parent


def rows_of(table: str) -> list[dict[str, str]]:
    """Return the rows of a table without their empty cells. Lines that begin with # are remarks."""
    lines = (FOLDER / "tables" / f"{table}.csv").read_text("utf-8").splitlines(keepends=True)
    rows = csv.DictReader(line for line in lines if not line.startswith("#"))
    return [{key: cell for key, cell in row.items() if cell} for row in rows]


def picture(name: str) -> bytes:
    """Return a drawing of a place as JPEG."""
    return (FOLDER / "pictures" / f"{name}.jpg").read_bytes()


#: Logger for progress, which `make run` prints, since a township takes minutes.
progress = getLogger(__name__)
