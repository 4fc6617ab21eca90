"""Short digests that show whether a text has changed."""

from hashlib import sha256


def text_fingerprint(text: str) -> str:
    """Return 16 hex digits of the text's SHA-256. Some results are stored, so the method must not change."""
    return sha256(text.encode()).hexdigest()[:16]
