"""The browser's Back to a list with checkboxes that has lost a row."""

from datetime import timedelta

from playwright.sync_api import expect

from tests.appraisal.results.helpers import concluded
from tests.support.days import stop_clock
from xiqiao.core.clock import now

VERSIONS = "fields => fields.map(field => [field.name, field.value, field.getAttribute('value')])"


def test_back_moves_no_tick_to_another_station(house, walker, monkeypatch):
    with house.app.app_context():
        concluded()
    stop_clock(monkeypatch, now() + timedelta(days=21 + 400))
    lin = walker("lin").open("/stars/rechecks")
    versions = lin.page.locator("[name^=version_]")
    before = versions.evaluate_all(VERSIONS)
    lin.page.locator("[name=reason]").fill("镇党建办实地复核")
    lin.page.locator("label[for=chosen-1]").click()
    lin.press("登记复核合格")
    lin.arrives("现有星级")
    lin.page.go_back()
    expect(lin.page.locator("[name=chosen]")).to_have_count(2)
    lin.page.wait_for_load_state()
    expect(lin.page.locator("#main input:checked")).to_have_count(0)
    assert versions.evaluate_all(VERSIONS) == [field for field in before if field[0] != "version_1"]
