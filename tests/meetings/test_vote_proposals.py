"""A vote that was read from minutes: what it holds, and when its form has to be opened."""

from tests.meetings.reading.examples import read
from tests.meetings.votes import mark, voters
from xiqiao.meetings.minutes_text import Mention
from xiqiao.meetings.vote_proposals import fill_in_and_check, is_about, unsaved_vote
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.rules import decisions_at


def proposed(meeting, text):
    (reading,) = read(text).votes
    rules = {rule.key: rule for rule in decisions_at(meeting)}
    return unsaved_vote(meeting, Mention(reading, None), reading, rules=rules), reading


def test_what_is_unclear_is_left_to_the_form(start):
    meeting = mark(start("东一"))
    figures = f"举手表决，赞成{len(voters(meeting))}票"
    for text, why_not in (
        (f"讨论装灯，{figures}，通过。", ""),
        (f"讨论装灯，{figures}，数错了。", "票数更正过，请核对"),
        (f"{figures}。", "没有写明表决什么"),
        (f"讨论接收冼嘉敏、谢国栋为预备党员，{figures}。", "没有写明是谁"),
        ("选举委员，李少芬6票，王小明5票。", "有的候选人没有读出来，请核对"),
    ):
        assert fill_in_and_check(meeting, *proposed(meeting, text)).why_not == why_not, text
    for result in ("未通过", "未获得通过", "没有被通过", "未获表决通过", "无法通过"):
        check = fill_in_and_check(meeting, *proposed(meeting, f"讨论装灯，{figures}，{result}。"))
        assert (check.why_not[:8], check.result) == ("文字写着没有通过", "通过"), result
    text = "讨论接收冼嘉敏为预备党员。介绍人李少芬。关永泉书面意见同意。发出9张，收回8张，废票1张，赞成4票，弃权3票。"
    vote, _ = proposed(meeting, f"{text}监票人郭月娥，计票人罗锦添。")
    assert (vote.issued, vote.returned, vote.invalid, vote.abstained, vote.written) == (9, 8, 1, 3, 1)
    assert (vote.introducers, vote.scrutineer, vote.teller) == ("李少芬", "郭月娥", "罗锦添")
    assert proposed(meeting, "讨论装灯，发出10张，收回10张，赞成8票，反对1票，废票1张。")[0].invalid == 1
    group = start("第一小组", kinds=("group_meeting",))
    vote, _ = proposed(group, text)
    assert (vote.decision_key, vote.person_name, vote.written) == ("voting.resolution", "", 0)
    assert proposed(group, "选举委员，李少芬6票。")[0].decision_key == ""


def test_a_vote_is_known_again_by_its_person_its_subject_or_its_figures():
    stored = {"subject": "修路", "decision_key": "a", "in_favour": 6}
    for changes, is_same in (
        ({"person_name": "甲"}, True),
        ({"person_name": "乙"}, False),
        ({"person_name": "甲", "decision_key": "b"}, False),
        ({"subject": ""}, True),
        ({"subject": "", "in_favour": None}, False),
        ({"subject": "修路的钱", "in_favour": None}, True),
        ({"subject": "修路的钱", "abstained": 1}, False),
    ):
        assert is_about(Vote(**stored, person_name="甲"), Vote(**stored | changes)) is is_same, changes
