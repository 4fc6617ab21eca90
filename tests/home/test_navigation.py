"""The bar leads everybody to the same few places, one of which is current; all else stands behind 更多."""

import re

from xiqiao.config import ROOT


def entries(page):
    """label → (whether a phone has it, what marks it)"""
    bar = page.html.split('class="site-nav"')[1].split("</nav>")[0]
    return {
        label: ("wide-only" not in item, marks)
        for item, marks, label in re.findall(
            r"<li( class=\"[^\"]+\")?><a href=\"[^\"]+\"([^>]*)>.*?</svg>(\w+)</a>", bar
        )
    }


def test_the_bar_of_everybody_has_the_same_words_and_four_of_them_on_a_phone(visitor):
    for login, fourth in (("lin", "评定"), ("hebo", "评定"), ("gu", "评分")):
        words = f"工作台 日程 会议 {fourth} 办事 组织 更多".split()
        found = entries(visitor(login).open("/"))
        assert list(found) == words
        assert [label for label, (is_on_phone, _) in found.items() if is_on_phone] == [*words[:4], "更多"]


def test_one_entry_is_current_on_every_page(visitor):
    person = visitor("lin")
    pages = "/:工作台 /calendar/bell:日程 /tasks:会议 /rounds:评定 /members:组织 /units/4:组织 /places:更多 /me:更多"
    for path, current in (page.split(":") for page in pages.split()):
        marked = [label for label, (_, marks) in entries(person.open(path)).items() if "aria-current" in marks]
        assert marked == [current], path
    assert 'class="here"' in entries(person.open("/members"))["更多"][1], "a phone has no room for 组织"


def test_more_has_the_pages_of_the_two_other_administrators(visitor):
    """The approved pages have it for everybody else."""
    member = set(visitor("hebo").open("/more").words.split())
    for login, words in (("aan", {"授权复核", "账号管理"}), ("ashen", {"审计日志", "系统状态"})):
        assert set(visitor(login).open("/more").words.split()) - member == words


def test_tabs_show_the_whole_group_and_mark_the_present_list(visitor):
    for login, path, words in (
        ("hebo", "/tasks", "会议任务 会议记录 会议任务 整改清单 未办结"),
        ("lin", "/tasks?rectify=y&unit=4", "整改清单 会议记录 应开会议 会议任务 整改清单 工作手册 文书模板 未办结"),
    ):
        page = visitor(login).open(path)
        assert page.words.startswith(words), (login, path)
        assert f'aria-current="page">{words.split()[0]}</a></li>' in page, (login, path)


def test_each_part_that_the_manual_places_behind_more_opens_from_there(visitor):
    places = re.findall(r"更多 → ([^ ;；|]+)", (ROOT / "README.zh-CN.md").read_text("utf-8"))
    office = visitor("lin")
    links = dict(re.findall(r'<li><a href="([^"]+)">([^<]+)</a>', office.open("/more").html))
    addresses = {label: url for url, label in links.items()}
    named = [label for each in places for label in each.split("、")]
    assert len(named) > 10
    for label in named:
        assert label in office.open(addresses[label])
