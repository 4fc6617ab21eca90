"""A party day in the browser, from the notice to the attendance and the photographs in the record."""

import pytest
from playwright.sync_api import expect

from tests.calendar.answers import answer, excuse
from tests.calendar.helpers import bring_home, loaded, publish_topic, published
from tests.files.samples import photograph
from tests.journeys.browser_user import DESKTOP, PHONE
from tests.members.people import enrol
from tests.support.cast import unit
from tests.support.days import ago, soon
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.db import db


def test_arrivals_at_an_event_are_copied_to_the_attendance_of_its_meeting_record(walker, house):
    with house.app.app_context():
        bring_home()
        coming, past = (published("东一", day, title="主题党日", wants_reply=True).id for day in (soon(9), ago(1)))
        for letter in "一二三四五六七八九十甲乙丙丁戊己庚辛壬癸"[: 30 - len(expected_people(loaded(past)))]:
            enrol(f"陈家{letter}", short=unit("东一").short_name)
        db.session.commit()
        names = [member.name for member in expected_people(loaded(past))]
    chain = "\n".join(f"{number}. {name}{' 请假' * (number > 27)}" for number, name in enumerate(names, 1))
    feng = walker("feng", size="360x740").open(f"/calendar/events/{past}/replies")
    feng.page.get_by_label("全选").check()
    feng.sees("已选 30 项")
    assert feng.page.locator(".action-bar .buttons").evaluate("bar => bar.scrollWidth - bar.clientWidth") == 0
    feng.open(f"/calendar/events/{coming}")
    with feng.page.expect_navigation():
        feng.press("大字", within="footer")
    feng.step("notice")
    feng.press("复制通知")
    feng.sees("已复制")
    feng.open(f"/calendar/events/{past}/replies").page.locator("summary", has_text="粘贴接龙").click()
    feng.field("粘贴接龙").fill(chain.replace("2. ", "2. 一组 ", 1))
    feng.press("核对接龙")
    feng.arrives("核对接龙")
    feng.step("chain")
    feng.press("其余 1 人选参加")
    feng.sees_not("其余 1 人选参加")
    feng.press("登记回复")
    feng.sees("已登记 30 人的回复。")
    feng.page.get_by_label("全选").check()
    feng.page.locator(".one-each label", has_text=names[26]).click()
    feng.press("到场")
    feng.sees("已登记 26 人到场。")
    feng.step("list")
    feng.press("开始记录")
    feng.sees("其余 26 人到会")
    assert f"{names[26]}（原因待选）" in feng.page.locator("#stated-attendance").text_content()
    feng.step("record")
    feng.page.get_by_role("button", name="都对").click()
    feng.sees_not("都对")
    assert "实到 26 人，缺席 4 人" in feng.page.locator("#absent-line").text_content()
    feng.open(f"/calendar/events/{past}").step("after")
    feng.follow("查看名单")
    feng.sees("的会议记录为准：实到 26 人。")
    feng.sees_not("全选")
    feng.step("recorded")


@pytest.mark.parametrize("size", [PHONE, DESKTOP])
def test_theme_photographs_and_distant_members_reach_the_record_by_one_press(walker, house, size):
    with house.app.app_context():
        publish_topic(ago(1), "学雷锋")
        event = published(
            "东一", ago(1), title="主题党日", wants_reply=True, place_words="祠堂", online="腾讯会议 123456789"
        )
        excuse(event, "李丽华", "住院", is_copied=True)
        answer(event, "何炳坤", is_online=True, is_on_behalf=True, is_copied=True)
        path = f"/calendar/events/{event.id}"
        db.session.commit()
    feng = walker("feng", size=size).open(path)
    feng.fill("本次主题", "春耕互助")
    feng.press("保存主题")
    feng.sees("已保存主题")
    feng.step("event")
    files = [
        {"name": f"{name}.jpg", "mimeType": "image/jpeg", "buffer": photograph(name)} for name in ("teal", "olive")
    ]
    feng.page.locator("#photograph").set_input_files(files)
    expect(feng.page.locator("#sent img")).to_have_count(2)
    feng.follow("登记到场")
    feng.page.get_by_label("全选").check()
    feng.step("ticks")
    feng.press("到场")
    feng.sees("已登记 7 人到场。")
    feng.press("开始记录")
    first_photograph = feng.page.get_by_label("照片 1")
    first_photograph.uncheck()
    text = feng.page.locator("#item1-text")
    text.fill("地点：祠堂\n应到10人，实到10人。\n一、学习全会公报。")
    feng.sees("7 人已登记到场")
    text.fill("一、学习全会公报。")
    feng.sees("黄国权（外出务工）")
    expect(first_photograph).not_to_be_checked()
    first_photograph.check()
    feng.step("summary")
    feng.page.get_by_role("button", name="都对").click()
    feng.sees_not("都对")
    assert "实到 8 人" in feng.page.locator("#absent-line").text_content()
