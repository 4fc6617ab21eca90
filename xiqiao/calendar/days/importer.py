"""Import of the days off and make-up workdays of a year, as one change of the rule 节假日和调休."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import Select, select

from xiqiao.calendar.days.holiday_notice import KINDS_BY_WORD, OFF, WORK
from xiqiao.calendar.days.holidays import HOLIDAYS, KIND_LABELS
from xiqiao.core.authority import Person
from xiqiao.imports.batches.files import sheets_path, stored_sheets
from xiqiao.imports.batches.next_steps import NextStep, steps_before
from xiqiao.imports.batches.preview import count_groups
from xiqiao.imports.batches.queries import has_cell_text
from xiqiao.imports.cells import readers as cells
from xiqiao.imports.cells.columns import HEADER_WITHIN, Column
from xiqiao.imports.cells.plan_dates import day_by_weekday
from xiqiao.imports.importers import Action, Confirmed, RowOutcome, Uncompared, conflict
from xiqiao.imports.models import Batch
from xiqiao.imports.tables.rows import Row
from xiqiao.organisation.importers import ListImporter
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import history, in_force, last_row_id

#: Words in the column 休或班.
KINDS = {"放假": OFF, "休假": OFF, "休息": OFF, "上班": WORK, "补班": WORK, "调休上班": WORK, **KINDS_BY_WORD}


class DaysImporter(ListImporter):
    kind = "days"
    title = "节假日安排"
    rule = "import_days"
    day_label = "哪一年的安排"
    page_endpoint = "calendar_days.show"
    looks_ahead = True  # the notice comes the autumn before
    explanation = (
        "一年的放假日和调休上班日，每天一行；通知的原文请直接粘贴到“节假日”页面。"
        "表格里没有的日子不会删除，要取消的请在规则里修改。"
    )
    uncompared = Uncompared(
        "要改依据的，请在规则“节假日和调休”里修改。",
        title="已有，依据没有比对，不导入",
        condition=has_cell_text("source"),
    )
    columns = (
        Column("day", "日期", day_by_weekday, ("日子", "公历日期"), is_required=True, is_telling=True,
               example="2027-1-1", year_above=True),
        Column("kind", "休或班", cells.choice(KINDS), ("休/班", "类型", "安排", "状态"), is_required=True,
               is_telling=True, hint="休、班", example="休"),
        Column("name", "名称", cells.text(20), ("节日", "节假日", "假期", "假日", "说明", "备注"), example="元旦"),
        Column("source", "依据", cells.text(150), ("来源", "文件"), hint="通知的名称和文号，写一行就够"),
    )  # fmt: skip

    def likely_year(self, today: date) -> int:
        return today.year  # also in the autumn: the person enters next year, and `_outcome` refuses a wrong one

    def current_records(self, day: date, by: Person) -> Iterable[Any]:
        for iso_day, kind, name in in_force(HOLIDAYS.of(day.year)):
            yield {"day": iso_day, "kind": KIND_LABELS[kind], "name": name}

    def sources(self) -> Sequence[Select[Any]]:
        return [select(RuleRow).where(RuleRow.key.startswith(f"{HOLIDAYS.key}.")).order_by(RuleRow.id)]

    def compare(self, rows: Sequence[Row], day: date, today: date) -> list[RowOutcome]:
        entries = {iso_day: f"{KIND_LABELS[kind]} {name}" for iso_day, kind, name in in_force(HOLIDAYS.of(day.year))}
        rows = [row for row in rows if row.is_sound]
        listed = {(str(row.values["day"]), str(row.values["kind"])) for row in rows}
        return [self._outcome(row, day.year, entries, listed) for row in rows]

    def _outcome(self, row: Row, year: int, entries: dict[str, str], listed: set[tuple[str, str]]) -> RowOutcome:
        """Compare a row with `entries`, the stored texts by day. `listed` has day and kind of every row."""
        iso_day = str(row.values["day"])
        kind = str(row.values["kind"])
        name = str(row.values.get("name") or ("放假" if kind == OFF else "调休上班"))
        new_text = f"{KIND_LABELS[kind]} {name}"
        title = f"{iso_day} {new_text}"
        if not iso_day.startswith((f"{year}-", f"{year - 1}-12-")):  # 元旦 may reach back into December
            return RowOutcome(Action.CONFLICT, title, row, reason=f"不是{year}年的日子，请核对上传时填的年份。")
        if {(iso_day, OFF), (iso_day, WORK)} <= listed:
            return conflict(row, "这一天既写了放假又写了上班，请核对。")
        old_text = entries.get(iso_day, "")
        # A row without a name does not replace the stored name by the default.
        keeps_name = not row.values.get("name") and old_text.startswith(KIND_LABELS[kind])
        if old_text == new_text or keeps_name:
            return RowOutcome(Action.SAME, title, row)
        plan = {"year": year, "row": [iso_day, kind, name], "source": row.values.get("source")}
        changes = {"安排": (old_text, new_text)}
        return RowOutcome(Action.UPDATE if old_text else Action.NEW, title, row, changes=changes, plan=plan)

    def write(self, outcomes: Sequence[RowOutcome], confirmed: Confirmed) -> list[dict[str, Any]]:
        year = outcomes[0].plan["year"]
        definition = HOLIDAYS.of(year)
        new_rows = [outcome.plan["row"] for outcome in outcomes]
        days = {row[0]: row for row in (*in_force(definition), *new_rows)}
        source = next((outcome.plan["source"] for outcome in outcomes if outcome.plan["source"]), None)
        row = change_rule(
            definition,
            sorted(days.values()),
            date(year, 1, 1),
            source=str(source or confirmed.basis),
            reason=confirmed.basis,
            version=last_row_id(definition),
            by=confirmed.by,
            at=confirmed.at,
        )
        return [{"year": year, "row": row.id} for _ in outcomes]  # the importer needs a trace for each outcome

    def why_not_undo(self, traces: Sequence[dict[str, Any]]) -> list[str]:
        year = traces[0]["year"]
        is_last = last_row_id(HOLIDAYS.of(year)) == traces[0]["row"]
        return [] if is_last else [f"{year}年的节假日安排导入后又改过。"]

    def undo(self, traces: Sequence[dict[str, Any]], confirmed: Confirmed) -> None:
        """Store the previous value and source as a new row, since rows of rules are never deleted."""
        definition = HOLIDAYS.of(traces[0]["year"])
        previous = history(definition)[1]  # the newest row is that of the import
        change_rule(
            definition,
            previous.value,
            previous.valid_from,
            source=previous.source,
            reason=confirmed.basis,
            version=last_row_id(definition),
            by=confirmed.by,
            at=confirmed.at,
        )


@steps_before("days", "events")
def paste_notice(batch: Batch) -> Iterator[NextStep]:
    """Say where the notice of holidays is pasted, if a table of holidays was not read in full."""
    counts = count_groups(batch)
    if batch.kind == "days":
        is_needed = not counts or counts["wrong"] > 0 or not all(heading.key for heading in batch.columns_read)
    else:
        sheets = stored_sheets(batch.id) if not counts and sheets_path(batch.id).exists() else []
        is_needed = any("放假" in str(cells) for sheet in sheets for _, _, cells in sheet.rows[:HEADER_WITHIN])
    if is_needed:
        detail = "放假通知的原文、一个节日一行的表，请复制以后粘贴到“节假日”页面。"
        yield NextStep("粘贴放假通知", url_for("calendar_days.show"), action="办理", detail=detail)
