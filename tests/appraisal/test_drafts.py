"""The office's file becomes lines of a draft; what it lacks is asked, what is prose stays prose."""

from decimal import Decimal

import pytest

from tests.appraisal.rounds import table_read
from xiqiao.appraisal.rubrics.changes import changed_lines, lines_to_store, table_form
from xiqiao.appraisal.rubrics.drafts import RubricDraft, category_of, line_as_plain, line_from
from xiqiao.appraisal.rubrics.importer import read_rubric
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.config import ROOT
from xiqiao.core.forms import Form

SOURCES = {"test.rate": "三会一课完成率"}


def read_text(text, encoding="utf-8"):
    return read_rubric(text.encode(encoding), "指标.csv", SOURCES)


class TestTheTablesThatComeAlong:
    @pytest.mark.parametrize("encoding", ["utf-8-sig", "gbk"])
    def test_are_the_same_in_the_encodings_of_excel(self, encoding):
        text = (ROOT / "xiqiao/appraisal/tables/park.csv").read_text("utf-8-sig")
        assert read_text(text, encoding).lines == read_text(text).lines


def test_a_line_is_stored_and_read_again():
    for name in ("station", "centre", "park"):
        for line in table_read(name).lines:
            assert line_from(line_as_plain(line)) == line


def test_what_no_source_can_tell_is_a_mark_of_the_judges():
    head = "一级指标,二级指标,类型,分值,来源\n"
    lines = read_text(f"{head}组织,三会一课,系统数据,60,三会一课完成率\n组织,活动,系统数据,40,\n").lines
    assert [(line.kind, line.scale.source) for line in lines] == [
        (IndicatorKind.AUTO, "test.rate"),
        (IndicatorKind.MANUAL, ""),
    ]


def test_as_many_people_are_asked_as_the_table_says():
    head = "一级指标,二级指标,评分标准,类型,分值\n"
    (line,) = read_text(f"{head}评价,满意度,随机访20人,问卷,10\n").lines
    assert (line.scale.people, line.scale.answers[0].points) == (20, Decimal("0.5"))


def test_criteria_without_a_name_are_called_by_their_first_clause():
    (line,) = read_text(f"一级指标,二级指标,分值\n阵地,标识醒目；{'规范' * 30},100\n").lines
    assert (line.title, len(line.text)) == ("标识醒目", 65)


@pytest.mark.parametrize(
    ("name", "category"),
    [
        ("工业园区党群服务站考评表", Category.STATION),
        ("“幸福家园”党群服务中心考评表", Category.CENTRE),
        ("党建主题园区考评表", Category.PARK),
        ("考评表", Category.STATION),
    ],
)
def test_the_category_is_guessed_from_the_title(name, category):
    assert category_of(RubricDraft(name=name)) is category


def test_a_line_without_weight_gets_none_when_the_table_is_scaled():
    lines = read_text("一级指标,二级指标,分值,权重\n阵地,标识,10,20\n阵地,场地,10,30\n阵地,台账,5,0\n").lines
    assert [line.weight for line in lines_to_store(lines, is_scaled=True)] == [40, 60, 0]


def test_the_points_for_each_time_of_a_bonus_can_be_corrected(app):
    lines = read_text("一级指标,二级指标,评分标准,分值\n加分项,获奖,每次加1分,6\n").lines
    with app.test_request_context():
        form = table_form(Form, lines)
        field = form[f"figure_{lines[0].row}"]
        assert field.data == "1"
        field.data = "3"
        assert changed_lines(form, lines)[0].scale.per == 3
