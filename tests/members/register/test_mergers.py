"""A member whom a merger passed over follows it, once her wrong 去世 or 出党 is withdrawn."""

import pytest

from tests.members.people import assert_refused, enrol, enter
from tests.members.register.helpers import correct, spans, undo_fact
from tests.organisation.helpers import branch, end, group_of
from tests.support.cast import account, member, unit
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.members.facts import FactKind as K
from xiqiao.organisation.mergers import undo_ending


@pytest.mark.parametrize("kind", [K.DIED, K.LEFT_PARTY])
def test_withdrawn_end_of_a_membership_follows_every_later_merger(context, kind):
    first, second = branch("西八"), branch("西九")
    revived = enrol("陆甲", short="西八")
    enter(revived, K.GROUP, "2026-02-01", place=(group := group_of(first)))
    enter(revived, kind, str(ago(60)))
    end(first, second, on=ago(50))
    end(second, unit("西一"), on=ago(20))
    undo_fact(revived, kind)
    assert [(name, days) for name, _, days in spans(revived, K.AFFILIATION)] == [
        ("西八", 50),
        ("西九", 20),
        ("西一", None),
    ]
    assert (revived.branch_id, revived.group_id) == (unit("西一").id, group.id)


def test_withdrawn_death_is_refused_if_the_branch_has_no_successor(context):
    dissolved = branch("西八")
    enter(enrol("陆甲", short="西八"), K.DIED, str(ago(60)))
    end(dissolved, on=ago(50))
    assert_refused("原来所在的西八已经撤销", undo_fact, member("陆甲"), K.DIED)


def test_death_cannot_be_corrected_to_after_the_merger_of_her_branch(context):
    old = branch("西八")
    enter(dead := enrol("陆甲", short="西八"), K.DIED, str(ago(8)))
    end(old, unit("西一"), on=ago(5))
    assert_refused("请撤回这一条，再重新登记", correct, dead, K.DIED, since=ago(4))
    correct(dead, K.DIED, since=ago(5))
    assert spans(dead, K.DIED)[0][1] == str(ago(5))


def test_merger_that_a_member_has_followed_since_cannot_be_undone(context):
    old = branch("西八")
    enter(revived := enrol("陆甲", short="西八"), K.DIED, str(ago(8)))
    end(old, unit("西一"), on=ago(5))
    undo_fact(revived, K.DIED)
    assert_refused("请另设单位，再转接", undo_ending, old, by=account("lin"), at=now())
