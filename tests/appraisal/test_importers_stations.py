"""申报 from a workbook: applications come in, wait for the village, and are rolled back."""

from decimal import Decimal

import pytest
from sqlalchemy import select

from tests.appraisal.applications import applying, whole
from tests.appraisal.rounds import office, place_of, refused
from tests.batches import actions
from tests.imports.books import book
from tests.imports.staged import staged_rows, taken_in
from xiqiao.appraisal.models import Station, StationState, StationStep
from xiqiao.appraisal.stations import move_station
from xiqiao.core.db import db
from xiqiao.imports.batches import confirm, roll_back
from xiqiao.imports.importers import Action

HEAD = ["站点名称", "所属单位", "自评总分"]


@pytest.fixture
def take_in(context):
    def make(*rows):
        return taken_in(book([HEAD, *rows], sheet="申报"), "申报.xlsx", "stations")

    return make


class TestImporting:
    def test_applications_come_in_wait_for_the_village_and_are_rolled_back(self, take_in):
        applying("东二")
        place_of("东一")
        db.session.commit()
        batch = take_in(["东一服务站", "东一", "92.5分"], ["东二服务站", "东二", ""], ["东一服务站"])
        assert actions(batch) == [Action.NEW, Action.CONFLICT, Action.CONFLICT]
        confirm(batch, **office())
        db.session.commit()
        station = db.session.scalars(select(Station).where(Station.name == "东一服务站")).one()
        assert (station.state, station.self_total) == (StationState.APPLIED, Decimal("92.5"))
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

    def test_what_was_reviewed_since_is_not_rolled_back(self, take_in):
        applying("东二")
        place_of("东一")
        db.session.commit()
        batch = take_in(["东一服务站", "东一", "90"])
        confirm(batch, **office())
        station = db.session.scalars(select(Station).where(Station.name == "东一服务站")).one()
        move_station(whole(station.id), StationState.REVIEWED, **office("liang"))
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
        place_of("东一")
        db.session.commit()
        batch = take_in(row)
        (line,) = staged_rows(batch)
        assert line.action is Action.CONFLICT
        assert sentence in line.changed["原因"][1]

    @pytest.mark.parametrize("total", ["101", "很好", "1e2", "-1"])
    def test_a_self_total_that_is_none_is_left_out(self, take_in, total):
        applying()
        place_of("东一")
        db.session.commit()
        (line,) = staged_rows(take_in(["东一服务站", "东一", total]))
        assert line.action is Action.ERROR
