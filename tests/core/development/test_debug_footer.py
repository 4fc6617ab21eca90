"""In development a page names the code that made it; in the office nothing of that is said."""

from dataclasses import replace

import pytest

from tests.support import engines
from tests.support.visitor import HTMX, Visitor
from xiqiao.config import ROOT


@pytest.fixture
def in_development():
    with engines.running(replace(engines.fresh("sqlite"), development=True)) as app:
        yield app


def test_debug_footer_shows_the_view_and_its_template_and_permissions(in_development):
    wen = Visitor(in_development)
    wen.sign_in_as("wen")
    page = wen.open("/rules")
    footer = page.html.partition("</main>")[0].rpartition('<p class="hint">')[2]
    file, line = footer.partition(" ")[0].split(":")
    assert file == "xiqiao/rulebook/views.py"
    assert "def index" in "".join((ROOT / file).read_text("utf-8").splitlines()[int(line) - 1 : int(line) + 1])
    assert "templates/rulebook/index.html" in footer
    assert "权限：read_rules；菜单和按钮：" in footer
    assert footer.count("read_rules") == footer.count("open_dashboard") == 1
    assert page.html.rstrip().endswith("</html>")
    part = wen.client.get("/rules", headers=HTMX)
    assert part.headers["X-Made-By"].startswith(f"{file}:{line} templates/rulebook/index.html ")
    assert part.headers["X-Made-By"].endswith(" read_rules")
    assert wen.client.get("/nowhere").status_code == 404


def test_debug_footer_and_header_are_absent_in_production(visitor):
    page = visitor("wen").open("/rules")
    assert "X-Made-By" not in page.response.headers
    assert "rulebook/" not in page.html
