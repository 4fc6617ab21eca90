"""Data for the pages of units: the tiles of the town's overview, and the numbers of members."""

import re
from typing import Any, NamedTuple

from sqlalchemy import func, or_, select

from xiqiao.core.db import db
from xiqiao.members.models import PRESENT, Member, Standing
from xiqiao.organisation.models import Unit, UnitKind, first_level_of
from xiqiao.organisation.queries import ids_inside

#: Headings of the overview, by the kind of the units directly below the town.
SECTION_HEADINGS = {
    UnitKind.VILLAGE: "村",
    UnitKind.COMMUNITY: "社区",
    UnitKind.ORGAN_BRANCH: "机关",
    UnitKind.ENTERPRISE_BRANCH: "两新组织",
}
#: Start of a numbered name, such as 一社 or 第二支部.
NUMBERED = re.compile("第?[一二三四五六七八九十0-9]+.")


class Tile(NamedTuple):
    """Unit directly below the town, with the units inside it and their shortened names (`name_within`)."""

    #: Like those inside, a row with the few columns that `tiles_below` selects: whole units would be slow to load.
    unit: Any
    inside: list[tuple[Any, str]]


def tiles_below(root: Unit) -> tuple[list[Any], dict[str, list[Tile]]]:
    """Return the town's offices, and the tiles of the other units by heading. Groups (党小组) are left out."""
    columns = Unit.id, Unit.path, Unit.parent_id, Unit.kind, Unit.form, Unit.short_name
    current_units = select(*columns).where(Unit.ended_on.is_(None), Unit.kind != UnitKind.PARTY_GROUP)
    rows = db.session.execute(current_units.order_by(Unit.id)).all()
    tiles = {row.path: Tile(row, []) for row in rows if row.parent_id == root.id}
    for row in rows:
        if row.parent_id != root.id and (tile := tiles.get(first_level_of(row.path))):
            tile.inside.append((row, name_within(row.short_name, tile.unit.short_name)))
    offices = [tile.unit for tile in tiles.values() if tile.unit.kind not in SECTION_HEADINGS]
    sections = {}
    for kind, heading in SECTION_HEADINGS.items():
        if section_tiles := [tile for tile in tiles.values() if tile.unit.kind is kind]:
            sections[heading] = section_tiles
    return offices, sections


def name_within(name: str, village: str) -> str:
    """Strip the village's name from a numbered unit: 上塘一社 in 上塘村 becomes 一社. Other names stay whole."""
    for prefix in (village, village.removesuffix("社区").removesuffix("村")):
        if name.startswith(prefix) and NUMBERED.match(name, len(prefix)):
            return name.removeprefix(prefix)
    return name


def standing_counts(unit: Unit) -> dict[Standing, int]:
    """Count today's 正式党员 and 预备党员 of the unit and those below."""
    belongs = or_(Member.branch_id.in_(ids_inside([unit.path])), Member.group_id == unit.id)
    if unit.parent_id is None:  # the town, to which the members of all branches belong
        belongs = Member.branch_id.is_not(None)
    query = select(Member.standing, func.count(Member.id)).where(Member.standing.in_(PRESENT), belongs)
    counts: dict[Standing, int] = dict(db.session.execute(query.group_by(Member.standing)).all())
    return {standing: counts.get(standing, 0) for standing in PRESENT}
