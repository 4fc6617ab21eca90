"""Enter in a line of a form presses its first button, which must not answer for other people."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import helpers as rounds
from tests.calendar.helpers import published
from tests.journeys.hands import type_over
from tests.journeys.quick_taps import clerks_list, opened
from tests.meetings.duties.helpers import enable
from tests.meetings.ready import awaiting
from xiqiao.calendar.models import Reply
from xiqiao.core.clock import today
from xiqiao.core.db import db


@pytest.mark.parametrize("scripts", [True, False])
def test_pressing_enter_in_the_reason_field_does_not_submit_the_reply(walker, house, scripts):
    with house.app.app_context():
        event = published("东一", today() + timedelta(days=5), title="主题党日", wants_reply=True).id
    feng = walker("feng", java_script_enabled=scripts).open(f"/calendar/events/{event}/replies")
    feng.page.locator("#main").locator("label", has_text="李丽华").click()
    type_over(feng.page.locator("#main").get_by_label("请假原因"), "住院")
    feng.page.keyboard.press("Enter")
    feng.page.wait_for_timeout(300)
    assert house.ask(select(Reply.answer).where(Reply.event_id == event)) == []
    feng.press("请假")
    feng.sees("已代 1 人回复：请假。")


def replies(walker, house):
    return opened(walker, house, clerks_list)


def records_to_confirm(walker, house):
    with house.app.app_context():
        awaiting("东一")
        db.session.commit()
    wen = walker("wen").open("/meetings")
    wen.page.locator("[name=chosen]").check()
    wen.page.locator(".action-bar [value=confirm]").click()
    wen.sees("请逐份看过再确认")
    return wen


def applications(walker, house):
    with house.app.app_context():
        rounds.entered(rounds.opened(), "东一", state=rounds.StationState.REVIEWED)
        db.session.commit()
    lin = walker("lin").open("/rounds/1")
    lin.page.locator("details:has([name=chosen])").evaluate_all("folds => folds.forEach(fold => { fold.open = true; })")
    return lin


def missed_meetings(walker, house):
    with house.app.app_context():
        enable("东一", on=date(2025, 1, 1))
        db.session.commit()
    return walker("lin").open("/duties/1/missed?year=2025")


@pytest.mark.parametrize(
    ("open_list", "label"),
    [(replies, "参加"), (records_to_confirm, "确认定稿"), (applications, "通过"), (missed_meetings, "免计")],
)
def test_enter_on_a_ticked_box_presses_no_button(walker, house, open_list, label):
    page = open_list(walker, house).page
    page.evaluate("""() => {
      window.pressed = [];
      addEventListener('submit', event => {
        pressed.push(event.submitter.textContent);
        event.preventDefault();
        event.stopPropagation();
      }, true);
    }""")
    form = page.locator("[data-behaviour=tick-many]")
    box = form.locator("[type=checkbox][name]").first
    box.evaluate("box => { box.checked = true; }")
    box.press("Enter")
    assert page.evaluate("pressed") == []
    form.get_by_role("button", name=label, exact=True).press("Enter")
    assert page.evaluate("pressed") == [label]
