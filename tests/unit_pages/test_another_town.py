"""An empty installation becomes another town, by the links and buttons of its pages."""

import re
from collections import Counter
from html import unescape
from urllib.parse import urlsplit

import pytest
from sqlalchemy import select

from tests.imports.books import LISTS, book, word_file
from tests.imports.staged import confirmed_page, read, uploaded
from tests.support import engines
from tests.support.crawl import crawl
from tests.support.days import soon
from tests.support.visitor import Visitor
from xiqiao.accounts.cards.models import Card
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import next_working_day
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.operations.administrators import first_slips
from xiqiao.operations.installation import add_installation
from xiqiao.organisation.queries import all_units
from xiqiao.rulebook.definitions import definitions

MOST_CLICKS = 55
TOWN = "中共白沙街道工作委员会"
BRANCHES = [f"{place}社区第{number}网格党支部" for place in ("云湖", "云岭") for number in "一二三"] + [
    "白沙街道机关党支部"
]
UNITS = book(
    [
        ["党组织名称", "上级党组织", "换届日期"],
        [TOWN, "中共江州市滨湖区委员会", None],
        *([f"{place}社区党委", TOWN, "2026-1-15"] for place in ("云湖", "云岭")),
        *([name, f"{name[:4]}党委" if "社区" in name else TOWN, "2026-1-15"] for name in BRANCHES),
    ],
    "Sheet1",
)
#: Seven members in each branch, by their family name.
FAMILIES = dict(zip("岑卓莫甘骆邝容", BRANCHES, strict=True))
MEMBERS = book(
    [
        ["姓名", "性别", "出生年月", "入党时间", "转正时间", "所在支部"],
        *(
            [f"{family}立{name}", "男", "1970-03", "2004-6-10", "2005-6-10", branch]
            for family, branch in FAMILIES.items()
            for name in "新华平安文明强"
        ),
    ],
    "Sheet1",
)
SECRETARIES = [(branch, f"{family}立新") for family, branch in FAMILIES.items()]
SECRETARIES += [("云湖社区党委", "岑立华"), ("云岭社区党委", "甘立华")]
#: The shipped themes, by the words that name 西樵.
THEME_WORDS = ("游红色西樵", "环西樵山红色线路")


@pytest.fixture
def slips():
    return []


@pytest.fixture
def app(slips):
    with engines.served(engines.migrated()) as app:
        with app.app_context():
            add_installation(demo=False, at=now())
            slips += first_slips(now())
        yield app


class Clerk(Visitor):
    """Visitor who counts clicks: one for each link, button, menu and field, and two to choose a file."""

    clicks = 0

    def arrive(self, url):
        self.url = self.client.get(url, follow_redirects=True).request.full_path.rstrip("?")
        self.page = self.open(self.url)

    def follow(self, words, menus=0):
        links = re.findall(r'<a [^>]*href="(/[^"]*)"[^>]*>(.*?)</a>', self.page.html, re.DOTALL)
        urls = [url for url, label in links if words in label]
        assert urls, (words, self.page)
        self.clicks += 1 + menus
        self.arrive(unescape(urls[0]))

    def press(self, ending="", **values):
        path = urlsplit(self.url).path + ending
        forms = [form for form in self.page.document.forms if form["method"] == "post"]
        action = next(form["action"] for form in forms if urlsplit(form["action"]).path == path)
        self.clicks += 1 + len(values)
        self.page = self.submit(self.page, action, **values)
        assert self.page.status < 400, self.page
        if self.page.location:
            self.arrive(self.page.location)

    def import_list(self, kind, content, heading="都读好了"):
        assert self.url == f"/imports/{kind}/new"
        self.clicks += 2
        self.arrive(uploaded(self, content, kind))
        assert heading in self.page, self.page
        self.press("/confirm")

    def plan(self, kind, day):
        self.follow("日程")
        self.follow("安排")
        if 'name="starts"' not in self.page:
            self.follow("白沙街道")
        kind_id = re.search(rf'name="kinds"[^>]* value="(\d+)"[^>]*><label[^>]*>{kind}<', self.page.html)[1]
        self.press(kinds=kind_id, day=str(day), starts="9:00", place_words="党群服务中心")
        self.press("/publication")


@pytest.mark.long
def test_subdistrict_is_set_up_end_to_end_and_no_page_mentions_xiqiao(app, slips):
    clerk = Clerk(app)
    clerk.arrive("/")
    clerk.follow("激活")
    clerk.press(code=re.search(r"激活码 (\S+)", slips[-1])[1])
    clerk.press(password="Qinghe-7-Lanterns!", repeated="Qinghe-7-Lanterns!")
    clerk.follow("建档下一步")
    assert 'value="西樵镇"' in clerk.page
    clerk.press(short_name="白沙街道")
    assert "复核人和街道领导的角色" in clerk.page
    assert "街道里其他角色" in clerk.open("/accounts")
    clerk.follow("导入名单")
    clerk.follow("单位和党小组")
    clerk.import_list("units", UNITS, "个可以导入")  # the row of the town itself is skipped
    clerk.follow("导入党员")
    clerk.import_list("members", MEMBERS)
    clerk.follow("导入职务")
    clerk.import_list("posts", word_file([("党组织", "书记"), *SECRETARIES], title="各党组织书记名单"))
    clerk.follow("填写启用日期")
    clerk.press()
    open_steps = re.findall(r"还差 \d+</span>\s*<h2>(.+?)<", clerk.page.html)
    assert open_steps[0] == "应设支委会的支部登记了支委", "the list named only the secretaries"
    assert open_steps[1:] == ["党支部的文书或书记有账号", "账号已激活"], "the rest is for the administrators"
    clerk.plan("主题党日", working_day(app, 7))
    clerk.plan("支部党员大会", working_day(app, 14))
    clerk.follow("组织")
    clerk.follow("云湖社区")
    clerk.follow("打印个人卡", menus=1)
    clerk.press()
    assert "白沙党建内网　个人卡" in clerk.page
    with app.test_request_context():
        card_url = urlsplit(db.session.scalars(select(Card)).first().url).path
        sources = {first.source for rule in definitions(()) for first in rule.first}
    phone = Visitor(app)
    assert "主题党日" in phone.open(card_url).words
    assert clerk.clicks <= MOST_CLICKS

    visits = [(phone, card_url), (Visitor(app), "/sign-in"), (clerk, "/")]
    for login in ("xitong", "shenji"):
        visits.append((administrator := Visitor(app), "/"))
        administrator.sign_in_as(login)
    allowed = re.compile("|".join(map(re.escape, (*sources, *THEME_WORDS))))
    opened, mentions = Counter(), {}
    for visitor, start in visits:
        for url, _, response in crawl(visitor, start, opened=opened):
            text = unescape(response.text) if response.mimetype.startswith("text/") else ""
            if match := re.search(".{0,20}西樵.{0,20}", allowed.sub("", text)):
                mentions[url] = match[0]
    assert (mentions, opened.total() > 100) == ({}, True)


def working_day(app, days):
    with app.app_context():
        return next_working_day(soon(days), known_days()).day


def test_importing_another_towns_unit_list_offers_to_rename_the_town(app):
    clerk = Clerk(app)
    clerk.sign_in_as("dangjian")
    path = uploaded(clerk, (LISTS / "units-of-another-town.xlsx").read_bytes(), "units")
    clerk.arrive(path)
    assert "/imports/units/new" not in clerk.page
    clerk.follow("本地是青河街道吗")
    clerk.press()
    read(app, clerk.url)
    assert "导入了 2 个" in confirmed_page(clerk, path)
    with app.app_context():
        assert [unit.short_name for unit in db.session.scalars(all_units())] == [
            "青河街道",
            "桂香社区",
            "桂香社区第一支部",
        ]
        assert db.session.scalars(all_units()).first().name == "中共江州市滨湖区青河街道工作委员会"


def test_town_name_form_requires_a_level_suffix_and_accepts_the_default_name(app):
    clerk = Clerk(app)
    clerk.sign_in_as("dangjian")
    assert "请写到“镇”" in clerk.fill_in("/first-week/town", short_name="白沙", status=422)
    clerk.fill_in("/first-week/town")
    page = clerk.open("/")
    assert ("建档下一步：选一件事开始" in page, "西樵党建内网" in page) == (True, True)
