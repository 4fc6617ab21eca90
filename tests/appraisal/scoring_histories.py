"""What may happen to a station while judges score it, act by act; for random histories. `n` says whose and how.

There is one station, so that the acts meet.
"""

from dataclasses import replace

from tests.appraisal import histories
from tests.appraisal.papers import FULL
from tests.appraisal.rounds.helpers import JUDGES, LINES, indicator, judge_of, loaded_station, rubric_made
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.panel.actions import dismiss_judge, reinstate_judge
from xiqiao.appraisal.panel.models import RecusalKind, RecusalState
from xiqiao.appraisal.panel.recusals import note_absence, settle_recusal, undo_absence
from xiqiao.appraisal.queries import absences_of, recusals_of
from xiqiao.appraisal.results.progress import incomplete_sheets, progress_of
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.shared_marks.actions import collect_mark, correct_mark
from xiqiao.appraisal.sheets.inapplicable import apply_indicator_again, declare_inapplicable
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet, enter_mark
from xiqiao.appraisal.sheets.queries import effective_sheet, inapplicable_ids, shared_marks
from xiqiao.appraisal.sheets.submissions import missing_on, reopen_sheet, submit_sheet, withdraw_sheet
from xiqiao.appraisal.stations.actions import move_station


def rubric_with_much_optional():
    """Even what is collected may be 不适用."""
    lines = (replace(each, is_optional=True) if each.number == "4" else each for each in LINES)
    return rubric_made(*lines, name="满意度可不适用")


def judge_and_station(history, n):
    station = history.station(0)  # first, for it brings its round without the panel
    return judge_of(history.round_, JUDGES[n % len(JUDGES)]), station


def how(choices, n):
    """Choose an option, the same for all judges in a row."""
    return choices[n // len(JUDGES) % len(choices)]


def own_sheet(history, n):
    judge, station = judge_and_station(history, n)
    return effective_sheet(station, judge)


def complete(history, sheet):
    """Fill in the missing marks of a sheet, and hand it in."""
    for each in missing_on(sheet)[0]:
        enter_mark(sheet, each, MarkEntry(FULL[each.number]), **history.office)
    submit_sheet(sheet, version=sheet.version, **history.office)


def hand_in(history, n):
    judge, station = judge_and_station(history, n)
    complete(history, begin_sheet(station, judge, at=history.at))


def withdraw_it(history, n):
    if sheet := own_sheet(history, n):
        withdraw_sheet(sheet, **history.office)


def give_back(history, n):
    if sheet := own_sheet(history, n):
        reopen_sheet(sheet, "看错了", **history.office)


def collect(history, n):
    station = history.station(0)
    item = indicator(history.round_, "4")
    if there := shared_marks(station.id).get(item.id):
        correct_mark(
            station, item, "9,1", reason="漏计一人", second_name="周小敏", version=there.number, **history.office
        )
    else:
        collect_mark(station, item, "8,1", second_name="周小敏", **history.office)


def set_apart(history, n):
    """不适用, or it applies after all."""
    station = history.station(0)
    item = indicator(history.round_, how("224", n))
    if item.id in inapplicable_ids(station.id):
        apply_indicator_again(station, item, **history.office)
    else:
        declare_inapplicable(station, item, "站点在二楼", minute="纪要4号", **history.office)


def recuse(history, n):
    """Proposed, upheld or dismissed."""
    judge, station = judge_and_station(history, n)
    settle_recusal(
        judge,
        station,
        RecusalKind.RELATIVE,
        "近亲属",
        state=how(list(RecusalState), n),
        is_pinned=True,
        minute="纪要4号",
        **history.office,
    )


def be_absent(history, n):
    judge, station = judge_and_station(history, n)
    if judge.id in {absence.judge_id for absence, _, there in absences_of(history.round_) if there.id == station.id}:
        undo_absence(judge, station, by=history.office["by"])
    else:
        note_absence(judge, station, "没有到", **history.office)


def leave(history, n):
    """Let a judge leave the panel, or return to it."""
    judge, _ = judge_and_station(history, n)
    (dismiss_judge if judge.is_active else reinstate_judge)(judge, "工作变动", **history.office)


def close_station(history, n):
    """Let a station leave the round, or return to it."""
    station = history.station(0)
    to = StationState.LEFT if station.is_qualified else StationState.QUALIFIED
    move_station(station, to, opinion="装修", **history.office)


def close_scoring(history, n=0):
    round_ = history.round_
    advance(round_, version=round_.version, is_confirmed=True, **history.office)


def by_all(act):
    """Return an act that every judge tries."""

    def of_all(history, n):
        for place in range(len(JUDGES)):
            history.attempt(act, n // len(JUDGES) * len(JUDGES) + place)

    return of_all


#: While judges score.
ACTS = (
    hand_in, by_all(hand_in), by_all(hand_in), withdraw_it, give_back, by_all(give_back), by_all(give_back),
    histories.withdraw_a_return, histories.withdraw_a_return, collect, set_apart, set_apart, set_apart, recuse, recuse,
    by_all(recuse), be_absent, leave, close_station,
)  # fmt: skip
#: What may still be done of it once scoring has closed.
LATE_ACTS = (
    give_back, by_all(give_back), hand_in, histories.withdraw_a_return, set_apart, recuse, by_all(recuse),
)  # fmt: skip


def settle_everything(history):
    """Do what `blockers` ask for, so that scoring can close."""
    for recusal in recusals_of(history.round_):
        if recusal.state is RecusalState.PROPOSED:
            settle_recusal(
                recusal.judge,
                loaded_station(recusal.station_id),
                recusal.kind,
                "核实",
                is_pinned=True,
                state=RecusalState.UPHELD,
                **history.office,
            )
    if incomplete_sheets(history.round_):
        complete_sheets(history)
    for judge, stations in progress_of(history.round_).owed:
        for station in stations:
            complete(history, begin_sheet(loaded_station(station.id), judge, at=history.at))
    if progress_of(history.round_).uncollected:
        collect(history, 0)


def complete_sheets(history):
    """Return each incomplete sheet to its judge, who completes it."""
    for place in range(len(JUDGES)):
        judge, station = judge_and_station(history, place)
        sheet = effective_sheet(station, judge)
        if sheet is None or sheet.is_draft or not missing_on(sheet)[0]:
            continue
        if not judge.is_active:
            reinstate_judge(judge, "补评", **history.office)
        history.attempt(give_back, place)  # who stands aside is asked for nothing
