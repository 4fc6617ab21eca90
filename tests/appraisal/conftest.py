import pytest

from tests.appraisal import rounds


@pytest.fixture(autouse=True)
def no_figures():
    """Empty the test's source of data after each test."""
    yield
    rounds.FIGURES.clear()


@pytest.fixture
def lin(visitor):
    """The head of the office, signed in."""
    return visitor("lin")
