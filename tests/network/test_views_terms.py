"""换届: a term that ends soon is announced on the desk of the office and of the units concerned."""

from datetime import date, timedelta

import pytest
from flask import current_app
from sqlalchemy import select

from tests.cast import unit
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.network.dues import dues_of
from xiqiao.network.units import standing_counts
from xiqiao.organisation.models import Term
from xiqiao.organisation.terms import announced_until, begin_term, terms_due


@pytest.fixture
def due(app):
    """A term of 东二 that is over, and one of 西一 that ends within the notice."""
    with app.app_context():
        for term in db.session.scalars(select(Term)):
            term.due_on = today() + timedelta(days=1000)
        for unit_name, days in (("东二", -1), ("西一", 60)):
            begin_term(
                unit(unit_name),
                began_on=date(2026, 4, 1),
                due_on=today() + timedelta(days=days),
                basis="批复",
                by=None,
            )
        db.session.commit()
        db.session.remove()


@pytest.mark.parametrize(
    ("login", "line", "expected_names", "not_named"),
    [
        ("lin", "2 个单位该换届了", ("东二", "西一"), ()),
        ("liang", "东二该换届了", ("东二",), ("西一",)),
        ("jie", "西一该换届了", ("西一",), ("东二",)),
    ],
)
def test_terms_are_announced_to_the_office_and_to_their_own_units(due, visitor, login, line, expected_names, not_named):
    person = visitor(login)
    assert line in person.open("/")
    page = person.open("/network/terms")
    assert all(f"{unit_name}经济社支部委员会" in page for unit_name in expected_names)
    assert not any(f"{unit_name}经济社支部委员会" in page for unit_name in not_named)


def test_an_overdue_term_is_told_apart(due, visitor):
    assert "逾期" in visitor("lin").open("/").html.split("个单位该换届了")[1].split("</li>")[0]
    page = visitor("lin").open("/network/terms")
    assert page.html.index("任期已满") < page.html.index("请筹备换届")


def test_others_are_told_nothing(due, visitor):
    for login in ("feng", "hebo", "axi", "chen"):
        assert "该换届了" not in visitor(login).open("/")
    assert "没有任期将满的单位" in visitor("hebo").open("/network/terms")


@pytest.mark.parametrize(("on", "is_announced"), [(date(2026, 2, 28), False), (date(2026, 3, 1), True)])
def test_the_page_of_a_unit_announces_a_term_from_the_same_day_as_the_desk(context, on, is_announced):
    """Half a year before 31 August is no day of February."""
    east = unit("东二")
    term = begin_term(east, began_on=date(2025, 4, 1), due_on=date(2026, 8, 31), basis="批复", by=None)
    on_desk = [unit for _, unit in db.session.execute(terms_due(announced_until(on)))]
    with current_app.test_request_context():
        on_page = [due.sentence for due in dues_of(east, on, [], term, standing_counts(east))]
    assert (east in on_desk, any("请筹备换届" in line for line in on_page)) == (is_announced, is_announced)
