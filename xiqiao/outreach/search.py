"""Search for the villages' teams by their 分工, which names the 挂钩单位."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import select

from xiqiao.calendar.events.series import Series, series_to_kind
from xiqiao.calendar.models import Kind
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.search.registry import Catalogue, Hit, finds
from xiqiao.core.storage.cache import cached
from xiqiao.core.text.characters import folded
from xiqiao.organisation.models import Unit
from xiqiao.outreach.queries import is_arrangement


@cached(Series, Kind, series_to_kind, Unit)
def _pairings(_on: date) -> Catalogue[Any]:
    """List the latest 分工 of each village. The day is an argument because `is_arrangement` depends on it."""
    teams = select(Unit.id, Unit.short_name, Series.content).join(Series, Series.unit_id == Unit.id)
    rows = db.session.execute(teams.where(is_arrangement()).order_by(Series.since, Series.id))
    latest = {team.id: team for team in rows}
    return Catalogue((team, folded(team.content)) for team in latest.values())


@finds("单位", "read_network")
def _pairings_found(_person: Person, words: Sequence[str]) -> Iterator[Hit]:
    for team in _pairings(today()).first(words):
        yield Hit(f"{team.short_name}驻点直联", url_for("outreach.show", unit_id=team.id), note=team.content)
