"""Match the rows of a list of 重点项目 with known projects, by name, responsible unit and year."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from sqlalchemy import select

from xiqiao.core.db import db
from xiqiao.core.display.formatting import day, first_five
from xiqiao.imports.importers import DOUBT, Action, RowOutcome, conflict
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.imports.tables.rows import Row
from xiqiao.matters.models import Matter, MatterState, Track
from xiqiao.matters.projects.rules import ProjectSnapshot, list_of_year, sheet_now
from xiqiao.matters.queries import WHOLE
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import unit_label
from xiqiao.organisation.unit_names import normalised_name

#: Answers to the question about a namesake of an earlier year. They are stored, so do not reword them.
_CONTINUES = "接着办原来的，不导入"
_IS_NEW = "是新项目，导入"


@dataclass(frozen=True)
class ListedProject:
    """Project in the register, or in a row of the uploaded list."""

    name: str
    #: Responsible unit; before the plan (定责), the unit that the project is about.
    unit: Unit
    starts_on: date
    ends_on: date
    #: Words by which the user finds it, such as its row.
    label: str
    #: None for a row.
    matter: Matter | None = None
    #: Year of the list from which a stored project was imported. It may have started before that year.
    list_year: int | None = None

    @property
    def is_unplanned(self) -> bool:
        return self.matter is not None and self.matter.is_open and self.matter.responsible is None

    def has_ended_before(self, year: int) -> bool:
        """Return whether it was dropped or completed before that year."""
        if self.matter is None:
            return False
        snapshot = ProjectSnapshot(self.matter, on=date.max, late_before=date.max)
        return (self.matter.ended_on or date.max).year < year or snapshot.is_completed_before(year)


class KnownProjects:
    """Stored projects that have one of the given names, and the new projects of earlier rows."""

    def __init__(self, names: Iterable[str]) -> None:
        self._by_name = defaultdict[str, list[ListedProject]](list)
        wanted_names = set(map(normalised_name, names))
        titles = db.session.execute(select(Matter.id, Matter.title).where(Matter.track == Track.PROJECT))
        ids = [matter_id for matter_id, title in titles if normalised_name(title) in wanted_names]
        matters = select(Matter).where(Matter.id.in_(ids)).options(*WHOLE).order_by(Matter.id)
        list_years = _list_years()
        for matter in db.session.scalars(matters).unique():
            if matter.responsible or matter.state is not MatterState.DROPPED:  # a rejected candidate may come again
                self.add(_stored_project(matter, list_years.get(matter.id)))

    def add(self, project: ListedProject) -> None:
        self._namesakes(project).insert(0, project)

    def _namesakes(self, project: ListedProject) -> list[ListedProject]:
        """Return the known projects of that name, the latest first."""
        return self._by_name[normalised_name(project.name)]

    def outcome_unless_new(self, row: Row, listed: ListedProject, list_year: int) -> RowOutcome | None:
        """Return the outcome of a row that is skipped, refused or asked about; None if it is a new project."""
        year = max(list_year, listed.starts_on.year)
        namesakes = self._namesakes(listed)
        of_unit = [known for known in namesakes if known.unit.id == listed.unit.id and not known.is_unplanned]
        for known in of_unit:
            if _is_same_project(known, listed, year):
                reason = f"{unit_label(known.unit)}已有这个项目（{known.label}）。是另一个的，请换个名称再传。"
                return RowOutcome(
                    Action.SAME, listed.name, row, reason=reason, changes=_doubt_if_missing(known, list_year)
                )
        for known in namesakes:
            # A candidate has no responsible unit yet, and may be registered for the town or for a village's branch.
            if known.is_unplanned and (known.unit.contains(listed.unit) or listed.unit.contains(known.unit)):
                advice = "请在“重点项目”里打开它，列入清单并定责；是另一个项目的，请换个名称再传。"
                return conflict(row, f"已经登记为候选，还没有定责（{known.label}）。{advice}")
        for known in of_unit:
            if known.starts_on.year < year:
                return _continuation_outcome(row, known, list_year)
        return None

    def namesake_warning(self, row: Row, listed: ListedProject) -> str:
        """Return a warning if other projects have the name of this new one, unless the user has called it new."""
        namesakes = self._namesakes(listed)
        of_unit = (known for known in namesakes if known.unit.id == listed.unit.id)
        if not namesakes or any(row.answers.get(_question(row, known)) == _IS_NEW for known in of_unit):
            return ""
        others = first_five(f"{unit_label(known.unit)}（{known.label}）" for known in namesakes)
        return (
            f"有同名的项目：{others}。这一行按另一个项目导入。"
            "只是换了责任单位或时间的，请从表里删去这一行，在原来的项目里改。"
        )


def _list_years() -> dict[int, int]:
    """Return the year of the list that each imported project came from, by the project's id."""
    rows = (
        select(StagedRow.trace, Batch.day)
        .join_from(StagedRow, Batch)
        .where(Batch.kind == "projects", Batch.state == BatchState.CONFIRMED)
    )
    return {trace["id"]: day.year for trace, day in db.session.execute(rows) if trace}


def _stored_project(matter: Matter, list_year: int | None) -> ListedProject:
    sheet = sheet_now(matter)
    starts_on = sheet.starts_on or matter.begun_on
    state = f"{starts_on.year}年起，{matter.state.label}"
    if matter.is_open and matter.responsible is None:
        state = f"待{matter.stage}"
    return ListedProject(
        matter.title,
        matter.responsible or matter.unit,
        starts_on=starts_on,
        ends_on=sheet.ends_on or starts_on,
        label=f"编号 {matter.code}，{state}",
        matter=matter,
        list_year=list_year,
    )


def _is_same_project(known: ListedProject, listed: ListedProject, year: int) -> bool:
    """Return whether a row of that year surely means the known project of the same unit and name."""
    if known.matter is not None and known.starts_on.year < year:
        return known.list_year == year
    if known.starts_on.year == year or (known.starts_on, known.ends_on) == (listed.starts_on, listed.ends_on):
        return True
    is_of_later_year = known.starts_on.year < year <= listed.ends_on.year
    has_common_year = known.starts_on.year <= listed.ends_on.year and listed.starts_on.year <= known.ends_on.year
    return has_common_year and not is_of_later_year


def _question(row: Row, known: ListedProject) -> str:
    return f"{known.unit.short_name}已有“{known.name}”（{known.label}）。第{row.number}行是接着办，还是新项目？"


def _continuation_outcome(row: Row, known: ListedProject, year: int) -> RowOutcome | None:
    """Ask whether the row continues a project of an earlier year, or follow the answer. None means a new project."""
    question = _question(row, known)
    answer = row.answers.get(question)
    if answer == _IS_NEW:
        return None
    if answer == _CONTINUES:
        reason = f"接着办原来的（{known.label}），时限和资金仍按原计划。"
        return RowOutcome(Action.SAME, row.title, row, reason=reason, changes=_doubt_if_missing(known, year))
    return conflict(row, "往年有同名的项目，请说明是接着办，还是新项目。", {question: [_CONTINUES, _IS_NEW]})


def _doubt_if_missing(known: ListedProject, year: int) -> dict[str, tuple[str, str]]:
    """Return the changes of a skipped row: a doubt if the stored project is not on the list of that year."""
    if known.matter is None:
        return {}
    listed, _ = list_of_year(select(Matter).where(Matter.id == known.matter.id), year)
    if listed:
        return {}
    if known.has_ended_before(year):
        return {DOUBT: ("", f"它已经结束，不列在{year}年的清单上。还要办的，请打开它，重新办理或者调整计划。")}
    missing = f"它的计划是{day(known.starts_on)}至{day(known.ends_on)}，不列在{year}年的清单上。"
    is_registered = known.matter.begun_on.year <= year  # no plan puts it on a list from before its registration
    return {DOUBT: ("", missing + ("要列上的，请打开它，点“调整计划”。" if is_registered else ""))}
