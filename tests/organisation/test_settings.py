"""The sizes of branches that hold until the office changes them."""

from xiqiao.organisation.settings import BRANCH_LEAST, BRANCH_MOST, COMMITTEE_FROM
from xiqiao.rulebook.queries import in_force


def test_the_sizes_are_those_of_the_regulation(context):
    assert [in_force(rule) for rule in (BRANCH_LEAST, COMMITTEE_FROM, BRANCH_MOST)] == [3, 7, 50]
