"""The verifier reads who counts on a roll, but not why."""

from tests.members.helpers import BRANCH
from xiqiao.members.facts import LeftOutClass


def test_reason_for_a_quorum_exemption_is_shown_only_to_readers_of_the_register(visitor):
    ground = LeftOutClass.BEDRIDDEN.label
    assert all(ground in visitor(login).open(f"/units/{BRANCH}/roll") for login in ("feng", "liang", "zhou"))
    page = visitor("wu").open(f"/units/{BRANCH}/roll")
    assert (ground in page, "不计入应到。" in page) == (False, True)
