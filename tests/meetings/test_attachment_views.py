"""附件 of a record: kept in order with their digest, frozen with it, shown small, and never to those who may not."""

import io
import json
import zlib

import pytest
from PIL import Image

from tests.actions import confirm, reopen
from tests.cast import account
from tests.files.test_store import pdf
from tests.meetings.conftest import committed, loaded
from tests.meetings.ready import finalised, photograph, ready
from tests.meetings.test_papers import logged
from xiqiao.audit.models import canonical
from xiqiao.core.clock import now
from xiqiao.files.secrecy import MARKED
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments import add_files, last_removal, remove_file
from xiqiao.meetings.documents.record_papers import as_jpeg
from xiqiao.meetings.minutes import write_item
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records import Record
from xiqiao.meetings.redaction import without_criticism
from xiqiao.meetings.snapshot import content_in, digest_of, is_unchanged
from xiqiao.meetings.version_differences import differences


def page_called(name):
    """A picture of its own for each name."""
    return Received(name, inspect(photograph(size=(100 + zlib.crc32(name.encode()) % 1000, 100)), name))


def with_pages(meeting, *names):
    add_files(meeting, [page_called(name) for name in names], by=account("feng"), at=now())
    return committed(meeting)


def test_a_version_of_the_first_layout_still_verifies_and_reads(context):
    """As it was stored before files had rows of their own: no `checked`, files by name and digest alone."""
    meeting = finalised("东一")
    content = json.loads(meeting.versions[-1].content)
    old = {key: value for key, value in content.items() if key != "checked"}
    old |= {"layout": 1, "files": [{"name": "签到表.pdf", "sha256": "ab" * 32, "octets": 5}]}
    text = canonical(old)
    version = MeetingVersion(content=text, sha256=digest_of(text))
    assert is_unchanged(version)
    record = Record(content_in(version))
    assert (record.checked_text, [file["name"] for file in record.files]) == ("", ["签到表.pdf"])
    assert without_criticism(content_in(version))["files"] == record.files
    assert {change.label for change in differences(old, content)} == {"附件"}


# -- at the pages


@pytest.fixture
def record(in_db):
    """A record of 东一 that is begun, at its address."""
    return f"/meetings/{in_db(lambda: ready('东一').id)}"


def upload(visitor, record, *files, status=303):
    return visitor.fill_in(
        f"{record}/files", status=status, file=[(io.BytesIO(content), name) for name, content in files]
    )


def links(page):
    return [link["href"] for link in page.document.all("a") if "/files/" in link["href"]]


def test_papers_are_added_shown_small_and_opened(visitor, record, in_db):
    feng = visitor("feng")
    upload(feng, record, ("第一页.jpg", photograph(size=(1500, 2000))), ("扫描.pdf", pdf()))
    picture, paper = links(feng.open(record))
    assert len(feng.client.get(f"{picture}?small=y").data) < len(feng.client.get(picture).data)
    assert feng.client.get(paper).data == pdf()
    assert Image.open(io.BytesIO(in_db(lambda: as_jpeg(loaded(1).files[0].file.digest)))).size == (900, 1200)
    assert "请选择文件" in upload(feng, record, status=409)


@pytest.mark.parametrize("mode", ["RGBA", "LA", "P"])
def test_the_transparent_ground_of_a_picture_is_white_in_word(visitor, record, in_db, mode):
    picture = io.BytesIO()
    Image.new("RGBA", (40, 40)).convert(mode).save(picture, "PNG")
    upload(visitor("feng"), record, ("透明.png", picture.getvalue()))
    printed = Image.open(io.BytesIO(in_db(lambda: as_jpeg(loaded(1).files[0].file.digest))))
    assert printed.getpixel((0, 0)) == (255, 255, 255)


def test_one_spoilt_file_keeps_no_other_out_and_is_named(visitor, record, monkeypatch):
    feng = visitor("feng")
    upload(feng, record, ("坏的.jpg", b"\xff\xd8\xff\xe0 no picture"), ("绝密.jpg", photograph()), ("程序.exe", b"MZ"))
    page = feng.open(f"{record}/files")
    for words in ("收到 1 个附件", "坏的.jpg：图片已损坏", "程序.exe：只能上传", MARKED):
        assert words in page
    monkeypatch.setattr("xiqiao.meetings.attachments.MOST_FILES", 3)
    for colour, name, status, words in (
        ("white", "重复.jpg", 200, "共 1 个"),
        ("red", "机密.jpg", 201, MARKED),
        ("blue", "三.jpg", 201, "共 3 个"),
        ("green", "四.jpg", 422, "最多 3 个附件"),
    ):
        assert words in feng.post(f"{record}/files", True, status, file=(io.BytesIO(photograph(colour)), name))


def test_pages_are_put_in_order_taken_off_and_the_last_of_them_put_back(visitor, in_db, begin):
    in_db(lambda: with_pages(ready("东一"), "一.jpg", "二.jpg", "三.jpg"))
    other = begin("东二")
    feng, files = visitor("feng"), "/meetings/1/files"
    page = feng.open(files)
    for action, step, order in (("3/move", "up", "一三二"), ("1/move", "down", "三一二"), ("2/removal", "", "三一")):
        assert feng.submit(page, f"{files}/{action}", step=step).location == files
        assert in_db(lambda: "".join(each.file.name[0] for each in loaded(1).files)) == order
    assert "去掉了 一.jpg" in feng.submit(page, f"{files}/1/removal", htmx=True)
    feng.open(f"{files}/1", status=404)
    assert in_db(lambda: last_removal(loaded(other))) is None
    assert "共 2 个附件" in feng.post(f"{files}/putting-back", htmx=True)
    assert logged(in_db, "meeting.file")[2:] == [
        "冯月好给会议记录 十一月党员大会 添加了附件 三.jpg（电脑上传）",
        "冯月好从会议记录 十一月党员大会 去掉了附件 二.jpg",
        "冯月好从会议记录 十一月党员大会 去掉了附件 一.jpg",
        "冯月好把附件 一.jpg 放回了会议记录 十一月党员大会",
    ]
    in_db(lambda: confirm(loaded(1)))
    feng.open(files, status=409)


def test_who_may_read_the_record_opens_its_papers_and_nobody_else(visitor, record, in_db):
    feng = visitor("feng")
    upload(feng, record, ("一.jpg", photograph()))
    (path,) = links(feng.open(record))
    for login, status in (("ji", 200), ("liang", 200), ("hebo", 404), ("jie", 404), ("axi", 404)):
        assert visitor(login).client.get(path).status_code == status, login
    assert visitor().client.get(path).status_code == 303
    in_db(lambda: confirm(loaded(1)))
    assert visitor("hebo").client.get(path).status_code == 200


@pytest.mark.parametrize("by_mark", [True, False], ids=["an item is marked", "a life meeting"])
def test_papers_of_a_record_with_criticism_are_for_the_branch_and_the_office(visitor, in_db, by_mark):
    with in_db:
        meeting = ready("东一", kinds=("members_meeting",) if by_mark else ("life_meeting",))
        meeting.sitting.items[-1].is_criticism = by_mark
        key = with_pages(meeting, "张三的意见.jpg").id
    (path,) = links(visitor("feng").open(f"/meetings/{key}"))
    with in_db:
        confirm(loaded(key))
        ((file_id, digest),) = [(each.file_id, each.file.digest) for each in loaded(key).files]
    frozen_path = f"/meetings/{key}/versions/1/files/{file_id}"
    for login, reads in (("feng", True), ("mai", True), ("liang", False)):
        somebody = visitor(login)
        for address in (path, f"{path}?small=y", frozen_path, f"/meetings/photographs/{digest}"):
            assert somebody.client.get(address).status_code == (200 if reads else 403), (login, address)
        for address in (f"/meetings/{key}", f"/meetings/{key}/versions/1", f"/meetings/{key}/documents/print"):
            assert ("张三的意见" in somebody.open(address)) is reads, (login, address)
    assert "有 1 个附件" in visitor("ji").open(f"/meetings/{key}")
    if by_mark:
        in_db(lambda: setattr(loaded(key).sitting.items[-1], "is_criticism", False))
        statuses = [visitor("liang").client.get(address).status_code for address in (path, frozen_path)]
        assert statuses == [200, 403], "the version that was finalised keeps what it withheld"


def test_who_keeps_records_but_reads_no_criticism_does_not_handle_its_papers(visitor, in_db):
    key = in_db(lambda: with_pages(ready("东一", kinds=("life_meeting",)), "一.jpg").id)
    liang = visitor("liang")
    liang.open(f"/meetings/{key}/files", status=403)
    assert liang.post(f"/meetings/{key}/phone").status == 403


def test_a_finalised_page_is_there_after_the_record_was_reopened_and_the_page_taken_off(visitor, in_db):
    with in_db:
        meeting = with_pages(ready("东一"), "第一页.jpg", "第二页.jpg")
        confirm(meeting)
        reopen(meeting, "换一张清楚的")
        remove_file(meeting, meeting.files[0], by=account("feng"), at=now())
        key = meeting.id
    feng = visitor("feng")
    path, _ = paths = links(feng.open(f"/meetings/{key}/versions/1"))
    assert [feng.client.get(each).data for each in paths] == [
        page_called(f"第{number}页.jpg").inspected.content for number in "一二"
    ]
    feng.open(path.replace("/versions/1/", "/versions/2/"), status=404)
    later = in_db(lambda: with_pages(loaded(key), "后来的.jpg").files[-1].file_id)
    feng.open(f"/meetings/{key}/versions/1/files/{later}", status=404)
    for is_criticism, status in ((False, 200), (True, 403)):
        with in_db:
            loaded(key).sitting.items[-1].is_criticism = is_criticism
        assert visitor("liang").client.get(path).status_code == status, "criticism that is marked later counts too"


def test_the_mark_that_it_was_compared_says_who_and_when_and_can_be_taken_back(visitor, record, in_db):
    feng, wen = visitor("feng"), visitor("wen")
    assert feng.fill_in(f"{record}/files", f"{record}/checking").location == record
    assert "已标明" in feng.open(record)
    assert "已与纸质记录核对：冯月好" in wen.open(record)
    assert "冯月好，" in wen.open(f"{record}/documents/print").words.partition("核对")[2]
    wen.post(f"{record}/checking", act="undo")
    assert "已撤销核对" in wen.open(record)
    wen.post(f"{record}/checking", status=409, act="undo")
    assert "已与纸质记录核对" not in feng.open(record)
    assert logged(in_db, "meeting.")[-2:] == [
        "冯月好与纸质记录核对了会议记录 十一月党员大会",
        "温家兴撤销了会议记录 十一月党员大会 的已核对",
    ]


def test_removing_an_item_clears_the_check(visitor, begin):
    feng, record = visitor("feng"), f"/meetings/{begin(headings=['学习'])}"
    for action in ("checking", "items/1/removal"):
        feng.post(f"{record}/{action}", status=303)
    assert "已与纸质记录核对" not in feng.open(record)


def test_removing_a_file_clears_the_check_and_putting_it_back_restores_it(visitor, in_db):
    key = in_db(lambda: with_pages(ready("东一"), "一.jpg").id)
    feng, files = visitor("feng"), f"/meetings/{key}/files"
    feng.post(f"/meetings/{key}/checking")
    assert "已逐字核对" in feng.post(f"{links(feng.open(files))[0]}/removal", htmx=True)
    visitor("wen").post(f"/meetings/{key}/checking")
    feng.post(f"{files}/putting-back")
    assert "冯月好在" in feng.open(files), "the later check did not see this file"
    assert "又改过" not in feng.open(files)
    in_db(lambda: with_pages(loaded(key), "二.jpg"))
    assert "核对之后内容或附件又改过" in feng.open(files)
    feng.post(f"/meetings/{key}/checking")
    with in_db:
        meeting = loaded(key)
        write_item(meeting, meeting.sitting.items[0], {"text": "补写"}, drawn_from=1, by=None, at=now())
    assert "又改过" in feng.open(files)
