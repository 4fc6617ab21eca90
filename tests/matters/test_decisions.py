"""四议两公开: six steps, each vote counted by its rule, the members' meeting taken over from its record; and the papers."""

from dataclasses import replace
from datetime import date

import pytest
from flask import current_app

from tests.matters.telling import account, ago, begun, done, dropped, edit, load, planned, refusal, unit
from tests.meetings.conftest import loaded as record_loaded
from tests.meetings.ready import made_ready
from tests.once import told_once
from xiqiao.core.clock import now, today
from xiqiao.core.dates import eve
from xiqiao.core.text import day
from xiqiao.matters.closing import add_round
from xiqiao.matters.figures import complete_decisions
from xiqiao.matters.models import MatterState, Track
from xiqiao.matters.notices import end_notice, post_notice
from xiqiao.matters.queries import read_whole
from xiqiao.matters.step_acts import skip_step
from xiqiao.matters.step_forms import NoticeForm
from xiqiao.matters.steps import next_step
from xiqiao.matters.village_papers import form_papers, notice_paper, notice_text, publisher
from xiqiao.matters.votes import begin_record, enter_votes, recorded_votes, take_over_vote
from xiqiao.meetings.minutes import write_item
from xiqiao.meetings.models import Confirmation
from xiqiao.meetings.transitions import confirm
from xiqiao.meetings.votes.deciding import take_vote
from xiqiao.meetings.votes.models import Method, Outcome, Vote
from xiqiao.meetings.votes.voting import Figures

pytestmark = pytest.mark.usefixtures("context")
ALL_FOR = Figures(40, 30, in_favour=30)


def voted(matter, figures, days_ago=0, method=Method.HANDS):
    """Enter a vote, and return whether it passed, and the matter."""
    step, on = next_step(matter.steps), ago(days_ago)
    verdict = enter_votes(matter, step, method=method, figures=figures, text="同意。", on=on, edit=edit(matter))
    return verdict.outcome is Outcome.PASSED, read_whole(matter)


@told_once(load, from_second=True)
def consulted(**said):
    """Return a decision that is ready for its members' meeting."""
    _, matter = voted(begun(**said), Figures(5, 5, in_favour=5), 3)
    return voted(matter, Figures(9, 8, in_favour=8), 2)[1]


def vote_in(meeting, matter):
    """Record a unanimous vote on the matter at the meeting."""
    item, there = meeting.sitting.items[0], sum(line.is_entitled for line in meeting.attendance)
    write_item(meeting, item, {"text": "逐条讨论。"}, drawn_from=item.version, by=None, at=now())
    key = next_step(matter.steps).entry
    vote = Vote(decision_key=key, subject=matter.title, method=Method.HANDS, in_favour=there, against=0)
    take_vote(meeting, vote, by=None)


def meeting_held(matter, *, is_final=True):
    """Recorded once: begun from the matter, with the whole roll there."""
    step = next_step(matter.steps)
    meeting = begin_record(matter, step, ago(1), "村委会", by=account("wen"), at=now())
    vote_in(made_ready(record_loaded(meeting.id), absent=0), matter)
    if is_final:
        confirm(record_loaded(meeting.id), Confirmation.CHAIR, by=None, at=now())
    return read_whole(matter), meeting


@told_once(lambda matter, meeting: (load(matter), record_loaded(meeting)), from_second=True)
def decided(*, is_final=True, **said):
    """Return a matter, and the record of its members' meeting."""
    return meeting_held(consulted(**said), is_final=is_final)


@told_once(lambda matter, meeting: (load(matter), record_loaded(meeting)))
def reviewed():
    """Return a matter that took over the vote of its members' meeting, and the record of that meeting."""
    matter, meeting = decided()
    step = next_step(matter.steps)
    take_over_vote(matter, step, recorded_votes(matter, step)[0], edit(matter))
    return read_whole(matter), meeting


def test_a_notice_ends_early_with_a_reason_alone_and_the_decision_is_not_complete_then(person):
    _, matter = voted(reviewed()[0], ALL_FOR)
    for stage in ("决议公开", "实施结果公开"):
        assert matter.stage == stage
        assert "还没有登记贴出日期" in refusal(
            end_notice, matter, next_step(matter.steps), "无", reason="", edit=edit(matter)
        )
        post_notice(
            matter,
            next_step(matter.steps),
            text="同意改造。",
            place="公开栏",
            on=today(),
            edit=replace(edit(matter), by=person("wen")),
        )
        step = next_step(matter.steps)
        assert (step.author, step.unit_id) == ("樵东村 温家兴", matter.unit_id)
        assert "提前结束的请写明原因" in refusal(end_notice, matter, step, "无", reason="", edit=edit(matter))
        end_notice(matter, step, "无", reason="示范", edit=edit(matter))
        assert (step.posted_until, step.notice_place) == (today(), "公开栏")
        assert step.remark == f"无\n{day(today())}提前结束：示范"
        matter = read_whole(matter)
    assert matter.state is MatterState.DONE
    dropped(begun())
    done(done(done(planned(at="樵东村"))))
    assert not complete_decisions([matter.unit], date.min, eve(today()))
    (figure,) = complete_decisions([matter.unit], today(), today()).values()
    assert figure[:2] == (0, 1)
    assert figure[2][0].endswith("缺：决议公开提前结束、实施结果公开提前结束")


def test_what_did_not_pass_holds_up_the_next_step_and_stays_on_record():
    figures = Figures(40, 30, in_favour=15, against=15)
    passed, matter = voted(reviewed()[0], figures, 1)
    assert (passed, matter.stage) == (False, "村民（代表）会议决议")
    (failed,) = [step for step in matter.steps if step.name == "村民（代表）会议决议未通过"]
    assert "未超过实到 30 人的半数（需 16 票）" in failed.sentence
    assert failed.done_on == ago(1), "not the day on which it was typed"
    assert "今天以后" in refusal(voted, matter, figures, -1)
    assert "表决方法是" in refusal(voted, matter, figures, method=Method.VOICE)
    assert "十年以内" in refusal(voted, matter, figures, 3661)
    assert "早于上一步" in refusal(voted, matter, figures, 3660)
    assert voted(matter, ALL_FOR)[0]


def test_only_a_final_record_whose_vote_passed_leads_on():
    matter, meeting = decided(is_final=False)
    step = next_step(matter.steps)
    (vote,) = recorded_votes(matter, step)
    assert "定稿以后才能办下一步" in refusal(take_over_vote, matter, step, vote, edit(matter))
    again = begin_record(matter, step, meeting.day, "村委会", by=account("wen"), at=now())
    assert (again.id, [item.title for item in again.sitting.items].count(matter.title)) == (vote.meeting_id, 1)


def test_the_form_has_a_sheet_a_step_with_what_is_known():
    matter = consulted()
    papers = form_papers(matter)
    assert [paper.blocks[0].text for paper in papers[::5]] == ["（一）党组织提议", "（六）实施结果公开"]
    facts = dict(papers[0].blocks[1].pairs)
    assert (facts["时　　间"], facts["会议形式"]) == (day(ago(3)), "党组织委员会会议")
    assert dict(papers[1].blocks[1].pairs)["参会人员"] == "应到9人，实到8人，占88.9%"
    assert facts["内　　容"] == "旧厂房改造成科创园。\n同意。"
    blank = dict(papers[3].blocks[1].pairs)
    assert blank["内　　容"] == "旧厂房改造成科创园。", "before the meeting too"
    assert facts["动议事由"] == "□党员群众建议　☑村干部提议　□上级安排"
    assert papers[0].title.startswith("村级重大事务")
    paper = form_papers(begun(Track.COOPERATIVE, at="东一", listed_as="社1"))[0]
    assert (paper.title[:3], "会议形式" in str(paper), "表决结果" in str(paper)) == ("经济社", False, False)
    short = voted(begun(), ALL_FOR)[1]
    skip_step(short, "一肩挑", edit(short))
    skipped = dict(form_papers(short)[1].blocks[1].pairs)
    assert (skipped["时　　间"], skipped["内　　容"], "党组织委员会" in notice_text(short)) == ("", "跳过", True)
    add_round(matter)
    signed = ["乡镇参会人员签字（含职务）" in dict(paper.blocks[1].pairs) for paper in form_papers(matter)]
    assert signed == [False, False, True, True, False, False], "the town signs from the third step of each round"


def test_the_notice_says_what_was_decided_and_with_what_plan_and_is_signed_by_the_villagers_own_body():
    matter = voted(reviewed()[0], ALL_FOR)[1]
    with current_app.test_request_context():
        proposed = NoticeForm.for_step(matter, next_step(matter.steps)).text.data
    post_notice(matter, next_step(matter.steps), text=proposed, place="公开栏", on=today(), edit=edit(matter))
    matter.unit.phone = "86800000"
    paper = notice_paper(matter, next_step(matter.steps))
    plan, also, vote, until, whom, _, signed = paper.blocks
    assert paper.title == "五八科创园改造方案\n决议公开"
    assert (plan.text, also.text) == ("主要内容：旧厂房改造成科创园。", "同意。")
    assert vote.text.startswith(f"表决结果：{day(today())}村民代表会议，应到40人，实到30人")
    assert (vote.lead, whom.lead) == ("表决结果：", "有意见的：")
    assert until.text == f"公开时间：{day(today())}至{day(next_step(matter.steps).until)}。"
    assert ("打樵东村86800000" in whom.text, signed.author) == (True, "樵东村村民委员会")
    assert [publisher(unit(name)) for name in ("樵乐社区", "东一")] == ["樵乐社区居民委员会", "东一经济社"]
    last_vote = next(step for step in matter.steps if step.entry == "voting.representatives")
    for entry, name in (("voting.villagers", "村民会议"), ("voting.households", "村民会议（户代表）")):
        last_vote.entry = entry
        assert f"{name}，应到" in notice_text(matter), entry
