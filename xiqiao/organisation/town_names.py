"""The town's own name and words, for titles, papers, cards and messages.

The name is the short name of the root unit. The program's sentences are written for a 镇, and pass through
`town_wording` or are a `TownText`. The log, values of rules and downloads keep 镇.
"""

import re
from dataclasses import dataclass
from datetime import date

from flask import Flask
from jinja2 import pass_context
from jinja2.runtime import Context
from werkzeug.local import LocalProxy

from xiqiao.core.db import db, once_a_transaction
from xiqiao.core.labels import TownText
from xiqiao.core.storage.cache import cached
from xiqiao.organisation.models import Unit, UnitState
from xiqiao.organisation.queries import town, unit_as_of

#: Name of the town of a new installation, until the office confirms or changes it.
PROPOSED_NAME = "西樵镇"
#: Last words of the names of towns.
LEVELS = ("镇", "乡", "街道")


@dataclass(frozen=True)
class TownNames:
    """Names and words that follow from the town's short name."""

    #: Such as 西樵镇 or 白沙街道.
    name: str

    @property
    def level(self) -> str:
        """Return 镇, 乡 or 街道."""
        return next((level for level in LEVELS if self.name.endswith(level)), "镇")

    @property
    def place(self) -> str:
        """Return the name without its level: 西樵. A name of one character keeps it: 沙镇."""
        return re.sub(f"(?<=..){self.level}$", "", self.name)

    @property
    def intranet(self) -> str:
        return f"{self.place}党建内网"

    @property
    def committee(self) -> str:
        """Return the usual full name of the town's Party organisation."""
        return f"中共{self.name}{'工作委员会' if self.level == '街道' else '委员会'}"

    def wording(self, text: str) -> str:
        """Return a sentence of the program in this town's words. Never pass names or what people wrote."""
        if self.level == "街道":
            text = text.replace("镇委", "镇").replace("镇直", "镇直属")
            return re.sub("乡?镇", "街道", text).replace("党委", "党工委")
        return re.sub("(?<!乡)镇", self.level, text)


@cached(Unit, UnitState)
def town_names(on: date | None = None) -> TownNames:
    """Return the town's present names, or those of a day, which a final paper must keep."""
    unit = _loaded_town()
    if unit is None:
        return TownNames(PROPOSED_NAME)
    return TownNames((unit_as_of(unit, on) if on else unit).short_name)


def _loaded_town() -> Unit | None:
    """Return the town, read once in a transaction: `cached` is off while writing, and lists ask for each row."""
    unit = once_a_transaction("town", town)
    return unit if unit and unit in db.session else town()


def town_wording(text: str, on: date | None = None) -> str:
    """Return a sentence of the program in the town's words: 镇党委 is 街道党工委 in a 街道."""
    return town_names(on).wording(text)


@pass_context  # otherwise Jinja rewords a literal only once, when it compiles the template
def _wording_filter(_context: Context, text: str, on: date | None = None) -> str:
    return town_wording(text, on)


def init_town_names(app: Flask) -> None:
    """Offer the names to templates. Only a template that uses one reads the database."""
    TownText.reword = town_wording
    app.add_template_filter(_wording_filter, "town_wording")
    app.jinja_env.globals.update(town_names=town_names, office_name=LocalProxy(lambda: town_names().intranet))
