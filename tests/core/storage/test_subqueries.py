"""`is_among` means IN, and finds its rows by the index."""

import pytest
from sqlalchemy import select, text

from xiqiao.core.db import db
from xiqiao.core.storage.subqueries import is_among
from xiqiao.organisation.models import Unit

pytestmark = pytest.mark.both_engines


def test_subquery_helper_selects_the_same_rows_as_the_sql_in_operator(context):
    every_id = set(db.session.scalars(select(Unit.id)))
    for ids in ({1, 2}, {3}, set()):
        condition = is_among(Unit.id, select(Unit.id).where(Unit.id.in_(ids)))
        assert set(db.session.scalars(select(Unit.id).where(condition))) == ids
        assert set(db.session.scalars(select(Unit.id).where(~condition))) == every_id - ids


def test_subquery_helper_uses_the_primary_key_index(context):
    query = select(Unit.name).where(is_among(Unit.id, select(Unit.parent_id).where(Unit.short_name == "东一")))
    sql = query.compile(db.engine, compile_kwargs={"literal_binds": True})
    if db.engine.dialect.name == "sqlite":
        explain, lookup = "EXPLAIN QUERY PLAN", "SEARCH unit USING INTEGER PRIMARY KEY"
    else:
        db.session.execute(text("SET LOCAL enable_seqscan = off"))  # the table is small here
        explain, lookup = "EXPLAIN", "Index Cond: (id = ANY ("
    assert lookup in str(db.session.execute(text(f"{explain} {sql}")).all())
