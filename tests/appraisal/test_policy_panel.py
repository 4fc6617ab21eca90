"""Authority over rounds, rubrics, applications and panels. The station is 东一's, below 樵东村."""

from tests.appraisal.rounds.helpers import application_given, loaded, loaded_station
from tests.support import policy
from tests.support.cast import unit
from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.core.clock import now
from xiqiao.core.db import db

TABLE = """
                          chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
list_rounds               o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
enter_figures             .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_rounds               .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_slips                .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
enter_stations            .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
import_stations           .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
apply_for_unit@unit       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_station@station      o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
review_station@station    .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
screen_station@station    .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_panel@round          o    o   o    o  .   .   .     o  .     .   .   .    o  .    .
tend_panel@round          .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
lead_panel@round          .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_panel@of-others      o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
tend_panel@led-by-gu      .    o   o    .  .   .   .     .  .     .   .   .    o  .    .
lead_panel@led-by-gu      .    o   .    .  .   .   .     .  .     .   .   .    o  .    .
keep_samples@round        .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_practice@round       .    o   o    .  .   .   .     .  .     .   .   .    o  .    .
read_readings@round       .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_readings@led-by-gu   .    o   o    .  .   .   .     .  .     .   .   .    o  .    .
declare_recusal@gu        .    .   .    .  .   .   .     .  .     .   .   .    o  .    .
declare_recusal@gu-left   .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
read_panel@left-by-gu     o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
review_station@village's  .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
declare_recusal@other     .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
"""


def test_panel_permissions_match_the_policy_table(person):
    application_given("东一")
    station = loaded_station(1)

    def seated(is_chair=False):
        return Round(judges=[Judge(account_id=999), Judge(account_id=person("gu").id, is_chair=is_chair)])

    records = {
        "station": lambda: (station,),
        "unit": lambda: (station.unit,),
        "round": lambda: (seated(),),
        "of-others": lambda: (loaded(station.round_id),),
        "led-by-gu": lambda: (seated(is_chair=True),),
        "gu": lambda: (Judge(account_id=person("gu").id),),
        "gu-left": lambda: (Judge(account_id=person("gu").id, left_at=now()),),
        "left-by-gu": lambda: (Round(judges=[Judge(account_id=person("gu").id, left_at=now())]),),
        "village's": lambda: (Station(unit=unit("樵东村")),),
        "other": lambda: (loaded(station.round_id).judges[0],),
    }
    with db.session.no_autoflush:
        policy.check(TABLE, records, person)
