"""Digests that show whether a text has changed."""

from hashlib import sha256


def text_digest(text: str) -> str:
    """Return the SHA-256 of the text's UTF-8, in hex digits. Results are stored, so the method must not change."""
    return sha256(text.encode()).hexdigest()


def text_fingerprint(text: str) -> str:
    """Return the first 16 digits of `text_digest`. Some results are stored, so the length must not change."""
    return text_digest(text)[:16]
