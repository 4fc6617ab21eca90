"""The preview of a plan shows every remark, and 看各列 shows each choice beside its column's header."""

from pathlib import Path

from tests.imports.staged import taken_in
from tests.journeys.browser_user import DESKTOP, PHONE, measures

PLAN = Path(__file__).parents[1] / "calendar" / "plans" / "town-work.xlsx"
#: Return the texts of the matching elements that reach past the side of the window.
OUT_OF_VIEW = """selector => [...document.querySelectorAll(selector)]
  .filter(element => element.getBoundingClientRect().right > innerWidth).map(element => element.textContent)"""


def test_remarks_and_headers_of_a_plan_are_in_view(walker, house):
    with house.app.app_context():
        path = f"/imports/batches/{taken_in(PLAN.read_bytes(), PLAN.name, 'events').id}"
    lin = walker("lin")
    for size in (DESKTOP, "1024x768", PHONE):
        lin.page.set_viewport_size(measures(size))
        lin.open(path).sees("只请一部分人。导入以后")
        assert lin.page.evaluate(OUT_OF_VIEW, ".roll .result p, .roll .was") == [], size
        lin.step("preview")
    lin.follow("看各列")
    lin.arrives("各列读成什么")
    assert lin.page.evaluate(OUT_OF_VIEW, ".raw .header td") == []
    choice = lin.page.get_by_label("“参加对象”读成").bounding_box()
    header = lin.page.get_by_role("cell", name="参加对象", exact=True).bounding_box()
    assert header["y"] <= choice["y"] < header["y"] + header["height"]
    lin.step("columns")
