"""CPU time of pages in a town of ten times the size: `python -m bench.growth FOLDER`.

The first run makes the data in that folder. SCALE=50 adds a third size, and ROUNDS=9 is steadier than the default 5.
REQUESTS=20 asks each page 20 times in a round instead of 40. RECORDS=20 makes 20 records a branch instead of 100, and
TOWNSHIPS=0 does without thousands of members. ONLY and ENGINE work as in `make bench`.
"""

import os
import shutil
import sys
from contextlib import ExitStack
from pathlib import Path

from bench import report
from bench.data import kept_installation
from bench.engines import chosen_engine, copied, on_engine
from bench.measuring import Subject, interleaved, statements
from bench.serving import serving
from xiqiao.config import Settings

SERVED = "bench.served:app"


def main(folder: Path) -> None:
    engine = chosen_engine()
    with ExitStack() as stack:
        copies = {}
        for scale in sorted({1, 10, int(os.environ.get("SCALE", "10"))}):
            print(f"preparing data, {scale}× …", file=sys.stderr, flush=True)
            copies[scale] = copied(kept_installation(scale, folder).instance)  # a run uses up records and sheets
            stack.callback(shutil.rmtree, copies[scale].instance, ignore_errors=True)
        measure_pages(copies, engine, int(os.environ.get("ROUNDS", "5")), stack)


def measure_pages(installations: dict[int, Settings], engine: str, rounds: int, stack: ExitStack) -> None:
    """Serve the installation of each scale, and print the table."""
    subjects = {
        scale: Subject(stack.enter_context(serving(on_engine(engine, settings, stack), SERVED)))
        for scale, settings in installations.items()
    }
    print(f"measuring, {rounds} rounds …", file=sys.stderr, flush=True)
    interleaved(list(subjects.values()), rounds)
    base = subjects[1]
    report.pages(subjects, statements(base.server.settings, base))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        raise SystemExit(__doc__)
    main(Path(sys.argv[1]))
