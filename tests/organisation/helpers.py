"""Helpers that establish, change, move and end units with one line each."""

from sqlalchemy import update

from tests.members.people import enrol
from tests.support.cast import account, unit
from xiqiao.calendar.events.halls import renew_halls
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.organisation.actions import create_unit, edit_unit, move_unit
from xiqiao.organisation.mergers import end_unit_with_undo
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.terms import begin_term
from xiqiao.resources.halls import HALL_KINDS
from xiqiao.resources.models import Place, PlaceKind

BASIS = "西樵委〔2026〕12号"


def branch(short, parent="樵西村", kind=UnitKind.COOPERATIVE_BRANCH, **more):
    return create_unit(kind, f"中共西樵镇{short}支部委员会", short, unit(parent), **more)


def group_of(branch_, short="第一小组"):
    return create_unit(UnitKind.PARTY_GROUP, f"{branch_.short_name}{short}", short, branch_)


def change(place, **changes):
    edit_unit(place, **{"since": None, "basis": "", "version": place.version, **changes}, by=account("lin"))


def move(place, parent, since=None):
    move_unit(place, unit(parent), since=since or today(), basis=BASIS, by=account("lin"))


def end(place, into=None, on=None):
    """Dissolve the unit, or merge it into another."""
    end_unit_with_undo(place, into, on=on or today(), basis=BASIS, by=account("lin"), at=now())
    db.session.flush()


def remove_halls():
    """Change all 党群服务站 into another kind of place, so that a merger announces no new venue that outlives its undo."""
    other_kind = next(kind for kind in PlaceKind if kind not in HALL_KINDS)
    db.session.execute(update(Place).where(Place.kind.in_(HALL_KINDS)).values(kind=other_kind))
    renew_halls()
    db.session.flush()


def elect(place, began_on, due_on=None):
    return begin_term(place, began_on=began_on, due_on=due_on, basis=BASIS, by=account("lin"))


def member_of(branch_, name="陆阿金"):
    return enrol(name, short=branch_.short_name, since="2026-01-01")


def names(units):
    return " ".join(place.short_name for place in units)
