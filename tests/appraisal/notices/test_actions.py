"""公示: what everybody reads, what the unit reads, what the office keeps; all rendered once."""

import hashlib
import io
import re
import subprocess
import sys

import pytest
from openpyxl import load_workbook

from tests.appraisal.results.helpers import (
    adjusted,
    announced,
    closed,
    concluded,
    decided,
    downloaded,
    signed,
    summary_of,
    text_of,
    together,
)
from tests.appraisal.rounds.helpers import (
    JUDGES,
    indicator,
    loaded,
    loaded_station,
    moved_to,
    office,
    recused,
    scoring,
    submitted,
)
from tests.support.office_suite import counted
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.notices.actions import read_stored, star_blocks
from xiqiao.appraisal.notices.queries import latest_publication, published_notice_end
from xiqiao.appraisal.objections.station_star import explained_star
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.panel.recusals import note_absence
from xiqiao.appraisal.results.explanation import steps_of_stations
from xiqiao.appraisal.results.export import summary_workbook
from xiqiao.appraisal.results.lines import decided_stars
from xiqiao.appraisal.results.models import AdjustmentKind, PublicationKind
from xiqiao.appraisal.results.papers import certificates_document
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.shared_marks.actions import collect_mark
from xiqiao.appraisal.sheets.inapplicable import declare_inapplicable
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day


class TestTheNotice:
    def test_public_notice_shows_stars_but_neither_scores_nor_the_ledger_digest(self, context):
        round_, stations = announced()
        first, second, third = (f"{station.name}（{station.unit_name}）" for station in stations)
        until = published_notice_end(round_.id)
        text = (
            "经申报、审核、实地评分和评审会评议，2026年星级评定拟评定 3 个站点的星级，现予公示。"
            f" 公示时间：{day(today())}至{day(until)}（5 个工作日）。"
            " 对公示内容有异议的，请在公示期内实名向西樵镇党建工作办公室反映。"
            f" 五星（1 个） {first} 四星（1 个） {second} 三星（1 个） {third} 中共西樵镇委员会 {day(today())}"
        )
        copy = f"存档件。评分底稿校验码：{valid_set(round_).digest} 审核人（签字）： 复核人（签字）： 年 月 日 年 月 日"
        title = "2026年星级评定结果公示"
        assert [_words(round_, kind) for kind in ("notice", "notice_file", "office_copy")] == [
            text, f"{title} {text}", f"{title} {text} {copy}"
        ]  # fmt: skip
        sheet = _words(round_, "sheet")
        assert (
            "2026年星级评定成绩汇总表 名次 站点 村（社区） 评委 得分 计算星级 评定星级 备注 1 东一服务站 樵东村 5 97.50 五星 五星"
            " 2 东二服务站 樵东村 5 88.50 四星 四星 3 西一服务站 樵西村 5 73.50 三星 三星 评分底稿校验码"
        ) in sheet
        assert "评审组组长（签字）" in sheet, "whoever led the panel signs it"

    def test_stations_in_the_notice_are_sorted_by_star_then_village_then_name(self, context):
        round_, stations = decided({"东一": ["5"] * 5, "东二": ["30"] * 5, "西一": ["6"] * 5})
        blocks = [block.text for block in star_blocks(decided_stars(round_))]
        first, second, third = (f"{station.name}（{station.unit_name}）" for station in stations)
        assert blocks == ["五星（1 个）", second, "三星（2 个）", f"{first}\n{third}"]
        decide_star(stations[0], 0, reason="整改没有完成", minute="纪要4号", **office())
        book = load_workbook(io.BytesIO(certificates_document(round_, valid_set(round_))))
        assert [row for row in book.active.values if row[3] == 2026] == [
            ("东二服务站", stations[1].unit_name, "五星", 2026),
            ("西一服务站", stations[2].unit_name, "三星", 2026),
        ]

    def test_notice_page_shows_internal_papers_only_to_the_office(self, in_db, visitor):
        in_db(announced)
        path = "/rounds/1/notice"
        assert "内部文件" not in visitor("hebo").open(path)
        assert re.findall(r"/stations/(\d)/star", visitor("feng").open(path).html) == ["1"]
        office = visitor("ji")
        page = office.open(path)
        assert ("内部文件" in page, '/star"' in page.html, "step=decided" in page.html) == (True, False, False)
        for missing in ("/papers/derivation", "?step=x", "?step=decided"):
            office.open(f"{path}{missing}", status=404)
        in_db(lambda: setattr(loaded_station(1), "state", StationState.LEFT))
        assert "/stations/1/star" not in visitor("feng").open(path)


def _words(round_, kind):
    """Return the words of a published document."""
    return " ".join(re.sub(r"<[^>]+>", " ", text_of(latest_publication(round_.id, PublicationKind(kind)).file)).split())


class TestTheLedger:
    def test_downloaded_ledger_identifies_judges_only_by_letter(self, in_db, visitor):
        in_db(announced)
        inspector = visitor("ji")
        ledger = inspector.client.get("/rounds/1/results/1/round.jsonl").text
        assert (set(re.findall('"judge":"(.*?)"', ledger)), "评委a" in ledger) == (set("ABCDE"), False)
        for path in ("results/sheet.docx", "results/stations/1/sheets.docx", "notice/papers/certificates"):
            assert inspector.client.get(f"/rounds/1/{path}").status_code == 200
        log = visitor("ashen").open("/log").words
        for name in ("评分底稿", "成绩汇总表（Word）", "评分表（Word）", "星级名单"):
            assert name in log

    def test_downloaded_recount_script_verifies_the_ledger(self, in_db, visitor, tmp_path):
        in_db(closed)
        path = "/rounds/1/results"
        inspector = visitor("ji")
        for part in ("1/round.jsonl", "recount.py"):
            assert f"{path}/{part}" in inspector.open(path)
            (tmp_path / part.rpartition("/")[2]).write_bytes(inspector.client.get(f"{path}/{part}").data)
        done = subprocess.run(
            [sys.executable, "recount.py", "round.jsonl"], cwd=tmp_path, capture_output=True, check=False
        )
        assert done.returncode == 0
        digest = hashlib.sha256((tmp_path / "round.jsonl").read_bytes()).hexdigest()
        assert digest in inspector.open(path), "anybody can compare it"


class TestTheWorkbook:
    @pytest.mark.long
    def test_workbook_formulas_match_the_results_when_sheets_or_indicators_are_missing(self, context):
        round_, stations = scoring()
        first, second, third = stations
        aside, absent, left = round_.judges[2:]
        recused(round_, first, "judge-c")
        note_absence(absent, second, "病假", **office())
        declare_inapplicable(third, indicator(round_, "2"), "站点在一楼", **office())
        missing = {(first.id, "judge-c"), (second.id, "judge-d"), (first.id, "judge-e")}
        for station in stations:
            for login in JUDGES:
                if (station.id, login) not in missing:
                    submitted(round_, station, login, {"3": "25"})
            collect_mark(station, indicator(round_, "4"), "8,1", second_name="周小敏", **office())
        dismiss_judge(left, "调离", **office())
        moved_to(loaded(round_.id), Stage.DELIBERATING)
        adjusted(first, AdjustmentKind.MALUS, "9")
        adjusted(second, AdjustmentKind.BONUS, "0.37")
        results = valid_set(round_)
        content = summary_workbook(results.ledger, {}, {})
        book = load_workbook(io.BytesIO(content))
        rows = [(row[0], row[1], row[-1]) for row in book["评分明细"].iter_rows(min_row=4, values_only=True)]
        assert {row for row in rows if not row[2].startswith("=")} == {
            (first.name, aside.letter, "回避"),
            (first.name, left.letter, "中途退出"),
            (second.name, absent.letter, "未到站"),
        }
        in_teams = load_workbook(io.BytesIO(summary_workbook(results.ledger.replace('"left"', '"elsewhere"'), {}, {})))
        assert in_teams["评分明细"].max_row == book["评分明细"].max_row - 1, "who is in another team is not listed"
        summary = counted(content)["汇总"]
        rows = [[summary[f"{column}{row}"].value for column in "AFH"] for row in (2, 3, 4)]
        assert rows == [["东二服务站", 93.87, "一致"], ["西一服务站", 91.88, "一致"], ["东一服务站", 88.5, "一致"]]
        steps = steps_of_stations(round_, results.id, first.id)[first.id]
        assert {"回避", "中途退出"} < {line.use for line in steps.judges}
        assert "加减分：93.50 + 0.00 − 5.00 = 88.50" in steps.arithmetic
        lines = explained_star(loaded_station(third.id), [], may_read_all=False).lines
        assert [line.indicator.number for line in lines] == ["1", "3", "4", "5"], "what applies there"

    def test_published_result_files_do_not_change_when_the_round_is_renamed(self, in_db, visitor):
        in_db(concluded)
        in_db(lambda: setattr(loaded(1), "title", "改了名字的一轮"))
        for name, kind in (("summary.xlsx", PublicationKind.SUMMARY), ("sheet.docx", PublicationKind.SHEET)):
            content = visitor("zhou").client.get(f"/rounds/1/results/{name}").data
            with in_db:
                assert hashlib.sha256(content).hexdigest() == latest_publication(1, kind).file.digest

    def test_workbook_shows_a_star_decided_after_the_notice(self, in_db, visitor):
        in_db(lambda: decide_star(announced()[1][0], 4, reason="现场核实", minute="纪要5号", **office()))
        summary = summary_of(visitor("zhou"))
        assert (summary["A2"].value, summary["J2"].value) == ("东一服务站", "四星")

    def test_workbook_does_not_treat_a_name_as_a_formula(self, context):
        round_, (first, *_) = closed()
        ledger = valid_set(round_).ledger.replace(first.name, "=1+1")
        book = load_workbook(io.BytesIO(summary_workbook(ledger, {}, {})))
        assert book["汇总"]["A2"].data_type == "s"


class TestSheetsToSign:
    def test_printed_score_sheets_of_a_station_show_the_marks_of_each_judge(self, in_db, visitor):
        in_db(closed)
        printed = downloaded(visitor("zhou"), "/rounds/1/results/stations/1/sheets.docx")
        assert re.findall("评委：评委(.)", printed) == list("abcde")
        assert printed.count("评委（签字）：") == 5
        assert "3 党员作用 30 29 29 4 满意度 10 统一核查项 8.5 满意 8、基本满意 1" in printed
        assert "合计：97.50 分" in printed


def test_published_pages_escape_html_in_names(context):
    """The stored pages are shown as they are, so nothing that people typed may be code in them."""
    round_, (first, *_) = decided()
    first.name = "<script>甲</script>站"
    db.session.flush()
    round_, _ = together(round_, [first])
    signed(round_)
    advance(round_, version=round_.version, **office())
    for kind, station_id in ((PublicationKind.NOTICE, None), (PublicationKind.DERIVATION, first.id)):
        assert "<script>" not in read_stored(latest_publication(round_.id, kind, station_id).file)
