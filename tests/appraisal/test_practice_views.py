"""试评 as pages: the office writes a sample, a judge tries it on a phone, chair and office see where to talk."""

import pytest

from tests.appraisal.practice import REFERENCE, tried, written
from tests.appraisal.rounds import count_of, indicator, loaded, moved_to, planned
from xiqiao.appraisal.practice_models import PracticeSheet, Sample
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.samples import whole_samples
from xiqiao.core.db import db

A, B = "judge-a", "judge-b"


@pytest.fixture
def ids(app):
    """Round 1 takes applications; sample 1 is written, sample 2 not to its end."""
    with app.app_context():
        round_ = moved_to(planned(), Stage.APPLYING)
        written(round_)
        written(round_, "样例乙", without="2")
        db.session.commit()
        return {number: indicator(round_, number).id for number in REFERENCE}


def marks(ids, **entries):
    """The fields of a judge's sheet; where points are taken off a reason stands."""
    given = {f"m{ids[number]}-entry": entry for number, entry in {**REFERENCE, **entries}.items()}
    return {**given, f"m{ids['1']}-reason": "门牌褪色"}


class TestTheJudge:
    def test_is_led_from_the_own_sheets_to_what_is_ready(self, ids, visitor):
        judge = visitor(A)
        listed = judge.open("/sheets")
        assert "/rounds/1/drill" in listed
        assert "其他轮次" not in listed, "nothing is marked there yet"
        page = judge.open("/rounds/1/drill")
        assert "样例甲" in page
        assert "样例乙" not in page
        assert "看法差异" in page  # the chair
        assert "看法差异" not in visitor(B).open("/rounds/1/drill")
        judge.open("/samples/2/drill", status=404)

    @pytest.mark.parametrize("htmx", [False, True])
    def test_tries_a_sample_and_sees_the_reference_only_then(self, ids, visitor, htmx):
        judge = visitor(B)
        page = judge.open("/samples/1/drill")
        assert "看到第 1 项" in page
        assert "理由 1" not in page
        judge.open("/samples/1/drill/comparison", status=404)
        answer = judge.submit(page, "/samples/1/drill", htmx=htmx, **marks(ids, **{"3": "20"}))
        assert answer.location.endswith("/samples/1/drill/comparison")
        compared = judge.open("/samples/1/drill/comparison")
        for words in ("少 4 分", "理由 3", "门牌褪色", "每处扣 0.5", "再试一次"):
            assert words in compared
        assert "试过了" in judge.open("/rounds/1/drill")
        visitor(A).open("/samples/1/drill/comparison", status=404)

    @pytest.mark.parametrize("htmx", [False, True])
    def test_gets_a_refused_sheet_back_as_it_was_typed(self, app, ids, visitor, htmx):
        judge = visitor(A)
        page = judge.open("/samples/1/drill")
        given = {**marks(ids, **{"3": "30.5"}), f"m{ids['1']}-reason": "", f"m{ids['2']}-entry": None}
        answer = judge.submit(page, "/samples/1/drill", htmx=htmx, status=422, **given)
        for words in ("满分 30 分，不能超过", "这一项还没评", "扣分要写明原因"):
            assert words in answer
        assert answer.form("/samples/1/drill")["fields"][f"m{ids['3']}-entry"] == "30.5"
        with app.app_context():
            assert count_of(PracticeSheet) == 0

    def test_of_another_round_finds_no_sample(self, ids, visitor):
        for login in ("gu", "lin", "feng"):
            visitor(login).open("/samples/1/drill", status=404)
            assert visitor(login).post("/samples/1/drill", **marks(ids)).status == 404

    def test_can_hand_in_nothing_after_the_close_but_read_the_own_try(self, ids, visitor, in_db):
        judge = visitor(A)
        page = judge.open("/samples/1/drill")
        judge.submit(page, "/samples/1/drill", **marks(ids), status=303)
        in_db(lambda: setattr(loaded(1), "stage", Stage.DELIBERATING))
        answer = judge.submit(page, "/samples/1/drill", **marks(ids), status=409)
        assert "试评已经结束" in answer
        assert "再试一次" not in judge.open("/samples/1/drill/comparison")
        assert "/rounds/1/drill" not in judge.open("/sheets")


class TestTheOffice:
    def test_writes_a_sample_bit_by_bit(self, ids, visitor):
        clerk = visitor("zhou")
        page = clerk.open("/rounds/1/samples/new")
        first = {
            "name": "样例丙",
            "text": "总体尚好",
            f"text_{ids['1']}": "门牌褪色",
            f"entry_{ids['1']}": "1",
            f"reason_{ids['1']}": "两处",
        }
        refused = clerk.submit(page, "/rounds/1/samples/new", status=422, **first, **{f"entry_{ids['3']}": "31"})
        assert "满分 30 分" in refused
        made = clerk.submit(page, "/rounds/1/samples/new", **first)
        assert made.location.endswith("/samples/3/edit")
        page = clerk.open("/samples/3/edit")
        assert "还有 2 项没写全" in page
        assert first.items() <= page.form("/samples/3/edit")["fields"].items()
        rest = {
            f"{part}_{ids[number]}": value
            for number, entry in (("2", "A"), ("3", "20"))
            for part, value in (("text", "看到"), ("entry", entry), ("reason", "理由"))
        }
        clerk.submit(page, "/samples/3/edit", **rest)
        assert "可以试评" in clerk.open("/samples/3/edit")
        stale = clerk.submit(page, "/samples/3/edit", status=409, name="改名")
        assert "您的内容还没有保存" in stale

    def test_is_asked_for_photographs_alone(self, ids, visitor):
        assert "请选择照片" in visitor("lin").post("/samples/1/files")

    def test_takes_over_a_sample_and_removes_it_on_a_page_of_its_own(self, in_db, ids, visitor):
        in_db(lambda: moved_to(planned(title="2027年星级评定", year=2027), Stage.APPLYING))
        clerk = visitor("zhou")
        clerk.fill_in("/rounds/2/drill", "/rounds/2/samples/copies")
        assert clerk.post("/rounds/2/samples/copies", sample="2").status == 409
        clerk.fill_in("/samples/3/removal")
        assert in_db(lambda: count_of(Sample)) == 2


class TestTheReadings:
    def test_name_indicators_and_never_judges(self, app, ids, visitor):
        office = visitor("lin")
        assert "还不到 3 位" in office.open("/rounds/1/drill/readings")
        with app.app_context():
            sample = db.session.scalars(whole_samples().where(Sample.id == 1)).one()
            for login in (A, B, "judge-c"):
                tried(sample, login, {"3": "11" if login == A else "24"})
            db.session.commit()
        page = office.open("/rounds/1/drill/readings")
        assert "相差 13 分" in page
        assert "样例乙" not in page
        assert "评委" + A[-1] not in page
        assert ">11" not in page
        visitor(B).open("/rounds/1/drill/readings", status=403)
