"""Match the place names in imported lists to registered places."""

import re
from collections import defaultdict
from collections.abc import Iterable
from functools import cached_property

from xiqiao.organisation.models import Unit, ids_above
from xiqiao.organisation.unit_names import UnitFinder, normalised_name
from xiqiao.resources.models import Place

#: Endings that people often omit from a name: a note in brackets, and the kind of the place.
TRAILING_NOTE = re.compile(r"(?<=.)[(（][^()（）]*[)）]$")
TRAILING_KIND = re.compile(r"(?<=.)(党群)?服务(中心|站)$")


def bare_name(name: str) -> str:
    """Strip a trailing note and the kind of place from a name: 西一经济社党群服务站 becomes 西一经济社."""
    return TRAILING_KIND.sub("", TRAILING_NOTE.sub("", name))


def _shortest_name(name: str) -> str:
    """Return 东一 for 东一经济社党群服务站, 东一服务站 and 东一经济社."""
    return bare_name(normalised_name(name)).removesuffix("经济社")


class PlaceFinder:
    """Index of places by their possible spellings. The places must have their units loaded."""

    def __init__(self, places: Iterable[Place], units: UnitFinder) -> None:
        self._places = list(places)
        self._units = units
        self.by_name: dict[str, list[Place]] = defaultdict(list)
        #: The key is the unit's id and the place's name without the unit's name, such as 党群服务站.
        self.by_unit_and_name: dict[tuple[int, str], list[Place]] = defaultdict(list)
        self.by_bare_name: dict[str, list[Place]] = defaultdict(list)
        for place in self._places:
            name = normalised_name(place.name)
            unit_names = units.names_of(place.unit)
            prefixes = (prefix for prefix in unit_names if name.startswith(prefix) and name != prefix)
            prefix = max(prefixes, key=len, default="")
            name_in_unit = name.removeprefix(prefix)
            self.by_unit_and_name[place.unit_id, name_in_unit].append(place)
            # A name that begins with one name of its unit is also found under the unit's other names.
            spellings = {name, *(unit_name + name_in_unit for unit_name in unit_names if prefix)}
            for spelling in spellings:
                self.by_name[spelling].append(place)
            for bare_spelling in {normalised_name(bare_name(spelling)) for spelling in (place.name, *spellings)}:
                self.by_bare_name[bare_spelling].append(place)

    @cached_property
    def _by_shortest_name(self) -> dict[str, list[Place]]:
        """Index the places by their shortest name, alone and after each name of their unit and the units above."""
        index = defaultdict(list)
        for place in self._places:
            units = filter(None, map(self._units.by_id.get, (place.unit_id, *ids_above(place.unit))))
            prefixes = {"", *(name for unit in units for name in self._units.names_of(unit))}
            for spelling in {_shortest_name(prefix + place.name) for prefix in prefixes}:
                index[spelling].append(place)
        return index

    def find_station(self, name: str, unit: Unit | None) -> list[Place]:
        """Like `find_similar`, but the name may lack 经济社, and begin with the village: 松岗村新村."""
        if places := self.find_similar(name, unit):
            return places
        places = self._by_shortest_name.get(_shortest_name(name), [])
        return [place for place in places if unit is None or unit.contains(place.unit)]

    def find_similar(self, name: str, unit: Unit | None) -> list[Place]:
        """Like `find`, but fall back to the name without its note, and then to the `bare_name`."""
        if places := self.find(name, unit) or self.find(TRAILING_NOTE.sub("", name), unit):
            return places
        places = self.by_bare_name.get(normalised_name(bare_name(name)), [])
        return [place for place in places if unit is None or unit.contains(place.unit)]

    def find(self, name: str, unit: Unit | None) -> list[Place]:
        """Return the places of this name at the unit, or else below it. If `unit` is None, search the whole town.

        At the unit itself, the name may omit that of the unit.
        """
        places = self.by_name.get(normalised_name(name), [])
        if unit is None:
            return places
        unit_places = [place for place in places if place.unit_id == unit.id]
        unit_places = unit_places or self.by_unit_and_name.get((unit.id, normalised_name(name)), [])
        return unit_places or [place for place in places if unit.contains(place.unit)]
