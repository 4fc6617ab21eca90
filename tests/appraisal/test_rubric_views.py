"""指标表 at the browser: a file comes in, the report asks, a version is made, two versions are compared."""

import io
import re
from collections import Counter
from dataclasses import replace

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import LINES, count_of, draft_received, rubric_made
from xiqiao.appraisal.rubrics.drafts import RubricDraft
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import RubricVersion
from xiqiao.audit.models import Entry
from xiqiao.config import ROOT
from xiqiao.core.db import db

TABLES = ROOT / "xiqiao/appraisal/tables"


def uploaded(lin, content, name="station.csv", category="station"):
    facts = {"category": category, "name": "指标表（2026年）", "source": "西樵党建办〔2026〕5号"}
    return lin.fill_in("/rubrics/drafts/new", status=None, file=(io.BytesIO(content), name), **facts)


def finished(lin, place):
    """Press the button, with half a point wherever the words leave open what one fault takes off."""
    rows = re.findall(r'name="answer_(\d+)"', lin.open(place).html)
    return lin.fill_in(place, **{f"figure_{row}": "0.5" for row in rows})


@pytest.mark.parametrize(("name", "count"), [("station", 22), ("centre", 23), ("park", 13)])
def test_each_table_that_comes_along_goes_from_file_to_version(visitor, app, name, count):
    lin = visitor("lin")
    answer = uploaded(lin, (TABLES / f"{name}.csv").read_bytes(), f"{name}.csv", name)
    assert f"共 {count} 项，分值合计 100" in lin.open(finished(lin, answer.location).location)
    with app.app_context():
        assert (count_of(RubricDraft), db.session.get(RubricVersion, 1).category.value) == (0, name)
        acts = list(db.session.scalars(select(Entry.act).order_by(Entry.seq.desc()).limit(2)))
        assert set(acts) == {"rubric.made", "rubric.received"}


#: Tables as villages have them: how many indicators, how many by each kind that the text tells, and their points.
LISTS = {
    "rubric-of-deductions": (16, {"deduct": 14, "manual": 2}, 100),
    "rubric-with-points-in-its-text": (4, {"deduct": 3, "yesno": 1}, 100),
    "rubric-with-points-per-part": (3, {"deduct": 3}, 100),
    "rubric-with-a-veto": (5, {"deduct": 2, "manual": 1, "bonus": 1, "veto": 1}, 105),
    "rubric-on-two-levels": (3, {"deduct": 2, None: 1}, 100),
}


def test_tables_of_villages_are_read_with_their_points_and_kinds(visitor, in_db):
    lin = visitor("lin")
    for name, found in LISTS.items():
        content = (ROOT / f"tests/imports/lists/{name}.xlsx").read_bytes()
        key = int(uploaded(lin, content, f"{name}.xlsx").location.rsplit("/", 1)[1])
        lines = in_db(lambda key=key: db.session.get(RubricDraft, key).lines)
        kinds = Counter(line.kind and line.kind.value for line in lines)
        assert (len(lines), kinds, sum(line.scale.most for line in lines)) == found, name


def test_what_the_words_leave_open_is_asked_before_a_version_is_made(visitor, in_db):
    head = "序号,一级指标,二级指标,评分标准,分值\n"
    table = f"{head}1,阵地,门牌,每处扣1分,40\n2,阵地,整洁,看现场,59\n3,其他,安全事故,一票否决,—\n"
    lin = visitor("lin")
    place = uploaded(lin, table.encode(), "指标.csv").location
    page = lin.open(place)
    assert "这 1 项表上没说清" in page
    response = lin.submit(page, place, status=422, title_2="门牌标识")
    assert "还没有定怎么给分" in response
    assert response.form(place)["fields"]["title_2"] == "门牌标识"
    assert "应当正好 100" in lin.submit(page, place, status=422, kind_3="manual")
    assert "打开页面之后改过" in lin.submit(page, place, kind_3="manual", most_3="60", version="0")
    assert in_db(lambda: count_of(RubricVersion)) == 0
    made = lin.open(lin.submit(page, place, status=303, kind_3="manual", most_3="60").location)
    assert "评分，逐人打分；评分间隔 0.5" in made
    assert "一票否决，由评审会认定" in made


def test_points_that_the_table_lacks_are_asked(visitor):
    lin = visitor("lin")
    place = uploaded(
        lin, "一级指标,二级指标,评分标准,分值\n阵地,门牌,每处扣1分,40\n阵地,整洁,每处扣2分,\n".encode()
    ).location
    assert "表上没有写分值" in lin.open(place)
    assert "请填写数字" in lin.fill_in(place, most_3="很多", status=422)
    made = lin.open(lin.fill_in(place, most_3="60").location)
    assert [words for words in ("指标表（2026年）", "西樵党建办〔2026〕5号", "每次分值 2") if words not in made] == []


def test_columns_that_are_not_known_are_asked_about_and_the_file_is_not_sent_again(visitor, in_db):
    table = "大项,看什么,怎么扣,分值\n阵地建设,标识清楚,每处扣1分,40\n阵地建设,场所整洁,每处扣1分,60"
    lin = visitor("lin")
    place = "/rubrics/drafts/new"
    page = uploaded(lin, table.encode(), "细则.csv")
    assert (page.status, "看什么" in page, "标识清楚" in page) == (422, True, True)
    form_values = {"column_0": "heading", "column_1": "second", "column_2": "text", "column_3": "most"}
    assert form_values.items() <= page.form(place)["fields"].items(), "what usually stands there is proposed"
    twice = lin.submit(page, place, **form_values | {"column_2": "second"}, status=422)
    assert "有两列都选了“二级指标”" in twice
    assert "请换 Excel 或 Word 原件" in uploaded(lin, b"%PDF-1.7", "表.pdf")
    lin.submit(twice, place, table="x", status=404)
    assert "已经清理" in lin.submit(twice, place, table="0" * 64)
    key = int(lin.submit(twice, place, **form_values, status=303).location.rsplit("/", 1)[1])
    assert in_db(lambda: [line.title for line in db.session.get(RubricDraft, key).lines]) == ["标识清楚", "场所整洁"]


def test_a_draft_is_thrown_away(visitor, in_db):
    key = in_db(lambda: draft_received().id)
    lin = visitor("lin")
    place = f"/rubrics/drafts/{key}"
    assert [place in reader.open("/rubrics") for reader in (lin, visitor("hebo"))] == [True, False]
    lin.fill_in(place, f"{place}/removal")
    lin.open(place, 404)
    assert "放弃了导入的指标表" in visitor("ashen").open("/log")


class TestTwoVersions:
    def test_name_what_was_added_removed_and_changed(self, visitor, in_db):
        others = (
            replace(LINES[0], title="门牌"),
            replace(LINES[1], number="9", title="新的一项", heading="新的"),
            replace(LINES[2], kind=IndicatorKind.YESNO, subheading="先锋", is_optional=True).as_stored,
            *LINES[3:],
        )
        old, new = in_db(lambda: (rubric_made().id, rubric_made(*others, name="另一份").id))
        page = visitor("hebo").open(f"/rubrics/{new}/difference?other={old}")
        assert "结构不同" in page
        assert "新增 1 项，删除 1 项，修改 2 项，没有变化 2 项" in page
        assert "新的一项" in page
        assert "二级指标 站点标识 门牌" in page.words
        for row in ("二级指标 党员作用 先锋", "三级指标 （空） 党员作用", "类型 评分 是否", "可不适用 否 是"):
            assert row in page.words
