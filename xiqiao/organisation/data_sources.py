"""Registry of the data sources of 系统数据.

The appraisal does not import the features that have the data, so their wirings register the functions.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from xiqiao.organisation.models import Unit

#: Numbers of duties that were done and that were due.
Done = int
Due = int
#: Titles of the records that were counted.
Titles = tuple[str, ...]
#: Function that counts the records of units between two days, by unit id. Units without data are left out.
CountForUnits = Callable[[Sequence[Unit], date, date], Mapping[int, tuple[Done, Due, Titles]]]


@dataclass(frozen=True)
class DataSource:
    """Source of 系统数据. Rubrics store its key, and pages show its label."""

    key: str
    label: str
    count: CountForUnits


_sources: dict[str, DataSource] = {}


def register_data_source(source: DataSource) -> None:
    _sources[source.key] = source


def registered_sources() -> dict[str, DataSource]:
    return dict(_sources)


def source_labels() -> dict[str, str]:
    """Return the labels of all data sources by key."""
    return {key: source.label for key, source in _sources.items()}


def source_label(key: str) -> str:
    """Return the label of a data source, or its key if the program no longer has it."""
    return source_labels().get(key, key)
