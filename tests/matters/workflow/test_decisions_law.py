"""Legal requirements of a decision: its majority, the days of its notices, and all votes on its papers."""

import pytest

from tests.matters.deciding import consulted, meeting_held, taken_over, voted
from tests.matters.telling import begun, done, dropped, enter, funded, load, posted
from tests.rulebook.rules import set_rule
from tests.support.cast import unit
from tests.support.database import count_of
from tests.support.days import ago, soon
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import add_working_days
from xiqiao.core.clock import today
from xiqiao.matters.handling.papers import form_papers, notice_text
from xiqiao.matters.models import Track
from xiqiao.matters.settings import DECISION_LIST, FIRST_DECISIONS, LEAST_NOTICE_DAYS
from xiqiao.matters.steps import decision_list, majority_warning, next_step
from xiqiao.matters.workflow.vote_records import invalid_votes
from xiqiao.meetings.votes.voting import Figures
from xiqiao.rulebook.models import RuleRow

ALL_FOR = Figures(9, 9, in_favour=9)


def before_assembly(code):
    """Return a decision of the list whose next step is the vote of the villagers or the collective."""
    if code.startswith("社"):
        return voted(done(begun(Track.COOPERATIVE, at="东一", listed_as=code)), ALL_FOR)
    return voted(consulted(listed_as=code), Figures(9, 9, in_favour=9, members=9, members_present=9))


def code_of(words):
    (code,) = (decision.code for decision in decision_list(today()) if words in decision.title)
    return code


def test_property_decision_needs_two_thirds_of_all_voters_instead_of_a_majority(context):
    for words, needed in (
        *((words, 40) for words in ("鱼塘", "宅基地", "征地", "处分集体财产", "集体经济项目")),
        *((words, 21) for words in ("公益事业", "村庄规划", "重点帮扶")),
    ):
        matter = before_assembly(code_of(words))
        assert voted(matter, Figures(60, 40, in_favour=needed - 1, against=41 - needed)).stage != "决议公开", words
        assert voted(matter, Figures(60, 40, in_favour=needed, against=40 - needed)).stage == "决议公开", words
    assert count_of(RuleRow) == 0


def test_notice_period_is_15_days_for_a_village_and_5_working_days_for_a_cooperative(context):
    assert next_step(posted(voted(before_assembly("村3"))).steps).until == soon(15)
    assert next_step(posted(funded(20), days_ago=10).steps).until == soon(5)
    of_community = funded()
    of_community.unit = unit("樵乐社区")
    assert next_step(posted(of_community).steps).until == soon(15)
    cooperative = posted(voted(before_assembly("社2")))
    assert next_step(cooperative.steps).until == add_working_days(today(), 5, known_days()).day


def test_posted_notice_keeps_its_period_when_the_rule_changes(context):
    hanging = posted(funded())
    set_rule(LEAST_NOTICE_DAYS, 30, ago(1))
    assert [next_step(matter.steps).until for matter in (hanging, posted(funded()))] == [soon(15), soon(30)]


def test_open_matter_keeps_the_old_majority_rule_and_shows_a_warning(visitor, in_db):
    with in_db:
        old, new, other = (begun(listed_as=code) for code in ("村6", "村6", "村3"))
        old.steps[3].entry = "voting.representatives"
        keys = [matter.id for matter in (old, new, other)]
    wen = visitor("wen")
    assert ["三分之二以上同意" in wen.open(f"/matters/{key}") for key in keys] == [True, False, False]
    assert in_db(lambda: majority_warning(dropped(load(keys[0])))) == ""


def test_customised_decision_list_is_used_but_an_outdated_majority_gets_a_warning(context):
    lines = [[*line[:5], "voting.representatives", *line[6:]] for line in FIRST_DECISIONS]
    lines[4][2] = "购买办公用品"
    set_rule(DECISION_LIST, lines)
    matters = [begun(listed_as=code) for code in ("村6", "村5")]
    assert [matter.steps[3].entry for matter in matters] == ["voting.representatives"] * 2
    assert [bool(majority_warning(matter)) for matter in matters] == [True, False]


def results_on_form(matter):
    return [dict(paper.blocks[1].pairs).get("表决结果") for paper in form_papers(matter)]


@pytest.mark.parametrize(
    ("figures", "printed"),
    [
        (Figures(45, 40, in_favour=31, against=7, abstained=2), "赞成31票，反对7票，弃权2票，通过。"),
        (Figures(45, 40, in_favour=40), "赞成40票，反对0票，弃权0票，通过。"),
    ],
)
def test_vote_counts_are_printed_on_the_notice_and_the_decision_form(context, figures, printed):
    matter = voted(before_assembly("村3"), figures)
    assert notice_text(matter).endswith(f"村民代表会议，应到45人，实到40人，{printed}")
    facts = dict(form_papers(matter)[3].blocks[1].pairs)
    assert facts["表决结果"] == printed
    assert facts["计票依据"] == f"赞成{figures.in_favour}票，超过实到40人的半数（需21票），通过。"


def test_community_papers_say_residents_instead_of_villagers(context):
    matter = voted(before_assembly("村3"), Figures(45, 40, in_favour=40))
    matter.unit = unit("樵乐社区")
    papers = form_papers(matter)
    assert "居民代表会议，应到45人" in notice_text(matter)
    assert [dict(papers[index].blocks[1].pairs)["会议形式"] for index in (1, 3)] == ["社区“两委”会议", "居民代表会议"]
    assert papers[3].blocks[0].text == "（四）居民（代表）会议决议"


def test_step_without_stored_vote_counts_prints_its_original_sentence(context):
    matter = voted(before_assembly("村3"), Figures(45, 40, in_favour=31, against=7, abstained=2))
    matter.steps[3].facts = ""
    sentence = "应到45人，实到40人，达到三分之二；赞成31票，超过实到40人的半数（需21票），通过。"
    assert (results_on_form(matter)[3], notice_text(matter).endswith(f"村民代表会议，{sentence}")) == (sentence, True)


def test_vote_copied_from_a_record_becomes_invalid_when_its_counts_are_corrected(context):
    matter, meeting = meeting_held(consulted(), against=1)
    (vote,) = meeting.votes
    matter = taken_over(matter, vote)
    assert ("反对1票，弃权0票" in results_on_form(matter)[2], list(invalid_votes(matter.steps))) == (True, [])
    vote.against, vote.abstained = 0, 1
    assert len(list(invalid_votes(matter.steps))) == 1


def test_decision_page_shows_who_must_vote_and_the_number_of_votes_against(visitor, in_db):
    key, wen = in_db(lambda: before_assembly("村6").id), visitor("wen")
    assert "不能由代表大会" in wen.open(f"/matters/{key}")
    enter(wen, key, entitled=60, present=50, in_favour=41, against=9)
    assert "反对 9 票，弃权 0 票" in wen.open(f"/matters/{key}")
    assert "至少 15 天" in wen.open("/matters/decisions")
