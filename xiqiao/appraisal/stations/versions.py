"""Versions of the applications in a list, so that a review of many covers only what its page showed."""

from collections.abc import Iterable

from xiqiao.appraisal.models import Station
from xiqiao.core.display.formatting import first_five
from xiqiao.core.exceptions import RuleBroken


def application_versions(stations: Iterable[Station]) -> str:
    """Return the value of the hidden field `seen`."""
    return ",".join(map(_version_key, stations))


def refuse_changed_applications(stations: Iterable[Station], seen: str) -> None:
    """Raise RuleBroken if one of these is not among the `application_versions` of the page."""
    seen_keys = set(seen.split(","))
    if names := [station.name for station in stations if _version_key(station) not in seen_keys]:
        raise RuleBroken(f"{first_five(names)}的申报在您打开页面之后有变动，这次都没有办。请看过再办。")


def _version_key(station: Station) -> str:
    return f"{station.id}:{station.version}"
