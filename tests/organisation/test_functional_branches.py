"""Which units can be 功能型, and what becomes of the participants when such a branch ends."""

import pytest

from tests.members.people import assert_refused, enrol, enter, take_part
from tests.organisation.helpers import branch, end
from tests.support.cast import account, member, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.members.facts import FactKind
from xiqiao.members.register.roll_queries import roll
from xiqiao.organisation.mergers import undo_ending
from xiqiao.organisation.models import UnitForm, UnitKind

pytestmark = pytest.mark.usefixtures("context")


def market_branch():
    market = branch("商圈", "西樵镇", UnitKind.ENTERPRISE_BRANCH, is_functional=True)
    take_part("谭永福", short="商圈")
    enrol("吴海燕", short="商圈", kind=FactKind.PARTICIPATION)
    return market


def names_at(name, on):
    return {line.name for line in roll(unit(name), on)}


def test_general_branch_of_an_organ_cannot_be_functional():
    values = {"form": UnitForm.GENERAL_BRANCH, "is_functional": True}
    assert_refused("党总支不能是功能型", branch, "教育", "西樵镇", UnitKind.ORGAN_BRANCH, **values)


def test_village_that_is_one_branch_cannot_be_functional():
    values = {"form": UnitForm.BRANCH, "is_functional": True}
    assert_refused("只有小区", branch, "新村", "西樵镇", UnitKind.VILLAGE, **values)


@pytest.mark.both_engines
def test_dissolution_ends_only_the_participations_there_and_can_be_undone():
    market = market_branch()
    enter(member("冼婉仪"), FactKind.PARTICIPATION, str(ago(20)), str(ago(10)), market)
    enter(member("冼婉仪"), FactKind.PARTICIPATION, str(ago(5)), place=market)
    end(market, on=ago(1))
    everybody = {"谭永福", "吴海燕", "冼婉仪"}
    assert (names_at("商圈", ago(1)), names_at("商圈", today())) == (everybody, set())
    assert (names_at("樵园花园", today()), member("谭永福").branch) == ({"冼婉仪"}, unit("东二"))
    undo_ending(market, by=account("lin"), at=now())
    assert names_at("商圈", today()) == everybody


def test_merger_moves_the_participants():
    end(market_branch(), unit("樵园花园"), on=ago(1))
    assert (names_at("樵园花园", ago(1)), names_at("樵园花园", today())) == ({"冼婉仪"}, {"冼婉仪", "谭永福", "吴海燕"})
    assert (member("谭永福").branch, member("吴海燕").branch_id) == (unit("东二"), unit("樵园花园").id)


def test_merger_names_a_person_who_takes_part_in_both_branches():
    market = market_branch()
    take_part("谭永福")
    assert_refused("谭永福：.*重", end, market, unit("樵园花园"), on=ago(1))
