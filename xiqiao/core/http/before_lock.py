"""Checks that run before a request takes the write lock: whether too much is ticked, and whether it only reads."""

from collections.abc import Callable
from typing import Any

from flask import current_app, request

from xiqiao.core.exceptions import RuleBroken

#: Limit of each list of a view that states no other.
USUAL_TICKS = 2000
#: Limit for the lists that may hold the whole town's people or events, or all rows of a sheet.
WHOLE_TOWN = 20_000


def most_ticks[F: Callable[..., Any]](limit: int, **by_act: int) -> Callable[[F], F]:
    """Decorate a view with the limit of its lists. A keyword gives another limit to the button `act` of that value."""

    def mark(view: F) -> F:
        # Functions take attributes, which their type does not say.
        view.most_ticks = lambda: by_act.get(request.form.get("act", ""), limit)  # type: ignore[attr-defined]
        return view

    return mark


def only_reads[F: Callable[..., Any]](when: Callable[[], bool]) -> Callable[[F], F]:
    """Decorate a view whose POST is read-only if `when` is true, as a preview is. `when` must not query."""

    def mark(view: F) -> F:
        view.only_reads = when  # type: ignore[attr-defined]  # functions take attributes
        return view

    return mark


def _ask_view(name: str, default: Any) -> Any:
    mark = getattr(current_app.view_functions.get(request.endpoint or ""), name, None)
    return mark() if mark else default


def stores_nothing() -> bool:
    return bool(_ask_view("only_reads", False))


def ticks_limit() -> int:
    return int(_ask_view("most_ticks", USUAL_TICKS))


def refuse_many_ticks(count: int) -> None:
    """Raise RuleBroken above the view's limit. Its notice leaves the page with all that was ticked and typed."""
    if count > ticks_limit():
        raise RuleBroken(f"一次最多勾选 {ticks_limit()} 项，请分几次办理。")


def refuse_long_lists() -> None:
    """Refuse a request with too many values in one field. The box 全部 N 项 counts as N."""
    if not (request.query_string or request.content_length):
        return
    counts = [*map(len, request.args.listvalues()), *map(len, request.form.listvalues())]
    refuse_many_ticks(max([request.form.get("everything", 0, type=int), *counts]))
