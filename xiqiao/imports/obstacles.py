"""Messages about records that prevent the roll-back of an import or the undo of an act, with links to them."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, NamedTuple, Self

from sqlalchemy import Connection, Delete, ForeignKey, event, select, true
from werkzeug.exceptions import NotFound

from xiqiao.core.authority import Refused
from xiqiao.core.db import Base, db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.http.features import is_served
from xiqiao.core.storage.foreign_keys import keys_to, rows_referring
from xiqiao.core.storage.undo import LaterUse


class Obstacle(str):
    """Message about a record that prevents a roll-back, with the record's table and id.

    It is a string, so that importers can mix it with plain messages.
    """

    table_name: str
    record_id: int

    def __new__(cls, sentence: str, table_name: str, record_id: int) -> Self:
        obstacle = super().__new__(cls, sentence)
        obstacle.table_name = table_name
        obstacle.record_id = record_id
        return obstacle


class RecordsInUse(RuleBroken):
    """Refusal of a roll-back that would delete rows to which other records refer."""

    def __init__(self, obstacles: Sequence[str]) -> None:
        super().__init__("别的记录用到了这一批的内容，不能整批撤回。请先改掉用到的地方，或者逐条办理。")
        self.obstacles = obstacles


class RecordPage(NamedTuple):
    """Kind of record that has a page. `find` returns title and URL, and aborts as that page would."""

    label: str
    find: Callable[[int], tuple[str, str]]


#: Pages by table name. A row without a page is shown as the first of these records to which it refers.
_pages: dict[str, RecordPage] = {}


def register_record_pages(pages: Mapping[str, RecordPage]) -> None:
    _pages.update(pages)


def obstacle_link(obstacle: str) -> tuple[str, str] | None:
    """Return the title and URL of the record that a roll-back message is about.

    Return None for a plain string, and for a record without a page that the current user may open.
    """
    if not isinstance(obstacle, Obstacle) or obstacle.table_name not in _pages:
        return None
    try:
        title, url = _pages[obstacle.table_name].find(obstacle.record_id)
    except NotFound, Refused:
        return None
    return (title, url) if is_served(url) else None


def undo_obstacles(uses: Iterable[LaterUse]) -> list[tuple[str, tuple[str, str] | None]]:
    """Return a sentence and a link for each record that these uses concern. Only the link names the record."""
    obstacles = {(obstacle.table_name, obstacle.record_id): obstacle for obstacle in map(_undo_obstacle, uses)}
    return [(obstacle, obstacle_link(obstacle)) for obstacle in obstacles.values()]


def _undo_obstacle(use: LaterUse) -> Obstacle:
    table_name = use.key.column.table.name
    if not use.key.ondelete and (owner := _owner(use.key, use.later_row)):
        return Obstacle(f"有{_pages[owner[0]].label}用到了这次新增的内容。", *owner)
    label = _pages[table_name].label if table_name in _pages else "内容"
    return Obstacle(f"这次新增的{label}后来有了回复、附件等。", table_name, use.inserted_row[use.key.column.name])


@contextmanager
def refusing_rows_in_use() -> Iterator[None]:
    """Check each DELETE in this block, and raise RecordsInUse if foreign keys still refer to its rows.

    The database would refuse too, but without naming the referring records.
    """
    connection = db.session.connection()
    event.listen(connection, "before_execute", _refuse_delete)
    try:
        yield
    finally:
        event.remove(connection, "before_execute", _refuse_delete)


def _refuse_delete(connection: Connection, statement: Any, multiparams: Any, params: Any, _options: Any) -> None:
    if not isinstance(statement, Delete):
        return
    table = Base.metadata.tables[statement.table.description]
    keys = [key for key in keys_to(table) if not key.ondelete]
    if not keys:
        return
    affected = select(table).where(true() if statement.whereclause is None else statement.whereclause)
    rows = [dict(row) for values in multiparams or [params] for row in connection.execute(affected, values).mappings()]
    obstacles = {(obstacle, obstacle.record_id): obstacle for key in keys for obstacle in _uses(key, rows)}
    if obstacles:
        raise RecordsInUse(list(obstacles.values()))


def _uses(key: ForeignKey, rows: Sequence[Mapping[str, Any]]) -> Iterable[Obstacle]:
    """Yield a message for each row that refers to one of `rows` through `key`, unless it is among `rows` itself."""
    rows_by_id = {row[key.column.name]: row for row in rows}
    for dependant in rows_referring(key, rows):
        if key.parent.table is key.column.table and dependant[key.column.name] in rows_by_id:
            continue
        used_id = dependant[key.parent.name]
        name = rows_by_id[used_id].get("name") or rows_by_id[used_id].get("title") or "这一批的内容"
        if owner := _owner(key, dependant):
            yield Obstacle(f"{name}：有{_pages[owner[0]].label}用到。", *owner)
        else:
            yield Obstacle(f"{name}：导入后又登记过别的内容。", key.column.table.name, used_id)


def _owner(key: ForeignKey, row: Mapping[str, Any]) -> tuple[str, int] | None:
    """Return the table and id of the record whose page shows this row; None if there is no such page.

    That is the row itself if its table has a page, or else a record that it refers to, such as the route of a stop.
    """
    table = key.parent.table
    if table.name in _pages:
        return table.name, row["id"]
    other_keys = sorted(table.foreign_keys - {key}, key=lambda other: other.parent.name)
    owner_ids = {other.column.table.name: row[other.parent.name] for other in other_keys if row[other.parent.name]}
    return next(((name, owner_ids[name]) for name in _pages if name in owner_ids), None)
