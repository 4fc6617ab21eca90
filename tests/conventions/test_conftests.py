"""Only pytest loads a `conftest.py`. Code that tests import belongs in the `helpers.py` beside it."""

from tests.conventions.sources import imports, name_of
from xiqiao.config import ROOT


def test_nothing_imports_from_a_conftest():
    files = [path for folder in ("tests", "bench", "tools") for path in (ROOT / folder).rglob("*.py")]
    suspects = [path for path in files if "conftest" in path.read_text("utf-8")]  # parsing all takes seconds
    assert not [name_of(path) for path in suspects if any("conftest" in name.split(".") for name in imports(path))]
