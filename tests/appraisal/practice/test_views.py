"""试评 as pages: the office writes a sample, a judge tries it on a phone, chair and office see where to talk."""

import re

import pytest

from tests.appraisal.practice.helpers import written
from tests.appraisal.rounds.helpers import opened, set_stage
from tests.support.database import count_of
from xiqiao.appraisal.practice.models import PracticeMark, PracticeSheet, Sample
from xiqiao.appraisal.rounds.stages import Stage

A, B = "judge-a", "judge-b"
SAMPLES = "/rounds/1/drill"
TRY = "/samples/1/drill"
COMPARISON = "/samples/1/drill/comparison"
MARKS = {"m1-entry": "1", "m1-reason": "门牌褪色", "m2-entry": "B", "m3-entry": "20"}


@pytest.fixture(autouse=True)
def samples(in_db):
    """Sample 1 is complete, sample 2 is not. The id of each indicator is its number."""
    with in_db:
        round_ = opened()
        written(round_)
        written(round_, "样例乙", without="2")


class TestTheJudge:
    def test_judges_are_offered_only_complete_practice_samples(self, visitor):
        chair = visitor(A)
        listed = chair.open("/sheets/day")
        assert SAMPLES in listed
        assert "其他轮次" not in listed, "nothing is marked there yet"
        for judge, shown in ((chair, ["样例甲", "看法差异"]), (visitor(B), ["样例甲"])):
            page = judge.open(SAMPLES)
            assert [words for words in ("样例甲", "样例乙", "看法差异") if words in page] == shown
        chair.open("/samples/2/drill", status=404)

    def test_judge_sees_reference_marks_only_after_scoring_the_sample(self, visitor):
        judge = visitor(B)
        page = judge.open(TRY)
        assert "看到第 1 项" in page
        assert "理由 1" not in page
        judge.open(COMPARISON, status=404)
        for entry, deviation in (("20", "少 4 分"), ("25", "多 1 分")):
            assert judge.fill_in(TRY, **MARKS | {"m3-entry": entry}).location == COMPARISON
            assert re.search(f"{deviation}.*理由 3.*一致.*门牌褪色", judge.open(COMPARISON).words)
        assert "已试评" in judge.open(SAMPLES)
        visitor(A).open(COMPARISON, status=404)

    def test_refused_practice_sheet_keeps_the_typed_values(self, in_db, visitor):
        response = visitor(A).fill_in(TRY, status=422, **{"m1-entry": "1", "m3-entry": "30.5"})
        for words in ("满分 30 分，不能超过", "这一项未评", "扣分要写明原因", 'value="30.5"'):
            assert words in response
        assert in_db(lambda: count_of(PracticeSheet)) == 0

    def test_sample_is_not_found_for_users_outside_the_panel(self, visitor):
        for login in ("gu", "lin", "feng"):
            visitor(login).open(TRY, status=404)
            visitor(login).post(TRY, status=404, **MARKS)

    def test_practice_sheet_is_read_only_after_scoring_closes(self, visitor, in_db):
        judge = visitor(A)
        judge.fill_in(TRY, **MARKS | {"m3-entry": "24"})
        assert "再试一次" in judge.open(COMPARISON)
        in_db(lambda: set_stage(Stage.DELIBERATING))
        assert "试评已经结束" in judge.post(TRY, status=409, **MARKS)
        assert "再试一次" not in judge.open(COMPARISON)
        assert SAMPLES not in judge.open("/sheets/day")


class TestTheOffice:
    def test_office_can_save_a_sample_in_several_steps(self, lin):
        new, edit = "/rounds/1/samples/new", "/samples/3/edit"
        first = {"name": "样例丙", "text": "总体尚好", "text_1": "门牌褪色", "entry_1": "1", "reason_1": "两处"}
        assert "满分 30 分" in lin.fill_in(new, status=422, entry_3="31", **first)
        assert lin.fill_in(new, **first).location == edit
        page = lin.open(edit)
        assert "还有 2 项未填写" in page
        assert first.items() <= page.form(edit)["fields"].items()
        lin.fill_in(edit, text_2="有坡道", entry_2="A", reason_2="齐全", text_3="有岗位", entry_3="20", reason_3="一般")
        assert "可以试评" in lin.open(edit)
        lin.submit(page, edit, status=409, name="改名")
        assert "请选择照片" in lin.post("/samples/3/files")

    def test_sample_can_be_copied_to_another_round_only_once(self, in_db, lin):
        in_db(lambda: opened(title="另一轮"))
        lin.fill_in("/rounds/2/drill", "/rounds/2/samples/copies")
        lin.post("/rounds/2/samples/copies", sample="2", status=409)

    def test_removing_a_sample_deletes_its_practice_sheets(self, in_db, lin, visitor):
        visitor(A).fill_in(TRY, **MARKS)
        lin.fill_in("/samples/1/removal")
        assert in_db(lambda: [count_of(model) for model in (Sample, PracticeSheet, PracticeMark)]) == [1, 0, 0]

    def test_office_sees_anonymous_disagreements_once_three_judges_have_scored_the_sample(self, lin, visitor):
        readings = f"{SAMPLES}/readings"
        for login, entry in ((A, "11"), (B, "24"), ("judge-c", "24")):
            assert "还不到 3 位" in lin.open(readings)
            visitor(login).fill_in(TRY, **MARKS | {"m3-entry": entry})
        page = lin.open(readings)
        assert [words for words in ("相差 13 分", "样例乙", "评委a", ">11") if words in page] == ["相差 13 分"]
        visitor(B).open(readings, status=403)
