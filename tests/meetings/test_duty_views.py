"""应开会议 on pages: a branch's own, the village's and the town's, waiving, and the ticks of 已录上级平台."""

import re
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.cast import account
from tests.meetings.conftest import loaded, logged, started, unit_named
from tests.meetings.duties import YEAR, bare, enable, final, sit_on_committee
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.roles import Role
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.counted_records import shortfalls
from xiqiao.meetings.duty_models import Waiver
from xiqiao.meetings.kind_table import Rhythm
from xiqiao.meetings.models import Meeting, MeetingState, Source
from xiqiao.meetings.periods import period_of
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit

QUARTER = f"year={YEAR - 1}&quarter=2"
BEFORE = YEAR - 1
NINTH = date(BEFORE, 5, 9)
MAY = f"party_day/{BEFORE}/5"


@pytest.fixture
def branch(in_db):
    """东一 and 东二 owed all of last year; nobody else does. The key of 东一."""
    with in_db:
        bare()
        enable("东一", "东二", on=date(BEFORE, 1, 1))
        return unit_named("东一").id


def key_of(in_db, short):
    return in_db(lambda: unit_named(short).id)


def test_the_entry_leads_a_recorder_to_the_branch_a_secretary_to_the_village_and_the_office_to_the_town(visitor, in_db):
    for login, short in (("feng", "东一"), ("wen", "樵东村"), ("zhou", "西樵镇"), ("ji", "西樵镇")):
        answer = visitor(login).open("/duties", status=303)
        assert answer.location == f"/duties/{key_of(in_db, short)}"
    in_db(
        lambda: give_grant(
            account("feng"),
            Role.RECORDER,
            unit_named("西一"),
            since=today(),
            until=None,
            reason="兼任",
            by=None,
            at=now(),
        )
    )
    assert re.findall(r'/duties/\d+">(\w+)', visitor("feng").open("/duties").html) == ["东一", "西一"]


def test_a_whole_year_is_folded_by_quarter_and_the_present_one_is_open(visitor, branch, in_db):
    """On a phone a year is some forty rows; only what is now is unfolded."""
    now, feng = period_of(Rhythm.QUARTER, today()), visitor("feng")
    page = feng.open(f"/duties/{branch}?year={today().year}").html
    folds = re.findall(r'<details class="fold"( open)?>\s*<summary>([^（]+)（', page)
    assert [label for _, label in folds] == [
        "全年各一次的",
        *(f"{today().year}年第{number}季度" for number in (1, 2, 3, 4)),
    ]
    assert [label for is_open, label in folds if is_open] == ["全年各一次的", now.label]
    assert '<details class="fold" open>' not in feng.open(f"/duties/{branch}?year={BEFORE}").html
    assert 'class="fold"' not in feng.open(f"/duties/{branch}?{QUARTER}").html
    assert "不计。" not in visitor("jie").open(f"/duties/{key_of(in_db, '西一')}").words.replace("会议还不计。", "")


def test_a_record_that_counts_for_nothing_is_listed_with_its_reason(visitor, branch, in_db):
    with in_db:
        final("东一", NINTH, "training", title="读书班")
        final("东一", NINTH, "party_day", title="草稿", state=MeetingState.DRAFT)
    page = visitor("feng").open(f"/duties/{branch}?{QUARTER}")
    assert "《读书班》</a>：“学习培训”没有规定的次数。" in page
    assert ("《草稿》" in page, "以前还有" in page) == (False, False)


def cells(page, name):
    """Map each heading to the words of the row with this name."""
    row = page.html.split(f">{name}</a>")[1].split("</tr>")[0]
    found = re.findall(r'data-label="([^"]*)"[^>]*><span>(.*?)</span></td>', row)
    return {label: re.sub("<[^>]+>", "", words).strip() for label, words in found}


def test_village_and_town_see_what_each_branch_lacks_and_remind_it_of_all_at_once(visitor, branch, in_db, monkeypatch):
    in_db(lambda: final("东二", NINTH, "party_day"))
    village, town, zhou = key_of(in_db, "樵东村"), key_of(in_db, "西樵镇"), visitor("zhou")
    page = visitor("wen").open(f"/duties/{village}?{QUARTER}")
    assert cells(page, "东一")["主题党日"] == "4月、5月、6月逾期"
    board = zhou.open(f"/duties/{town}?{QUARTER}")
    assert cells(board, "东二")["主题党日"] == "4月、6月逾期"
    assert ">樵东村</small>" in board
    monkeypatch.setattr("xiqiao.meetings.duty_table.MOST_PERIODS_NAMED", 2)
    assert cells(zhou.open(f"/duties/{town}?{QUARTER}"), "东一")["主题党日"] == "3 次逾期"
    who = zhou.open(f"/duties/{village}/{MAY}")
    assert f'<a href="/duties/{branch}">东一</a>' in who
    assert "东二" not in who

    address = f"/duties/{town}/below/{branch}/reminder?{QUARTER}"
    assert zhou.submit(board, address, status=303).location == f"/duties/{town}?{QUARTER}"
    asked = "周小敏已提醒"
    assert asked in visitor("feng").open("/")
    told = zhou.open(f"/duties/{town}?{QUARTER}")
    assert told.html.count("撤回提醒：东一") == 1
    zhou.submit(told, address, status=303)
    assert asked not in visitor("feng").open("/")
    zhou.post(f"/duties/{branch}/{MAY}/reminder")
    assert "撤回提醒：东一" not in zhou.open(f"/duties/{town}?{QUARTER}"), "only May is reminded of"
    assert "樵东村的 4 个单位" in zhou.open(zhou.post(f"/duties/{town}/below/{village}/reminder?{QUARTER}").location)
    zhou.post(f"/duties/{branch}/{MAY}/reminder")
    assert zhou.open(f"/duties/{town}?{QUARTER}").html.count("撤回提醒：东") == 2, "all other reminders stay"
    single = zhou.post(f"/duties/{town}/below/{key_of(in_db, '东二')}/reminder?{QUARTER}")
    assert "已提醒东二，显示" in zhou.open(single.location)
    assert "不用提醒" in zhou.post(f"/duties/{key_of(in_db, '东二')}/{MAY}/reminder")
    for unknown in (f"members_meeting/{BEFORE}/5", f"party_day/{BEFORE}/13", "party_day/0/1"):
        zhou.open(f"/duties/{town}/{unknown}", status=404)
    zhou.open(f"/duties/{village}/party_day/{BEFORE}/1/waiver", status=404)
    zhou.open(f"/duties/{branch}/party_day/{BEFORE}/12/waiver")
    with in_db:
        given = {"since": today(), "until": None, "reason": "兼任", "by": None, "at": now()}
        give_grant(account("chen"), Role.RECORDER, unit_named("东一"), **given)
    visitor("chen").post(f"/duties/{branch}/below/{village}/reminder?{QUARTER}", status=403)  # he only reads there
    assert in_db(lambda: logged("duty.reminder_withdrawn")[0]).endswith(f"提醒：{BEFORE}年4月的党小组会")


def test_the_office_waives_a_duty_with_a_reason_and_takes_it_back(visitor, branch, in_db):
    zhou, path = visitor("zhou"), f"/duties/{branch}/{MAY}/waiver"
    for other in (f"{key_of(in_db, '东二')}/party_day/{BEFORE}/4", f"{branch}/party_lecture/{BEFORE}/4"):
        zhou.post(f"/duties/{other}/waiver", status=303, reason="台风")
    zhou.post(f"/duties/{branch}/party_day/{BEFORE}/4/waiver/withdrawal", status=409)
    answer = zhou.fill_in(path, reason="全体参加防汛")
    assert answer.location == f"/duties/{branch}?{QUARTER}"
    page = zhou.open(answer.location)
    assert "免计：全体参加防汛" in visitor("feng").open(answer.location)
    refused = zhou.post(path, reason="再来一次")
    assert (refused.status, "本来就不计" in refused) == (422, True)
    assert zhou.submit(page, f"{path}/withdrawal").location == answer.location
    assert in_db(lambda: db.session.scalars(select(Waiver.by_name)).all()) == ["周小敏"] * 2
    name = in_db(lambda: unit_named("东一").name)
    assert in_db(lambda: logged("duty.waived", "duty.unwaived")[2:]) == [
        f"{name} {BEFORE}年5月的主题党日免计：全体参加防汛",
        f"取消 {name} {BEFORE}年5月的主题党日免计（原因原为：全体参加防汛）",
    ]
    in_db(lambda: final("东一", NINTH, "party_day"))
    assert "已经有了记录" in zhou.fill_in(path, status=422, reason="全体参加防汛")


def test_what_was_missed_long_ago_is_one_list_from_which_the_office_waives_many_at_once(visitor, branch, in_db):
    path, feng, zhou = f"/duties/{branch}/missed", visitor("feng"), visitor("zhou")
    page = feng.open(path)
    assert page.html.index(f"{BEFORE}年1月主题党日") < page.html.index(f"{BEFORE}年2月主题党日")
    assert f"/meetings/new?unit={branch}&amp;kind=party_day&amp;since={BEFORE}-01-01" in page.html
    assert "免计原因" not in page
    assert feng.post(path, chosen="x", reason="不想开").status == 403
    which = [f"{branch}-party_day-{BEFORE}-0{month}-01" for month in (1, 2)]
    assert zhou.fill_in(path, status=422, chosen=which).html.count(" checked") == 2
    zhou.fill_in(path, status=422, chosen="x", reason="防汛")
    assert "已免计 2 项" in zhou.open(zhou.fill_in(path, chosen=which, reason="防汛").location)
    zhou.post(f"/duties/{branch}/party_day/{BEFORE}/2/waiver/withdrawal", status=303)
    page = feng.open(path)
    assert [f"{BEFORE}年{month}月主题党日" in page for month in (1, 2, 3)] == [False, True, True]


def test_typed_figures_are_held_against_the_committee_on_the_register(visitor, branch, in_db):
    with in_db:
        sit_on_committee("东一", since=date(BEFORE, 1, 1))
        typed = {"source": Source.BRIEF, "kept_at": "档案柜"}
        final("东一", date(BEFORE, 4, 9), "committee_meeting", expected=2, present=2, **typed)
        final("东一", date(BEFORE, 6, 9), "committee_meeting", source=Source.WORKBOOK)
        record = final("东一", NINTH, "committee_meeting", expected=1, present=1, **typed).id
    feng = visitor("feng")
    page = feng.open(f"/duties/{branch}/missed")
    why = "实到 1 人，未达到当天名册上应到 3 人的半数"
    assert [f"{BEFORE}年{month}月支委会" in page for month in (4, 5, 6)] == [False, True, False]
    assert why in feng.open(f"/meetings/{record}")
    feng.fill_in(f"/meetings/{record}/reopening", reason="抄错")
    assert why in in_db(lambda: shortfalls(loaded(record))[0])
    assert in_db(lambda: shortfalls(started(kinds=("committee_meeting",)))) == [], "nobody is marked yet"


# -- 已录上级平台


def test_what_remains_to_be_copied_is_ticked_many_at_once_and_what_was_ticked_leaves_the_list(visitor, branch, in_db):
    with in_db:
        keys = [final("东一", date(BEFORE, month, 9), title=f"{month}月的会").id for month in (2, 3, 4)]
        final("东一", NINTH, title="平台上的", source=Source.PLATFORM)
        final("东一", NINTH, title="还没定稿", state=MeetingState.DRAFT)
        final("西一", NINTH, title="别村的会")
    feng = visitor("feng")
    page = feng.open("/duties/platform")
    assert page.html.index("2月的会") < page.html.index("3月的会") < page.html.index("4月的会")
    assert not any(word in page for word in ("平台上的", "还没定稿", "别村的会"))
    feng.submit(page, "/duties/platform", status=303, chosen=keys[:2], act="done")
    page = feng.open("/duties/platform")
    assert [words in page for words in ("已勾选 2 份记录", "2月的会", "4月的会")] == [True, False, True]
    assert in_db(lambda: logged("meeting.on_platform")) == [
        "勾选会议 2月的会 已录上级平台",
        "勾选会议 3月的会 已录上级平台",
    ]
    assert in_db(lambda: db.session.get(Meeting, keys[0]).on_platform_by_name) == "冯月好"
    ticked = feng.open("/duties/platform?ticked=y")
    feng.submit(ticked, "/duties/platform", status=303, chosen=str(keys[0]), act="undo")
    assert "2月的会" not in feng.open("/duties/platform?ticked=y")
    assert "2月的会" in feng.open("/duties/platform"), "what was ticked by mistake"


MONTH = f"{today().year}/{today().month}"


@pytest.fixture
def town(in_db):
    """Three branches owe since this month; nobody else does."""
    with in_db:
        bare()
        enable("东一", "东二", "西一", on=today().replace(day=1))
        return unit_named("西樵镇").id


def test_those_who_lack_a_meeting_are_named_by_village_in_one_text(visitor, town, monkeypatch):
    page = visitor("zhou").open(f"/duties/{town}/party_day/{MONTH}")
    assert "樵东村：东一、东二 樵西村：西一" in page.words
    assert "提醒这 3 个单位" in page
    assert "前完成" in page
    monkeypatch.setattr("xiqiao.meetings.duty_views.today", lambda: today() + timedelta(days=31))
    late = visitor("zhou").open(f"/duties/{town}/party_day/{MONTH}")
    assert "前完成" not in late, "that day is over"


def test_a_reminder_stands_on_the_desk_until_the_meeting_is_held(visitor, town, in_db):
    address = f"/duties/{town}/party_day/{MONTH}"
    zhou, feng = visitor("zhou"), visitor("feng")
    for _ in range(2):  # the second takes the place of the first
        assert "已提醒 3 个单位" in zhou.open(zhou.fill_in(address, f"{address}/reminder").location)
    assert "周小敏已提醒" in feng.open("/")
    in_db(lambda: final("东一", today(), "party_day", state=MeetingState.DRAFT))
    for path in ("/", f"/units/{key_of(in_db, '东一')}"):
        assert "草稿<br>已提醒" in feng.open(path), "the draft is opened instead of a second record"
    in_db(lambda: final("东一", today(), "party_day"))
    assert "已提醒" not in feng.open("/")
    assert "下面 3 个单位" in visitor("ashen").open("/log")


def test_a_reminder_of_a_group_stands_on_the_desk_of_its_branch(visitor, town, in_db):
    with in_db:
        founded_on = today().replace(day=1)
        create_unit(UnitKind.PARTY_GROUP, "东一党支部新小组", "东一新小组", unit_named("东一"), founded_on=founded_on)
    address = f"/duties/{town}/group_meeting/{MONTH}"
    visitor("zhou").fill_in(address, f"{address}/reminder")
    assert "周小敏已提醒" in visitor("feng").open("/")
