"""The pages of an import: who reaches a batch, what a refused upload says, and what each state of a batch offers."""

import io
import re
from pathlib import Path

import pytest
from openpyxl import load_workbook
from sqlalchemy import func, select
from werkzeug.datastructures import FileStorage

from tests.imports.books import HE, HEAD, LU, book
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.demo import CAST
from xiqiao.imports.answers import earlier_column_answers
from xiqiao.imports.importers import importers
from xiqiao.imports.models import Batch, BatchState
from xiqiao.imports.staging import read_batch
from xiqiao.members.models import Member

#: kind, who may import it, a sound row of it
KINDS = {
    "units": ({"lin", "zhou"}, [["简称", "类别", "上级"], ["东九", "经济社", "樵东村"]]),
    "members": ({"lin", "zhou"}, [HEAD, HE, LU, ["潘小玉", "女", "不详", None, None, None]]),
    "posts": ({"lin", "zhou"}, [["单位", "姓名", "职务", "任职日期"], ["东二", "谭永福", "书记", "2026-3-1"]]),
    "accounts": ({"axi"}, [["姓名", "单位"], ["谭永福", "东二"]]),
}
PAGES = ("", "/columns", "/progress", "/findings", "/roll-back")
ACTIONS = ("/confirm", "/compare", "/discard", "/roll-back", "/answers", "/rows")


@pytest.fixture
def upload(app, visitor):
    """Somebody who may sends a workbook; the address of the batch. `read`: the worker has read it."""

    def send(kind="members", content=b"", read=True, **more):
        person = visitor(min(KINDS[kind][0]))
        answer = post_file(person, kind, content or book(KINDS[kind][1], sheet="东二"), **more)
        assert answer.status_code == 303, answer.get_data(as_text=True)[:1000]
        path = answer.headers["Location"]
        if read:
            with app.app_context():
                read_batch(int(path.rsplit("/", 1)[1]))
        return path

    return send


def post_file(person, kind, content, name="名册.xlsx", **fields):
    page = person.open(f"/imports/{kind}/new").form(f"/imports/{kind}/new")
    data = {**page["fields"], **fields, "file": FileStorage(io.BytesIO(content), filename=name)}
    return person.client.post(f"/imports/{kind}/new", data=data, content_type="multipart/form-data")


def read(app, path):
    with app.app_context():
        read_batch(int(path.rsplit("/", 1)[1]))


def members(app):
    with app.app_context():
        return db.session.scalar(select(func.count(Member.id)))


def test_a_batch_is_not_there_for_whoever_may_not_import_its_kind(app, visitor, upload):
    paths = {kind: upload(kind) for kind in KINDS}
    for login in (character.login for character in CAST):
        person = visitor(login)
        for kind, path in paths.items():
            expected = 303 if login in KINDS[kind][0] else 404
            assert person.client.get(f"{path}/progress").status_code == expected, f"{login} {kind}"
    office, path = visitor("lin"), paths["accounts"]
    for page in PAGES:
        assert office.client.get(path + page).status_code == 404, page
    for action in ACTIONS:
        assert office.post(path + action, reason="x").status == 404, action
    with app.app_context():
        assert set(db.session.scalars(select(Batch.state))) == {BatchState.READY}


def test_each_list_of_batches_shows_the_own_kinds_only(visitor, upload):
    upload("members", name="党员名册.xlsx")
    upload("accounts", name="账号清单.xlsx")
    assert "党员名册.xlsx" in visitor("zhou").open("/imports")
    assert "账号清单.xlsx" not in visitor("zhou").open("/imports")
    assert "党员名册.xlsx" not in visitor("axi").open("/imports")
    assert "/imports/accounts/new" in visitor("axi").open("/accounts")


@pytest.mark.parametrize("kind", KINDS)
def test_the_template_has_the_headers_that_are_read(visitor, kind):
    person = visitor(min(KINDS[kind][0]))
    sheet = load_workbook(io.BytesIO(person.open(f"/imports/{kind}/template").response.data)).worksheets[0]
    assert [cell.value.rstrip("*") for cell in sheet[1]] == [column.label for column in importers()[kind].columns]
    assert sheet["A2"].number_format == "@", "Excel changes no text"
    assert [column.label for column in importers()[kind].columns if column.is_required and not column.example] == []


@pytest.mark.parametrize(
    ("content", "name", "sentence"),
    [
        (b"", "", "请选择表格文件。"),
        (b"", "名册.xlsx", "文件是空的"),
        (b"%PDF-1.7", "名册.pdf", "图片和 PDF 里的表读不出来，请换 Excel 或 Word 原件。"),
    ],
)
def test_a_file_that_is_no_workbook_is_answered_in_place(app, visitor, content, name, sentence):
    answer = post_file(visitor("lin"), "members", content, name)
    assert answer.status_code == 422
    assert sentence in answer.get_data(as_text=True)
    with app.app_context():
        assert db.session.scalar(select(func.count(Batch.id))) == 0


def test_the_day_of_a_roster_is_proposed_and_may_not_be_emptied(visitor):
    lin, path = visitor("lin"), "/imports/members/new"
    assert lin.open(path).form(path)["fields"]["day"] == f"{today().year}-01-01"
    assert "请填写日期。" in post_file(lin, "members", book([HEAD, HE]), day="").text
    lin.post(path, status=303, file=(io.BytesIO(book([HEAD, HE])), "名册.xlsx"))  # without the field


def test_while_it_is_read_the_page_asks_every_two_seconds_and_then_leads_to_the_preview(app, visitor, upload):
    path = upload(read=False)
    person = visitor("lin")
    assert "正在读取" in person.open(path)
    assert "every 2s" in person.open(f"{path}/progress", htmx=True)
    read(app, path)
    assert person.open(f"{path}/progress", htmx=True, status=204).location == path
    assert "every 2s" not in person.open(path)


def test_the_preview_says_what_would_be_written_and_what_is_to_be_mended(visitor, upload):
    upload()
    path, person = upload(), visitor("zhou")
    page = person.open(path)
    assert "导入 2 人" in page
    assert "1 人先不导" in page
    assert "潘小玉" in page
    assert "C4“不详”" in page
    new = person.open(f"{path}?action=new")
    assert ("陆阿金" in new, "潘小玉" in new) == (True, False)
    for nonsense in ("action=x", "number=0", "action=new&number=99999", "number=x"):
        person.open(f"{path}?{nonsense}")
    rows = load_workbook(io.BytesIO(person.open(f"{path}/findings").response.data)).active
    (line,) = [[cell.value for cell in row] for row in rows.iter_rows(min_row=3)]
    assert line[:6] == ["东二", "4", "C4", "有误", "潘小玉", "不详"]


def test_it_is_confirmed_once_and_rolled_back(app, visitor, upload):
    before, path, person = members(app), upload(), visitor("lin")
    assert person.submit(person.open(path), f"{path}/confirm", htmx=True).location == path
    assert members(app) == before + 2
    page = person.open(path)
    assert ("导入了 2 人" in page, "下载要改的地方" in page) == (True, True)
    for action in ("confirm", "discard", "compare"):
        assert "已经办理过" in person.post(f"{path}/{action}"), action
    assert person.open(f"{path}/columns", status=303).location == path
    back = person.open(f"{path}/roll-back")
    assert "撤回这 2 人？" in back
    assert person.submit(back, f"{path}/roll-back").location == path
    assert members(app) == before
    assert person.post(f"{path}/roll-back").status == 422


def test_whoever_waits_for_an_answer_is_named_after_the_import(visitor, upload):
    path, person = upload(content=book([[*HEAD, "支部"], [*HE, "东二"], [*LU, "樵西村东一"]])), visitor("lin")
    person.submit(person.open(path), f"{path}/confirm", status=303)
    page = person.open(path)
    assert "没有导入的 1 人" in page
    assert LU[0] in page


def test_a_preview_is_renewed_after_the_register_changed_and_given_up_with_a_button(app, visitor, upload):
    first, path, person = upload(), upload(), visitor("lin")
    old_page = person.open(path)
    person.submit(person.open(first), f"{first}/confirm", status=303)
    for action in ("confirm", "compare"):
        assert person.post(f"{path}/{action}").location == path
        assert "正在读取" in person.open(path), action
        read(app, path)
    assert "预览已经更新" in person.submit(old_page, f"{path}/confirm", status=409)
    person.submit(person.open(path), f"{path}/discard", status=303)
    assert person.post(f"{path}/confirm").status == 409


def test_what_stands_in_the_way_of_rolling_back_is_listed(app, visitor, upload):
    path, person = upload(), visitor("lin")
    person.submit(person.open(path), f"{path}/confirm", status=303)
    with app.app_context():
        key = db.session.scalars(select(Member.id).where(Member.name == "陆阿金")).one()
    before, edit = person.open(f"{path}/roll-back"), f"/members/{key}/edit"
    person.submit(person.open(edit), edit, note="改过", status=303)
    page = person.open(f"{path}/roll-back")
    assert "陆阿金：导入后又改过。" in page
    assert "陆阿金：导入后又改过。" in person.submit(before, f"{path}/roll-back", status=422)


def test_the_clerk_says_what_a_column_and_a_name_mean_and_the_name_is_known_the_next_time(app, visitor, upload):
    rows = [[*HEAD, "组织"], [*HE, "东二"], [*LU, "樵西村东一"]]
    path, person = upload(content=book(rows)), visitor("zhou")
    page = person.open(path)
    assert ("“组织”是什么？" in page, f"{path}/confirm" in page.html) == (True, False)
    person.submit(page, f"{path}/answers", status=303)
    assert "正在读" in person.open(path)
    read(app, path)
    page = person.open(path)
    assert ("导入 1 人" in page, "先说明这 1 处" in page) == (True, True)
    assert page.form(f"{path}/answers")["fields"]["unit_0"] == "", "it names another village"
    assert 'id="unit_0-names"><option' in page, "what is proposed need not be typed"
    person.submit(page, f"{path}/answers", htmx=True, unit_0="东一")
    read(app, path)
    assert "导入 2 人" in person.open(path)
    other = upload(content=book([[*HEAD, "支部"], [*LU, "机一"]]))
    assert person.open(other).form(f"{other}/answers")["fields"]["unit_0"] == "中共西樵镇机关第一支部委员会"
    other = upload(content=book([[*HEAD, "支部"], [*LU, "东经济社"]]))
    assert person.open(other).form(f"{other}/answers")["fields"]["unit_0"] == "", "it fits several units"
    path = upload(content=book([[*HEAD, "支部"], [*LU, "樵西村东一"]]))
    page = person.open(path)
    assert ("导入 1 人" in page, "处已经说明" in page) == (True, True)
    person.submit(page, f"{path}/answers", status=303, again_0="y")
    read(app, path)
    assert "先说明这 1 处" in person.open(path), "the earlier answer counts no more"
    person.submit(person.open(path), f"{path}/answers", status=303, unit_0="西一")
    read(app, path)
    assert "西一" in person.open(upload(content=book([[*HEAD, "支部"], [*HE, "樵西村东一"]]))), "the latest counts"


def test_a_known_form_is_read_as_it_was_the_last_time(app, visitor, upload):
    rows = [[*HEAD, "组织"], [*HE, "东二"]]
    path, person = upload(content=book(rows)), visitor("zhou")
    person.submit(person.open(path), f"{path}/answers", status=303)
    read(app, path)
    person.submit(person.open(path), f"{path}/confirm", status=303)
    path = upload(content=book([rows[0], [*LU, "西一"]], sheet="东二"))
    again = person.open(path)
    assert ("导入 1 人" in again, "按上次的说明读入" in again, "西一" in again) == (True, True, True)
    assert "<details open" in again.html, "a few new ones are shown"
    person.submit(person.open(f"{path}/columns"), f"{path}/answers", status=303, column_6="note")
    read(app, path)
    with app.app_context():
        assert earlier_column_answers("members", rows[0]) == {"组织": "branch"}, "not confirmed yet"
    person.submit(person.open(path), f"{path}/confirm", status=303)
    with app.app_context():
        assert earlier_column_answers("members", rows[0]) == {"组织": "note"}, "the latest answer counts"
        assert earlier_column_answers("members", HEAD) == earlier_column_answers("posts", rows[0]) == {}


def test_who_is_left_out_is_taken_in_once_somebody_says_so(app, visitor, upload):
    rows = [[*HEAD, "备注"], [*HE, "2024年转出"], [*LU, "2024年转出"]]
    path, person = upload(content=book(rows, sheet="东二")), visitor("zhou")
    page = person.open(path)
    assert person.submit(page, f"{path}/rows").location == path
    assert "请先勾选" in person.open(path)
    for taken in ("导入 1 人", "导入 2 人"):
        box = next(each for each in page.document.all("input") if each.get("name") == "chosen")
        person.submit(page, f"{path}/rows", status=303, chosen=box["value"])
        person.submit(page, f"{path}/rows", status=409, chosen=box["value"])
        read(app, path)
        page = person.open(path)
        assert taken in page


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        (book([], Sheet2=[], Sheet3=[]), "里面是空的，请核对是不是传错了文件"),
        (book([["说明"], ["本表由支部填写"]]), "没有找到表头（要有：姓名、性别）"),
    ],
)
def test_a_list_of_which_nothing_comes_says_why(visitor, upload, content, sentence):
    assert sentence in visitor("zhou").open(upload(content=content))


def test_an_answer_to_a_preview_that_was_renewed_meanwhile_is_not_taken(visitor, upload):
    path, person = upload(), visitor("zhou")
    page = person.open(f"{path}/columns")
    assert person.submit(page, f"{path}/answers", drawn_from="x").status == 409
    refused = person.submit(page, f"{path}/answers", column_5="name")
    assert (refused.status, "都选了“姓名”" in refused) == (422, True)
    assert "导入 2 人" in person.open(path)
    person.post(f"{path}/compare", status=303)
    assert "已经办理过" in person.submit(page, f"{path}/answers", status=422)


def test_lists_that_wait_stay_in_sight_unless_they_were_replaced(upload, visitor):
    def stands():
        return [re.findall(r">(\w+)\.xlsx<", part) for part in visitor("lin").open("/imports").html.split("<details>")]

    for name, who in (("东一", HE), ("东二", LU)):
        upload(content=book([HEAD, who], sheet="东二"), name=f"{name}.xlsx")
    assert stands() == [["东二", "东一"]], "other rosters of the same kind"
    upload(content=book([HEAD, HE, LU], sheet="东二"), name="东一.xlsx")
    assert stands() == [["东一", "东二"], ["东一"]], "the mended file has the same name"
    whole = book([HEAD, HE])
    upload(content=whole[:-400] + whole[-400:].replace(b"xl/worksheets", b"xl/workshoots"), name="坏.xlsx")
    assert stands() == [["东一", "东二"], ["坏", "东一"]]
    post_file(visitor("zhou"), "members", book([HEAD, LU], sheet="东二"), "东二.xlsx")
    assert stands() == [["东二", "东一", "东二"], ["坏", "东一"]], "a colleague's list replaces none"
    upload("units", name="东一.xlsx")
    visitor("lin").post(f"{upload(name='东二.xlsx')}/discard")
    assert stands()[1] == ["东二", "坏", "东一"], "nor does another kind, or a discarded one"
    visitor("lin").post("/imports/batches/2/confirm")
    upload(name="东二.xlsx")
    assert stands()[1] == ["东二", "坏", "东一"], "an imported one stays"


def test_an_answer_is_changed_by_asking_the_question_again(app, visitor, upload):
    content = Path(__file__).with_name("lists").joinpath("remarks-in-names.xlsx").read_bytes()
    path, question, person = upload(content=content, day="2026-1-1"), "划掉的行要读入吗？", visitor("zhou")
    for said, expected in (
        ({"unit_0": "不读入"}, "导入 4 人"),
        ({"again_0": "y"}, question),
        ({"unit_0": "读入"}, "导入 5 人"),
    ):
        page = person.open(path)
        person.submit(page, f"{path}/answers", status=303, **said)
        read(app, path)
        page = person.open(path)
        assert (expected in page, 'name="unit_0"' in page.html) == (True, expected == question), said


def test_a_batch_leads_on_to_what_came_of_it(app, visitor):
    person, year = visitor("lin"), today().year - 1
    for kind, rows, title in [
        ("projects", [["项目名称", "责任单位"], ["东头停车场", "樵东村"]], "看重点项目清单"),
        ("days", [["日期", "类型", "节日"], [f"{year}-12-30", "班", "元旦调休"]], "看节假日安排"),
        ("places", [["阵地名称", "类别", "所属单位"], ["东二服务站", "党群服务站", "东二"]], "看阵地和站点"),
        ("star_history", [["站点名称", "星级"], ["东二服务站", "三星"]], "看往年星级"),
        ("lecturers", [["姓名", "单位", "课题"], ["陆阿金", "东二", "家风"]], "看讲师团"),
        ("lessons", [["课题", "主讲", "视频网址"], ["家风", "陆阿金", "https://example.cn/1"]], "看党史大课堂"),
    ]:
        path = post_file(person, kind, book([[f"{year}年"], *rows], sheet="表")).headers["Location"]
        read(app, path)
        person.submit(person.open(path), f"{path}/confirm", status=303)
        page = person.open(path)
        steps = page.html.split('<ul class="jobs in-row">')[1].split("</ul>")[0]
        assert title in steps, kind
        for link in re.findall('href="(.*?)"', steps):
            person.open(link)


def test_all_drafts_of_a_plan_are_published_together(app, visitor):
    person = visitor("lin")
    year = today().year + 1
    rows = [["标题", "日期"], ["植树", "3月12日"], ["读书会", f"{year}年4月"]]
    path = post_file(person, "events", book(rows)).headers["Location"]
    read(app, path)
    person.submit(person.open(f"{path}/columns"), f"{path}/answers", status=303)  # which does not ask for the year
    read(app, path)
    page = person.open(path)
    likely = importers()["events"].likely_year(today())
    assert page.form(f"{path}/answers")["fields"]["unit_0"] == str(likely), "in autumn it is next year's plan"
    person.submit(page, f"{path}/answers", status=303, unit_0=str(year))
    read(app, path)
    person.submit(person.open(path), f"{path}/confirm", status=303)
    page = person.open(path)
    assert "去发布这 2 项草稿" in page
    assert "1 项的日子还没有定" in page
    drafts = person.open(f"/calendar/manage?batch={path.rsplit('/', 1)[1]}")
    assert ("植树" in drafts, "读书会" in drafts) == (True, True)
    with app.app_context():
        reading = db.session.scalars(select(Event.id).where(Event.title == "读书会")).one()
    assert "具体日子还没有定" in person.open(f"/calendar/events/{reading}")
    assert [box for box in drafts.document.all("input") if box.get("name") == "chosen" and "checked" not in box] == []


def test_units_lead_back_to_the_list_that_lacked_them(app, upload, visitor):
    upload("members", name="旧.xlsx")
    upload("members", book([HEAD, HE], sheet="东九"), name="新.xlsx")  # replaced by the next
    done = upload(content=book([[*HEAD, "支部"], [*LU, "东二"], [*HE, "东九"]]))
    visitor("lin").post(f"{done}/confirm", status=303)
    upload("units", book([KINDS["units"][1][0], ["南一", "经济社", "樵南"]]), name="单位.xlsx")
    person, roster = visitor("lin"), upload("members", book([HEAD, HE], sheet="东九"), name="新.xlsx")
    upload("posts", name="职务.xlsx")
    read(app, post_file(visitor("zhou"), "members", book([HEAD, LU], sheet="东九"), "别人的.xlsx").headers["Location"])
    assert "就回到这份名单" in person.open(roster)
    units = upload("units")
    person.submit(person.open(units), f"{units}/confirm", status=303)
    read(app, roster)
    assert re.findall(r"接着导入(.*?)\.xlsx", person.open(units).html) == ["新"]
    assert "1 人都读好了" in person.open(roster)


def test_each_sheet_shows_its_own_columns_and_only_few_new_rows_are_open(upload, visitor):
    people = [[f"陆{chr(0x4E00 + number)}", *HE[1:]] for number in range(16)]
    for count, is_open in ((15, True), (16, False)):
        path = upload(content=book([HEAD, *people[:count]], "东二", 说明=[["请如实填写"]]))
        assert ("<details open" in visitor("lin").open(path).html) is is_open
    assert "请如实填写" not in visitor("lin").open(f"{path}/columns")


def test_a_layout_that_is_not_read_leads_to_another_file_or_the_template(upload, visitor):
    path = upload("members", book([*zip(HEAD, HE, LU, strict=True)], "东二"))
    page = visitor("lin").open(path)
    assert "<h1>像是一张卡片，或者一列写一个</h1>" in page.html
    assert 'href="/imports/members/template"' in page.html
    assert [form["action"] for form in page.document.forms if path in form["action"]] == [f"{path}/discard"]


def test_a_value_for_all_rows_is_checked_in_its_field(upload, visitor):
    path, person = upload("posts", book([["单位", "姓名", "职务"], ["东二", "谭永福", "书记"]])), visitor("lin")
    assert 'id="unit_0-error"' in person.submit(person.open(path), f"{path}/answers", status=422, unit_0="去年").html
