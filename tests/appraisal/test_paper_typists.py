"""Who typed a judge's paper sheet neither takes that judge's sheets out or back in, nor becomes a judge beside them."""

import pytest

from tests.appraisal.papers import another_clerk, copied
from tests.appraisal.rounds import account, judge_of, loaded, office, refused, scoring
from tests.calendar.conftest import unit_named
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.roles import Role
from xiqiao.appraisal.rounds.models import RecusalKind, RecusalState
from xiqiao.appraisal.rounds.panel import appoint_judge, dismiss_judge, reinstate_judge
from xiqiao.appraisal.rounds.recusals import note_absence, settle_recusal, take_back_absence
from xiqiao.appraisal.sheets.paper_sheets import sheets_under_way
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.core.clock import now, today

A, B = "judge-a", "judge-b"


@pytest.fixture
def round_and_stations(context):
    """The sheet of judge-b for the first station was typed by lin and zhou, and not by a third clerk."""
    round_, stations = scoring()
    another_clerk("clerk-c")
    for clerk in ("lin", "zhou"):
        copied(round_, stations[0], B, clerk, {"3": "5"})
    return round_, stations


@pytest.fixture
def round_(round_and_stations):
    return round_and_stations[0]


@pytest.fixture
def stations(round_and_stations):
    return round_and_stations[1]


def recuse(judge, station, state):
    return settle_recusal(judge, station, RecusalKind.OTHER, "有关系", state=state, **office())


def test_each_action_about_that_judge_is_for_another_person(round_, stations):
    judge, (first, second, _) = judge_of(round_, B), stations
    sheet = effective_sheet(first, judge)
    for action in (
        lambda: reopen_sheet(sheet, "看不清", **office()),
        lambda: note_absence(judge, second, "没有到", **office()),
        lambda: recuse(judge, first, RecusalState.UPHELD),
        lambda: recuse(judge, first, RecusalState.DISMISSED),
        lambda: dismiss_judge(judge, "调离", **office("zhou")),
    ):
        with refused("您录入过评委b的纸质评分表，这件事要由另一个人办理"):
            action()
    note_absence(judge, second, "没有到", **office(A))
    with refused("另一个人"):
        take_back_absence(judge, second, by=account("lin"))
    again = reopen_sheet(sheet, "看不清", **office(A))
    assert sheets_under_way(round_) == [], "its copies belong to the former sheet"
    with refused("另一个人"):
        withdraw_reopening(again, "评委住院", **office())
    dismiss_judge(judge, "调离", **office(A))
    with refused("另一个人"):
        reinstate_judge(judge, "点错了人", **office())


def test_who_typed_in_the_round_becomes_no_judge_of_it(round_):
    town = unit_named("西樵镇")
    for login in ("zhou", "wen"):
        give_grant(account(login), Role.JUDGE, town, since=today(), until=None, reason="评审", by=None, at=now())
    common = {"background": "群众代表", "is_chair": False, "reason": "加人", **office()}
    with refused("录入过这一轮的纸质评分表") as refusal:
        appoint_judge(loaded(round_.id), account("zhou"), **common)
    assert refusal.value.field == "accounts"
    appoint_judge(loaded(round_.id), account("wen"), **common)
