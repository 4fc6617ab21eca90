"""The 牵头单位 of a plan that is no unit, such as 文联, stays in the content of its event."""

import pytest

from tests.calendar.importing.helpers import YEAR, plan_of_office
from tests.imports.staged import read_now, staged_rows
from tests.support.batches import confirmed
from tests.support.cast import one, unit
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now
from xiqiao.imports.batches.rereading import read_with_answers

#: The unit that the user chooses for each unknown name.
ANSWERS = {"文联": "西樵镇", "樵东村妇联": "樵东村", "东壹": "东一"}
ORGANISERS = (*ANSWERS, "团委", "樵西", "")


def plan(month):
    rows = (f"{month}月活动{number},{YEAR}-{month}-{10 + number},{name}" for number, name in enumerate(ORGANISERS))
    return plan_of_office("\n".join(("活动名称,日期,牵头单位", *rows)))


@pytest.fixture
def answered(context):
    batch = plan(5)
    read_with_answers(batch, {}, {word: unit(name).name for word, name in ANSWERS.items()}, at=now())
    return read_now(batch)


def test_lead_office_is_previewed_and_stored_also_by_an_earlier_answer(answered):
    previews = [row.changed["牵头"][1] for row in staged_rows(answered) if "牵头" in row.changed]
    assert previews == ["文联（写进内容）", "樵东村妇联（写进内容）", "团委（写进内容）"]
    confirmed(answered)
    confirmed(plan(6))
    hosts = [unit(name).id for name in ("西樵镇", "樵东村", "东一", "西樵镇", "樵西村", "西樵镇")]
    for month in (5, 6):
        events = [one(Event, title=f"{month}月活动{number}") for number in range(len(ORGANISERS))]
        assert [event.unit_id for event in events] == hosts
        assert [event.content for event in events] == ["承办：文联", "承办：樵东村妇联", "", "承办：团委", "", ""]


def test_only_a_branch_is_offered_for_renaming(answered, visitor):
    page = visitor("lin").open(f"/imports/batches/{confirmed(answered).id}")
    assert [word for word in ANSWERS if f"表里是“{word}”" in page] == ["东壹"]
