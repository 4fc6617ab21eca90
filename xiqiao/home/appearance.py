"""The look of all pages, 大字 and dark colours, which a cookie of the browser stores."""

from typing import NamedTuple

from flask import Response, request

APPEARANCE_COOKIE = "xiqiao_look"
THEMES = ("auto", "light", "dark")


class Appearance(NamedTuple):
    """Look of pages in this browser."""

    large: bool
    theme: str


def appearance(address: str = "") -> Appearance:
    """Return the chosen look for a page, by default this one. Personal cards default to large letters."""
    cookie = request.cookies.get(APPEARANCE_COOKIE, "1" if (address or request.path).startswith("/c/") else "")
    return Appearance(cookie[:1] == "1", cookie[1:] if cookie[1:] in THEMES else "auto")


def store_appearance(response: Response, *, is_large: bool, theme: str) -> None:
    """Set the cookie for a year."""
    look = f"{int(is_large)}{theme if theme in THEMES else 'auto'}"
    response.set_cookie(
        APPEARANCE_COOKIE, look, max_age=365 * 86400, httponly=True, samesite="Lax", secure=request.is_secure
    )
