"""An alias at the top of a module may be used by two threads at once, also for the first time."""

import re
import sys
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from sqlalchemy import column, inspect, select, table
from sqlalchemy.orm import aliased
from sqlalchemy.orm.util import AliasedClass
from sqlalchemy.sql.elements import ColumnClause
from sqlalchemy.sql.selectable import AliasedReturnsRows

from xiqiao.core.storage.aliases import shared_alias
from xiqiao.members.models import Fact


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


def test_shared_alias_has_one_set_of_columns_if_two_threads_use_it_first(app, monkeypatch):
    alias = shared_alias(aliased(Fact))
    populate, second = AliasedReturnsRows._populate_column_collection, []

    def interrupted(own, **collections):
        if not second:
            second.append(None)
            wait([pool.submit(lambda: select(alias.member_id))], timeout=5)
        populate(own, **collections)

    monkeypatch.setattr(AliasedReturnsRows, "_populate_column_collection", interrupted)
    with ThreadPoolExecutor() as pool:
        select(alias.unit_id)
    columns = inspect(alias).selectable.c
    assert [columns.contains_column(used.expression) for used in (alias.unit_id, alias.member_id)] == [True, True]


def test_every_module_level_alias_is_made_with_shared_alias(app):
    """The source is read, since earlier tests have completed the aliases by using them."""
    offenders = [
        f"{module.__name__}.{name}"
        for module in list(sys.modules.values())
        if getattr(module, "__name__", "").startswith("xiqiao.")
        for name, value in vars(module).items()
        if isinstance(value, AliasedClass | AliasedReturnsRows)
        and re.search(rf"^{name} = (?!shared_alias\()", Path(module.__file__).read_text("utf-8"), re.MULTILINE)
    ]
    assert offenders == []
