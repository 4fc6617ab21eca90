"""Helpers that found, change and move units with one line each."""

import pytest

from tests.cast import unit
from tests.members.people import enrol
from xiqiao.core.clock import today
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit, edit_unit, move_unit

BASIS = "西樵委〔2026〕12号"


@pytest.fixture
def office(person):
    return person("lin")


def branch(short, parent="樵西村", kind=UnitKind.COOPERATIVE_BRANCH, **more):
    return create_unit(kind, f"中共西樵镇{short}支部委员会", short, unit(parent), **more)


def change(party_unit, office, **changes):
    edit_unit(party_unit, **{"since": None, "basis": "", "drawn_from": party_unit.version, "by": office, **changes})


def move(party_unit, new_parent, office, since=None):
    move_unit(party_unit, new_parent, since=since or today(), basis=BASIS, by=office)


def member_of(branch_, name="陆阿金"):
    return enrol(name, short=branch_.short_name, since="2026-01-01")
