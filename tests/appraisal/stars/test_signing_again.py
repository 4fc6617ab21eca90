"""The first day of the stars of a list that is signed more than once."""

from datetime import date

import pytest
from flask_migrate import downgrade, upgrade

from tests.appraisal.corrections.helpers import ROUND, SIGNING
from tests.appraisal.results.helpers import adjusted
from tests.appraisal.rounds.helpers import loaded, loaded_station
from tests.appraisal.short import list_to_sign, second_round
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.stars.actions import present_record
from xiqiao.operations.schema import MIGRATIONS

SIGNED_ON = date(2028, 6, 12)


@pytest.fixture(autouse=True)
def signed_round(visitor, visit_on):
    list_to_sign(visitor)
    visit_on(SIGNED_ON).fill_in(ROUND, SIGNING, met_on=SIGNED_ON)


@pytest.mark.parametrize(
    ("signed_on", "valid_until", "is_explained"),
    [
        (date(2028, 3, 1), date(2031, 2, 28), False),
        (date(2028, 7, 12), date(2031, 7, 11), False),
        (date(2028, 7, 13), date(2031, 6, 11), True),
        (date(2031, 7, 1), date(2031, 6, 11), True),
    ],
)
def test_corrected_day_of_signing_delays_the_stars_by_at_most_30_days(
    in_db, visit_on, signed_on, valid_until, is_explained
):
    lin = visit_on(date(2031, 7, 1))
    lin.fill_in(ROUND, f"{SIGNING}/withdrawal")
    lin.fill_in(ROUND, SIGNING, met_on=signed_on)
    with in_db:
        assert (loaded(1).signed_on, present_record(loaded_station(1)).valid_until) == (signed_on, valid_until)
    assert ("有效期仍从2028年6月12日算起" in lin.open(ROUND)) == is_explained


@pytest.mark.parametrize(("vetoed_on", "is_recheck_due"), [(date(2028, 6, 20), False), (date(2029, 9, 3), True)])
def test_signing_again_after_a_veto_keeps_the_last_day_and_the_due_check(in_db, visit_on, vetoed_on, is_recheck_due):
    lin = visit_on(vetoed_on)
    in_db(lambda: adjusted(loaded_station(1), AdjustmentKind.VETO, ""))
    lin.fill_in(ROUND, SIGNING)
    assert in_db(lambda: loaded(1).signed_on) == vetoed_on
    assert "有效期仍从2028年6月12日算起" in lin.open(ROUND)
    assert "已签字，2 个评上星级" in lin.open("/town/2028/6")
    page = lin.open("/stations/2/star")
    assert "现为五星，有效期到2031年6月11日" in page
    assert ("待年度复核" in page) == is_recheck_due


@pytest.mark.long
@pytest.mark.both_engines
def test_upgrade_counts_the_stars_of_a_signed_round_from_its_signature(in_db):
    in_db(second_round)
    in_db(lambda: downgrade(str(MIGRATIONS), "0122"))
    in_db(lambda: upgrade(str(MIGRATIONS)))
    with in_db:
        assert [loaded(key).stars_since for key in (1, 2)] == [SIGNED_ON, None]
        assert present_record(loaded_station(1)).valid_until == date(2031, 6, 11)
