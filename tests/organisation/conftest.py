import pytest


@pytest.fixture
def office(person):
    return person("lin")
