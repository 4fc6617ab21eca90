"""Frees the compiled statements that SQLAlchemy drops from its cache.

Their aliases and joins form reference cycles. Being old, these are freed only by a full collection, which a server
almost never runs by itself (`launch/collector.py`). Lower thresholds would stop all pages many times during an import.
"""

import gc
from typing import Any

from flask import Flask, Response
from sqlalchemy import Engine, event
from sqlalchemy.engine.interfaces import CacheStats

#: Compilations between two full collections, each of which stops the process for up to a second.
_COMPILATIONS = 500


def free_dropped_statements(app: Flask, engine: Engine) -> None:
    """Collect garbage after a response has been sent, if the engine has compiled many statements since last time."""
    compilations = 0

    @event.listens_for(engine, "after_cursor_execute")
    def count(_connection: object, _cursor: object, _sql: str, _values: object, context: Any, _many: bool) -> None:
        nonlocal compilations
        if context is not None and context.cache_hit is CacheStats.CACHE_MISS:
            compilations += 1

    def collect_if_due() -> None:
        nonlocal compilations
        if compilations >= _COMPILATIONS:
            compilations = 0
            gc.collect()

    @app.after_request
    def collect_afterwards(response: Response) -> Response:
        response.call_on_close(collect_if_due)
        return response
