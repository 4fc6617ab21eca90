"""Chinese numerals."""

_DIGITS = str.maketrans("〇○零一二两三四五六七八九", "0001223456789")


def in_digits(numeral: str) -> str:
    """Write a numeral below 100, or one that is spelt digit by digit, in digits: 三十一 is 31, 二〇二六 is 2026."""
    tens, ten, ones = numeral.translate(_DIGITS).partition("十")
    return f"{tens or 1}{ones or 0}" if ten else tens
