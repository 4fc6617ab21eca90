"""Photographs of a meeting: put beside its text, described there, and on a sheet of its paper."""

import re
from datetime import timedelta
from io import BytesIO

import pytest
from docx import Document
from sqlalchemy import update

from tests.files.test_store import pdf
from tests.meetings.conftest import loaded
from tests.meetings.ready import photograph, ready
from tests.meetings.test_papers import words_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.taking_back import RememberedAct


@pytest.fixture
def meeting(in_db):
    return in_db(lambda: ready("东一", kinds=("party_day",)).id)


@pytest.fixture
def feng(visitor):
    return visitor("feng")


def add(feng, meeting, *colours):
    photos = [(BytesIO(photograph(each)), f"{each}.jpg") for each in colours]
    feng.post(f"/meetings/{meeting}/photographs", photo=photos)


def test_they_stand_with_their_words_on_the_page_in_print_and_in_word(feng, meeting):
    add(feng, meeting, "red", "green")
    address = f"/meetings/{meeting}/photographs/words"
    fields = feng.open(f"/meetings/{meeting}/minutes").form(address)["fields"]
    by_itself = {**feng.headers(htmx=True), "X-Saves-Itself": "1"}
    for name, words in (("words-1", "清理水圳"), ("words-2", f" {'影' * 60} ")):
        fields[name] = words
        assert feng.client.post(address, data=fields, headers=by_itself).status_code == 200
    assert "最多 60 个字" in feng.post(address, **{"words-2": "影" * 61})
    assert f"活动照片 清理水圳 {'影' * 60}" in feng.open(f"/meetings/{meeting}/documents/print").words
    content = feng.client.get(f"/meetings/{meeting}/documents/record.docx").data
    assert (len(Document(BytesIO(content)).inline_shapes), "清理水圳" in words_of(content)) == (2, True)


def test_the_sheet_takes_six_and_none_twice(feng, meeting, in_db):
    feng.post(f"/meetings/{meeting}/files", file=(BytesIO(photograph("cyan")), "签到表.jpg"))
    for colours in ("red red green", "blue black white grey", "pink"):
        add(feng, meeting, *colours.split())
        assert ("多出来的在附件里" in feng.open(f"/meetings/{meeting}/minutes")) is (colours == "pink")
    assert in_db(lambda: [file.words for file in loaded(meeting).files]) == [None, *[""] * 6, None]


def test_the_script_that_sends_them_is_told_why_none_was_taken_and_typed_captions_stay(feng, meeting):
    address = f"/meetings/{meeting}/photographs"
    answer = feng.post(address, True, 201, photo=(BytesIO(photograph()), "合影.jpg"))
    assert ("hx-preserve" in answer, answer.response.headers["HX-Retarget"]) == (True, "#photographs-sent")
    assert "讲稿.pdf：" in feng.post(address, True, 422, photo=(BytesIO(pdf()), "讲稿.pdf"))
    assert "请先选照片" in feng.post(address, True, 422)
    assert "请先选照片" not in feng.open(f"/meetings/{meeting}/minutes")
    assert "去掉了 合影.jpg" in feng.post(f"{address}/words", True, remove=1)
    assert 'name="words-' in feng.post(f"{address}/words", True, **{"put-back": "y"})


def test_nobody_sees_one_who_may_not_read_the_record(feng, visitor, meeting, begin):
    add(feng, begin(kinds=("life_meeting",), day=today() - timedelta(days=1)), "red")
    add(feng, meeting, "red", "green")
    addresses = re.findall(r"/meetings/photographs/\w+", feng.open(f"/meetings/{meeting}/documents/print").html)
    assert len({feng.client.get(address).data for address in addresses}) == 2
    assert visitor("liang").client.get(addresses[0]).status_code == 200, "also a file of the 组织生活会"
    visitor("jie").open(addresses[0], status=404)


def test_one_that_was_taken_off_by_mistake_comes_back_with_its_words(feng, meeting, in_db):
    add(feng, meeting, "red", "green")
    written, words = f"/meetings/{meeting}/minutes", f"/meetings/{meeting}/photographs/words"
    feng.post(words, **{"words-1": "清理水圳"})
    for page, address in ((written, words), (f"/meetings/{meeting}/files", f"/meetings/{meeting}/files/putting-back")):
        feng.post(words, remove=1)
        removed = feng.open(page)
        assert "去掉了 red.jpg" in removed
        feng.submit(removed, address, status=303, **{"put-back": "y"})
        assert "去掉了" not in feng.open(page)
        assert "清理水圳" in feng.open(written)
    feng.post(words, remove=1)
    for hours in (23, 25):
        with in_db:
            db.session.execute(update(RememberedAct).values(at=now() - timedelta(hours=hours)))
        assert ("去掉了" in feng.open(written)) is (hours < 24)


def test_one_that_was_uploaded_again_is_not_put_back(feng, meeting, in_db):
    add(feng, meeting, "red", "green")
    feng.post(f"/meetings/{meeting}/photographs/words", remove=1)
    add(feng, meeting, "red")
    feng.post(f"/meetings/{meeting}/files/putting-back")
    files = in_db(lambda: [(file.file.name, file.position, file.added_by_name) for file in loaded(meeting).files])
    assert files == [("green.jpg", 2, "冯月好"), ("red.jpg", 3, "冯月好")]
