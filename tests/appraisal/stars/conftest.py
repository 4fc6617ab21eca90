"""Fixtures for tests that follow stars through the years."""

import pytest

from tests.support.days import stop_clock
from xiqiao.core.clock import at_hour


@pytest.fixture
def visit_on(monkeypatch, visitor):
    """`visit_on(day)` stops the clock on that day, and returns the office or another login with a new session."""

    def visit(day, login="lin"):
        stop_clock(monkeypatch, at_hour(day, 10))
        return visitor(login)

    return visit
