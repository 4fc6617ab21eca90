"""The papers that follow a vote on one person: what the branch writes into the 入党志愿书, and asks the 党委."""

from datetime import timedelta

import pytest

from tests.meetings.conftest import committed
from tests.meetings.ready import member_named, ready
from xiqiao.core.paper import text_of
from xiqiao.meetings.documents.record_papers import record_papers
from xiqiao.meetings.documents.vote_papers import papers_of_vote, request_paper, resolution_paper
from xiqiao.meetings.records import record_of
from xiqiao.meetings.retention import retention_of
from xiqiao.meetings.votes.deciding import take_vote
from xiqiao.meetings.votes.models import Method, Vote
from xiqiao.meetings.votes.rules import ADMISSION, CONFIRMATION, DISMISSAL, EXTENSION, early_text, subject_on
from xiqiao.members.probation import end_of_probation


def decided(key, name, *, against=0, introducers=""):
    """A record whose meeting decided so, everybody there in favour but `against`."""
    meeting = ready("东一")
    there = sum(
        line.is_entitled and line.was_there and not line.is_left_out_of_admissions for line in meeting.attendance
    )
    member = next((line.member_id for line in meeting.attendance if line.name == name), None)
    vote = Vote(
        decision_key=key,
        subject=subject_on(key, name),
        person_name=name,
        member_id=member,
        introducers=introducers,
        method=Method.SECRET_BALLOT,
        in_favour=there - against,
        against=against,
    )
    take_vote(meeting, vote, is_early=True, by=None)
    return committed(meeting)


def vote_in(meeting):
    record = record_of(meeting, reads_criticism=True)
    return record, record.votes[0]


@pytest.mark.parametrize(
    ("key", "name", "said"),
    [
        (ADMISSION, "梁晓岚", "同意接收梁晓岚同志为中共预备党员"),
        (CONFIRMATION, "麦小苗", "同意麦小苗同志转为中共正式党员"),
        (EXTENSION, "麦小苗", "延长麦小苗同志的预备期"),
        (DISMISSAL, "麦小苗", "取消麦小苗同志的预备党员资格"),
    ],
    ids=["接收", "转正", "延长预备期", "取消资格"],
)
def test_each_decision_has_its_ballot_its_resolution_and_its_request(context, key, name, said):
    meeting = decided(key, name, introducers="李丽华、黄国权")
    assert retention_of(meeting) == "永久"
    record, vote = vote_in(meeting)
    assert [each for each, _ in papers_of_vote(vote)] == ["report", "ballot", "resolution", "request"]
    resolution, request = (text_of(draw(record, vote).blocks) for draw in (resolution_paper, request_paper))
    assert (said in resolution, said in request) == (True, True)
    assert "入党介绍人：李丽华、黄国权" in resolution
    assert request.startswith("中共西樵镇委员会：")


def test_introducers_are_named_with_their_applicant_where_there_are_several(context):
    record, vote = vote_in(decided(ADMISSION, "梁晓岚", introducers="李丽华"))
    record.votes.append({**vote, "person_name": "黄示例", "introducers": ""})
    assert "入党介绍人：梁晓岚：李丽华" in text_of(record_papers(record)[0].blocks)


def test_what_did_not_pass_is_neither_written_down_there_nor_asked_for(context):
    _, vote = vote_in(decided(ADMISSION, "梁晓岚", against=5))
    assert [each for each, _ in papers_of_vote(vote)] == ["report", "ballot"]
    assert papers_of_vote(vote | {"person_name": ""}) == [("report", "报告单")]


def test_they_are_pages_to_print_and_word_files(visitor, in_db):
    meeting_id, vote_id = in_db(lambda: (each := decided(ADMISSION, "梁晓岚")) and (each.id, each.votes[0].id))
    feng, address = visitor("feng"), f"/meetings/{meeting_id}/documents/votes/{vote_id}"
    for key, title in (("ballot", "表　决　票"), ("resolution", "支部大会通过"), ("request", "请示")):
        assert title in feng.open(f"{address}/{key}"), key
        assert feng.client.get(f"{address}/{key}.docx").status_code == 200, key
    assert "写入入党志愿书的决议" in feng.open(f"/meetings/{meeting_id}/documents")


def test_a_vote_on_a_member_on_probation_is_early_until_the_day_on_which_it_is_over(context):
    mai = member_named("麦小苗")
    ends = end_of_probation(mai)
    asked = [(key, ends - timedelta(days=days)) for key in (CONFIRMATION, DISMISSAL) for days in (1, 0)]
    assert [bool(early_text(mai.id, on, key)) for key, on in asked] == [True, False, False, False]
