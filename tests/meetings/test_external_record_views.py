"""简录: a few facts of a paper, final at once, with the true time of entry; twice the same is asked about."""

import re
from datetime import date, timedelta
from operator import attrgetter, itemgetter

import pytest

from tests.actions import reopen
from tests.cast import account, one
from tests.meetings.conftest import at, committed, kinds_of, loaded, logged, outlined, started, unit_named
from tests.meetings.duties import YEAR, bare, enable, final
from tests.meetings.posts import of_facts
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.text import day
from xiqiao.meetings.external_records import correct_external_record, record_brief
from xiqiao.meetings.models import Meeting, MeetingState, Source
from xiqiao.meetings.rolls import expected_by_roll
from xiqiao.meetings.snapshot import content_in
from xiqiao.meetings.version_differences import differences
from xiqiao.organisation.models import Unit, UnitForm

ON = date(YEAR - 1, 5, 9)
PAPER = "支部档案柜第3盒"


def brief(**more):
    return outlined(
        day=ON,
        starts="14:30",
        **{"title": "支部党员大会", "place": "", "expected": 12, "present": 10, "kept_at": PAPER, **more},
    )


@pytest.fixture
def path(in_db):
    return f"/meetings/briefs/new?unit={in_db(lambda: unit_named('东一').id)}"


@pytest.fixture
def fields(in_db):
    return {
        "day": f"{ON}",
        "kinds": in_db(lambda: kinds_of("members_meeting")[0].id),
        "expected": "12",
        "present": "10",
        "kept_at": PAPER,
    }


def save(outline):
    meeting = record_brief(outline, is_another=False, by=with_grants(account("feng"), today()), at=now())
    db.session.commit()
    return meeting


def test_another_kind_unit_or_day_or_a_void_record_is_no_double(context):
    for other in (("东一", ON, "party_lecture"), ("东二", ON), ("东一", ON + timedelta(days=1))):
        final(*other)
    final("东一", ON, state=MeetingState.VOID)
    assert save(brief(present=12)).created_by_name == "冯月好"


def test_a_recorder_types_it_on_one_page_and_sees_what_it_counts_for(in_db, visitor, path, fields):
    with in_db:
        bare()
        enable("东一", on=date(ON.year, 1, 1))
    feng = visitor("feng")
    assert re.findall(r'briefs/new\?unit=\d+">(\w+)', feng.open("/meetings/briefs/new").html) == [
        "东一",
        "第一小组",
        "第二小组",
    ]
    answer = feng.fill_in(path, starts="19:07", **fields)
    assert in_db(lambda: logged("meeting.briefed")) == [
        f"简录会议 支部党员大会（{day(ON)}），应到 12 实到 10，材料在{PAPER}"
    ]
    shown = feng.open(answer.location)
    for words in ("简录（纸质另存）", PAPER, "应到 12 人，实到 10 人", f"支部党员大会，{ON.year}年第2季度", "19:07"):
        assert words in shown
    assert re.search(rf"补录</dt><dd[^>]*>{today().year}年{today().month}月{today().day}日 \d\d:\d\d", shown.html)
    again = feng.fill_in(path, status=422, **fields)
    assert f"东一{ON.year}年5月9日已经有同类的记录：《支部党员大会》（已定稿，简录（纸质另存））" in again
    another = feng.submit(again, path, status=303, **fields, is_another="y")
    assert another.location != answer.location
    for login, status in (("hebo", 404), ("jie", 404), ("ji", 200)):
        visitor(login).open(answer.location, status)  # nobody knows which members were there


def test_应到_is_that_of_the_roll_unless_the_paper_says_otherwise(in_db, visitor, path, fields):
    by_roll = in_db(lambda: expected_by_roll(unit_named("东一"), kinds_of("members_meeting"), ON))
    feng, fields["present"] = visitor("feng"), "1"
    del fields["expected"]
    answer = feng.fill_in(path, **fields)
    page = feng.open(answer.location)
    assert f"应到 {by_roll} 人，实到 1 人" in page
    assert "请核对" not in page
    assert "00:00" not in page.html + feng.open(f"{answer.location}/documents/print").html, "nobody said when it began"
    for typed in (by_roll - 1, by_roll + 1):
        other = feng.fill_in(path, expected=typed, is_another="y", **fields)
        assert f"当天的名册应到 {by_roll} 人，登记的是 {typed} 人" in feng.open(other.location)
    in_db(bare)
    fields["kinds"] = in_db(lambda: kinds_of("committee_meeting")[0].id)
    office = in_db(lambda: one(Unit, form=UnitForm.OFFICE).id)
    assert f'unit={office}"' not in visitor("lin").open("/meetings/briefs/new")
    assert "工作机构不开" in visitor("lin").post(f"/meetings/briefs/new?unit={office}", expected=3, **fields)
    assert "请填写应到人数" in feng.fill_in(path, status=422, **fields), "no committee is registered"
    assert "请核对" not in feng.open(feng.fill_in(path, expected="3", **fields).location)


def test_each_mistake_is_answered_at_its_field(in_db, visitor, path, fields):
    feng = visitor("feng")
    page = feng.open(path)
    meeting_of_groups, groups = in_db(
        lambda: (kinds_of("group_meeting")[0].id, [unit_named(f"第{number}小组").id for number in "一二"])
    )
    for typed, words in [
        ({"kinds": meeting_of_groups, "group": groups}, "只登记一个党小组"),
        ({"day": ""}, "请填写开会的日期"),
        ({"present": ""}, "请填写实到人数"),
        ({"kinds": None}, "请选择会议类别"),
        ({"expected": "", "present": "4999"}, "不能多于应到"),
        ({"expected": "-1"}, "0 到 5000"),
        ({"expected": "0"}, "不能多于应到"),
        ({"present": "13"}, "不能多于应到"),
        ({"present": "0"}, "没有开成"),
        ({"kept_at": " "}, "纸质记录在哪里"),
        ({"title": "长" * 61}, "60"),
    ]:
        assert words in feng.submit(page, path, status=422, **fields | typed), typed


def opened(meeting):
    reopen(loaded(meeting.id), "实到人数抄错")
    return committed(meeting)


def test_a_line_of_a_register_gets_its_first_version_when_it_is_opened_again(person):
    """This also holds for 简录 that were entered before 简录 were frozen."""
    entered = final("东一", ON, source=Source.PLATFORM, title="平台上的会")
    finalised_at = entered.finalised_at
    meeting = opened(entered)
    [version] = meeting.versions
    assert (version.frozen_at, version.confirmed_by_name) == (finalised_at, "冯月好")
    fixed = brief(title="平台上的会", expected=None, present=None, kept_at="平台编号 17")
    correct_external_record(meeting, fixed, is_another=False, drawn_from=meeting.version, by=person("feng"), at=now())
    (change,) = differences(*map(content_in, committed(meeting).versions))
    assert (change.label, change.old, change.new) == ("纸质存放处", "", "平台编号 17")


def test_the_recorder_corrects_it_on_one_page_and_sees_what_changed(visitor, in_db):
    key = in_db(lambda: save(brief(title="春季大会")).id)
    feng = visitor("feng")
    feng.fill_in(f"/meetings/{key}/reopening", reason="抄错")
    page = feng.open(f"/meetings/{key}")
    assert [words in page for words in ("更正并重新定稿", "还要补齐", "提交主持人确认")] == [True, False, False]
    path = f"/meetings/{key}/entry"
    form = feng.open(path)
    assert form.html.count("（选填）") == 2, "the name and the time"
    assert itemgetter("expected", "present", "kept_at", "starts")(form.form(path)["fields"]) == (
        "12",
        "10",
        PAPER,
        "14:30",
    )
    refused = feng.submit(form, path, status=422, present="99")
    assert "实到人数不能多于应到人数" in refused
    in_db(lambda: final("东一", ON.replace(day=1)))
    assert "已经有同类的记录" in feng.submit(form, path, status=422, day=str(ON.replace(day=1)))
    assert "全文另存" in feng.post(f"/meetings/{key}/facts", **in_db(lambda: of_facts(loaded(key))))
    assert feng.open(f"/meetings/{key}/minutes", 303).location == path
    feng.submit(refused, path, status=303, present="9", expected="11", day=str(ON.replace(day=2)))
    versions = feng.open(f"/meetings/{key}/versions")
    for words in ("与第 1 版的差别", "按另存的材料登记（冯月好）", "应到 12 11 实到 10 9"):
        assert words in versions.words
    stored = attrgetter("sitting.title", "day", "expected", "present")
    assert in_db(lambda: stored(loaded(key))) == ("春季大会", ON.replace(day=2), 11, 9)
    feng.open(path, status=409)
    for other, words in ((key, "已定稿"), (in_db(lambda: started().id), "写在本系统里")):
        assert words in feng.post(f"/meetings/{other}/entry", **form.form(path)["fields"] | {"form_key": other})
    assert feng.open(f"/meetings/{other}/entry", 303).location == f"/meetings/{other}/minutes"


def test_who_corrects_what_somebody_else_corrected_meanwhile_sees_both(visitor, in_db):
    key = in_db(lambda: opened(save(brief(starts_at=at(ON, "00:00")))).id)
    feng, path = visitor("feng"), f"/meetings/{key}/entry"
    form = feng.open(path)
    assert itemgetter("title", "starts")(form.form(path)["fields"]) == ("", ""), "nobody typed them"
    feng.submit(form, path, status=303, present="9")
    feng.fill_in(f"/meetings/{key}/reopening", reason="又抄错")
    refused = feng.submit(form, path, status=409, present="8")
    assert "刚刚改过" in refused
    assert in_db(lambda: db.session.get(Meeting, key).present) == 9


def test_a_line_of_a_register_with_one_figure_shows_that_figure(visitor, in_db):
    for name, words in (("expected", "应到 9 人"), ("present", "实到 9 人")):
        with in_db:
            key = final("东一", ON, source=Source.WORKBOOK, **{name: 9}).id
        pages = [visitor("feng").open(f"/meetings{path}") for path in (f"/{key}", f"/{key}/documents/print", "")]
        assert [(words in page, "None" in page) for page in pages] == [(True, False), (True, False), (False, False)]
    visitor("feng").fill_in(f"/meetings/{key}/reopening", reason="抄错")
    visitor("feng").fill_in(f"/meetings/{key}/entry", is_another="y")
