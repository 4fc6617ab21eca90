"""Stations of one name carry their village, and a paste finds them by it."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import insert, select, update

from tests.appraisal.rounds.helpers import office
from tests.appraisal.short import short_round
from tests.support.cast import unit
from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.office_figures.pasting import read_paste
from xiqiao.appraisal.office_figures.queries import station_finder
from xiqiao.appraisal.queries import judged_stations
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.stations.actions import admit_places
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.operations import schema
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind

NAME = "新村党群服务站"


def admitted(round_, unit_name):
    place = add_resource(Place(name=NAME, kind=PlaceKind.SERVICE_STATION, unit=unit(unit_name)), by=None)
    return admit_places(round_, [place], **office())[0]


def test_stations_with_the_same_name_are_distinguished_by_their_village(context):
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


def test_pasted_row_is_skipped_if_its_village_does_not_match_the_station(context):
    stations = judged_stations(short_round())
    text = "东一服务站\t樵西村\t95\n东二服务站\t樵东村\t70\n西一服务站\t东一\t60"
    paste = read_paste(text, stations, station_finder(stations))
    assert [(column.header, column.figures) for column in paste.columns] == [("", ["70", "60"])]
    assert paste.left_out == ["东一服务站：这一行写的村（社区）和站点所在的不一样，请核对"]
    assert read_paste("东一（樵西村）\t95", stations, station_finder(stations)).rows == {}
    unit("樵西村").ended_on = today()  # a list may still name the village from before a merger
    with db.session.no_autoflush:
        assert read_paste(text, stations, station_finder(stations)).left_out == []


def copy_round(round_id, **changes):
    """Store a copy of the round and of its stations."""
    row = dict(db.session.execute(select(Round.__table__).filter_by(id=round_id)).mappings().one())
    del row["id"]
    copy_id = db.session.scalar(insert(Round).values(row | changes).returning(Round.id))
    stations = select(Station.__table__).filter_by(round_id=round_id).order_by(Station.id)
    for station in db.session.execute(stations).mappings().all():
        values = {key: value for key, value in station.items() if key != "id"}
        db.session.execute(insert(Station).values(values | {"round_id": copy_id}))


@pytest.mark.long
@pytest.mark.both_engines
def test_migration_adds_the_village_to_duplicate_names_in_unsigned_open_rounds(context):
    round_ = short_round()
    admitted(round_, "东一")
    db.session.execute(update(Station).where(Station.name != NAME).values(name="一组"))
    db.session.execute(update(Round).values(title="评分"))
    for stage in (Stage.DELIBERATING, Stage.NOTICE, Stage.DECIDED, Stage.STOPPED):
        copy_round(round_.id, title=stage.label, stage=stage)
    copy_round(round_.id, title="已签字", stage=Stage.DELIBERATING, signed_on=today(), signed_by_name="林")
    db.session.commit()
    db.session.remove()
    downgrade(directory=str(schema.MIGRATIONS), revision="0098")
    upgrade(directory=str(schema.MIGRATIONS))
    rows = db.session.execute(select(Round.title, Station.name).join(Station.round).order_by(Station.id))
    assert grouped_rows(rows) == {
        **{title: ["樵东村东一一组", "樵东村东二一组", "樵西村一组", NAME] for title in ("评分", "签字")},
        **{title: ["一组", "一组", "一组", NAME] for title in ("已签字", "公示", "定级", "已终止")},
    }
