"""简录: a few facts of a paper, final at once, with the true time of entry; twice the same is asked about."""

import re
from datetime import date, timedelta

import pytest

from tests.cast import account, one, unit
from tests.meetings.conftest import at, kinds_of, unit_named
from tests.meetings.duties import YEAR, bare, enable, final
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.calendar.catalogue import default_title
from xiqiao.calendar.models import Kind
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.creation import Outline
from xiqiao.meetings.external_records import record_brief
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.rolls import expected_by_roll
from xiqiao.organisation.models import Unit, UnitForm

ON = date(YEAR - 1, 5, 9)
PAPER = "支部档案柜第3盒"


def brief(short="东一", kinds=("members_meeting",), on=ON, **more):
    meant = kinds_of(*kinds)
    return Outline(
        **{
            "title": default_title(meant),
            "units": [unit_named(short)],
            "kinds": meant,
            "starts_at": at(on),
            "expected": 12,
            "present": 10,
            "kept_at": PAPER,
            **more,
        }
    )


def save(some, **more):
    feng = with_grants(account("feng"), today())
    meeting = record_brief(some, **{"is_another": False, "by": feng, "at": now(), **more})
    db.session.commit()
    return meeting


@pytest.mark.parametrize(
    ("other", "more"),
    [(("东一", ON, "party_lecture"), {}), (("东二", ON), {}), (("东一", ON + timedelta(days=1)), {}),
     (("东一", ON), {"state": MeetingState.VOID})],
)  # fmt: skip
def test_another_kind_unit_or_day_or_a_void_record_is_no_double(context, other, more):
    final(*other, **more)
    assert save(brief()).id


def test_a_recorder_types_it_on_one_page_and_sees_what_it_counts_for(in_db, visitor):
    with in_db:
        bare()
        enable("东一", on=date(ON.year, 1, 1))
        unit, kind = branch_and_kind("东一", "members_meeting")
    feng, path = visitor("feng"), f"/meetings/briefs/new?unit={unit}"
    page = feng.open(path)
    fields = {"day": f"{ON}", "kinds": kind, "expected": "12", "present": "10", "kept_at": PAPER, "starts": "19:07"}
    answer = feng.submit(page, path, status=303, **fields)
    shown = feng.open(answer.location)
    for words in ("简录（纸质另存）", PAPER, "应到 12 人，实到 10 人", f"支部党员大会，{ON.year}年第2季度", "19:07"):
        assert words in shown
    assert re.search(rf"补录</dt><dd[^>]*>{today().year}年{today().month}月{today().day}日 \d\d:\d\d", shown.html)
    again = feng.fill_in(path, status=422, **fields)
    assert f"东一{ON.year}年5月9日已经有同类的记录：《支部党员大会》（已定稿，简录（纸质另存））" in again
    another = feng.submit(again, path, status=303, **fields, is_another="y")
    assert another.location != answer.location


def test_应到_is_that_of_the_roll_unless_the_paper_says_otherwise(in_db, visitor):
    with in_db:
        unit, kind = branch_and_kind("东一", "members_meeting")
        by_roll = expected_by_roll(unit_named("东一"), kinds_of("members_meeting"), ON)
    feng, path = visitor("feng"), f"/meetings/briefs/new?unit={unit}"
    fields = {"day": f"{ON}", "kinds": kind, "present": "1", "kept_at": PAPER}
    answer = feng.fill_in(path, expected="", **fields)
    page = feng.open(answer.location)
    assert f"应到 {by_roll} 人，实到 1 人" in page
    assert "请核对" not in page
    assert "00:00" not in page.html + feng.open(f"{answer.location}/documents/print").html, "nobody said when it began"
    other = feng.fill_in(path, expected=f"{by_roll + 1}", is_another="y", **fields)
    assert f"当天的名册应到 {by_roll} 人，登记的是 {by_roll + 1} 人" in feng.open(other.location)
    in_db(bare)
    fields["kinds"] = in_db(lambda: kinds_of("committee_meeting")[0].id)
    office = in_db(lambda: one(Unit, form=UnitForm.OFFICE).id)
    assert "工作机构不开" in visitor("lin").post(f"/meetings/briefs/new?unit={office}", expected=3, **fields)
    assert "请填写应到人数" in feng.fill_in(path, status=422, **fields), "no committee is registered"
    assert "请核对" not in feng.open(feng.fill_in(path, expected="3", **fields).location)


def branch_and_kind(short, key):
    return unit(short).id, one(Kind, key=key).id


def test_each_mistake_is_answered_at_its_field(in_db, visitor):
    with in_db:
        unit, kind = branch_and_kind("东一", "members_meeting")
    path = f"/meetings/briefs/new?unit={unit}"
    feng = visitor("feng")
    page = feng.open(path)
    meeting_of_groups, groups = in_db(
        lambda: (kinds_of("group_meeting")[0].id, [unit_named(f"第{number}小组").id for number in "一二"])
    )
    for typed, words in [
        ({"kinds": meeting_of_groups, "group": groups}, "只登记一个党小组"),
        ({"day": ""}, "请填写开会的日期"),
        ({"day": "0001-1-1"}, "年份应在"),
        ({"kinds": None}, "请选择会议类别"),
        ({"kinds": "999999"}, "不在名单里"),
        ({"expected": "", "present": "4999"}, "不能多于应到"),
        ({"expected": "-1"}, "0 到 5000"),
        ({"expected": "0"}, "不能多于应到"),
        ({"present": "13"}, "不能多于应到"),
        ({"present": "0"}, "没有开成"),
        ({"kept_at": " "}, "纸质记录在哪里"),
        ({"title": "长" * 61}, "60"),
    ]:
        fields = {"day": f"{ON}", "kinds": kind, "expected": "12", "present": "10", "kept_at": PAPER, **typed}
        assert words in feng.submit(page, path, status=422, **fields), typed


def test_a_member_reads_no_brief_for_nobody_knows_who_was_there(in_db, visitor):
    with in_db:
        key = save(brief()).id
    visitor("hebo").open(f"/meetings/{key}", status=404)
    visitor("jie").open(f"/meetings/{key}", status=404)
    visitor("ji").open(f"/meetings/{key}")
