"""Pages of 使用说明, and the search in their titles and headings."""

from collections.abc import Iterator, Sequence
from itertools import islice

from flask import Blueprint, Response, abort, url_for

from xiqiao.core.authority import Person, require
from xiqiao.core.pages import render_page
from xiqiao.core.search.registry import HITS_READ, Hit, finds
from xiqiao.home.manuals.library import QUESTIONS, manuals
from xiqiao.home.manuals.switches import features_off, manuals_without

bp = Blueprint("manual", __name__, url_prefix="/help")


@bp.get("")
def index() -> Response:
    require("read_manuals")
    return render_page("home/manuals/manuals.html", manuals=manuals().values())


@bp.get("/<name>")
def show(name: str) -> Response:
    require("read_manuals")
    return render_page("home/manuals/manual.html", manual=manuals_without(features_off()).get(name) or abort(404))


@finds("页面", "read_manuals")
def find_manuals(_person: Person, words: Sequence[str]) -> Iterator[Hit]:
    """Find manuals by their titles, and else their sections by the headings."""
    return islice(_hits(words), HITS_READ)


def _hits(words: Sequence[str]) -> Iterator[Hit]:
    for manual in manuals().values():
        other_words = [word for word in words if word not in manual.title.lower()]
        if not other_words:
            yield Hit(manual.title, url_for("manual.show", name=manual.name))
            continue
        for section in manual.sections if manual.name != QUESTIONS else ():  # its rows are found as answers
            if all(word in section.title.lower() for word in other_words):
                yield Hit(section.title, url_for("manual.show", name=manual.name, _anchor=section.anchor), manual.title)
