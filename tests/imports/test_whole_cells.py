"""An import reads a cell whole or quotes it, and its preview claims only what it read."""

import pytest

from tests.imports.books import LISTS, archive, book, on_disk, parts_of
from tests.imports.staged import tables_of, uploaded
from tests.support.helpers import cases
from xiqiao.appraisal.rubric_files.importer import read_rubric
from xiqiao.imports.cells.readers import LeftOut, phone
from xiqiao.imports.formats.workbook import unpack
from xiqiao.matters.projects.import_cells import money_below
from xiqiao.resources.routes.importer import RoutesImporter


def as_percentages(column):
    def arrange(sheet):
        for cell in sheet[column]:
            cell.number_format = "0%"

    return arrange


@pytest.mark.parametrize("suffix", ["xlsx", "xls", "ods"])
def test_cell_in_a_percentage_format_is_its_text(suffix):
    """The last cells are a zero in that format, a plain number, and one whose format only appends the sign."""
    (sheet,) = unpack(LISTS / f"rates.{suffix}", "清单")
    assert sheet.rows[1][2] == ["120%", "95%", "33.33%", 0, 0.5, 85]


def test_percent_sign_that_only_pads_a_number_makes_no_percentage(tmp_path):
    content = book([[0.5]], arrange=lambda sheet: setattr(sheet["A1"], "number_format", "0.00_%"))
    assert unpack(on_disk(content, tmp_path), "清单.xlsx")[0].rows[0][2] == [0.5]


def test_number_with_a_missing_style_is_read(tmp_path):
    content = archive(parts_of({"清单": '<sheetData><row r="1"><c r="A1" s="7"><v>0.5</v></c></row></sheetData>'}))
    assert unpack(on_disk(content, tmp_path), "清单.xlsx")[0].rows[0][2] == [0.5]


def test_weights_and_full_points_in_a_percentage_format_are_read():
    def lines(column, *rows):
        content = book([["考核内容", "分值", "权重"], *rows], arrange=as_percentages(column))
        return [(line.scale.most, line.weight) for line in read_rubric(content, "考评表.xlsx", {}).lines]

    assert lines("C", ["阵地", 100, 1]) == [(100, 100)]
    assert lines("C", ["阵地", 10, 0.875], ["服务", 10, 0.125]) == [(10, 87.5), (10, 12.5)]
    assert lines("B", ["阵地", 0.3], ["服务", 0.7]) == [(30, None), (70, None)]


@pytest.mark.parametrize(
    ("cell", "amount", "source", "quoted"),
    cases("""
        25万元：镇财政                    | 250000.00 | 镇财政                  |
        25 镇财政                         | 250000.00 | 镇财政                  |
        25万元（镇财政，已用3万元）       | 250000.00 | 镇财政                  |
        25万元，镇财政（一期）            | 250000.00 | 镇财政(一期)            |
        25（镇18，村7）                   | 250000.00 | 镇18,村7                | quoted
        20万元（镇财政）+10万元（村自筹） | 200000.00 | (镇财政)+10万元(村自筹) | quoted
        500元/人                          | 500.00    | /人                     | quoted
    """),
)
def test_amount_with_more_than_its_source_is_quoted(cell, amount, source, quoted):
    value = money_below("投资（万元）")(cell)
    assert value.split("\t")[:2] == [amount, source]
    assert (cell in getattr(value, "remark", "")) is bool(quoted)


@pytest.mark.parametrize("cell", ["2027年安排30万元", "2027 年安排 30 万元", "3年共90万元", "30余万元", "85%"])
def test_number_that_runs_on_into_words_is_no_amount(cell):
    with pytest.raises(LeftOut, match="读不出金额"):
        money_below("投资（万元）")(cell)


@pytest.mark.parametrize(
    ("headers", "cells", "values"),
    [
        ("停留（小时） 路程（米）", "1 80", [None, None]),
        ("停留时间（h） 路程（m）", "1 80", [None, None]),
        ("停留（小时） 路程（米）", "40分钟 2公里", [40, 2000]),
        ("停留（分钟） 路程（千米）", "40 2", [40, 2000]),
        ("停留（min） 路程（km）", "40 2", [40, 2000]),
        ("停留 路程", "40 2", [40, 2000]),
    ],
)
def test_bare_number_below_another_unit_is_left_out(headers, cells, values):
    (row,) = tables_of(RoutesImporter, f"线路 途经点 {headers}|半日线 官山书屋 {cells}").rows
    assert [row.values["stay_minutes"], row.values["next_metres"]] == values
    assert [finding.cell_text for finding in row.findings] == ([] if any(values) else cells.split())


@pytest.mark.parametrize(
    "cell",
    [
        "0757-86881234-801",
        "0757-8688 1234-801",
        "（0757）8688123（80）",
        "8688123-801",
        "8688 1234 801",
        "86881234-801",
    ],
)
def test_phone_with_an_extension_is_not_joined(cell):
    with pytest.raises(ValueError, match="只填一个号码"):
        phone(cell)


def test_grouped_phone_is_still_read():
    cells = ("0757/86881234", "0757-8688-1234", "757 8688 1234", "020 8688 1234", "4001-234-567", "138 2013 8000")
    digits = ["075786881234"] * 3 + ["02086881234", "4001234567", "13820138000"]
    assert [*map(phone, cells)] == digits


@pytest.mark.parametrize(
    ("kind", "rows", "words"),
    [
        ("places", "名称 所属单位 类别 容纳人数|官山书屋 樵东村 党群服务站 30余人", "D2“30余人” 这一格没有读入"),
        ("projects", "项目名称 责任单位 投资（万元）|路灯 樵东村 20万元（镇）+10万元", "表里是 20万元（镇）+10万元"),
        ("posts", "单位 姓名 职务 任职日期|东一 冯月好 村主任 _|东二 谭永福 纪检委员 2026-3-1", "村主任没有读入"),
    ],
)
def test_preview_quotes_a_cell_that_it_did_not_read_whole(lin, kind, rows, words):
    page = lin.open(uploaded(lin, book(rows), kind))
    assert words in page.words
    assert page.document.text("h1").endswith("可以导入")
