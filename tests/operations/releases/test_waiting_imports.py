"""Lists that the three earliest releases had read, one of each kind, are imported after the upgrade.

They were uploaded on 26 December 2026. Release fcb5072 kept only the rows of a list, and so did all for an .ics file.
"""

import pytest
from sqlalchemy import select

from tests.imports.staged import read, staged_rows
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import member, one, unit
from xiqiao.calendar.models import Event
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.imports.importers import WRITTEN
from xiqiao.imports.models import Batch, BatchState

#: The list of members in which the branch of 卢阿银 was not understood.
UNCLEAR = "/imports/batches/2"


@pytest.fixture
def app(release, engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded(release, engine)) as app:
        yield app


def press(office, path, action, **values):
    """Press a button of the preview if it has one, and let the worker read."""
    page = office.open(path)
    if f'action="{path}/{action}"' in page:
        office.submit(page, f"{path}/{action}", status=303, **values)
        read(office.app, path)


@pytest.mark.parametrize(
    ("release", "engine"),
    [("fcb5072", "sqlite"), ("fcb5072", "postgresql"), ("b6ae866", "sqlite"), ("d2018a6b", "sqlite")],
)
def test_imports_left_pending_by_an_old_release_can_be_opened_and_confirmed(visitor, in_db):
    with in_db:
        batches = db.session.scalars(select(Batch).order_by(Batch.id)).all()
        kinds = {batch.id: batch.kind for batch in batches}
        valid_ids = [batch.id for batch in batches if any(row.action in WRITTEN for row in staged_rows(batch))]
    lin, axi = visitor("lin"), visitor("axi")
    if 'name="unit_0"' not in lin.open(UNCLEAR):  # the first release asked no questions
        press(lin, UNCLEAR, "confirm")  # imports nothing yet, but compares the list again
    assert 'name="unit_0"' in lin.open(UNCLEAR)
    press(lin, UNCLEAR, "answers", unit_0="东一")
    for batch_id, kind in kinds.items():
        office, path = axi if kind == "accounts" else lin, f"/imports/batches/{batch_id}"
        assert office.client.get(f"{path}/columns", follow_redirects=True).status_code == 200, kind
        for _ in range(2):  # the second time after the new program has compared the list again
            press(office, path, "confirm")
    with in_db:
        waiting = db.session.scalars(select(Batch).where(Batch.id.in_(valid_ids), Batch.state != BatchState.CONFIRMED))
        assert [(batch.name, batch.fault, [row.changed for row in staged_rows(batch)]) for batch in waiting] == []
        people = [member(name) for name in ("陆阿金", "卢阿银")]
        assert [(person.branch_id, str(person.joined), person.phone) for person in people] == [
            (unit("东二").id, "2005年7月1日", "13900000001"),
            (unit("东一").id, "2015年7月1日", "13900000002"),
        ]
        assert unit("东三").parent_id == unit("樵东村").id
        assert f"{local(one(Event, title='四月主题党日').starts_at):%F %R}" == "2027-04-12 09:00"
        # The row of a branch fills its party day of that month, and names the day that it did not take.
        party_day = one(Event, content="三月主题党日")
        assert (party_day.unit_id, str(party_day.day)) == (unit("东二").id, "2027-03-05")
        (row,) = staged_rows(one(Batch, name="events.xlsx"))
        assert "表里的日期“3月12日”" in row.changed["请核对"][1]
