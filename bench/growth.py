"""The table of growth alone, on data that are kept from run to run: `python -m bench.growth FOLDER`.

The first run makes the data in that folder. SCALE, ROUNDS, REQUESTS, ONLY and ENGINE work as in `make bench`.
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


def measure_pages(installations: dict[int, Settings], engine: str, rounds: int, stack: ExitStack) -> Subject:
    """Serve the installation of each scale, print the table, and return the subject of scale 1."""
    subjects = {
        scale: Subject(stack.enter_context(serving(on_engine(engine, settings, stack), SERVED)))
        for scale, settings in installations.items()
    }
    print(f"measuring, {rounds} rounds …", file=sys.stderr, flush=True)
    interleaved(list(subjects.values()), rounds)
    base = subjects[1]
    report.pages(subjects, statements(base.server.settings, base))
    return base


if __name__ == "__main__":
    if len(sys.argv) != 2:
        raise SystemExit(__doc__)
    main(Path(sys.argv[1]))
