import gc
import os
import sys
from pathlib import Path

import pytest

from xiqiao.launch.collector import THRESHOLDS

gc.set_threshold(*THRESHOLDS)  # before the program is loaded

# Sources are compiled once, and not by every process that a test starts, even where the shell says otherwise.
sys.dont_write_bytecode = False
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)

# Failures in these helpers show both sides of the comparison, as those in tests do.
pytest.register_assert_rewrite("tests.imports.previews", "tests.members.people")
FOLDER = Path(__file__).parent
for path in FOLDER.rglob("helpers.py"):
    pytest.register_assert_rewrite(".".join(path.relative_to(FOLDER.parent).with_suffix("").parts))
