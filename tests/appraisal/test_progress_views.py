"""谁还没交 for the chair and the office; sending back; collected marks; and never a mark before the close."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import (
    all_submitted,
    indicator,
    judge_of,
    loaded,
    loaded_station,
    office,
    refused,
    scoring,
    submitted,
)
from xiqiao.appraisal.results.computation import case_of
from xiqiao.appraisal.rounds.panel import dismiss_judge
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.progress import grid_of, progress_of
from xiqiao.appraisal.sheets.queries import effective_sheet, shared_marks
from xiqiao.appraisal.sheets.shared_marks import collect_mark
from xiqiao.appraisal.sheets.submissions import take_back, withdraw_reopening
from xiqiao.audit.models import Entry
from xiqiao.core.db import db


@pytest.fixture
def ids(app):
    with app.app_context():
        round_, stations = scoring()
        sheet = submitted(round_, stations[0], "judge-b", {"3": "27.5"})
        db.session.commit()
        return {
            "round": round_.id,
            "station": stations[0].id,
            "sheet": sheet.id,
            "4": indicator(round_, "4").id,
            "3": indicator(round_, "3").id,
        }


class TestProgress:
    def test_lists_what_was_handed_in_and_no_mark(self, ids, visitor):
        for login in ("lin", "judge-a"):
            page = visitor(login).open(f"/rounds/{ids['round']}/progress")
            assert "评委b" in page
            assert "27.5" not in page

    def test_reaches_the_reader_of_the_log_after_the_close(self, ids, visitor, in_db):
        """Marks stand there as digests, but who marks and hands in when is progress too."""
        ashen = visitor("ashen")
        for path in ("/log", "/log?act=sheet.submitted", "/log?actor=评委b", f"/log?thing=score_sheet+{ids['sheet']}"):
            assert "提交了" not in ashen.open(path), path
        in_db(lambda: setattr(loaded(ids["round"]), "stage", Stage.DELIBERATING))
        assert "提交了" in ashen.open("/log?act=sheet.submitted")


class TestSendingBack:
    def test_is_the_chairs_with_a_reason_and_so_is_its_withdrawal(self, ids, visitor, in_db):
        path, progress = f"/rounds/{ids['round']}/sheets/{ids['sheet']}/reopening", f"/rounds/{ids['round']}/progress"
        visitor("judge-b").open(path, status=403)
        chair = visitor("judge-a")
        page = chair.open(path)
        assert "27.5" not in page
        assert "请写明为什么退回" in chair.submit(page, path, reason="", status=422)
        chair.submit(page, path, reason="漏看了公开栏", status=303)
        assert "评委a：漏看了公开栏" in visitor("judge-b").open("/sheets")
        own = visitor("judge-b").open(f"/sheets/{ids['station']}")
        assert "漏看了公开栏" in own
        assert own.form(f"/sheets/{ids['station']}")["fields"][f"m{ids['3']}-entry"] == "27.5"
        withdrawal = f"/rounds/{ids['round']}/sheets/{ids['sheet'] + 1}/reopening/withdrawal"
        assert withdrawal in chair.open(progress)
        assert withdrawal not in visitor("zhou").open(progress)
        listed_at = f"/rounds/{ids['round']}"
        assert [progress in each.open(listed_at) for each in (chair, visitor("zhou"))] == [True, False]
        page = chair.open(withdrawal)
        assert "请写明为什么撤销退回" in chair.submit(page, withdrawal, reason="", status=422)
        chair.submit(page, withdrawal, reason="评委住院", status=303)
        assert withdrawal not in chair.open(progress)
        last = in_db(lambda: db.session.scalar(select(Entry.details).order_by(Entry.seq.desc()).limit(1)))
        assert "评委住院" in last

    def test_of_a_sheet_of_another_round_is_not_found(self, ids, visitor):
        visitor("judge-a").open(f"/rounds/{ids['round']}/sheets/999999/reopening", status=404)


def test_collected_marks_are_missed_at_each_of_two_stations_with_the_same_name(context):
    round_, (first, second, _) = scoring()
    first.name = second.name = "党群服务站"
    collect_mark(second, indicator(round_, "4"), "8,1", second_name="周小敏", **office())
    assert list(progress_of(round_).uncollected) == [first, loaded_station(3)]


class TestCollectedMarks:
    def test_are_entered_once_by_two_and_stand_on_every_sheet(self, app, ids, visitor):
        path = f"/stations/{ids['station']}/collecting"
        office, judge, action = visitor("lin"), visitor("judge-c"), f"{path}/{ids['4']}"
        page, old_page = office.open(path), judge.open(path)
        assert {"周小敏", "评委a"} <= {each.get("value") for each in page.document.all("option")}
        given = {f"m{ids['4']}-entry": ["8", "1"], f"m{ids['4']}-note": "在村口访问"}
        refusal = office.submit(page, action, **given, status=422)
        assert "请写明另一位采集人" in refusal
        office.submit(page, action, **given, **{f"m{ids['4']}-second_name": "周小敏"}, status=303)
        with app.app_context():
            assert shared_marks(ids["station"])[ids["4"]].entry == "8,1"
        sheet = visitor("judge-b").open(f"/sheets/{ids['station']}")
        assert "周小敏" in sheet
        other = {f"m{ids['4']}-entry": ["6", "3"], f"m{ids['4']}-second_name": "周小敏"}
        late = judge.submit(old_page, action, **other, status=422)
        assert "已由林素芬、周小敏录入" in late
        assert 'value="6"' in late
        assert f"{action}/correction" in late
        assert f'action="{action}"' not in judge.open(path)


class TestASheetThatAJudgeTookBackAndCannotFinish:
    """Fell ill, or left, before handing it in again."""

    @pytest.mark.parametrize("went", ["ill", "left"])
    def test_is_restored_by_the_chair_and_counts(self, context, went):
        round_, (station,) = scoring("东一")
        judge = judge_of(round_, "judge-b")
        sheet = submitted(round_, station, "judge-b")
        again = take_back(sheet, **office("judge-b"))
        with refused("由本人再提交"):
            withdraw_reopening(again, "评委住院", **office())
        if went == "left":
            dismiss_judge(judge, "住院", **office())
        else:
            again.began_at -= timedelta(days=1)
        db.session.flush()
        withdraw_reopening(again, "评委住院", **office())
        db.session.flush()
        assert list(case_of(round_).stations[0].sheets) == [judge.letter]
        assert effective_sheet(station, judge) is sheet


def test_the_grid_has_complete_stations_last(context):
    round_, (first, second) = scoring("东一", "东二")
    all_submitted(round_, [first])
    assert [row.station for row in grid_of(round_, progress_of(round_)).rows] == [second, first]
