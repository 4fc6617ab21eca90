"""申报 from a workbook: applications come in, wait for the village, and are rolled back."""

import re
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from tests.appraisal.applications import applying, whole
from tests.appraisal.rounds.helpers import LINES, office, opened, place_of, refused, rubric_made, scale, scoring
from tests.imports.books import book
from tests.imports.staged import reasons, staged_rows, taken_in
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import one
from tests.support.database import count_of
from xiqiao.appraisal.models import Station, StationState, StationStep
from xiqiao.appraisal.stations.actions import move_station
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action, importers

HEAD = ["站点名称", "所属单位", "自评总分", "评定"]


@pytest.fixture
def take_in(context):
    def make(*rows):
        place_of("东一"), place_of("西一")
        return taken_in(book([HEAD, *rows], sheet="申报"), "申报.xlsx", "stations")

    return make


def exported():
    return [(row["name"], row["self_total"]) for row in importers()["stations"].current_records(today(), None)]


def test_station_import_flags_a_row_whose_round_or_place_is_ambiguous(take_in):
    scoring("东二")
    for title in ("甲", "乙"):
        opened(title=title)
    place_of("西一")
    place_of("东二").name = "西一服务站"
    rows = [["东一服务站", "", "", title] for title in ("", "2026年星级评定", "乙")]
    batch = take_in(*rows, ["西一服务站"])
    assert re.search("不止一轮.*没有评.*“2026年星级评定”.*有 2 处阵地", reasons(batch))
    assert (staged_rows(batch)[2].changed, exported()) == ({"评定": ["", "乙"]}, [])


class TestImporting:
    def test_imported_applications_await_village_review_and_can_be_rolled_back(self, take_in):
        applying("东二")
        batch = take_in(["东一服务站", "东一", "92.5 分"], ["东二服务站", "东二", ""], ["东一服务站"], ["西一服务站"])
        assert actions(batch) == [Action.NEW, Action.CONFLICT, Action.CONFLICT, Action.NEW]
        confirmed(batch)
        station = one(Station, name="东一服务站")
        assert (station.state, station.self_total) == (StationState.APPLIED, Decimal("92.5"))
        assert actions(take_in(["东一服务站", "", "92.5"])) == [Action.SAME]
        assert exported() == [("东一服务站", "92.5"), ("西一服务站", None)]
        rolled_back(batch)
        kept = one(Station)
        assert (kept.name, kept.state) == ("东二服务站", StationState.DRAFT)
        assert count_of(StationStep) == 0

    @pytest.mark.parametrize(
        ("state", "total", "action", "said"),
        [
            (StationState.APPLIED, "", Action.SAME, "待村审核"),
            (StationState.APPLIED, "92.5", Action.CONFLICT, "名单写 92.5"),
            (StationState.DRAFT, "", Action.CONFLICT, "申报草稿"),
            (StationState.REJECTED, "", Action.CONFLICT, "不予参评"),
        ],
    )
    def test_import_reports_the_state_of_a_station_already_in_the_round(self, take_in, state, total, action, said):
        _, (station,) = applying("东一")
        station.state = state
        db.session.commit()
        (line,) = staged_rows(take_in(["东一服务站", "东一", total]))
        assert line.action is action
        assert said in str(line.changed)

    def test_import_cannot_be_rolled_back_after_an_application_was_reviewed(self, take_in):
        applying("东二")
        batch = confirmed(take_in(["东一服务站", "东一", "100"]))
        move_station(whole(2), StationState.REVIEWED, **office("liang"))
        db.session.commit()
        with refused("1 处"):
            rolled_back(batch)

    def test_import_skips_rows_with_no_matching_place_or_an_invalid_total(self, take_in):
        applying()
        place = place_of("东二")
        place.name, place.closed_on, place.closing_reason = "旧址", date(2020, 1, 1), "撤并"
        batch = take_in(["没有的站"], ["旧址"], ["东一服务站", "东二"], ["听音湖广场", "西樵镇"])
        assert re.search("(没有这个站点.*){3}没有评其他场所的一轮", reasons(batch))
        batch = take_in(*(["东一服务站", "东一", total] for total in ("101", "很好", "1e2", "-1")))
        assert actions(batch) == [Action.CONFLICT, *[Action.ERROR] * 3]
        assert "自评总分最多 100 分" in reasons(batch)

    def test_total_may_reach_the_full_points_of_its_round(self, take_in):
        opened(rubric=rubric_made(replace(LINES[0], scale=scale(30, per=0.5)), *LINES[1:]))
        batch = take_in(["东一服务站", "东一", "110"], ["西一服务站", "西一", "110.5"])
        assert actions(batch) == [Action.NEW, Action.CONFLICT]
        assert "自评总分最多 110 分" in reasons(batch)
