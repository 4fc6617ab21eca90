"""Interface between this package and the features, which register an importer for each kind of list."""

import hashlib
import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from datetime import date, datetime
from typing import Any, Protocol, TypeVar

from sqlalchemy import Select

from xiqiao.core.authority import Person
from xiqiao.core.db import Labelled, Versioned, db
from xiqiao.imports.columns import Column
from xiqiao.imports.rows import Row, RowFinding

T = TypeVar("T")
M = TypeVar("M", bound=Any)
#: Most keys in one statement, since databases limit the number of parameters.
KEYS_AT_ONCE = 1000
#: Keys in the changes of a row that are no columns. They are stored with each row, and must not be reworded.
#: An importer sets `DOUBT` to have the person check a row; the others are added when the row is stored.
DOUBT = "请核对"
REASON = "原因"
ASKS = "asks"


class Action(Labelled):
    NEW = "new", "新增"
    UPDATE = "update", "更新"
    SAME = "same", "无变化"
    CONFLICT = "conflict", "冲突"
    ABSENT = "absent", "系统有、名册无"
    ERROR = "error", "有误"


#: Actions that are written when a batch is confirmed.
WRITTEN = (Action.NEW, Action.UPDATE)


@dataclass(frozen=True)
class RowOutcome:
    """Result of comparing one row. `row`: None for a record that the list does not have.

    `changes`: old and new value as people read them, by label. `plan`: data for `Importer.prepare`, as plain JSON.
    `reason`: why it conflicts. `asks`: questions with their answers. A `UnitWord` asks which unit a word means.
    """

    action: Action
    title: str
    row: Row | None = None
    _: KW_ONLY
    target_id: int | None = None
    changes: dict[str, tuple[str, str]] = field(default_factory=dict)
    plan: dict[str, Any] = field(default_factory=dict)
    reason: str = ""
    asks: dict[str, list[str]] = field(default_factory=dict)


def conflict(row: Row, reason: str, asks: dict[str, list[str]] | None = None) -> RowOutcome:
    """Return the outcome of a row that is not written: it contradicts the register, or is not clear."""
    return RowOutcome(Action.CONFLICT, row.title, row, reason=reason, asks=asks or {})


@dataclass(frozen=True)
class Confirmed:
    """Confirmation of a batch by a person, or of its undoing. Everything that is written refers to it."""

    batch_id: int
    by: Person
    at: datetime
    basis: str


#: Function that writes what was prepared, and returns a trace for each outcome, which `undo` needs.
Write = Callable[[], list[dict[str, Any]]]


def split_keys(keys: Sequence[T], size: int = KEYS_AT_ONCE) -> Iterator[Sequence[T]]:
    """Split keys into portions that one statement can take."""
    return (keys[start : start + size] for start in range(0, len(keys), size))


def load_records(traces: Sequence[dict[str, Any]], query: Select[M]) -> dict[int, M]:
    """Return the records of an import that still exist, by id. `query`: selects all records of their kind."""
    model = query.column_descriptions[0]["entity"]
    records = dict[int, M]()
    for ids in split_keys([trace["id"] for trace in traces]):
        records |= {record.id: record for record in db.session.scalars(query.where(model.id.in_(ids))).unique()}
    return records


def find_changes(traces: Sequence[dict[str, Any]], records: Mapping[int, Versioned]) -> list[str]:
    """Return a sentence for each record that was changed or deleted since the import."""
    versions = {record_id: record.version for record_id, record in records.items()}
    return [f"{trace['title']}：导入后又改过。" for trace in traces if versions.get(trace["id"]) != trace["version"]]


@dataclass(frozen=True)
class OtherFile:
    """File type that an importer takes besides workbooks, such as a calendar's .ics.

    `is_mine`: tells by content and name whether a file is of this type.
    `refuse`: checks the file during the upload; raises RuleBroken.
    `read`: run by the worker; returns the same rows as a table would. It must limit its own time and memory.
    """

    suffix: str
    is_mine: Callable[[bytes, str], bool]
    refuse: Callable[[bytes], None]
    read: Callable[[bytes], tuple[list[Row], list[RowFinding]]]


class Importer(Protocol):
    """Importer for a kind of list. `rule`: name of the rule that says who may use it."""

    kind: str
    title: str
    rule: str
    explanation: str
    #: Label of the day that the upload asks for; "" if it asks for none.
    day_label: str = ""
    #: Whether that day may be in the future.
    looks_ahead: bool = False
    other_file: OtherFile | None = None
    #: Measure word for its rows: 34 人.
    measure_word: str = "个"
    #: Endpoint of the page that shows the imported things.
    page_endpoint: str = ""

    def likely_year(self, today: date) -> int | None:
        """Return the usual year of such a list, if its days have none."""
        return None

    @property
    def columns(self) -> Sequence[Column]: ...

    def current_records(self, day: date, by: Person) -> Iterable[Any]:
        """Return the present data of such a list, to be downloaded. Importing it again changes nothing.

        They are objects with an attribute for each column, or mappings by column. `day`: as of the upload. `by`: the
        person who downloads them, and gets only what this person may read.
        """
        return ()

    def download_page(self) -> str:
        """Return the address of the page for downloading such a list, if it has its own rules; else ""."""
        return ""

    def sources(self) -> Sequence[Select[Any]]:
        """Return queries for all that `compare` and `prepare` read. If their rows are unchanged, so is the preview."""

    def compare(self, rows: Sequence[Row], day: date, today: date) -> list[RowOutcome]:
        """Compare the valid rows with the register, and return their outcomes in order. Reads only.

        `day`: that of the upload (`day_label`). `rows` has the faulty rows as well, so that their people do not count
        as missing. Records that no row has are outcomes too.
        """

    def list_warnings(self, outcomes: Sequence[RowOutcome]) -> Iterable[tuple[str, str]]:
        """Yield warnings about the list as a whole: the label of a column, and a sentence."""
        return ()

    def prepare(self, outcomes: Sequence[RowOutcome], confirmed: Confirmed) -> Write:
        """Prepare the new and updated records before the transaction that writes them. Reads only."""

    def why_not_undo(self, traces: Sequence[dict[str, Any]]) -> list[str]:
        """Return a sentence for each record that prevents the undoing of the batch."""

    def undo(self, traces: Sequence[dict[str, Any]], confirmed: Confirmed) -> None:
        """Undo the batch in the current transaction. Records that it had changed get a new version."""


_importers: dict[str, Importer] = {}


def register(importer: Importer, other_file: OtherFile | None = None) -> None:
    """Register an importer. `other_file`: file type that it takes besides workbooks."""
    importer.other_file = other_file
    _importers[importer.kind] = importer


def importers() -> dict[str, Importer]:
    """Return all importers, in the order in which an office needs them."""
    return dict(_importers)


def fingerprint(outcomes: Sequence[RowOutcome]) -> str:
    """Return a digest of all that would be written."""
    content = [
        [
            outcome.action.value,
            outcome.row and [outcome.row.sheet, outcome.row.number],
            outcome.target_id,
            outcome.changes,
            outcome.plan,
        ]
        for outcome in outcomes
    ]
    return hashlib.sha256(json.dumps(content, ensure_ascii=False, sort_keys=True).encode()).hexdigest()
