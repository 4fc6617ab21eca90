"""The form behind a station's code and the receipt, as somebody with an old phone meets them; and bad input there."""

import io
import re

import pytest
from PIL import Image
from sqlalchemy import func, select, update

from tests.matters.telling import accepted, account, ago, begun, done, edit, enter, load, reported, unit
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.matters.models import Matter, MatterOrigin, Report
from xiqiao.matters.settings import PUBLIC_FORM
from xiqiao.matters.stations import station_code
from xiqiao.matters.step_acts import add_note
from xiqiao.resources.models import Place
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.models import RuleRow


def switch(is_on):
    lin = account("lin")
    seen = db.session.scalar(select(func.max(RuleRow.id))) or 0
    change_rule(PUBLIC_FORM, is_on, today(), source="镇办会议", reason="试运行", drawn_from=seen, by=lin, at=now())


def code_of(name="东一经济社党群服务站"):
    return station_code(db.session.scalars(select(Place).where(Place.name == name)).one())


@pytest.fixture
def station(in_db):
    """The address on the wall of 东一, with the form open to the net."""
    in_db(lambda: switch(True))
    return f"/s/{in_db(code_of)}"


def photograph():
    stored = io.BytesIO()
    Image.new("RGB", (1600, 1200), "orange").save(stored, "JPEG")
    return stored.getvalue()


def test_it_is_there_only_while_the_office_has_opened_it_and_the_place_is_in_use(visitor, in_db):
    path = f"/s/{in_db(code_of)}"
    visitor().open(path, status=404)
    in_db(lambda: switch(True))
    page = visitor().open(path)
    assert "东一经济社党群服务站" in page
    assert page.html.index("12388") < page.html.index("什么事")
    assert "登录" not in page
    codes = visitor("feng").open("/matters/stations")
    assert ("东一经济社" in codes, "东二经济社" in codes) == (True, False)
    for other in (in_db(lambda: code_of("西樵镇委党校")), "999-0"):
        visitor().open(f"/s/{other}", status=404)
    in_db(lambda: switch(False))
    visitor().open(path, status=404)
    in_db(lambda: switch(True))
    closed = {"closed_on": ago(1), "closing_reason": "危房"}
    in_db(lambda: db.session.execute(update(Place).values(**closed)).rowcount)
    visitor().open(path, status=404)


def test_a_villager_reports_reads_the_answer_and_is_not_satisfied(visitor, in_db, station):
    villager, wen = visitor(), visitor("wen")
    sent = villager.fill_in(station, text="村口路灯不亮", place="牌坊", phone="138 0000 9999")
    receipt = villager.open(sent.location)
    assert "樵东村，待受理" in receipt
    assert in_db(lambda: db.session.get(Report, 1).phone) == "13800009999"
    enter(wen, 1)
    assert "牌坊的路灯" in villager.open(station)
    enter(wen, 1, text="灯泡换了。")
    receipt = villager.open(sent.location)
    assert "灯泡换了。" in receipt
    assert "温家兴" not in receipt
    rating = f"{sent.location}/rating"
    assert "请写明哪里不满意" in villager.submit(receipt, rating, status=422, satisfaction="dissatisfied")
    villager.submit(receipt, rating, status=303, satisfaction="dissatisfied", text="第二晚又不亮")
    assert "待答复" in villager.open(sent.location)
    assert "第二晚又不亮" in wen.open("/matters/1")
    enter(wen, 1, text="整盏灯换了。")
    villager.fill_in(sent.location, rating, satisfaction="satisfied")
    assert "已办结" in villager.open(sent.location)


def test_neighbours_read_what_is_in_hand_at_this_station_in_the_line_for_everybody(visitor, in_db, station):
    def tell():
        def told(at, title="", **more):
            place = db.session.scalars(select(Place).where(Place.name == f"{at}经济社党群服务站")).one()
            matter = reported(text="黄婶家门口", at=at, origin_id=place.id, **more)
            return accepted(matter, by="lin", title=title) if title else matter

        told("东一", "最早的")
        for title in ("路灯", "井盖", "水沟"):
            told("东一", f"村口的{title}")
        add_note(unread := told("东一"), "去看过", edit(unread))
        told("东一", "村口的账目", is_direct=True)
        told("东二", "东二的桥")
        done(told("东一", "修好的公厕"))

    in_db(tell)
    page = visitor().open(station).html
    assert [title in page for title in ("村口的路灯", "村口的井盖", "村口的水沟")] == [True] * 3
    assert "不是同一处的，请照样报" in page
    for hidden in ("最早的", "黄婶", "账目", "东二的桥", "公厕", "东一，"):
        assert hidden not in page, hidden


def test_a_photograph_comes_along_and_is_for_those_who_read_the_matter(visitor, in_db, station):
    villager = visitor()
    assert "没有收下" in villager.fill_in(station, status=422, text="井盖松了", photo=(io.BytesIO(b"MZ"), "坏.jpg"))
    photo = (io.BytesIO(photograph()), "井盖.jpg")
    sent = villager.fill_in(station, text="井盖松了", photo=photo)
    assert "已收到，谢谢您。照片 1 张。" in villager.open(sent.location)
    code = in_db(lambda: load(1).files[0].code)
    assert visitor("wen").client.get(f"/matters/1/files/{code}?small=1").mimetype == "image/jpeg"
    visitor("jie").open(f"/matters/1/files/{code}", status=404)


def test_programs_fall_into_the_trap_and_a_station_takes_so_many_a_day(visitor, in_db, station, monkeypatch):
    """After a storm a whole village reports from the one address of its mobile network."""
    monkeypatch.setattr("xiqiao.matters.reports.REPORTS_A_DAY", 3)
    villager = visitor()
    page = villager.open(station)
    villager.submit(page, station, status=422, text="买药请点这里", website="http://example.com")
    assert not in_db(lambda: db.session.query(Matter).count())
    visitor("hebo").fill_in("/matters/new", text="井盖松了")  # does not count
    for number in range(3):
        villager.submit(page, station, status=303, text=f"第 {number} 盏路灯不亮")
    held = villager.submit(page, station, status=422, text="还有一盏")
    assert "请明天再提交" in held
    assert "还有一盏" in held


def test_a_guessed_receipt_or_station_is_not_found(visitor, in_db, station, matter):
    code = in_db(lambda: load(matter).report.receipt)
    key, proof = code.split("-")
    in_db(begun)  # has no receipt
    stranger = visitor()
    stranger.open(f"/m/{code}")
    for wrong in (f"{int(key) + 1}-{proof}", f"{key}-{'0' * 30}", key, "2026-1", "x", f"{'9' * 30}-{proof}"):
        stranger.open(f"/m/{wrong}", status=404)
        assert stranger.post(f"/m/{wrong}/rating", satisfaction="satisfied").status == 404
    stranger.open(re.sub(r"\d+-", "1-", station), status=404)


def test_two_who_say_the_same_are_joined_and_both_read_the_answer(visitor, in_db, station):
    villager = visitor()
    receipts = [
        villager.fill_in(station, text=text).location for text in ("村口第二盏路灯不亮", "村口路灯不亮，看不见路")
    ]
    wen = visitor("wen")
    page = wen.open("/matters/2")
    assert "可能说的是同一件事" in page
    assert "村口第二盏路灯不亮（在办" in page, "nobody has called it anything yet"
    wen.fill_in("/matters/2/joining", into="1")
    enter(wen, 1)
    enter(wen, 1, text="灯泡换了。")
    assert all("灯泡换了。" in villager.open(receipt) for receipt in receipts)

    second = receipts[1]
    satisfied = {"satisfaction": "satisfied"}
    villager.fill_in(second, f"{second}/rating", **satisfied)
    told = villager.open(second)
    assert "已答复" in told
    assert "提交评价" not in told
    assert villager.post(f"{second}/rating", **satisfied).status == 422
    assert in_db(lambda: load(1).stage) == "回访", "who reported it first is still asked"


def test_who_reads_that_nothing_will_be_done_can_object_once_and_the_office_decides(visitor, in_db, matter):
    address, villager, wen, lin = f"/matters/{matter}/closing", visitor(), visitor("wen"), visitor("lin")
    receipt = f"/m/{in_db(lambda: load(matter).report.receipt)}"
    old = villager.open(receipt)
    wen.fill_in(address, text="不办了")
    assert "没有办理" in villager.open(receipt)
    assert "请写明" in villager.post(f"{receipt}/rating", satisfaction="satisfied", text="谢谢"), "of an old page"
    assert "rating" not in old.html
    villager.fill_in(receipt, f"{receipt}/rating", objection="老人晚上摔过跤")
    assert "待受理" in villager.open(receipt)
    page = wen.open(f"/matters/{matter}")
    assert "老人晚上摔过跤" in page
    assert "不再办理的，由党建办定" in page
    assert address not in page.html
    assert "由党建办定" in wen.post(address, status=403, text="不办了")
    assert "老人晚上摔过跤" not in visitor("chen").open(f"/matters/{matter}"), "their words are for the holder"
    lin.fill_in(address, text="归供电所管，已经转告")
    told = villager.open(receipt)
    assert "归供电所管" in told
    assert f"{receipt}/rating" not in told.html


def test_on_the_open_net_it_works_without_the_house(app, visitor, in_db, station):
    app.config["OUTWARD"] = True
    villager = visitor()
    sent = villager.fill_in(station, text="井盖松了", is_direct="y")
    assert "西樵镇，待受理" in villager.open(sent.location)
    villager.open("/matters/1", status=404)
    assert in_db(lambda: load(1).origin) is MatterOrigin.STATION


def test_a_rating_does_not_count_for_an_answer_that_was_given_since(visitor, in_db, matter):
    in_db(lambda: done(accepted(load(matter))).id)
    receipt, villager, wen = f"/m/{in_db(lambda: load(matter).report.receipt)}", visitor(), visitor("wen")
    old = villager.open(receipt)
    wen.fill_in(f"/matters/{matter}/taking-back", text="写错了")
    enter(wen, matter, text="办不了。")
    refused = villager.submit(old, f"{receipt}/rating", status=422, satisfaction="dissatisfied", text="还是不亮")
    assert "办不了。" in refused
    villager.submit(refused, f"{receipt}/rating", status=303, satisfaction="dissatisfied")


def test_only_who_may_see_the_files_of_a_report_changes_them(visitor, in_db, matter):
    in_db(lambda: accepted(load(matter), unit("东一")).id)
    assert "添加或去掉附件" in visitor("feng").open(f"/matters/{matter}")
    wen = visitor("wen")
    assert "添加或去掉附件" not in wen.open(f"/matters/{matter}")
    wen.post(f"/matters/{matter}/files/1/removal", status=403)
