"""Selection of the desk's sources."""

from sqlalchemy import literal, select

from xiqiao.core.clock import today
from xiqiao.core.dates import eve
from xiqiao.core.desk import TodoSource, lines_of


def test_a_source_is_asked_if_its_query_has_a_row_until_its_last_day(person, monkeypatch):
    def due_today(_person, last_day):
        return select(1).where(literal(today()) <= last_day)

    sources = (
        TodoSource(lambda _: "甲"),
        TodoSource(lambda _: "乙", query=due_today, until=eve),
        TodoSource(lambda _: "丙", query=due_today),
    )
    monkeypatch.setattr("xiqiao.core.desk._sources", sources)
    assert "".join(lines_of(person("hebo"))) == "甲丙"
