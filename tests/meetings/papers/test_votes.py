"""Papers of votes: ballots, reports, and the 决议 and 请示 that follow a vote on one person."""

from datetime import date

import pytest

from tests.meetings.papers.helpers import ADMITTED, ELECTION, awkward, read, varied
from tests.support.cast import account
from xiqiao.core.clock import today
from xiqiao.meetings.papers.votes import (
    ballot_papers,
    papers_of_vote,
    report_paper,
    request_paper,
    resolution_paper,
    typed_ballot,
    typed_candidates,
)
from xiqiao.meetings.records.snapshot import LAYOUT
from xiqiao.meetings.votes.rules import ADMISSION, CONFIRMATION, DISMISSAL, EXTENSION
from xiqiao.organisation.actions import edit_unit
from xiqiao.organisation.queries import town


def test_each_election_and_each_vote_on_a_person_has_its_ballot():
    assert (
        read(*ballot_papers(varied(vote=ADMITTED), "草稿"))
        == """\
# 选　　票 (no mark, letter: False, copies: 2)
样例镇样例村第一党支部委员会　　2026年1月15日
补选支部委员，应选 1 名
候选人姓名\t赞成\t反对\t弃权
样例乙\t\t\t
另选他人：＿＿＿＿＿＿＿＿　＿＿＿＿＿＿＿＿
在同意的一格内画“○”，每名候选人只选一格，多画的这一名无效。
赞成的人数等于或少于应选名额的有效，多于应选名额的整张无效。本票不署名。
# 表　决　票 (no mark, letter: False, copies: 2)
样例镇样例村第一党支部委员会　　2026年1月15日
表决事项：党群服务站修缮方案
姓名\t赞成\t反对\t弃权
梁某\t\t\t
在同意的一格内画“○”，只选一格，多画的无效。本票不署名。"""
    )
    (blank,) = ballot_papers(varied(votes=[]))
    assert (len(blank.blocks), len(blank.blocks[1].rows), blank.copies) == (4, 8, 1)


@pytest.mark.parametrize(
    ("names", "subject", "title", "copies"),
    [
        *(("甲", subject, "表　决　票", 2) for subject in ("接收", "转正", "转为正式党员", "延长预备期")),
        ("甲", "选举预备人选", "选　　票", 2),
        ("甲乙丙丁戊己", "接收", "选　　票", 2),
        ("甲乙丙丁戊己庚", "选举", "选　　票", 1),
    ],
)
def test_custom_ballot_gets_a_title_and_number_of_copies_that_suit_its_content(names, subject, title, copies):
    paper = typed_ballot("东一", date(2026, 7, 1), [*names], subject=subject, seats=None)
    assert (paper.title, paper.copies, subject in read(paper)) == (title, copies, True)


def test_typed_candidates_ignore_numbering_and_accept_any_separator():
    assert (
        " ".join(typed_candidates("一、罗某\n\n2. 李 某同志，何某；张某、冯某,梁某;温某"))
        == "罗某 李某 何某 张某 冯某 梁某 温某"
    )


def test_vote_report_lists_the_figures_in_the_order_of_their_announcement():
    record, election = awkward(), varied(vote=ELECTION | {"at": ""})
    assert (
        read(report_paper(record, record.votes[0]), report_paper(election, election.votes[0]))
        == """\
# 表决结果报告单 (no mark, letter: False, copies: 1)
单位：样例镇样例村第一党支部委员会
会议：一月会，2026年1月15日（周四）19:30–20:45
表决事项：党群服务站修缮方案
表决方式：举手（20:05）
应到会有表决权：5 人
实到会有表决权：4 人
发出选票：13 张
收回选票：12 张
有效、废票：有效 9 张，废票 3 张
赞成：6 票
反对、弃权：反对 2 票，弃权 1 票
会前书面意见：赞成 4 份，反对 5 份，弃权 7 份
结果：应到会有表决权 5 人，实到 4 人（达到半数）；赞成 4 票，超过应到 5 人的半数，通过。
监票人：样例乙
计票人：样例丙
Signatures(roles=('监票人', '计票人'), has_seal=False)
# 选举结果报告单 (no mark, letter: False, copies: 1)
单位：样例镇样例村第一党支部委员会
会议：样例样例，2026年1月15日（周四）19:30–20:45
表决事项：党群服务站修缮方案
表决方式：举手
应到会有选举权：5 人
实到会有选举权：4 人
结果：当选 0 人。
监票人：样例乙
计票人：样例丙
姓名\t赞成\t反对\t弃权\t结果
何某\t1\t2\t3\t未当选
张某\t4\t5\t6\t未定
Signatures(roles=('监票人', '计票人'), has_seal=False)"""
    )


def test_admission_papers_use_the_name_that_the_committee_had_on_the_meeting_day(context):
    edit_unit(town(), name="改了名的党委", since=today(), basis="批复", version=town().version, by=account("lin"))
    record = awkward(**ADMITTED)
    assert (
        read(resolution_paper(record, record.votes[0]), request_paper(record, record.votes[0]))
        == """\
# 支部大会通过接收申请人为预备党员的决议 (no mark, letter: True, copies: 1)
主要表现：＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿
＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿
2026年1月15日，支部召开党员大会，讨论梁某同志的入党问题。入党介绍人：李某。应到会有表决权的党员 5 名，实到会 4 名。以举手方式表决，赞成 6 票，反对 2 票，弃权 1 票；会前书面意见赞成 4 份，反对 5 份，弃权 7 份。赞成共 10 票，超过应到会有表决权的党员的半数。
大会决议：同意接收梁某同志为中共预备党员，报上级党委审批。
Gap()
支部名称：样例镇样例村第一党支部委员会
Signed(author='党支部书记（签字）：', day='年月日')
# 关于接收梁某同志为中共预备党员的请示 (no mark, letter: True, copies: 1)
中共西樵镇委员会：
2026年1月15日，我支部召开党员大会，讨论梁某同志的入党问题。应到会有表决权的党员 5 名，实到会 4 名。以举手方式表决，赞成 6 票，反对 2 票，弃权 1 票；会前书面意见赞成 4 份，反对 5 份，弃权 7 份。赞成共 10 票，超过应到会有表决权的党员的半数。
大会决议：同意接收梁某同志为中共预备党员。现将有关材料报上，请审批。
Gap()
附件：1. 中国共产党入党志愿书；2. 入党申请书；3. 入党积极分子培养考察登记表；4. 政治审查材料
Gap()
Signed(author='样例镇样例村第一党支部委员会', day='年月日')"""
    )


def test_each_probation_decision_has_its_own_wording_in_the_resolution_and_request(context):
    record = varied(vote={"person_name": "麦某"})
    for key, decision, title, enclosure in (
        (CONFIRMATION, "同意麦某同志转为中共正式党员，", "关于麦某同志转为中共正式党员的请示", "转正申请"),
        (EXTENSION, "延长麦某同志的预备期＿", "关于延长麦某同志预备期的请示", "转正申请"),
        (DISMISSAL, "取消麦某同志的预备党员资格，", "关于取消麦某同志预备党员资格的请示", "审查意见"),
    ):
        vote = record.votes[0] | {"decision_key": key}
        text = read(resolution_paper(record, vote), request_paper(record, vote))
        assert [words in text for words in (decision, title, enclosure, "介绍人", "书面意见")] == [True] * 3 + [
            False
        ] * 2, key


@pytest.mark.parametrize("key", [ADMISSION, CONFIRMATION, EXTENSION, DISMISSAL])
def test_record_finalised_under_the_2014_rules_keeps_the_old_wording(context, key):
    for layout, is_old in ((6, True), (LAYOUT, False)):
        record = varied(vote={"person_name": "麦某", "decision_key": key}, layout=layout)
        text = read(resolution_paper(record, record.votes[0]), request_paper(record, record.votes[0]))
        assert text.count("有表决权的正式党员") == (4 if is_old else 0)
        assert ("培养教育考察材料" in text, "考察登记表" in text) == (is_old, not is_old)


def test_only_a_passed_vote_on_a_person_gets_a_resolution_and_a_request():
    for changes, keys in (
        ({}, "report ballot resolution request"),
        ({"outcome": "未通过"}, "report ballot"),
        ({"outcome": "暂缓"}, "report ballot"),
        ({"person_name": ""}, "report"),
        ({"decision_key": "voting.resolution"}, "report"),
    ):
        assert " ".join(dict(papers_of_vote(varied(vote=ADMITTED | changes).votes[0]))) == keys, changes
