"""Tables of indicators with the headers that small offices write: nothing is asked that the table says."""

from collections import Counter

import pytest

from tests.imports.books import book
from xiqiao.appraisal.rubric_files.importer import UnknownColumns, read_rubric, read_sheets
from xiqiao.config import ROOT


@pytest.mark.parametrize(
    ("head", "rows", "found"),
    [
        (["评定内容", "分值", "计分办法", "得分"],
         [["一、硬件设施", None, None, None], ["桌椅齐全", "60分", "每缺1件扣2分", None],
          ["二、服务", None, None, None], ["有人值班", "40分", "没有的不得分", None]],
         [("一、硬件设施", "桌椅齐全", 60, "deduct"), ("二、服务", "有人值班", 40, "yesno")]),
        (["项目", "检查内容和扣分办法"],
         [["活动", "每月开展主题党日（36分），每少一次扣3分"], ["台账", "台账齐全，共30分，每缺一本扣10分"],
          ["卫生", "卫生状况好，得24分；一般，得8分"], ["其他", "配合镇里工作10分，视情况给分"]],
         [("活动", "每月开展主题党日，每少一次扣3分", 36, "deduct"), ("台账", "台账齐全，共30分，每缺一本扣10分", 30, "deduct"),
          ("卫生", "卫生状况好，得24分；一般，得8分", 24, "manual"), ("其他", "配合镇里工作10分，视情况给分", 10, "manual")]),
        (["类别", "工作要求", "考评办法与评分标准", "分值"],
         [["服务", "代办有台账", "查资料，每缺一本扣5分", 60], [None, "大厅整洁", "酌情给分", 40]],
         [("服务", "代办有台账", 60, "deduct"), ("服务", "大厅整洁", 40, "manual")]),
        (["项目", "考核内容及评分标准", "得分"],
         [["一、环境", "1．干净整洁（60分）。每发现一处脏乱扣1分。", None], [None, "2．标识清楚（40分）。酌情给分。", None]],
         [("一、环境", "干净整洁", 60, "deduct"), ("一、环境", "标识清楚", 40, "manual")]),
        (["考核内容", "考核标准", "扣分/加分情况", "分值"],
         [["场所（60分）", "干净整齐", "每处不合要求扣2分", 60], ["服务（40分）", "按时办结", "超期一件扣2分", 40],
          ["加分（5分）", "做法在全区推广", "推广一项加2分，最多5分", 5]],
         [("场所（60分）", "干净整齐", 60, "deduct"), ("服务（40分）", "按时办结", 40, "deduct"),
          ("加分（5分）", "做法在全区推广", 5, "bonus")]),
        (["考核项目", "考核内容", "考核办法", "标准分（100分）"],
         [["设备", "桌椅齐全（60分，每少一样扣5分）", "到现场看", "60分"],
          ["牌子", "门口有牌子（40分）", "到现场看，没有牌子不给分", "40分"]],
         [("设备", "桌椅齐全（60分，每少一样扣5分）", 60, "deduct"), ("牌子", "门口有牌子", 40, "yesno")]),
    ],
)  # fmt: skip
def test_rubric_import_recognises_common_column_headers(head, rows, found):
    lines = read_rubric(book([head, *rows]), "考评表.xlsx", {}).lines
    assert [(line.heading, line.title, line.scale.most, line.kind.value) for line in lines] == found


def test_row_of_blank_form_fields_above_the_headers_is_skipped():
    rows = [
        ["名称：", None, "分数：", "考核日期："],
        ["项目", "考核标准", "减分标准", "得分"],
        ["值班", "有人值班", "缺一天－2分", None],
    ]
    (line,) = read_rubric(book(rows), "考评表.xlsx", {}).lines
    assert (line.heading, line.title, line.text, line.scale.most) == ("值班", "有人值班", "缺一天－2分", 0)


def test_cells_with_several_items_are_proposed_as_criteria_and_the_headings_name_the_lines():
    path = ROOT / "tests/appraisal/rubric_files/tables/items-in-one-cell.xlsx"
    with pytest.raises(UnknownColumns) as asked:
        read_rubric(path.read_bytes(), path.name, {})
    proposed = {heading.word: heading.likely_key for heading in asked.value.headings if heading.is_doubtful}
    for answers in (proposed, proposed | {"检查方式": ""}):
        lines = read_sheets(asked.value.sheets, path.name, {}, answers=answers).lines
        assert [(line.title, line.kind.value) for line in lines] == [("场所", "deduct"), ("代办", "deduct")], answers


#: Tables as villages have them: how many indicators, how many by each kind that the text tells, and their points.
LISTS = {
    "rubric-of-deductions": (16, {"deduct": 12, "manual": 4}, 100),
    "rubric-with-points-in-its-text": (4, {"deduct": 3, "yesno": 1}, 100),
    "rubric-with-points-per-part": (3, {"manual": 3}, 100),
    "rubric-with-a-veto": (5, {"deduct": 1, "manual": 2, "bonus": 1, "veto": 1}, 105),
    "rubric-on-two-levels": (3, {"deduct": 1, "manual": 1, None: 1}, 100),
}


def test_village_rubric_files_are_read_with_their_points_and_kinds():
    for name, found in LISTS.items():
        lines = read_rubric((ROOT / f"tests/imports/lists/{name}.xlsx").read_bytes(), f"{name}.xlsx", {}).lines
        kinds = Counter(line.kind and line.kind.value for line in lines)
        assert (len(lines), kinds, sum(line.scale.most for line in lines)) == found, name


GRADED = "有坡道 10 符合得10分，部分符合得5分，不符合不得分。"
PLAIN = "有门牌 5 每缺一处扣1分"


@pytest.mark.parametrize("header", ["评估项目", "板块", "_"])
@pytest.mark.parametrize(
    "rows",
    [
        f"场地（35分） {GRADED}|服务（5分） {PLAIN}",
        f"场地 {PLAIN}|加分项 获得表彰 3 每次加1分|一票否决 发生事故 _ 不评星级",
        f"场地 {GRADED}|_ {PLAIN}",
    ],
    ids=["grades", "bonus and veto", "groups"],
)
def test_unknown_first_header_is_asked_about_once(header, rows):
    with pytest.raises(UnknownColumns) as asked:
        read_rubric(book(f"{header} 内容 分值 评分标准|{rows}"), "表.xlsx", {})
    (column,) = (heading for heading in asked.value.headings if heading.is_doubtful)
    draft = read_sheets(asked.value.sheets, "表.xlsx", {}, answers={column.word: column.likely_key})
    assert draft.lines == read_rubric(book(f"考核项目 内容 分值 评分标准|{rows}"), "表.xlsx", {}).lines
    for answer in "text", "":
        assert read_sheets(asked.value.sheets, "表.xlsx", {}, answers={column.word: answer}).lines


@pytest.mark.parametrize(
    ("header", "first", "second"),
    [("责任部门", "党建办", "党建办"), ("_", "一", "二"), ("_", "1", "_"), ("条目", "一", "二"), ("提示", "_", "新增")],
)
def test_harmless_unknown_first_column_is_not_asked_about(header, first, second):
    content = book(f"{header} 内容 分值 评分标准|{first} {GRADED}|{second} {PLAIN}|合计 _ 15")
    assert [line.title for line in read_rubric(content, "表.xlsx", {}).lines] == ["有坡道", "有门牌"]


@pytest.mark.parametrize(("header", "cell"), [("序号", "1"), ("_", "_")], ids=["numbers", "margin"])
def test_empty_header_of_the_groups_is_asked_about_in_the_second_column(header, cell):
    rows = f"内容 分值 评分标准|{cell} 场地（35分） {GRADED}|_ 加分项 获得表彰 3 每次加1分"
    with pytest.raises(UnknownColumns) as asked:
        read_rubric(book(f"{header} _ {rows}"), "表.xlsx", {})
    draft = read_sheets(asked.value.sheets, "表.xlsx", {}, answers={"B列": "heading"})
    assert [line.kind.value for line in draft.lines] == ["tier", "bonus"]
