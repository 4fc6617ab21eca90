"""From the first start to the three jobs, as the READMEs show them."""

from tests.journeys.layout import crushed_at_any_width
from tests.pictures import manuals
from tests.pictures.demo import behind_door, demonstration
from tests.pictures.readmes import take_pictures
from xiqiao.config import ROOT
from xiqiao.demo.entrance_views import DOORS


def test_each_demo_sign_in_button_leads_to_a_readable_and_usable_page(browser, tmp_path):
    with demonstration() as address:
        for door in DOORS:
            with behind_door(browser, address, f"{door.role[1]}:") as page:
                page.wait_for_load_state("networkidle")
                assert crushed_at_any_width(page) == [], door.role
        take_pictures(browser, address, tmp_path)
    assert {path.stem for path in tmp_path.iterdir()} == {"stars", "sheet", "record", "member"}


def test_opening_steps_of_the_manuals_can_be_done_and_yield_their_pictures(browser, tmp_path):
    with demonstration() as address:
        manuals.take_pictures(browser, address, tmp_path)
    assert {path.name for path in tmp_path.iterdir()} == {path.name for path in (ROOT / "static/manuals").iterdir()}
