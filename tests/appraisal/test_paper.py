"""纸质评分表: two people enter it unseen by each other; what both read becomes the judge's sheet."""

import pytest
from sqlalchemy import select

from tests.appraisal.papers import copied, mended, paper_of, read
from tests.appraisal.rounds import account, filled, indicator, judge_of, office, recused, refused, scoring, submitted
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.marks import begin_sheet
from xiqiao.appraisal.sheets.models import Mark, PaperEntry, PaperMark
from xiqiao.appraisal.sheets.paper_sheets import code_of, disputed_marks, enter_paper, read_code, sheets_under_way
from xiqiao.appraisal.sheets.queries import current_marks, is_marked
from xiqiao.appraisal.sheets.seats import has_typed
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db

A, B = "judge-a", "judge-b"


@pytest.fixture
def round_and_stations(context):
    return scoring()


@pytest.fixture
def round_(round_and_stations):
    return round_and_stations[0]


@pytest.fixture
def station(round_and_stations):
    return round_and_stations[1][0]


class TestEnteredTwiceWithADifference:
    @pytest.fixture
    def paper(self, round_, station):
        """The judge wrote 25.5; both misread it."""
        copied(round_, station, A, "zhou", {"3": "25", "2": "B"})
        return copied(round_, station, A, "lin", {"3": "26", "2": "B"})

    def test_one_person_alone_hands_in_nothing_however_often_they_try(self, round_, station, paper):
        for figure in ("19", "20", "25.5"):
            assert mended(round_, station, A, "zhou", {"2": "C", "3": figure}).sheet is None

    def test_a_reason_in_other_words_is_no_difference(self, round_, station):
        copied(round_, station, B, "zhou", {"1": "1"}, {"1": "门牌缺失，灯不亮"})
        paper = copied(round_, station, B, "lin", {"1": "1.0"}, {"1": "门牌缺失"})
        assert (paper.is_submitted, current_marks(paper.sheet.id)[1].reason) == (True, "门牌缺失")

    def test_an_indicator_that_one_copy_lacks_is_one(self, round_, paper):
        first, second = paper.copies
        for copies in ((first, PaperEntry()), (PaperEntry(), second)):
            assert list(disputed_marks([indicator(round_, "2")], *copies)) == [2]


class TestAnEntry:
    def test_never_writes_over_what_the_judge_did_on_screen(self, round_, station):
        filled(round_, station, A, {"3": "12"})
        submitted(round_, station, B)
        recused(round_, station, "judge-c")
        for judge, words in ((A, "已经在手机或电脑上"), (B, "已经提交"), ("judge-c", "评委c在东一服务站回避")):
            with refused(words):
                copied(round_, station, judge, "zhou")

    def test_waits_for_the_second_unless_the_judge_marks_on_screen_or_the_station_has_left(self, round_and_stations):
        round_, stations = round_and_stations
        begin_sheet(stations[0], judge_of(round_, A), at=now())
        for station in stations:
            copied(round_, station, A, "zhou")
        begin_sheet(stations[0], judge_of(round_, B), at=now())
        filled(round_, stations[1], A, {})
        stations[2].state = StationState.LEFT
        assert [(paper.station, len(paper.all_copies)) for paper in sheets_under_way(round_)] == [(stations[0], 1)]

    def test_is_a_mark_of_its_round_and_its_judge_alone(self, round_, station):
        copied(round_, station, A, "zhou")
        assert [has_typed(account("zhou").id, [judge]) for judge in round_.judges[:2]] == [True, False]
        assert [is_marked(each) for each in (round_, scoring("东一", title="另一轮")[0])] == [True, False]

    def test_is_made_anew_by_two_for_a_sheet_that_was_returned(self, round_, station):
        copied(round_, station, B, "zhou")
        reopen_sheet(copied(round_, station, B, "lin").sheet, "看错", **office(A))
        assert not copied(round_, station, B, "zhou", {"3": "9"}).is_disputed
        assert len(sheets_under_way(round_)) == 1
        assert current_marks(copied(round_, station, B, "lin", {"3": "9"}).sheet.id)[3].points == 9

    def test_of_an_indicator_that_judges_do_not_mark_is_from_a_stale_page(self, round_, station):
        with refused("打开页面之后变了"):
            enter_paper(paper_of(round_, station, A), read(round_, {"4": "8,1"}), drawn_from=1, **office())

    def test_after_the_close_is_refused(self, round_, station):
        round_.stage = Stage.DELIBERATING
        with refused("现在不能打分"):
            copied(round_, station, A, "zhou")

    def test_leaves_digests_in_the_log_and_no_value(self, round_, station):
        for clerk in ("zhou", "lin"):
            copied(round_, station, A, clerk, {"1": "1.5"})
        logged = db.session.scalars(select(Entry).where(Entry.act.in_(("paper_sheet.entered", "mark.entered")))).all()
        assert len(logged) == 6
        assert all(
            "digest" in each.details and "1.5" not in each.details and "门牌" not in each.details for each in logged
        )

    def test_is_kept_from_change_and_removal_by_the_database(self, round_, station):
        copied(round_, station, A, "zhou")
        submitted(round_, station, B)
        db.session.commit()
        for table in (PaperEntry, PaperMark, Mark):
            for action in (f"UPDATE {table.__tablename__} SET entry = '1'", f"DELETE FROM {table.__tablename__}"):
                action = action.replace("entry = '1'", "number = 2") if table is PaperEntry else action
                with pytest.raises(Exception, match="never changed"):
                    db.session.execute(db.text(action))
                db.session.rollback()


class TestTheNumber:
    def test_is_read_however_it_was_typed(self, context):
        code = code_of(judge_id=7, station_id=12)
        for typed in (code, code.replace("-", " "), f" {code.replace('-', '－')}", code.replace("-", "—")):
            assert read_code(typed) == (7, 12)

    def test_with_a_slip_is_none(self, context):
        judge, station, proof = code_of(judge_id=7, station_id=12).split("-")
        slips = (
            f"{judge}-13-{proof}",
            f"{station}-{judge}-{proof}",
            "7-12",
            "",
            "x",
            code_of(judge_id=10**12, station_id=1),
        )
        assert [read_code(slip) for slip in slips] == [None] * len(slips)
