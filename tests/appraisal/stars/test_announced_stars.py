"""Stars and changes that show only once they are announced or confirmed, and places that change their kind."""

from datetime import timedelta

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.appraisal.results.helpers import MINUTE, adjusted, amended
from tests.appraisal.rounds.helpers import loaded, loaded_station, office, place_of
from tests.appraisal.stars.changing import EVENTS, STATION, WEEKS, confirm, prepare, register, round_after, sign
from tests.imports.books import book
from tests.imports.staged import reasons, taken_in
from tests.support.batches import actions
from tests.support.cast import person, unit
from xiqiao.appraisal.models import ChangeKind, StationStep
from xiqiao.appraisal.results.announcements import announced_stars
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.models import AdjustmentKind, AnnouncedStar
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment, waiting_amendment
from xiqiao.appraisal.sign_offs.signed_lists import undo_signing
from xiqiao.appraisal.stars.actions import change_star
from xiqiao.appraisal.stars.lists import last_stars, station_stars
from xiqiao.appraisal.stars.picture import town_targets
from xiqiao.appraisal.stars.queries import star_records
from xiqiao.appraisal.stars.selections import selected_stars
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.operations.schema import MIGRATIONS
from xiqiao.resources.models import PlaceKind

SIGNED = ("short", "closed", "signed")
FEEDBACK = f"/stations/{STATION}/star"


def decide(star):
    decide_star(loaded_station(STATION), star, reason="会上再议", minute=MINUTE, **office())


def held_star():
    return next(last.star for last in last_stars(today()) if last.place_id == place_of("东一").id)


def shown(clerk):
    """Return whether each page that the station's clerk reads shows four stars."""
    return [
        "东一服务站 四星" in clerk.open("/stars/list").words,
        "★★★★ 四星" in clerk.open("/stars").words,
        "★★★★ 四星" in clerk.open(FEEDBACK).words,
        "更正为四星" in clerk.open("/").words,
    ]


def test_star_changed_on_a_signed_list_waits_for_the_new_signature(in_db, visitor):
    in_db(lambda: round_after(*SIGNED))
    in_db(lambda: decide(4))
    feng = visitor("feng")
    assert (shown(feng), in_db(held_star)) == ([False] * 4, 5)
    assert "星级等重新签字" in feng.open(FEEDBACK)
    assert "东一服务站由五星变为四星" in visitor("lin").open("/rounds/2")
    in_db(sign)
    assert (shown(feng), in_db(held_star)) == ([True] * 4, 4)


def test_star_changed_during_the_notice_waits_for_the_confirmed_amendment(in_db, visitor):
    in_db(lambda: round_after(*SIGNED, "notice"))
    in_db(lambda: decide(4))
    in_db(lambda: prepare_amendment(loaded(2), {STATION: "复议"}, MINUTE, today(), **office()))
    feng = visitor("feng")
    assert (shown(feng), in_db(held_star)) == ([False] * 4, 5)
    in_db(lambda: confirm_amendment(waiting_amendment(2), **office("wu")))
    assert (shown(feng), in_db(held_star)) == ([True] * 4, 4)


def test_unannounced_loss_of_the_star_changes_no_count(context):
    round_after(*SIGNED, "notice")
    counts = station_stars(today()), town_targets(today())
    adjusted(loaded_station(STATION), AdjustmentKind.VETO, "")
    decide(0)
    assert (station_stars(today()), town_targets(today())) == counts


def test_lower_star_counts_if_it_is_signed_after_a_downgrade_but_was_decided_before(context):
    round_after(*SIGNED)
    decide(3)
    register(ChangeKind.DOWNGRADE, 4)
    assert held_star() == 4
    sign()
    assert held_star() == 3


def test_station_reads_neither_a_waiting_downgrade_nor_its_withdrawal(in_db, visitor):
    in_db(lambda: round_after(*SIGNED))
    feng, wu = visitor("feng"), visitor("wu")
    for event in ("未确认", None):
        in_db(EVENTS[event] if event else lambda: register(ChangeKind.WITHDRAWAL, is_confirmed=False))
        words = feng.open(FEEDBACK).words + feng.open("/stars").words + feng.open("/").words
        assert [word for word in ("降级", "二星", "抽查", "撤销") if word in words] == []
        assert "降为二星：抽查" in wu.open(FEEDBACK).words


def test_station_is_told_of_a_removal_and_of_its_confirmed_withdrawal(in_db, visitor):
    in_db(lambda: round_after(*SIGNED))
    feng = visitor("feng")
    in_db(EVENTS["摘牌"])
    assert "摘牌：东一服务站 现在没有星级" in feng.open("/").words
    in_db(EVENTS["撤销"])
    words = feng.open("/").words
    assert ("撤销上一次登记：东一服务站 现在是五星" in words, "摘牌" in words) == (True, False)


def test_yearly_check_is_not_due_during_a_rectification(context):
    round_after()
    next_year = today() + timedelta(days=400)
    due_counts = []
    for version, (kind, deadline) in enumerate([(ChangeKind.RECTIFY, next_year), (ChangeKind.RECTIFIED, None)], 1):
        change_star(loaded_station(1), kind, today(), "抽查", deadline=deadline, version=version, **office())
        due_counts.append(len(selected_stars("recheck", next_year)))
    assert due_counts == [2, 3]


def test_place_keeps_its_kind_until_its_star_is_removed(in_db, lin):
    in_db(round_after)
    edit = in_db(lambda: f"/places/{place_of('东一').id}/edit")
    assert "请先由党建办登记“摘牌”" in lin.fill_in(edit, kind=PlaceKind.MEETING_ROOM.value, status=422)
    in_db(EVENTS["摘牌"])
    lin.fill_in(edit, kind=PlaceKind.MEETING_ROOM.value)


def test_import_cannot_change_the_kind_of_a_place_with_a_star(context):
    round_after()
    batch = taken_in(book([["阵地名称", "类型", "所属村"], ["东一服务站", "会议室", "东一"]]), "阵地.xlsx", "places")
    assert (actions(batch), "请先由党建办登记“摘牌”" in reasons(batch)) == ([Action.CONFLICT], True)


def test_place_that_became_a_meeting_room_earlier_does_not_count_and_can_change_back(in_db, lin):
    def reached():
        return max(target.reached for target in town_targets(today()))

    in_db(round_after)
    in_db(lambda: setattr(place_of("东一"), "kind", PlaceKind.MEETING_ROOM))
    assert (in_db(reached), "东一服务站" in lin.open("/stars/list")) == (2, False)
    lin.fill_in(in_db(lambda: f"/places/{loaded_station(1).place_id}/edit"), kind=PlaceKind.SERVICE_STATION.value)
    assert in_db(reached) == 3


def _amend_and_change_again():
    amended(loaded_station(STATION), 4, today())
    decide(3)


def _conclude():
    prepare(now() + WEEKS)
    confirm(now() + WEEKS)


@pytest.mark.long
@pytest.mark.both_engines
@pytest.mark.parametrize(
    ("steps", "acts", "stars"),
    [
        (("short", "closed"), [lambda: decide(4)], []),
        (("short", "closed"), [lambda: decide(3), lambda: decide(4), sign], [4]),
        (SIGNED, [lambda: decide(4), sign], [5, 4]),
        ((*SIGNED, "notice"), [_amend_and_change_again], [5, 4]),
        (("applied", "closed", "notice"), [_conclude], [5]),
    ],
)
def test_upgrade_finds_the_announced_stars_and_the_accounts_of_steps(in_db, steps, acts, stars):
    def stored():
        announced = select(AnnouncedStar.star).filter_by(station_id=STATION).order_by(AnnouncedStar.id)
        actors = select(StationStep.by_id).order_by(StationStep.id)
        held = [(record.station.id, record.star) for record in star_records()]
        return db.session.scalars(announced).all(), held, db.session.scalars(actors).all()

    in_db(lambda: round_after(*steps))
    for act in acts:
        in_db(act)
    before = in_db(stored)
    in_db(lambda: downgrade(str(MIGRATIONS), "0127"))
    in_db(lambda: upgrade(str(MIGRATIONS)))
    assert (before[0], before[2][0], in_db(stored)) == (stars, in_db(lambda: person("lin").id), before)


def test_unit_that_took_a_station_over_reads_no_waiting_downgrade_and_no_selection_of_the_town(in_db, visitor):
    in_db(round_after)
    in_db(EVENTS["未确认"])
    with in_db:
        place_of("东一").unit = unit("西一")
    jie = visitor("jie")
    assert "抽查" not in jie.open("/stars/1").words
    assert ["只看：" in reader.open("/stars?only=recheck") for reader in (jie, visitor("lin"))] == [False, True]


def test_station_that_was_announced_as_unrated_keeps_its_earlier_star(in_db):
    with in_db:
        round_after(*SIGNED)
        announced = announced_stars(2)[STATION]
        announced.star, announced.is_unrated = 0, True
    assert in_db(held_star) == 5


def test_withdrawn_signature_tells_of_no_correction(in_db, visitor):
    in_db(lambda: round_after(*SIGNED))
    in_db(lambda: decide(4))
    in_db(sign)
    in_db(lambda: undo_signing(loaded(2), version=loaded(2).version, by=person("lin")))
    assert "星级有更正" not in visitor("feng").open("/")


def test_list_needs_a_new_signature_once_a_station_is_no_longer_unrated(in_db):
    with in_db:
        round_ = round_after(*SIGNED)
        announced_stars(2)[STATION].is_unrated = True
        signed_number = round_.signed_number
        recompute(round_, "重算", **office())
        assert round_.signed_number == signed_number
