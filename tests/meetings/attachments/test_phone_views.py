"""用手机拍照上传: one code, one phone, one record, half an hour; and nothing else, whoever has it."""

import io
from datetime import timedelta

import pytest
from sqlalchemy import select, update

from tests.files.samples import pdf, photograph
from tests.meetings.helpers import loaded, started
from tests.meetings.ready import ready
from tests.rulebook.rules import set_rule
from tests.support.actions import confirm
from tests.support.cast import account, one, unit
from tests.support.log import logged
from tests.support.visitor import HTMX
from xiqiao.accounts.models import Grant
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import moment
from xiqiao.core.roles import Role
from xiqiao.meetings.models import PhoneUpload
from xiqiao.meetings.records.phone_uploads import open_upload, valid_upload
from xiqiao.meetings.settings import PHONE_MINUTES

PHONE = {"agent": "Mozilla/5.0 (Linux; Android 8) Chrome/70 Mobile", "address": "192.168.1.20"}
FILES = "/meetings/1/files"


def new_code():
    """Issue a code as 冯月好, who writes the first record, and return its URL."""
    return f"/u/{open_upload(loaded(1), by=account('feng'), at=now()).code}"


@pytest.fixture
def code(hold, in_db):
    """The URL of a code for a draft of 东一, which holds words that no phone should see."""
    hold(ready, "东一")
    return in_db(new_code)


@pytest.fixture
def phone(visitor):
    return lambda: visitor(**PHONE)


def send(phone, code, *pages, htmx=False, status=200):
    form = phone.open(code)
    files = [(io.BytesIO(content), f"IMG_{number}.jpg") for number, content in enumerate(pages, 1)]
    return phone.submit(form, code, htmx=htmx, photo=files or None, status=status)


def watched(page):
    """The URL at which the page asks for changes."""
    return next(div["hx-get"] for div in page.document.all("div") if div.get("class") == "watch")


def test_phone_page_shows_the_record_title_but_none_of_its_content(phone, code):
    page = phone().open(code)
    assert "十一月党员大会" in page
    for words in ("修缮", "罗耀祥", "李丽华", "温家兴", "冯月好", "东一", "应到", "主导航", "登录", 'href="/meetings'):
        assert words not in page


def test_phone_uploads_keep_their_order_and_appear_at_once_for_the_recorder(visitor, code, phone, in_db):
    feng, hand = visitor("feng"), phone()
    watch = watched(feng.open(FILES))
    feng.open(watch, status=204, htmx=True)
    send(phone(), code, pdf(), status=422)
    assert "已收到 2 张" in send(hand, code, photograph("red"), photograph("blue"))
    assert "请先选照片" in send(hand, code, status=422)
    assert "<html" not in send(hand, code, photograph("green"), htmx=True, status=201)
    assert in_db(lambda: [each.file.name for each in loaded(1).files]) == ["IMG_1.jpg", "IMG_2.jpg", "IMG_1.jpg"]
    fresh = feng.open(watch, htmx=True)
    assert "共 3 个附件" in fresh
    assert "<html" not in fresh
    assert "<h1" in hand.client.get(code, headers={**HTMX, "HX-Target": "main"}).text


def test_upload_code_is_bound_to_the_first_phone_that_uses_it(code, phone):
    first, other = phone(), phone()
    form = other.open(code)
    send(first, code, photograph("red"))
    other.open(code, status=404)
    for url in (code, f"{code}/finish"):
        other.submit(form, url, status=404)
    send(first, code, photograph("green"))


def test_finishing_on_the_phone_invalidates_the_upload_code(code, phone, in_db):
    hand = phone()
    form = send(hand, code, photograph("red"))
    assert "共 1 张" in hand.submit(form, f"{code}/finish", status=200)
    hand.open(code, status=404)
    assert in_db(lambda: logged("meeting.phone_closed")) == [
        "冯月好会议记录 十一月党员大会 的手机上传二维码失效：手机端已完成"
    ]
    second = in_db(new_code)
    send(hand, second, photograph("red"))
    phone().open(second, status=404)  # a photograph that was there already binds the code too
    assert "已收到 1 张" in send(hand, second, photograph("blue"))


def expire():
    db.session.execute(update(PhoneUpload).values(expires_at=now()))


def finalise():
    confirm(loaded(1))


def disable_issuer():
    feng = account("feng")
    feng.disabled_at, feng.disabled_reason = now(), "调离"


def remove_role():
    db.session.execute(update(Grant).values(unit_id=unit("西一").id).filter_by(role=Role.RECORDER))


@pytest.mark.parametrize("end", [expire, finalise, disable_issuer, remove_role])
def test_expired_or_revoked_upload_code_gives_the_same_404_as_a_wrong_code(code, phone, in_db, end):
    hand = phone()
    form = hand.open(code)
    in_db(end)
    gone = hand.open(code, status=404)
    assert gone.words == hand.open(code[:-3] + "abc", status=404).words
    hand.submit(form, code, status=404)


def test_upload_code_ends_when_replaced_or_closed_by_the_recorder(visitor, code, phone, in_db):
    feng = visitor("feng")
    page = feng.open(FILES)
    feng.submit(page, "/meetings/1/phone")
    feng.open(watched(page), htmx=True)  # other windows show the new code
    phone().open(code, status=404)
    second = f"/u/{in_db(lambda: one(PhoneUpload, closed_at=None).code)}"
    in_db(lambda: open_upload(started("东二"), by=account("lin"), at=now()))
    phone().open(second)
    feng.post("/meetings/1/phone/closing")
    phone().open(second, status=404)
    assert in_db(lambda: logged("meeting.phone_closed")) == [
        "冯月好会议记录 十一月党员大会 的手机上传二维码失效：重新生成了二维码",
        "冯月好会议记录 十一月党员大会 的手机上传二维码失效：记录人关闭",
    ]


def test_upload_code_expires_after_the_configured_number_of_minutes(start):
    meeting, issued_at = start("东一"), now()
    set_rule(PHONE_MINUTES, 45, today())
    upload = open_upload(meeting, by=account("feng"), at=issued_at)
    valid = [valid_upload(meeting, issued_at + timedelta(minutes=minutes)) for minutes in (-1440, 0, 44, 45)]
    assert valid == [None, upload, upload, None], "the first: the clock was set back"


def test_upload_code_gives_no_access_to_other_pages(code, phone):
    hand = phone()
    send(hand, code, photograph("red"))
    for path in ("", "/files", "/files/1", "/documents/record.docx"):
        assert hand.open(f"/meetings/1{path}", status=303).location.startswith("/sign-in")
    for path in ("files", "files/1/removal", "phone", "confirmation"):
        hand.post(f"/meetings/1/{path}", status=401)


def test_upload_code_is_stored_in_no_table_or_log_entry(code, phone, in_db):
    send(phone(), code, photograph("red"))
    proof = code.rpartition("-")[2]
    with in_db:
        assert proof not in str(
            [vars(row) for model in (Entry, PhoneUpload) for row in db.session.scalars(select(model))]
        )
        until = moment(one(PhoneUpload).expires_at)
    assert in_db(lambda: logged("meeting."))[-2:] == [
        f"冯月好为会议记录 十一月党员大会 生成了手机拍照上传的二维码，{until} 前有效",
        "冯月好给会议记录 十一月党员大会 添加了附件 IMG_1.jpg（手机上传）",
    ]
