"""Failed votes and phone numbers on the 登记表."""

from tests.matters.deciding import ALL_FOR, consulted, reviewed, voted
from tests.matters.telling import done, edit, posted, taken_up_again, undone
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.documents.blocks import text_of
from xiqiao.matters.handling.papers import form_papers, notice_paper
from xiqiao.matters.queries import read_whole
from xiqiao.matters.steps import next_step
from xiqiao.matters.workflow.votes import enter_votes
from xiqiao.meetings.votes.enums import Method
from xiqiao.meetings.votes.voting import Figures

REJECTED = Figures(45, 40, in_favour=15, against=25)
OPINION = "陈四（13900004444）认为底价太低"


def failures_by_sheet(matter):
    sheets = (dict(paper.blocks[1].pairs) for paper in form_papers(matter))
    return {number: facts["未通过的表决"] for number, facts in enumerate(sheets, 1) if "未通过的表决" in facts}


def notice_ended(matter, text="公开的方案", remark=""):
    notice = next_step(posted(matter, text).steps)
    notice.until = today()
    done(matter, text, remark=remark)
    return notice


def test_failed_votes_stay_on_their_sheet_after_a_later_vote_passed(context):
    matter = voted(voted(reviewed()[0], REJECTED), Figures(45, 40, in_favour=18, against=22))
    failures = failures_by_sheet(matter)
    first, second = failures[4].splitlines()
    assert first.startswith(f"{day(today())}，赞成15票，反对25票")
    assert "赞成18票" in second
    assert failures_by_sheet(voted(matter)) == {4: failures[4]}


def test_failed_vote_that_was_undone_is_left_out(context):
    assert failures_by_sheet(undone(voted(reviewed()[0], REJECTED))) == {}


def test_failed_vote_of_an_earlier_round_is_left_out(context):
    matter = voted(voted(reviewed()[0], REJECTED))
    for _ in range(2):
        notice_ended(matter)
    assert failures_by_sheet(taken_up_again(matter)) == {}


def test_phones_are_masked_in_opinions_but_kept_in_the_posted_notice(context):
    matter = voted(consulted())
    for figures in (REJECTED, ALL_FOR):
        vote = {"method": Method.HANDS, "figures": figures, "text": "", "on": today(), "remark": OPINION}
        enter_votes(matter, next_step(matter.steps), **vote, edit=edit(matter))
    notice = notice_ended(read_whole(matter), "报名请打13800001111", remark=OPINION)
    form = "".join(text_of(paper.blocks) for paper in form_papers(matter))
    assert (form.count("139****4444"), "13900004444" in form, "13800001111" in form) == (3, False, True)
    assert "13800001111" in text_of(notice_paper(matter, notice).blocks)
