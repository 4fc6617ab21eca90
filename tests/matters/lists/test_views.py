"""The list of matters, and the forms by which one begins."""

import io
import re
from operator import attrgetter

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from tests.matters.telling import LINE, accepted, answered, begun, done, load, rated, rejected, reported, unfolded
from tests.meetings.helpers import task_given
from tests.support.cast import account, unit
from tests.support.days import ago
from tests.support.helpers import cases
from tests.support.log import logged_facts
from tests.support.visitor import links_on
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.models import NO_LIMIT, MatterOrigin, Track
from xiqiao.members.models import Visit

BRANCH, VILLAGE = "中共西樵镇樵东村东一经济社支部委员会", "中共西樵镇樵东村总支部委员会"


def test_matter_list_applies_each_filter(visitor, in_db, matter):
    in_db(lambda: setattr(load(matter), "due_on", today()))
    wen = visitor("wen")
    fitting = (
        f"unit=东一 holder=樵东村 track=small lamp=soon mine=y words=微实事+{today().year}-1 words=祠堂 lamp=nonsense"
    )
    others = (
        "unit=樵西 holder=东一 track=village lamp=late lamp=on_time state=done theme=环境 words=%25%27%22-- number=99"
    )
    queries = f"{fitting} {others}".split()
    assert [
        query for query in queries if f'href="/matters/{matter}"' in wen.open(f"/matters?{query}")
    ] == fitting.split()
    assert f'href="/matters/{matter}"' not in visitor("feng").open("/matters?mine=y")
    with in_db:
        accepted(load(matter)).due_on = ago(1)
    assert LINE in wen.open("/matters?theme=环境")
    assert ['"/matters/1"' in wen.open(f"/matters?lamp={lamp}") for lamp in ("late", "soon")] == [True, False]


def test_matter_list_shows_open_matters_newest_first_and_links_two_monthly_sheets(visitor, in_db, matter):
    in_db(lambda: (rated(answered()), reported()))
    page = visitor("wen").open("/matters").html
    assert re.findall(r'href="/matters/(\d+)"', page) == ["3", "1"]
    assert re.findall(r"/done/3/\d+/(\d+)", page) == [str(today().month), str(ago(today().day).month)]


def test_list_shows_the_text_of_a_new_report_only_to_its_holder(visitor, matter):
    assert ">村口第二盏路灯不亮，晚…</a>" in visitor("wen").open("/matters")
    assert ">东一，" in visitor("ji").open("/matters")


def test_exported_matter_list_is_sorted_by_nearest_deadline(visitor, in_db, matter):
    in_db(lambda: (rejected(answered()), rated(done(rejected(answered()))), begun(Track.FUNDED, listed_as="")))
    wen = visitor("wen")
    assert wen.open("/matters?state=all").html.count(">不满意<") == 1
    page = wen.open("/matters?state=all&lamp=on_time")
    assert [f'"/matters/{key}"' in page for key in (1, 2, 3, 4)] == [True, True, False, False], "1 was filed today"
    book = load_workbook(io.BytesIO(wen.client.get("/matters/list.xlsx?state=all&track=small").data))
    rows = list(book.active.values)[2:-2]
    begun_on, due_on = str(today()), str(in_db(lambda: load(2).due_on))
    assert rows[1][:4] + rows[1][7:11] == (
        f"{today().year}-2",
        "微实事",
        LINE,
        "环境",
        begun_on,
        due_on,
        "按期",
        begun_on,
    )
    assert rows[2][7:9] == (None, None), "it is over"
    assert in_db(lambda: logged_facts("access.matters_exported")) == [("温家兴", 3, "情况=全部、种类=微实事")]
    assert [(*row[4:7], row[9], bool(row[11])) for row in rows] == [
        (BRANCH, VILLAGE, "受理", "按期", False),
        (BRANCH, VILLAGE, "答复", "按期", False),
        (BRANCH, VILLAGE, None, "已办结", True),
    ]


def test_second_reporter_joins_an_open_report_and_receives_its_answer(visitor, in_db, matter):
    """算我一个 is one press; forms of earlier pages send the words of the second reporter along."""
    hebo, mai = visitor("hebo"), visitor("mai")
    assert "这几件已经在办" not in hebo.open("/matters/new")
    in_db(lambda: accepted(load(matter)))
    receipt = hebo.fill_in("/matters/new", f"/matters/new?same_as={matter}").location
    mai.fill_in("/matters/new", text="路灯不亮", is_another="y", same_as=matter)
    in_db(lambda: done(load(matter)))
    assert receipt in hebo.open("/")
    assert "换好了。" in hebo.open(receipt)
    hebo.fill_in(receipt, satisfaction="fairly")
    assert "评价：基本满意" in hebo.open(receipt).words
    assert "已答复：" not in hebo.open("/")
    mai.fill_in("/matters/new", text="水沟堵了", same_as=matter)  # its answer was written to others
    mai.fill_in("/matters/new", text="桥坏了", same_as=in_db(lambda: accepted(reported(at="西一")).id))
    page = mai.open("/matters").html
    assert page.index("水沟堵了") < page.index("路灯不亮"), "one's own, the newest first"
    with in_db:
        assert [load(key).joined_to_id for key in (2, 3, 4, 6)] == [matter, matter, None, None]
        assert (load(2).report.name, load(2).report.phone) == ("何炳坤", account("hebo").phone)
        assert (load(4).unit.short_name, load(4).origin) == ("东一", MatterOrigin.ACCOUNT)


def test_invalid_report_form_keeps_the_callers_name_visible(visitor, in_db):
    feng = visitor("feng")
    refused = feng.fill_in("/matters/new", status=422, text="井盖松了", name="佘赛花", phone="139888877771")
    assert "手机号有 11 位，这里是 12 位。" in refused
    assert "佘赛花" in unfolded(feng.submit(refused, "/matters/new", status=422, text="", phone=""))
    feng.submit(refused, "/matters/new", status=303, phone="13988887777.0")
    assert in_db(lambda: load(1).origin) == MatterOrigin.CALL


def test_only_the_holder_of_a_matter_can_see_the_name_of_the_caller(visitor):
    feng = visitor("feng")
    url = feng.fill_in("/matters/new", text="井盖松了", name="佘赛花", phone="13988887777").location
    page = feng.open(url)
    assert "来电来访" in page, "another person's name marks a call"
    assert "佘赛花" not in page
    assert "看反映人和电话" not in page  # the village holds it now
    assert "佘赛花" in visitor("wen").post(f"{url}/reporter")


def test_receipt_is_not_shown_to_staff_who_report_on_behalf_of_a_caller(visitor):
    feng = visitor("feng")
    for reporter, fields, has_receipt in (
        (feng, {"is_for_caller": "y", "is_direct": "y"}, False),
        (feng, {"name": "冯月好", "is_direct": "y"}, True),
        (visitor("chen"), {}, True),
    ):
        location = reporter.fill_in("/matters/new", text="没有凳子", **fields).location
        assert location.startswith(("/matters/mine/", "/m/")) is has_receipt


def test_clerk_of_a_branch_without_groups_can_enter_a_report_for_a_caller(visitor, in_db, monkeypatch):
    monkeypatch.setattr("xiqiao.matters.own_units.units_to_record_for", lambda _: [unit("东一")])
    visitor("feng").fill_in("/matters/new", text="井盖松了", name="佘赛花")
    assert in_db(lambda: (load(1).origin, load(1).report.phone)) == (MatterOrigin.CALL, "")


def test_task_can_be_turned_into_a_matter_only_once(visitor, in_db):
    task = in_db(lambda: task_given("东一").id)
    feng = visitor("feng")
    url = f"/tasks/{task}/matter"
    assert f'href="{url}"' in feng.open(f"/tasks/{task}")
    visitor("ji").open(url, status=403)
    page = feng.open(url)
    assert "樵东村和党建办看得到" in page
    assert page.form(url)["fields"]["text"], "an ordinary task is known to those who read the matter"
    sent = feng.submit(page, url, status=303, place="村口")
    assert "会议任务" in feng.open(sent.location)
    assert in_db(lambda: (load(1).place, load(1).origin_id, load(1).report.name)) == ("村口", task, "冯月好")
    in_db(lambda: (accepted(load(1)), accepted(reported(), title="别的事")))
    assert LINE in feng.open(f"/tasks/{task}"), "what it became, by its present name"
    assert "把路量好" in feng.open("/tasks"), "it stays open, since the matter may be dropped"
    assert "这项任务已经转为事项。" in feng.post(url, status=409)
    personal = in_db(lambda: task_given("东一", kinds=("life_meeting",), problem="酗酒误事").id)
    proposed = feng.open(f"/tasks/{personal}/matter").form(f"/tasks/{personal}/matter")["fields"]["text"]
    assert proposed == "", "what came of criticism is proposed to nobody who has not read it"
    feng.fill_in(f"/tasks/{personal}/matter?track=project", f"/tasks/{personal}/matter", title="修桥", text="桥太窄")
    assert in_db(lambda: attrgetter("title", "text", "origin.value", "origin_id", "unit_id")(load(3))) == (
        "修桥",
        "桥太窄",
        "task",
        personal,
        4,
    )


def test_matter_created_from_a_home_visit_does_not_copy_the_visit_note(visitor, in_db):
    with in_db:
        visit = db.session.scalars(select(Visit)).first()
        visit.note, visit.made_on, visit.made_by = "屋后排水沟堵了", visit.planned_for, "冯月好"
        page_of_visit = f"/visits/{visit.id}"
    feng, url = visitor("feng"), f"{page_of_visit}/matter"
    assert f'href="{url}"' in feng.open(page_of_visit)
    page = feng.open(url)
    assert "屋后排水沟堵了" in page, "to be read while one writes"
    assert page.form(url)["fields"]["text"] == ""
    first = feng.submit(page, url, status=303, text="东一祠堂后面的水沟要清").location
    assert "屋后排水沟堵了" not in feng.open(first)
    assert feng.post(url).location == first
    assert f'href="{page_of_visit}"' in feng.open(first)
    assert f'href="{first}"' in feng.open(page_of_visit)


def test_matter_pages_offer_only_the_actions_that_the_user_may_take(visitor, in_db):
    in_db(lambda: (accepted(reported(account=account("hebo"))), accepted(reported(at="东二"), title="东二的桥")))
    for login, path, offered, not_offered in cases("""
        hebo | /matters/new               | 算我一个                 | is_for_caller
        mai  | /matters/new               | 东二的桥                 | 陈大妈
        feng | /matters/new               | /matters/new/cooperative | /matters/new/village
        wen  | /matters/new               | 这几件已经在办           | 算我一个
        lin  | /matters/new/village       | 樵乐社区                 | 东一
        lin  | /matters/new/funded        | 民生微实事               | listed_as
        feng | /matters/new/cooperative   | 社1                      | 村4
        wen  | /matters?track=cooperative | 登记经济社重要事项       | 登记四议两公开
        hebo | /matters                   | 樵东村，待答复           | 有答复了
        feng | /matters/decisions         | 登记经济社重要事项       | 登记重点项目
        lin  | /matters/stations          | 党群服务中心             | 党校
        lin  | /projects/2020             | /projects/2020/12        | /projects/2020/0
        wen  | /projects/2020             | 2021年清单               | 月报
    """):
        page = visitor(login).open(path)
        assert (offered in page, not_offered in page) == (True, False), (login, path)


def test_matter_pages_refuse_unauthorised_users_and_invalid_urls(visitor, matter):
    for login, status, paths in cases("""
        hebo | 403 | /matters/list.xlsx /matters/stations /matters/new/project /projects /projects/2020/list
        jie  | 403 | /matters/done/3/2020/1 /projects/2020/1
        wen  | 404 | /matters/new/small /matters/1/form /matters/done/3/2999/1 /projects/1999
        lin  | 200 | /projects/2000/12
        lin  | 422 | /matters?words=一+二+三+四+五+六+七+八+九+十+百+千+万
    """):
        for path in paths.split():
            visitor(login).open(path, int(status))


@pytest.mark.both_engines
def test_list_and_export_put_old_matters_behind_current_ones(visitor, in_db):
    with in_db:
        for number, due in enumerate((ago(400), ago(31), ago(30), NO_LIMIT, today()), 1):
            accepted(reported(), title=f"路灯{number}").due_on = due
        rated(answered())
    office = visitor("zhou")
    for query, ids, has_note in (
        ("", "35412", True),
        ("state=all", "354126", True),
        ("lamp=late&words=路灯", "312", True),
        ("lamp=old", "12", False),
        ("state=done", "6", False),
        ("unit=樵西", "", False),
        ("number=2", "", False),
    ):
        page = office.open(f"/matters?{query}")
        assert "".join(re.findall(r'href="/matters/(\d+)"', page.html)) == ids, query
        assert re.findall(r"的 (\d+) 件排在后面", page.words) == ["2"] * has_note, query
    page = office.open("/matters?track=small")
    assert "/matters?track=small&lamp=old" in links_on(page)
    export = next(link for link in links_on(page) if ".xlsx" in link)
    sheet = load_workbook(io.BytesIO(office.client.get(export).data)).active
    assert re.findall(r"路灯(\d)", str(list(sheet.values))) == list("35412")
