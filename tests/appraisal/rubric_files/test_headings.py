"""A heading proposes 加分, 减分 or 一票否决 only if it is understood whole."""

import pytest

from xiqiao.appraisal.rubric_files.importer import read_rubric
from xiqiao.appraisal.rubrics.roles import role_of


def last_role(row, *, other_points=100):
    table = f"序号,一级指标,二级指标,评分标准,分值,类型\n1,实地,阵地,看现场,{other_points},\n{row}\n"
    return role_of(read_rubric(table.encode(), "指标.csv", {}).lines[-1])


@pytest.mark.parametrize(
    ("role", "headings"),
    [
        ("bonus", "加分项目 特色加分 六、加分项目（10分） （六）工作创新加分项 6.加分指标 附加项 奖励分"),
        ("bonus", "第三部分加分项目 加分项目10分 加分类"),
        ("malus", "扣分因素 扣分项目 减分事项 负面清单扣分 扣分项目（扣分不超过10分） 倒扣"),
        ("veto", "一票否决事项 否决指标 否决性指标 “一票否决”情形"),
        ("per_judge", "加减分 增减分 奖扣分 加分情况说明 无扣分 否决和加分 基础分及加分 加分项目（含扣分） 参加分析会"),
    ],
)
def test_heading_proposes_the_one_kind_that_it_names(role, headings):
    roles = {heading: last_role(f"2,{heading},事项,看材料,5,") for heading in headings.split()}
    assert roles == dict.fromkeys(headings.split(), role)


@pytest.mark.parametrize(
    ("row", "other_points", "role"),
    [
        ("2,扣分项目,卫生,每处扣1分,30,", 70, "per_judge"),
        ("2,一票否决事项,安全事故,发生的不评星,,", 100, "veto"),
        ("2,加分项目,表彰,每次加2分,,", 100, "bonus"),
        ("加分项目,,表彰,每次加2分,5,", 100, "bonus"),
        ("2,加分项目,表彰,看材料,5,打分", 100, "per_judge"),
        ("2,扣分项目,卫生,每处扣1分,5,扣分制", 100, "per_judge"),
    ],
)
def test_heading_yields_to_a_total_of_100_and_to_the_column_of_kinds(row, other_points, role):
    assert last_role(row, other_points=other_points) == role
