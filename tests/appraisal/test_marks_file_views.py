"""A file of marks that a device could not send: each line is saved as any other mark, or refused in words."""

import io
import json
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import select

from tests.appraisal.rounds import scoring
from xiqiao.appraisal.sheets.marks_file import FORMAT, read_marks_file
from xiqiao.appraisal.sheets.models import Mark
from xiqiao.appraisal.sheets.tokens import token_for
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken

A, B = "judge-a", "judge-b"


@pytest.fixture(autouse=True)
def round_(in_db):
    """Round 1 is being scored at stations 1 to 3. The id of each indicator is its number."""
    in_db(scoring)


@pytest.fixture
def judge(visitor):
    made = visitor(A)
    path = "/sheets/1"
    made.submit(made.open(path), f"{path}/beginning")
    made.token = made.open(path).form(path)["fields"]["token"]
    return made


def line(judge, number, entry, **more):
    return {"station": 1, "indicator": int(number), "entry": entry, "drawn_from": 0, "token": judge.token, **more}


def brought(judge, marks, account=None, **more):
    """The answer to a file with these lines."""
    content = {"format": FORMAT, "account": account or judge.public_id, "marks": marks, **more}
    page = judge.open("/sheets/import")
    return judge.submit(page, "/sheets/import", file=(io.BytesIO(json.dumps(content).encode()), "评分.json"))


def saved(app):
    with app.app_context():
        return dict(db.session.execute(select(Mark.indicator_id, Mark.entry)).all())


def test_each_line_is_saved_as_if_it_had_been_sent(app, judge):
    answer = brought(judge, [line(judge, "3", "20"), line(judge, "1", "0.5", reason="门牌缺失")])
    assert answer.html.count("已保存") == 2
    assert saved(app) == {3: "20", 1: "0.5"}


def test_a_sheet_that_was_only_begun_on_the_phone_is_begun_by_the_file(app, in_db, judge):
    answer = brought(
        judge, [line(judge, "3", "20", station=2, token=in_db(lambda: token_for(judge_id=1, station_id=2)))]
    )
    assert "已保存" in answer
    assert saved(app) == {3: "20"}


def test_a_line_that_says_what_was_saved_before_something_else_is_not_called_saved(judge):
    """Tapped to and fro without a network, while the same judge went on elsewhere."""
    for number, entry in enumerate(("20", "25")):
        brought(judge, [line(judge, "3", entry, drawn_from=number)])
    answer = brought(judge, [line(judge, "3", "20", drawn_from=1)])
    assert "又保存过" in answer
    assert "已保存" not in answer


def test_lines_that_were_edited_or_forged_are_refused_one_by_one(app, judge):
    wrong = [
        line(judge, "3", "31"),
        line(judge, "3", "20", token="0" * 30),
        line(judge, "3", "20", station=2),
        line(judge, "3", "20", indicator=999999),
        line(judge, "1", "0.5", drawn_from=7),
        line(judge, "3", "20", station=99),
        line(judge, "5", "20", reason="长" * 301),
    ]
    answer = brought(judge, [*wrong, line(judge, "2", "A")])
    assert answer.status == 200
    assert answer.html.count("没有保存") >= len(wrong)
    for word in ("满分 30 分", "不是从您现在的", "不是您的评分表", "不由您在这个站点打分", "又保存过", "最多 300"):
        assert word in answer, word
    assert saved(app) == {2: "A"}


def test_a_file_with_a_line_that_is_no_mark_is_refused_whole(app, judge):
    for wrong in (
        line(judge, "3", 20),
        line(judge, "3", "20", station="1"),
        line(judge, "3", "20", station=2**63),
        "x",
    ):
        answer = brought(judge, [wrong, line(judge, "2", "A")])
        assert answer.status == 422
        assert "看不懂" in answer
    assert "文件里没有分数" in brought(judge, [])
    assert "超过 5000 项" in brought(judge, [0] * 5001)
    assert saved(app) == {}


def test_a_file_of_another_person_is_refused_whole(app, judge, visitor):
    answer = brought(visitor(B), [line(judge, "3", "20")], account=judge.public_id)
    assert answer.status == 422
    assert "另一个账号" in answer
    assert saved(app) == {}


def test_what_is_no_such_file_is_refused_in_words(judge):
    for octets in (b"", b"x", b"[]", b"{}", b"\xff\xfe", b'{"format": "xiqiao-marks/1"}', b"[" * 9000):
        assert "这不是" in judge.fill_in("/sheets/import", file=(io.BytesIO(octets), "x.json"), status=422), octets


JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(),
    lambda inner: (
        st.lists(inner) | st.dictionaries(st.sampled_from(["station", "indicator", "entry", "token", "marks"]), inner)
    ),
)


@given(JSON)
def test_any_line_is_a_mark_or_refused_in_words(found):
    content = {"format": FORMAT, "account": "a", "marks": [found]}
    with suppress(RuleBroken):
        assert len(read_marks_file(json.dumps(content).encode())[1]) == 1
