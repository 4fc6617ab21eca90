"""A workbook's way: received, read by the worker, previewed, confirmed once; nothing half-written."""

import os
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import func, select

from tests.imports.books import HE, HEAD, LU, book
from tests.imports.conftest import YEAR, import_all, member, only, outcome_of
from tests.imports.staged import read_now, reasons, staged_rows
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports import staging
from xiqiao.imports.batch_files import folder, sheets_path, sweep_sheets
from xiqiao.imports.batches import confirm, discard, discard_old, receive
from xiqiao.imports.importers import Action, RowOutcome, fingerprint, importers
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.imports.preview import lines_of
from xiqiao.imports.settings import KEPT_DAYS
from xiqiao.members.fact_queries import facts_of
from xiqiao.members.models import Standing


def test_a_roster_is_previewed_and_confirmed(take_in, office):
    batch = take_in(only([HE, LU]))
    assert outcome_of(batch)[:2] == [("陆阿金", Action.NEW), ("卢阿银", Action.NEW)]
    assert import_all(batch, office) == {Action.NEW: 2, Action.UPDATE: 0}
    enrolled = member("陆阿金")
    assert (enrolled.standing, enrolled.branch.short_name) == (Standing.FULL, "东二")
    assert [fact.since for fact in facts_of(enrolled.id) if fact.unit_id] == [YEAR]


def test_a_second_job_leaves_a_calendar_file_to_be_read_again(take_in):
    event = "BEGIN:VEVENT\nUID:a\nDTSTART;VALUE=DATE:20270305\nSUMMARY:党课\nEND:VEVENT"
    batch = read_now(take_in(f"BEGIN:VCALENDAR\n{event}\nEND:VCALENDAR\n".encode(), "events", name="计划.ics"))
    staging.read_again(batch, {}, at=now())
    assert read_now(batch).state is BatchState.READY


def test_an_unsound_row_shows_that_somebody_is_not_missing(take_in):
    batch = take_in(only([["谭永福", "男", "不详", None, None, None]]))
    assert [title for title, action in outcome_of(batch) if action is Action.ABSENT] == ["苏雪梅"]


def test_the_same_roster_again_changes_nothing(take_in, office):
    import_all(take_in(only([HE, LU])), office)
    again = take_in(only([HE, LU]))
    assert {action for _, action in outcome_of(again)} == {Action.SAME, Action.ABSENT}
    with pytest.raises(RuleBroken, match="没有要新增或更新"):
        confirm(again, by=office(), at=now())


def test_what_differs_is_updated_and_empty_cells_erase_nothing(take_in, office):
    import_all(take_in(only([HE])), office)
    batch = take_in(only([[*HE[:3], "2005-7-2", None, "13900000009"]]))
    (row,) = [row for row in staged_rows(batch) if row.action is Action.UPDATE]
    assert row.changed == {"入党日期": ["2005-07-01", "2005-07-02"], "手机": ["139****0001", "13900000009"]}
    _, (line,) = lines_of([row])
    assert line.values["手机"] == ("13900000009", "系统里是 139****0001")
    import_all(batch, office)
    changed = member("陆阿金")
    assert (changed.joined.iso, changed.confirmed.iso, changed.phone) == ("2005-07-02", "2006-07-01", "13900000009")
    assert [fact.superseded_reason for fact in facts_of(changed.id) if fact.superseded_at] == [
        f"导入党员（第 {batch.id} 批）"
    ]


@pytest.mark.parametrize(
    ("row", "sheet", "sentence"),
    [
        (HE, "没有这个支部", "没有找到支部“没有这个支部”"),
        (HE, "樵东村", "没有找到支部"),
        (["谭永福", "男", "1970-03", None, None, None], "西一", "系统里这个人在中共西樵镇樵东村东二经济社支部委员会"),
        (["陆阿金", "女", "2012-01", "2011-7-1"], "东二", "早于出生"),
    ],
)
def test_what_contradicts_the_register_is_a_conflict_with_its_reason(take_in, row, sheet, sentence):
    batch = take_in(book([HEAD, row], sheet=sheet))
    assert sentence in reasons(batch)
    assert Action.NEW not in {action for _, action in outcome_of(batch)}


def test_a_discarded_batch_leaves_no_row(take_in, office):
    batch = take_in(only([HE]))
    discard(batch, by=office())
    db.session.commit()
    assert not list(folder().glob("*")), "nor what was read"
    assert db.session.scalar(select(func.count(StagedRow.id)).where(StagedRow.batch_id == batch.id)) == 0
    with pytest.raises(RuleBroken, match="已经办理过"):
        confirm(batch, by=office(), at=now())
    waiting = receive(book([HEAD, HE]), "名册.xlsx", importers()["members"], YEAR, by=office(), at=now())
    staging.read_again(waiting, {}, at=now())
    assert read_now(batch).state is BatchState.DISCARDED, "a job that was still queued"
    assert [path.name for path in folder().iterdir()] == [f"{waiting.id}.xlsx"]


def test_a_roster_of_a_day_to_come_is_not_taken_in(context, office):
    with pytest.raises(RuleBroken, match="名册日期不能在今天以后"):
        receive(
            book([HEAD, HE]), "名册.xlsx", importers()["members"], today() + timedelta(days=1), by=office(), at=now()
        )


def test_a_workbook_that_cannot_be_read_fails_with_its_sentence(take_in):
    content = book([HEAD, HE])
    batch = take_in(content[:-400] + content[-400:].replace(b"xl/worksheets", b"xl/workshoots"))
    assert batch.state is BatchState.FAILED
    assert "打不开" in batch.fault
    assert not list(folder().glob("*"))


def test_what_nobody_confirmed_is_discarded_after_a_month(take_in, office):
    roster = only([HE])
    old, confirmed, young = take_in(roster), take_in(only([LU])), take_in(roster)
    import_all(confirmed, office)
    for batch, days in ((old, KEPT_DAYS + 1), (confirmed, KEPT_DAYS + 1), (young, KEPT_DAYS - 1)):
        db.session.get(Batch, batch.id).received_at = now() - timedelta(days=days)
    os.utime(sheets_path(old.id), (0, 0))
    sweep_sheets()
    assert [sheets_path(batch.id).exists() for batch in (old, young)] == [False, True]
    with pytest.raises(RuleBroken, match="已经清理"):
        staging.read_again(old, {}, at=now())
    discard_old(now())
    db.session.commit()
    states = [db.session.get(Batch, batch.id).state for batch in (old, confirmed, young)]
    assert states == [BatchState.DISCARDED, BatchState.CONFIRMED, BatchState.READY]
    assert staged_rows(old) == []


def test_the_fingerprint_covers_all_that_would_be_written():
    outcome = RowOutcome(Action.UPDATE, "甲")
    changes = [{"action": Action.NEW}, {"target_id": 1}, {"changes": {"手机": ("", "1")}}, {"plan": {"phone": "1"}}, {}]
    assert len({fingerprint([replace(outcome, **change)]) for change in changes}) == len(changes)
