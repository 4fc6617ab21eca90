"""A joint record offers the chair and the recorder that another branch has entered, and skips their totals."""

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import answered
from tests.meetings.helpers import loaded, started
from tests.members.people import enrol
from tests.support.cast import account, member, unit
from xiqiao.core.clock import now
from xiqiao.meetings.proposals.answers import answer_fact
from xiqiao.meetings.proposals.differences import Difference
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
    wen.press("开始记录", text="地点：祠堂\n主持人：陈志华", day="昨天").open("/meetings/1/minutes").press("都对")
    assert in_db(lambda: loaded(1).chair_name) == ""
    wen.press("陈志华 东一的党员")
    wen.open("/meetings/2/minutes").press("陈志华（东一）")
    assert in_db(lambda: [loaded(key).chair_id for key in (1, 2)]) == [chair_id, None]
    assert in_db(lambda: loaded(2).chair_name) == "陈志华（东一）"


def own_offers(meeting):
    offers = (offer for role in ("chair", "recorder") for offer in Questions(loaded(meeting.id)).offers(role))
    return [(offer.value, offer.note) for offer in offers if "的党员" in offer.note]


def test_chair_and_recorder_are_offered_in_their_own_branch_unless_they_may_be_others(as_recorder):
    enrol("潘秀珍", short="东二")
    first = started("东一", "东二")
    second_id = sibling_records(first)[0].id
    for chair, recorder, offers in [
        ("何炳坤（镇交通办）", "李丽华(镇党建办)", []),
        ("潘秀珍", "潘秀珍", []),
        (
            "何炳坤",
            "李丽华",
            [("何炳坤", "东一的党员，本人能看全文、定稿"), ("李丽华", "东一的党员，只署名，权限不变")],
        ),
    ]:
        answer_fact(loaded(second_id), chair_name=chair, recorder_name=recorder, by=account("wen"), at=now())
        assert own_offers(first) == offers, chair
    loaded(second_id).recorder_id = member("温家兴").id
    assert [name for name, _ in own_offers(first)] == ["何炳坤"]
    loaded(second_id).recorder_name, loaded(second_id).recorder_id = "潘秀珍", None
    assert [name for name, _ in own_offers(first)] == ["何炳坤"], "an unlinked name is on both rolls"


def begun_with(visitor, in_db, text, *guests):
    wen = Clerk(visitor("wen"), f"/meetings/new?unit={in_db(lambda: unit('东一').id)}").tick("主题党日", *guests)
    return wen.press("开始记录", text=text, day="昨天").open("/meetings/1/minutes")


@pytest.mark.parametrize(
    ("text", "guests", "is_objected", "is_noted"),
    [
        ("应到107人，实到105人", ["东二"], False, True),
        ("应到：12人\n实到：9人\n缺席：3人", ["东二"], False, True),
        ("应到107人，实到105人，潘秀珍因病请假", ["东二"], True, True),
        ("应到107人，实到105人。东一应到10人，实到9人", ["东二"], True, True),
        ("应到10人，实到9人", ["东二"], True, False),
        ("应到107人，实到105人", [], True, False),
    ],
)
def test_only_the_total_of_a_joint_meeting_is_not_compared(visitor, in_db, text, guests, is_objected, is_noted):
    wen = answered(begun_with(visitor, in_db, text, *guests)).press("都没有")
    assert ("超过本支部名册的人数，没有比对" in wen.page) is is_noted
    assert bool(wen.press("打印送签").differences) is is_objected


def test_sheet_keeps_a_total_that_was_accepted_in_an_earlier_release(visitor, in_db):
    wen = answered(begun_with(visitor, in_db, "实到105人", "东二")).press("都没有")
    in_db(lambda: loaded(1).note_answers(Difference("attendance", "实到105人", "应到 10 人，实到 10 人").key))
    assert "出席情况与原文不一致，已核对" in wen.press("打印送签").page


@pytest.mark.both_engines
def test_absentee_does_not_get_the_reason_of_a_member_of_another_branch(visitor, in_db):
    in_db(lambda: enrol("李波", short="东二"))
    wen = begun_with(visitor, in_db, "何炳坤因病请假，李丽华休产假，李波出差。", "东二")
    reasons = [
        wen.tree.xpath(f"//*[@data-counted]/label[starts-with(., '{name}')]/small/text()")
        for name in ("何炳坤", "李丽华")
    ]
    assert reasons == [["因病"], []]
