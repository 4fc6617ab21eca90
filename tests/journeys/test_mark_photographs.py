"""A judge photographs what a mark is about: with the network or without, each picture arrives once, and small."""

from PIL import Image
from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph
from tests.journeys.judging import begin, calm, card, deduct, line, marks_of, prepare, tap
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.models import Photograph
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.store import path_of

SMALL = (200, 250)
NO_PICTURE = {"name": "通知.jpg", "mimeType": "image/jpeg", "buffer": "不是照片".encode()}


def choose(person, title, *pictures):
    card(person, title).locator("input[type=file]").set_input_files(list(pictures))


def arrived(app):
    """Return title of the indicator and longer side of each picture on the server."""
    with app.app_context():
        found = db.session.execute(
            select(Indicator.title, File.digest)
            .join(Photograph, Photograph.indicator_id == Indicator.id)
            .join(File, File.id == Photograph.file_id)
            .order_by(Photograph.id)
        )
        return [(title, max(size_of(path_of(digest)))) for title, digest in found]


def size_of(path):
    with Image.open(path) as picture:
        return picture.size


def test_photographs_taken_offline_are_uploaded_exactly_once_after_reconnecting(walker, house, by_name, round_here):
    begin(house.app)
    gu = walker("gu", size=PHONE).open("/sheets/day")
    gu.press("下载评分表（离线可用）")
    gu.sees("2 站的评分表已下载")
    gu.open("/sheets/day#s1")
    with gu.without_network():
        tap(gu, "公开栏", "−1")
        gu.page.evaluate("() => { xiqiao.pictures.shrunk = () => new Promise(() => {}); }")  # is closed before it ends
        gu.page.evaluate("""() => {
            const put = xiqiao.photographs.put;
            xiqiao.photographs.put = (...all) => new Promise(done => setTimeout(done, 1000)).then(() => put(...all));
        }""")
        choose(gu, "公开栏", noisy_photograph(1, (1700, 700)), noisy_photograph(2, (100, 1700)), NO_PICTURE)
        gu.sees("正在保存照片，先别关这一页")
        gu.sees("通知.jpg：这里只收照片")
        gu.sees_not("正在保存照片")
        line(gu, "待上传 3")
        gu.look("offline")
        gu.page.close()
        gu.page = gu.context.new_page()
        gu.open("/sheets/day#s1")
        line(gu, "待上传 3")
        expect(card(gu, "公开栏").locator("img")).to_have_count(2)
        gu.examine("offline")
        assert arrived(house.app) == []
    line(gu, "已保存")
    calm(gu)
    assert marks_of(house.app) == {"公开栏": "1"}
    assert arrived(house.app) == [("公开栏", 1600), ("公开栏", 1700)]  # a long picture keeps its length
    expect(card(gu, "公开栏").locator("img")).to_have_count(0)
    gu.step("arrived")
    card(gu, "公开栏").get_by_role("link", name="照片 2 张").click()
    gu.arrives("现场照片：公开栏")
    gu.step("page")


def test_mark_is_saved_even_if_the_device_has_no_room_for_its_photograph(gu, house):
    gu.page.evaluate("() => { xiqiao.photographs.put = () => Promise.reject(new Error('full')); }")
    tap(gu, "公开栏", "−1")
    choose(gu, "公开栏", noisy_photograph(1, SMALL), NO_PICTURE)
    gu.sees("IMG_0001.jpg：这台设备存不下照片，分数不受影响")
    gu.sees("通知.jpg：这里只收照片")
    expect(card(gu, "公开栏").get_by_role("link", name="照片")).to_be_visible()
    line(gu, "已保存")
    assert marks_of(house.app) == {"公开栏": "1"}


def test_failed_photograph_upload_does_not_block_submitting_the_sheet(walker, house):
    """A proxy refuses the upload."""
    prepare(house.app, deduct("1", "站点标识", 100, 10, "不规范每处扣 10"))
    gu = walker("gu", size=PHONE).open("/sheets/day#s1")
    gu.context.route("**/photographs/**", lambda route: route.fulfill(status=413, body="too large"))
    tap(gu, "站点标识", "不扣")
    choose(gu, "站点标识", noisy_photograph(1, SMALL))
    gu.press("提交")
    expect(gu.page.locator("[data-outcome]")).to_contain_text("✓ 已提交")
    gu.sees("有 1 张照片没有传上去：1 站点标识")
    gu.look("handed-in")
    gu.follow("站点")
    gu.sees("传了几次都没有传上去")
    gu.step("missed")
    gu.page.get_by_role("button", name="放弃").click()
    line(gu, "已保存")
    calm(gu)
    assert arrived(house.app) == []
