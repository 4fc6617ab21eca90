"""The hundred stations of the story in fourteen villages and communities, and its ten centres."""

from collections import Counter
from itertools import chain, islice, product

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.accounts.models import Account
from xiqiao.core.db import db
from xiqiao.demo.material import rows_of
from xiqiao.demo.random_township import NUMERALS
from xiqiao.demo.resources import add_stations
from xiqiao.demo.story.leaders import STAFF_BRANCH
from xiqiao.demo.township import units_by_short_name
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceAccess, PlaceKind

STATIONS = 100
CENTRES = 10
NEW_VILLAGES = 9
#: Villages and communities of the cast that have stations, with the beginning of their cooperatives' names.
CAST_VILLAGES = {"樵东村": "东", "樵西村": "西", "樵园社区": "樵园", "樵乐社区": "樵乐", "山根社区": "山根"}


def make_stations(by: Account) -> None:
    """Add villages, cooperative branches and places until the town has its stations and centres, and a branch of staff.

    The new branches are not enabled yet: `fill_branches` gives them members and meetings.
    """
    units = units_by_short_name()
    place_counts = Counter(db.session.scalars(select(Place.kind)))
    new_villages = [add_village(row["name"], units["西樵镇"]) for row in rows_of("villages")[:NEW_VILLAGES]]
    stems = dict(
        chain(
            ((units[name], stem) for name, stem in CAST_VILLAGES.items()),
            ((village, village.short_name.removesuffix("村")) for village in new_villages),
        )
    )
    names = ((village, f"{stems[village]}{numeral}") for numeral, village in product(NUMERALS, stems))
    missing = STATIONS - place_counts[PlaceKind.SERVICE_STATION]
    for village, name in islice(((village, name) for village, name in names if name not in units), missing):
        full_name = f"中共西樵镇{village.short_name}{name}经济社支部委员会"
        create_unit(UnitKind.COOPERATIVE_BRANCH, name=full_name, short_name=name, parent=village)
    add_stations(missing, by=by)
    for village in new_villages[: CENTRES - place_counts[PlaceKind.SERVICE_CENTRE]]:
        add_centre(village, by)
    create_unit(
        UnitKind.ORGAN_BRANCH, name="中共西樵镇机关第二支部委员会", short_name=STAFF_BRANCH, parent=units["西樵镇"]
    )


def add_village(name: str, town: Unit) -> Unit:
    return create_unit(UnitKind.VILLAGE, name=f"中共西樵镇{name}总支部委员会", short_name=name, parent=town)


def add_centre(village: Unit, by: Account) -> None:
    centre = Place(
        name=f"{village.short_name}党群服务中心",
        kind=PlaceKind.SERVICE_CENTRE,
        unit=village,
        address=f"{village.short_name}委会一楼",
        capacity=80,
        access=PlaceAccess.OPEN,
    )
    add_resource(centre, by=by)


def places_of_kind(kind: PlaceKind) -> list[Place]:
    """Return all places of a kind, those of the cast first."""
    places = select(Place).where(Place.kind == kind).options(joinedload(Place.unit))
    return list(db.session.scalars(places.order_by(Place.id)))
