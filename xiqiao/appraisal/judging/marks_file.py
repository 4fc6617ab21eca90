"""评分文件: read and save the marks that a device could not send."""

import json
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple

from xiqiao.accounts.models import Account
from xiqiao.appraisal.panel.slips import why_seat_closed
from xiqiao.appraisal.sheets.entries import save_entries, with_current_ids
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import indicators_to_mark, own_effective_sheet
from xiqiao.appraisal.sheets.seats import own_seat
from xiqiao.appraisal.sheets.tokens import refuse_other_sheet, token_for
from xiqiao.core.db import LARGEST_ID
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import clean_text

FORMAT = "xiqiao-marks/1"
#: Upper limit of marks in a file; no judge has this many.
MOST_MARKS = 5000
#: Largest file in megabytes. JSON takes many times its size in memory, and is read under the write lock.
_LARGEST_MB = 4


class QueuedMark(NamedTuple):
    """Mark in a file, with the token of its sheet."""

    station_id: int
    token: str
    indicator_id: int
    mark_entry: MarkEntry


def read_marks_file(file_bytes: bytes) -> tuple[str, list[QueuedMark]]:
    """Return the public id of the judge, and the marks. Raises RuleBroken if it is not a file of marks."""
    if len(file_bytes) > _LARGEST_MB << 20:
        raise RuleBroken(f"文件超过 {_LARGEST_MB} MB，不是从评分页面导出的文件。", "file")
    try:
        content = json.loads(file_bytes.decode("utf-8-sig"))
    except (ValueError, RecursionError) as error:
        raise RuleBroken("这不是评分文件，或者文件已经损坏。", "file") from error
    if not isinstance(content, dict) or content.get("format") != FORMAT or not isinstance(content.get("marks"), list):
        raise RuleBroken("这不是从评分页面导出的文件。", "file")
    if len(content["marks"]) > MOST_MARKS:
        raise RuleBroken(f"文件里的分数超过 {MOST_MARKS} 项。", "file")
    return str(content.get("account", "")), [_read_mark(mark) for mark in content["marks"]]


def _read_mark(data: Any) -> QueuedMark:
    """Read one element of the file's list of marks. Raises RuleBroken if it is malformed."""
    data = data if isinstance(data, dict) else {}
    numbers: list[Any] = [data.get(name) for name in ("station", "indicator", "drawn_from")]
    texts: list[Any] = [data.get(name, "") for name in ("entry", "reason", "token")]
    # `isinstance` would also accept true and false.
    are_numbers = all(type(number) is int and 0 <= number <= LARGEST_ID for number in numbers)
    if not (are_numbers and all(map(_is_text, texts))):
        raise RuleBroken("文件里有看不懂的分数，没有导入。请重新导出。", "file")
    station_id, indicator_id, version = numbers
    entry, reason, token = texts
    mark_entry = MarkEntry(entry, str(clean_text(reason)), version=version)
    return QueuedMark(station_id, token=token, indicator_id=indicator_id, mark_entry=mark_entry)


def _is_text(value: object) -> bool:
    """Return whether the value is a text that the database can store: without NUL or lone surrogates."""
    return isinstance(value, str) and value == value.replace("\0", "").encode("utf-8", "ignore").decode()


@dataclass(frozen=True)
class ImportedMark:
    """Outcome for one mark, or for a whole sheet that was refused. The refusal is empty if the mark was saved."""

    place: str
    title: str = ""
    refusal: str = ""


def import_marks(file_bytes: bytes, *, by: Account, at: datetime) -> list[ImportedMark]:
    """Save the marks of the file sheet by sheet, and return the outcomes. Raises RuleBroken for an unusable file.

    If a mark occurs several times, the last one counts.
    """
    public_id, marks = read_marks_file(file_bytes)
    if public_id != by.public_id:
        raise RuleBroken("这个文件是用另一个账号导出的，没有导入。请用导出时的账号登录。", "file")
    if not marks:
        raise RuleBroken("文件里没有分数。", "file")
    sheets = defaultdict[tuple[int, str], dict[int, MarkEntry]](dict)
    for mark in marks:
        sheets[mark.station_id, mark.token][mark.indicator_id] = mark.mark_entry
    outcomes = list[ImportedMark]()
    for (station_id, token), entries in sheets.items():
        outcomes += _save_sheet(station_id, token, entries, by=by, at=at)
    return outcomes


def _save_sheet(
    station_id: int, token: str, entries: Mapping[int, MarkEntry], *, by: Account, at: datetime
) -> list[ImportedMark]:
    """Save the marks of one sheet. Return an outcome for each, or a single one if the whole sheet is refused."""
    seat = own_seat(by.id, station_id) if by.is_guest else None
    if seat and not by.reaches_round(seat.Judge.round_id):
        return [ImportedMark(seat.Station.name, refusal=why_seat_closed(seat.Judge))]
    sheet = own_effective_sheet(by.id, station_id)
    if sheet and not by.reaches_round(sheet.judge.round_id):
        return [ImportedMark("", refusal="评委条只能用来评这一轮。")]
    try:
        sheet = sheet or _begin_offline_sheet(station_id, token, by=by, at=at)
        refuse_other_sheet(sheet, token)
        entries, changed_refusals = with_current_ids(station_id, entries)
        valid_entries = {
            indicator_id: mark_entry
            for indicator_id, mark_entry in entries.items()
            if indicator_id not in changed_refusals
        }
        refusals = save_entries(sheet, valid_entries, is_form=False, by=by, at=at) | changed_refusals
    except RuleBroken as error:
        return [ImportedMark(sheet.station.name if sheet else "", refusal=error.sentence)]
    names = {indicator.id: indicator.name for indicator in indicators_to_mark(station_id)}
    outcomes = []
    for indicator_id in entries:
        if indicator_id not in names:
            refusal = "这项指标不由您在这个站点打分，没有保存。"
        else:
            refusal = refusals[indicator_id].sentence if indicator_id in refusals else ""
        outcomes.append(ImportedMark(sheet.station.name, title=names.get(indicator_id, ""), refusal=refusal))
    return outcomes


def _begin_offline_sheet(station_id: int, token: str, *, by: Account, at: datetime) -> ScoreSheet:
    """Begin a sheet that so far exists only on the judge's phone. Raises RuleBroken."""
    seat = own_seat(by.id, station_id)
    if (
        seat is None
        or not by.reaches_round(seat.Judge.round_id)
        or token != token_for(judge_id=seat.Judge.id, station_id=station_id)
    ):
        raise RuleBroken("这不是您的评分表，没有保存。")
    return begin_sheet(seat.Station, seat.Judge, at=at)
