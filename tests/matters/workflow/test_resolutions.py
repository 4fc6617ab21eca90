"""Sheets and notices say what each meeting decided."""

import json

import pytest

from tests.matters.deciding import ALL_FOR, meeting_held
from tests.matters.telling import begun, edit, load, posted, step_url, undone
from tests.meetings.helpers import loaded
from tests.support.actions import confirm
from tests.support.cast import account, one
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.matters.handling.notice_warnings import notice_warning
from xiqiao.matters.handling.papers import form_papers, notice_text, publisher
from xiqiao.matters.queries import read_whole
from xiqiao.matters.steps import next_step
from xiqiao.matters.workflow.votes import enter_votes, take_over_vote
from xiqiao.meetings.votes.enums import Method
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.workflow.actions import reopen
from xiqiao.meetings.workflow.old_words import answer_old_words
from xiqiao.organisation.models import Unit, UnitKind

CUT = "两委商议：25万"


def decided(matter, *texts, days_ago=2):
    for text in texts:
        step = next_step(matter.steps)
        enter_votes(matter, step, method=Method.HANDS, figures=ALL_FOR, text=text, on=ago(days_ago), edit=edit(matter))
        matter = read_whole(matter)
    return matter


def with_record(subject=""):
    matter, meeting = meeting_held(decided(begun(), "", "25万"), is_final=False)
    meeting.sitting.items[0].decision = "20万"
    meeting.votes[0].item_id = meeting.sitting.items[0].id
    meeting.votes[0].subject = subject or meeting.votes[0].subject
    confirm(meeting)
    return load(matter.id), meeting


def as_stored_before(matter):
    for step in matter.steps:
        step.facts = json.dumps({key: fact for key, fact in step.details.items() if key in ("tally", "vote")})
    return matter


def sheets(matter):
    """Return the lines below the plan on the sheets of the four meetings."""
    return [dict(paper.blocks[1].pairs)["内　　容"].splitlines()[1:] for paper in form_papers(matter)[:4]]


def notice(matter):
    return notice_text(matter).splitlines()[1:-1]


def proposal(person, in_db, key):
    return person.open(f"/matters/{key}").form(step_url(in_db, key))["fields"]["text"].strip()


def test_later_papers_follow_a_corrected_amendment(context):
    matter = decided(begun(), "", "25万", "同意", "")
    both = [CUT, "党员大会审议：同意"]
    assert (sheets(matter), notice(matter)) == ([[], ["25万"], both, both], both)
    undone(matter, "两委商议")
    assert sheets(load(matter.id)) == [[], [], ["同意"], both[1:]]
    assert notice(decided(load(matter.id), "28万")) == ["两委商议：28万", both[1]]


def test_no_step_proposes_the_text_of_another(visitor, in_db):
    key = in_db(lambda: decided(begun(), "", "25万").id)
    wen = visitor("wen")
    assert CUT in wen.open(f"/matters/{key}")
    assert proposal(wen, in_db, key) == ""
    for name, text in (("两委商议", "25万"), ("党组织提议", "")):
        with in_db:
            undone(load(key), name)
        assert proposal(wen, in_db, key) == text


@pytest.mark.parametrize(("text", "lines"), [("", []), ("25万", ["25万"])])
def test_stored_typed_votes_keep_their_text(context, text, lines):
    matter = as_stored_before(decided(begun(), "", "25万", text, text))
    assert (sheets(matter), notice(matter)) == ([[], ["25万"], lines, lines], lines)


def test_stored_recorded_vote_and_its_copy_regain_the_amendment(context):
    matter, meeting = with_record()
    take_over_vote(matter, next_step(matter.steps), one(Vote, meeting_id=meeting.id), edit(matter))
    matter = as_stored_before(decided(load(matter.id), matter.title, days_ago=0))
    assert (sheets(matter)[2:], notice(matter)) == ([[CUT], [CUT]], [CUT])
    assert "决议没有印进" in notice_warning(matter)


def test_resolution_is_proposed_and_its_correction_warns_until_the_step_is_entered_again(visitor, in_db):
    key, record = in_db(lambda: [row.id for row in with_record()])
    wen, path = visitor("wen"), f"/matters/{key}"
    wen.fill_in(path, step_url(in_db, key))
    with in_db:
        assert notice(decided(load(key), "", days_ago=0)) == [CUT, "党员大会审议：20万"]
        reopen(loaded(record), "更正", by=None, at=now())
        assert sheets(load(key))[2:] == [[CUT], [CUT]]
        loaded(record).sitting.items[0].decision = "22万"
        answer_old_words(loaded(record), closes=False, by=account("wen"), at=now())
        confirm(loaded(record))
    for page in (path, f"{path}/form"):
        assert "决议在取用以后改过" in wen.open(page)
    in_db(lambda: undone(load(key), "党员大会审议"))
    wen.fill_in(path, step_url(in_db, key))
    assert in_db(lambda: (notice(load(key)), notice_warning(load(key)))) == ([CUT, "党员大会审议：22万"], "")


def test_vote_without_its_fingerprint_is_refused_once_and_keeps_the_text(visitor, in_db):
    key, wen = in_db(lambda: with_record()[0].id), visitor("wen")
    action = step_url(in_db, key)
    page = wen.fill_in(f"/matters/{key}", action, status=409, text="不超过20万", seen=None)
    assert (page.form(action)["fields"]["text"], step_url(in_db, key)) == ("不超过20万", action)
    page = wen.submit(page, action, status=422)  # the 决议 has not been shown yet
    wen.submit(page, action, status=303)


def test_resolution_that_the_clerk_removed_stays_out(visitor, in_db):
    key, wen = in_db(lambda: with_record()[0].id), visitor("wen")
    wen.fill_in(f"/matters/{key}", step_url(in_db, key), text="")
    with in_db:
        assert (notice(load(key)), notice_warning(load(key))) == ([CUT], "")
        undone(load(key))
    assert proposal(wen, in_db, key) == ""


@pytest.mark.parametrize(
    ("text", "is_corrected", "is_kept"), [("定为25万", False, True), ("定为25万", True, False), ("40万", False, False)]
)
def test_notice_that_was_undone_is_proposed_again_unless_outdated(visitor, in_db, text, is_corrected, is_kept):
    with in_db:
        key = posted(decided(begun(), "", "25万", "", ""), text).id
        if is_corrected:
            decided(undone(load(key), "两委商议"), "")
        new_text = notice_text(undone(load(key), "决议公开"))
    assert proposal(visitor("wen"), in_db, key) == (text if is_kept else new_text)


def test_closed_resolution_is_not_proposed(visitor, in_db):
    with in_db:
        matter, meeting = with_record()
        key = matter.id
        loaded(meeting.id).sitting.items[0].is_criticism = True
    assert proposal(visitor("wen"), in_db, key) == ""


@pytest.mark.parametrize("typed", ["", "改为二十万"])
def test_resolution_of_a_vote_chosen_by_hand_is_shown_before_it_is_stored(visitor, in_db, typed):
    with in_db:
        matter, meeting = with_record("改造的事")
        key, vote = matter.id, one(Vote, meeting_id=meeting.id).id
    wen, action = visitor("wen"), step_url(in_db, key)
    page = wen.fill_in(f"/matters/{key}", action, vote=vote, text=typed, status=422)
    assert "20万" in page
    wen.submit(page, action)
    assert in_db(lambda: notice(load(key))) == [CUT, "党员大会审议：改造的事", typed or "20万"]


@pytest.mark.parametrize(
    ("name", "short_name", "body"),
    [
        ("中共西樵镇樵东村东一经济社支部委员会", "东一", "东一经济社"),
        ("松岗村第一党支部", "松岗村第一党支部", "＿＿＿＿经济社"),
        ("石田村老年党支部", "石田村老年", "＿＿＿＿经济社"),
        ("山根社区大岗党支部", "大岗股份合作社", "大岗股份合作社"),
        ("东一经济社第二党支部", "东一经济社第二", "东一经济社"),
    ],
)
def test_notice_is_signed_only_by_a_cooperative_that_somebody_named(name, short_name, body):
    assert publisher(Unit(kind=UnitKind.COOPERATIVE_BRANCH, name=name, short_name=short_name)) == body


def test_notice_and_sheets_warn_of_a_plan_from_the_time_of_a_reopened_record(visitor, in_db):
    key, record = in_db(lambda: [row.id for row in with_record()])
    wen, path = visitor("wen"), f"/matters/{key}"
    wen.fill_in(path, step_url(in_db, key))
    with in_db:
        notice_id = next_step(decided(load(key), "", days_ago=0).steps).id
        reopen(loaded(record), "更正", by=None, at=now())
    action = step_url(in_db, key)
    page = wen.fill_in(path, action, where="公开栏", status=422)
    assert "不是最后议定的方案" in wen.open(f"{path}/form")
    in_db(lambda: confirm(loaded(record)))
    assert "不是最后议定的方案" not in wen.open(f"{path}/form")
    page = wen.submit(page, action, status=422)
    assert "没有会上议定的“20万”" in page
    wen.submit(page, action, text="由25万改为二十万", status=303)
    in_db(lambda: reopen(loaded(record), "更正", by=None, at=now()))
    assert "不是最后议定的方案" in wen.open(f"{path}/steps/{notice_id}/notice")


@pytest.mark.parametrize("correction", ["32万", "2.5万", "5万", ""])
def test_notice_with_an_amendment_that_was_undone_is_questioned(visitor, in_db, correction):
    key, wen = in_db(lambda: decided(begun(), "", "25万", "", "").id), visitor("wen")
    path, action = f"/matters/{key}", step_url(in_db, key)
    draft = wen.open(path).form(action)["fields"]
    in_db(lambda: undone(load(key), "两委商议"))
    assert wen.open(path).form(step_url(in_db, key))["fields"]["draft_key"] != draft["draft_key"]
    assert "“两委商议”还没有登记" in wen.open(f"{path}/form")
    in_db(lambda: decided(load(key), correction))
    assert "还写着已经撤回的“25万”" in wen.fill_in(path, action, text=draft["text"], where="公开栏", status=422)
    wen.fill_in(path, action, where="公开栏", status=303)
