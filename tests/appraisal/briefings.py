"""Applications with marked words, and two rounds between which reasons travel."""

from decimal import Decimal

from tests.appraisal.applications import whole
from tests.appraisal.rounds.helpers import indicator, loaded, office
from tests.appraisal.short import hand_in, second_round, short_round
from tests.files.samples import photograph
from xiqiao.appraisal.models import SelfMark
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.sign_offs.signed_lists import sign_list
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.files.store import store_file
from xiqiao.files.uploads import inspect

NOTE, ITEM_NOTE, FILE_NAME, REASON, SELF_SCORE = "增设了食堂", "台账在前台", "值班名册.jpg", "值班表过期", "7.37"


def add_application(station_id: int, number: str = "1") -> str:
    """Give the station words and a file, let its round show them, and return the judges' URL of the file."""
    station = whole(station_id)
    station.round.briefs_judges = True
    station.note = NOTE
    item = indicator(station.round, number)
    station.self_marks[item.id] = SelfMark(indicator_id=item.id, points=Decimal(SELF_SCORE), note=ITEM_NOTE)
    file = store_file(inspect(photograph("green"), ""), FILE_NAME, **office())
    station.files.append(file)
    db.session.commit()
    return f"/sheets/{station_id}/files/{file.code}"


def two_rounds() -> str:
    """Sign round 1 with deductions at item 3, and begin round 2 with station 4. Return the URL of its file."""
    short_round(Guest("何佩珊", None)).briefs_judges = True
    db.session.commit()
    hand_in(reason=REASON)
    advance(loaded(1), version=loaded(1).version, **office())
    sign_list(loaded(1), today(), **office())
    second_round()
    return add_application(4)
