"""The answer to a program: its headers, few bytes for who has it already."""

from tests.calendar.subscriptions.conftest import read
from xiqiao.calendar import feed_views


def test_a_program_gets_a_calendar_without_cookie_redirect_or_last_modified(client, address):
    got = read(client, address)
    assert (got.status_code, got.content_type) == (200, "text/calendar; charset=utf-8")
    assert got.get_data().startswith(b"BEGIN:VCALENDAR\r\n")
    assert got.headers["Cache-Control"] == "private, max-age=3600"
    assert got.headers["Content-Disposition"].startswith("inline; filename=feed-")
    for absent in ("Set-Cookie", "Location", "Last-Modified"):
        assert absent not in got.headers


def test_who_has_it_already_is_told_so_in_few_bytes_without_rendering(client, address, monkeypatch):
    tag = read(client, address).headers["ETag"]
    monkeypatch.setattr(feed_views, "render_feed", None)
    for form in ["{}", "W/{}", '"x", {}', 'W/"x", W/{} , "y"', "*"]:
        again = read(client, address, If_None_Match=form.format(tag))
        assert (again.status_code, again.get_data()) == (304, b""), form
        assert again.headers["ETag"] == tag, form
        assert again.headers["Cache-Control"] == "private, max-age=3600", form
        assert not {"Set-Cookie", "Last-Modified", "Content-Type"} & set(again.headers.keys()), form


def test_head_says_the_same_without_the_body(client, address):
    got, head = read(client, address), client.head(address)
    assert (head.status_code, head.get_data()) == (200, b"")
    same = ("ETag", "Content-Type", "Content-Length", "Cache-Control", "Content-Disposition")
    assert [head.headers[name] for name in same] == [got.headers[name] for name in same]
