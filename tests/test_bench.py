"""What `make bench` measures with."""

import pytest

from bench import data, engines, morning
from xiqiao.config import load_settings


def test_an_installation_that_is_kept_can_be_opened_again(monkeypatch, tmp_path):
    monkeypatch.setattr(data, "migrate", lambda: None)
    monkeypatch.setattr(data, "install", lambda *_, **__: None)
    monkeypatch.setattr(data.tempfile, "mkdtemp", lambda prefix: str(tmp_path / prefix))
    made = data.installation(0)
    (made.instance / "xiqiao.sqlite3").touch()
    assert load_settings({"XIQIAO_INSTANCE": str(made.instance)}) == made


def test_a_mistyped_engine_is_refused(monkeypatch):
    monkeypatch.setenv("ENGINE", "postgres")
    with pytest.raises(SystemExit, match="sqlite, postgresql"):
        engines.chosen_engine()


@pytest.mark.both_engines
def test_a_page_that_is_not_served_is_not_timed(app, settings):
    with pytest.raises(RuntimeError, match="/c/unknown: 404"):
        morning.page_milliseconds(settings, [("/sign-in", {}), ("/c/unknown", {})])
