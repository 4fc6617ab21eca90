"""An estimated 转正 follows a corrected 入党, by import and by hand. Any other stays, with a warning."""

import pytest

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.support.cast import member, one
from xiqiao.members.importing.matches import A_YEAR_LATER
from xiqiao.members.models import Fact

NAME = "霍兆棠"
WARNING = "转正比入党晚了两年以上"


def roster(joined, confirmed="_"):
    return book(f"姓名 性别 出生年月 所在支部 入党时间 转正时间|{NAME} 男 1936-03 东一 {joined} {confirmed}")


@pytest.fixture
def estimated(lin):
    def bring(joined="1986-05-12"):
        path = uploaded(lin, roster(joined))
        answered_page(lin, path, unit_0=A_YEAR_LATER)
        confirmed_page(lin, path)

    return bring


@pytest.fixture
def correct(lin, in_db):
    def send(kind, since):
        fact_id, member_id = in_db(
            lambda: (one(Fact, member_id=member(NAME).id, kind=kind, superseded_at=None).id, member(NAME).id)
        )
        page = f"/members/{member_id}/facts/{fact_id}/correct"
        return lin.open(lin.fill_in(page, since=since, reason="按档案").location)

    return send


def confirmation():
    confirmed = member(NAME).confirmed
    return confirmed.iso if confirmed else member(NAME).standing.label


@pytest.mark.parametrize(
    ("wrong", "right", "before", "after"),
    [
        ("1986-05-12", "1968-05-12", "1987-05", "1969-05"),
        ("1986-05-12", "2026-05-12", "1987-05", "预备党员"),
        ("1986", "1968", "1987-01", "1969-01"),
        ("1986", "1996-07", "1987-01", "1997-07"),
    ],
)
def test_estimated_confirmation_date_is_updated_by_a_roster_import_and_restored_by_its_undo(
    lin, in_db, estimated, wrong, right, before, after
):
    estimated(wrong)
    path = uploaded(lin, roster(right))
    assert f"系统里是 {before}" in lin.open(path)
    confirmed_page(lin, path)
    assert in_db(confirmation) == after
    assert "系统里都有了" in lin.open(uploaded(lin, roster(right)))
    lin.fill_in(f"{path}/roll-back")
    assert in_db(confirmation) == before


def test_estimated_confirmation_date_is_recomputed_when_the_joining_date_is_corrected(in_db, estimated, correct):
    estimated()
    for joined, expected in (
        ("1968-05-12", "1969-05"),
        ("1976-05-12", "1976-05-12"),
        ("1996-06", "1997-06"),
        ("2026-05-12", "预备党员"),
    ):
        assert "请核对" not in correct("joined", joined).words, joined
        assert in_db(confirmation) == expected


def test_转正_estimated_from_a_year_is_updated_when_the_day_of_入党_is_entered(lin, in_db, estimated):
    estimated("1986")
    lin.fill_in(f"/members/{in_db(lambda: member(NAME).id)}/facts/new/joined", since="1986-9-3", basis="档案")
    assert in_db(confirmation) == "1987-09"


def test_typed_confirmation_date_is_kept_with_a_warning_when_the_joining_date_changes(in_db, estimated, correct):
    estimated()
    assert WARNING not in correct("confirmed", "1988-05")
    assert WARNING in correct("joined", "1986-04-30")
    assert in_db(confirmation) == "1988-05"


def test_imported_confirmation_date_is_kept_with_a_warning_when_the_joining_date_changes(lin, in_db):
    confirmed_page(lin, uploaded(lin, roster("1986-05-12", "1987-05")))
    path = uploaded(lin, roster("1968-05-12"))
    assert WARNING in lin.open(path)
    confirmed_page(lin, path)
    assert in_db(confirmation) == "1987-05"
