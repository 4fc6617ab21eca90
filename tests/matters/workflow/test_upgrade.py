"""Matters that earlier programs stored, after the upgrade."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import text, update

from tests.matters.telling import accepted, answered, dropped, edit, load, reported
from tests.support.cast import unit
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.models import Matter, MatterState, provisional_title
from xiqiao.matters.projects.actions import propose
from xiqiao.matters.steps import MatterEvent
from xiqiao.matters.workflow.actions import add_event
from xiqiao.operations.schema import MIGRATIONS

pytestmark = [pytest.mark.both_engines, pytest.mark.usefixtures("context")]

#: The first sentence, as it was taken over.
SAID = "我叫钟秀兰，祠堂后面的井盖松了"


def old(matter, title=SAID):
    db.session.execute(update(Matter).where(Matter.id == matter.id).values(title=title))
    return matter.id


@pytest.mark.long
def test_upgrade_converts_matters_of_the_first_release_to_the_current_form():
    """All ways at once, since each upgrade takes as long as ten tests."""
    new, taken = old(reported(SAID)), old(accepted(reported(SAID)), "祠堂后面的井盖松了")
    given_up = old(dropped(reported(SAID)))
    need = accepted(reported(SAID))
    candidate = old(propose(need, SAID, edit=edit(need)))
    village, direct = reported(), reported(is_direct=True)
    add_event(village, MatterEvent.JOINED, edit=edit(village, None), sentence=f"{direct.code} 反映的是同一件事")
    direct.joined_to, direct.state = village, MatterState.JOINED
    village, done = village.id, answered().id
    db.session.commit()
    db.session.remove()
    downgrade(directory=str(MIGRATIONS), revision="0048")
    with db.engine.begin() as connection:  # the session needs tables of today
        connection.execute(text("UPDATE unit SET short_name = '樵东新村' WHERE short_name = '樵东村'"))
    upgrade(directory=str(MIGRATIONS), revision="head")

    plain = provisional_title(unit("东一"), today())
    titles = [load(key).title for key in (new, taken, given_up, candidate)]
    assert titles == [plain, "祠堂后面的井盖松了", plain, plain], "what nobody had taken up loses the villager's words"
    assert (load(new).text, load(candidate).text) == (SAID, ""), "the need has them still"
    assert not load(taken).report.shows_files
    joined = [step.sentence for step in load(village).steps if step.entry == MatterEvent.JOINED.value]
    assert joined == ["还有人反映了同一件事"], "a village reads no number of what went past it to the town"
    units = [step.by_unit for step in load(done).steps if step.done_on and not step.is_skipped]
    assert units == ["", "樵东村"], "receipts go on naming the unit beside an answer"
    held = {step.unit_id for step in load(done).steps if step.done_on and not step.is_skipped}
    assert held == {unit("樵东新村").id}, "steps find a unit by the name that it had"
