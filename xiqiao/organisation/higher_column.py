"""The column in which a list names the village or parent of each row's unit.

It tells the 第一支部 of one village from that of another.
"""

import re
from dataclasses import replace

from xiqiao.imports.cells import readers as cells
from xiqiao.imports.cells.columns import HIGHER_KEY, Column, also
from xiqiao.imports.tables.rows import Row
from xiqiao.organisation.listed_units import ListedUnits, names_in
from xiqiao.organisation.models import VILLAGES, Unit, ids_above
from xiqiao.organisation.town_names import LEVELS
from xiqiao.organisation.unit_names import FORM_ENDING, GENERIC_NAME, PARTY_PREFIX, Fits, FoundUnits, without_council

HIGHER_COLUMN = Column(
    HIGHER_KEY,
    "村（社区）或上级",
    cells.lenient(cells.text(100)),
    also("村 行政村 社区 村社区 村/社区 村名 党总支 总支 上级党组织 上级 上级组织 上级单位 隶属党组织 党委"),
)
#: Village or community at the beginning of a longer name: 岩门村 in 岩门村第一党支部. 农村, 乡村 and 村民 name none.
VILLAGE_PREFIX = re.compile(r"(..+?(?:(?<![农乡])村(?!民)|社区)|[^农乡]村(?!民))(?=.)")
#: End of the name of one village or community, unlike 各村.
ONE_VILLAGE = re.compile(r"[^各农驻](村|社区)$")
#: Words in the column of the parent that name no unit: 机关, 两新组织, 其他.
CATEGORY = re.compile(
    r"(镇直|直属|镇属)?(机关|单位|机关事业单位|事业单位|两新|非公|企业|学校)(组织|企业|单位|类)?"  # a kind of unit
    r"|其[他它]|镇直|直属"  # others, or directly below the town
    r"|-+|—+"  # a dash for an empty cell
)


def stem_of(name: str, units: ListedUnits) -> str:
    """Return a name without 中共, the town and the form: "中共西樵镇岩门村总支部委员会" gives "岩门村"."""
    stem = FORM_ENDING.sub("", without_council(name))
    return units.town_prefix.sub("", stem) if units.town_prefix else stem


def higher_name_of(row: Row, units: ListedUnits) -> str:
    """Return the village or parent that the row names; "" for none, and for the town or what is above it."""
    name = row.text(HIGHER_KEY)
    stem = stem_of(name, units)
    return "" if len(stem) < 2 or stem.endswith((*LEVELS, "县")) else name


def find_higher(name: str, units: ListedUnits) -> Unit | None:
    """Return the village or parent unit with this name, even if the name ends in another form, such as 党委.

    Of several namesakes, the highest in the tree wins. Return None if that leaves none or several, or a branch that is
    not itself a village.
    """
    namesakes = units.find(name).units or units.find(stem_of(name, units)).units
    highest = [unit for unit in namesakes if all(unit.depth <= other.depth for other in namesakes)]
    return highest[0] if len(highest) == 1 and (highest[0].kind in VILLAGES or not highest[0].is_branch) else None


def is_complete_name(name: str, higher_name: str, units: ListedUnits) -> bool:
    """Return whether a name is unambiguous without a prefix: it has `higher_name` or a village, or begins with 中共.

    Below 岩门村, "岩门村第一支部" gives True and "第一支部" gives False.
    """
    has_higher = stem_of(higher_name, units) in name or VILLAGE_PREFIX.match(units.core(name))
    return bool(has_higher or PARTY_PREFIX.match(name))


def find_within(
    row: Row, word: str, units: ListedUnits, fits: Fits | None = None, *, may_be_new: bool = False
) -> FoundUnits:
    """Look up the unit named `word` within the village or parent that the row names; without one, among all units.

    The village may be a residence or a site, so a unit outside it is found too. But another village's unit is at most
    suggested in `similar` if it has a generic name such as 第一支部, or if the list can establish units (`may_be_new`).
    An unclear name is asked about once for each village, under a key such as 岩门村 第一支部.
    """
    higher_name = higher_name_of(row, units) or _village_in_title(row, word, units, fits)
    if higher_name and (form := FORM_ENDING.fullmatch(word.removeprefix("村").removeprefix("社区"))):
        word = stem_of(higher_name, units) + form[0]  # 村党支部 is the village's own
    if not higher_name or is_complete_name(word, higher_name, units):
        return units.find_for_row(row, word, fits)
    question = f"{higher_name} {word}"
    higher = find_higher(higher_name, units)
    answer = row.answers.get(question)
    below = units.find(answer or word, fits, below=higher) if higher else FoundUnits(word, ())
    if answer:
        return replace(below if below.units else units.find(answer, fits), word=question, parts=(higher_name, word))
    if matches := below.units or units.find(stem_of(higher_name, units) + word, fits).units:
        return FoundUnits(question, matches)
    if question in row.earlier_units and (unit := units.find(row.earlier_units[question], fits).unit):
        return FoundUnits(question, (unit,))
    if renamed := units.find_renamed(stem_of(higher_name, units) + word, fits):
        return FoundUnits(question, units=(), similar=renamed, parts=(higher_name, word), is_former_name=True)
    elsewhere = units.find_for_row(row, word, fits)
    is_generic = GENERIC_NAME.fullmatch(units.core(word)) and not CATEGORY.fullmatch(higher_name)
    if elsewhere.unit and not is_generic and not (may_be_new and _village_above(elsewhere.unit, units)):
        return elsewhere  # such as a school's branch, whose members live in several villages
    similar = (*elsewhere.units, *below.similar)
    if is_generic and may_be_new:  # only a 第一支部 that was established without its village may be meant
        similar = tuple(unit for unit in elsewhere.units if not _village_above(unit, units))
    return FoundUnits(question, units=(), similar=similar, parts=(higher_name, word))


def find_row_unit(row: Row, units: ListedUnits) -> FoundUnits:
    """Look up the unit in the row's cell "unit", within the village that the row names.

    In a list without that column, the cell holds the sheet's name. Then title, sheet and file name are searched.
    """
    word = str(row.values.get("unit"))
    if word == row.sheet and not higher_name_of(row, units):
        return units.find_owner(row, _is_any_unit)
    return find_within(row, word, units)


def _is_any_unit(_unit: Unit) -> bool:
    """Accept any unit. A lambda would not do, since results are cached by the condition."""
    return True


def _village_in_title(row: Row, word: str, units: ListedUnits, fits: Fits | None) -> str:
    """Return the village in the list's title, if it has no unit with a generic name such as 第一支部.

    Return "" if the user has already said which unit the word means, or if that unit was stored without a village.
    """
    if word in row.answers or not GENERIC_NAME.fullmatch(units.core(word)):
        return ""
    names = [name for title in row.list_names for name in names_in(title) if ONE_VILLAGE.search(name)]
    if not names:
        return ""
    stored = units.find(word, fits).units or units.find_for_row(row, word, fits).units
    villages = {_village_above(unit, units) for unit in stored} - {None}
    is_known = stored and (not villages or any(units.find(name).unit in villages for name in names))
    return "" if is_known else names[0]


def _village_above(unit: Unit, units: ListedUnits) -> Unit | None:
    higher_units = (units.by_id[key] for key in ids_above(unit) if key in units.by_id)
    return next((higher for higher in higher_units if higher.kind in VILLAGES), None)
