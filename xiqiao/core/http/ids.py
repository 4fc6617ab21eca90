"""Ids of rows as a browser sends them, and signed codes that identify a row in a URL.

Ids come from checkboxes, links and scanned codes, so they are untrusted. Codes are derived from the secret key and
are never stored: a code can be shown again to its owner, and a copy of the database reveals none.
"""

import hashlib
import hmac
import secrets

from flask import current_app, request
from sqlalchemy import String
from sqlalchemy.orm import Mapped, mapped_column
from werkzeug.routing import IntegerConverter, Map

from xiqiao.core.db import LARGEST_ID

#: Hex digits of the signature in a code. Nobody guesses 120 bits.
SIGNATURE_LENGTH = 30


class BoundedInteger(IntegerConverter):
    """Integer in a URL. One that is too large for a column gives 404."""

    def __init__(self, url_map: Map) -> None:
        super().__init__(url_map, max=LARGEST_ID)


def id_of(text: str) -> int | None:
    """Return the id that a text of digits is: 12 for "12". Return None for any other text, 0 and too large numbers."""
    is_number = text.isascii() and text.isdecimal() and len(text) <= len(str(LARGEST_ID))
    return int(text) if is_number and 0 < int(text) <= LARGEST_ID else None


def ticked_ids(field: str = "chosen") -> list[int]:
    """Return the ids of the rows ticked in a list, in its order and without duplicates."""
    ids = dict.fromkeys(map(id_of, request.values.getlist(field)))
    return [key for key in ids if key]


def new_nonce() -> str:
    """Return a random value to store in a row; another nonce makes another code."""
    return secrets.token_hex(16)


class Listed:
    """Record that has a 系统编号 in downloads (`imports/record_codes.py`). Those from before 1.21.0 need no nonce."""

    nonce: Mapped[str | None] = mapped_column(String(32), default=new_nonce)


def code_for(purpose: str, key: int, nonce: str) -> str:
    """Return the code of a row: its id and a signature."""
    secret = current_app.config["SECRET_KEY"].encode()
    signature = hmac.new(secret, f"{purpose}:{key}:{nonce}".encode(), hashlib.sha256).hexdigest()
    return f"{key}-{signature[:SIGNATURE_LENGTH]}"


def id_in(code: str) -> int | None:
    """Return the id at the beginning of a code; None if it is no code. Only `is_proved` checks the signature."""
    key, _, signature = code.partition("-")
    return id_of(key) if len(signature) == SIGNATURE_LENGTH else None


def is_proved(code: str, purpose: str, key: int, nonce: str) -> bool:
    """Return whether this is the code of the row."""
    return hmac.compare_digest(code.encode(), code_for(purpose, key, nonce).encode())
