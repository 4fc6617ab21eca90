"""The page on which developers see all components."""

from dataclasses import replace

from tests.support import engines
from tests.support.visitor import Visitor


def test_components_page_exists_only_in_development(app, visitor, settings):
    visitor().open("/ui", status=404)
    with engines.running(replace(engines.fresh("sqlite"), development=True)) as development:
        page = Visitor(development).open("/ui")
    assert "请填写会议名称" in page, "no component in its refused state"
    assert "现在保存的内容" in page
