"""A job reads a list and stores the result; it reads it again after each answer."""

from unittest.mock import Mock

import pytest
from sqlalchemy import delete, select

from tests.imports.books import HE, HEAD, LU, book, roster, table
from tests.imports.staged import staged_rows
from tests.support.batches import confirmed
from tests.support.cast import member
from tests.support.log import log_entries
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy, RuleBroken
from xiqiao.imports.batches.files import folder, stored_sheets
from xiqiao.imports.batches.preview import sheet_findings
from xiqiao.imports.batches.rereading import read_with_answers, refuse_duplicates
from xiqiao.imports.headers.headings import SECTIONS
from xiqiao.imports.importers import Action
from xiqiao.imports.models import Batch, BatchState
from xiqiao.jobs.models import Job
from xiqiao.jobs.worker import run_next_job
from xiqiao.members.importing.importer import MembersImporter


def test_import_stores_a_column_mapping_only_if_it_was_changed_or_unclear(take_in, read_again):
    batch = take_in(book("姓名 性别 组织 学历 民族|陆金 女 东九 本科 汉"))
    assert [path.suffix for path in folder().iterdir()] == [".json"], "the upload is deleted"
    batch = read_again(batch, {"学历": "note"}, {"甲": "一"})
    assert batch.answers_about("columns") == {"组织": "", "学历": "note"}
    assert [finding.cell_text for finding in sheet_findings(batch)] == ["组织", "民族"], "of the last reading only"
    read_with_answers(batch, {"学历": ""}, {"乙": "二"}, at=now())
    assert (batch.answers_about("columns"), batch.given_answers) == ({"组织": "", "学历": ""}, {"甲": "一", "乙": "二"})


def test_two_columns_can_map_to_the_same_field_only_on_different_sheets():
    keys = {"甲": "branch", "乙": "branch", SECTIONS: "branch", "丙": "", "丁": ""}
    refuse_duplicates(MembersImporter.columns, keys, {"甲": "东一"})
    with pytest.raises(RuleBroken, match="都选了“所在支部”"):
        refuse_duplicates(MembersImporter.columns, keys)


def test_import_asks_at_most_twenty_questions_and_keeps_the_row_order(take_in):
    rows = [[*HE, f"南{number}村党总支"] for number in range(21)]
    batch = take_in(book([[*HEAD, "支部"], *rows], "乙", 甲=[HEAD, [*LU[:2], "不详"]]))
    assert [*batch.questions] == batch.unclear["units"] == [row[-1] for row in rows[:20]]
    assert [(row.sheet, row.number) for row in staged_rows(batch)][19:] == [("乙", 21), ("乙", 22), ("甲", 2)]


def test_missing_units_flag_of_an_import_is_cleared_after_the_second_reread(take_in, read_again):
    batch = take_in(roster([*HE, "东九"], more="支部"))
    for has_lacked in (True, False):
        batch = read_again(batch, units={"东九": "东二"})
        assert batch.lacked_units is has_lacked


def test_reopening_a_question_holds_back_only_the_rows_that_it_affects(take_in, read_again):
    content = roster([*HE, "东九"], [*LU, "东二"], more="支部")
    read_again(take_in(content), units={"东九": "东二"})
    batch = take_in(content)
    assert not batch.questions
    batch = read_again(batch, units={"东九": ""})
    assert [*batch.questions] == ["东九"]
    confirmed(batch)
    assert log_entries()[-1].facts == {"kind": "党员", "new": 1, "updated": 0}


def test_database_busy_error_is_raised_for_retry_but_other_errors_fail_the_batch(take_in, monkeypatch):
    monkeypatch.setattr(MembersImporter, "compare", Mock(side_effect=[KeyError(), Busy()]))
    batch = take_in(roster(HE))
    assert (batch.state, batch.fault[:5], [*folder().iterdir()]) == (BatchState.FAILED, "读取时出错", [])
    with pytest.raises(Busy):
        take_in(roster(HE))


def test_worker_rereads_a_batch_with_two_different_headers_for_one_field(take_in):
    batch = take_in(book("姓名 性别|陆金 女", 东二=table("名字 性别|陆银 女")))
    db.session.execute(delete(Job))
    read_with_answers(batch, {"姓名": "name", "名字": "name"}, {}, at=now())
    db.session.commit()
    assert run_next_job()
    assert db.session.scalar(select(Batch.state)) is BatchState.READY


def test_member_with_a_skipped_or_invalid_row_is_not_reported_as_absent(take_in):
    rows = staged_rows(take_in(book("姓名 性别 出生年月 备注|谭永福 男 _ 已转出|苏雪梅 女 不详", "东二")))
    assert ([row.action for row in rows], rows[0].target_id) == ([Action.ERROR] * 2, member("谭永福").id)


def test_import_stores_sheets_without_ditto_marks_or_id_numbers_or_addresses(take_in):
    batch = take_in(book("姓名 性别 家庭住址 备注|陆金 女 3巷 代表44068219800501123X|陆银 〃"))
    assert [cells for _, _, cells in stored_sheets(batch.id)[0].rows[1:]] == table("陆金 女 _ 代表|陆银 女")
