"""Batches are compared and confirmed while others write, and nobody waits."""

import itertools

import pytest
from sqlalchemy import select, update

from tests.imports.books import HE, LU
from tests.imports.conftest import import_all, only, outcome_of
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.transactions import own_transaction
from xiqiao.imports.importers import Action
from xiqiao.imports.models import Batch, BatchState
from xiqiao.members.importer import MembersImporter
from xiqiao.members.models import Member

pytestmark = pytest.mark.both_engines


@pytest.fixture
def while_comparing(monkeypatch):
    """Somebody does something, in a transaction of their own, whenever a list of members was compared."""

    def arrange(action):
        compare = MembersImporter.compare

        def compared(self, *arguments):
            found = compare(self, *arguments)
            with own_transaction(db.engine, patience=0.1) as session:  # Busy if comparing held the queue
                action(session)
            return found

        monkeypatch.setattr(MembersImporter, "compare", compared)

    return arrange


def phone_for(name):
    return lambda session: session.execute(update(Member).where(Member.name == name).values(phone=f"{next(NUMBERS)}"))


NUMBERS = itertools.count(13900001000)


@pytest.mark.parametrize("others", ["陆阿金", "谭永福"])
def test_if_somebody_writes_all_the_time_nothing_is_imported(take_in, office, while_comparing, others):
    import_all(take_in(only([HE])), office)
    batch = take_in(only([[*HE[:5], "13900000077"], LU]))
    while_comparing(phone_for(others))
    with pytest.raises(RuleBroken, match="名册"):
        import_all(batch, office)
    db.session.rollback()
    assert db.session.scalar(select(Member.id).where(Member.name == "卢阿银")) is None


def test_if_somebody_wrote_twice_it_is_compared_anew_and_written_is_what_the_preview_showed(
    take_in, office, while_comparing
):
    batch = take_in(only([HE]))
    actions = iter([phone_for("谭永福")] * 2)
    while_comparing(lambda session: next(actions, lambda _: None)(session))
    assert import_all(batch, office) == {Action.NEW: 1, Action.UPDATE: 0}


def test_a_batch_that_is_discarded_while_it_is_read_stays_so(take_in, while_comparing):
    while_comparing(lambda session: session.execute(update(Batch).values(state=BatchState.DISCARDED)))
    batch = take_in(only([HE]))
    assert (batch.state, outcome_of(batch)) == (BatchState.DISCARDED, [])


@pytest.mark.parametrize(
    ("change", "sentence"), [({"state": BatchState.CONFIRMED}, "已经办理过"), ({"fingerprint": "x"}, "看过新的预览")]
)
def test_a_batch_that_another_confirms_or_renews_meanwhile_is_not_imported(
    take_in, office, while_comparing, change, sentence
):
    batch = take_in(only([HE]))
    while_comparing(lambda session: session.execute(update(Batch).values(change)))
    with pytest.raises(RuleBroken, match=sentence):
        import_all(batch, office)
