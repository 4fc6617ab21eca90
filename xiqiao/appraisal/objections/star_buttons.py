"""Links on a 反馈单: the change of the star that is due, and the entries of the menu 更多操作."""

from collections.abc import Iterator
from datetime import date

from flask import url_for

from xiqiao.appraisal.models import ChangeKind, Station
from xiqiao.appraisal.notices.queries import is_open_to_objections
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.stars.record import StarRecord
from xiqiao.core.authority import may
from xiqiao.core.display.buttons import Button

#: A link names the act of entering a change, since the change's own label would read as a verdict.
_CHANGE_LABELS = {kind: f"登记{kind.label}" for kind in ChangeKind} | {
    ChangeKind.RECHECK: "登记年度复核",
    ChangeKind.CORRECTION: ChangeKind.CORRECTION.label,
    ChangeKind.WITHDRAWAL: ChangeKind.WITHDRAWAL.label,
}


def star_buttons(station: Station, record: StarRecord | None, today: date) -> tuple[Button | None, list[Button]]:
    """Return the link to the change that is due, if any, and the menu. `record` is the star of this round."""
    kinds = record.possible_kinds if record and not record.replaced_on and may("keep_rounds") else []
    changes = {
        kind: Button(_CHANGE_LABELS[kind], url_for("star.change", station_id=station.id, kind=kind.value))
        for kind in kinds
    }
    due_kind = record.due_change(today) if record and changes else None
    due = changes.pop(due_kind, None) if due_kind else None
    return due, [*changes.values(), *_round_acts(station)]


def _round_acts(station: Station) -> Iterator[Button]:
    round_ = station.round

    def link(label: str, endpoint: str, kind: str | None = None) -> Button:
        return Button(label, url_for(endpoint, round_id=round_.id, kind=kind, station_id=station.id))

    if round_.switches.corrects and may("keep_review", round_):
        yield link("修改星级", "review.decide")
        yield from (link(f"登记{kind.label}", "review.adjust", kind.value) for kind in AdjustmentKind)
    if may("keep_objections", round_) and is_open_to_objections(round_):
        yield link("登记异议", "objection.receive")
    if may("read_results", round_):
        yield link("评分表（Word，有姓名）", "result.sheets")
    yield Button("申报材料", url_for("station.show", station_id=station.id))
