"""From the first start to the three jobs, as the READMEs show them."""

from tests.journeys.layout import crushed_at_any_width
from tests.pictures import manuals
from tests.pictures.demo import behind_door, demonstration
from tests.pictures.readmes import take_pictures
from tests.support.machine import PATIENCE
from xiqiao.config import ROOT
from xiqiao.demo.entrance_views import DOORS


def test_each_demo_sign_in_button_leads_to_a_readable_and_usable_page(browser, tmp_path):
    with demonstration() as url:
        for door in DOORS:
            with behind_door(browser, url, f"{door.role[1]}:") as page:
                page.wait_for_load_state("networkidle")
                assert crushed_at_any_width(page) == [], door.role
        take_pictures(browser, url, tmp_path)
    assert {path.stem for path in tmp_path.iterdir()} == {"stars", "sheet", "record", "member"}


def test_opening_steps_of_the_manuals_can_be_done_and_yield_their_pictures(browser, tmp_path):
    with demonstration() as url:
        manuals.take_pictures(browser, url, tmp_path)
    assert {path.name for path in tmp_path.iterdir()} == {path.name for path in (ROOT / "static/manuals").iterdir()}


def test_tab_of_an_earlier_role_explains_itself_in_both_languages_and_offers_no_role(browser):
    with demonstration() as url, browser.new_context() as context:
        context.set_default_timeout(1000 * PATIENCE)
        earlier_tab, later_tab = context.new_page(), context.new_page()
        for tab, role, path in ((earlier_tab, "Clerk", "**/meetings/new"), (later_tab, "Office", "**/stars")):
            tab.goto(url)
            tab.get_by_role("button", name=role).click()
            tab.wait_for_url(path)
        notice = earlier_tab.locator(".left-page").inner_text()
        assert "无痕窗口" in notice
        assert "private window" in notice
        assert earlier_tab.get_by_role("button").count() == 0
