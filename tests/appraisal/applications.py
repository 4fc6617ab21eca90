"""Rounds that take applications, with those of some units in them."""

from decimal import Decimal

from tests.appraisal.rounds.helpers import entered, indicator, loaded, office, opened, place_of
from tests.support.cast import person
from tests.support.once import told_once
from xiqiao.appraisal.models import Station, StationState
from xiqiao.appraisal.stations.actions import enter_station
from xiqiao.appraisal.stations.queries import whole_stations
from xiqiao.appraisal.stations.self_scores import save_self_marks
from xiqiao.core.db import db

VETOES = "发生安全生产责任事故\n班子成员受党纪处分"


def whole(key):
    found = whole_stations(person("lin")).where(Station.id == key)
    return db.session.scalars(found, execution_options={"populate_existing": True}).unique().one()


def with_stations(round_id, station_ids):
    """Return the round and its stations. The round is read last, as reading a station replaces its panel."""
    found = [whole(key) for key in station_ids]
    return loaded(round_id), found


@told_once(with_stations)
def applying(*units, state=StationState.DRAFT, **more):
    """Return a round that takes applications, with a draft of each of these units."""
    round_ = opened(vetoes=VETOES, **more)
    if state is StationState.DRAFT:
        made = [enter_station(round_, place_of(unit), **office()) for unit in units]
    else:
        made = entered(round_, *units, state=state)
    db.session.commit()
    return with_stations(round_.id, [station.id for station in made])


def fill(station, round_, points):
    """Save self-scores, given by the numbers of their indicators."""
    scores = {indicator(round_, number): (value and Decimal(value), "") for number, value in points.items()}
    save_self_marks(station, scores, version=station.version, by=person("feng"))
