"""The scene's short rounds, whose texts are copied onto judges' sheets."""

from datetime import date

from tests.appraisal.rounds.helpers import indicator, loaded, loaded_station, office, rubric_made
from tests.appraisal.short import HEAD, hand_in, stations_of
from tests.imports.books import book
from tests.support.cast import one, person
from xiqiao.accounts.models import Account
from xiqiao.appraisal.new_round.actions import begin_round
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.rounds.planning import new_round
from xiqiao.appraisal.rubric_files.importer import read_rubric
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.rubrics.versions import lines_to_store
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.appraisal.sign_offs.signed_lists import sign_list
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.demo.appraisal import places_of


def scored_round(year, place_names, third_judge, reason=""):
    """Return a round whose scoring has closed, and whose only item is in no other round."""
    table = HEAD, [1, "阵地建设", f"{year}年重点工作", "视情况给分", 100]
    lines = lines_to_store(read_rubric(book(table), "考评表.xlsx", {}).lines, is_scaled=False)
    rubric = rubric_made(*lines, name=f"{year}年补评考评表")
    planned = new_round(Category.STATION, year, "补评")
    planned.rubric = rubric
    planned.is_short = True
    planned.briefs_judges = True
    planned.since, planned.until = date(year, 1, 1), date(year, 12, 31)
    places = [place for place in places_of(Category.STATION) if place.name in place_names]
    accounts = [person("gu"), person("judge5"), third_judge]
    round_id = begin_round(planned, places=places, accounts=accounts, guests=(), **office()).id
    hand_in(reason=reason)
    advance(loaded(round_id), version=loaded(round_id).version, **office())
    return loaded(round_id)


def dropped_item(stage, place_name):
    """Sign last year's round, so that this year's sheets quote the reason for an item that they lack."""
    with stage.app.app_context():
        round_ = scored_round(today().year - 1, [place_name], person("judge2"), stage.marker("dropped-item.reason"))
        sign_list(round_, today(), **office())
        db.session.commit()


def second_look(stage, place_names, guest_name):
    """Return one of two sheets to the reader `slip`, who may then read only that station's application."""
    with stage.app.app_context():
        round_ = scored_round(today().year, place_names, one(Account, name=guest_name))
        returned, submitted = map(loaded_station, stations_of(round_))
        for name, station in (("returned-sheet", returned), ("submitted-sheet", submitted)):
            station.note = stage.marker(f"{name}.note")
            stage.watch(f"/sheets/{station.id}")
        (guest,) = (judge for judge in loaded(round_.id).judges if judge.name == guest_name)
        reason = stage.marker("returned-sheet.reason")
        reopen_sheet(effective_sheet(returned, guest), reason, only=indicator(round_, "1"), **office())
        db.session.commit()
