"""A row of a plan for some people calls nobody until the office has named them."""

import pytest

from tests.calendar.helpers import loaded
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, doubts, plan_of_clerk, plan_of_office
from tests.imports.staged import read_now, staged_rows
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import one, unit
from tests.support.visitor import links_on
from xiqiao.calendar.events.actions import publication_errors
from xiqiao.calendar.importing.audiences import means_everybody
from xiqiao.calendar.models import Audience, Event
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.organisation.queries import town

ROW = f"标题,日期,参加对象\n述职会,{YEAR}-3-20,"

pytestmark = pytest.mark.usefixtures("context")


def audience():
    return one(Event, title="述职会").audience


def test_cell_means_everybody_only_if_all_parts_do_or_one_is_all_members():
    everybody = """|全体党员|全镇党员|西樵镇全体党员|各村（社区）|各村、社区党员|各支部、各单位全体党员|党员、群众及全体党员
        |全体党员（含预备党员）|全体党员 入党积极分子|全体\n党员|各党（总）支部|全镇党员干部|全体党员。"""
    some = """各村、社区书记|各村（社区）、各单位党组织书记|各村（社区）书记|党员代表|党员志愿者|机关全体党员|机关\n全体党员
        |党员、群众代表|全体党员（70岁以上）|村党员|社区党员|全村党员|樵东村全体党员|各支部书记、委员|新党员|第一党小组"""
    assert [cell for cell in everybody.split("|") if not means_everybody(cell, town())] == []
    assert [cell for cell in some.split("|") if means_everybody(cell, town())] == []
    assert all(means_everybody(cell, unit("东一")) for cell in ("本支部党员", "支部全体党员", "东一党支部党员"))


def test_row_for_some_people_becomes_a_draft_that_cannot_be_published_yet():
    batch = plan_of_office(f"{ROW}各村、社区书记\n冬训,{YEAR}-3-21,全体党员\n支委会,{YEAR}-3-22,支委")
    assert staged_rows(batch)[0].changed["参加范围"] == ["", "各村、社区书记"]
    assert ["邀请谁" in doubt for doubt in doubts(batch)] == [True, False, False]
    confirmed(batch)
    errors = publication_errors(loaded(one(Event, title="述职会").id))
    assert [error.sentence for error in errors] == ["还没有写明邀请谁。"]
    assert one(Event, title="冬训").audience is Audience.UNITS


def test_publishing_asks_for_the_names_and_then_calls_only_those_people(visitor):
    confirmed(plan_of_office(f"{ROW}书记"))
    key = one(Event, title="述职会").id
    db.session.commit()
    lin, path = visitor("lin"), f"/calendar/events/{key}"
    publication = next(form["action"] for form in lin.open(path).document.forms if "publi" in form["action"])
    page = lin.fill_in(path, publication, status=422)
    assert "还没有写明邀请谁" in page
    lin.submit(page, f"{path}/edit", status=303, invitees="冯月好")
    lin.fill_in(path, publication, status=303)
    assert "受邀人员 1 人" in visitor("feng").open(path)
    visitor("hebo").open(path, status=404)


def test_list_of_names_that_is_too_long_to_read_calls_nobody():
    confirmed(plan_of_office(ROW + "何炳坤、" * 60))
    assert audience() is Audience.INVITED


def test_later_plan_changes_the_audience_unless_its_cell_is_empty_or_the_draft_was_edited():
    confirmed(plan_of_office(f"{ROW}书记"))
    confirmed(plan_of_office(ROW.replace("-20", "-21")))
    assert audience() is Audience.INVITED
    batch = confirmed(plan_of_office(f"{ROW}全体党员"))
    assert audience() is Audience.UNITS
    rolled_back(batch)
    assert audience() is Audience.INVITED
    one(Event, title="述职会").audience = Audience.UNITS  # as an earlier release stored it
    same_row = f"{ROW.replace('-20', '-21')}书记"
    assert actions(plan_of_office(same_row)) == [Action.UPDATE]
    one(Event, title="述职会").changed_at = now()
    assert actions(plan_of_office(same_row)) == [Action.SAME]


def test_one_press_says_that_the_column_means_everybody_for_this_plan_only(visitor):
    batch = plan_of_office(f"{ROW}在册同志")
    db.session.commit()
    lin, path = visitor("lin"), f"/imports/batches/{batch.id}"
    lin.fill_in(path, f"{path}/answers")
    batch = read_now(batch)
    assert "全镇党员 表里是 在册同志" in lin.open(path).words
    confirmed(batch)
    assert audience() is Audience.UNITS
    assert "邀请谁" in doubts(plan_of_office(f"标题,日期,参加对象\n例会,{YEAR}-4-20,书记"))[0]


def test_offered_series_for_some_people_is_refused_until_they_are_named(visitor):
    batch = plan_of_office("标题,日期,参加对象\n党建例会,每月8日,党务工作者")
    db.session.commit()
    lin = visitor("lin")
    (offer,) = links_on(lin.open(f"/imports/batches/{batch.id}"), "/calendar/series/from-plan")
    page = lin.open(offer)
    action = next(form["action"] for form in page.document.forms if "repeat" in form["fields"])
    assert "党务工作者" in lin.submit(page, action, status=422, starts="14:30")


def test_row_for_some_people_is_flagged_if_it_joins_a_party_day_or_a_guide(repeat):
    repeat(**FIRST_QUARTER)
    text = f"{YEAR}年主题党日计划\n月份,活动主题,参加对象\n1月,走访,党员代表"
    assert "请的人不变" in doubts(plan_of_clerk(text))[0]
    assert "指引是给各支部全体党员的" in doubts(plan_of_office(text))[0]
