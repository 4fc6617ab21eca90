"""The released steps after a roster, which the list of departures has replaced. Only names.txt leads here."""

from collections.abc import Iterator

from xiqiao.imports.batches.next_steps import NAMED, NextStep
from xiqiao.imports.models import Batch
from xiqiao.members.importing.departures import departures_of


def departures_to_enter(batch: Batch) -> Iterator[NextStep]:
    """Yield a step for each of the first `NAMED` present members who died or left according to the list."""
    for person in [person for person in departures_of(batch).people if person.is_marked][:NAMED]:
        yield NextStep(f"登记{person.name}的变动", person.url, action="登记", detail=person.detail)
