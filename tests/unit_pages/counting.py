"""The figures of a unit on a day."""

from datetime import date

from tests.support.cast import unit
from xiqiao.organisation.queries import state_on
from xiqiao.unit_pages.figures import Census

D = date.fromisoformat


def figures(short, on):
    return Census(state_on(unit(short), on), on).figures()
