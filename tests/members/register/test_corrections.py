"""A transfer has one date, and its correction equals a right first entry."""

from random import Random

import pytest

from tests.members.people import assert_refused, enrol, enter, transfer
from tests.members.register.helpers import LEFT_OUT, correct, grouped, spans, undo_fact, valid
from tests.organisation.helpers import end, group_of
from tests.support import cast
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.facts import FactKind as K
from xiqiao.members.facts import valid_facts
from xiqiao.members.register.affiliations import assign_group
from xiqiao.members.register.fact_queries import facts_of

pytestmark = pytest.mark.usefixtures("context")


def register(member):
    """Return all that the rolls of any day are made from."""
    facts = sorted((fact.kind.value, fact.since, fact.unit_id, fact.until) for fact in valid_facts(facts_of(member.id)))
    return facts, member.standing, member.group_id


def is_accepted(action, *arguments, **options):
    """Run an action as a form does."""
    try:
        with db.session.begin_nested():
            action(*arguments, **options)
    except RuleBroken:
        return False
    return True


def with_random_past(random, name):
    member, _ = grouped(name)
    host = unit(random.choice(["西一", "东一"]))
    for kind, more in ((K.AWAY, {}), (K.LEFT_OUT, LEFT_OUT), (K.HOSTED, {"place": host})):
        first = random.randint(4, 12)
        last = random.choice([None, str(ago(random.randint(0, first)))])
        enter(member, kind, str(ago(first)), last, **more)
    if random.random() < 0.3:
        assign_group(group_of(unit("东二"), f"{name}二组"), [member], since=ago(6), by=None, at=now())
    if random.random() < 0.2:
        enter(member, K.DIED, str(ago(1)))
    return member


@pytest.mark.parametrize("seed", range(12))
def test_corrected_transfer_equals_a_right_first_entry_and_is_withdrawn_whole(seed):
    random = Random(seed)
    member = with_random_past(random, "莫改期")
    to = random.choice(["西一", "西一", None])
    before = register(member)
    right_entries = {}
    for days in random.sample(range(10), 4):
        with db.session.begin_nested() as trial:
            right_entries[days] = is_accepted(transfer, member, to, days, "顺德") and register(member)
            trial.rollback()
        db.session.expire_all()
        member = cast.member("莫改期")
    transfer(member, to, random.randint(2, 3), "顺德")
    for days, right in right_entries.items():
        wrong = register(member)
        half = random.randint(0, 1) if to else 0
        span = {"since": ago(days)} if half else {"until": ago(days + 1)}
        assert is_accepted(correct, member, K.AFFILIATION, half, **span) == bool(right), days
        assert register(member) == (right or wrong), days
    undo_fact(member, K.AFFILIATION)
    assert register(member) == before


def test_fact_that_was_entered_after_the_transfer_keeps_its_days():
    transfer(member := enrol("莫补登"), "东二", 10)
    enter(member, K.AWAY, str(ago(30)), str(ago(15)))
    correct(member, K.AFFILIATION, since=ago(20))
    assert spans(member, K.AWAY)[0][2] == 15


def test_transfer_is_withdrawn_after_its_old_half_was_corrected_without_a_new_date():
    member, _ = grouped("莫依据")
    before = register(member)
    transfer(member, "西一", 10)
    correct(member, K.AFFILIATION, 0)
    undo_fact(member, K.AFFILIATION)
    assert register(member) == before


def test_one_members_half_of_a_merger_cannot_begin_later():
    member = enrol("莫合并", short="东二")
    end(unit("东二"), unit("西一"), ago(10))
    assert_refused("不能留到那以后", correct, member, K.AFFILIATION, since=ago(8))


def test_other_half_of_a_transfer_must_be_possible_and_allowed(person):
    member = enrol("莫两转")
    transfer(member, "东二", 30)
    transfer(member, "东一", 20)
    assert_refused("请党建办办理", correct, member, K.AFFILIATION, 0, until=ago(40), by=person("feng"))
    assert_refused("请先撤回那一条", correct, member, K.AFFILIATION, 1, until=None)
    assert_refused("一天也不剩", correct, member, K.AFFILIATION, since=ago(30))
    assert_refused("一天也不剩", correct, member, K.AFFILIATION, 1, until=today())
    end(unit("东二"), unit("西一"), ago(10))
    assert_refused("东二已于", correct, member, K.AFFILIATION, since=ago(8))
    correct(member, K.AFFILIATION, since=ago(9), by=person("feng"))
    assert [span[2] for span in spans(member, K.AFFILIATION)] == [31, 10, None]


def test_corrected_return_to_the_town_leaves_the_departure():
    transfer(member := enrol("莫回来"), None, 30, "顺德")
    transfer(member, "东二", 30)
    correct(member, K.AFFILIATION, since=ago(5))
    assert spans(member, K.AFFILIATION)[0][2] == 31


def test_corrected_group_moves_the_previous_one_only_within_its_branch():
    member, _ = grouped("莫换组")
    assign_group(group_of(unit("东二"), "另一组"), [member], since=ago(40), by=None, at=now())
    correct(member, K.GROUP, since=ago(30))
    transfer(member, "东一", 20)
    assign_group(unit("第一小组"), [member], since=ago(20), by=None, at=now())
    correct(member, K.GROUP, since=ago(15))
    assert [span[2] for span in spans(member, K.GROUP)] == [31, 21, None]
    correct(member, K.AFFILIATION, since=ago(10))
    assert [span[1:] for span in spans(member, K.GROUP)[1:]] == [(str(ago(30)), 11), (str(ago(10)), None)]


def test_gap_between_two_groups_is_no_move():
    member, group = grouped("莫间断")
    correct(member, K.GROUP, until=ago(40))
    enter(member, K.GROUP, str(ago(20)), place=group)
    correct(member, K.GROUP, since=ago(10))
    assert [span[2] for span in spans(member, K.GROUP)] == [40, None]


def test_fact_that_was_withdrawn_after_the_transfer_stays_withdrawn():
    member, _ = grouped("莫撤组")
    transfer(member, "西一", 20)
    undo_fact(member, K.GROUP)
    correct(member, K.AFFILIATION, since=ago(10))
    assert spans(member, K.GROUP) == []


def test_stay_between_two_transfers_moves_only_the_facts_that_ended_with_it():
    enter(member := enrol("莫居中"), K.AWAY, str(ago(50)))
    transfer(member, "东二", 30)
    transfer(member, "东一", 20)
    correct(member, K.AFFILIATION, 1, since=ago(35), until=ago(25))
    correct(member, K.AFFILIATION, since=ago(10))
    assert [span[2] for span in spans(member, K.AFFILIATION)] == [36, 11, None]
    assert spans(member, K.AWAY)[0][2] == 36
    undo_fact(member, K.AFFILIATION)
    assert spans(member, K.AWAY)[0][2] == 36


def test_end_that_was_entered_with_a_new_start_is_withdrawn_alone():
    transfer(member := enrol("莫两头"), "东二", 30)
    correct(member, K.AFFILIATION, since=ago(25), until=ago(5))
    undo_fact(member, K.AFFILIATION)
    assert [span[2] for span in spans(member, K.AFFILIATION)] == [26, None]


@pytest.mark.parametrize("is_away", [False, True])
def test_transfer_is_withdrawn_after_the_new_branch_has_given_her_a_group(is_away):
    member, _ = grouped("莫新组")
    if is_away:
        enter(member, K.AWAY, str(ago(30)))
    before = register(member)
    transfer(member, "东一", 20)
    assign_group(unit("第一小组"), [member], since=ago(10), by=None, at=now())
    undo_fact(member, K.AFFILIATION)
    assert register(member) == before


def test_other_half_is_replaced_only_for_a_new_date_and_is_then_exact():
    transfer(member := enrol("莫约数"), "东二", 30)
    arrival = valid(member, K.AFFILIATION)[-1]
    arrival.is_rough = True
    correct(member, K.AFFILIATION, 0)
    assert valid(member, K.AFFILIATION)[-1] is arrival
    correct(member, K.AFFILIATION, 0, until=ago(20))
    assert not valid(member, K.AFFILIATION)[-1].is_rough


def test_stay_that_no_transfer_ended_can_be_extended_to_her_death():
    correct(member := enrol("莫身后"), K.AFFILIATION, until=ago(30))
    enter(member, K.DIED, str(ago(20)))
    correct(member, K.AFFILIATION, until=ago(20))
    assert spans(member, K.AFFILIATION)[0][2] == 20


def test_corrected_group_ends_no_other_kind_of_fact():
    member, _ = grouped("莫外出")
    enter(member, K.AWAY, str(ago(50)), str(ago(42)))
    assign_group(group_of(unit("东二"), "另一组"), [member], since=ago(40), by=None, at=now())
    correct(member, K.GROUP, since=ago(45))
    assert spans(member, K.AWAY)[0][2] == 42


def test_transfer_with_a_gap_of_an_earlier_release_is_withdrawn_whole():
    member, _ = grouped("莫空档")
    before = register(member)
    transfer(member, "西一", 20)
    valid(member, K.AFFILIATION)[-1].since = ago(10)
    undo_fact(member, K.AFFILIATION)
    assert register(member) == before


def test_withdrawn_group_gives_back_the_days_that_its_correction_took():
    member, _ = grouped("莫还组")
    correct(member, K.GROUP, until=ago(21))
    enter(member, K.GROUP, str(ago(20)), place=group_of(unit("东二"), "另一组"))
    correct(member, K.GROUP, since=ago(30))
    undo_fact(member, K.GROUP)
    assert [span[2] for span in spans(member, K.GROUP)] == [21]
