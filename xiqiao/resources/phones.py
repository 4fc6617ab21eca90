"""Phones of lecturers and in the texts of routes, as far as a reader may see them."""

from typing import NamedTuple

from xiqiao.core.authority import No, Verdict
from xiqiao.core.text.phones import masked_phone, without_phones
from xiqiao.resources.models import Stop


class ShownPhone(NamedTuple):
    text: str
    is_whole: bool = False


class StopTexts(NamedTuple):
    story: str
    teaching: str
    notes: str


def lecturer_phone(phone: str | None, may_read: Verdict) -> ShownPhone:
    """Return the whole number, or the masked one with the reason of the refusal."""
    if not phone:
        return ShownPhone("未登记")
    if may_read:
        return ShownPhone(phone, is_whole=True)
    reason = may_read.reason if isinstance(may_read, No) else ""
    return ShownPhone(f"{masked_phone(phone)}。{reason}")


def stop_texts(stop: Stop, is_outward: bool) -> StopTexts:
    """Return the texts of a stop. People outside get no phones, and no notes, since these name whom to ask."""
    if is_outward:
        return StopTexts(without_phones(stop.story), without_phones(stop.teaching), notes="")
    return StopTexts(stop.story, stop.teaching, stop.notes)
