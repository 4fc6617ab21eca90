"""Ordering the stops of a route."""

from playwright.sync_api import expect


def test_warning_after_each_move_is_in_sight_on_a_phone(walker):
    lin = walker("lin", size="360x640").open("/routes/1/stops")
    title = lin.page.locator("#stop-3 h2").inner_text().removeprefix("3. ")
    for button, old, new in (("上移", 3, 2), ("下移", 2, 3)):
        lin.page.locator(f"#stop-{old}").get_by_role("button", name=button).click()
        lin.waits_for(lin.page.locator(f"#stop-{new} h2", has_text=title))
        lin.waits_until_idle()
        expect(lin.page.get_by_text("顺序变了，请核对")).to_be_in_viewport()
