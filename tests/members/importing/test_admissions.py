"""Rosters store whether a 预备党员 is 新发展 or 转入, and the day of arrival."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select, update

from tests.imports.staged import answered, reasons, taken_in
from tests.members.people import appoint, assert_refused, enrol, transfer
from tests.organisation.helpers import branch, end, move
from tests.support.batches import confirmed, rolled_back
from tests.support.cast import account, member, person, unit
from tests.support.days import stop_clock
from xiqiao.core.clock import at_hour, now, today
from xiqiao.core.db import db
from xiqiao.core.storage.undo import remembered, remembered_act, undo_remembered
from xiqiao.meetings.yearbook.figures import YearFigures
from xiqiao.meetings.yearbook.member_figures import member_figures
from xiqiao.members.corrections.actions import correct_fact, withdraw_fact
from xiqiao.members.facts import FactKind, valid_facts
from xiqiao.members.importing.admissions import ADMITTED, BOTH_KINDS, HOW_ARRIVED, MOVED_IN
from xiqiao.members.importing.matches import MOVE, WHETHER_MOVED
from xiqiao.members.models import Fact, PostKind
from xiqiao.members.register.fact_actions import copy_of
from xiqiao.members.register.fact_queries import facts_of
from xiqiao.members.register.first_members import late_roster_start
from xiqiao.operations.schema import MIGRATIONS

HEAD = "姓名,性别,出生年月,所在支部,入党时间,转正时间,转入本支部时间"
TANG = "汤德明,男,1958.3,西九,1985.7.1,1986.7.1,"
KE = "柯小满,女,1999.6,西九,2026.10.19,,"
XUE = "薛远帆,男,2000.2,西九,2026.4.12,,"
DAI = "戴云,女,1970.2,西九,1995.7.1,1996.7.1,"
NEW_YEAR, NOVEMBER = date(2026, 1, 1), date(2026, 11, 17)


@pytest.fixture(autouse=True)
def _new_branch(in_db):
    in_db(lambda: branch("西九"))


def roster(*lines, on=NOVEMBER):
    return taken_in("\n".join([HEAD, *lines]).encode(), "名册.csv", "members", on)


def first_stay(name):
    stays = select(Fact).filter_by(member_id=member(name).id, kind=FactKind.AFFILIATION, superseded_at=None)
    return db.session.scalars(stays.order_by(Fact.since)).first()


def start(name):
    return first_stay(name).since, first_stay(name).is_admission


def admitted_and_moved_in(year=2026):
    figures = member_figures(("/",), date(year, 1, 1), date(year, 12, 31))
    return figures[unit("西九").id, "admitted"], figures[unit("西九").id, "moved_in"]


def test_first_roster_asks_nothing_and_stores_only_stays_that_begin_with_joining(context):
    confirmed(roster(TANG, KE, XUE, on=date(2026, 6, 1)))
    assert [*map(start, ("汤德明", "薛远帆", "柯小满"))] == [
        (date(2026, 6, 1), None),
        (date(2026, 6, 1), None),
        (date(2026, 10, 19), True),
    ]


@pytest.mark.parametrize(("answer", "figures"), [(ADMITTED, (2, 0)), (MOVED_IN, (0, 2))])
def test_later_roster_asks_once_for_all_new_probationers(context, answer, figures):
    confirmed(roster(TANG, on=NEW_YEAR))
    batch = roster(TANG, KE, XUE)
    assert batch.questions == {HOW_ARRIVED: [ADMITTED, MOVED_IN, BOTH_KINDS]}
    confirmed(answered(batch, {HOW_ARRIVED: answer}))
    assert admitted_and_moved_in() == figures


def test_both_kinds_are_asked_one_by_one(context):
    confirmed(roster(TANG, on=NEW_YEAR))
    batch = answered(roster(KE, XUE), {HOW_ARRIVED: BOTH_KINDS})
    confirmed(answered(batch, dict(zip(batch.questions, (ADMITTED, MOVED_IN), strict=True))))
    assert [start("柯小满"), start("薛远帆")] == [(date(2026, 10, 19), True), (NOVEMBER, False)]


def test_second_roster_of_the_same_day_asks_too(context):
    confirmed(roster(TANG))
    assert [*roster(KE).questions.values()] == [[ADMITTED, MOVED_IN]]


def test_correction_changes_the_answer(visitor, in_db):
    with in_db:
        confirmed(roster(TANG, on=NEW_YEAR))
        confirmed(answered(roster(KE, XUE), {HOW_ARRIVED: MOVED_IN}))
    for arrival, figures in (("admitted", (1, 1)), ("moved_in", (0, 2))):
        path = in_db(lambda: f"/members/{member('柯小满').id}/facts/{first_stay('柯小满').id}/correct")
        visitor("lin").fill_in(path, arrival=arrival, reason="答错了")
        assert in_db(lambda: (admitted_and_moved_in(), first_stay("柯小满").since)) == (figures, date(2026, 10, 19))


def test_only_the_office_changes_the_answer_at_a_former_branch(context):
    newcomer = enrol("柯小满", joined="2026-10-19", confirmed="", since="2026-10-19", is_admission=True)
    transfer(newcomer, "东一")
    stay = first_stay("柯小满")
    correction = copy_of(stay, until=stay.until, by=None, at=now())
    correction.is_admission = False
    assert_refused("请党建办办理", correct_fact, newcomer, stay, correction, "错", by=person("feng"), at=now())


def test_admission_cannot_be_moved_off_the_day_of_joining(context):
    newcomer = enrol("柯小满", joined="2026-10-19", confirmed="", since="2026-10-19", is_admission=True)
    correction = copy_of(first_stay("柯小满"), until=None, by=None, at=now())
    correction.since = NOVEMBER
    assert_refused(
        "从入党那天", correct_fact, newcomer, first_stay("柯小满"), correction, "错", by=account("lin"), at=now()
    )


def test_first_member_begins_on_the_later_of_her_arrival_and_the_rosters_day(context):
    confirmed(roster(TANG + "2015.3", DAI + "2026.3.15", XUE + "2026.9.1", on=NEW_YEAR))
    starts = [first_stay(name).since for name in ("汤德明", "戴云", "薛远帆")]
    assert (starts, admitted_and_moved_in()) == ([NEW_YEAR, date(2026, 3, 15), date(2026, 9, 1)], (0, 2))
    assert "转入本支部日期在今天以后" in reasons(roster(KE + "2027.1.5"))


def test_stated_arrival_counts_in_a_later_roster_but_not_before_the_register_begins(context, monkeypatch):
    confirmed(roster(TANG, on=NEW_YEAR))
    stop_clock(monkeypatch, at_hour(january := date(2027, 1, 8), 10))
    confirmed(roster(TANG, DAI + "2026.12.15", "周早到,女,1971.2,西九,1995.7.1,1996.7.1,2015.3", on=january))
    assert [first_stay(name).since for name in ("汤德明", "戴云", "周早到")] == [NEW_YEAR, date(2026, 12, 15), NEW_YEAR]
    assert (admitted_and_moved_in(2026), admitted_and_moved_in(2027)) == ((0, 1), (0, 0))


def test_older_roster_moves_nobody_before_her_arrival_even_without_the_column(context):
    confirmed(roster(TANG, DAI + "2025.10.8", on=NEW_YEAR))
    assert late_roster_start(unit("西九"), date(2025, 7, 1), [member("戴云").id]) is None
    confirmed(roster(TANG, DAI, on=date(2025, 6, 1)))
    assert [first_stay(name).since for name in ("汤德明", "戴云")] == [date(2025, 6, 1), date(2025, 10, 8)]
    assert admitted_and_moved_in(2025) == (0, 1)


def test_roll_back_names_the_ended_branch_to_which_a_member_would_return(context):
    confirmed(roster(TANG, on=NEW_YEAR))
    batch = confirmed(answered(roster(TANG.replace("西九", "西一")), {WHETHER_MOVED: MOVE}))
    end(unit("西九"), into=unit("西一"))
    assert_refused("汤德明原来所在的西九已经撤销", rolled_back, batch)


def test_undo_of_a_transfer_is_refused_once_the_former_branch_has_ended(context):
    confirmed(roster(TANG, on=NEW_YEAR))
    with remembered("transfer", now()) as act:
        transfer(member("汤德明"), "西一", days=3)
    end(unit("西九"), into=unit("西一"))
    assert not undo_remembered(act)


def test_undo_of_a_move_strands_no_post_in_the_new_village(context):
    confirmed(roster(TANG, on=NEW_YEAR))
    with remembered("move", now()) as act:
        move(unit("西九"), "樵东村")
    appoint(member("汤德明"), PostKind.COMMITTEE_MEMBER, since=today(), short="樵东村")
    assert not undo_remembered(act)


@pytest.mark.parametrize("is_appointed_later", [True, False])
def test_roll_back_strands_no_post_that_was_not_outside_before(context, is_appointed_later):
    confirmed(roster(TANG, on=NEW_YEAR))
    if not is_appointed_later:
        appoint(member("汤德明"), PostKind.PUBLICITY_OFFICER, short="西一")
    batch = confirmed(answered(roster(TANG.replace("西九", "西一")), {WHETHER_MOVED: MOVE}))
    if is_appointed_later:
        appoint(member("汤德明"), PostKind.PUBLICITY_OFFICER, since=today(), short="西一")
        assert_refused("汤德明任西一宣传委员", rolled_back, batch)
        assert_refused("汤德明任西一宣传委员", withdraw_last_stay, member("汤德明"))
    else:
        rolled_back(batch)
        assert member("汤德明").branch_id == unit("西九").id


def withdraw_last_stay(mover):
    withdraw_fact(mover, valid_facts(facts_of(mover.id), FactKind.AFFILIATION)[-1], "错", by=account("lin"), at=now())


def upgrade_from_1_21():
    db.session.commit()
    db.session.remove()
    downgrade(directory=str(MIGRATIONS), revision="0137")
    upgrade(directory=str(MIGRATIONS))


def as_stored_by_1_21():
    """Store a branch with an unasked 预备党员 from November's roster, and one that was begun by hand."""
    confirmed(roster(TANG, on=NEW_YEAR))
    confirmed(answered(roster(KE, XUE), {HOW_ARRIVED: MOVED_IN}))
    db.session.execute(update(Fact).where(Fact.batch_id.is_not(None)).values(is_admission=None))
    branch("西十")
    enrol("傅长根", short="西十", since="2026-01-01")
    enrol("傅长林", short="西十", since="2026-03-01")
    confirmed(roster(DAI.replace("西九", "西十"), on=date(2026, 10, 9)))


def figures_of_2026():
    figures = YearFigures(unit("西樵镇"), 2026, today())
    return {place.short_name: repr(row) for place, row in figures.rows}, repr(figures.total)


@pytest.mark.both_engines
def test_january_changes_leave_last_years_figures_of_an_upgraded_register(context, monkeypatch):
    as_stored_by_1_21()
    upgrade_from_1_21()
    stop_clock(monkeypatch, datetime(2027, 1, 6, 10, tzinfo=ZoneInfo("Asia/Shanghai")))
    before = figures_of_2026()
    assert admitted_and_moved_in() == (2, 0)
    transfer(member("柯小满"), "西一", days=4)
    end(unit("西九"), into=unit("西一"), on=date(2027, 1, 3))
    confirmed(answered(roster("傅长林,女,1980.5.5,西一,2010.7.1,2011.7.1,", on=today()), {WHETHER_MOVED: MOVE}))
    assert figures_of_2026() == before


@pytest.mark.long
@pytest.mark.both_engines
def test_migration_looks_through_the_copy_of_a_transfer_and_keeps_its_undo(context):
    as_stored_by_1_21()
    with remembered("transfer", now()):
        transfer(member("柯小满"), "西一")
    upgrade_from_1_21()
    assert [start(name)[1] for name in ("汤德明", "柯小满", "傅长林")] == [None, True, None]
    assert undo_remembered(remembered_act("transfer", datetime(2026, 1, 1, tzinfo=ZoneInfo("UTC"))))
    assert (first_stay("柯小满").until, start("柯小满")) == (None, (NOVEMBER, True))
