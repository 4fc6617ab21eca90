"""Rows of a list, with the findings about them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from xiqiao.core.db import Labelled
from xiqiao.imports.cells import Value
from xiqiao.imports.headings import ColumnHeading


class UnitWord(str):
    """Unclear name of a unit, as the key of the question which unit it means."""


class FindingLevel(Labelled):
    ERROR = "error", "有误"
    WARNING = "warning", "请核对"
    NOTE = "note", "说明"


ERROR = FindingLevel.ERROR
WARNING = FindingLevel.WARNING
NOTE = FindingLevel.NOTE


class RowFinding(NamedTuple):
    """Irregularity at a place of the list, with a sentence on what to do. A row with an error is not imported.

    `row`: 0 for a finding about the whole sheet. `cell`: address such as C2; `cell_text`: its text.
    `label`: of the column, if there is one. `kind`: a `FindingKind`, or "". Findings are stored as lists in this order.
    """

    level: FindingLevel
    sheet: str
    row: int = 0
    cell: str = ""
    cell_text: str = ""
    sentence: str = ""
    label: str = ""
    kind: str = ""


@dataclass
class Row:
    """Row of a list. `number`: as Excel shows it; `values`: by the key of the column.

    `answers`: of a person to questions; a word that may mean several units is a question too. `earlier_units`: such
    answers from earlier lists.
    `key`: id of its `StagedRow`. `continued`: columns whose cell is merged with the one above.
    `asks`: open questions with the answers offered; `missing`: questions on values that no column has, by column.
    `list_names`: title, sheet and file name. `target_id`: person or thing that a skipped row is about.
    """

    sheet: str
    number: int
    values: dict[str, Value]
    findings: list[RowFinding] = field(default_factory=list)
    answers: Mapping[str, str] = field(default_factory=dict)
    key: int = 0
    continued: set[str] = field(default_factory=set)
    asks: dict[str, list[str]] = field(default_factory=dict)
    list_names: tuple[str, ...] = ()
    earlier_units: Mapping[str, str] = field(default_factory=dict)
    target_id: int | None = None
    missing: dict[str, str] = field(default_factory=dict)

    def chosen_unit(self, word: str) -> str:
        """Return the unit that a person chose for this word; else the word."""
        return self.answers.get(word, word)

    @property
    def title(self) -> str:
        """Return the name of the row, else its unit or the cell that is not understood."""
        names = [self.values.get(key) for key in ("name", "short_name", "title", "unit")]
        faulty_cells = [finding.cell_text for finding in self.findings]
        return str(next(filter(None, (*names, *faulty_cells)), f"第{self.number}行"))

    @property
    def is_asked(self) -> bool:
        """Return whether answers to the open questions would make the row valid."""
        errors = [finding for finding in self.findings if finding.level is ERROR]
        return bool(self.asks) and len(errors) <= len(self.asks)

    @property
    def is_sound(self) -> bool:
        """Return whether the row has no error."""
        return not any(finding.level is ERROR for finding in self.findings)


@dataclass
class Tables:
    """Rows of all sheets. `findings`: about sheets as a whole; `headings`: meaning of each column, by header.

    `titles`: text above the header, by sheet.
    """

    rows: list[Row] = field(default_factory=list)
    findings: list[RowFinding] = field(default_factory=list)
    headings: dict[str, ColumnHeading] = field(default_factory=dict)
    titles: dict[str, str] = field(default_factory=dict)
