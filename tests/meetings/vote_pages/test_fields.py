"""Candidates and their votes are read as tellers write them on the sheet."""

import pytest

from tests.meetings.conftest import loaded
from tests.meetings.vote_pages.conftest import take
from xiqiao.meetings.retention import retention_of
from xiqiao.meetings.snapshot import content_of
from xiqiao.meetings.votes.fields import parse_candidate
from xiqiao.meetings.votes.voting import CandidateResult

THREE = CandidateResult("罗耀祥", 35, 4, 1)


@pytest.mark.parametrize(
    ("line", "read"),
    [
        ("罗耀祥 35 4 1", THREE),
        ("　罗耀祥，３５，４，１", THREE),
        ("1. 罗耀祥 35 4 1", THREE),
        ("1\t罗耀祥\t35\t4\t1", THREE),
        ("（1）罗耀祥：35、4、1", THREE),
        ("①罗耀祥 35 4 1", THREE),
        ("一、罗耀祥同志 35 4 1", THREE),
        ("2、罗 耀 祥  35  4  1", THREE),
        ("罗　耀祥（男） 35 4 1", THREE),
        ("罗耀祥：赞成35票，反对4票，弃权1票。", THREE),
        ("罗耀祥 35票赞成，4票反对，1票弃权", THREE),
        ("罗耀祥 得赞成票 35 票，反对票 4 票，弃权票 1 票", THREE),
        ("罗耀祥35票", CandidateResult("罗耀祥", 35)),
        ("罗耀祥得35票", CandidateResult("罗耀祥", 35)),
        ("罗耀祥 得票数：35", CandidateResult("罗耀祥", 35)),
        ("罗耀祥：赞成35票，反对5票", CandidateResult("罗耀祥", 35, 5)),
        ("罗耀祥：赞成35票，弃权5票", CandidateResult("罗耀祥", 35, None, 5)),
        ("罗耀祥 35票赞成，5票弃权", CandidateResult("罗耀祥", 35, None, 5)),
        ("李得 35", CandidateResult("李得", 35)),
        ("王小得 35 4", CandidateResult("王小得", 35, 4)),
        ("罗耀祥得 35 票", CandidateResult("罗耀祥", 35)),
        ("李得胜 35 4", CandidateResult("李得胜", 35, 4)),
        ("一丁 35", CandidateResult("一丁", 35)),
        ("李强（2组） 35", CandidateResult("李强（2组）", 35)),
        ("阿依古丽·买买提 35", CandidateResult("阿依古丽·买买提", 35)),
        ("罗耀祥 35票赞成 4票反对 1票弃权", THREE),
        ("王不凡 35", CandidateResult("王不凡", 35)),
        ("罗耀祥 不同意4票", None),
        ("罗耀祥 十八 2 0", None),
        ("罗" * 38 + "（2组） 35", None),
        ("罗耀祥", None),
        ("35 4 1", None),
        ("罗耀祥 反对4票", None),
        ("罗耀祥 赞成35票 同意4票", None),
        ("罗耀祥 35 4 1 2", None),
        ("罗耀祥 弃权1票 不同意4票 同意35票", None),
        ("罗耀祥 赞成1234567票", None),
        ("罗耀祥 -1 4", None),
    ],
)
def test_a_line_of_the_tally_sheet_is_read(line, read):
    assert parse_candidate(line) == read


def test_a_candidate_is_not_监票人_however_both_are_written(visitor, key, in_db, votes):
    feng = visitor("feng")
    count = in_db(lambda: sum(line.is_entitled_to_elect for line in loaded(key).attendance))
    typed = {
        "method": "secret_ballot",
        "seats": 1,
        "candidates": f"1. 罗耀祥 {count} 0 0\n2. 李丽华：赞成0票，反对{count}票",
    }
    refused = take(feng, key, "election", status=422, scrutineer="罗 耀 祥", **typed)
    assert "罗耀祥是候选人，不能当监票人" in refused
    take(feng, key, "election", scrutineer="冯月好", **typed)
    assert votes()[0].candidates == [("罗耀祥", count), ("李丽华", 0)]
    assert in_db(lambda: content_of(loaded(key))["votes"][0]["candidates"][0]["against"]) == 0, "all were for him"
    assert in_db(lambda: retention_of(loaded(key))) == "永久"
