"""Order of paths of ids in SQL. Compared as text, `/1/10/` would come before `/1/9/`."""

from functools import lru_cache
from typing import Any

from sqlalchemy import ColumnElement, SQLColumnExpression
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement


def tree_order(path: SQLColumnExpression[str]) -> ColumnElement[Any]:
    """SQL: a sort key that puts each row after its parent, and siblings in the order of their ids."""
    return _TreeOrder(path)


@lru_cache(maxsize=8192)
def padded_path(path: str | None) -> str | None:
    """Return the path with ids of equal length. SQLite, which has no arrays, sorts by this."""
    return path and "".join(key.zfill(10) for key in path.strip("/").split("/"))


class _TreeOrder(FunctionElement[Any]):
    inherit_cache = True


@compiles(_TreeOrder)
def _as_sort_key(element: _TreeOrder, compiler: SQLCompiler, **options: Any) -> str:
    path = compiler.process(element.clauses, **options)
    if compiler.dialect.name == "postgresql":
        return f"CAST(string_to_array(btrim({path}, '/'), '/') AS integer[])"
    return f"padded_path({path})"
