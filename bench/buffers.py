"""Count of the buffers that PostgreSQL reads for a page. It shows a bad plan, whatever the machine's load."""

from collections.abc import Callable

from sqlalchemy import Connection, Engine, event

from bench.measuring import CONTROL

#: Blocks of our tables and indexes that this connection has fetched. The count is reset only between transactions.
FETCHED = (
    "SELECT sum(pg_stat_get_xact_blocks_fetched(oid))::bigint FROM pg_class"
    " WHERE relnamespace = current_schema()::regnamespace"
)


def buffers_read(engine: Engine, work: Callable[[], object]) -> int:
    """Return the buffers that the statements of `work` read. Unlike EXPLAIN, this uses the connection's own plans."""
    counts: list[int] = []

    def note(connection: Connection, _cursor: object, statement: str, *_: object) -> None:
        if not statement.startswith(CONTROL):
            counts.append(connection.connection.driver_connection.execute(FETCHED).fetchone()[0])

    moments = "before_cursor_execute", "after_cursor_execute"
    for moment in moments:
        event.listen(engine, moment, note)
    try:
        work()
    finally:
        for moment in moments:
            event.remove(engine, moment, note)
    return sum(counts[1::2]) - sum(counts[::2])
