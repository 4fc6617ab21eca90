"""使用说明: the Chinese manuals as pages."""

import re
from urllib.parse import unquote, urljoin

from tests.support.visitor import links_on
from xiqiao.config import ROOT
from xiqiao.home.manuals.library import SUFFIX, manuals, read_manual


def test_each_chinese_manual_is_a_page_and_its_links_resolve(visitor):
    member = visitor("hebo")
    paths = links_on(member.open("/help"), "/help/")
    assert sorted(paths) == sorted(f"/help/{path.name.removesuffix(SUFFIX)}" for path in ROOT.glob(f"docs/*{SUFFIX}"))
    pages = {path: member.open(path) for path in paths}
    for path, page in pages.items():
        for link in re.findall(
            r'<a href="(?!https?:|../static/)([^"]+)"', page.html.partition('"目录"')[2].partition("</main>")[0]
        ):
            target, _, anchor = unquote(urljoin(path, link)).partition("#")
            assert target in pages, (path, link)
            assert not anchor or f'id="{anchor}"' in pages[target], (path, link)
    member.open("/help/rules", status=404)


def test_pictures_of_the_manuals_have_a_text_load_lazily_open_at_full_size_and_stay_small(visitor):
    member, sizes = visitor("hebo"), {}
    for name in ("meetings", "calendar", "appraisal"):
        document = member.open(f"/help/{name}").document
        links = [link["href"] for link in document.all("a") if link.get("class") == "picture"]
        assert links == [picture["src"] for picture in document.all("img")]
        for picture in document.all("img"):
            assert (bool(picture["alt"]), picture["loading"]) == (True, "lazy"), picture
            with member.client.get(urljoin(f"/help/{name}", picture["src"])) as response:
                assert response.mimetype == "image/png", picture
                sizes[response.request.path] = len(response.data)
    assert set(sizes) == {f"/static/manuals/{path.name}" for path in (ROOT / "static/manuals").iterdir()}
    assert sum(sizes.values()) <= 1_000_000


def test_no_manual_shows_raw_markdown():
    """The library needs an empty line before a table."""
    for manual in manuals().values():
        text = re.sub(r"<code.*?</code>", "", str(manual.html), flags=re.DOTALL)
        assert not re.findall(r"^\s*(?:[-|]|\d+\.) .*|\*\*.*|\]\(.*|```.*|!--.*", text, re.MULTILINE), manual.name


def test_start_page_of_each_main_job_links_to_its_manual(visitor):
    clerk = visitor("feng")
    for path, name in (("/meetings", "meetings"), ("/calendar", "calendar"), ("/stars", "appraisal")):
        assert links_on(clerk.open(path), "/help") == [f"/help/{name}", "/help"]
    assert "办错了怎么改" in clerk.open("/help/meetings").words


def test_the_search_finds_the_manuals_and_their_headings(visitor):
    clerk = visitor("feng")
    for words, path in (("帮助", "/help"), ("使用说明", "/help"), ("会议记录 办错", "/help/meetings#办错了怎么改")):
        results = clerk.open(f"/find?words={words}").html.partition("<main")[2].partition("</main>")[0]
        assert f'href="{path}"' in unquote(results), words


def test_manual_is_rendered_with_rewritten_links_and_escaped_html():
    text = "# 题目\n\n## 第一步，先看\n\n见[那一页](other@#恢复)和[配置](english$#net)，\n填 <b>地址</b>。"
    manual = read_manual("this", text.replace("@", SUFFIX).replace("$", ".txt"), linked_names=["this", "other"])
    assert (manual.title, manual.sections) == ("题目", [("第一步，先看", "第一步先看")])
    assert manual.html.endswith(
        '<p id="p1-0">见<a href="other#恢复">那一页</a>'
        "和<span>配置</span>（见安装包里的 english.txt），填 &lt;b&gt;地址&lt;/b&gt;。</p>"
    )


def test_code_blocks_and_paragraphs_render_inside_list_items():
    text = "# 题目\n\n步骤：\n1. 安装\n\n       sh install.sh\n\n   再启动\n2. 打开\n\n完"
    assert str(read_manual("this", text, linked_names=[]).html).replace("\n", "") == (
        '<p id="p0-0">步骤：</p><ol><li id="p1-0"><p>安装</p><pre><code>sh install.sh</code></pre><p>再启动</p></li>'
        '<li id="p1-1"><p>打开</p></li></ol><p id="p2-0">完</p>'
    )
