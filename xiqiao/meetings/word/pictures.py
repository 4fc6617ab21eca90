"""Crops and turns of a picture. Word stores the whole original, and applies them only when it shows the picture."""

import re
from typing import Any, NamedTuple

_SIDES = ("left", "top", "right", "bottom")
#: Units of DrawingML in one degree, and in the whole width or height.
_DEGREE = 60_000
_WHOLE = 100_000
#: Denominator of a VML number with the suffix `f` or `fd`.
_FIXED_POINT = 65_536
_VML_ROTATION = re.compile(r"rotation:\s*(-?[\d.]+(?:fd)?)")


class PictureEdits(NamedTuple):
    #: Clockwise quarter turns, from 0 to 3.
    quarters: int
    #: Fractions that are cut off the left, top, right and bottom before the turn.
    cuts: tuple[float, ...]


def picture_edits(picture: Any) -> PictureEdits:
    """Return the edits of a `blip`, or of the `imagedata` of older files. Tilts and mirroring are ignored."""
    degrees, cuts = _drawing_edits(picture) if picture.tag.endswith("blip") else _vml_edits(picture)
    return PictureEdits(round(degrees / 90) % 4, tuple(max(0, cut) for cut in cuts))  # a negative cut is a margin


def _drawing_edits(blip: Any) -> tuple[float, list[float]]:
    frame: Any = next(blip.iterfind("../../{*}spPr/{*}xfrm"), {})
    crop: Any = next(blip.iterfind("../{*}srcRect"), {})
    degrees = _number(frame.get("rot"), _DEGREE)
    if frame.get("flipV") in ("1", "true"):  # the same as half a turn of the mirrored picture
        degrees += 180
    return degrees, [_number(crop.get(side[0]), _WHOLE) for side in _SIDES]


def _vml_edits(image_data: Any) -> tuple[float, list[float]]:
    rotation = _VML_ROTATION.search(image_data.getparent().get("style", ""))
    return _number(rotation[1]) if rotation else 0, [_number(image_data.get(f"crop{side}")) for side in _SIDES]


def _number(value: str | None, denominator: int = 1) -> float:
    """Parse a percentage, a fixed-point number, or the numerator of a fraction. A missing value is 0."""
    if not value:
        return 0
    if value.endswith("%"):
        return float(value[:-1]) / 100
    if value.endswith(("f", "fd")):
        return float(value.rstrip("fd")) / _FIXED_POINT
    return float(value) / denominator
