"""Condition that makes both engines run a subquery first, and look up its rows by an index."""

from typing import Any

from sqlalchemy import ColumnElement, CompoundSelect, Select, SQLColumnExpression
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement


def is_among(column: SQLColumnExpression[int], few_ids: Select[int] | CompoundSelect[int]) -> ColumnElement[bool]:
    """SQL: `column IN (few_ids)`, for a subquery with few rows that does not refer to the outer query.

    With IN, PostgreSQL may read the whole outer table and compare each row. An array it looks up in the index.
    """
    return _Among(column, few_ids.scalar_subquery()).as_comparison(1, 2)


class _Among(FunctionElement[bool]):
    inherit_cache = True


@compiles(_Among)
def _as_in(element: _Among, compiler: SQLCompiler, **options: Any) -> str:
    column, subquery = (compiler.process(clause, **options) for clause in element.clauses)
    if compiler.dialect.name == "postgresql":
        return f"({column} = ANY (ARRAY{subquery}))"
    return f"({column} IN {subquery})"
