"""Selection of the desk's sources."""

from sqlalchemy import literal, select

from xiqiao.core.clock import today
from xiqiao.core.dates import eve
from xiqiao.core.desk import TodoSource, calendar_todo, lines_of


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
    monkeypatch.setattr("xiqiao.core.desk._sources", sources)
    assert [item.title for item in lines_of(person("hebo"))] == ["甲", "丙"]
