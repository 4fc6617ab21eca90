"""A joint record offers the chair and the recorder that another branch has entered."""

from tests.meetings.helpers import loaded, started
from tests.support.cast import account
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
