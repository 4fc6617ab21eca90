"""Tasks of people who died without a 交接."""

from tests.cast import member, one
from tests.meetings.conftest import task_given
from tests.members.people import enter
from xiqiao.core.clock import today
from xiqiao.meetings.models import Task
from xiqiao.members.facts import FactKind


def test_a_task_whose_owner_died_is_given_to_somebody_else(visitor, in_db):
    """Also of who had no account, and of whom nobody sent a 交接."""
    in_db(lambda: setattr(task_given("东一", owner="潘秀珍"), "due_on", today()))
    feng = visitor("feng")
    assert "已不在" not in feng.open("/")
    in_db(lambda: enter(member("潘秀珍"), FactKind.DIED, today().isoformat()))
    assert "会议任务的责任人潘秀珍已不在" in feng.open("/")
    path = f"/tasks/{in_db(lambda: one(Task).id)}/owner"
    assert path in feng.open("/")
    feng.fill_in(path, owner_name="麦小苗", reason="原责任人去世")
    assert "已不在" not in feng.open("/")
