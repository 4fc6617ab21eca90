"""A handover gives tasks and contacts to the chosen person, and names what it cannot give."""

import pytest

from tests.accounts.access import give
from tests.meetings.helpers import task_given
from tests.members.people import enrol
from tests.support.cast import account, member, one
from xiqiao.core.clock import today
from xiqiao.core.roles import Role
from xiqiao.meetings.models import Task
from xiqiao.resources.models import Place

UNLINKED = "1 项会议任务只改责任人的姓名"


@pytest.fixture
def hand_over(visitor, in_db):
    """Return a function that hands the work of 罗耀祥 to a clerk of 东一, and returns the URL of the result."""
    path = in_db(lambda: f"/members/{member('罗耀祥').id}/handover")
    in_db(lambda: [give(login, Role.RECORDER, "东一") for login in ("jie", "liang")])

    def send(successor, by="lin"):
        return visitor(by).fill_in(path, heir_id=in_db(lambda: account(successor).id), basis="调令").location

    send.path = path
    return send


def owners(task_id=1):
    task = one(Task, id=task_id)
    return task.owner_name, {owner.member_id for owner in task.owners}


def test_successor_from_another_branch_gets_the_task_and_not_his_namesake(hand_over, visitor, in_db):
    with in_db:
        successor_id, other_id = account("jie").member_id, member("麦小苗").id
        member("何炳坤").name = "区文杰"
        task_given("东一", owner="罗耀祥", due=today(), kinds=("committee_meeting",))
    hand_over("jie")
    assert in_db(owners) == ("区文杰（1975-05生）", {successor_id})
    assert "把路量好" in visitor("jie").open("/")
    visitor("hebo").open("/tasks/1", status=404)
    assert "1 项接手的会议任务" in visitor("lin").open(f"/members/{successor_id}/handover")
    visitor("feng").fill_in("/tasks/1/owner", owner_name="区文杰（1975-05生）、麦小苗", reason="加人")
    assert in_db(owners)[1] == {successor_id, other_id}


def test_handover_to_a_namesake_can_be_done_and_withdrawn(hand_over, visitor, in_db):
    with in_db:
        task_given("东一", owner="罗耀祥")
        before, successor_id = owners(), account("hebo").member_id
        member("何炳坤").name = account("hebo").name = "罗耀祥"
    sent = hand_over("hebo")
    assert in_db(owners) == ("罗耀祥（1948-03生）", {successor_id})
    visitor("lin").fill_in(sent, f"{sent}/withdrawal")
    assert in_db(owners) == before


def test_namesake_who_shares_the_task_keeps_it(hand_over, in_db):
    with in_db:
        member_ids = {enrol("罗耀祥", short="东一").id, account("mai").member_id}
        task_given("东一", owner="罗耀祥（1980-05生）、罗耀祥（1972-08生）")
    hand_over("mai")
    assert in_db(owners) == ("罗耀祥（1980-05生）、麦小苗", member_ids)


@pytest.mark.both_engines
def test_task_that_the_sender_cannot_read_waits_for_the_office(hand_over, visitor, in_db):
    with in_db:
        task_given("西一", owner="罗耀祥", kinds=("joint_meeting",)).text = "调解纠纷"
        task_given("东一", owner="罗耀祥")
    feng, lin = visitor("feng"), visitor("lin")
    form = feng.open(hand_over.path)
    assert all(words in form for words in ("2 项会议任务", "1 项会议任务您无权查看", "把路量好"))
    sent = hand_over("feng", by="feng")
    assert [in_db(owners)[0], in_db(lambda: owners(2))[0]] == ["罗耀祥", "冯月好"]
    assert "1 项会议任务：交给接手的人 1 项会议任务送出的人无权查看" in feng.open(sent).words
    assert not any("调解纠纷" in page for page in (form, feng.open(sent), lin.open(f"{sent}/list")))
    assert "调解纠纷" in lin.open(sent)
    assert "罗耀祥还有 1 项会议任务未交接" in lin.open("/")
    hand_over("feng")
    assert "会议任务未交接" not in lin.open("/")
    assert "留给党建办" not in lin.open(sent)


@pytest.mark.parametrize(
    ("successor", "is_criticism", "text"), [("jie", True, "批评意见的整改，内容见任务页"), ("liang", False, "把路量好")]
)
def test_result_names_a_task_that_has_no_linked_owner(hand_over, visitor, in_db, successor, is_criticism, text):
    with in_db:
        enrol(account(successor).name, short="东一")
        task_given("东一", owner="罗耀祥").item.is_criticism = is_criticism
    sent, lin = hand_over(successor), visitor("lin")
    assert in_db(owners)[1] == set()
    assert text in lin.open(sent).words.partition(UNLINKED)[2]
    assert text not in visitor("aan").open(sent)
    lin.fill_in("/tasks/1/owner", owner_name="麦小苗", reason="改派")
    assert UNLINKED not in lin.open(sent)


def test_village_cannot_hand_on_criticism_that_it_does_not_read(hand_over, in_db):
    with in_db:
        give("gu", Role.RECORDER, "樵东村")
        task_given("东一", owner="罗耀祥").item.is_criticism = True
    hand_over("mai", by="gu")
    assert in_db(owners)[0] == "罗耀祥"


@pytest.mark.parametrize(
    ("branch", "phone", "contact"),
    [
        ("东一", "13900000001", "麦小苗"),
        ("东一", "13900000002", "罗耀祥"),
        ("东一", None, "罗耀祥"),
        ("西一", "13900000002", "罗耀祥"),
        ("西一", None, "麦小苗"),
    ],
)
def test_contact_that_may_be_a_namesake_stays(hand_over, visitor, in_db, branch, phone, contact):
    with in_db:
        task_given("东一", owner="罗耀祥")
        member("罗耀祥").phone = "13900000001"
        enrol("罗耀祥", short=branch).phone = "13900000002"
        place = one(Place, id=7)
        place.contact, place.phone = "罗耀祥", phone
    assert ("另有人也叫罗耀祥" in visitor("lin").open(hand_over.path)) == (contact == "罗耀祥")
    hand_over("mai")
    assert in_db(lambda: one(Place, id=7).contact) == contact
