"""Objections to a star, written on a phone."""

from playwright.sync_api import expect

from tests.appraisal.results.helpers import announced
from xiqiao.core.db import db


def test_submitted_objection_or_its_validation_error_is_visible_without_scrolling(walker, house):
    with house.app.app_context():
        announced()
        db.session.commit()
    feng = walker("feng", size="360x400").open("/stations/1/star")

    def object_(to, text):
        if (way := feng.page.get_by_role("link", name=to)).count():
            way.click()
        feng.page.get_by_label("哪里和实际不一样").fill(text)
        feng.page.get_by_role("button", name="提交异议").click()

    object_("整个结果", "")
    expect(feng.page.get_by_text("请写明哪里和实际不一样")).to_be_in_viewport()
    for title, text in (("整个结果", "清单修订过"), ("满意度", "答卷不是本人填写")):
        object_(title, text)
        feng.sees(text)
        expect(feng.page.get_by_text(text)).to_be_in_viewport()
