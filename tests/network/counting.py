"""The figures of a unit on a day."""

from datetime import date

from tests.support.cast import unit
from xiqiao.network.figures import Census
from xiqiao.organisation.queries import state_on

D = date.fromisoformat


def figures(short, on):
    return Census(state_on(unit(short), on), on).figures()
