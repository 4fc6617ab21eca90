"""附件 of a record: kept in order with their digest, frozen with it, shown small, and never to those who may not."""

import io
import re

import pytest
from PIL import Image

from tests.files.samples import pdf, photograph, transparent_picture
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.ready import page_called, ready, with_pages
from tests.support.actions import confirm, reopen
from tests.support.log import logged
from tests.support.visitor import links_on
from xiqiao.files.disk import path_of
from xiqiao.files.secrecy import MARKED
from xiqiao.meetings.attachments.actions import last_removal
from xiqiao.meetings.papers.record import as_jpeg

RECORD, FILES, CHECKING = "/meetings/1", "/meetings/1/files", "/meetings/1/checking"
VERSION = "/meetings/1/versions/1"


@pytest.fixture
def feng(visitor, hold):
    """The recorder of a complete draft of 东一."""
    hold(ready, "东一")
    return visitor("feng")


def upload(person, *files, status=303):
    return person.fill_in(FILES, status=status, file=[(io.BytesIO(content), name) for name, content in files])


def in_word():
    """Return the first picture as Word files get it."""
    return Image.open(io.BytesIO(as_jpeg(loaded(1).files[0].file.digest)))


def file_links(page):
    return [link for link in links_on(page) if "/files/" in link]


def test_attachments_are_uploaded_thumbnailed_and_downloaded(feng, in_db):
    upload(feng, ("第一页.jpg", photograph(size=(1500, 2000))), ("扫描.pdf", pdf()))
    picture, paper = file_links(feng.open(RECORD))
    assert len(feng.client.get(f"{picture}?small=y").data) < len(feng.client.get(picture).data)
    assert feng.client.get(paper).data == pdf()
    assert in_db(in_word).size == (900, 1200)
    assert "请选择文件" in upload(feng, status=409)


@pytest.mark.parametrize("mode", ["RGBA", "LA", "P"])
def test_transparent_background_of_a_picture_becomes_white_in_word(feng, in_db, mode):
    upload(feng, ("透明.png", transparent_picture("PNG", mode)))
    assert in_db(in_word).getpixel((0, 0)) == (255, 255, 255)


def test_16_bit_grey_scan_keeps_its_grey_in_word(feng, in_db):
    Image.new("I;16", (40, 30), 64 * 256).save(scan := io.BytesIO(), "PNG")
    upload(feng, ("扫描.png", scan.getvalue()))
    assert in_db(in_word).getpixel((0, 0)) == (64, 64, 64)


def test_uploading_the_original_again_restores_a_lost_file(feng, in_db):
    upload(feng, ("第一页.jpg", photograph()))
    (link,) = file_links(feng.open(RECORD))
    in_db(lambda: path_of(loaded(1).files[0].file.digest).unlink())
    assert feng.client.get(link).status_code == 410
    upload(feng, ("原件.jpg", photograph()))
    page = feng.open(RECORD)
    assert ("收到 1 个附件" in page, file_links(page), feng.client.get(link).status_code) == (True, [link], 200)


def test_invalid_file_is_named_and_does_not_block_the_other_uploads(feng, monkeypatch):
    upload(feng, ("坏的.jpg", b"\xff\xd8\xff\xe0 no picture"), ("绝密.jpg", photograph()), ("程序.exe", b"MZ"))
    page = feng.open(FILES)
    for words in ("收到 1 个附件", "坏的.jpg：图片已损坏", "程序.exe：只能上传", MARKED):
        assert words in page
    monkeypatch.setattr("xiqiao.meetings.attachments.actions.MOST_FILES", 3)
    for colour, name, status, words in (
        ("white", "重复.jpg", 200, "共 1 个"),
        ("red", "机密.jpg", 201, MARKED),
        ("blue", "三.jpg", 201, "共 3 个"),
        ("green", "四.jpg", 422, "最多 3 个附件"),
    ):
        assert words in feng.post(FILES, True, status, file=(io.BytesIO(photograph(colour)), name))


def test_attachments_can_be_reordered_removed_and_the_last_removal_undone(feng, in_db, begin):
    in_db(lambda: with_pages(loaded(1), "一.jpg", "二.jpg", "三.jpg"))
    other = begin("东二")
    page = feng.open(FILES)
    for action, step, order in (("3/move", "up", "一三二"), ("1/move", "down", "三一二"), ("2/removal", "", "三一")):
        assert feng.submit(page, f"{FILES}/{action}", step=step).location == FILES
        assert in_db(lambda: "".join(each.file.name[0] for each in loaded(1).files)) == order
    assert "已删除 一.jpg" in feng.submit(page, f"{FILES}/1/removal", htmx=True)
    feng.open(f"{FILES}/1", status=404)
    assert in_db(lambda: last_removal(loaded(other))) is None
    assert "共 2 个附件" in feng.post(f"{FILES}/putting-back", htmx=True)
    assert in_db(lambda: logged("meeting.file"))[2:] == [
        "冯月好给会议记录 十一月党员大会 添加了附件 三.jpg（电脑上传）",
        "冯月好从会议记录 十一月党员大会 去掉了附件 二.jpg",
        "冯月好从会议记录 十一月党员大会 去掉了附件 一.jpg",
        "冯月好把附件 一.jpg 放回了会议记录 十一月党员大会",
    ]


def test_only_readers_of_the_record_can_open_its_attachments(visitor, feng, in_db):
    upload(feng, ("一.jpg", photograph()))
    (path,) = file_links(feng.open(RECORD))
    visitor("ji").open(path, 403)
    Clerk(feng, f"{RECORD}/minutes").press("没有", "criticism")
    for login, status in (("ji", 200), ("liang", 200), ("hebo", 404), ("jie", 404), ("axi", 404)):
        assert visitor(login).client.get(path).status_code == status, login
    assert visitor().client.get(path).status_code == 303
    in_db(lambda: confirm(loaded(1)))
    assert visitor("hebo").client.get(path).status_code == 200


@pytest.mark.parametrize("by_mark", [True, False], ids=["an item is marked", "a life meeting"])
def test_attachments_of_a_record_with_criticism_are_hidden_from_the_village(visitor, in_db, by_mark):
    with in_db:
        meeting = ready("东一", kinds=("members_meeting",) if by_mark else ("life_meeting",))
        meeting.sitting.items[-1].is_criticism = by_mark
        digest = with_pages(meeting, "张三的意见.jpg").files[0].file.digest
    visitor("liang").open(FILES, status=403)  # although he keeps records
    visitor("liang").post(f"{RECORD}/phone", status=403)
    in_db(lambda: confirm(loaded(1)))
    path, (frozen_path,) = f"{FILES}/1", file_links(visitor("feng").open(VERSION))
    for login, reads in (("feng", True), ("mai", True), ("liang", False)):
        somebody = visitor(login)
        for url in (path, f"{path}?small=y", frozen_path, f"/meetings/photographs/{digest}"):
            assert somebody.client.get(url).status_code == (200 if reads else 403), (login, url)
        for url in (RECORD, VERSION, f"{RECORD}/documents/print"):
            assert ("张三的意见" in somebody.open(url)) is reads, (login, url)
        assert ("<h2>附件" in somebody.open(VERSION)) is reads, login
    assert "有 1 个附件" in visitor("ji").open(RECORD)
    if by_mark:
        in_db(lambda: setattr(loaded(1).sitting.items[-1], "is_criticism", False))
        statuses = [visitor("liang").client.get(url).status_code for url in (path, frozen_path)]
        assert statuses == [200, 403], "the version that was finalised keeps what it withheld"


def test_final_version_keeps_an_attachment_removed_after_reopening(visitor, feng, in_db):
    with in_db:
        meeting = with_pages(loaded(1), "一.jpg", "二.jpg")
        confirm(meeting)
        reopen(meeting, "换一张清楚的")
    feng.post(f"{FILES}/1/removal", status=303)
    first, second = file_links(feng.open(VERSION))
    assert feng.client.get(first).data == page_called("一.jpg").inspected.content
    assert feng.client.get(second).data == page_called("二.jpg").inspected.content
    assert re.search(r"二.jpg [^，]*，冯月好 SHA", visitor("liang").open(VERSION).words)
    feng.open(first.replace("/versions/1/", "/versions/2/"), status=404)
    later = in_db(lambda: with_pages(loaded(1), "后来的.jpg").files[-1].file_id)
    feng.open(f"{VERSION}/files/{later}", status=404)
    visitor("liang").open(first, status=403)
    in_db(lambda: loaded(1).note_answers("criticism"))
    visitor("liang").open(second)
    in_db(lambda: setattr(loaded(1).sitting.items[-1], "is_criticism", True))
    visitor("liang").open(second, status=403)  # criticism that is marked later counts too


def test_check_against_the_paper_record_names_the_checker_and_can_be_undone(visitor, feng, in_db):
    wen = visitor("wen")
    assert feng.fill_in(FILES, CHECKING).location == RECORD
    assert "已与纸质记录核对：冯月好" in wen.open(RECORD)
    assert "冯月好，" in wen.open(f"{RECORD}/documents/print").words.partition("核对")[2]
    wen.post(CHECKING, act="undo")
    wen.post(CHECKING, status=409, act="undo")
    assert "已与纸质记录核对" not in feng.open(RECORD)
    assert in_db(lambda: logged("meeting."))[-2:] == [
        "冯月好与纸质记录核对了会议记录 十一月党员大会",
        "温家兴撤销了会议记录 十一月党员大会 的已核对",
    ]


def test_restoring_a_removed_file_restores_the_earlier_paper_check(visitor, feng, in_db):
    upload(feng, ("一.jpg", photograph()))
    feng.post(CHECKING)
    assert "已逐字核对" in feng.post(f"{FILES}/1/removal", htmx=True)
    visitor("wen").post(CHECKING)
    feng.post(f"{FILES}/putting-back")
    assert "冯月好在" in feng.open(FILES), "the later check did not see this file"


def test_paper_check_is_flagged_as_outdated_after_a_file_or_text_changes(feng):
    feng.post(CHECKING)
    upload(feng, ("一.jpg", photograph()))
    assert "核对之后内容或附件又改过" in feng.open(FILES)
    feng.post(CHECKING)
    assert "又改过" not in feng.open(FILES)
    feng.fill_in(f"{RECORD}/minutes", f"{RECORD}/items/1", **{"item1-text": "补写"})
    assert "又改过" in feng.open(FILES)
