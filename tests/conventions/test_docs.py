"""Documentation and code name only what exists."""

import ast
import re
from functools import cache

from xiqiao.config import ROOT

PLACES = ("xiqiao", "templates", "static/js", "static/css", "tests", "tools", "bench", "docs", ".ci", ".github")
TEXTS = {".py", ".html", ".js", ".css", ".csv", ".md", ".toml", ".in", ""}
#: Matches the name of a Markdown file with an optional anchor, such as `docs/rules.md#votes`.
NAMED = re.compile(r"([\w./-]*\w\.md)(?:#([\w-]+))?")


@cache
def headings(page):
    """Return the anchors of a page's headings."""
    found = re.findall(r"^#+ (.+)$", page.read_text("utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in found}


def test_links_to_docs_point_to_existing_pages_and_headings():
    wrong = []
    for path in [*ROOT.glob("*"), *(path for place in PLACES for path in (ROOT / place).rglob("*"))]:
        if path.suffix not in TEXTS or not path.is_file():
            continue
        text = path.read_text("utf-8").replace("](#", f"]({path.name}#")  # a link within the page
        for name, heading in NAMED.findall(text) if ".md" in text else ():
            page = next((each for each in (ROOT / name, path.parent / name) if each.is_file()), None)
            if page is None or (heading and heading not in headings(page)):
                wrong.append(f"{path.relative_to(ROOT)}: {name}{heading and '#'}{heading}")
    assert not wrong, "\n".join(wrong)


def test_package_docstrings_mention_only_existing_names():
    """A package's docstring is a table of contents, which names modules, functions, classes and columns."""
    texts = {path: path.read_text("utf-8") for path in (ROOT / "xiqiao").rglob("*.py")}
    defined = re.compile(r"^ *(?:(?:def|class) |(?=\w+: Mapped))(\w+)", re.MULTILINE)
    known = {name for text in texts.values() for name in defined.findall(text)}
    unknown = [
        f"{path.parent.relative_to(ROOT)}: {name}"
        for path, text in texts.items()
        if path.stem == "__init__"
        for name in re.findall(r"`([\w./]+?)(?:\.py)?`", ast.get_docstring(ast.parse(text)) or "")
        if not (path.parent / name).is_dir() and path.parent / f"{name}.py" not in texts
        if re.split(r"[./]", name)[-1] not in known
    ]
    assert not unknown, "\n".join(unknown)


def test_texts_quoted_in_the_chinese_manuals_exist_in_the_program():
    """Users look for the exact words that a manual quotes from buttons, headings and `xiqiao doctor`."""
    sources = [
        *(ROOT / "xiqiao").rglob("*.py"),
        *(ROOT / "templates").rglob("*.html"),
        *(ROOT / "static/js").rglob("*.js"),
    ]
    said = "".join(path.read_text("utf-8") for path in sources)
    wrong = [
        f"{manual.name}: {words}"
        for manual in [*ROOT.glob("*.zh-CN*"), *(ROOT / "docs").glob("*.zh-CN*")]
        for words in re.findall("“(.+?)”", manual.read_text("utf-8"))
        if words not in said
    ]
    assert not wrong, "\n".join(wrong)
