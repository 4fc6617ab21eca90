"""Stars of years past from a workbook: previewed, entered or corrected, withdrawn, and shown by year."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from tests.appraisal.results.helpers import concluded
from tests.appraisal.rounds.helpers import add_past_star, office, place_of, refused, scoring
from tests.imports.books import book
from tests.imports.staged import reasons, staged_rows, taken_in
from tests.support.batches import actions, confirmed, rolled_back
from xiqiao.appraisal.models import PastStar
from xiqiao.appraisal.rounds.actions import stop_round
from xiqiao.appraisal.stars.lists import past_stars_in, station_stars
from xiqiao.appraisal.stars.queries import past_stars_of
from xiqiao.appraisal.stations.import_cells import read_star
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.imports.models import StagedRow

HEAD = ["站点名称", "所属村", "评定星级", "文号"]
EAST = ["东一服务站", "东一", "四星", "西樵委〔2025〕9号"]
WEST = ["西一服务站", None, "★★★", None]


@pytest.fixture
def take_stars(context):
    def make(*rows, year=2025, above=(HEAD,), name="去年结果.xlsx"):
        place_of("东一"), place_of("西一")
        return taken_in(book([*above, *rows]), name, "star_history", date(year, 1, 1))

    return make


def stars():
    return {past.place_id: (past.year, past.star) for past in db.session.scalars(select(PastStar))}


@pytest.mark.both_engines
def test_importing_a_later_star_list_updates_stars_without_duplicating_them(take_stars):
    confirmed(take_stars(EAST, WEST))
    east, west = place_of("东一").id, place_of("西一").id
    assert stars() == {east: (2025, 4), west: (2025, 3)}
    assert [past.source for past in past_stars_of(west)] == ["导入往年星级（第 1 批）"]
    again = take_stars([*EAST[:3], None], ["西一服务站", None, "二星", "更正"], EAST)
    assert actions(again) == [Action.SAME, Action.UPDATE, Action.CONFLICT]
    assert staged_rows(again)[1].changed["2025年"] == ["三星", "二星"]
    confirmed(again)
    assert [(each.star, each.source) for each in db.session.scalars(past_stars_in(2025))] == [(4, EAST[3]), (2, "更正")]
    confirmed(take_stars([*EAST[:2], "五星", None]))
    assert [past.source for past in past_stars_of(east)] == ["导入往年星级（第 3 批）"]


def test_star_import_prefers_the_year_in_the_title_or_file_name_to_the_chosen_year(take_stars):
    def doubts(batch):
        rows = db.session.scalars(select(StagedRow).filter_by(batch_id=batch.id, action=None))
        return " ".join(finding.sentence for row in rows for finding in row.row_findings)

    titled = ["2023年度星级评定结果"], HEAD
    for more in ({"above": titled}, {"name": "2023年星级结果.xlsx"}):
        batch = take_stars(EAST, year=today().year - 1, **more)
        assert (batch.day.year, doubts(batch)) == (2023, "表里写的是2023年，按2023年的读入。")
    assert doubts(take_stars(EAST, above=titled, year=2023)) == ""
    assert actions(take_stars(EAST, year=today().year)) == [Action.NEW]


def test_a_subheading_gives_the_star_of_the_rows_below(take_stars):
    confirmed(take_stars(["四星级党群服务中心"], EAST[:2], ["未评星"], WEST[:2], above=[HEAD[:2]]))
    assert [*stars().values()] == [(2025, 4), (2025, 0)]


@pytest.mark.both_engines
def test_star_imports_are_rolled_back_only_in_reverse_order(take_stars):
    first = confirmed(take_stars(EAST, WEST))
    second = confirmed(take_stars(["西一服务站", None, "无", None]))
    west = place_of("西一").id
    assert stars()[west] == (2025, 0)
    with refused("不能整批撤回"):
        rolled_back(first)
    (corrected,) = staged_rows(second)
    corrected.trace = corrected.trace | {"old": [*corrected.trace["old"].values()]}  # as earlier versions stored it
    db.session.commit()
    rolled_back(second)
    assert stars()[west] == (2025, 3)
    rolled_back(first)
    assert stars() == {}


def test_row_with_an_unknown_place_or_invalid_year_or_star_is_not_imported(take_stars):
    batch = take_stars(
        ["没有这个站", None, "四星"],
        ["东一服务站", "西一", "四星"],
        ["东一服务站", "别处", "四星"],
        [*EAST, "2099年度"],
        [*EAST[:2], "六星"],
        EAST[:2],
        above=([*HEAD, "年度"],),
    )
    assert set(actions(batch)) == {Action.CONFLICT, Action.ERROR}
    assert re.search("没有这个站点.*没有这个站点.*别处.*还没有到", reasons(batch))


def test_star_is_not_imported_for_a_year_with_a_round_unless_the_round_was_stopped(take_stars):
    round_, _ = scoring("东一", year=2025)
    batch = take_stars(EAST, WEST)
    assert actions(batch) == [Action.CONFLICT, Action.NEW]
    assert "星级以评定结果为准" in reasons(batch)
    stop_round(round_, "改由区里评定", version=round_.version, **office())
    db.session.commit()
    assert actions(take_stars(EAST)) == [Action.NEW]


def test_a_star_is_read_in_any_spelling():
    words = ["五星", "5星级", "４", 3, "★★★☆☆", "两星", "三 星", "无", "不评星", "未评上星级", None]
    assert [*map(read_star, words)] == [5, 5, 4, 3, 3, 2, 3, 0, 0, 0, None]
    assert read_star("五星级党群服务站（拟）") == 5


@pytest.mark.parametrize("word", ["六星", "优秀", "4.5星", "星", "★★★★★★", "☆☆☆☆", "四星(2024)五星(2025)"])
def test_invalid_star_text_is_refused_with_a_message(word):
    with pytest.raises(ValueError, match="一星到五星"):
        read_star(word)


def test_star_import_defaults_to_last_year(lin):
    path = "/imports/star_history/new"
    assert lin.open(path).form(path)["fields"]["day"] == str(today().year - 1)


@pytest.mark.both_engines
def test_history_page_lists_one_year_ordered_by_star(visitor, in_db):
    hebo = visitor("hebo")
    assert "还没有导入往年的名单" in hebo.open("/rounds/history")
    with in_db:
        for unit, year, level in (("东一", 2024, 3), ("西一", 2024, 4), ("东二", 2023, 5)):
            add_past_star(unit, year, level)
    page = hebo.open("/rounds/history?year=nonsense")
    assert re.findall("(..)服务站", page.words) == ["西一", "东一"]
    assert "东二服务站" in hebo.open("/rounds/history?year=2023")
    assert "导入往年星级" not in page
    assert "导入往年星级" in visitor("lin").open("/rounds/history?year=1999")


def test_star_list_may_have_one_column_per_year(take_stars):
    above = (["站点名称", "所属单位", "2023年", "2024年度星级"],)
    rows = ["东一服务站", "樵东村", "三星", "四星"], ["西一服务站", "樵西村党总支", "未参评", "五星"]
    changes = [row.changed for row in staged_rows(take_stars(*rows, above=above))]
    assert changes == [{"2023年": ["", "三星"]}, {"2024年": ["", "四星"]}, {"2024年": ["", "五星"]}]
    assert actions(take_stars(["东一服务站", "东一", "三星", None], above=above)) == [Action.NEW]


def test_unrated_station_is_refused_without_the_advice_to_enter_it_as_failed():
    with pytest.raises(ValueError, match="原来的星级不变"):
        read_star("未评定（评委不足）")


def warnings_of(batch):
    rows = db.session.scalars(select(StagedRow).filter_by(batch_id=batch.id, action=None))
    return [finding.sentence for row in rows for finding in row.row_findings if "不再有星级" in finding.sentence]


def test_no_star_in_a_years_column_is_stored_and_named_but_not_taking_part_is_skipped(take_stars):
    by_year = [["站点名称", "2024年", "2025年"]]
    for cell in ("未参评", "/", "—", "暂无", None):
        batch = take_stars(["东一服务站", "四星", cell], ["西一服务站", "三星", "三星"], above=by_year)
        assert (actions(batch), warnings_of(batch)) == ([Action.NEW] * 3, []), cell
    batch = take_stars(["东一服务站", "四星", "无"], ["西一服务站", "无", "三星"], above=by_year)
    (warning,) = warnings_of(batch)
    assert warning.startswith("东一服务站的星级还在有效期内")
    assert "请改填“未参评”" in warning
    confirmed(batch)
    assert [(past.year, past.star) for past in past_stars_of(place_of("东一").id)] == [(2025, 0), (2024, 4)]
    assert sorted(station_stars(today()))[-2:] == [0, 3]


@pytest.mark.parametrize(
    ("stored", "is_named"),
    [
        ({2024: 4}, True),
        ({2025: 4}, True),
        ({}, False),
        ({2015: 4}, False),
        ({2023: 4, 2024: 0}, False),
        ({2024: 4, 2025: 0}, False),
        ({2024: 4, 2026: 3}, False),
    ],
)
def test_no_star_for_2025_is_named_only_if_it_ends_a_valid_star(take_stars, stored, is_named):
    for year, star in stored.items():
        add_past_star("东一", year, star)
    assert bool(warnings_of(take_stars(["东一服务站", None, "无", None]))) == is_named


def test_no_star_is_not_named_where_a_round_gives_the_star(context, take_stars):
    concluded()
    add_past_star("东一", 2024, 4)
    batch = take_stars(["东一服务站", None, "无", None])
    assert (actions(batch), warnings_of(batch)) == ([Action.NEW], [])


def test_station_that_did_not_take_part_keeps_its_star_in_a_list_of_one_year(take_stars):
    add_past_star("东一", 2024, 4)
    batch = take_stars(["东一服务站", None, "未参评", None], WEST)
    assert (actions(batch), warnings_of(batch)) == ([Action.NEW], [])
