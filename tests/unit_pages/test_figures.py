"""基本情况: bands, the sentence, and who is counted from which day on. `tests/approved/` has the town's tables."""

import pytest

from tests.members.people import enrol, enter, transfer
from tests.organisation.helpers import branch, move
from tests.support.cast import unit
from tests.support.days import ago
from tests.support.helpers import cases
from tests.unit_pages.counting import D, figures
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.members.corrections.actions import withdraw_fact
from xiqiao.members.facts import FactKind as K
from xiqiao.unit_pages.figures import NO_BIRTH, UNKNOWN, band_labels, summary_text, tables


@pytest.fixture
def empty_branch(context):
    branch("西二")
    db.session.commit()


def test_age_band_label_shows_the_lowest_and_highest_age():
    assert band_labels([31, 36, 37], "岁") == {0: "30岁及以下", 31: "31至35岁", 36: "36岁", 37: "37岁及以上"}


SENTENCES = """
西樵镇 | 党组织13个，其中党委7个、党总支2个、党支部4个；党员20名，其中正式党员19名、预备党员1名、女党员11名、外出流动党员2名；另有流入党员1名（组织关系在外）。
东一 | 党员10名，其中正式党员9名、预备党员1名、女党员5名、外出流动党员1名；另有流入党员2名（组织关系在外）。
第二小组 | 党员4名，其中正式党员3名、预备党员1名、女党员3名。
樵园花园 | 党员0名。
"""


@pytest.mark.both_engines
def test_unit_summary_gives_the_numbers_of_units_and_members_and_living_guests(context):
    enter(enrol("何邻居", short="东二"), K.HOSTED, "2026-05-01", place=unit("东一"))
    enter(enrol("何去世", short="东一", kind=K.HOSTED), K.DIED, "2026-05-01")
    enter(enrol("何外出"), K.AWAY, "2026-05-01")
    on = D("2026-07-01")
    for short, sentence in cases(SENTENCES):
        assert summary_text(figures(short, on), short, on) == f"截至2026年7月1日，{short}共有{sentence}"


#: Born, the day that is asked, and the band of that day.
BIRTHDAYS = [
    ("1995-07-02", "2026-07-01", 0), ("1995-07-01", "2026-07-01", 31),
    ("1995-07", "2026-06-30", 0), ("1995-07", "2026-07-01", 31),
    ("1964-02-29", "2025-02-28", 56), ("1964-02-29", "2025-03-01", 61), ("", "2026-07-01", UNKNOWN),
]  # fmt: skip


def test_age_band_changes_on_the_birthday_and_unknown_ages_have_their_own_row(empty_branch):
    for birth, on, band in BIRTHDAYS:
        enrol("何满岁", short="西二", birth=birth)
        census = figures("西二", D(on))
        assert [cell.age for cell in census.cells] == [band], (birth, on)
        assert (NO_BIRTH in tables(census)[1].rows) is (band == UNKNOWN)
        db.session.rollback()


#: Joined, confirmed, the day that is asked; the standing then, and the band of the years in the Party.
CONFIRMED = [
    ("2020-06-15", "2021-06-15", "2021-06-14", "probationary", UNKNOWN), ("2020-06-15", "2021-06-15", "2021-06-15", "full", 0),
    ("2020-06", "2021-06", "2021-06-01", "full", 0), ("2015-06-15", "2016-06-15", "2026-06-14", "full", 0),
    ("1971-06-15", "", "2021-06-14", "full", 40), ("1971-06-15", "", "2021-06-15", "full", 50),
]  # fmt: skip


@pytest.mark.both_engines
def test_figures_count_full_membership_and_party_age_from_the_confirmation_date(empty_branch):
    for joined, confirmed, on, standing, band in CONFIRMED:
        enrol("何转正", short="西二", birth="1950-01-01", joined=joined, confirmed=confirmed, since="2021-01-01")
        assert [(cell.standing, cell.party_age) for cell in figures("西二", D(on)).cells] == [(standing, band)], on
        db.session.rollback()


def test_fact_affects_the_figures_only_between_its_start_and_end_dates(empty_branch):
    member, days = enrol("何变动", short="西二"), [ago(9), ago(8), ago(7), ago(6)]
    for kind, until, values, counts in [
        (K.DIED, None, {}, [1, 0, 0, 0]),
        (K.LEFT_PARTY, None, {}, [1, 0, 0, 0]),
        (K.SUSPENDED, str(ago(7)), {}, [1, 0, 0, 1]),
        (K.AWAY, str(ago(7)), {"flow": "away"}, [0, 1, 1, 0]),
    ]:
        fact = enter(member, kind, str(ago(8)), until)
        assert [figures("西二", on).people(**values) for on in days] == counts, kind
        withdraw_fact(member, fact, "登记错了", by=None, at=now())
    enter(enrol("何流入"), K.HOSTED, str(ago(8)), str(ago(7)), place=unit("西二"))
    assert [figures("西二", on).hosted for on in days] == [0, 1, 1, 0]


def test_figures_for_a_date_use_the_affiliations_and_unit_tree_of_that_date(empty_branch):
    transfer(enrol("何转接"), "西二", 9)
    move(unit("西二"), "樵东村", ago(5))
    assert [figures("西二", ago(days)).people() for days in (10, 9)] == [0, 1]
    before, after = figures("樵东村", ago(6)), figures("樵东村", ago(5))
    assert [(before.units(), before.people()), (after.units(), after.people())] == [(3, 12), (4, 13)]
