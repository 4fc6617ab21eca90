"""Notices, messages and undo of a joint party day of 西一, whose guests 东一 and 东二 have party days of their own."""

import re

import pytest
from sqlalchemy import select

from tests.calendar.answers import excuse, replies
from tests.calendar.helpers import card_path, edit, loaded, published, run_jobs
from tests.meetings.duties.helpers import bare
from tests.members.people import enrol
from tests.support.actions import cancel_event, restore_event
from tests.support.cast import member, unit
from tests.support.days import stop_clock
from tests.support.undo import undo_link
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.joint_days import PAIR
from xiqiao.calendar.models import Answer
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db

DAY = later(today(), months=3).replace(day=12)


@pytest.fixture(autouse=True)
def no_other_events(context):
    bare()


def invite(own_day=DAY):
    """Return the joint day, its URL, and the own day of 东一."""
    joint = published(
        "西一", DAY, audience=["西一", "东一", "东二"], co_holders=[unit("东一"), unit("东二")], wants_reply=True
    )
    published("东二", DAY)
    return joint, f"/calendar/events/{joint.id}", published("东一", own_day, wants_reply=True)


def decide(clerk, path, act="join", guest="东一"):
    own_id = db.session.scalar(select(PAIR.own_id).where(PAIR.unit_id == unit(guest).id))
    values = {
        "act": act,
        "guest": unit(guest).id,
        "own": own_id,
        "hours": str(loaded(int(path.rpartition("/")[2])).hours),
    }
    if act == "decline":
        forms = (form["fields"] for form in clerk.open(path).document.forms)
        values = next(
            fields for fields in forms if (fields.get("act"), fields.get("guest")) == (act, str(unit(guest).id))
        )
    return clerk.open(clerk.post(f"{path}/invitation", **values).location)


def test_change_leads_to_a_warning_while_a_guest_still_meets_alone(visitor):
    (_, path, _), host = invite(), visitor("jie")
    decide(visitor("feng"), path)
    for form, values, warning in (
        ("cancellation", {}, "东二自己的主题党日照常举行"),
        ("restoration", {}, "东二的党员还没有接到通知"),
        ("move", {"starts": "15:00"}, "东二的党员还没有接到通知"),
    ):
        assert host.fill_in(f"{path}/{form}", reason="下雨", **values).location == path, form
        page = host.open(path)
        assert (warning in page, f"东一、{warning}" in page, f"{path}/text" in page) == (True, False, True), form
    assert "还没有接到通知" not in decide(visitor("wen"), path, guest="东二")
    assert host.fill_in(f"{path}/move", reason="天晴", starts="14:30").location == f"{path}/text"


def test_list_of_the_day_warns_of_a_guest_that_still_meets_alone(visitor, monkeypatch):
    published("东一", DAY)
    joint = published("东二", DAY, audience=["东一", "东二"], co_holders=[unit("东一")])
    wen, url = visitor("wen"), f"/calendar/day/{DAY.year}/{DAY.month}/{DAY.day}?scope=mine"
    page = decide(wen, f"/calendar/events/{joint.id}")
    assert "东二的联合主题党日" not in wen.open(url)
    wen.fill_in(undo_link(page))
    assert "东二的联合主题党日：东一的党员还没有接到通知" in wen.open(url)
    stop_clock(monkeypatch, loaded(joint.id).ends_at)
    assert "东二的联合主题党日" not in visitor("wen").open(url)


def test_notice_names_all_guests_and_the_new_place_in_one_sentence(visitor):
    joint, path, _ = invite()
    edit(loaded(joint.id), place_words="礼堂")
    for guest in ("东一", "东二"):
        decide(visitor("wen"), path, guest=guest)
    assert "\n变更：东一、东二的主题党日改为联合举行，地点已改为礼堂。\n" in event_text(loaded(joint.id))
    edit(loaded(joint.id), place_words="书屋")
    assert "地点已改为书屋。东一、东二的主题党日改为联合举行。\n" in event_text(loaded(joint.id))


@pytest.mark.both_engines
@pytest.mark.parametrize("kind", ["move", "cancel"])
def test_message_of_a_bulk_change_names_only_the_guests_that_joined(visitor, kind):
    (joint, path, own), office = invite(), visitor("zhou")
    decide(visitor("feng"), path)
    act_url = office.fill_in(f"/calendar/acts/new/{kind}?chosen={joint.id},{own.id}", reason="台风").location
    run_jobs()
    assert re.findall("单位：(.*)\n\n", office.open(act_url).html) == ["东一、西一"]


@pytest.mark.parametrize("own_day", [DAY, DAY.replace(day=19)])
@pytest.mark.parametrize("act", ["join", "decline"])
def test_undoing_an_answer_carries_later_replies_or_says_that_it_cannot(visitor, own_day, act):
    (joint, path, own), feng = invite(own_day), visitor("feng")
    page = decide(feng, path)
    source, target = joint, own
    if act == "decline":
        page = decide(feng, path, act)
        source, target = own, joint
    excuse(loaded(source.id), "何炳坤", "住院")
    page = feng.open(feng.fill_in(undo_link(page)).location)
    assert replies(target) == ({member("何炳坤").id: (Answer.EXCUSED, "住院")} if own_day == DAY else {})
    assert ("东一的党员在这期间作的回复没有转过来" in page) == (own_day != DAY)


@pytest.mark.both_engines
def test_cancelled_joint_day_stays_on_the_dashboard_until_its_host_has_a_party_day(visitor, todo):
    own = published("东二", DAY)
    joint = published("东一", DAY, audience=["东一", "东二"], co_holders=[unit("东二")])
    cancel_event(published("东一", later(DAY, months=1)), "自己取消的")
    path = f"/calendar/events/{joint.id}"
    decide(visitor("wen"), path, guest="东二")
    cancel_event(loaded(joint.id), "停电")
    restore_event(loaded(own.id), "自己办")
    assert [line[2] for line in todo("feng", "请恢复或改期")] == [path]
    published("东一", DAY.replace(day=19))
    assert todo("feng", "请恢复或改期") == []
    cancel_event(loaded(own.id), "自己也不办了")
    assert todo("wen", "请恢复或改期") == []


def test_notice_tells_of_a_joining_only_the_members_of_that_guest(visitor):
    joint, path, _ = invite()
    decide(visitor("feng"), path)
    pages = [visitor().open(f"{card_path(name)}/events/{joint.id}") for name in ("何炳坤", enrol("陆甲").name)]
    assert ["改为联合举行" in page or "改为和西一联合举行" in page for page in pages] == [True, False]
