"""On a desktop screen, what a job needs is in sight without scrolling."""

from playwright.sync_api import expect

from tests.matters.telling import accepted, planned, reported
from xiqiao.core.clock import today
from xiqiao.core.db import db


def test_timeline_project_state_and_visit_fields_are_in_sight(walker, house):
    with house.app.app_context():
        planned()
        key = accepted(reported()).id
        db.session.commit()
    lin = walker("lin").open(f"/matters/{key}")
    form, timeline = (lin.page.locator(selector).bounding_box() for selector in ("#now", ".time-line"))
    assert timeline["x"] > form["x"] + form["width"]
    assert timeline["y"] < form["y"]
    lin.open(f"/projects/{today().year}/list")
    expect(lin.page.get_by_role("columnheader", name="进度")).to_be_in_viewport(ratio=1)
    lin.open("/lists/to-visit")
    lin.page.set_viewport_size({"width": 1280, "height": 600})
    lin.page.locator("[name=chosen]").first.check()
    for name in "purpose", "planned_for":
        expect(lin.page.locator(f".action-bar [name={name}]")).to_be_in_viewport()
