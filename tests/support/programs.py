"""Run the scripts that read workbooks and fill Word templates inside the test process, instead of in subprocesses.

Starting Python and its libraries takes a fifth of a second, thirty times as long as the work itself. A test of the
subprocesses' limits starts them with `pytest.mark.usefixtures("programs_started")`.
"""

import json
import warnings
from pathlib import Path
from typing import Any

from xiqiao.files import filler, word_templates
from xiqiao.imports.formats import unpacking, workbook

STARTED = workbook.unpack_in_subprocess, word_templates.run_filler


def unpacked_here(path: Path, _patience: int) -> Any:
    with warnings.catch_warnings(action="ignore"):
        return as_json(unpacking.answer(str(path)))


def filled_here(asked: dict[str, Any]) -> Any:
    return as_json(filler.answer(as_json(asked)))


def as_json(said: Any) -> Any:
    return json.loads(json.dumps(said))


def answer_here() -> None:
    workbook.unpack_in_subprocess, word_templates.run_filler = unpacked_here, filled_here


def answer_apart() -> None:
    workbook.unpack_in_subprocess, word_templates.run_filler = STARTED
