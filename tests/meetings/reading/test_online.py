"""Reading of the members who joined online, and of meetings that were held online."""

from tests.support.helpers import cases
from xiqiao.meetings.reading.online import calls_in, is_held_by_call

NAMES = ["冯俊国", "陈明", "李华", "王强（1970-05生）", "王强（1988-01生）"]
CALLS = """
冯俊国通过视频参加 | 冯俊国 |
缺席：陈明（住院），冯俊国通过视频参加 | 冯俊国 |
应到9人，实到9人，其中陈明、李华2人通过腾讯会议参会 | 陈明 李华 |
陈明、李华在外地，电话连线参加 | 陈明 李华 |
冯俊国同志因外出务工通过微信视频参加了本次会议 | 冯俊国 |
出席：陈明、李华（视频参会）、冯俊国 | 李华 |
缺席：冯俊国 线上参加：陈明、李华 | 陈明 李华 |
主持人：陈明 记录人：李华 冯俊国通过腾讯会议参加 | 冯俊国 |
陈明未能线上参加 | | 陈明
陈明因信号不好未能视频参会，李华线上参加 | 李华 | 陈明
陈明在外地，无法线上参加 | | 陈明
陈明因网络问题没法线上参加 | | 陈明
陈明因信号差难以视频参会 | | 陈明
陈明因故不线上参加 | | 陈明
陈明因行动不便通过视频参加 | 陈明 |
陈明通过腾讯会议的方式参加，李华微信视频连线参会 | 陈明 李华 |
陈明在外不便视频参加 | |
陈明电话告知不能参加 | |
陈明视频未能接入 | |
陈明电话委托投票 | |
陈明电话请假 | |
陈明请假，通过视频参加 | |
请假：陈明（视频参加） | |
出席：陈明、李华（视频） | |
陈明请假，其余党员线上参加 | |
主持人：陈明，会议形式：线上 | |
陈明带大家观看视频 | |
陈明组织外出党员线上参加 | |
陈明通过视频参加镇里的培训 | |
陈明华通过视频参加 | |
王强通过视频参加 | |
会后，陈明通过视频参加学习 | |
上次会议，陈明在外地，无法线上参加 | |
下次会议，线上参加：陈明 | |
会后补学：陈明（视频参加） | |
陈明通过视频参加，会后，李华通过视频参加学习 | 陈明 |
缺席：李华（会后补课），陈明通过视频参加 | 陈明 |
李华上次请假，本次会议，陈明通过视频参加 | 陈明 |
"""


def test_only_a_clause_with_a_way_of_calling_and_a_verb_of_joining_is_read():
    for sentence, joined, missed in cases(CALLS):
        expected = dict.fromkeys(joined.split(), True) | dict.fromkeys(missed.split(), False)
        assert calls_in([sentence], NAMES) == expected, sentence


def test_member_of_whom_both_is_said_is_left_out():
    assert calls_in(["陈明线上参加", "陈明未能线上参加"], NAMES) == {}


def test_meeting_is_a_call_by_its_place_or_form():
    for place, sentence, expected in [
        ("腾讯会议", "", True),
        ("", "地点：微信群视频", True),
        ("祠堂", "会议形式：线上（腾讯会议）", True),
        ("祠堂", "会议以视频方式召开", True),
        ("祠堂", "陈明请假，其余党员线上参加", True),
        ("祠堂", "陈明通过视频参加", False),
        ("远程教育站", "地点：远程教育站", False),
    ]:
        assert is_held_by_call(place, [sentence]) is expected, (place, sentence)
