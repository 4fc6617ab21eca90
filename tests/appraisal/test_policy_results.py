"""Who sees results, how a star came about, and who does what for the review meeting: each cell by hand.

The station is 东一's: feng is its recorder, wen and liang are of its village, jie of another. gu judges elsewhere.
"""

import pytest

from tests.appraisal.results.helpers import announced, closed
from tests.appraisal.rounds.helpers import scoring
from tests.support import policy
from xiqiao.core.authority import verdict
from xiqiao.core.clock import today

TABLE = """
                           chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
read_results@scored        .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
read_results@closed        o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
read_derivation@own-scored .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
read_derivation@own-closed o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
read_derivation@own-public o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
read_derivation@own-signed o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
read_stars@closed          .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
read_stars@public          o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
keep_review@closed         .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
confirm_results@closed     o    .   .    o  .   .   .     .  .     .   .   .    .  .    .
export_ledger@scored       .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
export_ledger@closed       .    o   o    .  .   .   .     o  .     .   .   .    .  .    .
read_star_history@own-public o  o  o    o  .   .   .     o  o     o   .   o    .  .    .
read_objections@public     o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
stop_round@scored          .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
stop_round@closed          o    .   .    o  .   .   .     .  .     .   .   .    .  .    .
object_for_station@own-public .  .   .    .  .   .   .     .  o     o   .   o    .  .    .
keep_objections@public     .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
"""


def signed():
    round_, stations = closed()
    round_.signed_on, round_.signed_by_name = today(), "林素芬"
    return round_, stations


MADE = {"scored": lambda: scoring("东一"), "closed": closed, "signed": signed, "public": announced}


@pytest.mark.parametrize("stage", MADE)
def test_result_permissions_match_the_policy_table(context, person, stage):
    round_, (station, *_) = MADE[stage]()
    head, *rows = TABLE.strip().splitlines()
    asked = "\n".join([head, *(row for row in rows if row.split()[0].endswith(stage))])
    policy.check(asked, {stage: lambda: (round_,), f"own-{stage}": lambda: (station,)}, person)


def test_results_are_denied_with_a_reason_until_scoring_closes(context, person):
    round_, (station, *_) = scoring("东一")
    for rule, thing in (("read_results", round_), ("read_derivation", station), ("export_ledger", round_)):
        assert verdict(rule, person("lin"), thing).reason == "评分还没有结束，谁也不能看到得分。", rule
