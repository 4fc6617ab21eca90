"""Photographs that wait for their form."""

from pathlib import Path

from xiqiao.core.clock import now
from xiqiao.demo.material import picture
from xiqiao.files import chosen


def test_sweep_passes_over_a_file_that_another_sweep_deleted(context, monkeypatch):
    gone = chosen.waiting_folder() / "gone"
    with monkeypatch.context() as patch:
        patch.setattr(Path, "iterdir", lambda _: [gone])
        chosen.sweep_chosen(now())


def test_photograph_whose_thumbnail_was_swept_is_refused(app):
    code = "a" * 22
    with app.test_request_context(method="POST", data={"photo-sent": f"{code} 路灯.jpg"}):
        (chosen.waiting_folder() / code).write_bytes(picture("square"))
        assert [photograph.fault for photograph in chosen.inspect_chosen("photo", limit=1)] == ["时间太久，没有留住。"]
