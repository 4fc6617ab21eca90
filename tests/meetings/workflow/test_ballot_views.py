"""The recorder says once whether a ballot fills posts."""

from pathlib import Path

import pytest

from tests.meetings.duties.helpers import final
from tests.meetings.editor.vote_pages import EDIT, take
from tests.meetings.helpers import loaded, started
from tests.meetings.papers.helpers import words_of
from tests.meetings.ready import a_vote, made_ready
from tests.meetings.workflow.helpers import elect, to_register
from tests.members.people import appoint
from tests.organisation.helpers import elect as begin_term
from tests.support.actions import confirm
from tests.support.cast import member, one, unit
from tests.support.database import stored_rows
from tests.support.days import ago
from tests.support.log import logged
from xiqiao.core.db import db
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.workflow.content import digest_now
from xiqiao.meetings.workflow.dashboard import REGISTRATION_SOURCE
from xiqiao.meetings.workflow.new_committee import ballots_url, term_notice
from xiqiao.meetings.workflow.next_steps import next_steps
from xiqiao.members.models import Post, PostKind

PAGE = "/meetings/1/ballots"
WINNERS = ("郭美玲", "冯月好", "罗耀祥")


@pytest.fixture
def feng(visitor, in_db):
    """Return the recorder of a draft with a ballot for an award."""
    in_db(lambda: made_ready(started("东一"), absent=0))
    feng = visitor("feng")
    take(
        feng,
        "election",
        issued=8,
        returned=8,
        subject="推选优秀党员",
        seats=2,
        candidates="郭美玲 8 0 0\n冯月好 7 1 0\n黄国权 1 7 0",
    )
    return feng


def answer():
    return one(Vote).fills_posts


def test_every_election_warns_and_no_other_ballot_offers_a_registration(as_recorder, person):
    committee = started("东一", kinds=("committee_meeting",))
    ballot = loaded(final("东一", ago(10)).id)
    recorder = person("feng")

    def warnings_and_offers():
        notice = term_notice(committee)
        warnings = {bool(notice), bool(list(REGISTRATION_SOURCE.items(recorder)))}
        return warnings, {bool(to_register(ballot)), bool(notice and (notice.term_url or notice.post_url))}

    for line in Path(__file__).with_name("subjects.tsv").read_text("utf-8").splitlines()[1:]:
        subject, seats, label = line.split("\t")
        is_election = label == "yes"
        vote = elect(ballot, subject, *WINNERS[: int(seats)], seats=int(seats))
        warnings, offers = warnings_and_offers()
        assert warnings == {True} if is_election else offers == {False}, subject
        vote.fills_posts = is_election
        assert warnings_and_offers() == ({is_election}, {is_election}), subject
        ballot.votes.remove(vote)
        db.session.delete(vote)


def test_second_round_for_delegates_offers_no_registration(as_recorder):
    elect(meeting := started("东一"), "选举党代表", "黄国权")
    elect(meeting, "第二轮投票", *WINNERS)
    assert to_register(meeting) == []


def test_award_beside_a_registered_election_offers_no_post(as_recorder):
    elect(meeting := started("东一"), "补选支部委员", "郭美玲")
    elect(meeting, "推选优秀党员", "黄国权")
    appoint(member("郭美玲"), PostKind.COMMITTEE_MEMBER, meeting.day)
    assert to_register(meeting) == []


@pytest.mark.parametrize(
    ("correction", "is_kept"),
    [
        pytest.param({"candidates": "冯月好 8 0 0\n郭美玲 6 2 0\n何炳坤 2 6 0"}, True, id="counts"),
        pytest.param({"candidates": "郭美玲 8 0 0\n冯月好 1 7 0\n黄国权 7 1 0"}, False, id="winner"),
        pytest.param({"subject": "大会选举"}, False, id="subject"),
    ],
)
def test_answer_and_open_page_outlast_only_a_correction_of_the_counts(feng, in_db, correction, is_kept):
    unanswered = feng.open(PAGE)
    feng.fill_in(PAGE, vote_1="0")
    answered = feng.open(PAGE)
    feng.fill_in(EDIT, **correction)
    assert in_db(answer) is (False if is_kept else None)
    feng.submit(unanswered, PAGE, vote_1="1", status=409)
    feng.submit(answered, PAGE, vote_1="1", status=303 if is_kept else 409)
    assert in_db(answer) is (True if is_kept else None)


def test_answer_in_a_final_record_changes_no_paper_and_is_logged_once(feng, in_db):
    def frozen():
        paper = words_of(feng.client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
        return paper, in_db(lambda: (digest_now(loaded(1)), stored_rows()["meeting_version"]))

    in_db(lambda: confirm(loaded(1)))
    before = frozen()
    assert "选出：郭美玲、冯月好" in feng.open(PAGE)
    feng.fill_in(PAGE, vote_1="0")
    feng.fill_in(PAGE)
    assert (in_db(answer), len(in_db(lambda: logged("vote.explained")))) == (False, 1)
    assert frozen() == before


def test_link_to_the_question_is_only_for_keepers_of_the_record(as_recorder):
    assert [bool(ballots_url(started(short))) for short in ("东一", "西一")] == [True, False]


def test_only_a_keeper_answers_and_only_for_ballots_on_names(feng, visitor, in_db):
    in_db(lambda: confirm(loaded(1)))
    visitor("hebo").open(PAGE, status=403)
    in_db(lambda: db.session.add(a_vote(meeting_id=1, position=1, subject="修村道")))
    assert "修村道" not in feng.open(PAGE)
    assert "推选优秀党员：请选择。" in feng.fill_in(PAGE, status=422).words


def test_registered_election_with_an_unclear_subject_asks_nothing(as_recorder):
    elect(meeting := loaded(final("东一", ago(0)).id), "大会选举", *WINNERS)
    assert "说明投票用途" in [step.action for step in next_steps(meeting)]
    begin_term(unit("东一"), meeting.day)
    one(Post, unit_id=meeting.unit_id, kind=PostKind.SECRETARY).until = ago(1)
    assert [step.action for step in next_steps(meeting) if not step.is_done] == ["记录支委会"]
