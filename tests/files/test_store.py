"""Files: the type by content, hostile ones refused with a sentence, photos without their secrets, bytes before the row."""

import hashlib
import io
import os
import threading
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import quote

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image, ImageOps
from werkzeug.datastructures import FileStorage

from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files import uploads
from xiqiao.files.models import File
from xiqiao.files.secrecy import first_page
from xiqiao.files.settings import DOCX, XLSX
from xiqiao.files.store import path_of, send, store_content, store_file
from xiqiao.files.uploads import clean_file_name, inspect
from xiqiao.files.word_templates import refuse_without_fields


def picture(image_format="JPEG", size=(64, 48), **options):
    target = io.BytesIO()
    Image.new("RGB", size, (200, 16, 46)).save(target, image_format, **options)
    return target.getvalue()


def office(*members, text="支部党员大会", comment=b""):
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for member in members:
            archive.writestr(member, f"<w:t>{text}</w:t>" if member.endswith("xml") else b"x")
        archive.comment = comment
    return target.getvalue()


def pdf(drawing=""):
    """`drawing`: the operators of its only page."""
    from pypdf import PdfWriter
    from pypdf.generic import DictionaryObject, NameObject, StreamObject

    writer, target = PdfWriter(), io.BytesIO()
    page = writer.add_blank_page(200, 200)
    if drawing:
        font = {"/Type": "/Font", "/Subtype": "/Type1", "/BaseFont": "/Helvetica", "/Encoding": "/WinAnsiEncoding"}
        names = DictionaryObject({NameObject(key): NameObject(value) for key, value in font.items()})
        fonts = DictionaryObject({NameObject("/F1"): names})
        page[NameObject("/Resources")] = DictionaryObject({NameObject("/Font"): fonts})
        stream = StreamObject()
        stream.set_data(drawing.encode("ascii"))
        page[NameObject("/Contents")] = writer._add_object(stream.flate_encode())
    writer.write(target)
    return target.getvalue()


GOOD = {
    "照片.jpg": (picture(), "image/jpeg"),
    "图.png": (picture("PNG"), "image/png"),
    "图.webp": (picture("WEBP"), "image/webp"),
    "纪要.docx": (office("[Content_Types].xml", "word/document.xml"), DOCX),
    "名册.xlsx": (office("[Content_Types].xml", "xl/workbook.xml"), XLSX),
    "通知.pdf": (pdf(), "application/pdf"),
    "名字骗人.exe": (picture(), "image/jpeg"),
}


@pytest.mark.parametrize("name", GOOD)
def test_what_is_allowed_comes_in_by_its_content_whatever_its_name(name):
    content, mime = GOOD[name]
    assert inspect(content, name).mime == mime


def test_what_is_hostile_or_broken_is_refused_with_a_sentence():
    for kind, content, sentence in [
        ("empty", b"", "空的"),
        ("text", b"hello", "只能上传"),
        ("html", b"<!doctype html><script>alert(1)</script>", "只能上传"),
        ("svg", b'<svg xmlns="http://www.w3.org/2000/svg"><script/></svg>', "只能上传"),
        ("gif", b"GIF89a" + b"\0" * 20, "只能上传"),
        ("program", b"MZ" + b"\0" * 100, "只能上传"),
        ("old word", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 100, "另存为"),
        ("plain zip", office("readme.txt"), "压缩包"),
        ("torn zip", office("word/document.xml")[:40], "损坏"),
        ("torn picture", picture()[:200], "损坏"),
        ("macro", office("word/document.xml", "word/vbaProject.bin"), "宏"),
        ("bomb", office("word/document.xml", text="0" * 30_000_000), "解压后过大"),
        ("many members", office("xl/workbook.xml", *map(str, range(5001))), "解压后过大"),
        ("too large", b"%PDF-" + b"0" * uploads.LARGEST, "20 MB"),
    ]:
        with pytest.raises(RuleBroken, match=sentence):
            inspect(content, "附件")
            pytest.fail(f"taken: {kind}")


def test_a_photograph_of_50_megapixels_is_taken():
    assert inspect(picture(size=(8192, 6144)), "照片.jpg").mime == "image/jpeg"


def test_a_picture_of_too_many_pixels_is_refused_before_it_is_decoded(monkeypatch):
    monkeypatch.setattr(uploads, "PIXELS_MOST", 64 * 48 - 1)
    with pytest.raises(RuleBroken, match="像素过大"):
        inspect(picture(), "x.jpg")


def test_place_time_and_device_vanish_from_a_photo_and_it_stands_upright():
    exif = Image.Exif()
    exif[0x010F], exif[0x0112], exif[0x8825] = "SecretPhone", 6, {1: "N", 2: (22.9, 0, 0)}
    photograph = picture(exif=exif.tobytes(), comment=b"hidden words") + b"PK\x03\x04 a polyglot's tail"
    assert b"SecretPhone" in photograph  # the control
    inspected = inspect(photograph, "x.jpg")
    assert not any(word in inspected.content for word in (b"SecretPhone", b"hidden", b"polyglot"))
    image = Image.open(io.BytesIO(inspected.content))
    assert not image.getexif()
    assert image.size == (48, 64)  # turned as the camera said


def test_a_large_photo_is_made_smaller_and_has_a_thumbnail():
    inspected = inspect(picture(size=(5000, 1000)), "x.jpg")
    assert Image.open(io.BytesIO(inspected.content)).size == (2400, 480)
    assert Image.open(io.BytesIO(inspected.thumbnail)).size == (480, 96)


def test_large_pictures_are_made_small_one_at_a_time_and_before_anything_copies_them(monkeypatch):
    """Five scans sent at once took 3.4 GB."""
    turned, busy, exif_transpose = [], threading.Lock(), ImageOps.exif_transpose

    def turn(image):
        assert busy.acquire(blocking=False), "two at once"
        turned.append(max(image.size))
        time.sleep(0.01)
        busy.release()
        return exif_transpose(image)

    monkeypatch.setattr(ImageOps, "exif_transpose", turn)
    with ThreadPoolExecutor(5) as threads:
        assert len([*threads.map(inspect, [picture("PNG", (3000, 10))] * 5, ["扫描.png"] * 5)]) == 5
    assert turned == [uploads.LONGEST_SIDE] * 5


@pytest.mark.parametrize(("image_format", "mode"), [("PNG", "RGBA"), ("WEBP", "RGBA"), ("PNG", "P")])
def test_transparency_and_palettes_survive(image_format, mode):
    target = io.BytesIO()
    Image.new("RGBA", (8, 8), (1, 2, 3, 0)).convert(mode).save(target, image_format)
    assert Image.open(io.BytesIO(inspect(target.getvalue(), "x").content)).has_transparency_data


def test_no_file_beyond_the_limit_is_dropped_without_a_word(context):
    files = [FileStorage(io.BytesIO(picture()), name) for name in ("", "1.jpg", "2.jpg", "3.jpg", "4.jpg")]
    received = uploads.inspect_uploads(files, limit=2)
    assert [(file.name, "太多" in file.fault) for file in received] == [
        ("1.jpg", False),
        ("2.jpg", False),
        ("3.jpg", True),
    ]


@pytest.mark.parametrize(
    ("name", "text", "warned"),
    [("机密★会议.docx", "", True), ("纪要.docx", "密级：秘密", True), ("纪要.docx", "绝 密 ★ 长期", True), ("纪要.docx", "秘密级文件", True),
     ("内部秘密.docx", "", True), ("纪要.docx", "无记名投票，注意保密", False), ("纪要.docx", "书记讲了保密纪律", False), ("通知.docx", "联系密切", False),
     ("纪要（秘密）.docx", "", True), ("【秘密】纪要.docx", "", True), ("纪要-秘密.docx", "", True), ("保守党的秘密的规定.docx", "", False),
     ("通知.docx", "不要告诉别人手机密码", False), ("通知.docx", "杜绝密切接触", False), ("通知.docx", "01</w:p>秘密</w:p>西樵镇", True)],
)  # fmt: skip
def test_secrecy_words_in_the_name_or_on_the_first_page_are_warned_about(name, text, warned):
    inspected = inspect(office("word/document.xml", text=text or "会议"), name)
    assert (inspected.warning is not None) is warned


def test_the_text_of_a_drawing_is_not_read():
    """A plan of 200,000 pieces of text took 25 seconds."""
    for lines, text in ((1, "plan"), (60_000, "")):
        assert first_page(pdf("BT /F1 9 Tf (plan) Tj ET\n" * lines), "application/pdf") == text


def test_signs_that_open_no_tag_cost_no_time():
    """Searched for the end of a tag from each of them, 371 octets took 12 seconds."""
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", "<" * 100_000)
    began = time.process_time()
    assert inspect(target.getvalue(), "纪要.docx").mime == DOCX
    with pytest.raises(RuleBroken, match="没有字段"):
        refuse_without_fields(target.getvalue())
    assert time.process_time() - began < 3


@given(st.binary(max_size=300))
def test_no_bytes_upset_the_inspection(content):
    try:
        inspected = inspect(content, "x")
    except RuleBroken as error:
        refusal = error.sentence
        assert refusal.endswith("。")
    else:
        assert inspected.content


@given(
    st.sampled_from([content for content, _ in GOOD.values()]), st.integers(0, 400), st.binary(min_size=1, max_size=8)
)
def test_no_damaged_file_upsets_the_inspection(content, at, noise):
    damaged = content[:at] + noise + content[at + len(noise) :]
    try:
        inspect(damaged, "x")
    except RuleBroken as error:
        assert error.sentence  # noqa: PT017  # either is right; anything else is a fault


@pytest.mark.parametrize(
    ("sent_name", "expected"),
    [("纪要.docx", "纪要.docx"), ("../../etc/passwd", "passwd"), ("C:\\桌面\\名册.xlsx", "名册.xlsx"), ("", "附件"), ("a\r\nX: y.pdf", "aX: y.pdf"),
     ("长" * 300 + ".pdf", "长" * 110 + ".pdf"), ("3.5支部党员大会会议记录", "3.5支部党员大会会议记录"), ("\u202egpj.exe", "gpj.exe")],
)  # fmt: skip
def test_a_name_is_only_a_name(sent_name, expected):
    assert clean_file_name(sent_name) == expected


def test_the_same_bytes_are_kept_once_and_their_row_follows_them(app, person):
    with app.app_context():
        first, second = (
            store_file(inspect(GOOD["通知.pdf"][0], name), name, by=person("feng"), at=now())
            for name in ("一.pdf", "二.pdf")
        )
        assert first.digest == second.digest == hashlib.sha256(path_of(first.digest).read_bytes()).hexdigest()
        assert db.session.query(File).count() == 2
        assert (first.octets, first.stored_by_id) == (len(GOOD["通知.pdf"][0]), person("feng").id)
        entry = db.session.query(Entry).order_by(Entry.seq.desc()).first()
        assert (entry.act, entry.ref_title) == ("file.stored", "二.pdf")


def test_bytes_are_on_the_disk_before_they_have_their_name(app, monkeypatch):
    """fsync of the file, then the rename, then fsync of the folder."""
    steps = []
    fsync, replace = os.fsync, Path.replace
    monkeypatch.setattr("xiqiao.files.store.os.fsync", lambda descriptor: (steps.append("fsync"), fsync(descriptor)))
    monkeypatch.setattr(Path, "replace", lambda self, target: (steps.append("rename"), replace(self, target))[1])
    with app.app_context():
        digest = store_content(b"some bytes")
        assert path_of(digest).read_bytes() == b"some bytes"
    assert steps == ["fsync", "rename", "fsync"]


def test_a_crash_before_the_rename_leaves_no_file_of_that_name(app, monkeypatch):
    def crash(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(Path, "replace", crash)
    with app.app_context():
        with pytest.raises(KeyboardInterrupt):
            store_content(b"other bytes")
        assert not path_of(hashlib.sha256(b"other bytes").hexdigest()).exists()


@pytest.mark.parametrize(
    ("name", "disposition", "added"),
    [("照片.jpg", "inline", ""), ("通知.pdf", "attachment", ""), ("名字骗人.exe", "inline", ".jpg")],
)
def test_a_file_is_sent_sandboxed_under_both_names(app, person, name, disposition, added):
    with app.test_request_context():
        file = store_file(inspect(GOOD[name][0], name), name, by=person("feng"), at=now())
        headers = send(file).headers
        assert headers["Content-Type"] == GOOD[name][1]
        assert "sandbox" in headers["Content-Security-Policy"]
        assert headers["Content-Disposition"].startswith(f"{disposition}; filename=file-{file.digest[:8]}.")
        assert headers["Content-Disposition"].endswith(f"filename*=UTF-8''{quote(name)}{added}")


def test_a_file_is_reached_only_through_what_it_belongs_to(app):
    to_files = [rule for rule in app.url_map.iter_rules() if {"file_id", "file_code"} & rule.arguments]
    assert to_files
    assert not [rule.rule for rule in to_files if len(rule.arguments) < 2]
