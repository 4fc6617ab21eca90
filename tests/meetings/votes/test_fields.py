"""Candidates and their votes are read as tellers write them on the sheet."""

import pytest

from xiqiao.meetings.votes.fields import parse_candidate

#: Each candidate as the form shows them again, with the ways in which tellers write it.
SPELLINGS = {
    "罗耀祥 35 4 1": [
        "罗耀祥 35 4 1",
        "　罗耀祥，３５，４，１",
        "1. 罗耀祥 35 4 1",
        "1\t罗耀祥\t35\t4\t1",
        "（1）罗耀祥：35、4、1",
        "①罗耀祥 35 4 1",
        "一、罗耀祥同志 35 4 1",
        "2、罗 耀 祥  35  4  1",
        "罗　耀祥（男） 35 4 1",
        "罗耀祥：赞成35票，反对4票，弃权1票。",
        "罗耀祥 同意35 不赞成4 弃权1",
        "罗耀祥 35票赞成，4票反对，1票弃权",
        "罗耀祥 35票赞成 4票反对 1票弃权",
        "罗耀祥 得赞成票 35 票，反对票 4 票，弃权票 1 票",
    ],
    "罗耀祥 35": ["罗耀祥35票", "罗耀祥得35票", "罗耀祥 得票数：35", "罗耀祥得 35 票"],
    "罗耀祥 35 5 0": ["罗耀祥：赞成35票，反对5票", "罗耀祥\t35\t5", "罗耀祥\t\t35\t\t5"],
    "罗耀祥 35 0 5": [
        "罗耀祥\t35\t\t5",
        "1\t罗耀祥\t35票\t \t5票",
        "罗耀祥：赞成35票，弃权5票",
        "罗耀祥 35票赞成，5票弃权",
    ],
    "None": [
        "罗耀祥 不同意4票",
        "罗耀祥 十八 2 0",
        "罗" * 38 + "（2组） 35",
        "罗耀祥",
        "35 4 1",
        "罗耀祥 反对4票",
        "罗耀祥 赞成35票 同意4票",
        "罗耀祥 35 4 1 2",
        "罗耀祥 弃权1票 不同意4票 同意35票",
        "罗耀祥 赞成1234567票",
        "罗耀祥 -1 4",
    ],
}


@pytest.mark.parametrize(("shown", "lines"), SPELLINGS.items())
def test_parse_candidate_reads_a_line_of_the_tally_sheet(shown, lines):
    assert {line: str(parse_candidate(line)) for line in lines} == dict.fromkeys(lines, shown)


@pytest.mark.parametrize("name", ["李得", "王小得", "李得胜", "一丁", "李强（2组）", "阿依古丽·买买提", "王不凡"])
def test_candidate_name_resembling_a_tally_keyword_is_parsed_as_a_name(name):
    assert parse_candidate(f"{name} 35 4").name == name
