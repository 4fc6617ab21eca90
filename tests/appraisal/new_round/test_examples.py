"""The example tables, and tables that do not state their points."""

import io
import re

import pytest

from tests.appraisal.short import chosen, last_round, people_and_places
from tests.support.cast import one
from xiqiao.appraisal.new_round.defaults import draft_from
from xiqiao.appraisal.new_round.examples import example_table
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.drafts import RubricDraft
from xiqiao.appraisal.rubrics.models import Category, RubricVersion, whole_rubrics
from xiqiao.core.db import db

UNSTATED = """序号,二级指标,评分标准,类型,分值,答案分值
1,站容站貌,A、B、C三档，分别得10、8、6分,,10
2,党员评议,优秀、合格、不合格,分档,10
3,群众走访,随机访15人,问卷,10
4,服务评价,访10人，满意每人1分，基本满意每人0.8分,问卷,10
5,知晓率,同批 10 人知道站点在哪，0.2/人,问卷,2
6,服务清单,清单具体；A/B/C/D,,8
7,满意度,入户访25人,问卷,50,满意=2、不满意=0
"""


@pytest.mark.parametrize("category", Category)
def test_example_and_its_uploaded_workbook_have_100_points_and_raise_no_question(lin, in_db, category):
    url = f"/rounds/short/examples/{category.value}"
    page = lin.open("/rounds/new")
    assert ("不是区里的评定标准" in page, f'href="{url}"' in page.html) == (True, True)
    workbook = io.BytesIO(lin.client.get(f"{url}/table.xlsx").data)
    for path in (url, lin.post("/rounds/new", status=303, file=(workbook, "表.xlsx")).location):
        words = lin.open(path).words
        assert re.findall("（示例）|待确认|读表时的说明|指标以外的文字|满分合计 100", words) == [
            "（示例）",
            "满分合计 100",
        ]
    with in_db:
        draft = one(RubricDraft)
        assert draft.category is category
        assert [line.scale for line in draft.lines] == [line.scale for line in example_table(category).lines]


def test_round_begins_with_an_example(lin, in_db):
    in_db(people_and_places)
    lin.fill_in("/rounds/short/examples/station", **in_db(chosen))
    with in_db:
        assert (last_round().stage, one(RubricVersion).name) == (Stage.SCORING, "党群服务站考评表（示例）")


def test_lines_without_stated_points_are_scored_freely_unless_the_office_chooses_tiers(lin, in_db):
    in_db(people_and_places)
    path = lin.post("/rounds/new", status=303, file=(io.BytesIO(UNSTATED.encode()), "表.csv")).location
    page = lin.open(path)
    assert ("待确认的指标（6）" in page, "问 25 人，每人：满意 2 分、不满意 0 分" in page) == (True, True)
    page = lin.submit(page, path, status=200, act="stay", kind_7="tier")
    assert "A 8 分、B 5.28 分、C 2.64 分、D 0 分" in page
    lin.submit(page, path, status=303, **in_db(chosen))
    with in_db:
        kinds = [line.kind.value for line in draft_from(db.session.scalars(whole_rubrics()).one()).lines]
    assert kinds == [*["manual"] * 5, "tier", "survey"]
