"""Photographs of a meeting: put beside its text, described there, and on a sheet of its paper."""

import re
from datetime import timedelta
from io import BytesIO

import pytest
from docx import Document
from sqlalchemy import update

from tests.files.samples import pdf, photograph
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.meetings.ready import ready
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.storage.undo import RememberedAct

MINUTES, PRINT, FILES = "/meetings/1/minutes", "/meetings/1/documents/print", "/meetings/1/files"
PHOTOGRAPHS, WORDS = "/meetings/1/photographs", "/meetings/1/photographs/words"


@pytest.fixture
def feng(visitor, hold):
    """The recorder of a 主题党日 of 东一."""
    hold(ready, "东一", kinds=("party_day",))
    return visitor("feng")


def add(feng, *colours, key=1):
    photos = [(BytesIO(photograph(colour)), f"{colour}.jpg") for colour in colours]
    feng.post(f"/meetings/{key}/photographs", photo=photos)


def test_photographs_and_captions_appear_in_print_and_word(feng):
    add(feng, "red", "green")
    fields = feng.open(MINUTES).form(WORDS)["fields"]
    by_itself = {**feng.headers(htmx=True), "X-Saves-Itself": "1"}
    for name, words in (("words-1", "清理水圳"), ("words-2", f" {'影' * 60} ")):
        fields[name] = words
        assert feng.client.post(WORDS, data=fields, headers=by_itself).status_code == 200
    assert "最多 60 个字" in feng.fill_in(MINUTES, WORDS, status=None, **{"words-2": "影" * 61})
    assert f"活动照片 清理水圳 {'影' * 60}" in feng.open(PRINT).words
    content = feng.client.get("/meetings/1/documents/record.docx").data
    assert (len(Document(BytesIO(content)).inline_shapes), "清理水圳" in words_of(content)) == (2, True)


def test_photograph_sheet_has_at_most_six_photographs_and_no_duplicates(feng, in_db):
    feng.post(FILES, file=(BytesIO(photograph("cyan")), "签到表.jpg"))
    for colours in ("red red green", "blue black white grey", "pink"):
        add(feng, *colours.split())
        assert ("多出来的在附件里" in feng.open(MINUTES)) is (colours == "pink")
    assert in_db(lambda: [file.words for file in loaded(1).files]) == [None, *[""] * 6, None]


def test_htmx_photograph_upload_shows_errors_and_keeps_the_typed_captions(feng):
    response = feng.post(PHOTOGRAPHS, True, 201, photo=(BytesIO(photograph()), "合影.jpg"))
    assert ("hx-preserve" in response, response.response.headers["HX-Retarget"]) == (True, "#photographs-sent")
    assert "讲稿.pdf：" in feng.post(PHOTOGRAPHS, True, 422, photo=(BytesIO(pdf()), "讲稿.pdf"))
    assert "请先选照片" in feng.post(PHOTOGRAPHS, True, 422)
    assert "请先选照片" not in feng.open(MINUTES)


def test_photograph_is_visible_to_readers_of_any_record_that_has_it(feng, visitor, begin):
    add(feng, "red", key=begin(kinds=("life_meeting",), day=ago(1)))
    add(feng, "red", "green")
    urls = re.findall(r"/meetings/photographs/\w+", feng.open(PRINT).html)
    assert len({feng.client.get(url).data for url in urls}) == 2
    assert visitor("liang").client.get(urls[0]).status_code == 200, "also a file of the 组织生活会"
    visitor("jie").open(urls[0], status=404)


def test_removed_photograph_can_be_restored_with_its_caption_within_a_day(feng, in_db):
    add(feng, "red", "green")
    feng.fill_in(MINUTES, WORDS, **{"words-1": "清理水圳"})
    assert "已删除 red.jpg" in feng.post(WORDS, htmx=True, remove=1)
    restored = feng.post(WORDS, htmx=True, **{"put-back": "y"})
    assert ("清理水圳" in restored, "已删除 " in restored) == (True, False)
    feng.post(WORDS, remove=1)
    for hours in (23, 25):
        with in_db:
            db.session.execute(update(RememberedAct).values(at=now() - timedelta(hours=hours)))
        assert ("已删除 " in feng.open(MINUTES)) is (hours < 24)


def test_undoing_a_removal_does_not_duplicate_a_reuploaded_photograph(feng, in_db):
    add(feng, "red", "green")
    feng.post(WORDS, remove=1)
    add(feng, "red")
    feng.post(f"{FILES}/putting-back")
    files = in_db(lambda: [(file.file.name, file.position, file.added_by_name) for file in loaded(1).files])
    assert files == [("green.jpg", 2, "冯月好"), ("red.jpg", 3, "冯月好")]


def captions_seen_by(reader):
    return [text for name, text in reader.open(MINUTES).form(WORDS)["fields"].items() if name.startswith("words-")]


def test_old_page_keeps_a_caption_that_it_did_not_change(feng):
    add(feng, "red", "green")
    old_page = feng.open(MINUTES)
    feng.fill_in(MINUTES, WORDS, **{"words-1": "会场"})
    feng.submit(old_page, WORDS, status=303, **{"words-2": "签到表"})
    assert captions_seen_by(feng) == ["会场", "签到表"]
    feng.submit(old_page, WORDS, status=303, remove=2)
    assert captions_seen_by(feng) == ["会场"]


def test_caption_that_two_pages_changed_is_refused_with_both_texts(feng):
    add(feng, "red")
    old_page = feng.open(MINUTES)
    feng.fill_in(MINUTES, WORDS, **{"words-1": "会场"})
    assert "改成了“会场”，您改的“合影”没有保存" in feng.submit(old_page, WORDS, status=409, **{"words-1": "合影"})
    assert captions_seen_by(feng) == ["会场"]
    feng.submit(old_page, WORDS, status=303, **{"words-1": "会场"})


def test_caption_can_be_changed_and_emptied_after_lost_responses(feng):
    add(feng, "red")
    fields = feng.open(MINUTES).form(WORDS)["fields"]
    for attempt, caption in enumerate(("会", "会场", ""), 1):
        headers = {**feng.headers(htmx=True), "X-Saves-Itself": "1", "X-Attempt": str(attempt)}
        feng.client.post(WORDS, data=fields | {"words-1": caption}, headers=headers)
        assert captions_seen_by(feng) == [caption]


def test_caption_without_its_fingerprint_is_refused_with_the_typed_text(feng):
    add(feng, "red")
    assert "您改的“合影”没有保存" in feng.fill_in(MINUTES, WORDS, status=409, **{"words-1": "合影", "shown-1": None})
    assert captions_seen_by(feng) == [""]
