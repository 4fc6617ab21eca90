"""Participants, chairs, owners of tasks and candidates whose names are equal or similar."""

import pytest

from tests.meetings.editor.clerk import Clerk, words_of
from tests.meetings.helpers import loaded, task_given
from tests.members.people import enrol
from tests.support.cast import member, person, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.records.corrections import move_to_unit
from xiqiao.meetings.records.roll_refresh import pending_roll_changes, refresh_roll
from xiqiao.members.models import Member, PostKind
from xiqiao.members.posts.actions import take_post
from xiqiao.members.posts.holders import posts_held

ELDER, YOUNGER, CADRE = "陈国强（1971-03生）", "陈国强（1990-05生）", "陈志华（1980-09生）"
PEOPLE = {
    ELDER: ("东一", "1971-03"),
    YOUNGER: ("东一", "1990-05"),
    "陈伟": ("东一", "1975-03"),
    "陈伟东": ("东二", "1978-03"),
    "陈志华": ("东一", "1950-03"),
    CADRE: ("机关一支部", "1980-09"),
}
VILLAGER = "东一的陈志华（1950-03生）"


@pytest.fixture(autouse=True)
def ids(in_db):
    with in_db:
        people = {name: enrol(name[:3], short=branch, birth=born) for name, (branch, born) in PEOPLE.items()}
        take_post(people[ELDER], unit("东一"), PostKind.COMMITTEE_MEMBER, since=ago(90), basis="批复", by=None)
        return {name: row.id for name, row in people.items()}


def begun(visitor, text, kind="谈心谈话"):
    return Clerk(visitor("feng"), "/meetings/new").tick(kind).press("开始记录", text=text, day="昨天")


def all_present(visitor, text, kind):
    feng = begun(visitor, text, kind).choose("place", "祠堂").choose("chair", "温家兴")
    return feng.choose("recorder", "冯月好").press("0 人")


def present():
    return {line.name for line in loaded(1).attendance if line.was_there}


def owner_ids(meeting_id=1):
    return {owner.member_id for task in loaded(meeting_id).tasks for owner in task.owners}


def test_one_press_shows_and_stores_only_the_listed_people(visitor, in_db):
    names = {"罗耀祥", "潘秀珍", "李丽华", "陈志华", YOUNGER}
    feng = begun(visitor, f"参加人员：陈伟东、{'、'.join(sorted(names))}")
    assert set(feng.offers("attendance")[0].split()[-1].split("、")) == names
    assert f"这里记的是{VILLAGER}" in feng.page
    assert feng.offers("guests")[0] == "陈伟东 记为列席"
    feng.press("这 5 人参加")
    assert in_db(present) == names


@pytest.mark.parametrize(("name", "meant"), [("陈国强", {ELDER, YOUNGER}), (CADRE, {"陈志华"})])
def test_namesake_removes_the_press_and_keeps_the_highlighting(visitor, in_db, name, meant):
    feng = begun(visitor, f"参加人员：罗耀祥、{name}")
    assert not any("人参加" in offer for offer in feng.offers("attendance"))
    assert set(map(words_of, feng.tree.find_class("suggested"))) == {"罗耀祥", *meant}
    assert "有同名的人" in feng.visitor.post("/meetings/1/answers", status=409, question="listed", value="y")
    assert in_db(present) == set()


def test_press_says_whom_it_takes_for_a_name_with_a_remark(visitor):
    feng = begun(visitor, "参加人员：温家兴（支部书记）、陈伟（镇交通办）")
    assert feng.offers("attendance")[0].startswith("这 2 人参加")
    assert "原文的陈伟（镇交通办），这里记的是名册上的陈伟。不是这位的，请自己勾选参加人员。" in feng.page
    assert "原文的温家兴" not in feng.page


def test_press_is_refused_after_the_list_has_changed(visitor, in_db):
    feng = begun(visitor, "参加人员：罗耀祥")
    with in_db:
        loaded(1).sitting.minutes.text += "、陈伟"
    assert "名单刚刚变过" in feng.press("这 1 人参加").page
    assert in_db(present) == set()


def test_page_says_which_namesake_is_the_chair_until_that_is_corrected(visitor, in_db, ids):
    feng = begun(visitor, "主持人：陈志华\n记录人：冯月好").press("都对")
    assert f"主持人记的是{VILLAGER}" in words_of(feng.tree.get_element_by_id("row-chair"))
    for name, chair_id in (("陈志华（镇干部）", None), (CADRE, None), ("陈志华（1950-03生）", ids["陈志华"])):
        assert "主持人记的是" not in feng.choose("chair", name).page
        assert in_db(lambda: loaded(1).chair_id) == chair_id
    assert f"请写成{ELDER}或{YOUNGER}" in feng.choose("chair", "陈国强").page


@pytest.mark.parametrize(("written", "stored"), [("陈伟东", "陈伟"), ("陈伟", "陈伟东"), (YOUNGER, ELDER)])
def test_check_objects_to_a_chair_with_a_similar_name(visitor, written, stored):
    feng = all_present(visitor, f"主持人：{written}", "支部党员大会").choose("chair", stored).press("都没有")
    assert [box.split("|")[-1] for box in feng.press("登记纸质签字").differences] == [stored]


@pytest.mark.parametrize("kind", ["支部党员大会", "支委会"])
def test_default_chair_with_a_namesake_is_linked_without_a_note(visitor, in_db, kind):
    secretary_id = in_db(lambda: member("温家兴").id)
    in_db(lambda: enrol("温家兴", short="东一"))
    assert "主持人记的是" not in begun(visitor, "商量修路。", kind).press("温家兴", "chair").page
    assert in_db(lambda: loaded(1).chair_id) == secretary_id


def test_note_on_the_namesake_of_an_owner_does_not_stop_the_print_dialog(visitor):
    feng = all_present(visitor, "商量修路。", "支委会").press("交办", "tasks", text="政审", owner_name="陈志华")
    page = feng.open("/meetings/1/minutes").press("都没有，打印送签").page
    assert (f"任务交给了{VILLAGER}" in page, "data-prints-at-once" in page) == (True, True)


def test_page_says_which_namesake_got_a_task(visitor):
    feng = begun(visitor, "商量修路。", "支委会")
    assert "另有同名" not in feng.press("交办", "tasks", text="量路", owner_name="陈伟").page
    feng.press("交办", "tasks", text="政审", owner_name="陈志华")
    assert f"任务交给了{VILLAGER}" in feng.open(feng.path).page
    response = feng.visitor.fill_in("/tasks/1/owner", owner_name="陈志华", reason="调动")
    assert f"任务交给了{VILLAGER}" in feng.open(response.location).page


@pytest.mark.parametrize(
    ("kind", "name"),
    [
        ("committee_meeting", ELDER),
        ("committee_meeting", YOUNGER),
        ("joint_meeting", CADRE),
        ("joint_meeting", "陈志华（镇干部）"),
        ("joint_meeting", "陈志华 (镇干部)"),
        ("members_meeting", "陈国强"),
    ],
)
def test_note_decides_who_gets_a_task_also_after_a_refresh(in_db, ids, kind, name):
    with in_db:
        task_given("东一", owner=name, kinds=(kind,))
        given_ids = owner_ids()
        refresh_roll(loaded(1), by=None)
        assert given_ids == owner_ids() == {ids.get(name)} - {None}


def test_namesake_who_joins_the_roll_gets_no_task_of_another(in_db, ids):
    with in_db:
        task_given("东一", owner="陈伟东", kinds=("joint_meeting",))
        enrol("陈伟东", short="东一")
        refresh_roll(loaded(1), by=None)
        assert owner_ids() == {ids["陈伟东"]}


def test_moved_record_takes_its_task_from_the_namesake_in_the_wrong_unit(in_db, ids):
    with in_db:
        task_given("东一", owner="陈志华")
        move_to_unit(loaded(1), unit("机关一支部"), by=person("lin"), at=now())
        assert owner_ids() == {ids[CADRE]}


def test_corrected_name_leaves_the_names_of_others_alone(in_db, ids):
    others = "陈伟东、陈伟南、陈伟（镇干部）"
    with in_db:
        task_given("东一", owner=f"陈伟、{others}", kinds=("joint_meeting",))
        loaded(1).recorder_name, loaded(1).recorder_id = "陈伟", enrol("陈伟").id
        db.session.get_one(Member, ids["陈伟"]).name = "陈炜"
        loaded(1).chair_name, loaded(1).chair_id = "陈伟", ids["陈伟"]
        refresh_roll(loaded(1), by=None, takes_guesses=True)
        meeting = loaded(1)
        assert (meeting.chair_name, meeting.recorder_name) == ("陈炜", "陈伟")
        assert (meeting.tasks[0].owner_name, pending_roll_changes(meeting)) == (f"陈炜、{others}", [])


def signed(feng):
    return feng.press("此外都没有", "voting").press("登记纸质签字").press("登记签字并定稿")


def election_form(visitor, name):
    text = f"以无记名投票选举委员，应选3名。发出选票12张，收回12张。{name}10票，李丽华9票，温家兴8票，罗耀祥2票。"
    return (
        all_present(visitor, text, "换届选举").press("记入表决", "voting", subject="选举委员").press("更正", "voting")
    )


def test_elected_namesake_takes_office(visitor, in_db, ids):
    feng = election_form(visitor, YOUNGER)
    assert f"请照名册写：{ELDER}、{YOUNGER}" in feng.press("保存更正", scrutineer="陈国强").page
    signed(feng.press("保存更正", scrutineer=ELDER)).press(f"{YOUNGER}、李丽华")
    feng.visitor.submit(feng.page, feng.tree.xpath("//main//form/@action")[0], status=303)
    holder_ids = in_db(lambda: {post.member_id for post in posts_held(unit("东一").id, today())})
    assert holder_ids & set(ids.values()) == {ids[YOUNGER]}


def test_new_term_asks_about_a_bare_name(visitor):
    feng = signed(election_form(visitor, "陈国强").press("保存更正")).press("陈国强、李丽华")
    assert "陈国强（同名的有 2 人" in feng.visitor.submit(
        feng.page, feng.tree.xpath("//main//form/@action")[0], status=422
    )


def probationer(birth):
    return enrol("陈志华", short="东一", birth=birth, joined=str(ago(400)), confirmed=None, since=str(ago(400))).id


def confirmation(visitor, name):
    return all_present(visitor, f"讨论{name}同志转正。经无记名投票，发出12张，收回12张，赞成12票。", "支部党员大会")


@pytest.mark.parametrize("name", ["陈志华", "陈志华（2000-01生）"])
def test_confirmation_from_the_text_is_linked_to_the_only_probationer(visitor, in_db, name):
    member_id = in_db(lambda: probationer("2000-01"))
    feng = signed(confirmation(visitor, name).press(("记入表决", "记为"), "voting"))
    assert "登记转正" in feng.page
    assert in_db(lambda: loaded(1).votes[0].member_id) == member_id


def test_confirmation_of_one_of_two_probationers_asks_which(visitor, in_db):
    in_db(lambda: [probationer(birth) for birth in ("2000-01", "2001-01")])
    feng = confirmation(visitor, "陈志华")
    assert "不止一位陈志华" in feng.page
    feng.press("填写", "voting").press("保存表决")
    assert in_db(lambda: loaded(1).votes) == []
