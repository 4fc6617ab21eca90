"""Work that was begun in release 1.19.0 (9942f83ec, schema 0126) is finished after the upgrade.

It was left on 27 December 2026. 杨流芳 is a 流动党员 of 东一 without a 转正日期. So was 骆归燕, whose transfer made her a
预备党员, also on the final record 1. That record's task 1 closed with report 1, which had been proposed as project 2.
陈立民 takes part in an estate of 樵园社区, and has replied to one of its two events. There are two notes of 驻点直联,
and a call for works with a picture and a chosen poem.
"""

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from tests.calendar.helpers import card_path
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.actions import reopen
from tests.support.cast import member, one, unit
from xiqiao.core.clock import today
from xiqiao.meetings.attendance.make_ups import absentees
from xiqiao.meetings.models import Task
from xiqiao.meetings.records.snapshot import is_unchanged
from xiqiao.members.models import Standing
from xiqiao.operations.nightly import nightly

#: The words of the Word file of record 1 in the release.
RELEASED = Path(__file__).with_name("9942f83ec-record.txt")
#: The events of 樵园社区 with and without the reply of 陈立民.
ANSWERED, UNANSWERED = "社区迎新座谈", "社区年终总结"
UNANSWERED_EDIT = "/calendar/events/177/edit"
CALL = "/calendar/events/231"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("9942f83ec", engine)) as app:
        yield app


def link_called(page, label):
    """Return the URL of the page's only link whose text begins with `label`."""
    (url,) = re.findall(rf'<a [^>]*href="([^"]+)"[^>]*>{label}', page.html)
    return url


def rows_in(workbook):
    return [row for row in load_workbook(BytesIO(workbook), data_only=True).active.values if row[1]][1:]


def test_transfer_of_a_hosted_member_asks_for_her_missing_confirmation(visitor, in_db):
    feng = visitor("feng")
    with in_db:
        path = f"/members/{member('杨流芳').id}/transfer"
        transfer = {"to_id": unit("东一").id, "since": str(today()), "basis": "介绍信"}
    link = link_called(feng.fill_in(path, status=422, **transfer), "登记转正")
    feng.fill_in(link, link.partition("?")[0], since="2016-6", basis="党员档案")
    feng.fill_in(path, **transfer)
    assert in_db(lambda: member("杨流芳").standing) is Standing.FULL


def test_false_probationer_is_listed_and_her_record_changes_only_by_a_correction(visitor, in_db):
    feng = visitor("feng")
    link = link_called(feng.open("/lists/probation"), "登记转正<span[^>]*>：骆归燕")
    feng.fill_in(link, since="2013-6", basis="党员档案")
    assert in_db(lambda: member("骆归燕").standing) is Standing.FULL
    paper = words_of(feng.client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
    assert paper.split() == RELEASED.read_text("utf-8").split()
    in_db(lambda: reopen(loaded(1), "骆归燕是正式党员"))
    feng.post("/meetings/1/roll", status=303)
    feng.fill_in("/meetings/1/confirmation/paper")
    paper = words_of(feng.client.get("/meetings/1/versions/2/record.docx", buffered=True).data)
    assert "应到会有表决权 10 人，实到会有表决权 9 人" in paper
    assert "骆归燕（预备党员）" not in paper
    assert in_db(lambda: all(map(is_unchanged, loaded(1).versions)))


def test_final_record_takes_a_make_up_and_keeps_its_content_and_paper(visitor, in_db):
    def versions():
        return [(version.content, version.sha256) for version in loaded(1).versions]

    feng = visitor("feng")
    before = in_db(versions)
    member_id = in_db(lambda: absentees(loaded(1).attendance)[0].member_id)
    feng.fill_in("/meetings/1/make-ups", members=member_id, made_up_on=today(), made_up_how="上门送学")
    assert "上门送学（冯月好登记）" in feng.open("/meetings/1")
    paper = words_of(feng.client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
    assert (in_db(versions), paper.split()) == (before, RELEASED.read_text("utf-8").split())


def test_official_keeps_the_answered_event_and_gets_the_other_when_it_names_his_estate(lin, visitor, in_db):
    card = in_db(lambda: card_path("陈立民"))
    page = visitor().open(card)
    assert (ANSWERED in page, UNANSWERED in page) == (True, False)
    unit_ids = in_db(lambda: [unit(name).id for name in ("樵园社区", "樵园花园")])
    lin.fill_in(UNANSWERED_EDIT, audience_units=unit_ids)
    assert UNANSWERED in visitor().open(card)


def test_upgrade_reopens_the_task_of_a_proposed_report_and_it_stays_open(visitor, in_db):
    feng = visitor("feng")
    assert "重开：事项重新办理" in feng.open("/tasks/1")
    in_db(nightly)
    assert in_db(lambda: one(Task).closed_on) is None
    tasks = feng.open("/tasks")
    assert ("解决村道积水" in tasks, "事项已办结，任务待办结" in tasks) == (True, False)


def test_notes_and_works_of_the_release_can_be_downloaded(lin, visitor):
    notes = rows_in(lin.client.get(link_called(lin.open("/outreach"), "下载2026年的记录"), buffered=True).data)
    assert [row[:5] for row in notes] == [
        ("樵东村", "12月", "2026-12-27", "陈立民", "反诈宣传"),
        ("樵西村", "12月", "2026-12-27", "周小敏", "反诈宣传"),
    ]
    feng, picture = visitor("feng"), "已收到/001 何炳坤 福字.jpg"
    with ZipFile(BytesIO(feng.client.get(f"{CALL}/artworks.zip", buffered=True).data)) as works:
        assert rows_in(works.read("作品汇总表.xlsx")) == [
            (1, "福字", "何炳坤", "已收到", None, picture),
            (2, "鱼塘月色", "何炳坤", "入选", "入选/文字作品.docx", None),
        ]
        assert works.read(picture) == feng.client.get(f"{CALL}/artworks/1/file", buffered=True).data
        assert "月照桑基水满塘" in words_of(works.read("入选/文字作品.docx"))
