"""Statistics of a unit on a given day (基本情况): its census, the tables, and a summary sentence."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import pairwise
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, String, and_, case, func, select, type_coerce
from sqlalchemy.orm import joinedload

from xiqiao.core.db import count_where, db
from xiqiao.core.display.formatting import day
from xiqiao.meetings.unit_queries import later_unit_ids
from xiqiao.members.facts import ENDED, FactKind
from xiqiao.members.models import Fact, Member
from xiqiao.members.register.dated_conditions import (
    belongs_to,
    has_fact,
    is_full,
    is_in_force_on,
    is_in_party,
    is_years_ago,
)
from xiqiao.members.register.queries import name_order
from xiqiao.organisation.models import UnitForm, UnitKind, UnitState
from xiqiao.organisation.queries import states_on
from xiqiao.rulebook.queries import in_force
from xiqiao.unit_pages.settings import AGE_BANDS, PARTY_AGE_BANDS

#: Band of members who have no birth date, or no Party age.
UNKNOWN = -1
#: Forms of units that count as Party organisations (党组织). Groups and offices do not.
ORGANISATIONS = (UnitForm.COMMITTEE, UnitForm.GENERAL_BRANCH, UnitForm.BRANCH, UnitForm.JOINT_BRANCH)


class MemberGroup(NamedTuple):
    """Row or column of a table, with the values of `Census.columns` that its members share."""

    label: str
    values: dict[str, Any]


class FigureTable(NamedTuple):
    title: str
    rows: list[MemberGroup]
    columns: list[MemberGroup]


TOTAL = MemberGroup("合计", {})
FULL = MemberGroup("正式", {"standing": "full"})
PROBATIONARY = MemberGroup("预备", {"standing": "probationary"})
MALE = MemberGroup("男", {"sex": "male"})
FEMALE = MemberGroup("女", {"sex": "female"})
AWAY = MemberGroup("外出流动", {"flow": "away"})
NO_BIRTH = MemberGroup("未登记", {"age": UNKNOWN})
#: 预备党员, and the rare full member for whom the start of the Party age (党龄) is not registered.
NO_PARTY_AGE = MemberGroup("无党龄（预备）", {"party_age": UNKNOWN})


def band_labels(steps: list[int], year_word: str) -> dict[int, str]:
    """Return the labels of bands by their first full year: 30岁及以下, 31至35岁, …, 61岁及以上."""
    labels = {0: f"{steps[0] - 1}{year_word}及以下"}
    for low, high in pairwise(steps):
        labels[low] = f"{low}至{high - 1}{year_word}" if high - low > 1 else f"{low}{year_word}"
    return labels | {steps[-1]: f"{steps[-1]}{year_word}及以上"}


def age_bands() -> dict[int, str]:
    return band_labels(in_force(AGE_BANDS), "岁")


def party_age_bands() -> dict[int, str]:
    return band_labels(in_force(PARTY_AGE_BANDS), "年")


@dataclass(frozen=True)
class CensusFigures:
    """Counts of a census."""

    #: One row for each combination of `Census.columns`, with its count in `people`.
    cells: Sequence[Any]
    #: One row for each combination of `kind`, `form` and `is_functional`, with its count in `units`.
    organisations: Sequence[Any]
    #: Number of guests (流入党员), whose membership is registered elsewhere.
    hosted: int

    def people(self, **values: Any) -> int:
        """Count the members with these values: `people(sex="female", standing="full")`."""
        return sum(cell.people for cell in self.cells if all(getattr(cell, name) == values[name] for name in values))

    def units(self, *forms: UnitForm, kind: UnitKind | None = None) -> int:
        """Count the organisations of these forms, by default all. Functional (功能型) branches are not counted."""
        return sum(
            row.units
            for row in self.organisations
            if row.form in (forms or ORGANISATIONS) and not row.is_functional and kind in (None, row.kind)
        )

    @property
    def functional(self) -> int:
        return sum(row.units for row in self.organisations if row.is_functional)

    @property
    def kinds(self) -> list[UnitKind]:
        """Return the kinds of units that exist here, in the order of the tree."""
        return [kind for kind in UnitKind if self.units(kind=kind)]

    @property
    def forms(self) -> list[UnitForm]:
        return [form for form in ORGANISATIONS if self.units(form)]


def tables(figures: CensusFigures) -> list[FigureTable]:
    """Return the tables by sex, age and Party age. Members without the needed date get a row of their own."""
    ages = [MemberGroup(label, {"age": key}) for key, label in age_bands().items()]
    party_ages = [MemberGroup(label, {"party_age": key}) for key, label in party_age_bands().items()]
    ages += [NO_BIRTH] if figures.people(age=UNKNOWN) else []
    party_ages += [NO_PARTY_AGE] if figures.people(party_age=UNKNOWN) else []
    return [
        FigureTable("党员", rows=[MemberGroup("党员", {}), MALE, FEMALE, AWAY], columns=[TOTAL, FULL, PROBATIONARY]),
        FigureTable("年龄", rows=ages, columns=[TOTAL, FULL, PROBATIONARY, FEMALE]),
        FigureTable("党龄", rows=party_ages, columns=[TOTAL, MALE, FEMALE]),
    ]


def summary_text(figures: CensusFigures, unit_name: str, on: date) -> str:
    """Return a sentence such as 截至2026年7月1日，西樵镇共有党组织43个，其中党委7个、党总支2个；党员18名，其中…"""
    parts = []
    if figures.units() > 1:
        forms = (f"{form.label}{figures.units(form)}个" for form in figures.forms)
        parts.append(f"共有党组织{figures.units()}个，其中{'、'.join(forms)}")
    people = figures.people()
    groups = ((label, figures.people(**values)) for label, values in (FULL, PROBATIONARY, FEMALE, AWAY))
    counts = "、".join(f"{label}党员{count}名" for label, count in groups if count)
    opening = "" if parts else "共有"
    breakdown = f"，其中{counts}" if people else ""
    parts.append(f"{opening}党员{people}名{breakdown}")
    if figures.hosted:
        parts.append(f"另有流入党员{figures.hosted}名（组织关系在外）")
    return f"截至{day(on)}，{unit_name}{'；'.join(parts)}。"


@dataclass(frozen=True)
class Census:
    """Queries that count and list the members of a unit on a day."""

    state: UnitState
    on: date

    @property
    def unit_states(self) -> Select[UnitState]:
        """Select the states of the unit and of all units below it on that day."""
        return states_on(self.on).where(UnitState.path.startswith(self.state.path, autoescape=True))

    @property
    def is_registered(self) -> ColumnElement[bool]:
        """Return the condition that a member is registered here (组织关系), or belongs to this 党小组."""
        kind = FactKind.GROUP if self.state.kind is UnitKind.PARTY_GROUP else FactKind.AFFILIATION
        unit_ids = self.unit_states.where(UnitState.is_functional.is_(False)).with_only_columns(UnitState.unit_id)
        return and_(belongs_to(unit_ids, self.on, kind), is_in_party(self.on))

    @property
    def is_hosted(self) -> ColumnElement[bool]:
        """Return the condition that a member is a guest here (流入) and is registered elsewhere."""
        unit_ids = self.unit_states.with_only_columns(UnitState.unit_id)
        is_guest = belongs_to(unit_ids, self.on, FactKind.HOSTED)
        return and_(is_guest, ~belongs_to(unit_ids, self.on), ~has_fact(self.on, *ENDED))

    @property
    def columns(self) -> dict[str, ColumnElement[Any]]:
        """Return the columns by which members are counted."""
        is_full_member = is_full(self.on)
        return {
            "standing": case((is_full_member, "full"), else_="probationary"),
            "sex": type_coerce(Member.sex, String),
            "age": self._band(Member.birth, age_bands()),
            "party_age": case((is_full_member, self._band(Member.party_age_from, party_age_bands())), else_=UNKNOWN),
            "flow": case((has_fact(self.on, FactKind.AWAY), "away"), else_=""),
        }

    def _band(self, column: Any, labels: dict[int, str]) -> ColumnElement[int]:
        """Return the key of the band into which the years since this date fall."""
        # The highest band comes first, since the first true condition wins. Band 0 takes the rest.
        steps = [(is_years_ago(column, key, self.on), key) for key in reversed(labels) if key]
        return case((column.is_(None), UNKNOWN), *steps, else_=0)

    def select_members(self, values: Mapping[str, Any]) -> Select[Member]:
        """Select the members who have these values of `columns`, in name order.

        flow="hosted" selects all guests instead, whatever the other values are.
        """
        value_conditions = [column == values[name] for name, column in self.columns.items() if name in values]
        conditions = [self.is_hosted] if values.get("flow") == "hosted" else [self.is_registered, *value_conditions]
        return select(Member).where(*conditions).options(joinedload(Member.branch)).order_by(*name_order())

    def figures(self) -> CensusFigures:
        """Count members, organisations and guests, with a statement for each."""
        member_columns = (
            select(*(column.label(name) for name, column in self.columns.items())).where(self.is_registered).subquery()
        )
        cells = select(*member_columns.c, func.count().label("people")).group_by(*member_columns.c)
        organisation_columns = (UnitState.kind, UnitState.form, UnitState.is_functional)
        units = self.unit_states.where(UnitState.form.in_(ORGANISATIONS))
        units = units.where(UnitState.unit_id.not_in(later_unit_ids(self.on.year)))
        unit_counts = units.with_only_columns(*organisation_columns, func.count().label("units"))
        organisations = unit_counts.group_by(*organisation_columns)
        hosted = count_where(Member, self.is_hosted)
        return CensusFigures(
            cells=db.session.execute(cells).all(), organisations=db.session.execute(organisations).all(), hosted=hosted
        )


def branch_names(members: Iterable[Member], on: date) -> dict[int, str]:
    """Return the name of each member's branch on that day, by member id."""
    branches = (
        states_on(on)
        .join(Fact, Fact.unit_id == UnitState.unit_id)
        .where(is_in_force_on(on, FactKind.AFFILIATION), Fact.member_id.in_([member.id for member in members]))
        .with_only_columns(Fact.member_id, UnitState.short_name)
    )
    return dict(db.session.execute(branches).all())
