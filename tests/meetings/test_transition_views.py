"""The life of a record on pages: the recorder submits, the chair confirms on a phone or on paper, and so on."""

from datetime import timedelta

import pytest

from tests.actions import confirm, reopen
from tests.cast import account
from tests.meetings.conftest import loaded
from tests.meetings.ready import awaiting, criticised, finalised, photograph, ready
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments import add_files
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.meetings.workflow import can_chair_sign_in


@pytest.fixture
def state_of(in_db):
    return lambda key: in_db(lambda: db.session.get(Meeting, key).state)


def test_the_recorder_submits_and_the_chair_confirms_on_the_own_phone(visitor, hold, state_of):
    key = hold(ready, "东一", chair="何炳坤")
    feng = visitor("feng")
    feng.fill_in(f"/meetings/{key}", f"/meetings/{key}/confirmation/request")
    assert "还没有定稿" in feng.open(f"/meetings/{key}/versions")
    assert "已经提交过" in feng.post(f"/meetings/{key}/confirmation/request")
    hebo = visitor("hebo")
    assert "请确认会议记录</b> <small>十一月党员大会" in hebo.open("/")
    page = hebo.open(f"/meetings/{key}/confirmation")
    assert "同意修缮方案，十二月动工。" in page
    hebo.submit(page, f"/meetings/{key}/confirmation", status=303)
    assert state_of(key) is MeetingState.FINAL
    assert "主持人确认（何炳坤）" in visitor("feng").open(f"/meetings/{key}")


def test_the_secretary_confirms_as_delegate_and_the_record_says_so(visitor, hold):
    key = hold(ready, "东一", chair="何炳坤")
    wen = visitor("wen")
    page = wen.open(f"/meetings/{key}/confirmation")
    assert "主持人不能确认的原因" in page
    wen.submit(page, f"/meetings/{key}/confirmation", status=303)
    assert "受主持人委托确认（温家兴）" in wen.open(f"/meetings/{key}")


def test_where_the_chair_cannot_sign_in_the_secretary_is_asked_instead(visitor, hold, in_db):
    """罗耀祥 has no account: nobody would ever have heard of it."""
    key = hold(ready, "东一", chair="罗耀祥")
    feng, wen = visitor("feng"), visitor("wen")
    assert "请确认会议记录" not in wen.open("/")
    answer = feng.fill_in(f"/meetings/{key}", f"/meetings/{key}/confirmation/request")
    shown = feng.open(answer.location)
    assert "罗耀祥没有能登录的账号" in shown
    assert "登录确认；" not in shown
    desk = wen.open("/")
    assert "请确认会议记录" in desk
    assert f"/meetings/{key}/confirmation" in desk
    assert "请确认会议记录" not in visitor("liang").open("/")
    assert not in_db(lambda: can_chair_sign_in(Meeting(chair_name="外来的人")))


def test_nobody_confirms_what_was_changed_after_they_opened_the_page(visitor, hold, in_db, state_of):
    key = hold(ready, "东一")
    wen = visitor("wen")
    page = wen.open(f"/meetings/{key}/confirmation")
    in_db(lambda: setattr(loaded(key).sitting.items[-1], "decision", "不同意。"))
    answer = wen.submit(page, f"/meetings/{key}/confirmation", status=422)
    assert "记录又改过" in answer
    assert "不同意。" in answer
    assert state_of(key) is MeetingState.DRAFT
    wen.submit(answer, f"/meetings/{key}/confirmation", status=303)
    assert state_of(key) is MeetingState.FINAL


def test_a_signature_on_paper_is_entered_by_the_recorder(visitor, hold, state_of):
    key = hold(ready, "东一", chair="何炳坤")
    feng = visitor("feng")
    refused = feng.fill_in(f"/meetings/{key}/confirmation/paper", status=422, signed_on="2001-1-1")
    assert "签字日期不能早于开会" in refused
    feng.submit(refused, f"/meetings/{key}/confirmation/paper", signed_on=today().isoformat(), status=303)
    assert state_of(key) is MeetingState.FINAL
    page = feng.open(f"/meetings/{key}")
    assert [words in page for words in ("纸质签字（冯月好）", "打印签字，和", "去录入")] == [True, False, True]


def test_archiving_reopening_and_voiding_from_the_page(visitor, hold, state_of):
    key = hold(finalised, "东一")
    feng = visitor("feng")
    feng.fill_in(f"/meetings/{key}", f"/meetings/{key}/archive")
    assert state_of(key) is MeetingState.ARCHIVED
    for part in ("votes/new", "votes/new?decision=voting.resolution", "tasks/new", "assessments"):
        assert "已归档，不能再改" in feng.open(f"/meetings/{key}/{part}", status=409), part
    page = feng.fill_in(f"/meetings/{key}/reopening", status=422)
    assert "请写明原因" in page
    opened = feng.submit(page, f"/meetings/{key}/reopening", reason="漏记请假人员", status=303)
    assert "漏记请假人员" in feng.open(opened.location), "where it is corrected"
    assert "冯月好：漏记请假人员" in feng.open("/")
    feng.fill_in(f"/meetings/{key}/void", reason="重复")
    assert state_of(key) is MeetingState.VOID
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
    for words in ("校验码相符", "地点写错", "东一祠堂", "SHA-256", "还没有定稿", "由系统重新打开"):
        assert words in page
    assert "东一祠堂" not in feng.open(f"/meetings/{key}/versions/1")
    assert "看与第 1 版的差别" in visitor("wen").open(f"/meetings/{key}/confirmation")
    feng.open(f"/meetings/{key}/versions/2", status=404)


def test_members_read_what_is_final_and_no_draft(visitor, hold, in_db):
    draft, final = hold(ready, "东一"), hold(ready, "东一", title="定稿的")
    with in_db:
        add_files(loaded(final), [Received("页.jpg", inspect(photograph(), "页.jpg"))], by=account("feng"), at=now())
        confirm(loaded(final))
    assert "页.jpg</a>" in visitor("liang").open(f"/meetings/{final}/versions/1")
    mai = visitor("mai")
    mai.open(f"/meetings/{draft}", status=404)
    assert "重新打开" not in mai.open(f"/meetings/{final}")
    visitor("jie").open(f"/meetings/{final}", status=404)
    assert visitor("mai").post(f"/meetings/{final}/reopening", reason="看看").status == 403


def test_criticism_is_not_shown_to_the_village_or_the_discipline_office(visitor, hold, in_db):
    key = hold(criticised)
    hebo = visitor("hebo")
    page = hebo.open(f"/meetings/{key}/confirmation")
    assert "先修屋顶" in page
    hebo.submit(page, f"/meetings/{key}/confirmation", status=303)
    for login, reads in (("feng", True), ("zhou", True), ("mai", True), ("wen", True), ("liang", False), ("ji", False)):
        assert ("先修屋顶" in visitor(login).open(f"/meetings/{key}/versions/1")) is reads, login


def test_who_is_not_shown_the_criticism_does_not_confirm_it(visitor, hold):
    key = hold(ready, "东一", chair="何炳坤", kinds=("life_meeting",))
    wen = visitor("wen")
    assert "您看不到全文，不能确认" in wen.open(f"/meetings/{key}/confirmation", status=403)
    wen.open(f"/meetings/{key}/confirmation/paper", status=403)


def test_the_chair_comes_from_one_record_to_the_next(visitor, hold):
    titles = {hold(awaiting, "东一", day=today() - timedelta(days=days), title=str(days)): days for days in (4, 2)}
    first, second = titles
    wen = visitor("wen")
    for key, then in ((first, f"/meetings/{second}/confirmation"), (second, f"/meetings/{second}")):
        answer = wen.fill_in(f"/meetings/{key}/confirmation")
        assert answer.location == then
        assert f"《{titles[key]}》定稿" in wen.open(then)


def test_the_chair_gives_a_record_back_with_a_note_and_the_recorder_hears_of_it(visitor, hold, state_of):
    key = hold(awaiting, "东一", chair="何炳坤")
    hebo, feng = visitor("hebo"), visitor("feng")
    assert f"/meetings/{key}/giving-back" in hebo.open(f"/meetings/{key}/confirmation")
    empty = hebo.fill_in(f"/meetings/{key}/giving-back", status=422)
    assert "请写明要改什么" in empty
    hebo.submit(empty, f"/meetings/{key}/giving-back", status=303, note="第一项决议没有写票数")
    assert state_of(key) is MeetingState.DRAFT
    assert "等待确认的才能退回" in hebo.post(f"/meetings/{key}/giving-back", note="再改")
    desk = feng.open("/")
    assert "退回修改：十一月党员大会" in desk
    assert "何炳坤：第一项决议没有写票数" in desk
    page = feng.open(f"/meetings/{key}")
    assert "退回修改：第一项决议没有写票数" in page
    assert "退回修改：" not in visitor("jie").open("/")
    assert "第一项决议没有写票数" in visitor("ashen").open("/log")
    feng.submit(page, f"/meetings/{key}/confirmation/request", status=303)
    assert "第一项决议没有写票数" not in feng.open(f"/meetings/{key}")
    assert "退回修改：" not in feng.open("/")
