import pytest

from tests.support import engines
from tests.support.cast import account, member
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.core.clock import now


@pytest.fixture
def app(request, app):
    if getattr(request, "param", "") != "public":
        yield app
    else:
        with engines.served(engines.fresh("sqlite"), public=True) as public_app:
            yield public_app


@pytest.fixture
def phone_of(visitor):
    """Return a function that creates a browser which remembers the cards of the named members."""

    def make(*names):
        phone = visitor()
        for name in names:
            path = "/c/" + issue_card(member(name), by=account("lin"), at=now()).code
            phone.fill_in(path, f"{path}/remembrance")
        return phone

    return make
