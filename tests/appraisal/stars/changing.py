"""A second round in each of its stages, and what can happen meanwhile to the five stars of 东一 or to its station."""

from datetime import timedelta

from tests.appraisal.results.helpers import MINUTE, scored
from tests.appraisal.rounds.helpers import loaded, loaded_station, office, place_of
from tests.appraisal.short import hand_in, second_round, short_round
from tests.support.cast import person, unit
from tests.support.once import told_once
from xiqiao.appraisal.models import ChangeKind
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.sign_offs.actions import confirm_sign_off, last_sign_off, step_to_sign
from xiqiao.appraisal.sign_offs.signed_lists import sign_list, undo_signing
from xiqiao.appraisal.stars.actions import change_star, confirm_change
from xiqiao.appraisal.stars.queries import star_records
from xiqiao.core.clock import local_day, now, today
from xiqiao.core.db import db
from xiqiao.organisation.mergers import end_unit_with_undo
from xiqiao.resources.actions import close

#: Id of 东一 in round 2.
STATION = 4
#: Time after which a 公示 is over.
WEEKS = timedelta(days=21)


def move_on(round_id=2, at=None):
    round_ = loaded(round_id)
    advance(round_, version=round_.version, **office(at=at))


def sign(round_id=2):
    sign_list(loaded(round_id), today(), **office())


def prepare(at=None):
    """Give the first signature for the 公示 or the 定级."""
    sign_list(loaded(2), local_day(at or now()), MINUTE, **office(at=at))


def confirm(at=None):
    round_ = loaded(2)
    confirm_sign_off(round_, last_sign_off(round_, step_to_sign(round_)).id, **office("wu", at))
    move_on(at=at)


def _announce():
    prepare()
    confirm()


def _begin_short():
    second_round()
    hand_in()


def _begin_with_applications():
    """It has quotas, and no level below three stars. 东二 gets four."""
    scored({"东一": ["30"] * 5, "东二": ["20"] * 5}, title="2026年复评")


#: Steps by which round 2 gets to its stage. `round_after` joins them.
STEPS = {
    "short": _begin_short,
    "applied": _begin_with_applications,
    "closed": move_on,
    "signed": sign,
    "notice": _announce,
    "prepared": lambda: prepare(now() + WEEKS),
}


@told_once(loaded)
def round_after(*steps):
    """Return round 2 after these steps. Round 1 was signed before it began, with five stars for each station."""
    if steps:
        round_after(*steps[:-1])
        STEPS[steps[-1]]()
    else:
        short_round()
        hand_in()
        move_on(1)
        sign(1)
    db.session.commit()
    return loaded(2 if steps else 1)


def register(kind, star=None, *, is_confirmed=True):
    """Change the star that 东一 holds now."""
    record = star_records(place_of("东一").id)[0]
    facts = {"star": star, "minute": MINUTE, "version": record.version}
    change = change_star(loaded_station(record.station.id), kind, today(), "抽查", **facts, **office())
    if is_confirmed:
        confirm_change(record.station, change.id, **office("wu"))


def _close_station():
    place = place_of("东一")
    close(place, on=today(), reason="拆迁", version=place.version, today=today(), by=person("lin"))


#: What can happen to the star or its station. A 降级 leads to two stars, which no round offers.
EVENTS = {
    "降级": lambda: register(ChangeKind.DOWNGRADE, 2),
    "未确认": lambda: register(ChangeKind.DOWNGRADE, 2, is_confirmed=False),
    "摘牌": lambda: register(ChangeKind.REMOVAL),
    "更正": lambda: register(ChangeKind.CORRECTION, 4),
    "撤销": lambda: register(ChangeKind.WITHDRAWAL),
    "停用": _close_station,
    "合并": lambda: end_unit_with_undo(unit("东一"), unit("东二"), on=today(), basis="批复", **office()),
    "撤回": lambda: undo_signing(loaded(2), version=loaded(2).version, by=person("lin")),
}
