"""Rows that were pasted from Excel: match them to stations by name, and propose a line for each of their columns."""

import csv
import io
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from statistics import median
from typing import NamedTuple

from xiqiao.appraisal.models import Station
from xiqiao.appraisal.office_figures.figures import number_in, plain_figure
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.core.text.lists import grouped_rows
from xiqiao.imports.cells.columns import plain_header, spaceless
from xiqiao.imports.headers.headings import LINE_NUMBER
from xiqiao.resources.place_names import TRAILING_KIND

#: A paste with more columns is cut, since each column gets a question.
MOST_COLUMNS = 40


class PastedRow(NamedTuple):
    name: str
    cells: Sequence[str]

    def figure(self, index: int) -> str:
        return plain_figure(self.cells[index]) if index < len(self.cells) else ""


class PastedColumn(NamedTuple):
    """Column with figures. `header` is "" if none was pasted."""

    position: int
    header: str
    figures: Sequence[str]


class ColumnTarget(NamedTuple):
    """Line that a pasted column fills, and whether its figures are out of 100."""

    indicator: Indicator
    is_percent: bool = False

    @property
    def key(self) -> str:
        return f"{self.indicator.id}{'%' if self.is_percent else ''}"

    def text_of(self, figure: str) -> str:
        """Return a pasted figure as the text of a cell."""
        is_bare = number_in(figure) is not None and not figure.endswith("%")
        return figure.removesuffix("分") + "%" if self.is_percent and is_bare else figure


@dataclass(frozen=True)
class Paste:
    """Pasted rows by station id, their columns, and a sentence for each row that was left out."""

    rows: dict[int, PastedRow]
    columns: Sequence[PastedColumn]
    left_out: Sequence[str]


class StationFinder:
    """Index of a round's stations by their full and shortened names."""

    def __init__(self, stations: Sequence[Station]) -> None:
        self.by_name = grouped_rows((spaceless(station.name), station) for station in stations)
        self.by_short_name = grouped_rows((_short_name(station.name), station) for station in stations)

    def find(self, name: str) -> Sequence[Station]:
        return self.by_name.get(spaceless(name)) or self.by_short_name.get(_short_name(name)) or []


def _short_name(name: str) -> str:
    """Return 东一 for 东一经济社党群服务站, 东一服务站 and 东一经济社."""
    return TRAILING_KIND.sub("", spaceless(name)).removesuffix("经济社")


def read_paste(text: str, stations: Sequence[Station]) -> Paste:
    """Read rows with a station's name and figures. A name that fits no station or several is never guessed."""
    table = _cells_of(text)
    finder = StationFinder(stations)
    matches = Counter(index for row in table for index, cell in enumerate(row) if cell and finder.find(cell))
    name_index = max(sorted(matches), key=matches.__getitem__, default=0)
    headers: Sequence[str] = []
    found: list[tuple[Station, PastedRow]] = []
    left_out = []
    for cells in table:
        name = cells[name_index] if name_index < len(cells) else ""
        candidates = finder.find(name) if name else []
        has_figures = any(number_in(plain_figure(cell)) is not None for cell in cells)
        if len(candidates) == 1:
            found.append((candidates[0], PastedRow(name, cells)))
        elif not (found or candidates or has_figures):
            headers = cells
        else:
            cause = "有几个站点叫这个名字" if candidates else "这一轮没有这个站点"
            left_out.append(f"{name or ' '.join(cells).strip()}：{cause}")
    rows_by_station = grouped_rows(found)
    left_out += [f"{station.name}：贴了 {len(rows)} 行" for station, rows in rows_by_station.items() if len(rows) > 1]
    rows = {station.id: rows[0] for station, rows in rows_by_station.items() if len(rows) == 1}
    return Paste(rows, _columns(list(rows.values()), headers, name_index), left_out)


def _cells_of(text: str) -> list[list[str]]:
    """Split the rows at tabs, as Excel copies them. Typed rows without any tab are split at spaces and commas."""
    if "\t" not in text:
        rows = [line.replace("，", " ").replace(",", " ").split() for line in text.splitlines()]
    else:
        try:
            rows = list(csv.reader(io.StringIO(text, newline=""), delimiter="\t", strict=True))
        except csv.Error:  # a quotation mark that Excel did not write
            rows = [line.split("\t") for line in text.splitlines()]
    return [[cell.strip() for cell in row[:MOST_COLUMNS]] for row in rows if "".join(row).strip()]


def _columns(rows: Sequence[PastedRow], headers: Sequence[str], name_index: int) -> list[PastedColumn]:
    """Return the columns with a figure. Line numbers are left out: those so headed, or before the name unheaded."""
    columns = []
    for index in range(max((len(row.cells) for row in rows), default=0)):
        header = headers[index] if index < len(headers) else ""
        figures = [row.figure(index) for row in rows]
        is_line_number = LINE_NUMBER.fullmatch(header) if header else index < name_index
        if index != name_index and not is_line_number and any(number_in(figure) is not None for figure in figures):
            columns.append(PastedColumn(index, header, figures))
    return columns


def proposed_targets(
    columns: Sequence[PastedColumn], indicators: Sequence[Indicator], unfilled: Collection[Indicator]
) -> dict[int, ColumnTarget]:
    """Propose a line for the pasted columns, by their position.

    Headers decide if any of them names a line. Otherwise the columns fill in order the `unfilled` lines 党建办录入,
    else all of those. 加分 and 减分 get one only in a table without such lines: a further column may be a rank.
    With more columns than lines nothing is proposed.
    """
    chosen: dict[int, Indicator] = {}
    for column in columns:
        named = _named_by(column.header, indicators)
        if len(named) == 1 and named[0] not in chosen.values():
            chosen[column.position] = named[0]
    if not chosen and len(columns) <= len(indicators):
        parts = [indicator for indicator in indicators if indicator.is_by_office]
        open_parts = [indicator for indicator in parts if indicator in unfilled]
        lines = open_parts if len(columns) <= len(open_parts) else parts or list(indicators)
        chosen = {column.position: line for column, line in zip(columns, lines, strict=False)}
    return {
        column.position: ColumnTarget(chosen[column.position], _looks_like_percent(column, chosen[column.position]))
        for column in columns
        if column.position in chosen
    }


def _named_by(header: str, indicators: Sequence[Indicator]) -> list[Indicator]:
    """Return the lines that have this header as their title, else within it, else as their heading or kind."""
    word = plain_header(header)
    if not word:
        return []
    titles = {indicator: plain_header(indicator.title) for indicator in indicators}
    return (
        [indicator for indicator, title in titles.items() if title == word]
        or [indicator for indicator, title in titles.items() if title and (title in word or word in title)]
        or [indicator for indicator in indicators if word in (plain_header(indicator.heading), indicator.kind.label)]
    )


def _looks_like_percent(column: PastedColumn, indicator: Indicator) -> bool:
    numbers = [number for figure in column.figures if (number := number_in(figure)) is not None]
    has_sign = any(figure.endswith("%") for figure in column.figures)
    return indicator.is_by_office and (has_sign or median(numbers) > indicator.most)
