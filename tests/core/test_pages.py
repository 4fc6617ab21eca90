"""Responses with and without HTMX, and the messages that go with them."""

import pytest
from flask import Response, get_flashed_messages
from jinja2 import Template

from tests.support.visitor import HTMX
from xiqiao.core import pages

TEMPLATE = Template("{{ is_form_refused }}")


def htmx_headers(response):
    return " ".join(f"{name}={value}" for name, value in response.headers if name.startswith("HX-"))


def test_response_helpers_set_htmx_headers(app):
    with app.test_request_context(headers={**HTMX, "HX-Target": "list", "HX-Current-URL": "http://localhost/a?b=1#c"}):
        assert (pages.current_page_path(), pages.is_target("list"), pages.is_target("main")) == ("/a", True, False)
        for response, headers in (
            (pages.render_page(TEMPLATE), "HX-Retarget=#main HX-Reselect=#main HX-Reswap=outerHTML"),
            (pages.swap_into(Response(), "#a", "none"), "HX-Retarget=#a HX-Reswap=none"),
            (pages.redirect_to_path("/a?b=1#d"), "HX-Redirect=/a?b=1#d HX-Refresh=true"),
            (pages.redirect_to_path("/a?b=1"), "HX-Redirect=/a?b=1"),
            (pages.redirect_to_path("/a#d"), "HX-Redirect=/a#d"),
            (pages.trigger(Response(), "saved", by="温"), r'HX-Trigger={"saved": {"by": "\u6e29"}}'),
        ):
            assert htmx_headers(response) == headers


@pytest.mark.parametrize("header", ["HX-Boosted", "HX-History-Restore-Request"])
def test_boosted_and_history_restore_requests_get_a_full_page(app, header):
    with app.test_request_context(headers={**HTMX, header: "true", "HX-Target": "list"}):
        assert not pages.is_target("list")
        assert not htmx_headers(pages.swap_into(pages.render_page(TEMPLATE), "#a"))
        assert pages.render_partial(TEMPLATE, pages.redirect_to_path("/a")).location == "/a"


def test_partial_response_includes_flash_messages_and_a_fallback_url(app):
    with app.test_request_context(headers=HTMX):
        pages.flash_message("请核对。", "warning")
        pages.offer_undo("撤销", "/undo")
        pages.draft_saved("")
        part = pages.render_partial(TEMPLATE, pages.redirect_to_path("/a#b"), 422)
        assert (part.status_code, pages.destination_of(part), "请核对。" in part.data.decode()) == (422, "/a", True)
        assert get_flashed_messages(with_categories=True) == [("warning", "请核对。"), ("undo", "撤销 /undo")]


def test_page_with_status_409_or_422_is_rendered_as_a_refused_form(app):
    with app.test_request_context():
        assert [pages.render_page(TEMPLATE, status).data for status in (200, 409, 422)] == [b"False", b"True", b"True"]


def test_local_path_accepts_only_paths_of_this_site():
    paths = ["/", "/rules?x=1#a", "/中文"]
    others = "//x", "///x", "/\\x", "http://x", "x", "", None, "/a\nb", "/\t/x", "/x\\y", "\\\\x", "javascript:1"
    assert [*filter(pages.local_path, [*paths, *others])] == paths
