"""Figures are typed, acknowledged with a sentence, and refused in place."""

from tests.meetings.editor.vote_pages import EDIT, fields_of, take, url
from tests.meetings.helpers import loaded
from tests.meetings.votes.helpers import line_of, mark
from xiqiao.meetings.records.retention import retention_of
from xiqiao.meetings.workflow.content import content_of


def test_vote_time_is_required_once_somebody_arrived_late(feng, in_db):
    assert "应到有表决权 9 人，实到 9 人，达到半数。" in feng.open(url())
    assert "应到党员 10 人，实到 10 人" in feng.open(url("village_members"))
    with in_db:
        line_of(loaded(1), "何炳坤").arrived_minute = 20 * 60 + 10
    assert "暂缓、对应议题" in feng.open(url()), "the time is not folded away with them"
    response = take(feng, status=422, dissent="李某：路太窄")
    for words in ("表决时间：何炳坤 20:10 到，请填写表决时间", "请填写赞成票数", "李某：路太窄"):
        assert words in response, "all that is missing is said at once"
    assert "应到有表决权 9 人，实到 8 人" in take(feng, status=422, minute="20:05")
    response = feng.submit(response, url(), method="hands", in_favour=7, against=1, minute="20:05")
    assert response.location == "/meetings/1/minutes#votes"
    page = feng.open("/meetings/1")
    for words in (
        "已记录表决",
        "赞成 7 票，超过应到 9 人的半数",
        "20:05",
        "李某：路太窄",
        "（试行）》（2018年）第十一条",
    ):
        assert words in page


def test_every_figure_of_a_ballot_is_kept_and_shown_again(feng, in_db):
    in_db(lambda: mark(loaded(1), present=5))
    typed = {"in_favour": "2", "abstained": "1", "invalid": "1", "written": "3", "written_against": "1"}
    typed |= {"issued": "5", "returned": "4", "scrutineer": "甲", "teller": "乙", "introducers": "丙", "item_id": "1"}
    typed |= {"person_name": "黄示例", "minute": "20:05", "dissent": "再看看", "is_deferred": "y"}
    take(feng, "admission", **typed)
    assert fields_of(feng.open(EDIT)).items() >= typed.items()
    feng.fill_in(EDIT, against=1, returned=5, written=0, written_abstained=2)
    for path in ("/meetings/1", "/meetings/1/documents/votes/1"):
        assert all(words in feng.open(path) for words in ("反对 1 份，弃权 2 份", "20:05")), path
    assert fields_of(feng.open(EDIT))["issued"] == "", "it follows from the other figures"


def test_election_form_takes_one_candidate_per_line(feng, in_db):
    for candidates, words in (
        ("梁甲 1\n梁乙", "第 2 行请写成：姓名 赞成 反对 弃权"),
        ("梁甲" + " " * 78 + "1", "第 1 行请写成"),
        ("梁甲 1\n" * 30, "写了两次"),
        ("梁甲 1\n" * 31, "最多 30 人"),
        ("梁乙 3\n梁甲 4 1 1", "梁甲：赞成 4 + 反对 1 + 弃权 1 = 6 票，少于有效票 7 张"),
        ("梁甲 0 7 0\n2. 罗耀祥 7 0 0", "罗耀祥是候选人，不能当监票人"),
    ):
        assert words in take(
            feng,
            "election",
            422,
            seats=1,
            issued=8,
            returned=8,
            invalid=1,
            candidates=candidates,
            scrutineer="罗 耀 祥",
        )
    take(feng, "election", seats=1, candidates="梁甲 8 0 0")
    feng.fill_in(EDIT, candidates="梁甲 6 0 2\n\n　梁乙，１，7\n另选的 1")
    assert fields_of(feng.open(EDIT))["candidates"] == "梁甲 6 0 2\n梁乙 1 7 0\n另选的 1"
    assert "应选 1 人，当选 1 人（梁甲），通过。" in feng.open("/meetings/1")
    with in_db:
        (vote,) = content_of(loaded(1))["votes"]
        assert [(one["against"], one["abstained"]) for one in vote["candidates"]] == [(0, 2), (7, 0), ("—", "—")]
        assert retention_of(loaded(1)) == "永久"


def test_vote_of_people_outside_the_roll_requires_typed_head_counts(feng):
    page = take(feng, "representatives", 422, method="hands", in_favour=11, against=-1)
    for words in ("不在本系统的名册上", "请填写应到人数", "不小于 0"):
        assert words in page
    feng.submit(page, url("representatives"), entitled=30, present=20, against=9)
    assert "应到 30 人，实到 20 人，达到三分之二" in feng.open("/meetings/1")


def test_vote_preview_shows_the_result_of_the_typed_figures_without_saving(feng, votes):
    for decision, typed, kind, words in (
        ("resolution", {"in_favour": 5, "against": 4}, "good", "双方人数接近"),
        ("resolution", {"in_favour": 0, "against": 9}, "warn", "，未通过。"),
        ("resolution", {"in_favour": 10}, "bad", "多于实到有表决权的"),
        ("resolution", {"in_favour": "x"}, "info", "票数填好以后"),
        ("resolution", {"in_favour": 9, "method": None}, "info", "请选择表决方法。"),
        ("resolution", {"in_favour": 9, "against": -1}, "info", "不小于 0"),
        ("admission", {"in_favour": 9, "is_deferred": "y"}, "info", "暂缓作出决定"),
        ("election", {"seats": 1, "candidates": "梁甲 8"}, "good", "当选 1 人"),
    ):
        part = feng.post(url(decision, "sentence"), htmx=True, **{"method": "secret_ballot", **typed})
        assert (part.document.all("div")[0]["class"], words in part) == (f"notice {kind}", True), typed
    assert votes("id") == []


def test_vote_without_marked_attendance_is_refused_with_one_message(visitor, begin):
    begin("东一")
    feng = visitor("feng")
    assert "没有登记到会情况" not in feng.open(url())
    assert take(feng, status=422, method="hands", in_favour=1).html.count("没有登记到会情况") == 1


def test_ballot_count_fields_explain_when_they_are_required(feng):
    form = feng.open(url("election"))
    assert all(f"{label} 票数合计少于实到人数时必填" in form.words for label in ("发出选票", "收回选票"))
    assert "要填发出和收回的票数" in take(feng, "election", 422, seats=1, candidates="梁甲 6")
