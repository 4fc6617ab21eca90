"""The life of a record on pages: the recorder submits, the chair confirms on a phone or on paper, and so on."""

import re

import pytest

from tests.actions import confirm, reopen
from tests.cast import account
from tests.meetings.conftest import ago, loaded
from tests.meetings.posts import of_item
from tests.meetings.ready import a_vote, awaiting, criticised, finalised, photograph, ready
from tests.members.people import enrol
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments import add_files
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.meetings.queries import can_chair_sign_in
from xiqiao.meetings.records import record_of


@pytest.fixture
def state_of(in_db):
    return lambda key: in_db(lambda: db.session.get(Meeting, key).state)


def test_where_the_chair_cannot_sign_in_the_secretary_is_asked_instead(visitor, hold, in_db):
    """罗耀祥 has no account: nobody would ever have heard of it."""
    key = hold(ready, "东一", chair="罗耀祥")
    feng, wen = visitor("feng"), visitor("wen")
    assert "请确认会议记录" not in wen.open("/")
    answer = feng.fill_in(f"/meetings/{key}", f"/meetings/{key}/confirmation/request")
    shown = feng.open(answer.location)
    assert "罗耀祥没有能登录的账号" in shown
    assert "登录确认；" not in shown
    assert f"/meetings/{key}/confirmation" in wen.open("/")
    assert "请确认会议记录" not in visitor("liang").open("/")
    assert not in_db(lambda: can_chair_sign_in(Meeting(chair_name="外来的人")))


def test_the_secretary_confirms_as_delegate_but_not_what_was_changed_after_the_page_was_opened(
    visitor, hold, in_db, state_of
):
    key = hold(ready, "东一", chair="何炳坤")
    wen = visitor("wen")
    page = wen.open(f"/meetings/{key}/confirmation")
    in_db(lambda: setattr(loaded(key).sitting.items[-1], "decision", "不同意。"))
    answer = wen.submit(page, f"/meetings/{key}/confirmation", status=422)
    assert "记录又改过" in answer
    assert "不同意。" in answer
    assert state_of(key) is MeetingState.DRAFT
    wen.submit(answer, f"/meetings/{key}/confirmation", status=303)
    assert "受主持人委托确认（温家兴）" in wen.open(f"/meetings/{key}")


def test_archiving_reopening_and_voiding_from_the_page(visitor, hold, state_of):
    key = hold(finalised, "东一")
    feng = visitor("feng")
    feng.fill_in(f"/meetings/{key}", f"/meetings/{key}/archive")
    assert state_of(key) is MeetingState.ARCHIVED
    for part in ("votes/new", "votes/new?decision=voting.resolution", "tasks/new", "assessments"):
        assert "已归档，不能再改" in feng.open(f"/meetings/{key}/{part}", status=409), part
    page = feng.fill_in(f"/meetings/{key}/reopening", status=422)
    opened = feng.submit(page, f"/meetings/{key}/reopening", reason="漏记请假人员", status=303)
    assert "漏记请假人员" in feng.open(opened.location), "where it is corrected"
    feng.fill_in(f"/meetings/{key}/void", reason="重复")
    page = feng.open(f"/meetings/{key}")
    assert "原因：重复" in page
    assert [feng.post(f"/meetings/{key}/{act}", reason="再来").status for act in ("void", "reopening")] == [422, 422]
    feng.submit(page, f"/meetings/{key}/restoration", status=303)
    assert state_of(key) is MeetingState.DRAFT


def test_the_versions_show_their_digest_and_what_is_different(visitor, hold, in_db):
    key = hold(finalised, "东一")
    with in_db:
        meeting = loaded(key)
        reopen(meeting, "地点写错")
        meeting.sitting.place = "东一祠堂"
    feng = visitor("feng")
    page = feng.open(f"/meetings/{key}/versions")
    for words in ("校验码相符", "地点写错", "地点 东一党群服务站 东一祠堂", "由系统重新打开"):
        assert words in page.words
    assert "东一祠堂" not in feng.open(f"/meetings/{key}/versions/1")
    assert "看与第 1 版的差别" in visitor("wen").open(f"/meetings/{key}/confirmation")
    feng.open(f"/meetings/{key}/versions/2", status=404)
    feng.fill_in(f"/meetings/{key}/confirmation/paper")
    assert "打印签字，和" not in feng.open(f"/meetings/{key}"), "the last version is signed"
    with in_db:
        meeting = loaded(key)
        assert record_of(meeting, reads_criticism=True).confirmation.endswith("冯月好登记")
        reopen(meeting, "又写错")
        meeting.sitting.place = "村委会"
    assert "地点 东一祠堂 村委会" in feng.open(f"/meetings/{key}/versions").words


def attach_page(key):
    add_files(loaded(key), [Received("页.jpg", inspect(photograph(), "页.jpg"))], by=account("feng"), at=now())


def test_members_read_what_is_final_and_no_draft(visitor, hold, in_db):
    draft, final = hold(ready, "东一"), hold(ready, "东一", title="定稿的")
    with in_db:
        attach_page(final)
        confirm(loaded(final))
    assert re.search(r"页.jpg [^，]*，冯月好 SHA", visitor("liang").open(f"/meetings/{final}/versions/1").words)
    mai = visitor("mai")
    mai.open(f"/meetings/{draft}", status=404)
    assert all(words not in mai.open(f"/meetings/{final}") for words in ("重新打开", "去录入"))
    visitor("jie").open(f"/meetings/{final}", status=404)
    for action in ("reopening", "void", "restoration", "archive"):
        mai.post(f"/meetings/{final}/{action}", status=403, reason="看看")
    inspector = visitor("ji")
    inspector.open(f"/meetings/{draft}/versions")
    inspector.post(f"/meetings/{draft}/items/1", status=403, **in_db(lambda: of_item(loaded(draft))))


def test_criticism_is_not_shown_to_the_village_or_the_discipline_office(visitor, hold, in_db):
    key = hold(criticised)
    in_db(lambda: attach_page(key))
    hebo = visitor("hebo")
    page = hebo.open(f"/meetings/{key}/confirmation")
    assert "先修屋顶" in page
    hebo.submit(page, f"/meetings/{key}/confirmation", status=303)
    with in_db:
        reopen(meeting := loaded(key), "更正")
        meeting.sitting.items[-1].points = "先换灯。"
        confirm(meeting)
    for login, reads in (("feng", True), ("zhou", True), ("mai", True), ("wen", True), ("liang", False), ("ji", False)):
        for path, words in (("versions", "先修屋顶"), ("versions/1", "先修屋顶"), ("versions/1", "<h2>附件")):
            assert (words in visitor(login).open(f"/meetings/{key}/{path}")) is reads, (login, path)


def test_who_is_not_shown_the_criticism_does_not_confirm_it(visitor, hold):
    key = hold(ready, "东一", chair="何炳坤", kinds=("life_meeting",))
    wen = visitor("wen")
    assert "您看不到全文，不能确认" in wen.open(f"/meetings/{key}/confirmation", status=403)
    wen.open(f"/meetings/{key}/confirmation/paper", status=403)


def test_the_chair_comes_from_one_record_to_the_next_but_a_signature_on_paper_leads_to_its_own(visitor, hold):
    titles = {hold(awaiting, "东一", day=ago(days), title=str(days)): days for days in (2, 4, 5)}
    third, second, first = titles
    wen, signed = visitor("wen"), hold(ready, "东一")
    assert wen.fill_in(f"/meetings/{signed}/confirmation/paper").location == f"/meetings/{signed}"
    page = wen.open(f"/meetings/{signed}")
    assert [words in page for words in ("纸质签字（温家兴）", "打印签字，和", "去录入")] == [True, False, True]
    for key, then in (
        (first, f"/meetings/{second}/confirmation"),
        (second, f"/meetings/{third}/confirmation"),
        (third, f"/meetings/{third}"),
    ):
        answer = wen.fill_in(f"/meetings/{key}/confirmation")
        assert answer.location == then
        assert f"《{titles[key]}》定稿" in wen.open(then)


def test_the_chair_gives_a_record_back_with_a_note_and_confirms_it_when_the_recorder_has_submitted_it_again(
    visitor, hold, state_of
):
    key = hold(awaiting, "东一", chair="何炳坤")
    hebo, feng = visitor("hebo"), visitor("feng")
    assert "已经提交过" in feng.post(f"/meetings/{key}/confirmation/request")
    empty = hebo.fill_in(f"/meetings/{key}/giving-back", status=422)
    hebo.submit(empty, f"/meetings/{key}/giving-back", status=303, note="第一项决议没有写票数")
    assert state_of(key) is MeetingState.DRAFT
    assert "等待确认的才能退回" in hebo.post(f"/meetings/{key}/giving-back", note="再改")
    desk = feng.open("/")
    assert "退回修改：十一月党员大会" in desk
    assert "何炳坤：第一项决议没有写票数" in desk
    page = feng.open(f"/meetings/{key}")
    assert "退回修改：第一项决议没有写票数" in page
    assert "第一项决议没有写票数" in visitor("ashen").open("/log")
    feng.submit(page, f"/meetings/{key}/confirmation/request", status=303)
    shown = feng.open(f"/meetings/{key}")
    assert ("请何炳坤登录确认" in shown, "退回修改：" in shown) == (True, False)
    hebo.fill_in(f"/meetings/{key}/confirmation")
    assert "主持人确认（何炳坤）" in feng.open(f"/meetings/{key}")


def test_the_chair_is_told_of_a_changed_roll_and_of_figures_that_disagree(visitor, in_db):
    with in_db:
        meeting = ready("东一", chair="何炳坤")
        meeting.sitting.items[0].text = "表决修缮党群服务站：7票赞成，1票反对，通过。"
        meeting.votes.append(a_vote())
        enrol("黄示例", short="东一")
    page = visitor("hebo").open("/meetings/1/confirmation")
    assert all(words in page for words in ("名册有变化：加入黄示例", "请改成一致"))
