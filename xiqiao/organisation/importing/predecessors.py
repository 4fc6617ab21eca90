"""Recognise by its members that a roster's unknown branch is a stored one. See docs/reference.md#rosters."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from xiqiao.imports.tables.rows import Predecessor, Row
from xiqiao.imports.tables.texts import ANSWER_ESTABLISH, ANSWER_KEEP_NAME, ANSWER_RENAME
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import states_of
from xiqiao.organisation.unit_names import PARTY_PREFIX, UnitFinder, normalised_name


@dataclass(frozen=True)
class Membership:
    """Lookup of the branches to which the people of a roster belong at present."""

    #: Day of the roster.
    day: date
    #: Returns the ids of the branches with a member whom a row may mean.
    branch_ids_of: Callable[[Row], set[int]]
    #: Number of members by the id of their branch.
    sizes: Mapping[int, int]


def find_predecessors(
    rows_by_name: Mapping[str, Sequence[Row]], candidates: Mapping[int, Unit], membership: Membership, units: UnitFinder
) -> dict[str, tuple[Unit, Predecessor]]:
    """Return, for each unknown branch name, the existing branch to which more than half of its rows' people belong.

    Names without such a branch among `candidates` are left out. The `Predecessor` beside the branch has the number of
    these people and the answer to suggest: keep the stored name, rename the branch, or create a new one.
    """
    origins = {
        name: Counter(key for row in rows for key in membership.branch_ids_of(row) if key in candidates)
        for name, rows in rows_by_name.items()
    }
    main_ids = {
        name: key
        for name, counts in origins.items()
        for key, count in counts.most_common(1)
        if 2 * count > len(rows_by_name[name])
    }
    predecessors = {}
    for name, branch_id in main_ids.items():
        branch = candidates[branch_id]
        absorbed_ids = [key for key, count in origins[name].items() if 2 * count > membership.sizes[key]]
        is_split = len({units.core(other) for other, key in main_ids.items() if key == branch_id}) > 1
        if _is_short_or_former_name(name, branch, units):
            answer = ANSWER_KEEP_NAME
        elif is_split or absorbed_ids != [branch_id]:
            answer = ANSWER_ESTABLISH
        else:
            answer = ANSWER_RENAME
        predecessors[name] = branch, Predecessor(branch.name, origins[name][branch_id], likely_answer=answer)
    return predecessors


def _is_short_or_former_name(name: str, branch: Unit, units: UnitFinder) -> bool:
    core = units.core(name)
    rest_of_name = iter(normalised_name(branch.name))
    is_short = not PARTY_PREFIX.match(name) and all(character in rest_of_name for character in core)
    return is_short or any(units.core(state.name) == core for state in states_of(branch)[1:])
