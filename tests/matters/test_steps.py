"""What follows from the steps: next, until when, which lamp. Tables of cases; no database."""

from datetime import date, timedelta
from itertools import product

import pytest

from xiqiao.calendar.days.working_days import Days
from xiqiao.matters.deadlines import Countdown, answer_due_on, deadline_of, next_deadline_start
from xiqiao.matters.models import NO_LIMIT, Level, Matter, MatterState, Skipping, Step, Track
from xiqiao.matters.steps import MEETINGS, done_in_entry_order, omitted_step_names, steps_now
from xiqiao.matters.workflow.days import order_error, proposed_day, raised_on

FRIDAY, MONDAY = date(2026, 3, 6), date(2026, 3, 9)
NO_NOTICES = Days({}, frozenset())
NO, FREELY, EXPLAINED = Skipping.NO, Skipping.FREELY, Skipping.EXPLAINED


def way(*steps):
    """Return steps from (name, skipping, working days, is_done), in this order."""
    return [
        Step(
            id=number,
            position=number,
            name=name,
            level=Level.HOLDER,
            entry="text",
            skipping=skipping,
            days=days,
            more_days=0,
            until=None,
            done_on=FRIDAY if is_done else None,
        )
        for number, (name, skipping, days, is_done) in enumerate(steps, 1)
    ]


SMALL = [("受理", NO, 1), ("交办", FREELY, 0), ("办理", FREELY, 5), ("答复", NO, 1), ("回访", EXPLAINED, 5)]


@pytest.mark.parametrize(
    ("count", "now", "due"),
    [
        (0, ["受理"], MONDAY),
        (1, ["交办", "办理", "答复"], date(2026, 3, 16)),  # the days of what may be passed over go to the answer
        (3, ["答复"], date(2026, 3, 16)),  # whether that was passed over or done
        (4, ["回访"], date(2026, 3, 13)),
        (5, [], None),
    ],
)
def test_available_steps_and_deadline_of_a_matter_depend_on_its_completed_steps(count, now, due):
    steps = way(*((*step, number < count) for number, step in enumerate(SMALL)))
    assert [step.name for step in steps_now(steps)] == now
    found = deadline_of(steps, FRIDAY, NO_NOTICES)
    assert (found.day if found else None) == due


@pytest.mark.parametrize(
    ("due", "lamp", "words"),
    [
        (date(2026, 3, 5), "逾期", "逾期 1 个工作日"),
        (date(2026, 3, 2), "逾期", "逾期 4 个工作日"),
        (FRIDAY, "快到期", "今天到期"),
        (date(2026, 3, 7), "快到期", "3月7日到期"),
        (MONDAY, "快到期", "还有 1 个工作日"),
        (date(2026, 3, 10), "按期", "还有 2 个工作日"),
        (NO_LIMIT, None, None),
    ],
)
def test_matter_countdown_shows_an_urgency_label_and_the_time_left(due, lamp, words):
    countdown = Countdown(FRIDAY, MONDAY, NO_NOTICES)
    matter = Matter(state=MatterState.OPEN, due_on=due)
    found = countdown.lamp(matter)
    assert (found.label if found else None) == lamp
    assert words is None or countdown.time_left_text(matter) == words
    assert countdown.lamp(Matter(state=MatterState.DONE, due_on=due)) is None


def test_matter_is_not_called_urgent_on_the_day_it_is_filed_unless_it_is_due_then():
    countdown = Countdown(FRIDAY, MONDAY, NO_NOTICES)
    matters = [Matter(state=MatterState.OPEN, begun_on=FRIDAY, due_on=due) for due in (FRIDAY, MONDAY)]
    assert [countdown.lamp(matter).label for matter in matters] == ["快到期", "按期"]


def decided(*entries, days=5):
    """Return a finished decision with these steps. `days`: how long each notice was posted, of five days."""
    return [
        Step(
            position=number,
            name=f"第{number}步",
            entry=entry,
            skipping=Skipping.EXPLAINED,
            done_on=FRIDAY,
            is_skipped=False,
            until=FRIDAY + timedelta(days=5 - days) if entry == "notice" else None,
        )
        for number, entry in enumerate(entries, 1)
    ]


FOUR = ("voting.village_proposal", "voting.village_consultation", "voting.village_members", "voting.representatives")


@pytest.mark.parametrize(
    ("track", "way", "left_out"),
    [
        (Track.VILLAGE, decided(*FOUR, "notice", "notice"), []),
        (Track.VILLAGE, decided(*FOUR[:2], "notice", "notice"), ["党员大会审议", "村民（代表）会议决议"]),
        (Track.VILLAGE, decided("text", "text", "text", "text", "notice"), [*MEETINGS[Track.VILLAGE], "实施结果公开"]),
        (Track.VILLAGE, decided(*FOUR, "notice", "notice", days=1), ["第5步提前结束", "第6步提前结束"]),
        (Track.COOPERATIVE, decided("text", "notice", "notice"), ["村党组织审议", "户代表会议决议"]),
    ],
)
def test_required_steps_missing_from_a_decision_are_listed_as_omitted(track, way, left_out):
    assert omitted_step_names(track, way) == left_out


def test_skipped_step_counts_as_omitted_unless_it_is_optional():
    steps = decided("text", *FOUR, "notice", "notice")
    steps[0].is_skipped = True
    assert omitted_step_names(Track.VILLAGE, steps) == ["第1步"]
    steps[0].skipping = FREELY
    assert omitted_step_names(Track.VILLAGE, steps) == []


def test_every_allowed_combination_of_meetings_completes_a_decision():
    for track, *meetings in (
        (Track.VILLAGE, "committee", "village_consultation", "resolution", "villagers households collective"),
        (
            Track.COOPERATIVE,
            "committee village_proposal resolution village_members",
            "cooperative_households households villagers representatives collective",
        ),
    ):
        for votes in product(*map(str.split, meetings)):
            assert not omitted_step_names(track, decided(*votes, "notice", "notice")), votes


def test_matter_history_shows_steps_in_the_order_in_which_they_were_entered():
    steps = way(*((*step, True) for step in SMALL))
    for step in steps:
        step.entered_at = MONDAY if step.name == "受理" else FRIDAY
        step.is_skipped = step.name in ("交办", "回访")
    assert [step.name for step in done_in_entry_order(steps)] == ["办理", "答复", "回访", "受理"]


def test_friday_deadline_is_one_working_day_overdue_on_saturday():
    assert Countdown(date(2026, 3, 7), MONDAY, NO_NOTICES).time_left_text(Matter(due_on=FRIDAY)) == "逾期 1 个工作日"


def test_rating_entered_without_a_unit_is_attributed_to_the_reporter():
    for entry, by_unit, author in (("rating", "", "反映人"), ("rating", "东一", "东一 冯"), ("evaluation", "", "冯")):
        assert Step(entry=entry, satisfaction="fairly", by_unit=by_unit, by_name="冯").author == author


def march(number):
    return date(2026, 3, number)


def with_a_gap():
    """Return a matter whose fourth step is open, after a skipped one and before a notice, and that step."""
    steps = way(*[("办理", NO, 1, True)] * 6)
    for step, number in zip(steps, (3, 5, 7, 0, 20, 22), strict=True):
        step.done_on = march(number) if number else None
    steps[2].is_skipped = True
    steps[4].entry, steps[4].since = "notice", MONDAY
    return Matter(steps=steps, begun_on=FRIDAY, since=FRIDAY), steps[3]


def test_step_date_must_lie_between_the_dates_of_its_neighbours():
    matter, step = with_a_gap()
    assert [order_error(matter, step, march(on))[:4] for on in (4, 5, 9, 10)] == ["日期早于", "", "", "日期晚于"]
    assert [proposed_day(matter, step, march(on)).day for on in (4, 8, 10)] == [5, 8, 9]
    assert raised_on(matter) == march(3)
    assert next_deadline_start(matter, step, march(25)) == march(22), "a later step is done"


def test_date_of_an_undone_step_is_proposed_when_the_step_is_entered_again():
    matter, step = with_a_gap()
    matter.steps.append(Step(id=9, name="办理（已撤回）", entry="event.note", done_on=FRIDAY))
    assert proposed_day(matter, step, MONDAY) == FRIDAY
    matter.steps[0].id = 10
    assert proposed_day(matter, step, MONDAY) == MONDAY, "it was done again since"


def test_matter_has_an_answer_due_date_only_if_a_pending_answer_has_a_deadline():
    for entry, done_on, due_on, expected in (
        ("answer", None, MONDAY, MONDAY),
        ("answer", FRIDAY, MONDAY, None),
        ("answer", None, NO_LIMIT, None),
        ("text", None, MONDAY, None),
    ):
        assert answer_due_on(Matter(steps=[Step(entry=entry, done_on=done_on)], due_on=due_on)) == expected


def test_only_reports_and_projects_have_provisional_titles():
    titled = [Matter(title="东一，3月5日", track=track).has_title for track in Track]
    assert titled == [False, True, False, True, True]
