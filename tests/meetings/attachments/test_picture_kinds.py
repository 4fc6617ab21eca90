"""An attached picture becomes a photograph or a page, and an attachment again. Its readers stay the same."""

import pytest

from tests.meetings.attachments.helpers import LARGE, SMALL, pages, scan, widths
from tests.meetings.editor.helpers import answered, begun
from tests.meetings.helpers import loaded
from tests.support.cast import account
from tests.support.log import logged
from xiqiao.core.clock import now
from xiqiao.meetings.models import Source
from xiqiao.meetings.records.phone_uploads import open_upload

FILES = "/meetings/1/files"
TO_PHOTOGRAPH = "是现场照片"
TO_ATTACHMENT = "不作现场照片印"


@pytest.fixture
def with_pictures(visitor, in_db):
    """Return a function that types minutes, sends pictures by phone, and opens the files as the clerk."""

    def send(count=1):
        clerk = begun(visitor)
        code = in_db(lambda: f"/u/{open_upload(loaded(1), by=account('feng'), at=now()).code}")
        visitor().fill_in(code, status=200, photo=pages(count))
        return clerk.open(FILES)

    return send


def change(clerk, act, file_id=1, status=303):
    return clerk.visitor.post(f"{FILES}/{file_id}/page", status=status, act=act)


def test_picture_from_the_phone_takes_each_kind_in_turn(with_pictures):
    feng = with_pictures()
    assert widths(feng) == []
    presses = (TO_PHOTOGRAPH, "是记录本", TO_PHOTOGRAPH, TO_ATTACHMENT, "是记录本", "不作记录本")
    assert [widths(feng.press(label)) for label in presses] == [[SMALL], [LARGE], [SMALL], [], [LARGE], []]
    assert "附件：1.jpg" in feng.visitor.open("/meetings/1/documents/print")


def test_repeated_press_is_one_logged_change(with_pictures, in_db):
    feng = with_pictures()
    for act in ("photograph", "photograph", "attachment", "attachment"):
        change(feng, act)
    assert in_db(lambda: [len(logged(f"meeting.photograph_{verb}")) for verb in ("marked", "unmarked")]) == [1, 1]


def test_kind_changes_no_reader_before_or_after_the_answer_about_criticism(with_pictures, visitor):
    feng, ji = with_pictures(), visitor("ji")
    for status in (403, 200):
        for act in ("photograph", "attachment"):
            change(feng, act)
            ji.open(f"{FILES}/1", status)
            assert status == 200 or "files/1" not in ji.client.get("/meetings/1/documents/print").text
        if status == 403:
            feng.open("/meetings/1/minutes").press("没有", "criticism")


def test_caption_is_never_lost(with_pictures, in_db):
    feng = with_pictures().press(TO_PHOTOGRAPH)
    in_db(lambda: setattr(loaded(1).files[0], "words", "重温誓词"))
    assert "请先在填写记录的页面删去说明" in change(feng, "attachment", status=409)
    feng.open(FILES).press("是记录本").press(TO_PHOTOGRAPH)
    assert in_db(lambda: loaded(1).files[0].words) == "重温誓词"


def test_seventh_photograph_is_refused(with_pictures):
    feng = with_pictures(7)
    for file_id in range(1, 7):
        change(feng, "photograph", file_id)
    assert "最多印 6 张" in change(feng, "photograph", 7, status=409)
    assert widths(feng) == [SMALL] * 6


def test_scan_and_picture_of_a_record_kept_elsewhere_become_no_photograph(with_pictures, in_db):
    feng = with_pictures().press("上传", file=scan())
    assert "图片能作现场照片" in change(feng, "photograph", 2, status=409)
    in_db(lambda: setattr(loaded(1), "source", Source.PLATFORM))
    assert "图片能作现场照片" in change(feng, "photograph", status=409)


def test_final_record_keeps_the_kinds_of_its_pictures(with_pictures, in_db):
    feng = with_pictures(2).press(TO_PHOTOGRAPH)
    answered(feng.open("/meetings/1/minutes")).press("没有", "criticism").press("没有表决")
    feng.open("/meetings/1/confirmation/paper").press("登记签字并定稿")
    change(feng, "attachment", 1, status=409)
    change(feng, "photograph", 2, status=409)
    assert in_db(lambda: [file.is_photograph for file in loaded(1).files]) == [True, False]
