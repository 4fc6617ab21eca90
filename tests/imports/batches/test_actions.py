"""A batch is received, confirmed or discarded."""

import hashlib
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from functools import partial

import pytest
from sqlalchemy import select

from tests.imports.books import HE, LU, roster
from tests.imports.staged import read_now, staged_rows, stored_batch
from tests.support.batches import confirmed, outcomes
from tests.support.cast import account, member
from tests.support.days import set_age
from tests.support.log import log_entries
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.batches.actions import discard, discard_old, receive
from xiqiao.imports.batches.files import folder, sheets_path, stored_sheets, sweep_sheets, upload_path
from xiqiao.imports.batches.queries import latest_batches
from xiqiao.imports.batches.rereading import read_again
from xiqiao.imports.importers import KEYS_AT_ONCE, Action, RowOutcome, fingerprint, importers, load_records, split_keys
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.imports.tables.rows import Row
from xiqiao.members.models import Standing
from xiqiao.members.register.fact_queries import facts_of


def test_confirming_a_previewed_roster_enrols_its_members(take_in):
    batch = take_in(roster(HE, LU))
    assert outcomes(batch)[:2] == [("陆阿金", Action.NEW), ("卢阿银", Action.NEW)]
    confirmed(batch)
    entry = log_entries()[-1]
    assert (entry.act, entry.actor_name, entry.facts) == (
        "import.confirmed",
        "林素芬",
        {"kind": "党员", "new": 2, "updated": 0},
    )
    assert not [*folder().iterdir()]
    enrolled = member("陆阿金")
    assert (enrolled.standing, enrolled.branch.short_name) == (Standing.FULL, "东二")
    assert [fact.since for fact in facts_of(enrolled.id) if fact.unit_id] == [batch.day]
    with pytest.raises(RuleBroken, match="没有要新增或更新"):
        confirmed(take_in(roster(HE, LU)))


def test_roster_takes_its_branch_from_the_file_name_or_an_earlier_answer(take_in):
    stored_batch(answers={"units": {"南村": "西一"}})
    confirmed(take_in(roster([*HE, "南村"], more="支部")))
    confirmed(take_in(roster(LU, sheet="Sheet1"), name="东一名册.xlsx"))
    assert [member(name).branch.short_name for name in ("陆阿金", "卢阿银")] == ["西一", "东一"]


def test_ics_import_can_be_read_again_after_a_duplicate_job(take_in):
    event = "BEGIN:VEVENT\nUID:a\nDTSTART;VALUE=DATE:20270305\nSUMMARY:党课\nEND:VEVENT"
    batch = read_now(take_in(f"BEGIN:VCALENDAR\n{event}\nEND:VCALENDAR\n".encode(), "events", name="计划.ics"))
    read_again(batch, {}, at=now())
    assert read_now(batch).state is BatchState.READY


def test_import_updates_changed_values_and_empty_cells_erase_nothing(take_in):
    confirmed(take_in(roster(HE)))
    batch = take_in(roster([*HE[:3], "2005-7-2", None, "13900000009"]))
    (row,) = [row for row in staged_rows(batch) if row.action is Action.UPDATE]
    assert row.changed == {"入党日期": ["2005-07-01", "2005-07-02"], "手机": ["139****0001", "13900000009"]}
    confirmed(batch)
    changed = member("陆阿金")
    assert (changed.joined.iso, changed.confirmed.iso, changed.phone) == ("2005-07-02", "2006-07-01", "13900000009")
    assert [fact.superseded_reason for fact in facts_of(changed.id) if fact.superseded_at] == [
        f"导入党员（第 {batch.id} 批）"
    ]


def test_a_discarded_batch_leaves_no_row_and_no_file(take_in):
    batch, other = take_in(roster(HE)), take_in(roster(LU))
    discard(batch, by=account("lin"))
    entry = log_entries()[-1]
    assert (entry.act, entry.actor_name) == ("import.discarded", "林素芬")
    assert ({*db.session.scalars(select(StagedRow.batch_id))}, [*folder().iterdir()]) == (
        {other.id},
        [sheets_path(other.id)],
    )
    assert read_now(batch).state is BatchState.DISCARDED, "a job that was still queued"


def test_import_upload_cleans_the_file_name_and_refuses_a_future_roster_date(context):
    content, at = roster(HE), datetime(2026, 3, 1, 16, tzinfo=UTC)  # 2 March in China
    send = partial(receive, content, importer=importers()["members"], day=date(2026, 3, 2), by=account("lin"), at=at)
    assert [send(name).name for name in (" 名\u200b册 \n 甲.xlsx", "", "长" * 120 + ".xlsx")] == [
        "名册 甲.xlsx",
        "未命名.xlsx",
        "长" * 115 + ".xlsx",
    ]
    batch, digest = send("名册.xlsx"), hashlib.sha256(content).hexdigest()
    read_again(batch, {}, at=now())  # also before its first reading
    assert (batch.by_id, batch.by_name, batch.received_at) == (account("lin").id, "林素芬", at)
    entry = log_entries()[-1]
    assert (entry.act, entry.actor_name, entry.facts) == (
        "import.received",
        "林素芬",
        {"kind": "党员", "digest": digest},
    )
    with pytest.raises(RuleBroken, match="名册日期不能在今天以后"):
        send("名册.xlsx", day=date(2026, 3, 3))
    assert send("假期.xlsx", importer=importers()["days"], day=date(2027, 1, 1))


def test_unreadable_workbook_fails_the_batch_with_a_message(take_in):
    content = roster(HE)
    batch = take_in(content[:-400] + content[-400:].replace(b"xl/worksheets", b"xl/workshoots"))
    assert batch.state is BatchState.FAILED
    assert "打不开" in batch.fault
    assert not list(folder().glob("*"))


def test_unconfirmed_batches_are_discarded_after_a_month(take_in):
    old, young = take_in(roster(HE)), take_in(roster(HE))
    upload_path(0).touch()
    for path, days in ((sheets_path(old.id), 30.1), (sheets_path(young.id), 29.9), (upload_path(0), 31)):
        set_age(path, timedelta(days))
    sweep_sheets()
    assert {*folder().iterdir()} == {sheets_path(young.id), upload_path(0)}
    for read in (lambda: read_again(old, {"columns": {"手机": ""}}, at=now()), lambda: stored_sheets(old.id)):
        with pytest.raises(RuleBroken, match="已经清理"):
            read()

    old.received_at = long_ago = young.received_at - timedelta(seconds=1)
    others = [stored_batch(received_at=long_ago, state=state) for state in (BatchState.READING, BatchState.CONFIRMED)]
    discard_old(young.received_at + timedelta(days=30))
    assert [batch.state.value for batch in (old, young, *others)] == ["discarded", "ready", "discarded", "confirmed"]
    assert [bool(staged_rows(batch)) for batch in (old, young)] == [False, True]


def test_pending_batch_is_superseded_only_if_the_same_user_uploads_the_file_again(person):
    left_behind = partial(latest_batches, person("lin"), are_left_behind=True)
    stored_batch(state=BatchState.CONFIRMED)
    waiting = stored_batch()
    others = [stored_batch(name="甲"), stored_batch(kind="units"), stored_batch(by_id=2)]
    useless = [stored_batch(state=BatchState.FAILED, fault="打不开"), stored_batch(state=BatchState.DISCARDED)]
    assert left_behind() == useless[::-1]
    others += [stored_batch(state=BatchState.READING) for _ in range(28)]
    assert left_behind() == [*useless[::-1], waiting]
    assert latest_batches(person("lin"), are_left_behind=False) == others[:0:-1], "the thirty newest"


def test_batch_questions_stored_by_an_earlier_release_are_still_readable():
    assert Batch(unclear={"东九": ["东一"]}).questions == {"东九": ["东一"]}


def test_rows_written_by_an_import_are_loaded_in_chunks(context):
    assert [*split_keys("abcde", 2)] == [("a", "b"), ("c", "d"), ("e",)]
    first, _, last = (stored_batch() for _ in range(3))
    traces = [{"id": key} for key in (first.id, *[0] * KEYS_AT_ONCE, last.id)]
    assert load_records(traces, select(Batch)) == {first.id: first, last.id: last}


def test_import_fingerprint_changes_if_any_part_of_a_row_outcome_changes():
    outcome = RowOutcome(Action.UPDATE, "甲")
    changes = [{"action": Action.NEW}, {"target_id": 1}, {"changes": {"手机": ("", "1")}}, {"plan": {"phone": "1"}}, {}]
    changes += [{"row": Row(sheet, number, {})} for sheet in "甲乙" for number in (2, 3)]
    assert len({fingerprint([replace(outcome, **change)]) for change in changes}) == len(changes)
