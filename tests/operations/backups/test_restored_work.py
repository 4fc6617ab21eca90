"""Seats and downloaded rows go on correctly from a restored backup."""

import io

import pytest
from openpyxl import load_workbook

from tests.calendar.answers import activity
from tests.imports.books import book
from tests.imports.staged import confirmed_page, uploaded
from tests.support.cast import member, one, unit
from tests.support.undo import undo_link
from xiqiao.core.clock import today
from xiqiao.operations.backups.actions import create_backup
from xiqiao.resources.models import Lecturer

pytestmark = pytest.mark.both_engines


def restore(run, backup):
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output


def test_seat_that_a_transfer_freed_returns_with_the_restore_and_follows_the_next_transfer(run, in_db, visitor):
    with in_db:
        replies = f"/calendar/events/{activity('罗耀祥', '李丽华').id}/replies"
        transfer, to_id = f"/members/{member('罗耀祥').id}/transfer", unit("西一").id

    def seats_after_transfer(lin):
        page = lin.open(lin.fill_in(transfer, to_id=to_id, since=today(), basis="介绍信").location)
        assert "李丽华 已报名（递补） 第 2 号" in lin.open(replies).words
        return page

    before = in_db(create_backup)
    undo = undo_link(seats_after_transfer(visitor("lin")))
    after = in_db(create_backup)
    restore(run, before)
    lin = visitor("lin")
    words = lin.open(replies).words
    assert ("罗耀祥 已报名 第 1 号" in words, "李丽华 候补 第 2 号" in words) == (True, True)
    seats_after_transfer(lin)
    restore(run, after)
    lin = visitor("lin")
    lin.fill_in(undo)
    assert "已报 1 人，候补 1 人" in lin.open(replies).words
    assert "李丽华 候补 第 2 号" in lin.open(replies).words


def test_downloaded_row_finds_its_restored_record_and_never_one_that_got_the_id_of_a_lost_one(run, in_db, visitor):
    def take_in(*rows):
        lin = visitor("lin")
        confirmed_page(lin, uploaded(lin, book([["姓名", "所属单位", "系统编号"], *rows]), "lecturers"))

    def ids(*names):
        return in_db(lambda: [one(Lecturer, name=name).id for name in names])

    take_in(["甲先生", "东一", None])
    backup = in_db(create_backup)
    take_in(["乙先生", "东一", None])
    kept_id, lost_id = ids("甲先生", "乙先生")
    content = visitor("lin").client.get("/imports/lecturers/list", buffered=True).data
    codes = {row[0]: row[-1] for row in load_workbook(io.BytesIO(content)).active.values}
    restore(run, backup)
    take_in(["丙先生", "东一", None])
    take_in(["甲老师", "东一", codes["甲先生"]], ["乙老师", "东一", codes["乙先生"]])
    assert ids("甲老师", "丙先生", "乙老师") == [kept_id, lost_id, lost_id + 1]
