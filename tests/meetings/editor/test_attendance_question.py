"""出席情况 in the editor and on the joint page: proposed ticks, and 线上."""

import pytest

from tests.meetings.editor import review
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import begun
from tests.meetings.editor.party_day import AWAY, ONLINE, PAGE, Day
from tests.meetings.helpers import loaded
from tests.meetings.village import SIGN, begin_jointly, build_village, joint_minutes
from tests.members.people import enrol
from xiqiao.meetings.attendance.models import Presence

HEAD = "时间：2026年12月22日19:30\n地点：祠堂\n主持人：温家兴\n记录人：冯月好\n"


def not_in_room(*meeting_ids):
    lines = (line for key in meeting_ids or (1,) for line in loaded(key).attendance if line.is_expected)
    return {line.name: (line.absence or line.presence).label for line in lines if line.presence is not Presence.PRESENT}


def rest_buttons(clerk):
    return [offer for offer in clerk.offers("attendance") if offer.startswith("缺席")]


def test_pasted_review_becomes_final_in_fourteen_presses(visitor, in_db):
    feng = Clerk(visitor("feng"), "/").press("记录会议").paste(review.TEXT).tick("组织生活会", "民主评议党员")
    feng.press("开始记录").press("都对")
    assert (feng.ticked("ticked"), feng.ticked("online")) == (
        ["关树根 因病", "罗耀祥 外出务工", "潘秀珍 因事"],
        ["黄国权 线上"],
    )
    feng.press("缺席 3 人，线上 1 人，其余 6 人到会").press("登记民主测评")
    assert len(feng.ticked("grade_")) == 7
    feng.press("保存，其余").press("交给何炳坤").press("交办").press("没有表决，打印送签")
    assert feng.page.words.partition("落实：")[2].partition("前）")[0].count("每月走访困难群众一次") == 1
    feng.press("登记签字并定稿")
    assert feng.clicks + 2 <= 14, "pasting and the print dialog are two"
    assert in_db(lambda: loaded(1).state.value) == "final"
    assert in_db(not_in_room) == {"关树根": "因病", "罗耀祥": "外出务工", "潘秀珍": "因事", "黄国权": "线上"}


@pytest.mark.parametrize(
    ("words", "absent"),
    [
        ("何炳坤电话请假。李丽华未能线上参加。", {"何炳坤", "李丽华"}),
        ("请假：何炳坤（住院）、罗耀祥（住院）", {"何炳坤"}),
    ],
)
def test_plain_absentees_are_ticked_but_no_namesake(visitor, in_db, words, absent):
    in_db(lambda: enrol("罗耀祥", short="东一", birth="1991-04"))
    feng = begun(visitor, f"{HEAD}{words}\n一、学习")
    assert ({label.split()[0] for label in feng.ticked("ticked")} - {AWAY}, feng.ticked("online")) == (absent, [])


def test_any_member_can_be_ticked_as_online_and_unticked_again(visitor, in_db):
    feng = begun(visitor)
    assert not feng.tree.xpath("//details//*[@data-counted]"), "without proposals, the roll is unfolded"
    feng.tick_online("何炳坤").press("1 人")
    assert in_db(not_in_room) == {"何炳坤": "线上", AWAY: "外出务工"}
    assert "线上：何炳坤" in feng.page
    feng.tick_online("何炳坤", is_ticked=False).press("保存", "attendance")
    assert in_db(not_in_room) == {AWAY: "外出务工"}


@pytest.mark.parametrize("head", [HEAD.replace("祠堂", "腾讯会议"), f"{HEAD}会议形式：线上\n"])
def test_call_offers_the_rest_as_online_or_present(visitor, in_db, head):
    feng = begun(visitor, f"{head}应到10人，实到9人\n请假：{AWAY}（务工）\n一、学习").press("都对")
    assert (rest_buttons(feng), feng.red_buttons) == (["缺席 1 人，其余 9 人到会", "缺席 1 人，其余 9 人线上"], [])
    feng.press("缺席 1 人，其余 9 人线上")
    assert sorted(in_db(not_in_room).values()) == ["外出务工", *["线上"] * 9]


def test_arrival_overrules_the_text_and_the_rest_online(visitor, in_db):
    day = Day(visitor, in_db)
    day.begin("地点：腾讯会议\n请假：潘秀珍（住院）\n罗耀祥通过视频参加。\n郭美玲通过视频参加。\n一、学习")
    day.tick_all("郭美玲")
    feng = Clerk(day.clerk, PAGE)
    assert feng.ticked("online") == ["郭美玲 线上", f"{ONLINE} 线上"]
    feng.press("缺席 2 人，线上 2 人，其余 0 人线上")
    assert [mark for mark, _ in day.marks("潘秀珍", "罗耀祥", "郭美玲")] == ["出席", "出席", "线上"]


def test_member_who_replied_online_is_present_without_her_tick(visitor, in_db):
    day = Day(visitor, in_db)
    day.begin()
    Clerk(day.clerk, PAGE).tick_online(ONLINE, is_ticked=False).press("2 人")
    assert day.marks(ONLINE) == [("出席", None)]


def test_summary_does_not_call_a_member_absent_who_joined_by_video(visitor, in_db):
    day = Day(visitor, in_db)
    day.tick_all()
    day.begin(f"地点：祠堂\n{AWAY}通过视频参加。\n一、学习")
    assert "出席情况" not in day.summary()
    assert f"{AWAY} 线上" in Clerk(day.clerk, PAGE).ticked("online")


def test_joint_page_and_its_records_propose_the_same_ticks(visitor, in_db):
    in_db(build_village)
    su = begin_jointly(visitor, joint_minutes(absent="谭玉珍（带孙）、霍少芬（住院）。简建新通过视频参加。"))
    assert (su.ticked("absent"), su.ticked("online")) == (["谭玉珍", "霍少芬"], ["简建新 线上"])
    assert Clerk(su.visitor, "/meetings/1/minutes").ticked("ticked") == ["谭玉珍 因事"]
    assert Clerk(su.visitor, "/meetings/2/minutes").ticked("online") == ["简建新 线上"]
    su.press(SIGN)
    assert in_db(lambda: not_in_room(1, 2, 3)) == {"谭玉珍": "因事", "霍少芬": "因病", "简建新": "线上"}


def test_joint_call_asks_whether_the_rest_was_online(visitor, in_db):
    in_db(build_village)
    su = begin_jointly(visitor, joint_minutes().replace("村党群服务中心", "腾讯会议")).press(SIGN)
    assert "请选择其余的人是到会还是线上参加" in su.page
    su.tick("其余线上").press(SIGN)
    assert sorted(in_db(lambda: not_in_room(1, 2, 3)).values()) == ["因病", "外出务工", *["线上"] * 19]


IN_ROOM = "温家兴、冯月好、李丽华、郭美玲、关树根、潘秀珍、罗耀祥、麦小苗"


@pytest.mark.parametrize(
    ("words", "differs"),
    [
        ("线上参加：何炳坤", False),
        (f"参加人员：{IN_ROOM}\n线上参会人员：何炳坤", False),
        (f"参加人员：{IN_ROOM}\n何炳坤通过视频参加。", False),
        ("现场参加：温家兴、冯月好\n线上参加：何炳坤", True),
        ("现场参加：温家兴、冯月好，线上参加：何炳坤", True),
    ],
)
def test_callers_are_only_a_part_of_those_who_came(visitor, words, differs):
    feng = begun(visitor, f"{HEAD}请假：{AWAY}（务工）\n{words}\n一、学习").press("都对")
    feng.press("缺席 1 人，线上 1 人，其余 8 人到会").press("都没有，打印送签")
    assert ("修改出席情况" in feng.page) is differs
