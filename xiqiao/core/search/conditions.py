"""SQL conditions on the words of a search.

Statements are cached, so a condition never holds a word, only its index: `has_word(0, Event.title)` compares the
title with the first word. `word_parameters` binds the typed words to these indexes, and `find_rows` builds,
binds and runs.
"""

import re
from collections.abc import Callable, Hashable, Sequence
from datetime import date
from functools import lru_cache
from typing import Any

from sqlalchemy import BindParameter, Boolean, ColumnElement, Select, String, and_, bindparam, cast, func, or_, select
from sqlalchemy.orm import InstrumentedAttribute

from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.search.registry import HITS_READ
from xiqiao.core.search.words import day_pattern, is_one_keystroke, unit_word
from xiqiao.core.storage.statements import built_once

#: Dates that are not searched in titles, since 1月 would also find 11月, and 2日 would find 12日.
AMBIGUOUS_IN_TITLES = re.compile(r"[12]月|\d[日号]")
#: Builder of a statement for a count of words and a person, from `has_word`, `is_unit`, `is_on`, `is_called`.
BuildStatement = Callable[..., Any]  # a Select, whose type would name each column


def find_rows(
    build: BuildStatement, words: Sequence[str], person: Person, *arguments: Hashable, **parameters: str
) -> Sequence[Any]:
    """Return the first `HITS_READ` rows of the statement that `build` returns. `parameters` are bound too."""
    statement = _first_rows(build, person, arguments, count=len(words), _today=today())
    return db.session.execute(statement, {**word_parameters(words), **parameters}).all()


@built_once
def _first_rows(
    build: BuildStatement, person: Person, arguments: Sequence[Hashable], *, count: int, _today: date
) -> Any:
    """Build the statement of `find_rows`, once a day, since `build` may use the date."""
    return build(count, person, *arguments).limit(HITS_READ)


def word_parameters(words: Sequence[str]) -> dict[str, str | bool | None]:
    """Return the parameters of `has_word`, `is_called`, `is_unit` and `is_on`."""
    return _cached_parameters(tuple(words), today())


@lru_cache(maxsize=100)
def _cached_parameters(words: Sequence[str], _today: date) -> dict[str, str | bool | None]:
    """Cache the parameters for a day, since 明天 is another date each day."""
    values: dict[str, str | bool | None] = {}
    wildcard = "" if is_one_keystroke(words) else "%"  # a single letter has to stand at the beginning
    for index, word in enumerate(words):
        escaped = word.replace("/", "//").replace("%", "/%").replace("_", "/_")
        day = day_pattern(word)
        values[f"within{index}"] = None if day and AMBIGUOUS_IN_TITLES.match(word) else f"{wildcard}{escaped}%"
        # A syllable has six characters (`pinyin_key`): five wildcards lead from one initial to the next.
        values[f"initials{index}"] = "_____".join(word) + "%" if word.isalpha() else ""
        values[f"unit{index}"] = f"{wildcard}{unit_word(escaped)}%"
        values[f"day{index}"] = day
        values[f"is_latin{index}"] = word.isascii()
    return values


def has_word(index: int, *columns: ColumnElement[str] | InstrumentedAttribute[str]) -> ColumnElement[bool]:
    """SQL: one of the columns contains the word at this index."""
    return or_(*(column.like(bindparam(f"within{index}", type_=String()), escape="/") for column in columns))


def has_all_words(count: int, *columns: ColumnElement[str] | InstrumentedAttribute[str]) -> ColumnElement[bool]:
    """SQL: each of the first `count` words is in one of the columns."""
    return and_(*(has_word(index, *columns) for index in range(count)))


def is_unit(index: int, names: InstrumentedAttribute[str]) -> ColumnElement[bool]:
    """SQL: the names of a unit contain the word at this index."""
    return names.like(bindparam(f"unit{index}", type_=String()), escape="/")


def is_on(index: int, *days: Any) -> ColumnElement[bool]:
    """SQL: the word at this index is one of these days, or its month or year."""
    day_pattern_of_word = bindparam(f"day{index}", type_=String())
    return and_(day_pattern_of_word != "", or_(*(cast(day, String).like(day_pattern_of_word) for day in days)))


def days_like(column: InstrumentedAttribute[date], pattern: str | BindParameter[str]) -> Select[date]:
    """Select the days in an indexed column that match a `day_pattern`.

    A pattern without a year is no single range. So the query steps through the index from one day to the next, and
    compares each day once, however many rows it has.
    """
    first_day = select(func.min(column).label("day"))
    days = first_day.cte(recursive=True)
    next_day = first_day.where(column > days.c.day).correlate(days).scalar_subquery()
    days = days.union_all(select(next_day).select_from(days).where(days.c.day.is_not(None)))
    return select(days.c.day).where(cast(days.c.day, String).like(pattern))


def days_named(index: int, column: InstrumentedAttribute[date]) -> Select[date]:
    """Select the days in an indexed column that the word at this index names."""
    return days_like(column, bindparam(f"day{index}", type_=String()))


def is_latin(index: int) -> ColumnElement[bool]:
    """SQL: the word at this index has only ASCII characters."""
    return bindparam(f"is_latin{index}", type_=Boolean())


def is_called(model: Any, index: int) -> ColumnElement[bool]:
    """SQL: the name of a person (`Named`) or its pinyin contains the word, or the word is its initials.

    `name_pinyin` has six characters a syllable, filled up with zeros.
    """
    initials = model.name_pinyin.like(bindparam(f"initials{index}", type_=String()))
    spelt = or_(initials, has_word(index, func.replace(model.name_pinyin, "0", "")))
    return or_(has_word(index, model.name), and_(is_latin(index), spelt))
