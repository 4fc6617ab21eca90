"""Units without a database, for tests of what their names mean."""

from tests.support.helpers import cases
from xiqiao.demo.township import UNITS
from xiqiao.organisation.models import FORMS, Unit, UnitKind

GROUPS = """
第一小组 | party_group | 东一党支部第一小组 | 东一
第二小组 | party_group | 东一党支部第二小组 | 东一"""


def units(table=""):
    """Return the units of the cast by short name, and those of the table: short name, kind, full name, parent."""
    rows = [(short, *facts) for short, facts in UNITS.items()] + cases(GROUPS + table)
    units_by_name: dict[str, Unit] = {}
    for key, (short, value, name, parent) in enumerate(rows, 1):
        path = f"{units_by_name[parent].path if parent else '/'}{key}/"
        kind = UnitKind(value)
        units_by_name[short] = Unit(id=key, path=path, kind=kind, form=FORMS[kind][0], name=name, short_name=short)
    return units_by_name


def is_branch(unit):
    return unit.is_branch
