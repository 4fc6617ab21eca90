"""Reading, correcting and withdrawing the facts of a member."""

from tests.members.people import enrol, enter
from tests.organisation.helpers import group_of
from tests.support.cast import unit
from xiqiao.core.clock import now, today
from xiqiao.members.corrections.actions import correct_fact, withdraw_fact
from xiqiao.members.facts import FactKind as K
from xiqiao.members.facts import LeftOutClass, LeftOutScope, valid_facts
from xiqiao.members.register.fact_actions import copy_of
from xiqiao.members.register.fact_queries import facts_of

LEFT_OUT = {"left_out_class": LeftOutClass.BEDRIDDEN, "left_out_scope": LeftOutScope.EVERY_MEETING}


def valid(member, kind):
    return valid_facts(facts_of(member.id), kind)


def spans(member, kind):
    """Return the unit, first day and end of each valid fact. The end is given in days before today."""
    return [
        (fact.unit and fact.unit.short_name, str(fact.since), fact.until and (today() - fact.until).days)
        for fact in valid(member, kind)
    ]


def correct(member, kind, position=-1, *, place=None, by=None, **span):
    """Correct a fact of this kind, by default the latest."""
    old_fact = valid(member, kind)[position]
    correction = copy_of(old_fact, **{"until": old_fact.until, "by": None, "at": now(), **span})
    correction.unit_id = place.id if place else old_fact.unit_id
    return correct_fact(member, old_fact, correction, "登记错了", by=by, at=now())


def undo_fact(member, kind, place=-1):
    withdraw_fact(member, valid(member, kind)[place], "登记错了", by=None, at=now())


def grouped(name):
    """Return a new member of 东二, and their own group."""
    group, member = group_of(unit("东二"), f"{name}组"), enrol(name, short="东二")
    enter(member, K.GROUP, "2026-02-01", place=group)
    return member, group
