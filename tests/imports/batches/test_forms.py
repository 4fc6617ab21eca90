"""The form with the questions about a list, and the grid of its sheets."""

from wtforms.form import BaseForm

from tests.imports.books import book, table
from tests.imports.staged import stored_batch
from xiqiao.imports.batches.forms import answers_form, column_answers, column_fields
from xiqiao.imports.batches.sheet_page import sheet_grids
from xiqiao.imports.headers.headings import SECTIONS, ColumnHeading
from xiqiao.imports.headers.rows import header_question
from xiqiao.imports.tables.texts import question_for_all
from xiqiao.members.importing.importer import MembersImporter


def offered(field):
    return ",".join(choice.value for choice in field.choices)


def test_unclear_import_column_can_be_mapped_only_to_unused_fields():
    free = ["sex", "birth", "branch"]
    headings = [
        ColumnHeading("性别", "sex"),
        ColumnHeading("学历", ""),
        ColumnHeading("组织", "", True, "branch", other_keys=free),
        ColumnHeading("甲栏", "", True, other_keys=free),
        ColumnHeading("乙栏", "", True, "birth", other_keys=free),
        ColumnHeading("人员", "", True, "name", other_keys=free),
        ColumnHeading(SECTIONS, "name"),
    ]
    form = BaseForm(column_fields(headings, MembersImporter.columns[:4], {"乙栏": ""}))
    assert [f"{field.label.text} {field.default}: {offered(field)}" for field in form] == [
        "性别 sex: name,sex,birth,branch,row_state,-",
        "学历 -: name,sex,birth,branch,row_state,-",
        "组织 branch: branch,birth,-",
        "甲栏 : ,birth,branch,-",
        "乙栏 -: birth,branch,-",
        "人员 : ,birth,branch,-",
        "分段标题 name: name,-",
    ]
    form.process(data={"column_0": "birth"})
    assert column_answers(form, headings) == {
        "性别": "birth",
        "学历": "",
        "组织": "branch",
        "乙栏": "",
        SECTIONS: "name",
    }


def test_import_questions_form_returns_posted_answers_and_clears_reopened_ones(app, context):
    questions = {
        "东经": ["东一经济社"],
        "西经": ["东一经济社"],
        "经济": ["东一经济社", "东二经济社"],
        "哪个？": ["甲", "乙"],
        "叫什么？": ["丙"],
    }
    questions[question_for_all("任职日期")] = []
    batch = stored_batch(
        kind="posts",
        unclear={"questions": questions, "units": ["东经", "西经", "经济"]},
        answers={"known": {"甲村": "东一", "乙村": "东一"}, "units": {"乙村": "", "丙村": "东二"}},
    )
    with app.test_request_context():
        form = answers_form(batch)
    fields = [field for field in form if field.name.startswith(("unit", "again"))]
    assert [f"{field.type} {field.label.text} {field.data}{field.description}" for field in fields] == [
        "StringField “东经”是哪个单位 东一经济社",
        "StringField “西经”是哪个单位 是不是东一经济社？",
        "StringField “经济”是哪个单位 ",
        "SelectField 哪个？ ",
        "StringField 叫什么？ 丙",
        "StringField 表里没有任职日期，都是？ 例如 2026-3-1",
        "BooleanField 甲村 东一 False",
        "BooleanField 丙村 东二 False",
    ]
    assert offered(form.unit_3) == ",甲,乙"
    with app.test_request_context(method="POST", data={"unit_1": "西一", "unit_3": "", "again_1": "y"}):
        assert answers_form(batch).question_answers(batch) == {"西经": "西一", "哪个？": "", "丙村": ""}


def grids_of(app, batch):
    with app.test_request_context():
        form = answers_form(batch)
    return form, sheet_grids(form, batch.columns_read)


def test_preview_grid_shows_the_header_and_the_first_four_data_rows(app, take_in, read_again):
    rows = table(f"名册|_|姓名 _ 性别|陆金 {'长' * 41} 女|陆银|陆铜|陆铁|陆锡 _ _ 甲|陆铝")
    batch = read_again(take_in(book("请如实填写", "说明", 东二=rows)), {header_question("东二"): "3"})
    form, (grid,) = grids_of(app, batch)
    assert (grid.name, grid.header_field, grid.omitted_rows) == ("东二", "header_1", 2)
    assert [(row.number, row.is_header) for row in grid.rows] == [
        (number, number == 3) for number in (1, 3, 4, 5, 6, 7)
    ]
    assert [row.cells for row in grid.rows[2:4]] == [["陆金", "长" * 40, "女"], ["陆银", "", ""]]
    assert [column.heading and (column.heading.word, column.field.data) for column in grid.columns] == [
        ("姓名", "name"),
        None,
        ("性别", "sex"),
    ]
    assert (form.header_1.data, offered(form.header_1)) == ("3", ",0,1,3,4,5,6,7,8,9")


def test_preview_grid_offers_fifteen_rows_if_no_header_was_found(app, take_in):
    form, (grid,) = grids_of(app, take_in(book([["甲"] * 31] * 17, 空表=[])))
    assert (len(grid.rows), len(grid.columns), grid.omitted_rows, form.header_0.choices[-1].value) == (15, 30, 2, "15")
