"""申报 from a workbook: applications come in, wait for the village, and are rolled back."""

import re
from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from tests.appraisal.applications import applying, whole
from tests.appraisal.rounds import moved_to, office, place_of, planned, refused, scoring
from tests.batches import actions
from tests.cast import one
from tests.imports.books import book
from tests.imports.staged import reasons, staged_rows, taken_in
from xiqiao.appraisal.models import Station, StationState, StationStep
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.stations import move_station
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.batches import confirm
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.roll_backs import roll_back

HEAD = ["站点名称", "所属单位", "自评总分", "评定"]


@pytest.fixture
def take_in(context):
    def make(*rows):
        place_of("东一"), place_of("西一")
        return taken_in(book([HEAD, *rows], sheet="申报"), "申报.xlsx", "stations")

    return make


def exported():
    return [(row["name"], row["self_total"]) for row in importers()["stations"].current_records(today(), None)]


def test_round_and_place_are_named_where_there_are_several(take_in):
    scoring("东二")
    for title in ("甲", "乙"):
        moved_to(planned(title=title), Stage.APPLYING)
    place_of("西一")
    place_of("东二").name = "西一服务站"
    rows = [["东一服务站", "", "", title] for title in ("", "2026年星级评定", "乙")]
    batch = take_in(*rows, ["西一服务站"])
    assert re.search("不止一轮.*没有评.*“2026年星级评定”.*有 2 处阵地", reasons(batch))
    assert (staged_rows(batch)[2].changed, exported()) == ({"评定": ["", "乙"]}, [])


class TestImporting:
    def test_applications_come_in_wait_for_the_village_and_are_rolled_back(self, take_in):
        applying("东二")
        batch = take_in(["东一服务站", "东一", "92.5 分"], ["东二服务站", "东二", ""], ["东一服务站"], ["西一服务站"])
        assert actions(batch) == [Action.NEW, Action.CONFLICT, Action.CONFLICT, Action.NEW]
        confirm(batch, **office())
        db.session.commit()
        station = one(Station, name="东一服务站")
        assert (station.state, station.self_total) == (StationState.APPLIED, Decimal("92.5"))
        assert actions(take_in(["东一服务站", "", "92.5"])) == [Action.SAME]
        assert exported() == [("东一服务站", "92.5"), ("西一服务站", None)]
        roll_back(batch, **office())
        db.session.commit()
        kept = db.session.scalars(select(Station)).one()
        assert (kept.name, kept.state) == ("东二服务站", StationState.DRAFT)
        assert db.session.scalars(select(StationStep)).all() == []

    @pytest.mark.parametrize(
        ("state", "total", "action", "said"),
        [
            (StationState.APPLIED, "", Action.SAME, "待村审核"),
            (StationState.APPLIED, "92.5", Action.CONFLICT, "名单写 92.5"),
            (StationState.DRAFT, "", Action.CONFLICT, "申报草稿"),
            (StationState.REJECTED, "", Action.CONFLICT, "不予参评"),
            (StationState.WITHDRAWN, "", Action.CONFLICT, "已撤回"),
        ],
    )
    def test_what_is_in_the_round_already_is_said_with_its_state(self, take_in, state, total, action, said):
        _, (station,) = applying("东一")
        station.state = state
        db.session.commit()
        (line,) = staged_rows(take_in(["东一服务站", "东一", total]))
        assert line.action is action
        assert said in str(line.changed)

    def test_a_place_that_has_closed_does_not_apply(self, take_in):
        applying("东二")
        place = place_of("东一")
        place.name, place.closed_on, place.closing_reason = "旧址", date(2020, 1, 1), "撤并"
        db.session.commit()
        assert "没有这个站点" in reasons(take_in(["旧址"]))

    def test_what_was_reviewed_since_is_not_rolled_back(self, take_in):
        applying("东二")
        batch = take_in(["东一服务站", "东一", "100"])
        confirm(batch, **office())
        move_station(whole(one(Station, name="东一服务站").id), StationState.REVIEWED, **office("liang"))
        db.session.commit()
        with refused("1 处"):
            roll_back(batch, **office())

    @pytest.mark.parametrize(
        ("row", "sentence"),
        [
            (["没有的站", "东一", ""], "没有这个站点"),
            (["听音湖广场", "西樵镇", ""], "没有评其他场所的一轮"),
            (["东一服务站", "东二", ""], "没有这个站点"),
        ],
    )
    def test_what_does_not_fit_is_said_by_the_row(self, take_in, row, sentence):
        applying()
        batch = take_in(row)
        (line,) = staged_rows(batch)
        assert line.action is Action.CONFLICT
        assert sentence in line.changed["原因"][1]

    @pytest.mark.parametrize("total", ["101", "很好", "1e2", "-1"])
    def test_a_self_total_that_is_none_is_left_out(self, take_in, total):
        applying()
        (line,) = staged_rows(take_in(["东一服务站", "东一", total]))
        assert line.action is Action.ERROR
