"""纸质评分表: two people enter it unseen by each other; what both read becomes the judge's sheet."""

import pytest
from sqlalchemy import select

from tests.appraisal.papers import copied, mended
from tests.appraisal.rounds import filled, office, refused, scoring, submitted
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.models import Mark, PaperEntry, PaperMark
from xiqiao.appraisal.sheets.paper_sheets import code_of, enter_paper, read_code
from xiqiao.audit.models import Entry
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


def enter(paper, given, clerk, drawn_from=None):
    return enter_paper(paper, given, drawn_from=drawn_from or paper.number, **office(clerk))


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
        assert copied(round_, station, B, "lin", {"1": "1.0"}, {"1": "门牌缺失"}).is_submitted


class TestAnEntry:
    def test_never_writes_over_what_the_judge_did_on_screen(self, round_, station):
        filled(round_, station, A, {"3": "12"})
        submitted(round_, station, B)
        for judge, words in ((A, "已经在手机或电脑上"), (B, "已经提交")):
            with refused(words):
                copied(round_, station, judge, "zhou")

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
        code = code_of(7, 12)
        for typed in (code, code.replace("-", " "), f" {code.replace('-', '－')}", code.replace("-", "—")):
            assert read_code(typed) == (7, 12)

    def test_with_a_slip_is_none(self, context):
        judge, station, proof = code_of(7, 12).split("-")
        slips = (
            f"{judge}-13-{proof}",
            f"{station}-{judge}-{proof}",
            f"{judge}-{station}",
            "",
            "x",
            f"{10**12}-1-{proof}",
        )
        assert [read_code(slip) for slip in slips] == [None] * len(slips)
