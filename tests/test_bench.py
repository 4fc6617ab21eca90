"""What `make bench` measures with."""

from bench import data
from xiqiao.config import load_settings


def test_an_installation_that_is_kept_can_be_opened_again(monkeypatch, tmp_path):
    monkeypatch.setattr(data, "migrate", lambda: None)
    monkeypatch.setattr(data, "install", lambda *_, **__: None)
    monkeypatch.setattr(data.tempfile, "mkdtemp", lambda prefix: str(tmp_path / prefix))
    made = data.installation(0)
    (made.instance / "xiqiao.sqlite3").touch()
    assert load_settings({"XIQIAO_INSTANCE": str(made.instance)}) == made
