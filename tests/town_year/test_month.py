"""The presses of one 主题党日, from 工作台 to 登记签字并定稿, in a new installation."""

import io
from zipfile import ZipFile

import pytest

from tests.files.samples import photograph
from tests.members.people import enter
from tests.support.cast import member
from tests.town_year import calendar, material, operations, setup
from tests.town_year.material import CLERK, FIRST_NAMES, ON_LEAVE, SECRETARY
from tests.town_year.town import Town
from xiqiao.calendar.models import Event
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind

pytestmark = pytest.mark.slow

AWAY, ONLINE = "蒋文博", "姚桂英"


@pytest.fixture
def town(tmp_path, monkeypatch):
    town = Town(tmp_path, monkeypatch)
    with town.part("a town with its party days", month=2, day=25):
        operations.install(town)
        setup.enter_town(town)
        setup.open_accounts(town)
        calendar.plan_year(town)
    yield town
    town.stop()


def at_party_day(town):
    clerk = town.signed_in(CLERK)
    town.clicks = 0
    clerk.click_name("3月5日")
    return clerk


def type_in(clerk, label, text):
    """Fill in a field. Typing is no press."""
    clerk.fill(label, text)
    clerk.town.clicks -= 1


def enter_chain(clerk, *lines):
    notice = clerk.copy("复制通知")
    clerk.click("粘贴接龙")
    type_in(clerk, "粘贴接龙", notice + f" {SECRETARY}\n2. {CLERK}\n3. {ON_LEAVE} 请假 出差\n" + "\n".join(lines))
    clerk.click("核对接龙", "登记回复")
    return notice


def select_all(clerk):
    """Do what the script of 全选 does."""
    for box in clerk.page.xpath("//input[@name='chosen'][not(@data-by-name)]"):
        box.checked = True
    clerk.town.clicks += 1


def record(clerk):
    """Tick the arrivals, and finalise the record. Return the text of the summary."""
    clerk.click("登记到场")
    select_all(clerk)
    clerk.click("到场", "开始记录")
    type_in(clerk, "内容", "一、学习全会公报。")
    clerk.click("保存", near="内容")
    clerk.town.clicks -= 1  # with scripts, the text saves itself
    summary = clerk.text
    clerk.click("都对")
    clerk.click_name("都没有，打印送签")
    clerk.click("登记签字并定稿")
    assert "已定稿" in clerk.text
    return summary


def test_plain_month_with_one_leave_takes_at_most_15_presses(town):
    with town.part("notice and replies", month=3, day=2):
        enter_chain(at_party_day(town))
    before = town.clicks
    with town.part("the day and its record", month=3, day=5, hour=17):
        clerk = at_party_day(town)
        summary = record(clerk)
    assert before + town.clicks <= 15
    assert f"缺席：{ON_LEAVE}（出差） 其余 7 人到会" in summary
    assert f"应到 {len(FIRST_NAMES)} 人，实到 7 人" in clerk.text


def test_month_with_theme_photograph_and_distant_members_takes_at_most_15_presses(town):
    with town.intranet.app_context():
        enter(member(AWAY), FactKind.AWAY, "2026-02-01")
        db.session.execute(db.update(Event).values(online="腾讯会议 123456789"))
        db.session.commit()
    with town.part("theme, notice and replies", month=3, day=2):
        clerk = at_party_day(town)
        type_in(clerk, "本次主题", "春耕互助")
        clerk.click("保存主题")
        assert "本次主题：春耕互助" in enter_chain(clerk, f"4. {ONLINE} 线上参加")
    before = town.clicks
    with town.part("the day and its record", month=3, day=5, hour=17):
        clerk = at_party_day(town)
        clerk.attach("＋加照片", "现场.jpg", photograph("teal"))
        clerk.click_name("上传", near="＋加照片")
        town.clicks -= 1  # with scripts, choosing the file sends it
        summary = record(clerk)
    assert before + town.clicks <= 15
    assert all(words in summary for words in ("腾讯会议 123456789", f"线上： {ONLINE}", f"{AWAY}（外出务工）"))
    clerk.click("下载 Word")
    paper = material.word_text(clerk.download)
    assert all(words in paper for words in ("春耕互助", "123456789", f"{AWAY}：外出务工", f"{ON_LEAVE}：出差", "线上"))
    assert sum(name.startswith("word/media/") for name in ZipFile(io.BytesIO(clerk.download)).namelist()) == 1
