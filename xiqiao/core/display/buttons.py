"""Buttons as data. A view decides which ones a page has, and the macro `render_button` renders each."""

from collections.abc import Mapping
from typing import Any, Literal, NamedTuple


class Button(NamedTuple):
    """A link or, if `values` is not None, a button that posts them."""

    label: str
    url: str
    values: Mapping[str, Any] | None = None
    kind: Literal["plain", "primary", "danger"] = "plain"
