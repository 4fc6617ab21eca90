"""Figures are typed, answered with a sentence, and refused in place."""

from tests.meetings.conftest import loaded, started
from tests.meetings.vote_pages.conftest import take, url
from tests.meetings.votes import mark, voters
from xiqiao.meetings.snapshot import content_of


def test_the_time_is_asked_for_at_its_field_as_soon_as_somebody_came_late(visitor, key, many, in_db, votes):
    def came_late():
        late = voters(loaded(key))[0]
        late.arrived_minute = 20 * 60 + 10
        return late.name

    words = f"{in_db(came_late)} 20:10 到，请填写表决时间，到会人数按这一刻算。"
    feng = visitor("feng")
    assert "暂缓、对应议题" in feng.open(url(key)), "the time is not folded away with them"
    answer = take(feng, key, status=422, in_favour="", dissent="李某：路太窄")
    assert f"表决时间：{words}" in answer
    assert "请填写赞成票数" in answer, "all that is missing is said at once"
    assert "李某：路太窄" in answer
    assert votes() == []
    answer = take(feng, key, status=422, in_favour=many, minute="20:05")
    assert f"应到有表决权 {many} 人，实到 {many - 1} 人" in answer
    assert words not in answer
    take(feng, key, in_favour=many - 1, minute="20:05")


def test_a_vote_is_typed_and_stands_in_the_record_as_a_sentence(visitor, key, many):
    feng = visitor("feng")
    assert f"应到有表决权 {many} 人，实到 {many} 人，达到半数。" in feng.open(url(key))
    answer = take(feng, key, in_favour=many - 1, against=1, minute="20:15", dissent="李某：路太窄")
    assert answer.location.endswith(f"/meetings/{key}/minutes#votes")
    page = feng.open(f"/meetings/{key}")
    for words in (
        f"赞成 {many - 1} 票，超过应到 {many} 人的半数",
        "，通过。",
        "20:15",
        "李某：路太窄",
        "《中国共产党支部工作条例（试行）》第十一条",
    ):
        assert words in page, words


def test_every_figure_of_a_ballot_is_kept_and_shown_again(visitor, key, many, in_db):
    came = many - 3
    in_db(lambda: mark(loaded(key), present=came).id)
    feng, address = visitor("feng"), f"/meetings/{key}/votes/1/edit"
    typed = {
        "method": "secret_ballot",
        "in_favour": came - 3,
        "abstained": 1,
        "invalid": 1,
        "scrutineer": "甲",
        "teller": "乙",
    }
    typed |= dict.fromkeys(("written", "written_against", "written_abstained"), 1)
    assert "要填发出和收回的票数" in take(feng, key, "admission", status=422, **typed)
    typed |= {"issued": came, "returned": came - 1}
    take(feng, key, "admission", **typed)
    assert typed.items() <= in_db(lambda: content_of(loaded(key))["votes"][0] | {"method": "secret_ballot"}).items()
    for path in ("", "/documents/votes/1"):
        assert "赞成 1 份，反对 1 份，弃权 1 份" in feng.open(f"/meetings/{key}{path}")
    part = feng.post(address.replace("edit", "sentence"), htmx=True, **typed | {"against": 9})
    assert "多于实到" in part
    feng.fill_in(address, against=1, returned=came)
    assert feng.open(address).form(address)["fields"]["issued"] == "", "it follows from the other figures"


def test_an_election_is_typed_a_candidate_a_line(visitor, key, votes, in_db):
    feng = visitor("feng")
    electors = in_db(lambda: sum(line.is_entitled_to_elect for line in loaded(key).attendance))
    ballot = {"method": "secret_ballot", "issued": electors, "returned": electors, "seats": 1}
    wrong = take(feng, key, "election", status=422, candidates="梁甲", **ballot)
    assert "第 1 行请写成：姓名 赞成 反对 弃权" in wrong
    take(feng, key, "election", candidates=f"梁甲 {electors - 1} 0 1\n\n　梁乙，１，{electors - 1}", **ballot)
    page = feng.open(f"/meetings/{key}")
    assert "应选 1 人，当选 1 人（梁甲），通过。" in page
    assert "未当选" in page
    (vote,) = votes()
    assert vote.candidates == [("梁甲", electors - 1), ("梁乙", 1)]
    address = f"/meetings/{key}/votes/{vote.id}/edit"
    assert f"梁甲 {electors - 1} 0 1\n梁乙 1 {electors - 1} 0" in feng.open(address)
    for count in (30, 31):
        assert ("最多 30 人" in feng.fill_in(address, status=422, candidates="梁甲 1\n" * count)) is (count == 31)
    feng.fill_in(address, candidates=f"梁甲 {electors - 1} 0 1\n另选的 1", issued="", returned="")
    assert "另选的 1</textarea>" in feng.open(address)
    wrong = take(feng, key, "election", status=422, candidates=f"李丽华 {electors - 4} 1 0", **ballot)
    assert f"= {electors - 3} 票，少于有效票 {electors} 张；没有画的算弃权" in wrong
    take(feng, key, "election", candidates=f"李丽华 {electors - 4}", **ballot)
    assert "李丽华：只写了赞成票，合计没有核对" in feng.open(f"/meetings/{key}")
    firsts = in_db(lambda: [vote["candidates"][0] for vote in content_of(loaded(key))["votes"]])
    assert [(each["against"], each["abstained"]) for each in firsts] == [(0, 1), ("—", "—")]
    take(feng, key, "election", candidates=f"何丙 {electors - 1}", invalid=1, **ballot)
    (alone,) = in_db(lambda: content_of(loaded(key))["votes"][-1]["candidates"])
    assert (alone["against"], alone["abstained"]) == (0, 0), "all valid ballots"


def test_people_on_no_roll_are_typed(visitor, key):
    feng = visitor("feng")
    assert "请填写应到人数" in take(feng, key, "representatives", status=422, in_favour=11)
    take(feng, key, "representatives", entitled=30, present=20, in_favour=11, against=9)
    assert "应到 30 人，实到 20 人，达到三分之二" in feng.open(f"/meetings/{key}")


def test_the_sentence_answers_while_figures_are_typed_and_saves_nothing(visitor, key, many, votes):
    feng = visitor("feng")
    typed = {"method": "hands", "subject": "", "in_favour": str(many)}
    part = feng.post(url(key, part="sentence"), htmx=True, **typed)
    assert (part.status, "，通过。" in part.html) == (200, True)
    part = feng.post(url(key, part="sentence"), htmx=True, **{**typed, "against": "1"})
    assert "多于实到有表决权的" in part.html
    assert "票数填好以后" in feng.post(url(key, part="sentence"), htmx=True, **{**typed, "in_favour": "x"}).html
    part = feng.post(url(key, part="sentence"), htmx=True, **{**typed, "method": None})
    assert ("请选择表决方法。" in part.html, "票数填好以后" in part.html) == (True, False)
    assert votes() == []


def test_attendance_that_is_not_marked_is_refused_once_by_the_action(visitor, in_db):
    key = in_db(lambda: started("东一").id)
    feng = visitor("feng")
    assert "没有登记到会情况" not in feng.open(url(key))
    assert take(feng, key, status=422, in_favour=1).html.count("没有登记到会情况") == 1
