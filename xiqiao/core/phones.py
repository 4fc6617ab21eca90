"""Read and mask phone numbers; find ID numbers, which must not be stored."""

import re
from collections.abc import Callable

from xiqiao.core.characters import plain_signs

#: Full-width characters → plain ones. The length stays, so that positions of matches hold for the typed text too.
HALF_WIDTH = str.maketrans("０１２３４５６７８９Ｘ．－　）", "0123456789X.- )")
#: Mobile, or landline with its area code.
PHONE = re.compile(
    r"(?:(?<!\d)|(?<=\+86))"
    r"(?:1[3-9](?:(?:[ -]?\d){9}|\d\.\d{4}\.\d{4})|0\d{2,3}[ .)-]{0,2}\d{4}[ -]?\d{3,4})(?!\d)"
)
#: 18 digits with a date of birth; the last may be an X. There may be spaces around the date, or after each four.
ID_NUMBER = re.compile(
    r"(?<!\d)(?:[1-9]\d{5}[ -]?(?:19|20)\d\d[ -]?(?:0[1-9]|1[0-2])[ -]?(?:0[1-9]|[12]\d|3[01])[ -]?\d{3}"
    r"|[1-9]\d{3}[ -]\d\d(?:19|20)[ -]\d{4}[ -]\d{4}[ -]\d)[\dXx](?!\d)"
)
PHONE_LABEL = re.compile(r"^(?:(?:联系)?(?:电话|手机)号?码?|tel)\s*:?\s*", re.IGNORECASE)


def masked_phone(value: str | None) -> str:
    """Mask a number: 138****1234. A short one is masked as a whole."""
    if not value:
        return ""
    return f"{value[:3]}****{value[-4:]}" if len(value) >= 9 else "****"


def without_phones(text: str) -> str:
    """Mask the phone numbers in a text, and ID numbers as a whole."""
    text = _masked(ID_NUMBER, lambda _number: "****", text)
    return _masked(PHONE, lambda number: masked_phone(re.sub(r"\D", "", number)), text)


def _masked(pattern: re.Pattern[str], mask: Callable[[str], str], text: str) -> str:
    parts = list[str]()
    end = 0
    for match in pattern.finditer(text.translate(HALF_WIDTH)):
        parts += [text[end : match.start()], mask(match[0])]
        end = match.end()
    return "".join([*parts, text[end:]])


def has_id_number(text: str) -> bool:
    return ID_NUMBER.search(text.translate(HALF_WIDTH)) is not None


def phone_digits(text: str) -> str:
    """Return the digits of a typed number: 13800138000 for +86 138-0013-8000, 075786881234 for （0757）8688 1234.

    A preceding 电话： is removed, and the .0 with which workbooks write numbers.
    """
    number = re.sub(r"\.0{1,2}$", "", PHONE_LABEL.sub("", plain_signs(text).strip(",;、")))
    digits = re.sub(r"(?<=\d)/(?=\d)|[\s().-]", "", number)
    return re.sub(r"^(?:\+86|0086|86(?=1[3-9]\d{9}$))", "", digits)


def is_miscounted(phone: str) -> bool:
    """Return whether the number begins like a mobile, but does not have 11 digits."""
    return re.fullmatch(r"1[3-9]\d*", phone) is not None and len(phone) != 11
