"""A joint meeting of six branches crosses the list of long absences, a 换届 and a correction, and then a restore."""

import pytest

from tests.imports.staged import answered, taken_in
from tests.meetings.editor.clerk import Clerk, words_of
from tests.meetings.helpers import loaded
from tests.meetings.village import BRANCHES, SIGN, SURNAMES, begin_jointly, build_village, joint_minutes, open_account
from tests.support.batches import confirmed
from tests.support.cast import member
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.importing.elections import ELECTION, WHETHER_ELECTION
from xiqiao.operations.backups.actions import create_backup

FINISH = "登记签字并定稿"
IDS = range(1, 7)
ADDRESS = "霍少芬住在东街八号。"


@pytest.fixture(autouse=True)
def _village(in_db):
    in_db(lambda: build_village(6))


def restore(run, backup):
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output


def printed(visitor, text, **more):
    return begin_jointly(visitor, text, count=6, colours=["red"], **more).press(SIGN)


def test_sixth_absence_shows_only_once_its_joint_meeting_is_signed(run, in_db, visitor):
    def listed():
        rows = Clerk(visitor("su"), "/lists/long-absences").tree.xpath("//tbody/tr")
        return {words_of(row[0]): [words_of(cell) for cell in row[2:8]] for row in rows}

    unsigned = {"谭玉珍": [*["缺席"] * 5, "5日缺席（未定稿）"], "霍少芬": [*["缺席"] * 5, "5日到会（未定稿）"]}
    signed = {"谭玉珍": ["缺席"] * 6}

    for month in range(6, 11):
        printed(visitor, joint_minutes(6).replace("12月", f"{month}月")).press(FINISH)
    su = printed(visitor, joint_minutes(6, absent="谭玉珍（外出务工）", present=41).replace("12月", "11月"))
    assert listed() == unsigned
    backup, sheets = in_db(create_backup), su.path
    su.press(FINISH)
    assert listed() == signed
    restore(run, backup)
    assert listed() == unsigned
    Clerk(visitor("su"), sheets).press(FINISH)
    assert listed() == signed


def elect_in_second_branch():
    """Import a 换届 of 1 December, in which 简建新 takes the seat of 简桂芳."""
    posts = ("简伟明,书记", "简秀英,组织委员", "简建新,宣传委员")
    text = "\n".join(["单位,姓名,职务,任职日期,依据", *(f"{BRANCHES[1]},{post},2026-12-1,批复" for post in posts)])
    confirmed(answered(taken_in(text.encode(), "职务.csv", "posts"), {WHETHER_ELECTION: ELECTION}))


@pytest.mark.parametrize("moment", ["before", "between", "after"])
def test_imported_election_changes_the_roll_of_a_joint_committee_meeting_only_until_it_is_signed(
    run, in_db, visitor, moment
):
    def third_seats():
        return [(loaded(key).state.value, loaded(key).attendance[-1].name) for key in IDS]

    if moment == "before":
        in_db(elect_in_second_branch)
    su = printed(
        visitor, joint_minutes(6).partition("参加人员")[0] + "应到18人，实到18人\n一、商量修路。", kind="支委会"
    )
    if moment == "after":
        su.press(FINISH)
    if moment != "before":
        in_db(elect_in_second_branch)
    restore(run, in_db(create_backup))
    if moment == "between":
        su = Clerk(visitor("su"), su.path)
        assert "名册有变化：加入简建新；去掉简桂芳" in su.page
        su.press("重新核对名册").open("/meetings/1/together").press(SIGN)
    if moment != "after":
        Clerk(visitor("su"), su.path).press(FINISH)
    names = [f"{surname}桂芳" for surname in SURNAMES]
    names[1] = "简桂芳" if moment == "after" else "简建新"
    assert in_db(third_seats) == [("final", name) for name in names]


@pytest.mark.parametrize(("answer", "is_closed"), [("是，只给", True), ("不是，照旧", False)])
def test_one_answer_about_a_removed_sentence_holds_for_the_readers_of_each_branch(
    run, in_db, visitor, answer, is_closed
):
    def readable_by(login):
        client = visitor(login).client
        paths = {key: (f"/meetings/{key}/versions", f"/meetings/{key}/versions/1") for key in IDS}
        return [key for key in IDS if any("东街八号" in client.get(path).text for path in paths[key])]

    with in_db:
        open_account("jian", "简俊杰", BRANCHES[1], Role.MEMBER).member_id = member("简俊杰").id
        db.session.commit()
    su = printed(visitor, joint_minutes(6, more=ADDRESS)).press(FINISH)
    su.visitor.fill_in("/meetings/6/void", reason="没有参加")
    for key in IDS[:-1]:
        su.visitor.fill_in(f"/meetings/{key}/reopening", reason="更正")
    su.open("/meetings/1/minutes").press("保存", "items", **{"item1-text": joint_minutes(6)})
    su.open("/meetings/1/check").press(answer)
    restore(run, in_db(create_backup))
    for key in IDS[:-1]:
        visitor("su").fill_in(f"/meetings/{key}/confirmation/paper")
    outside = [] if is_closed else [*IDS]
    assert [*map(readable_by, ("ji", "su", "zhou", "jian", "feng"))] == [outside, outside, [*IDS], [2], []]
