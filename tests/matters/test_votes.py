"""Votes in the record of a members' meeting: offered there, and taken over once."""

import re
from datetime import timedelta

import pytest
from flask import current_app

from tests.matters.telling import account, ago, dropped, edit, load, refusal, step_url
from tests.matters.test_decisions import consulted, decided
from tests.matters.test_taking_back import taken_back
from tests.matters.test_vote_records import voided
from tests.meetings.conftest import loaded as record_loaded
from tests.meetings.ready import made_ready
from xiqiao.core.clock import now, today
from xiqiao.matters.closing import reopen
from xiqiao.matters.steps import next_step
from xiqiao.matters.vote_forms import RecordForm
from xiqiao.matters.vote_records import invalid_votes
from xiqiao.matters.votes import begin_record, take_over_vote
from xiqiao.meetings.minutes import write_item
from xiqiao.meetings.models import Confirmation
from xiqiao.meetings.transitions import confirm
from xiqiao.meetings.votes.deciding import take_vote, withdraw_vote
from xiqiao.meetings.votes.models import Method, Vote


def all_there(record):
    """Let everybody come to the meeting, and return the number of votes."""
    meeting = made_ready(record_loaded(int(record.rsplit("/", 1)[1])), absent=0)
    return sum(line.is_entitled for line in meeting.attendance)


def settled(record):
    """Fill in and finalise a record."""
    meeting = record_loaded(int(record.rsplit("/", 1)[1]))
    meeting.sitting.place = "村委会二楼会议室"
    for item in meeting.sitting.items:
        write_item(meeting, item, {"text": "逐条讨论。"}, drawn_from=item.version, by=None, at=now())
    confirm(record_loaded(meeting.id), Confirmation.CHAIR, by=None, at=now())
    return record_loaded(meeting.id)


def test_the_record_begun_from_a_step_offers_its_vote_until_it_is_taken(visitor, in_db):
    key, wen = in_db(lambda: consulted().id), visitor("wen")
    record = wen.fill_in(f"/matters/{key}", f"{step_url(in_db, key)}/record", on=today().isoformat()).location
    assert "打开会议记录" in wen.open(f"/matters/{key}")
    there = in_db(lambda: all_there(record))
    vote = f"{record}/votes/new?decision=voting.village_members"
    assert vote in wen.open(f"{record}/minutes")
    wen.fill_in(f"{vote}&subject=五八科创园改造方案", vote, method="hands", in_favour=there)
    assert vote not in wen.open(f"{record}/minutes")


def test_a_vote_of_the_members_is_entered_from_paper_also_after_one_that_failed(visitor, in_db):
    key, wen = in_db(lambda: consulted().id), visitor("wen")
    page, action, figures = f"/matters/{key}", step_url(in_db, key), {"entitled": 9, "present": 8}
    wen.fill_in(page, f"{action}/record", on=today())
    wen.fill_in(f"{page}?on_paper=y", action, **figures, in_favour=1, against=7)
    assert "没有通过，不能办下一步" in wen.open(page)
    (step,) = re.findall(r'value="(\d+)"[^>]*>党员大会审议未通过（.+?）：应到', wen.open(f"{page}/taking-back").html)
    wen.fill_in(f"{page}/taking-back", step=step, text="抄错了")
    assert "未通过（已撤回）" in wen.open(page)
    wen.fill_in(f"{page}?on_paper=y", action, **figures, in_favour=7, against=1, remark="租金太低")
    assert "租金太低" in wen.open(f"{page}/form")
    in_db(lambda: voided(1))
    assert "现在不作数" in wen.open(page)


def recorded(title, **figures):
    """Return a matter, and a vote on it in the final record of yesterday's members' meeting."""
    matter, meeting = decided(title=title, is_final=False)
    record = record_loaded(meeting.id)
    if figures:
        own = record.votes[0]
        withdraw_vote(record, own, drawn_from=own.version, by=None)
        said = {"decision_key": next_step(matter.steps).entry, "subject": title, "method": Method.HANDS, **figures}
        take_vote(record_loaded(meeting.id), Vote(**said), by=None)
    confirm(record_loaded(meeting.id), Confirmation.CHAIR, by=None, at=now())
    return load(matter.id), record_loaded(meeting.id).votes[0]


def drawn(matter):
    """Return the vote that the form proposes, and all that it offers."""
    with current_app.test_request_context():
        form = RecordForm.for_step(matter, next_step(matter.steps))
    return form.vote.data, [each.value for each in form.vote.choices]


@pytest.mark.usefixtures("context")
def test_a_vote_that_failed_is_refused():
    matter, vote = recorded("鱼塘承包方案", in_favour=0, against=11)
    assert drawn(matter) == (vote.id, [0, vote.id])
    assert "表决未通过，不能办下一步" in refusal(take_over_vote, matter, next_step(matter.steps), vote, edit(matter))


@pytest.mark.usefixtures("context")
def test_one_vote_serves_one_matter_and_is_chosen_by_its_name_alone():
    pond, vote = recorded("鱼塘承包方案")
    second = consulted(title="鱼塘承包方案二期")
    assert drawn(pond) == (vote.id, [0, vote.id])
    assert drawn(second) == (0, [0, vote.id])
    assert drawn(consulted(at="樵西村")) == (0, [])
    for days, offered in ((90, []), (89, [0, vote.id])):  # the meeting was yesterday
        second.begun_on = today() + timedelta(days=days)
        assert drawn(second) == (0, offered)
    take_over_vote(pond, next_step(pond.steps), vote, edit(pond))
    pond.steps[2].facts = ""  # as older releases stored it
    assert drawn(second) == (0, [])
    again = refusal(take_over_vote, second, next_step(second.steps), vote, edit(second))
    assert again == "这次表决已经用于“鱼塘承包方案”，一次表决只能用于一件事。"
    taken_back(pond, "党员大会审议")
    assert drawn(second) == (0, [0, vote.id])


@pytest.mark.usefixtures("context")
def test_a_dropped_matter_goes_on_unless_another_has_its_vote_by_now():
    pond, vote = recorded("鱼塘承包方案")
    take_over_vote(pond, next_step(pond.steps), vote, edit(pond))
    dropped(pond)
    reopen(pond, "还是要包", edit(pond))
    assert next_step(load(pond.id).steps).entry == "voting.representatives"
    dropped(pond)
    shrine = consulted(title="旧祠堂出租")
    take_over_vote(shrine, next_step(shrine.steps), vote, edit(shrine))
    assert "已经用于“旧祠堂出租”" in refusal(reopen, pond, "还是要包", edit(pond))


def test_of_two_matters_at_one_meeting_each_has_its_own_button_and_vote(visitor, in_db):
    def told():
        matters = [consulted(title=title) for title in ("鱼塘承包方案", "旧祠堂出租")]
        for each in matters:
            meeting = begin_record(each, next_step(each.steps), ago(1), "村委会", by=account("wen"), at=now())
        return meeting.id

    key = in_db(told)
    page = visitor("wen").open(f"/meetings/{key}/minutes")
    for title in ("鱼塘承包方案", "旧祠堂出租"):
        assert f">党员大会审议：{title}</a>" in page.html
    with in_db:
        figures = {"method": Method.HANDS, "in_favour": all_there(f"/{key}"), "against": 0}
        for rule, subject in (
            ("village_members", "鱼塘承包方案"),
            ("village_members", "旧祠堂出租"),
            ("resolution", "别的"),
        ):
            take_vote(record_loaded(key), Vote(decision_key=f"voting.{rule}", subject=subject, **figures), by=None)
        first, second, _ = settled(f"/{key}").votes
        shrine = load(2)
        take_over_vote(shrine, next_step(shrine.steps), second, edit(shrine))
        assert (drawn(load(1)), list(invalid_votes(shrine.steps))) == ((first.id, [0, first.id]), [])
        third = consulted().id
    wen, page = visitor("wen"), f"/matters/{third}"
    assert wen.fill_in(page, f"{step_url(in_db, third)}/record", on=ago(1)).location == page, "the record is final"
