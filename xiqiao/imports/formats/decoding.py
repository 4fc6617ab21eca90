"""Decoding of uploaded text files."""

from charset_normalizer import from_bytes

#: Those of Excel's “CSV UTF-8”, “CSV” and “Unicode text”. Among all encodings, a short list is often misread.
ENCODINGS = ["utf_8", "gb18030", "utf_16"]


def decoded(content: bytes) -> str | None:
    """Return the text of a file, or None if it is in none of the `ENCODINGS`."""
    # Below this threshold, a table with many signs such as ①② or √× counts as garbled.
    match = from_bytes(content, cp_isolation=ENCODINGS, threshold=1.0).best()
    return None if match is None else str(match)
