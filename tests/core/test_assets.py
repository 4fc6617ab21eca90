import gzip
import re

import pytest

from xiqiao.core.assets import SOURCES, asset_url, script_urls

#: Octets that a phone in a village fetches for its first page, compressed: the style of every page, and that with HTML.
STYLE, FIRST_PAGE = 9 * 1024, 14 * 1024


# flask-compress leaves the closing of a streamed file to the collector
@pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning")
def test_everybody_gets_the_style_the_scripts_and_the_vendored_files(app):
    with app.test_request_context():
        addresses = [*(asset_url(name) for name in SOURCES), asset_url("vendor/htmx-2.0.4/htmx.min.js")]
        assert script_urls("marks")[-1] == asset_url("marks.js")
    assert "css/shared/*.css" in SOURCES["calendar.css"]
    assert app.extensions["assets"]["app.css"].startswith(b"html {"), "the tokens stand first"
    for address in addresses:
        with app.test_client().get(address, headers={"Accept-Encoding": "gzip"}) as answer:
            assert answer.status_code == 200, address
            assert "immutable" in answer.headers["Cache-Control"]
            assert answer.headers.get("Content-Encoding") == "gzip" or answer.content_length < 500, address
            assert "Cookie" not in answer.headers["Vary"], "the next sign-in would fetch it again"
    with app.test_client().get("/static/vendor/htmx-2.0.4/htmx.min.js") as answer:
        assert "immutable" in answer.headers["Cache-Control"]


def test_the_first_page_of_a_member_is_light(visitor):
    hebo = visitor("hebo")
    page = hebo.open("/")
    assert hebo.client.get("/", headers={"Accept-Encoding": "gzip"}).headers["Content-Encoding"] == "gzip"
    (address,) = re.findall(r'<link rel="stylesheet" href="([^"]+)"', page.html)
    style = len(gzip.compress(hebo.client.get(address).data))
    assert style <= STYLE
    assert style + len(gzip.compress(page.html.encode())) <= FIRST_PAGE
