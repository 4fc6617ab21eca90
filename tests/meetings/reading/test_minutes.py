from pathlib import Path

import pytest

from tests.meetings.reading.examples import HELD, PEOPLE, examples, in_lines, read
from xiqiao.meetings.reading.facts import day_in, read_lecture
from xiqiao.meetings.reading.text import Minutes, RollName


@pytest.mark.parametrize(("text", "wanted"), [pytest.param(text, wanted, id=name) for name, text, wanted in examples()])
def test_usual_minutes_say_so_much_and_no_more(text, wanted):
    assert in_lines(read(text)) == wanted


def test_nothing_is_read_out_of_rules_questions_opinions_and_other_days():
    lines = (Path(__file__).parent / "no_facts.txt").read_text("utf-8").splitlines()
    assert {line: said for line in lines if (said := in_lines(read(line)))} == {}


def test_what_is_read_is_quoted_as_it_was_written():
    for name, text, _ in examples():
        reading = read(text)
        facts = [*([reading.attendance] if reading.attendance else []), *reading.votes, *reading.tasks]
        assert all(part in text for fact in facts for part in fact.words.split("…")), name


@pytest.mark.parametrize(
    ("text", "reason", "note"),
    [
        ("潘丽萍带孙子去外地请假。", "其他", "带孙子去外地"),
        ("潘丽萍因公外出请假。", "公出", "因公外出"),
        ("潘丽萍外出看病请假。", "因病", "外出看病"),
        ("潘丽萍因外出务工请假。", "外出务工", ""),
        ("潘丽萍生病请假。", "因病", ""),
        ("潘丽萍外出务工，其余同志都到会。", "外出务工", ""),
        ("除潘丽萍住院以外全体到会。", "因病", "住院"),
        ("缺席：潘丽萍（住院，何伟强陪护）。", "因病", "住院，何伟强陪护"),
        ("出席：刘\ue863、李少芬。潘丽萍住院请假。", "因病", "住院"),
    ],
)
def test_an_absence_keeps_its_reason_in_whole_words(text, reason, note):
    (absence,) = read(text).attendance.absent
    assert (absence.reason.label, absence.note) == (reason, note)


@pytest.mark.parametrize(
    ("text", "decision"),
    [
        ("支部书记陈志明主持。选举支部委员：温国雄9票，梁惠芳8票。", "election"),
        ("选举大会由书记主持，应选2名。温国雄9票，梁惠芳8票。", "election"),
        ("选举温国雄同志为支部书记，温国雄得3票。", "officers"),
        ("书记候选人温国雄得3票，当选。", "officers"),
    ],
)
def test_a_secretary_who_chairs_an_election_is_not_its_subject(text, decision):
    assert [vote.decision for vote in read(text).votes] == [decision]


def test_ballots_belong_to_their_own_vote():
    votes = read("讨论修路，赞成6票。讨论装灯，发出9张，收回8张，废票1张，赞成7票。").votes
    assert [(vote.issued, vote.returned, vote.invalid) for vote in votes] == [(None, None, 0), (9, 8, 1)]


@pytest.mark.parametrize("text", ["讨论修路，无废票；赞成6票。", "选举支委，无废票 温国雄5票，梁惠芳4票。"])
def test_the_next_figure_is_not_that_of_spoilt_ballots(text):
    assert [vote.invalid for vote in read(text).votes] == [0]


@pytest.mark.parametrize(
    "text", ["选举支委，温国雄5票（计票有错）。", "讨论接收冼嘉敏为预备党员，赞成3票。另有书面赞成2份。"]
)
def test_figures_with_an_addition_must_be_checked(text):
    (vote,) = read(text).votes
    assert vote.doubt


@pytest.mark.parametrize("times", ["19:10-20:30", "19:30-21:00", "3-2会议室"])
def test_a_span_of_time_is_not_the_day_of_the_meeting(times):
    assert day_in(f"时间：{times}，12月18日", HELD) == HELD


@pytest.mark.parametrize("written", ["2025/12/2", "二〇二五年十二月二日"])
def test_the_day_of_the_meeting_keeps_its_year(written):
    assert str(day_in(f"时间：{written}", HELD)) == "2025-12-02"


@pytest.mark.parametrize(
    ("written", "due_on"),
    [("明年年底", "2027-12-31"), ("2027年12月底", "2027-12-31"), ("下下周五", "2027-01-01"), ("大后天", "2026-12-21")],
)
def test_a_deadline_is_read_whole(written, due_on):
    assert [str(task.due_on) for task in read(f"由李少芬负责修路，{written}前完成。").tasks] == [due_on]


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("除陈明外，全体党员到会。", ["缺 陈明=- 到会李少芬、潘丽萍"]),
        ("潘丽萍没有参加学习，其余同志都到会。", ["缺 到会陈明、李少芬"]),
        ("潘丽萍在外地。其他人都到了。", ["缺 到会陈明、李少芬"]),
        ("陈明不在，其余都到会。", ["缺 到会李少芬、潘丽萍"]),
        ("李少芬领学，潘丽萍缺会，其余都到会。", ["缺 到会陈明、李少芬"]),
        ("会议决定，全体党员参加周六的义务劳动。", []),
        ("陈明主持。", ["会 主持陈明"]),
        ("主持人：陈明记录人：李少芬", ["会 主持陈明 记录李少芬"]),
        ("潘丽萍请假，陈明也请假，其余都到会。", ["缺 潘丽萍=- 陈明=- 到会李少芬"]),
        ("潘丽萍请假，陈明腰痛请假，其余都到会。", []),
        ("陈明因病请假（已按规定办手续）。其余都到会。", ["缺 到会李少芬、潘丽萍"]),
        ("陈明主持。列席人员： 无", ["会 主持陈明"]),
    ],
)
def test_a_short_name_is_read_and_never_taken_as_present_by_mistake(text, wanted):
    assert in_lines(read(text, (RollName(1, "陈明"), RollName(2, "李少芬"), RollName(3, "潘丽萍")))) == wanted


def test_nothing_is_read_of_a_name_that_others_have_too_or_that_is_part_of_a_longer_one():
    people = RollName(1, "黄建华（1960-03生）"), RollName(2, "黄建华（1988-11生）"), RollName(3, "李少")
    reading = read("黄建华请假。由黄建华负责除草。请李少芬明天前买灯。由李少负责修门。", people)
    assert (reading.attendance, [task.words for task in reading.tasks]) == (None, ["由李少负责修门"])


@pytest.mark.parametrize("row", ["李少芬、", "赞成6票，反对1票。", "李少芬6票，", "一致通过", "由李少芬负责修路，"])
def test_a_long_row_keeps_nobody_waiting(row):
    """With quadratic patterns each of these takes minutes."""
    assert len(read(row * (100_000 // len(row))).votes) <= 100


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("主讲人：陈志明（退休教师）\n陈志明以《一条水圳的故事》为题，讲了经过。", ("一条水圳的故事", "陈志明")),
        ("温国雄给大家上了一堂党课，题目是“廉洁过节”。", ("廉洁过节", "温国雄")),
        ("陈志明为李少芬等党员上党课。", ("", "陈志明")),
        ("陈志明主持并请党校老师讲党课。", ("", "")),
    ],
)
def test_a_lecture_is_known_by_its_title_and_who_gave_it(text, told):
    assert read_lecture(Minutes(text, PEOPLE, HELD)) == told
