"""阵地, 红色线路 and 讲师团 as people meet them in the browser, with and without scripts."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.calendar.conftest import published
from tests.cast import account, unit
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.organisation.mergers import end_unit
from xiqiao.resources.models import Lecturer, Place, Route, Stop
from xiqiao.resources.search import find_places


@pytest.fixture
def read_row(app):
    """One record, read in a context of its own."""

    def read(model, **wanted):
        with app.app_context():
            return db.session.scalars(select(model).filter_by(**wanted)).one()

    return read


def test_nonsense_in_the_address_is_the_whole_list(visitor):
    mai = visitor("mai")
    for path in ["/places", "/routes", "/lecturers"]:
        for query in (
            "village=999999&kind=nothing&number=-1",
            "village=-99999999999999999999",
            "village=x&state=?&theme=x&audience=x",
            "village=99999999999999999999&number=99999999",
            "words=%00%25_",
        ):
            mai.open(f"{path}?{query}")


def close_on(name, day):
    place = db.session.scalars(select(Place).where(Place.name == name)).one()
    place.closed_on, place.closing_reason = day, "装修"


def test_lists_are_narrowed_by_village_kind_and_words(visitor, in_db):
    mai, closed_today = visitor("mai"), "樵园党建主题园区"
    in_db(lambda: close_on(closed_today, today()))
    assert closed_today not in mai.open("/places?state=closed"), "it is open until tonight"
    for path, expected, not_there in [
        ("/places?words=dongyi", "东一经济社党群服务站", "西一经济社"),
        ("/places?words=xyjjs", "西一经济社党群服务站", "东一经济社"),
        ("/places?village=3", "东一经济社党群服务站", "西一经济社"),
        ("/places?village=4", "东一经济社党群服务站", "东二经济社"),
        ("/places?kind=theme_park", "樵园党建主题园区", "党群服务站</a>"),
        ("/places?state=closed", "樵东村旧粮仓活动室", "听音湖广场"),
        ("/places?state=all", "樵东村旧粮仓活动室", "没有找到"),
        ("/places", "听音湖广场", "樵东村旧粮仓活动室"),
        ("/routes?theme=产业发展", "实干兴镇", "初心如磐"),
        ("/routes?words=听音湖", "初心如磐", "实干兴镇"),
        ("/lecturers?words=hbk", "何炳坤", "林素芬"),
        ("/lecturers?words=党章", "程晓岚", "林素芬"),
        ("/lecturers?audience=网站", "卢映红", "何炳坤"),
        ("/lecturers?village=3", "何炳坤", "卢映红"),
    ]:
        page = mai.open(path)
        assert expected in page, path
        assert not_there not in page, path


def test_a_secretary_enters_a_place_of_the_own_village(visitor, read_row):
    wen = visitor("wen")
    page = wen.open("/places/new")
    unit_ids = {option["value"] for option in page.document.all("option")}
    assert {"3", "4", "5"} <= unit_ids
    assert not {"1", "2", "6", "7"} & unit_ids, "units of others"
    fields = {"name": "东一读书角", "kind": "meeting_room", "unit_id": "4", "phone": "０７５７-8680 0002"}
    texts = {name: name for name in ("address", "directions", "opening_hours", "accessibility", "contact")}
    answer = wen.submit(page, "/places/new", capacity="8", opened_on="2020-1-1", **fields, **texts)
    assert answer.location.endswith("/places?village=4")
    new_place = read_row(Place, name="东一读书角")
    assert (new_place.phone, new_place.access) == ("075786800002", None), "nobody has said how people get in"
    assert (new_place.capacity, new_place.opened_on.year) == (8, 2020)
    assert {name: getattr(new_place, name) for name in texts} == texts


def test_what_cannot_be_a_place_comes_back_with_its_sentence(visitor):
    wen = visitor("wen")
    page = wen.open("/places/new")
    for values, sentence in [
        ({"name": " "}, "请填写名称"),
        ({"unit_id": "6"}, "不是有效的选择"),
        ({"capacity": "0"}, "1 到 100000"),
        ({"phone": "打给村委"}, "只能是数字"),
        ({"opened_on": "哪天"}, "2026-7-1"),
        ({"name": "东一经济社党群服务站", "unit_id": "4"}, "已有叫这个名字的阵地"),
    ]:
        sent = {"name": "新站", "kind": "service_station", "unit_id": "4", **values}
        assert sentence in wen.submit(page, "/places/new", status=422, **sent), values


def test_the_second_of_two_editors_sees_both_versions_in_words(visitor, read_row):
    first, second = visitor("wen"), visitor("lin")
    second_page, first_page = second.open("/places/7/edit"), first.open("/places/7/edit")
    first.submit(first_page, "/places/7/edit", kind="meeting_room", address="榕树南", status=303)
    answer = second.submit(second_page, "/places/7/edit", address="榕树北", status=409)
    assert answer.document.text("title").startswith("错误：")
    assert all(text in answer for text in ("榕树南", "榕树北", "会议室", "党群服务站"))
    assert ">所属单位</a>" not in answer, "what does not differ is not compared"
    second.submit(second_page, "/places/7/edit", version=None, name="改名", status=409)
    second.submit(answer, "/places/7/edit", status=303)
    assert read_row(Place, id=7).address == "榕树北"


def test_a_place_is_closed_in_sight_of_what_counts_on_it_and_reopened(visitor, read_row):
    lin = visitor("lin")
    page = lin.open("/places/3/close")
    assert "经过这里" in page
    lin.submit(page, "/places/3/close", reason="装修", status=303)
    assert "有人在您打开页面之后改过" in lin.submit(page, "/places/3/close", reason="装修").html
    assert "为止，原因：装修" in lin.open("/places/3")
    lin.submit(lin.open("/places/3"), "/places/3/reopen", status=303)
    assert read_row(Place, id=3).closed_on is None


def test_the_history_is_for_those_who_keep_the_place(visitor):
    wen = visitor("wen")
    wen.submit(wen.open("/places/7/edit"), "/places/7/edit", address="榕树南", status=303)
    assert "地址：东一大榕树旁 → 榕树南" in wen.open("/places/7")
    assert "榕树南" not in wen.open("/places/6")
    assert "修改记录" not in visitor("mai").open("/places/7")


def test_a_route_is_entered_with_its_stops_moved_and_printed(visitor, read_row):
    lin = visitor("lin")
    answer = lin.submit(
        lin.open("/routes/new"), "/routes/new", name="新线", theme="改革创新", description="半日", status=303
    )
    key = read_row(Route, name="新线", theme="改革创新", description="半日").id
    assert answer.location.endswith(f"/routes/{key}/stops")
    for name, place in (("甲", "0"), ("", "4"), ("丙", "0")):
        page = lin.open(f"/routes/{key}/stops/new")
        assert page.html.count("外面的人也看得到") == 2, "故事 and 教学内容 are on the page for schools"
        lin.submit(
            page, f"/routes/{key}/stops/new", name=name, place_id=place, next_km="2.5", stay_minutes="30", status=303
        )
    third = read_row(Stop, route_id=key, position=3).id
    answer = lin.submit(lin.open(f"/routes/{key}/stops"), f"/stops/{third}/move", status=303)
    assert answer.location.endswith(f"/routes/{key}/stops#stop-2")
    assert [read_row(Stop, route_id=key, position=at).name for at in (1, 2, 3)] == ["甲", "丙", ""]
    page = lin.open(f"/routes/{key}")
    assert "3 站，至少 1 小时 30 分，路程 5 公里" in page
    assert "第 1、2、3 站还没有教学内容" in page
    assert "还没有教学内容" not in visitor("mai").open(f"/routes/{key}")
    lin.submit(lin.open(f"/stops/{third}/remove"), f"/stops/{third}/remove", status=303)
    assert "2 站" in lin.open(f"/routes/{key}")


def test_what_cannot_be_a_stop_comes_back_with_its_sentence(visitor):
    lin = visitor("lin")
    page = lin.open("/routes/1/stops/new")
    for values, sentence in [
        ({"name": ""}, "请选一处阵地，或者写上这一站的名称"),
        ({"next_km": "很远"}, "不是有效的小数"),
        ({"next_km": "sNaN"}, "不是有效的小数"),
        ({"next_km": "-1"}, "0 到 200"),
        ({"stay_minutes": "601"}, "0 到 600"),
        ({"place_id": "999"}, "不是有效的选择"),
        ({"after": "99"}, "不是有效的选择"),
        ({"story": "长" * 2001}, "最多 2000 个字"),
    ]:
        assert sentence in lin.submit(page, "/routes/1/stops/new", status=422, **{"name": "新站", **values}), values


def test_a_stop_is_edited_and_the_sketch_escapes_what_people_typed(visitor, read_row):
    lin = visitor("lin")
    nasty = "<script>alert(1)</script>&\"'"
    values = {"name": nasty, "story": nasty + "故", "teaching": "教", "notes": "注", "next_minutes": 7}
    lin.submit(lin.open("/stops/1/edit"), "/stops/1/edit", status=303, **values)
    assert {name: getattr(read_row(Stop, id=1), name) for name in values} == values
    page = visitor("mai").open("/routes/1")
    assert "<script>alert" not in page
    html = page.html.split('<ol class="sketch"')[1].split("</ol>")[0]
    assert "&lt;script&gt;" in html
    assert re.findall(r"<b>(\d)</b>", html) == ["1", "2", "3", "4"]


def test_a_route_without_stops_and_one_with_thirty_are_drawn(visitor, read_row, in_db):
    lin = visitor("lin")
    lin.submit(lin.open("/routes/new"), "/routes/new", name="长线", theme="改革创新", status=303)
    key = read_row(Route, name="长线").id
    assert "还没有途经点" in lin.open(f"/routes/{key}")
    page = lin.open(f"/routes/{key}/stops/new")
    stops = [Stop(version=1, route_id=key, position=number, name=f"站{number}") for number in range(1, 30)]
    in_db(lambda: db.session.add_all(stops))
    lin.submit(page, f"/routes/{key}/stops/new", name="第一站", after="0", status=303)
    assert lin.open(f"/routes/{key}").html.split('<ol class="sketch"')[1].split("</ol>")[0].count("<li>") == 30
    assert "最多 30 站" in lin.submit(page, f"/routes/{key}/stops/new", name="多", status=422)


def test_everybody_reads_the_page_of_a_lecturer_who_is_a_member(visitor, in_db):
    """Who may see the member's own page is asked of the member's branch."""
    tied = select(Lecturer.id).where(Lecturer.member_id.is_not(None))
    key = in_db(lambda: db.session.scalars(tied).first())
    for login in ["lin", "feng", "jie", "gu", "mai"]:
        page = visitor(login).open(f"/lecturers/{key}")
        assert ("党员名册里的资料" in page) == (login in ("lin", "feng")), login


def test_a_lecturer_is_entered_changed_and_tied(visitor, read_row):
    lin = visitor("lin")
    page = lin.open("/lecturers/new")
    answer = lin.submit(
        page,
        "/lecturers/new",
        name="谭永福",
        unit_id="5",
        introduction="老书记",
        topics=" 一 \r\n\r\n二\n一",
        audiences=["企业", "校园"],
        phone="139 0000 0001",
        status=303,
    )
    key = read_row(Lecturer, name="谭永福", unit_id=5, introduction="老书记").id
    assert answer.location.endswith(f"/lecturers/{key}")
    page = lin.open(f"/lecturers/{key}")
    assert all(text in page for text in ("一\n二", "企业、校园", "13900000001"))
    assert lin.open(f"/lecturers/{key}/edit").form(f"/lecturers/{key}/edit")["fields"]["topics"] == "一\n二"
    page = lin.open(f"/lecturers/{key}/edit")
    (member,) = {field["value"] for field in page.document.all("input") if field["name"] == "member_id"} - {"0"}
    lin.submit(page, f"/lecturers/{key}/edit", member_id=member, status=303)
    edit = f"/lecturers/{key}/edit"
    lin.submit(lin.open(edit), edit, name="苏雪梅", status=303)  # the name of another member
    assert str(read_row(Lecturer, id=key).member_id) == member
    lin.submit(lin.open(edit), edit, name="谭老师", status=303)
    lin.submit(lin.open(edit), edit, member_id="0", status=303)
    assert read_row(Lecturer, id=key).member_id is None


def test_what_cannot_be_a_lecturer_comes_back_with_its_sentence(visitor):
    lin = visitor("lin")
    page = lin.open("/lecturers/new")
    for values, sentence in [
        ({"name": ""}, "请填写姓名"),
        ({"topics": "字" * 61}, "第 1 行最多 60 个字"),
        ({"topics": "\n".join(map(str, range(21)))}, "最多 20 行"),
        ({"audiences": ["月球"]}, "不在名单里的选项"),
        ({"name": "何炳坤", "unit_id": "4"}, "请在名称后注明"),
    ]:
        assert sentence in lin.submit(
            page, "/lecturers/new", status=422, **{"name": "新讲师", "unit_id": "4", **values}
        ), values


def test_the_phone_is_whole_for_those_who_book_and_masked_for_others(visitor):
    assert "13800001022" in visitor("feng").open("/lecturers/5")
    masked = visitor("mai").open("/lecturers/5")
    assert "138****1022" in masked
    assert "13800001022" not in masked
    assert "13800001014" in visitor("hebo").open("/lecturers/1"), "their own"


def test_a_place_and_a_lecturer_say_when_they_are_taken(visitor, in_db):
    def plan():
        place, lecturer = db.session.scalars(select(Place)).first(), db.session.scalars(select(Lecturer)).first()
        published("西一", title="老党员讲传统", place=place, lecturer=lecturer)
        return place.id, lecturer.id

    place, lecturer = in_db(plan)
    for path in (f"/places/{place}", f"/lecturers/{lecturer}"):
        assert "老党员讲传统" in visitor("hebo").open(path)


def test_a_school_reads_a_route_by_its_address_without_notes_and_phones(visitor, read_row, in_db):
    def tell():
        stop = db.session.scalars(select(Stop).where(Stop.route_id == 1)).first()
        stop.notes, stop.story = "提前三天找冯月好", "一九三八年的故事，问 13800001012"

    in_db(tell)
    page = visitor("zhou").open("/routes/1")
    address = re.search(r'id="route-url">http://[^/]+(/r/[^<]+)<', page.html)[1]
    page = visitor().open(address)
    assert read_row(Route, id=1).name in page
    assert "一九三八年的故事" in page
    for hidden in ("冯月好", "13800001012", "/places/", "登录"):
        assert hidden not in page.html.partition("<main")[2], hidden
    assert "route-url" not in visitor("mai").open("/routes/1").html
    assert visitor().client.get(address.replace("/r/1-", "/r/2-")).status_code == 404

    def close():
        route = db.session.get(Route, 1)
        route.closed_on, route.closing_reason = today() - timedelta(days=1), "改线"

    in_db(close)
    assert visitor().client.get(address).status_code == 404
    visitor("zhou").fill_in("/routes/1", "/routes/1/reopen")
    visitor().open(address)


def test_the_former_page_of_all_lists_leads_to_the_places_or_searches_them_all(visitor):
    hebo = visitor("hebo")
    assert hebo.open("/resources", status=303).location == "/places"
    assert hebo.open("/resources?words=东一", status=303).location.startswith("/find?words=")


def test_the_search_finds_places_in_use_and_the_shortest_name_first(app):
    with app.test_request_context():
        assert next(find_places(None, ["樵"])).title == "西樵镇委党校"
        assert not list(find_places(None, ["旧粮仓"]))


def test_a_closed_place_a_former_theme_and_an_ended_unit_stay_when_editing(visitor, in_db, read_row):
    place = read_row(Place, id=read_row(Stop, id=1).place_id)
    in_db(lambda: close_on(place.name, today() - timedelta(days=1)))
    in_db(lambda: setattr(db.session.get(Route, 1), "theme", "旧主题"))
    in_db(lambda: end_unit(unit("东一"), unit("东二"), on=today(), basis="批复", by=account("lin")))
    in_db(lambda: setattr(db.session.get(Lecturer, 1), "unit_id", 4))
    lin = visitor("lin")
    for path in ("/stops/1/edit", "/routes/1/edit", "/lecturers/1/edit"):
        lin.submit(lin.open(path), path, status=303)
    assert (read_row(Stop, id=1).place_id, read_row(Route, id=1).theme) == (place.id, "旧主题")
