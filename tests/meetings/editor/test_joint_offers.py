"""A joint record offers the chair and the recorder that another branch has entered."""

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded, started
from tests.members.people import enrol
from tests.support.cast import account, unit
from xiqiao.core.clock import now
from xiqiao.meetings.proposals.answers import answer_fact
from xiqiao.meetings.proposals.questions import Questions
from xiqiao.meetings.queries import sibling_records


def test_joint_record_offers_the_names_of_the_first_branch_unless_it_has_a_namesake(as_recorder):
    first = started("东一", "东二")
    names = {"chair_name": "何炳坤", "recorder_name": "李丽华"}
    answer_fact(first, **names, by=account("wen"), at=now())
    second = loaded(sibling_records(first)[0].id)

    def offered():
        offers = (offer for role in ("chair", "recorder") for offer in Questions(second).offers(role))
        return [offer.value for offer in offers if offer.note == "东一的记录"]

    assert offered() == ["何炳坤", "李丽华"]
    answer_fact(second, **names, by=account("wen"), at=now())
    assert (second.chair_id, second.recorder_id) == (None, None)
    second.attendance[0].name = "何炳坤"
    second.attendance[1].name = "李丽华（1970-05生）"
    assert offered() == []


@pytest.mark.both_engines
def test_joint_record_asks_which_branch_the_chair_of_the_pasted_minutes_belongs_to(visitor, in_db):
    with in_db:
        chair_id = enrol("陈志华", short="东一", birth="1950-03").id
        enrol("陈志华", short="东二", birth="1980-09")
    wen = Clerk(visitor("wen"), f"/meetings/new?unit={in_db(lambda: unit('东一').id)}").tick("主题党日").tick("东二")
    wen.press("开始记录", text="地点：祠堂\n主持人：陈志华", day="昨天").press("都对")
    assert in_db(lambda: loaded(1).chair_name) == ""
    wen.press("陈志华 东一的党员")
    wen.open("/meetings/2/minutes").press("陈志华（东一）")
    assert in_db(lambda: [loaded(key).chair_id for key in (1, 2)]) == [chair_id, None]
    assert in_db(lambda: loaded(2).chair_name) == "陈志华（东一）"
