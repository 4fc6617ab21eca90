"""Photographs from a phone appear on the recorder's screen."""

import re
from io import BytesIO

from PIL import Image
from playwright.sync_api import expect

from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph
from tests.journeys.quick_taps import choose, opened, questions
from tests.meetings.ready import ready


def test_photographs_uploaded_from_a_phone_appear_on_the_desktop_page(walker, house):
    with house.app.app_context():
        record = ready("东一").id
    feng = walker("feng").open(f"/meetings/{record}/files")
    feng.press("生成二维码")
    expect(feng.page.get_by_alt_text("手机上传页面的二维码")).to_be_visible()
    url = re.search(r"/u/[\w-]+", feng.page.locator("#phone .digest").inner_text())
    assert url
    feng.step("code")
    phone = walker(size=PHONE, has_touch=True).open(url[0])
    phone.arrives("拍照上传")
    phone.step("phone")
    for numbers in ((1, 2), (3,)):
        phone.page.locator("#photo").set_input_files([noisy_photograph(number, (200, 250)) for number in numbers])
        phone.sees(f"已收到 {numbers[-1]} 张")

    feng.sees("共 3 个附件")  # by itself, without anybody pressing anything
    expect(feng.page.locator("#papers img[alt='']")).to_have_count(3)
    feng.step("arrived")

    phone.press("完成")
    phone.arrives("上传完成")
    expect(feng.page.get_by_role("button", name="生成二维码")).to_be_visible()


def test_long_transparent_screenshot_keeps_its_width_and_gets_a_white_ground(walker, house):
    screenshot, content = Image.new("LA", (600, 12000)), BytesIO()
    screenshot.paste((0, 255), (0, 0, 600, 100))
    screenshot.convert("RGBA").quantize(2).save(content, "PNG", compress_level=0)  # large enough to be scaled
    feng = opened(walker, house, questions)
    choose(feng, "#photo", {"name": "长图.png", "mimeType": "image/png", "buffer": content.getvalue()})
    feng.sees("已添加 1 张")
    stored = Image.open(BytesIO(feng.page.request.get("/meetings/1/files/1").body()))
    assert (stored.format, stored.size) == ("JPEG", (536, 10733))
    assert [stored.getpixel((9, y)) for y in (9, 900)] == [(0, 0, 0), (255, 255, 255)]
