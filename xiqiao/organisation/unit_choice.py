"""Choice of a unit on the pages of all features: by search, from a list, or by its id in the URL."""

from collections.abc import Callable, Iterable

from flask import url_for
from sqlalchemy import select
from wtforms import SelectChoice, SelectField

from xiqiao.core.fields import choices
from xiqiao.core.filters import QueryForm, text_argument
from xiqiao.core.lookups import one_or_404
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import distinct_labels, unit_label, unit_labels


class UnitSearch(QueryForm):
    """Filter of the pages on which people search for a unit."""

    words = text_argument("名称或拼音首字母")


def offer_units(field: SelectField, fits: Callable[[Unit], bool], empty_label: str = "") -> None:
    """Fill the field with the present units that fit, in tree order. An `empty_label` adds a choice of none."""
    no_unit = [(0, empty_label)] if empty_label else []  # no unit has the id 0
    field.choices = choices([*no_unit, *unit_labels(fits)])


def unit_choices(units: Iterable[Unit]) -> list[SelectChoice]:
    return choices(distinct_labels([*units]).items())


def unit_or_404(unit_id: int) -> Unit:
    """Return any unit, ended ones too: everybody who is signed in may know its name."""
    return one_or_404(select(Unit), unit_id)


def back_to(unit: Unit) -> tuple[str, str]:
    """Return the link from a form to the page of the unit."""
    return url_for("network.show", unit_id=unit.id), unit_label(unit)
