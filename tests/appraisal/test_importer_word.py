"""A table of indicators in a Word file is read like one in a workbook."""

from decimal import Decimal

from tests.imports.books import word_file
from xiqiao.appraisal.rubrics.importer import read_rubric
from xiqiao.appraisal.rubrics.indicators import points_text

HEAD = ["考核项目", "考核内容", "评分标准", "分值", "得分"]


def said(content):
    lines = read_rubric(content, "考评表.docx", {}).lines
    return [(line.heading, line.title, points_text(line.scale.most), line.kind and line.kind.value) for line in lines]


def test_it_has_merged_headings_and_a_title():
    content = word_file(
        [
            HEAD,
            ["阵地建设", "标识标牌", "每处不规范扣0.5分", "30", ""],
            [None, "环境卫生", "酌情打分", "20", ""],
            ["服务群众", "代办服务", "每缺一项扣1分", "50", ""],
            ["合计", "", "", "100", ""],
        ]
    )
    assert read_rubric(content, "考评表.docx", {}).name == "樵西镇党群服务中心星级评定考评表"
    assert said(content) == [
        ("阵地建设", "标识标牌", "30", "deduct"),
        ("阵地建设", "环境卫生", "20", "manual"),
        ("服务群众", "代办服务", "50", "deduct"),
    ]


def test_it_may_go_on_in_another_table_and_be_signed_in_a_third():
    first = ["阵地", "标识", "每处扣1分", "40", ""]
    second = ["服务", "代办", "每处扣1分", "60", ""]
    content = word_file([HEAD, first], [HEAD, second], [["评委签名", ""]])
    assert [line[1] for line in said(content)] == ["标识", "代办"]


def test_a_soft_line_break_stands_between_two_numbers():
    """Text that was pasted from a web page: 不少于3↓0.5分/次 is not 30.5分/次."""
    text = "每季度活动不少于3\n0.5分/次，最多40分"  # python-docx writes \n as a soft break
    rows = [["服务群众", "活动开展", text, "40", ""], ["服务群众", text, "", "40", ""]]
    first, second = read_rubric(word_file([HEAD, *rows]), "考评表.docx", {}).lines
    assert (first.text, first.scale.per, second.scale.per) == (text, Decimal("0.5"), Decimal("0.5"))
