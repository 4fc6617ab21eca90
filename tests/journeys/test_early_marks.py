"""A mark that is tapped before the scripts have loaded is stored, and an older one never comes back."""

from contextlib import contextmanager

from tests.appraisal.rubric_files.helpers import read_lines
from tests.journeys.judging import begun, card, line, marks_of, prepare, tap, versions

AREA = "场所面积与安全"


@contextmanager
def before_the_scripts(person):
    """Open the sheet again, and hold its script back until the end of the block."""
    held = []
    person.page.route("**/sheet.js", lambda route: held.append(route))
    person.page.goto("/sheets/1", wait_until="commit")
    person.page.locator("[data-submit]").wait_for()
    yield
    held.pop().continue_()
    person.page.wait_for_load_state()


def test_early_taps_give_correct_and_clear_marks(walker, house):
    prepare(house.app, *read_lines(*((title, 25, "每处扣5分") for title in "甲乙丙丁")))
    gu = begun(walker("gu"), count=4)
    for title, name in (("甲", "不扣"), ("乙", "不扣"), ("丙", "其他分数")):
        tap(gu, title, name)
    gu.page.keyboard.type("12")
    line(gu, "已保存")
    with before_the_scripts(gu):
        for title, name in (("甲", "−5"), ("乙", "清除"), ("丙", "−10"), ("丁", "不扣")):
            tap(gu, title, name)
    line(gu, "已保存")
    entries = {title: entry for title, entry in marks_of(house.app).items() if entry}
    assert entries == {"甲": "5", "丙": "10", "丁": "0"}


def test_back_and_reload_store_no_older_mark(gu, walker, house):
    tap(gu, AREA, "−1")
    line(gu, "已保存")
    gu.open("/me")
    other_phone = walker("gu").open("/sheets/1")
    tap(other_phone, AREA, "−2")
    line(other_phone, "已保存")
    for navigate in (gu.page.go_back, gu.page.reload):
        navigate()
        line(gu, "已保存")
        assert card(gu, AREA).locator("[data-entry]:checked").input_value() == "2"
        assert (marks_of(house.app), versions(house.app)) == ({AREA: "2"}, 2)
