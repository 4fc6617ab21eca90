"""Defaults of 直联."""

from typing import Any

#: Default time and place of a team's visit: Tuesdays from 15:00 to 18:30.
USUAL_ARRANGEMENT: dict[str, Any] = {
    "weekday": 1,
    "starts_minute": 15 * 60,
    "ends_minute": 18 * 60 + 30,
    "place_words": "村（居）委会办公室",
}
#: Calendar theme under which visits are filed, until the office chooses another.
DEFAULT_CALENDAR_THEME = "为群众办实事"
