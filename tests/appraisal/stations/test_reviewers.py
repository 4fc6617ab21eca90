"""Dashboard items for applications, and the hints for their writers and reviewers."""

import pytest

from tests.appraisal.applications import applying, fill
from tests.appraisal.rounds.helpers import loaded_station, place_of
from tests.support.cast import account, unit
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.policy import reviewing_path
from xiqiao.core.clock import now, today
from xiqiao.core.roles import Role
from xiqiao.organisation.models import Unit, UnitKind

MOVES = "/rounds/1/stations/moves"


def give_role(role, unit_name):
    give_grant(account("hebo"), role, unit(unit_name), since=today(), until=None, reason="任职", by=None, at=now())


@pytest.mark.parametrize(
    ("path", "kind", "expected"),
    [
        ("/1/2/", UnitKind.VILLAGE, "/1/2/"),
        ("/1/2/3/", UnitKind.COOPERATIVE_BRANCH, "/1/2/"),
        ("/1/2/3/", UnitKind.ENTERPRISE_BRANCH, "/1/2/"),
        ("/1/2/", UnitKind.ENTERPRISE_BRANCH, ""),
        ("/1/", UnitKind.TOWN, ""),
    ],
)
def test_only_a_village_reviews_its_own_applications(path, kind, expected):
    assert reviewing_path(Unit(path=path, kind=kind)) == expected


def test_branch_secretary_cannot_pass_her_own_application(visitor, in_db):
    in_db(lambda: applying("东一", state=StationState.APPLIED))
    in_db(lambda: give_role(Role.SECRETARY, "东一"))
    secretary = visitor("hebo")
    assert "请审核东一" not in secretary.open("/")
    secretary.post("/stations/1/moves", act="review", status=403)
    assert "请审核东一" in visitor("wen").open("/")
    visitor("wen").fill_in("/stations/1", "/stations/1/moves", act="review")


@pytest.mark.both_engines
def test_office_is_asked_to_review_for_a_village_without_accounts(lin, in_db):
    with in_db:
        applying("东一", "西一", state=StationState.APPLIED)
        secretary = account("jie")
        secretary.disabled_at, secretary.disabled_reason = now(), "调离"
    dashboard = lin.open("/")
    assert "请代村（社区）审核西一服务站的申报" in dashboard
    assert 'href="/rounds/1?only=unattended"' in dashboard.html
    page = lin.open("/rounds/1?only=unattended")
    assert "<details open>" in page.html
    assert "<details open>" not in lin.open("/rounds/1").html
    assert "全部通过" not in page
    box = next(box for box in page.document.all("input") if box.get("type") == "checkbox" and box.get("value") == "2")
    lin.submit(page, MOVES, act="pass", status=303, **{box["name"]: "2"})
    assert in_db(lambda: [loaded_station(key).state for key in (1, 2)]) == [
        StationState.APPLIED,
        StationState.QUALIFIED,
    ]


def test_village_clerk_sees_the_unsent_and_returned_applications_of_her_branches(visitor, lin, in_db):
    in_db(lambda: applying("东一", "东二", "西一"))
    in_db(lambda: give_role(Role.RECORDER, "樵东村"))
    for act in ("apply", "return"):
        lin.fill_in("/stations/2", "/stations/2/moves", act=act, opinion="请补材料")
    dashboard = visitor("hebo").open("/")
    assert "申报未提交：东一服务站" in dashboard
    assert "申报退回补正：东二服务站" in dashboard
    assert "西一服务站" not in dashboard
    dashboard = visitor("liang").open("/")
    assert ("申报未提交" in dashboard, "申报退回补正" in dashboard) == (False, True), "only 东一 has a clerk of its own"


@pytest.mark.parametrize("is_briefed", [False, True])
def test_each_form_of_an_application_names_its_readers(is_briefed, visitor, in_db):
    in_db(lambda: applying("东一", briefs_judges=is_briefed))
    for path, count in (("/stations/1", 2), ("/stations/1/note", 1), ("/stations/1/self-marks", 1)):
        page = visitor("feng").open(path)
        assert page.html.count("本轮有账号的评委看得到") == count
        assert ("用评委条的评委" in page) is is_briefed


@pytest.mark.both_engines
def test_round_names_unfinished_self_scores_and_places_that_never_applied(lin, in_db):
    with in_db:
        round_, (first, second) = applying("东一", "东二")
        fill(first, round_, {"1": "19", "2": "0", "3": None})
        fill(second, round_, dict.fromkeys("12345", "10"))
        place_of("西一")
    words = lin.open("/rounds/1").words
    assert "19（3 项没填） 申报草稿" in words
    assert "50 申报草稿" in words
    assert "西一服务站" in words.partition("还没有申报，结束以后不能再报")[0]
