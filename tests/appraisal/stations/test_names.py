"""Stations of one name carry their village, and a paste finds them by it."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select, update

from tests.appraisal.rounds.helpers import office
from tests.appraisal.short import short_round
from tests.cast import unit
from xiqiao.appraisal.models import Station
from xiqiao.appraisal.office_figures.pasting import read_paste
from xiqiao.appraisal.office_figures.queries import station_finder
from xiqiao.appraisal.stations.actions import admit_places
from xiqiao.core.db import db
from xiqiao.operations import schema
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind

NAME = "新村党群服务站"


def admitted(round_, unit_name):
    place = add_resource(Place(name=NAME, kind=PlaceKind.SERVICE_STATION, unit=unit(unit_name)), by=None)
    return admit_places(round_, [place], **office())[0]


def test_namesakes_carry_their_village_and_are_found_by_it(context):
    round_ = short_round()
    east = admitted(round_, "东一")
    assert east.name == NAME
    west = admitted(round_, "西一")
    assert (east.name, west.name) == (f"樵东村{NAME}", f"樵西村{NAME}")
    for stations, text, figures in (
        ([east, west], "村\t站点\t日常考核\n樵西村\t新村服务站\t95\n樵东\t新村\t70", {west.id: "95", east.id: "70"}),
        ([east, west], f"1\t樵东村新村\t70\n2\t{west.name}\t95", {west.id: "95", east.id: "70"}),
        ([east, west], "樵东村\t上街\t60\n\t新村\t70", {east.id: "70"}),
        ([east, west], "1\t新村（樵东村）\t70", {east.id: "70"}),
        ([east, west], "1\t新村\t70", {}),
        ([east], "樵西村\t新村\t95", {}),
    ):
        rows = read_paste(text, stations, station_finder(stations)).rows
        assert {station_id: row.figure(2) for station_id, row in rows.items()} == figures, text
    assert admitted(round_, "东二").name == f"樵东村东二{NAME}"


@pytest.mark.both_engines
def test_stored_namesakes_get_their_village(context):
    round_ = short_round()
    admitted(round_, "东一")
    db.session.execute(update(Station).where(Station.name != NAME).values(name="一组"))
    db.session.commit()
    db.session.remove()
    downgrade(directory=str(schema.MIGRATIONS), revision="0098")
    upgrade(directory=str(schema.MIGRATIONS))
    names = db.session.scalars(select(Station.name).order_by(Station.id)).all()
    assert names == ["樵东村东一一组", "樵东村东二一组", "樵西村一组", NAME]
