"""Selection of the dashboard's sources, and what happens if one fails."""

import re
import sqlite3

import pytest
from sqlalchemy import literal, select, text
from sqlalchemy.exc import OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoSource, calendar_todo, folded, lines_of
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy


def test_todo_source_runs_only_if_its_query_finds_a_row(person, monkeypatch):
    def due_today(_person, last_day):
        return select(1).where(literal(today()) <= last_day)

    def items(title):
        return lambda _account: [calendar_todo(title, "", "查看", "/calendar")]

    sources = (
        TodoSource(items("甲")),
        TodoSource(items("乙"), query=due_today, until=eve),
        TodoSource(items("丙"), query=due_today),
    )
    monkeypatch.setattr("xiqiao.core.dashboard._sources", sources)
    assert [item.title for item in lines_of(person("hebo"))] == ["甲", "丙"]


def raising(error):
    def items(*_):
        raise error

    return items


def wrong_query(*_):
    return select(text("missing_column"))


def working_items(_account):
    return [calendar_todo(db.session.scalar(select(literal("甲"))), "", "查看", "/calendar")]


FAILING_SOURCES = {
    "Python": TodoSource(raising(KeyError("planted"))),
    "SQL": TodoSource(lambda _account: db.session.execute(wrong_query())),
    "check in Python": TodoSource(lambda _account: (), query=raising(KeyError("planted"))),
    "check in SQL": TodoSource(lambda _account: (), query=wrong_query),
}
WORKING_SOURCE = TodoSource(working_items, query=lambda *_: select(1))
EMPTY_SOURCE = TodoSource(working_items, query=lambda *_: select(1).where(literal(False)))


@pytest.mark.both_engines
def test_failing_sources_become_one_item_with_the_number_in_the_log(app, person, monkeypatch, caplog):
    monkeypatch.setattr("xiqiao.core.dashboard.IS_STRICT", False)
    for name, source in FAILING_SOURCES.items():
        caplog.clear()
        monkeypatch.setattr("xiqiao.core.dashboard._sources", (source, WORKING_SOURCE, EMPTY_SOURCE, source))
        with app.test_request_context():
            items = list(lines_of(person("hebo")))
        assert [item.title for item in items] == ["甲", "有些待办没有读出来"], name
        (number,) = set(re.findall(r"fault (\w+) in", caplog.text))
        assert number in items[-1].detail, name


def test_failing_source_raises_in_tests(person, monkeypatch):
    monkeypatch.setattr("xiqiao.core.dashboard._sources", (FAILING_SOURCES["Python"], WORKING_SOURCE))
    with pytest.raises(KeyError, match="planted"):
        list(lines_of(person("hebo")))


@pytest.mark.both_engines
def test_busy_database_in_a_source_gives_503(visitor, monkeypatch):
    monkeypatch.setattr("xiqiao.core.dashboard.IS_STRICT", False)
    for error in (OperationalError("", (), sqlite3.OperationalError("database is locked")), Busy(), PoolTimeout()):
        monkeypatch.setattr("xiqiao.core.dashboard._sources", (TodoSource(raising(error)), WORKING_SOURCE))
        assert "系统正忙" in visitor("hebo").open("/", status=503)


@pytest.mark.parametrize(
    ("ages", "is_old", "sorted_age", "detail"),
    [
        ([30], False, 30, ""),
        ([31], True, 31, ""),
        ([31, 400], True, 400, ""),
        ([400, 31, 30, -2], False, 30, "（其中 2 项逾期超过 30 天）"),
    ],
)
def test_item_shows_its_first_deadline_and_is_sorted_by_its_current_work(ages, is_old, sorted_age, detail):
    (item,) = folded([calendar_todo("", "", "", "", due=ago(age)) for age in ages], "{} 项", "")
    assert (item.due, item.sort_key, item.detail) == (ago(max(ages)), (True, is_old, ago(sorted_age)), detail)
