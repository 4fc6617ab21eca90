"""An alias at the top of a module may be used by two threads at once, also for the first time."""

from concurrent.futures import ThreadPoolExecutor, wait

from sqlalchemy import column, table
from sqlalchemy.sql.elements import ColumnClause


def test_column_lookup_on_a_table_alias_is_thread_safe(app, monkeypatch):
    unit = table("unit", column("id"), column("name"), column("path"))
    alias, second = unit.alias(), []
    middle, proxies = alias.c.name, alias.c.name._expanded_proxy_set

    def interrupted(own):
        if own is not middle:
            return own.proxy_set
        if not second:
            second.append(pool.submit(alias.corresponding_column, unit.c.path))
            wait(second, timeout=0.2)
        return proxies

    monkeypatch.setattr(ColumnClause, "_expanded_proxy_set", property(interrupted), raising=False)
    with ThreadPoolExecutor() as pool:
        assert alias.corresponding_column(unit.c.id) is alias.c.id
        assert second[0].result() is alias.c.path
