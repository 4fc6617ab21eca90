"""The bar, the tabs of each group of pages, 更多, and 我的 of a member."""

import re

from tests.accounts.access import give
from tests.appraisal.rounds.helpers import scoring
from tests.support.visitor import links_on
from xiqiao.config import ROOT
from xiqiao.core.roles import Role


def entries(page):
    """label → (whether a phone has it, what marks it)"""
    bar = page.html.split('class="site-nav"')[1].split("</nav>")[0]
    return {
        label: ("wide-only" not in item, marks)
        for item, marks, label in re.findall(
            r"<li( class=\"[^\"]+\")?><a href=\"[^\"]+\"([^>]*)>.*?</svg>(\w+)</a>", bar
        )
    }


def tabs_of(page):
    """Return the labels of the tabs in their order, the present one in brackets."""
    row = page.html.partition('class="tabs area"')[2].partition("</ul>")[0]
    tabs = re.findall(r'<li><a href="[^"]+"([^>]*)>([^<]+)</a>', row)
    return " ".join(f"[{label}]" if "aria-current" in marks else label for marks, label in tabs)


def tab_links(page):
    row = page.html.partition('class="tabs area"')[2].partition("</ul>")[0]
    return {label: url for url, label in re.findall(r'<li><a href="([^"]+)"[^>]*>([^<]+)</a>', row)}


def arrive(person, path):
    """Open a page, and follow its redirect if it has one."""
    return person.open(person.client.get(path).headers.get("Location", path))


def test_navigation_bar_depends_on_the_role_and_shows_four_entries_on_a_phone(visitor):
    for login, words in (
        ("lin", "工作台 日程 会议 评定 办事 组织 更多"),
        ("feng", "工作台 日程 会议 评定 办事 组织 更多"),
        ("gu", "工作台 日程 评分 更多"),
        ("axi", "工作台 日程 评定 办事 组织 更多"),
        ("hebo", "首页 日程 会议 我的"),
    ):
        found, (*labels, last) = entries(visitor(login).open("/")), words.split()
        assert list(found) == words.split(), login
        assert [label for label, (is_on_phone, _) in found.items() if is_on_phone] == [*labels[:4], last], login


def test_more_menu_links_to_appraisal_rounds_for_a_clerk_who_is_also_a_judge(visitor, in_db):
    in_db(lambda: give("feng", Role.JUDGE, "西樵镇"))
    page = visitor("feng").open("/more")
    assert " ".join(entries(page)) == "工作台 日程 会议 评分 办事 组织 更多"
    assert '<li><a href="/rounds">评定</a></li>' in page


def test_more_page_shows_a_member_their_own_details_and_the_large_font_switch(visitor):
    member = visitor("hebo")
    page = member.open("/more")
    assert re.fullmatch(
        r"何炳坤 \S+东一\S+ 党龄 5\d 年 大字 已关闭 个人卡 我的到会情况 反映一件事 查看答复 我的支部 东一 "
        r"党员三亮 我的三亮卡 一村一品 学习和阵地 使用说明 账号和个人信息.*",
        page.words,
    )
    for path in re.findall(r'<li><a href="([^"]+)">[^<]+<small>', page.html):
        assert member.open(path).status == 200
    member.client.post("/appearance", data={"csrf_token": member.token(), "large": "1", "next": "/more"})
    assert "大字 已开启" in member.open("/more").words


def test_member_can_find_and_open_pages_that_are_not_in_their_navigation(visitor):
    member = visitor("hebo")
    for words, path in (("现有星级", "/stars"), ("权限一览", "/permissions"), ("整改清单", "/tasks?rectify=y")):
        assert path in links_on(member.open(f"/find?words={words}"))
        assert words in member.open(path).words


def test_judges_and_clerks_reach_reference_pages_only_through_the_search(visitor):
    pages = {"规则": "/rules", "权限一览": "/permissions"}
    for login, left_out in (("feng", pages), ("gu", pages | {"各轮评定": "/rounds", "三级网络": "/network"})):
        person = visitor(login)
        menu = person.open("/more")
        assert "节假日" not in menu
        for words, path in left_out.items():
            assert path not in links_on(menu), (login, path)
            assert path in links_on(person.open(f"/find?words={words}")), (login, path)


def test_exactly_one_navigation_entry_is_current_on_every_page(visitor):
    person = visitor("lin")
    pages = "/:工作台 /calendar/bell:日程 /tasks:会议 /rounds:评定 /stars:评定 /outreach:办事 /members:组织 /units/4:组织 /places:更多 /me:更多"
    for path, current in (page.split(":") for page in pages.split()):
        marked = [label for label, (_, marks) in entries(person.open(path)).items() if "aria-current" in marks]
        assert marked == [current], path
    assert 'class="here"' in entries(person.open("/members"))["更多"][1], "a phone has no room for 组织"


def test_more_menu_shows_security_and_audit_administrators_their_own_pages(visitor):
    """The approved pages have it for everybody else."""
    inspector = set(visitor("ji").open("/more").words.split())
    for login, words in (("aan", {"授权复核", "账号管理"}), ("ashen", {"审计日志", "系统状态"})):
        assert set(visitor(login).open("/more").words.split()) - inspector == words


def test_each_tab_opens_a_page_with_the_same_tab_bar_and_that_tab_selected(visitor):
    for login, first_path, labels in (
        ("feng", "/meetings", "会议记录 应开会议 会议任务 工作手册"),
        ("lin", "/meetings", "会议记录 应开会议 会议任务 工作手册 文书模板"),
        ("hebo", "/meetings", "会议记录 会议任务"),
        ("lin", "/stars", "现有星级 各轮评定 考评表"),
        ("lin", "/matters", "办事 重点项目 驻点直联 主题直联 重要事项清单"),
        ("lin", "/network", "三级网络 党员名单 各类名单 走访慰问 换届 一村一品 党员三亮"),
        ("lin", "/lessons", "党史大课堂 五个走进 作品征集 阵地 红色线路 讲师团 服务站二维码"),
    ):
        person = visitor(login)
        links = tab_links(person.open(first_path))
        assert " ".join(links) == labels, login
        for label, path in links.items():
            expected = " ".join(f"[{other}]" if other == label else other for other in links)
            assert tabs_of(arrive(person, path)) == expected, (login, path)


def test_filtered_list_highlights_the_same_tab_as_the_unfiltered_list(visitor):
    office = visitor("lin")
    for path, tab, heading in (
        ("/tasks?rectify=y", "[会议任务]", "整改清单"),
        ("/matters?track=village", "[办事]", "四议两公开"),
        ("/rounds/history", "[现有星级]", "导入的往年星级"),
    ):
        page = office.open(path)
        assert (tab in tabs_of(page), page.document.text("h1")) == (True, heading), path


def test_appraisal_menu_item_opens_the_stars_page_with_the_current_round(visitor, in_db):
    in_db(scoring)
    office = visitor("lin")
    assert re.search(r'<a href="/stars"><svg.*?</svg>评定</a>', office.open("/").html)
    assert re.match("现有星级 发起评定 2026年星级评定 .* 还没有可以查看的星级", office.open("/stars").words)


def test_target_of_the_appraisal_menu_item_depends_on_the_role(visitor):
    for login, path in (("axi", "/rounds"), ("feng", "/stars"), ("ji", "/stars")):
        page = visitor(login).open(path)
        assert re.search(f'<a href="{path}" aria-current="page"><svg((?!<a ).)*评定</a>', page.html), login


def test_every_menu_path_named_in_the_readme_opens_its_page(visitor):
    places = re.findall(r"(更多|办事|组织) → ([^ ;；|，]+)", (ROOT / "README.zh-CN.md").read_text("utf-8"))
    office = visitor("lin")
    more = {label: url for url, label in re.findall(r'<li><a href="([^"]+)">([^<]+)</a>', office.open("/more").html)}
    menus = {"更多": more, "办事": tab_links(office.open("/matters")), "组织": tab_links(office.open("/network"))}
    named = [(menu, label) for menu, labels in places for label in labels.split("、")]
    assert len(named) > 10
    for menu, label in named:
        assert label in office.open(menus[menu][label])


def test_more_page_leads_a_plain_member_to_their_own_pledge(visitor):
    member = visitor("hebo")
    (pledges,) = links_on(member.open("/more"), "/pledges")
    assert f'href="{pledges}/own"' in member.open(pledges)
