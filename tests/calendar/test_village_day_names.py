"""A party day of all branches of a village names them once, and folds the guests that have accepted."""

from datetime import date

import lxml.html

from tests.calendar.helpers import loaded, published
from tests.meetings.village import BRANCHES, VILLAGE, build_village
from tests.support.cast import unit
from tests.support.days import soon
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.village_branches import all_branches_label

ALL = f"{VILLAGE}各支部"


def test_label_needs_every_branch_of_that_day_and_no_other_unit(context):
    build_village()
    kind, day = UnitKind.COOPERATIVE_BRANCH, date(2026, 6, 1)
    later = create_unit(kind, "新支部", "新支部", unit(VILLAGE), founded_on=date(2026, 7, 1)).id
    create_unit(UnitKind.RESIDENTIAL_BRANCH, "小区支部", "小区支部", unit(VILLAGE), is_functional=True)
    ids = [unit(name).id for name in BRANCHES[:3]]
    cases = (ids, day), (ids[:2], day), ([*ids, unit("西一").id], day), (ids, soon(1)), ([*ids, later], soon(1))
    assert [all_branches_label(*case) for case in cases] == [ALL, "", "", "", ALL]


def test_notice_and_page_list_no_branch_once_all_have_joined(visitor):
    build_village()
    host, *guests = BRANCHES[:3]
    joint_id = published(host, soon(20), audience=BRANCHES[:3], co_holders=[*map(unit, guests)]).id
    for guest in guests:
        published(guest, soon(20))
    su, path = visitor("su"), f"/calendar/events/{joint_id}"
    su.fill_in(path, f"{path}/invitation", act="join_all")
    notice = event_text(loaded(joint_id))
    assert (f"参加人员：{ALL}党员" in notice, notice.endswith(ALL), "党支部" in notice) == (True, True, False)
    page = su.open(path)
    summaries = lxml.html.fromstring(page.html).xpath("//summary[not(ancestor::details[2])]/text()")
    assert [text for text in summaries if "一起办" in text] == ["2 个支部已答复一起办"]
    assert f"承办 {ALL}" in page.words


def test_form_begins_with_closed_folds_unless_its_link_leads_into_one(visitor):
    path = f"/calendar/events/{published('东一', soon(20)).id}/edit"
    assert [visitor("feng").open(path + query).html.count("<details open>") for query in ("", "?people=y")] == [0, 1]
