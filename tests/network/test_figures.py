"""基本情况: bands, the sentence, and who is counted from which day on."""

from types import SimpleNamespace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.cast import unit
from tests.members.people import enrol, enter
from tests.network.counting import AGES, D, count, figures
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.enrolment import enrol_member
from xiqiao.members.facts import FactKind as K
from xiqiao.members.models import Sex
from xiqiao.members.roll_queries import roll
from xiqiao.network.figures import UNKNOWN, CensusFigures, band_labels, summary_text
from xiqiao.organisation.models import UnitForm, UnitKind, UnitState
from xiqiao.organisation.queries import states_on
from xiqiao.organisation.units import move_unit


def test_bands_are_those_of_the_statistics_of_the_party():
    assert list(band_labels(AGES, "岁").values()) == [
        "30岁及以下",
        "31至35岁",
        "36至40岁",
        "41至45岁",
        "46至50岁",
        "51至55岁",
        "56至60岁",
        "61岁及以上",
    ]
    assert list(band_labels([10], "年").values()) == ["9年及以下", "10年及以上"]
    assert list(band_labels([10, 11], "年").values()) == ["9年及以下", "10年", "11年及以上"]


@given(st.lists(st.integers(18, 100), min_size=1, max_size=20, unique=True).map(sorted))
def test_bands_hold_every_age_once(steps):
    keys = list(band_labels(steps, "岁"))
    assert keys == [0, *steps]
    assert len(set(band_labels(steps, "岁").values())) == len(keys)


def cell(people, *, standing="full", sex="male", flow=""):
    return SimpleNamespace(standing=standing, sex=sex, flow=flow, people=people)


def organisation(kind, form, is_functional, units):
    return SimpleNamespace(kind=kind, form=form, is_functional=is_functional, units=units)


def test_the_sentence_names_organisations_and_members():
    census = CensusFigures(
        (cell(30), cell(10, sex="female"), cell(2, standing="probationary"), cell(1, flow="away")),
        (
            organisation(UnitKind.TOWN, UnitForm.COMMITTEE, False, 1),
            organisation(UnitKind.VILLAGE, UnitForm.GENERAL_BRANCH, False, 2),
            organisation(UnitKind.COOPERATIVE_BRANCH, UnitForm.BRANCH, False, 5),
            organisation(UnitKind.RESIDENTIAL_BRANCH, UnitForm.BRANCH, True, 9),
        ),
        3,
    )
    assert summary_text(census, "西樵镇", D("2026-07-01")) == (
        "截至2026年7月1日，西樵镇共有党组织8个，其中党委1个、党总支2个、党支部5个；"
        "党员43名，其中正式党员41名、预备党员2名、女党员10名、外出流动党员1名；另有流入党员3名（组织关系在外）。"
    )


def test_the_sentence_of_a_branch_speaks_of_its_members_only():
    organisations = (organisation(UnitKind.COOPERATIVE_BRANCH, UnitForm.BRANCH, False, 1),)
    assert summary_text(CensusFigures((cell(3),), organisations, 0), "东一", D("2026-07-01")) == (
        "截至2026年7月1日，东一共有党员3名，其中正式党员3名。"
    )
    assert (
        summary_text(CensusFigures((), organisations, 0), "东一", D("2026-07-01"))
        == "截至2026年7月1日，东一共有党员0名。"
    )


#: Born, the day that is asked, and the band of that day.
BIRTHDAYS = [
    ("1996-07-01", "2026-06-30", 0), ("1996-07-01", "2026-07-01", 0), ("1995-07-02", "2026-07-01", 0),
    ("1995-07-01", "2026-07-01", 31), ("1995-07", "2026-07-01", 31), ("1995-07", "2026-06-30", 0),
    ("1965-07-01", "2026-07-01", 61), ("1965-07-02", "2026-07-01", 56), ("1928-02-29", "2026-02-28", 61),
    ("1964-02-29", "2025-02-28", 56), ("1964-02-29", "2025-03-01", 61), ("", "2026-07-01", UNKNOWN),
]  # fmt: skip


@pytest.mark.both_engines
def test_a_band_is_entered_on_the_birthday(context):
    for birth, on, age in BIRTHDAYS:
        enrol("何满岁", birth=birth, joined="1990-01-01" if birth[:4] < "1970" else "2020-01-01", confirmed="")
        with_him = figures("西一", D(on))
        db.session.rollback()
        without_him, keys = figures("西一", D(on)), (UNKNOWN, 0, *AGES)
        differences = {key: with_him.people(age=key) - without_him.people(age=key) for key in keys}
        assert differences == {key: int(key == age) for key in keys}, (birth, on)


#: Joined, confirmed, the day that is asked, whether the member is full then, and the band of the years in the party.
CONFIRMED = [
    ("2025-06-15", "2026-06-15", "2026-06-14", False, UNKNOWN), ("2025-06-15", "2026-06-15", "2026-06-15", True, 0),
    ("2025-06", "2026-06", "2026-06-01", True, 0), ("2025-06", "2026-06", "2026-05-31", False, UNKNOWN),
    ("2015-06-15", "2016-06-15", "2026-06-14", True, 0), ("2015-06-15", "2016-06-15", "2026-06-15", True, 10),
    ("1971-06-15", "", "2021-06-14", True, 40), ("1971-06-15", "", "2021-06-15", True, 50),
    ("1971-06", "", "2021-06-01", True, 50),
]  # fmt: skip


@pytest.mark.both_engines
def test_a_probationer_is_full_from_the_day_of_confirmation_and_party_age_counts_from_then(context):
    for joined_on, confirmed_on, on, is_full, years in CONFIRMED:
        since = "2025-06-30" if joined_on[:4] == "2025" else "2021-01-01"
        enrol("何转正", birth="1950-01-01", joined=joined_on, confirmed=confirmed_on, since=since)
        values = {"standing": "full" if is_full else "probationary", "party_age": years}
        with_her = count("西一", D(on), **values)
        db.session.rollback()
        assert with_her - count("西一", D(on), **values) == (D(on) >= D(since)), (joined_on, on)


@pytest.mark.parametrize("kind", [K.DIED, K.LEFT_PARTY, K.SUSPENDED])
def test_whoever_died_left_or_is_suspended_is_not_counted_from_that_very_day(context, kind):
    member, former_count = enrol("何终年"), count("西一", D("2026-05-01")) - 1
    enter(member, kind, "2026-05-02", until="2026-06-30" if kind is K.SUSPENDED else None)
    assert count("西一", D("2026-05-01")) == former_count + 1
    assert count("西一", D("2026-05-02")) == former_count
    assert count("西一", D("2026-07-01")) == former_count + (kind is K.SUSPENDED)


@pytest.mark.both_engines
def test_a_withdrawn_death_counts_for_nothing(context, person):
    from xiqiao.members.fact_changes import withdraw_fact

    member, former_count = enrol("何误登"), count("西一", D("2026-06-01"))
    died = enter(member, K.DIED, "2026-05-02")
    withdraw_fact(member, died, "登记错了", by=person("lin"), at=now())
    assert count("西一", D("2026-06-01")) == former_count


@pytest.mark.both_engines
def test_a_transfer_moves_the_figure_on_its_day(context):
    member = enrol("何转接")
    former_count, new_count = count("樵西村", D("2026-05-31")), count("樵东村", D("2026-05-31"))
    transfer_member(member, unit("东二"), since=D("2026-06-01"), basis="介绍信", by=None, at=now())
    assert (count("樵西村", D("2026-05-31")), count("樵东村", D("2026-05-31"))) == (former_count, new_count)
    assert (count("樵西村", D("2026-06-01")), count("樵东村", D("2026-06-01"))) == (former_count - 1, new_count + 1)
    assert count("西樵镇", D("2026-05-31")) == count("西樵镇", D("2026-06-01"))


@pytest.mark.both_engines
def test_a_branch_that_moved_to_another_village_is_counted_where_it_was(context, person):
    branch, count_then = unit("东二"), count("东二", D("2026-05-31"))
    move_unit(branch, unit("樵西村"), since=D("2026-06-01"), basis="批复", by=person("lin"))
    db.session.flush()
    east, west = (count("樵东村", D(on)) for on in ("2026-05-31", "2026-06-01"))
    assert east - west == count_then > 0
    assert figures("樵东村", D("2026-05-31")).units(UnitForm.BRANCH) == 2
    assert figures("樵东村", D("2026-06-01")).units(UnitForm.BRANCH) == 1


def test_away_and_hosted_follow_their_days(context):
    member = enrol("何外出")
    enter(member, K.AWAY, "2026-03-01", until="2026-03-31")
    away = [count("西一", D(on), flow="away") for on in ("2026-02-28", "2026-03-01", "2026-03-31", "2026-04-01")]
    assert away == [0, 1, 1, 0]
    enrol_member(
        "何流入", Sex.MALE, unit("西一"), K.HOSTED, birth=None, since=D("2026-05-01"), basis="活动证", by=None, at=now()
    )
    assert [figures("西一", D(on)).hosted for on in ("2026-04-30", "2026-05-01")] == [0, 1]


def test_a_guest_of_the_next_branch_is_a_member_of_the_village_not_its_guest(context):
    enter(enrol("何邻居", short="东二"), K.HOSTED, "2026-05-01", place=unit("东一"))
    on = D("2026-06-01")
    assert figures("东一", on).hosted == 2  # and 周外来
    assert figures("樵东村", on).hosted == 1


def test_a_functional_branch_has_no_members_and_is_counted_apart(context):
    on = today()
    assert count("樵园花园", on) == 0
    town = figures("西樵镇", on)
    assert town.functional == 1
    assert UnitKind.RESIDENTIAL_BRANCH not in town.kinds
    assert (
        town.units()
        == sum(town.units(kind=kind) for kind in town.kinds)
        == sum(town.units(form) for form in town.forms)
    )


@pytest.mark.both_engines
def test_groups_and_offices_are_no_organisations_and_a_group_has_its_own_people(context):
    on = today()
    forms = db.session.scalars(
        states_on(on).with_only_columns(UnitState.form).where(UnitState.is_functional.is_(False))
    )
    expected = sum(form not in (UnitForm.GROUP, UnitForm.OFFICE) for form in forms)
    assert figures("西樵镇", on).units() == expected
    assert count("第二小组", on) == sum(line.belongs for line in roll(unit("第二小组"), on)) > 0
