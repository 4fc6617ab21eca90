"""A file of marks that a device could not send: each line is saved as any other mark, or refused in words."""

import io
import json

import pytest

from tests.appraisal.papers import saved
from tests.appraisal.rounds.helpers import scoring
from xiqiao.appraisal.judging.marks_file import FORMAT
from xiqiao.appraisal.sheets.tokens import token_for


@pytest.fixture(autouse=True)
def round_(in_db):
    """Round 1 is being scored at stations 1 to 3. The id of each indicator is its number."""
    in_db(scoring)


@pytest.fixture
def judge(visitor, in_db):
    """评委a, with the token of a sheet for station 1 that was begun on the phone alone."""
    made = visitor("judge-a")
    made.token = in_db(lambda: token_for(judge_id=1, station_id=1))
    return made


def line(judge, number, entry, **more):
    return {"station": 1, "indicator": number, "entry": entry, "drawn_from": 0, "token": judge.token, **more}


def brought(judge, marks, account=None, status=200):
    """Upload a file with these lines."""
    content = {"format": FORMAT, "account": account or judge.public_id, "marks": marks}
    return judge.fill_in("/sheets/import", status=status, file=(io.BytesIO(json.dumps(content).encode()), "评分.json"))


def test_importing_a_marks_file_creates_the_sheet_and_saves_each_mark(app, judge):
    response = brought(judge, [line(judge, 3, "20"), line(judge, 1, "0.5", reason="门牌缺失")])
    assert response.html.count("已保存") == 2
    assert saved(app) == {"3": "20", "1": "0.5"}


def test_imported_mark_based_on_an_older_version_is_reported_as_outdated(judge):
    """Tapped to and fro without a network, while the same judge went on elsewhere."""
    for number, entry in enumerate(("20", "25")):
        brought(judge, [line(judge, 3, entry, drawn_from=number)])
    response = brought(judge, [line(judge, 3, "20", drawn_from=1)])
    assert "又保存过" in response
    assert "已保存" not in response


def test_invalid_lines_of_a_marks_file_are_refused_and_the_others_are_saved(app, judge):
    wrong = [
        line(judge, 3, "31"),
        line(judge, 3, "20", token="0" * 30),
        line(judge, 3, "20", station=2),
        line(judge, 999999, "20"),
        line(judge, 1, "0.5", drawn_from=7),
        line(judge, 3, "20", station=99),
        line(judge, 5, "20", reason="长" * 301),
    ]
    response = brought(judge, [*wrong, line(judge, 2, "A")])
    assert response.html.count(">未保存<") >= len(wrong)
    for word in ("满分 30 分", "不是从您现在的", "不是您的评分表", "不由您在这个站点打分", "又保存过", "最多 300"):
        assert word in response, word
    assert saved(app) == {"2": "A"}


def test_marks_file_with_a_malformed_line_is_refused_entirely(app, judge):
    for wrong in (
        line(judge, 3, 20),
        line(judge, 3, "20", station="1"),
        line(judge, 3, "20", station=2**63),
        line(judge, 3, "\ud800"),
        "x",
    ):
        assert "看不懂" in brought(judge, [wrong, line(judge, 2, "A")], status=422), wrong
    assert "文件里没有分数" in brought(judge, [], status=422)
    assert "超过 5000 项" in brought(judge, [0] * 5001, status=422)
    assert saved(app) == {}


def test_marks_file_of_another_account_is_refused_entirely(app, judge, visitor):
    assert "另一个账号" in brought(visitor("judge-b"), [line(judge, 3, "20")], judge.public_id, status=422)
    assert saved(app) == {}


def test_invalid_marks_file_is_refused_with_a_message(judge):
    for octets in (b"", b"x", b"[]", b"{}", b"\xff\xfe", b'{"format": "xiqiao-marks/1"}', b"[" * 9000):
        assert "这不是" in judge.fill_in("/sheets/import", file=(io.BytesIO(octets), "x.json"), status=422), octets
