"""Days of decision of the facts that a roster adds or corrects."""

from datetime import date

import pytest

from xiqiao.members.facts import FactKind
from xiqiao.members.importing.rows import corrections
from xiqiao.members.models import Fact

TODAY, APPROVED = date(2026, 12, 20), date(2026, 7, 9)


@pytest.mark.parametrize(
    ("old_date", "confirmed", "approved"),
    [
        (date(2026, 7, 1), "2026-07-02", APPROVED),  # a slip of the pen: the decision stays on its day
        (None, "2026-12-08", TODAY),  # 转正 of this month: meetings before knew nothing of it
        (None, "1998-07-01", None),  # an old date that was missing
    ],
)
def test_import_keeps_the_approval_date_when_it_corrects_a_confirmation_date(old_date, confirmed, approved):
    old_fact = Fact(kind=FactKind.CONFIRMED, since=old_date, consent_on=APPROVED, until=None, superseded_at=None)
    old_fact.approval_on = APPROVED
    (new_fact,), _ = corrections([old_fact] if old_date else [], {"new": {"confirmed": confirmed}}, TODAY)
    assert (new_fact.since, new_fact.consent_on) == (date.fromisoformat(confirmed), approved)
    assert new_fact.approval_on == (APPROVED if old_date else None)


def test_roster_replaces_a_group_membership_that_began_on_or_after_the_roster_date():
    stay = Fact(kind=FactKind.GROUP, since=APPROVED, unit_id=8, is_rough=True)
    (new,), superseded = corrections([stay], {"new": {"group": 9}, "since": "2026-01-01"}, TODAY)
    assert (new.unit_id, new.since, superseded) == (9, APPROVED, [stay])
    home = Fact(kind=FactKind.AFFILIATION, since=TODAY)
    past = [Fact(kind=FactKind.GROUP, **{column: TODAY}) for column in ("until", "superseded_at")]
    (former, new), superseded = corrections([*past, home, stay], {"new": {"group": 9}, "since": "2026-01-01"}, TODAY)
    assert (former.since, former.until, new.since) == (APPROVED, date(2026, 12, 19), TODAY)
    assert (former.is_rough, superseded) == (True, [stay])


def test_roster_assigns_a_group_even_if_the_affiliation_has_an_end_date():
    home = Fact(kind=FactKind.AFFILIATION, since=date(2020, 1, 1), until=date(2026, 12, 31))
    new, _ = corrections([home], {"new": {"group": 9}, "since": "2026-01-01"}, date(2026, 6, 1))
    assert [(fact.unit_id, fact.since) for fact in new] == [(9, date(2026, 1, 1))]
