"""The result of an entered vote, and the advice that comes with it (docs/rules.md, "Votes" and "Members left out")."""

import pytest

from tests.meetings.helpers import started
from tests.meetings.votes.helpers import field_refusal, line_of, mark, polled
from tests.support.cast import member
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.votes.enums import Method
from xiqiao.meetings.votes.models import Candidate, Vote
from xiqiao.meetings.votes.results import (
    candidate_results,
    fill_in_result,
    has_derived_ballots,
    remarks_on,
    vote_doubts,
    why_not_at_minute,
)
from xiqiao.meetings.votes.rules import ADMISSION, ELECTION, rule_at, subject_on
from xiqiao.meetings.votes.voting import CandidateResult


def vote_on(decision="resolution", **figures):
    return polled(decision, **figures)["entered_vote"]


def election(*votes, seats=1, **more):
    candidates = [CandidateResult(name, count) for name, count in zip("甲乙", votes, strict=False)]
    return vote_on("election", seats=seats, candidates=candidates, **more)


def test_vote_belongs_only_to_an_item_of_its_meeting(context):
    meeting = mark(started(headings=["修路"]))
    item_id = meeting.sitting.items[0].id
    assert field_refusal(fill_in_result, meeting, vote_on(in_favour=9, item_id=item_id)) == ""
    assert "不在这次会议上" in field_refusal(fill_in_result, meeting, vote_on(in_favour=9, item_id=item_id + 1))


def test_election_needs_its_seats_and_numbers_its_candidates(context):
    meeting, vote = mark(started()), election(8, 8, seats=2)
    assert "请填写应选几人" in field_refusal(fill_in_result, meeting, election(8, seats=None))
    fill_in_result(meeting, vote)
    assert [candidate.position for candidate in vote.candidates] == [1, 2]


def test_member_who_is_left_out_is_named_only_if_there_are_more_votes_than_people(context):
    meeting = mark(started())
    for votes, is_named in ((5, 4), True), ((4, 4), False), ((8, 0), False):
        refusal = field_refusal(fill_in_result, meeting, election(*votes, issued=7, returned=7))
        assert ("多于有效票" in refusal, "关树根到会了" in refusal) == (True, is_named), votes


def test_advice_leads_to_the_register_unless_this_meeting_left_everybody_out(context):
    meeting = mark(started())
    line_of(meeting, "何炳坤").is_entitled_to_elect = False
    for names, advice in (["何炳坤"], "党员页面更正登记"), (["何炳坤", "关树根"], "改为仍计入"):
        meeting.left_out_ids = [member(name).id for name in names]
        assert advice in field_refusal(fill_in_result, meeting, election(9))


def test_missing_quorum_suggests_exclusions_only_in_an_open_record_of_a_general_meeting(context):
    general, of_group = mark(started(), present=2), mark(started(kinds=("group_meeting",)), present=2)
    for meeting, vote, advice in (
        (general, vote_on("villagers", entitled=90, present=2), ""),
        (of_group, vote_on(), ""),
        (general, election(1, issued=1, returned=1), "本次大会在选举前通过的也算，保存表决后在记录下方登记。"),
        (general, vote_on(), "开会以前已经通过的，请先在党员页面登记。"),
    ):
        remarks = fill_in_result(meeting, vote).remarks
        assert (remarks[0].partition("；")[2] if remarks else "") == advice
    general.state = MeetingState.VOID
    with db.session.no_autoflush:
        assert remarks_on(vote, general) == ()


def test_vote_outside_the_corrected_hours_of_its_meeting_is_doubted(context):
    meeting, vote = mark(started()), vote_on(in_favour=9, minute=20 * 60)
    fill_in_result(meeting, vote)
    vote.minute = 19 * 60
    assert list(vote_doubts(vote, meeting)) == ["会议 19:30 开始，表决时间不能是 19:00。"]
    meeting.sitting.ends_at = meeting.sitting.starts_at
    assert "不能是 20:00" in why_not_at_minute(meeting, 20 * 60)


@pytest.mark.parametrize(
    ("issued", "returned", "in_favour", "is_derived"),
    [(9, 9, 9, True), (8, 8, 9, False), (9, 8, 9, False), (9, 9, 8, False)],
)
def test_ballots_follow_from_the_votes_only_if_everybody_returned_one(issued, returned, in_favour, is_derived):
    vote = Vote(method=Method.SECRET_BALLOT, present=9, issued=issued, returned=returned, in_favour=in_favour)
    assert has_derived_ballots(vote) is is_derived


def test_stored_candidate_with_votes_against_has_all_three_figures():
    vote = Vote(candidates=[Candidate(name="甲", in_favour=7, against=1, abstained=0)])
    assert candidate_results(vote) == [CandidateResult("甲", 7, 1, 0)]


def test_decision_on_a_person_has_a_subject_only_with_a_name():
    assert [subject_on(ADMISSION, name) for name in ("陈明", "")] == ["接收陈明为预备党员", ""]


def test_election_keeps_its_name_at_a_meeting_of_a_party_group(context):
    assert rule_at(started("第一小组"), ELECTION).label == "支部选举"
