"""Batches are compared and confirmed while others write, and nobody waits."""

import itertools

import pytest
from sqlalchemy import update

from tests.imports.books import HE, roster
from tests.imports.staged import uploaded
from tests.support.batches import confirmed, outcomes
from tests.support.cast import account, member
from tests.support.database import count_of
from xiqiao.accounts.models import Grant
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.locking.transactions import own_transaction
from xiqiao.imports.models import Batch, BatchState
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.models import Member

pytestmark = pytest.mark.both_engines


@pytest.fixture
def while_comparing(monkeypatch):
    """Return a function that has somebody act after each comparison of a roster, one action a time."""

    def arrange(*actions):
        compare, waiting = MembersImporter.compare, [*actions]

        def compared(*arguments):
            outcomes = compare(*arguments)
            if waiting:
                with own_transaction(db.engine, patience=0.1) as session:  # Busy if comparing held the queue
                    waiting.pop(0)(session)
            return outcomes

        monkeypatch.setattr(MembersImporter, "compare", compared)

    return arrange


NUMBERS = itertools.count(13900001000)


def change_a_phone(session):
    session.execute(update(Member).where(Member.name == "谭永福").values(phone=f"{next(NUMBERS)}"))


def test_import_confirmation_gives_up_after_three_concurrent_changes(take_in, while_comparing):
    batch = take_in(roster(HE))
    while_comparing(*[change_a_phone] * 5)
    with pytest.raises(RuleBroken, match="名册正有人在改"):
        confirmed(batch)
    db.session.rollback()
    confirmed(batch)  # with the two changes that are left
    assert member("陆阿金")


def test_import_batch_stays_discarded_if_it_is_discarded_while_being_read(take_in, while_comparing):
    while_comparing(lambda session: session.execute(update(Batch).values(state=BatchState.DISCARDED)))
    batch = take_in(roster(HE))
    assert (batch.state, outcomes(batch)) == (BatchState.DISCARDED, [])


@pytest.mark.parametrize(
    ("change", "sentence"), [({"state": BatchState.CONFIRMED}, "已经办理过"), ({"fingerprint": "x"}, "预览已经更新")]
)
def test_confirming_an_import_is_refused_if_it_is_confirmed_or_reread_concurrently(
    take_in, while_comparing, change, sentence
):
    batch = take_in(roster(HE))
    while_comparing(lambda session: session.execute(update(Batch).values(change)))
    with pytest.raises(RuleBroken, match=sentence):
        confirmed(batch)


def test_import_is_not_written_after_its_authors_role_has_ended(lin, in_db, while_comparing):
    path, lin_id = uploaded(lin, roster(HE)), in_db(lambda: account("lin").id)
    page, members_before = lin.open(path), in_db(lambda: count_of(Member))
    ending = update(Grant).filter_by(account_id=lin_id).values(ended_at=now(), ended_reason="调离")
    while_comparing(lambda session: session.execute(ending))
    lin.submit(page, f"{path}/confirm", status=404)
    assert in_db(lambda: count_of(Member)) == members_before
