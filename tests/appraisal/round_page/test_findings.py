"""Findings of a round on its page, on the 反馈单 of a station, and in the picture of all stars."""

import re
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.appraisal.results.helpers import closed, conclude, concluded, signed
from tests.appraisal.rounds.helpers import (
    JUDGES,
    LINES,
    add_past_star,
    indicator,
    moved_to,
    office,
    rubric_made,
    scale,
    scoring,
    submitted,
)
from tests.support.cast import unit
from xiqiao.appraisal.models import PastStar, Round
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_as_computed
from xiqiao.appraisal.round_page.findings import IndicatorLoss, _heading_rates, findings_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.shared_marks.actions import collect_mark
from xiqiao.appraisal.sheets.inapplicable import declare_inapplicable
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind

NEXT_YEAR = {"title": "2027年星级评定", "year": 2027}
#: Entries of all five judges by station. For a deduction at indicator 1 they write 现场看到.
ENTRIES = {"东一": {"1": "1", "3": "26"}, "东二": {"1": "2"}, "西一": {"1": "0", "3": "30"}}


def rated_with_losses(**more):
    """Decide a round with `ENTRIES`. At 西一 indicator 2 does not apply, and one judge, who is dropped, deducts."""
    round_, stations = scoring(**more)
    declare_inapplicable(stations[2], indicator(round_, "2"), "站点在一楼", **office())
    for station in stations:
        for login in JUDGES:
            is_strict = station is stations[2] and login == JUDGES[0]
            submitted(round_, station, login, {"1": "5"} if is_strict else ENTRIES[station.unit.short_name])
        collect_mark(station, indicator(round_, "4"), "10,0", second_name="周小敏", **office())
    moved_to(round_, Stage.DELIBERATING)
    decide_as_computed(round_, stations, minute="纪要3号", **office())
    signed(round_)
    moved_to(round_, Stage.NOTICE)
    conclude(round_)


def test_rate_of_a_heading_rounds_a_half_up():
    line = Indicator(heading="阵地建设", weight=Decimal(20), most=Decimal(20))
    loss = IndicatorLoss(line, [Decimal("1.5")], reason="", name="站点标识")
    assert _heading_rates([loss]) == {"阵地建设": 93}


class TestTheRound:
    def test_round_page_shows_star_counts_and_the_weakest_indicators(self, in_db, visitor):
        in_db(rated_with_losses)
        words = visitor("chen").open("/rounds/1").words
        assert "✓ 3 个站点参评，全部评上星级" in words
        assert "与原星级相比" not in words
        assert (
            "党员作用 1 个站点扣分 平均扣 4 分，满分 30 站点标识 现场看到 2 个站点扣分 平均扣 1.5 分，满分 20"
            " 各方面得分率 阵地建设 97% 作用发挥 96% 群众评价 100% 组织建设 100%"
        ) in words
        assert re.search(
            r"★★★★ 四星 东一\S* 樵东村 ★★★★ 四星 东二\S* 樵东村 ★★★★★ 五星 西一\S* 樵西村 .*扣分最多", words
        )
        assert "95.00" not in words, "the scores stand on the page of results alone"

    def test_report_download_is_the_only_primary_button_on_the_round_page(self, in_db, visitor):
        in_db(rated_with_losses)
        assert re.findall(r'class="button primary"[^>]*>([^<]+)', visitor("lin").open("/rounds/1").html) == [
            "下载情况通报"
        ]

    def test_findings_group_stations_by_star_and_then_by_village(self, context):
        rated_with_losses()
        round_ = db.session.get_one(Round, 1)
        results = valid_set(round_)
        groups = findings_of(round_, results, lines_of(results)).stations_by_level
        assert [(star, [line.name[:2] for line in lines]) for (star, _), lines in groups.items()] == [
            (5, ["西一"]),
            (4, ["东一", "东二"]),
        ]

    def test_round_page_counts_stations_whose_star_rose_or_fell(self, in_db, visitor):
        with in_db:
            concluded({"东一": ["30"] * 5, "东二": ["20"] * 5})
            for name, year, star in (("东一", 2025, 3), ("西一", 2024, 5), ("西一", 2025, 3), ("西一", 2028, 1)):
                add_past_star(name, year, star)
            concluded({"东一": ["20"] * 5, "东二": ["30"] * 5, "西一": ["5"] * 5}, **NEXT_YEAR)
        lin = visitor("lin")
        assert "上升 1 个 东二服务站 持平 1 个 西一服务站 下降 1 个 东一服务站" in lin.open("/rounds/2").words
        assert "上升 1 个 东一服务站 持平 0 个 下降 0 个 首次参评 1 个 东二服务站" in lin.open("/rounds/1").words

    def test_users_outside_the_office_see_only_star_counts_and_a_link_to_their_station(self, in_db, visitor):
        in_db(rated_with_losses)
        for login in ("feng", "hebo", "judge-a"):
            page = visitor(login).open("/rounds/1")
            assert "2 个 四星" in page.words
            for secret in ("扣分", "现场看到", "得分率", "个未评上"):
                assert secret not in page.words.partition("评定办法")[0], login
            assert re.findall(r"/stations/(\d)/star", page.html) == (["1"] if login == "feng" else [])

    @pytest.mark.parametrize("make", [scoring, closed])
    def test_round_page_shows_no_findings_before_stars_are_decided(self, in_db, visitor, make):
        in_db(make)
        for login in ("lin", "feng", "judge-a"):
            page = visitor(login).open("/rounds/1")
            assert "star-counts" not in page
            assert "扣分最多" not in page
            assert ("★" in page) == (login == "lin" and make is closed)


class TestTheSheetOfAStation:
    def test_station_page_lists_the_indicators_that_lost_the_most_points_first(self, in_db, visitor):
        in_db(concluded)
        in_db(lambda: rated_with_losses(**NEXT_YEAR))
        feng = visitor("feng")
        words = feng.open("/stations/4/star").words
        assert (
            "3 党员作用 4 26 / 30 上次 29 1 站点标识 原因：现场看到 标准：每处扣 0.5 1 19 / 20 上次 20 总分"
        ) in words
        assert "“上次”是2026年星级评定的得分" in words
        assert "上次" not in feng.open("/stations/1/star").words

    def test_marks_of_the_previous_round_are_matched_by_title_if_the_rubric_differs(self, in_db, visitor):
        in_db(concluded)
        lines = [replace(line, title="志愿服务") if line.number == "3" else line for line in LINES]
        in_db(lambda: rated_with_losses(rubric=rubric_made(*lines, name="新表"), **NEXT_YEAR))
        words = visitor("feng").open("/stations/4/star").words
        assert "志愿服务 4 26 / 30 1 站点标识" in words
        assert "19 / 20 上次 20" in words
        assert "上次满分" not in words

    def test_comparison_with_the_previous_round_names_a_different_scale(self, in_db, visitor):
        in_db(concluded)
        lines = [replace(line, scale=scale(40, step=0.5)) if line.number == "3" else line for line in LINES]
        in_db(lambda: rated_with_losses(rubric=rubric_made(*lines, name="新表"), **NEXT_YEAR))
        assert "上次满分 100 分，这次满分 110 分。" in visitor("feng").open("/stations/4/star").words


def add_place(name, kind, owner, star):
    place = add_resource(Place(name=name, kind=kind, unit=unit(owner)), by=None)
    source = {"source": "往年名单", "made_at": now(), "made_by_name": "林素芬", "version": 1}
    db.session.add(PastStar(place_id=place.id, year=today().year - 1, star=star, **source))


def test_place_without_a_star_is_listed_only_for_the_office_and_its_own_unit(in_db, visitor):
    with in_db:
        concluded({"东一": ["30"] * 5, "西一": ["0"] * 5})
        add_place("樵东党群服务中心", PlaceKind.SERVICE_CENTRE, "樵东村", 3)
        add_place("樵西党群服务中心", PlaceKind.SERVICE_CENTRE, "樵西村", 2)
    words = visitor("lin").open("/stars").words
    assert "星级党群服务站 1 / 目标 100 示范党群服务中心 1 / 目标 10 党建主题园区 0 / 目标 1" in words
    assert re.search("樵东村 示范中心 .*东一 ★★★★★ 五星 .*樵西村 西一 无星级", words)
    assert "樵西服务中心 ★★ 二星" in words
    assert ["西一" in visitor(login).open("/stars").words for login in ("jie", "feng", "hebo")] == [True, False, False]


def test_query_count_of_result_pages_does_not_grow_with_the_number_of_stations(in_db, visitor, statements):
    def counts(round_id, station_id):
        paths = (f"/rounds/{round_id}", f"/rounds/{round_id}/results", f"/stations/{station_id}/star", "/stars")
        visits = [("lin", path) for path in paths] + [("liang", path) for path in paths if "results" not in path]
        found = {}
        for number, (login, path) in enumerate(visits):
            reader = visitor(login)
            reader.open(path)
            with statements() as seen:
                reader.open(path)
            found[number] = sum(statement.lstrip().startswith(("SELECT", "WITH")) for statement in seen)
        return found

    in_db(lambda: concluded({"东一": ["30"] * 5}, title="2025年星级评定", year=2025))
    in_db(lambda: concluded({"东一": ["30"] * 5}))
    few = counts(2, 2)
    names = ("东一", "东二", "西一", "樵东村", "樵西村")
    in_db(lambda: concluded({name: [str(30 - index)] * 5 for index, name in enumerate(names)}, **NEXT_YEAR))
    assert counts(3, 3) == few
