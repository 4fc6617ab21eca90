"""申报 on pages: the branch fills in and hands in, village and town review."""

import io
from dataclasses import replace

import pytest
from sqlalchemy import select

from tests.appraisal.applications import applying
from tests.appraisal.rounds.helpers import (
    LINES,
    all_submitted,
    dismissed,
    loaded,
    loaded_station,
    place_of,
    rubric_made,
    scoring,
    submitted,
)
from tests.support.database import count_of
from xiqiao.appraisal.models import SelfMark, Station, StationState, StationStep
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.stations.versions import application_versions
from xiqiao.core.db import db

ROUND = "/rounds/1"
ENTER = "/rounds/1/stations/new"
MOVE_MANY = "/rounds/1/stations/moves"
STATION = "/stations/1"
MOVE = "/stations/1/moves"
MARKS = "/stations/1/self-marks"


class TestADraft:
    @pytest.fixture
    def feng(self, in_db, visitor):
        """The secretary of 东一, whose application is a draft. The id of each indicator is its number."""
        in_db(lambda: applying("东一"))
        return visitor("feng")

    def test_application_draft_can_be_filled_in_submitted_and_withdrawn(self, feng):
        assert "5 项都没填" in feng.open(STATION)
        assert feng.fill_in(MARKS, points_1="１８.５ 分", note_2="有坡道").location == STATION
        assert "还有 4 项没填，已填的合计 18.5 分" in feng.open(STATION)
        assert 'value="有坡道"' in feng.open(MARKS)
        for act, state in (("apply", "待村审核"), ("withdraw", "已撤回"), ("again", "申报草稿")):
            feng.fill_in(STATION, MOVE, act=act)
            page = feng.open(STATION)
            assert f"东一服务站：{state}。" in page
            assert ("填写自评" in page) == (act == "again")

    def test_no_self_score_is_saved_if_one_is_invalid(self, feng, in_db):
        for wrong in ("21", "-1", "1.234"):
            assert f'value="{wrong}"' in feng.fill_in(MARKS, status=422, points_1=wrong, points_2="12")
        assert in_db(lambda: count_of(SelfMark)) == 0

    def test_application_draft_is_not_overwritten_from_a_stale_page(self, feng):
        for path, field in ((MARKS, "points_1"), (f"{STATION}/note", "note")):
            page = feng.open(path)
            feng.submit(page, path, status=303, **{field: "18"})
            feng.submit(page, path, status=409, **{field: "17"})

    def test_application_note_and_files_are_visible_only_to_its_village(self, feng, visitor):
        feng.fill_in(f"{STATION}/note", note="今年新建")
        feng.fill_in(STATION, f"{STATION}/files", file=(io.BytesIO(b"%PDF-1.4 nothing"), "制度.pdf"))
        liang = visitor("liang")
        page = liang.open(STATION)
        assert "今年新建" in page
        (link,) = [a["href"] for a in page.document.all("a") if "/files/" in a.get("href", "")]
        assert liang.open(link).response.headers["Content-Disposition"].startswith("attachment")
        visitor("jie").open(link, status=404)
        feng.fill_in(STATION, f"{link}/removal")
        liang.open(link, status=404)


class TestEntering:
    @pytest.fixture
    def places(self, in_db):
        """The ids of two places that are not entered yet; 东一's is."""
        with in_db:
            applying("东一")
            return [str(place_of(unit).id) for unit in ("东二", "西一")]

    def test_village_can_create_applications_only_for_its_own_places(self, visitor, places):
        wen = visitor("wen")
        page = wen.open(ENTER)
        assert [words for words in ("东一服务站", "东二服务站", "西一服务站", "直接参评") if words in page] == [
            "东二服务站"
        ]
        wen.submit(page, ENTER, places=places[1], status=422)
        assert wen.submit(page, ENTER, places=places[0]).location == "/stations/2"
        assert "申报草稿" in wen.open("/stations/2")

    def test_office_can_admit_places_directly_or_as_applicants(self, lin, in_db, places):
        assert "请勾选站点" in lin.fill_in(ENTER, status=422)
        boxes = [box for box in lin.open(f"{ENTER}?all=y").document.all("input") if box.get("name") == "places"]
        assert {"checked" in box for box in boxes} == {True}
        assert lin.fill_in(ENTER, places=places[0]).location == ROUND
        lin.fill_in(ENTER, places=places[1], is_admitted=None)
        qualified = select(Station.name).where(Station.state == StationState.QUALIFIED)
        assert in_db(lambda: db.session.scalars(qualified).all()) == ["东二服务站"]


def versions(in_db):
    """Return the `seen` of the list 逐个审核."""
    return in_db(lambda: application_versions(map(loaded_station, (1, 2))))


class TestReviewing:
    def test_village_and_town_can_approve_applications_in_bulk(self, lin, visitor, in_db):
        in_db(lambda: applying("东一", "东二", state=StationState.APPLIED))
        liang = visitor("liang")
        for login in ("feng", "jie", "gu"):
            assert visitor(login).post(MOVE_MANY, act="pass", chosen="1").status in (403, 422), login
        assert all("有变动" in liang.post(MOVE_MANY, act="pass", everything=count) for count in "01")
        assert "没有勾选" in liang.post(MOVE_MANY, act="pass")
        assert "请写明理由" in liang.fill_in(ROUND, MOVE_MANY, status=422, act="return")
        assert liang.fill_in(ROUND, MOVE_MANY, chosen="1", everything=None, opinion="齐全").location == ROUND
        lin.fill_in(
            ROUND, MOVE_MANY, act="pass", chosen=["1", "2"], everything=None, seen=versions(in_db), opinion="同意"
        )
        steps = select(StationStep.station_id, StationStep.state, StationStep.opinion, StationStep.by_name)
        assert in_db(lambda: db.session.execute(steps.order_by(StationStep.id)).all())[2:] == [
            (1, StationState.REVIEWED, "齐全", "梁彩霞"),
            (1, StationState.QUALIFIED, "同意", "林素芬"),
            (2, StationState.REVIEWED, "同意", "林素芬"),
            (2, StationState.QUALIFIED, "同意", "林素芬"),
        ]

    def test_office_is_not_prompted_to_review_applications_that_await_village_review(self, lin, visitor, in_db):
        in_db(lambda: applying("东二", "东一", state=StationState.APPLIED))
        liang = visitor("liang")
        assert "待您审核" not in lin.open(ROUND)
        assert "通过，报镇初审" in lin.open(STATION), "it may, one by one"
        liang.fill_in(ROUND, MOVE_MANY, chosen="2", everything=None)
        assert "1 个站点的申报待您审核" in lin.open(ROUND)
        liang.post(MOVE_MANY, act="pass", chosen="2", status=403)
        lin.fill_in(ROUND, MOVE_MANY, act="pass", everything="1")
        liang.fill_in(ROUND, MOVE_MANY, act="return", chosen=["1", "2"], everything=None, opinion="缺面积")
        assert "东一 参评 东二服务站 东二 退回补正" in lin.open(ROUND).words

    def test_only_the_town_can_reject_an_application_and_must_give_a_reason(self, lin, visitor, in_db):
        in_db(lambda: applying("东一", state=StationState.REVIEWED))
        for act in ("qualify", "reject", "return"):
            visitor("liang").post(MOVE, act=act, opinion="x", status=403)
        lin.fill_in(STATION, MOVE, act="reject", status=422)
        lin.fill_in(STATION, MOVE, act="reject", vetoes="班子成员受党纪处分")
        assert "不予参评：班子成员受党纪处分" in visitor("feng").open(STATION)
        lin.fill_in(STATION, MOVE, act="recall", vetoes="班子成员受党纪处分", status=422)  # no opinion

    def test_only_the_town_can_revoke_its_decision_on_an_application(self, lin, visitor, in_db):
        in_db(lambda: applying("东一", state=StationState.QUALIFIED))
        assert 'name="chosen"' not in lin.open(ROUND)
        assert "刚刚有人办理过" in lin.post(MOVE, act="review", status=409), "from an old page"
        liang = visitor("liang")
        assert ["撤销决定" in reader.open(STATION) for reader in (lin, liang)] == [True, False]
        liang.post(MOVE, act="recall", opinion="x", status=403)
        lin.fill_in(STATION, MOVE, act="recall", opinion="勾错站点")
        assert "勾错站点" in visitor("feng").open(STATION)

    def test_station_sees_indicators_that_the_office_declared_inapplicable(self, lin, visitor, in_db):
        in_db(lambda: applying("东一"))
        path = f"{STATION}/inapplicable"
        assert "1 站点标识" not in lin.fill_in(path, status=422)
        lin.fill_in(path, indicator_id="2", reason="没有台阶")
        assert "没有台阶" in visitor("feng").open(STATION)
        assert "没有（别的）可不适用" in lin.open(path)


def test_station_withdrawn_during_scoring_is_ignored_until_it_is_reinstated(lin, visitor, in_db):
    with in_db:
        round_, (first, second) = scoring("东一", "东二")
        submitted(round_, first, "judge-a")
        all_submitted(round_, [second])
    judge = visitor("judge-b")
    lin.fill_in(STATION, MOVE, act="leave", status=422)
    lin.fill_in(STATION, MOVE, act="leave", opinion="站点关停")
    assert "东一服务站" not in judge.open("/sheets/day")
    assert "没有参评" in judge.open("/sheets/1")
    judge.open(STATION, status=404)
    assert in_db(lambda: blockers(loaded(1))) == []
    assert in_db(lambda: [station.name for station in case_of(loaded(1)).stations]) == ["东二服务站"]
    lin.fill_in(STATION, MOVE, act="return_to", opinion="照常开放")
    assert "4 张评分表未提交" in lin.open(ROUND), "the sheet that was handed in counts again"
    judge.open(STATION)
    in_db(lambda: dismissed(loaded(1), "judge-b"))
    judge.open(STATION, status=404)


@pytest.mark.parametrize("optional_count", [1, 2])
def test_inapplicable_form_preselects_no_indicator(lin, in_db, optional_count):
    lines = [replace(line, is_optional=index < optional_count) for index, line in enumerate(LINES)]
    in_db(lambda: scoring("东一", rubric=rubric_made(*lines, name="有可不适用项")))
    assert "请选择" in lin.fill_in(f"{STATION}/inapplicable", reason="没有台阶", status=422)
