"""Votes in the record of a members' meeting: offered there, and taken over once."""

from datetime import timedelta

import pytest
from flask import current_app

from tests.matters.telling import account, edit, load, refusal, step_url
from tests.matters.test_decisions import consulted, decided
from tests.meetings.conftest import loaded as record_loaded
from tests.meetings.ready import made_ready
from xiqiao.core.clock import now, today
from xiqiao.matters.closing import drop, reopen
from xiqiao.matters.steps import next_step
from xiqiao.matters.vote_forms import RecordForm
from xiqiao.matters.votes import begin_record, take_over_vote
from xiqiao.meetings.models import Confirmation
from xiqiao.meetings.transitions import confirm
from xiqiao.meetings.votes.deciding import take_vote, withdraw_vote
from xiqiao.meetings.votes.models import Method, Vote


def all_there(record):
    """Let everybody come to the meeting, and return the number of votes."""
    meeting = made_ready(record_loaded(int(record.rsplit("/", 1)[1])), absent=0)
    return sum(line.is_entitled for line in meeting.attendance)


def test_the_record_begun_from_a_step_offers_its_vote_until_it_is_taken(visitor, in_db):
    key, wen = in_db(lambda: consulted().id), visitor("wen")
    record = wen.fill_in(f"/matters/{key}", f"{step_url(in_db, key)}/record", on=today().isoformat()).location
    there = in_db(lambda: all_there(record))
    vote = f"{record}/votes/new?decision=voting.village_members"
    assert vote in wen.open(f"{record}/minutes")
    wen.fill_in(f"{vote}&subject=五八科创园改造方案", vote, method="hands", in_favour=there)
    assert vote not in wen.open(f"{record}/minutes")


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
    assert drawn(second) == (0, [])
    again = refusal(take_over_vote, second, next_step(second.steps), vote, edit(second))
    assert again == "这次表决已经用于“鱼塘承包方案”，一次表决只能用于一件事。"


@pytest.mark.usefixtures("context")
def test_a_dropped_matter_goes_on_unless_another_has_its_vote_by_now():
    pond, vote = recorded("鱼塘承包方案")
    take_over_vote(pond, next_step(pond.steps), vote, edit(pond))
    drop(pond, "不包了", edit(pond))
    reopen(pond, "还是要包", edit(pond))
    assert next_step(load(pond.id).steps).entry == "voting.representatives"
    drop(pond, "不包了", edit(pond))
    shrine = consulted(title="旧祠堂出租")
    take_over_vote(shrine, next_step(shrine.steps), vote, edit(shrine))
    assert "已经用于“旧祠堂出租”" in refusal(reopen, pond, "还是要包", edit(pond))


def test_of_two_matters_at_one_meeting_each_button_names_its_own(visitor, in_db):
    def told():
        matters = [consulted(title=title) for title in ("鱼塘承包方案", "旧祠堂出租")]
        for each in matters:
            meeting = begin_record(each, next_step(each.steps), today(), "村委会", by=account("wen"), at=now())
        return meeting.id

    page = visitor("wen").open(f"/meetings/{in_db(told)}/minutes")
    for title in ("鱼塘承包方案", "旧祠堂出租"):
        assert f">党员大会审议：{title}</a>" in page.html
