"""Buttons on the page of a round: those of the next step, and the rare ones in 更多操作."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from flask import url_for

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.results.models import AdjustmentKind, ResultSet, SignOff
from xiqiao.appraisal.results.queries import valid_set, why_outdated
from xiqiao.appraisal.results.review import lines_of
from xiqiao.appraisal.results.sign_offs import content_blockers, has_outdated_signature, step_to_sign, waiting_sign_off
from xiqiao.appraisal.rounds.blockers import blockers, warnings
from xiqiao.appraisal.rounds.judge_slips import slips_of
from xiqiao.appraisal.rounds.queries import judged_stations, open_objections, own_judge, round_for
from xiqiao.appraisal.rounds.stages import REVIEWING, UNTIL_CLOSE, Blocker, Stage
from xiqiao.appraisal.rounds.table_corrections import why_not_reword
from xiqiao.appraisal.settings import MOST_STATIONS
from xiqiao.appraisal.sheets.progress import progress_of
from xiqiao.appraisal.sheets.shared_marks import shared_indicators
from xiqiao.core.authority import may, person_here
from xiqiao.core.clock import today
from xiqiao.core.text import first_names

#: Label and endpoint of the button for each `Blocker.part`. Other parts are solved on the page itself, or by waiting.
REMEDIES = {
    "rules": ("去修改", "round.edit"),
    "stations": ("加站点", "station.enter"),
    "panel": ("看评审组", "panel.show"),
    "teams": ("去分组", "team.show"),
    "shared_marks": ("录入集体采集", "shared_mark.index"),
    "results": ("看结果", "result.index"),
    "objections": ("去答复", "objection.index"),
    "upheld": ("去更正", "objection.index"),
    "amendments": ("去更正", "publication_amendment.index"),
}
#: Sentence and button if nothing prevents the next stage, by present stage.
READY = {
    Stage.PREPARING: ("评定办法和指标表齐了，开始以后不再改", "开始申报"),
    Stage.APPLYING: ("没有等镇初审的申报", "结束申报"),
    Stage.SCREENING: ("参评站点和评委齐了", "开始评分"),
    Stage.SCORING: ("评分表都交了", "结束评分，看星级"),
}


class RoundAct(NamedTuple):
    """Link, or with `values` a button that posts them."""

    label: str
    url: str
    values: Mapping[str, Any] | None = None


def act_on(round_: Round, label: str, endpoint: str, **values: Any) -> RoundAct:
    """Return the link to a page of the round, or the button that posts these values there."""
    return RoundAct(label, url_for(endpoint, round_id=round_.id), values or None)


class DueStep(NamedTuple):
    """Next step of a round in words, with its buttons, the main one first."""

    text: str
    acts: Sequence[RoundAct] = ()


def next_step(round_: Round, to_review: Sequence[Station]) -> DueStep:
    """Return the next step of this person. `to_review`: applications that this person has to review."""
    if to_review:
        pass_all = act_on(round_, "全部通过", "round.move_stations", act="pass", everything=len(to_review))
        return DueStep(f"{len(to_review)} 个站点的申报等您审核", [pass_all])
    if round_.stage in REVIEWING:
        return _reviewing_step(round_)
    if not may("keep_rounds") or not round_.stage.next:
        return DueStep(round_.switches.explanation, list(_reader_acts(round_)))
    if round_.switches.scores and (count := _judges_without_slip(round_)):
        issue = RoundAct("制发评委条", url_for("judge_slip.issue", round_id=round_.id), values={})
        return DueStep(f"{count} 名评委没有账号，要有评委条才能评分", [issue])
    if reasons := blockers(round_):
        return _blocked_step(round_, reasons)
    begins_scoring = round_.next_stage is Stage.SCORING
    text, label = READY[Stage.SCREENING if begins_scoring else round_.stage]
    onward = act_on(round_, label, "round.move_on", version=round_.version)
    if round_.switches.scores and warnings(round_):
        anyway = act_on(round_, "仍然结束评分", "round.move_on", version=round_.version, is_confirmed="y")
        return DueStep(text, [act_on(round_, "加评委", "panel.appoint"), anyway])
    are_many = begins_scoring and len(judged_stations(round_)) > MOST_STATIONS
    if are_many and round_.judges_each is None:
        return DueStep(text, [onward, act_on(round_, "先给评委分组", "team.show")])
    return DueStep(text, [onward])


def _judges_without_slip(round_: Round) -> int:
    """Count the judges who owe a sheet, and need a slip to open it."""
    without_slip = {judge_id for judge_id, slip in slips_of(round_).items() if slip is None}
    return sum(judge.id in without_slip for judge, _ in progress_of(round_).owed) if without_slip else 0


def _blocked_step(round_: Round, reasons: Sequence[Blocker]) -> DueStep:
    """Return the reasons against the next stage, with buttons to the pages where they are solved."""
    parts = {blocker.part for blocker in reasons}
    if not round_.takes_stations:
        parts.discard("stations")
    remedies = [remedy for part, remedy in REMEDIES.items() if part in parts]
    acts = [act_on(round_, label, endpoint) for label, endpoint in remedies]
    return DueStep("；".join(blocker.subject for blocker in reasons), acts)


def _reviewing_step(round_: Round) -> DueStep:
    """Return the next step in 签字 and 公示."""
    if may("read_objections") and (count := open_objections(round_)):
        return DueStep(f"{count} 件异议等答复", [act_on(round_, "去答复", "objection.index")])
    if not may("read_results", round_):
        text = "已签字，星级已生效" if round_.is_signed else round_.switches.explanation
        return DueStep(text, list(_reader_acts(round_)))
    results = valid_set(round_)
    step = step_to_sign(round_)
    if results and (reason := why_outdated(results)):
        return DueStep(f"{reason}星级有变化的，要重新签字。", [renewal(results)] if may("keep_review", round_) else [])
    if step and (sign_off := waiting_sign_off(round_, step)):
        return _second_signature(round_, step, sign_off)
    if step and not blockers(round_):
        onward = act_on(round_, f"进入“{step.label}”", "round.move_on", version=round_.version)
        return DueStep("两个人都已签字", [onward] if may("keep_rounds") else [])
    if round_.is_signed:
        if has_outdated_signature(round_, results):
            return DueStep("星级有变化，请打印新的名单，重新签字")
        return DueStep("已签字，星级已生效", [RoundAct("现有星级", url_for("star.index"))])
    return _first_signature(round_, results)


def _second_signature(round_: Round, step: Stage, sign_off: SignOff) -> DueStep:
    """Return the next step after the first signature, with the button for the person who may confirm it."""
    text = f"{sign_off.prepared_by_name}已按{sign_off.minute}提交，等复核人或镇领导核对"
    if not may("confirm_results", round_) or sign_off.prepared_by_id == person_here().id:
        return DueStep(text)
    label = f"核对无误，进入“{step.label}”"
    return DueStep(text, [act_on(round_, label, "signed_list.confirm", sign_off=sign_off.id, version=round_.version)])


def _first_signature(round_: Round, results: ResultSet | None) -> DueStep:
    """Return the next step before the first signature: open stars, then the list or the minute of the meeting."""
    is_public = round_.stage is Stage.NOTICE
    undecided = [line for line in lines_of(results) if line.decision is None] if results else []
    if to_decide := [line for line in undecided if is_public or line.result.is_undecided]:
        first_line = to_decide[0]
        url = url_for("review.decide", round_id=round_.id, station_id=first_line.result.station_id)
        text = f"{first_names(line.name for line in to_decide)}要由评审会定星级"
        return DueStep(text, [RoundAct(f"定{first_line.name}的星级", url)] if may("keep_review", round_) else [])
    if not is_public:
        return DueStep("打印名单，请评委签字")
    reasons = content_blockers(round_, today())
    return _blocked_step(round_, reasons) if reasons else DueStep("公示期满，请登记镇党委会议纪要")


def _reader_acts(round_: Round) -> Iterator[RoundAct]:
    """Yield the buttons for people outside the office."""
    if round_.can_resume and may("stop_round", round_):
        yield act_on(round_, "恢复这一轮", "round.resume", version=round_.version)
    if round_.switches.applies and may("enter_stations"):
        yield act_on(round_, "申报站点", "station.enter")
    if round_.switches.scores and own_judge(round_, person_here().id):
        yield RoundAct("去评分", url_for("day.show"))
    if may("read_stars", round_):
        yield act_on(round_, "看公示", "publication.show")


def rare_acts(round_: Round) -> list[RoundAct]:
    """Return the lines of 更多操作 for this person and stage."""
    acts = [act_on(round_, label, endpoint) for is_offered, label, endpoint in _rare_acts(round_) if is_offered]
    if may("keep_review") and round_.switches.corrects:
        adjust = partial(url_for, "review.adjust", round_id=round_.id)
        acts += [RoundAct(f"登记{kind.label}", adjust(kind=kind.value)) for kind in AdjustmentKind]
    if may("keep_rounds") and round_.stage.previous:
        label = f"退回“{round_.stage.previous.label}”"
        acts.append(act_on(round_, label, "round.move_back", version=round_.version))
    if round_.is_signed and may("keep_review"):
        acts.append(act_on(round_, "撤回“签好了”", "signed_list.withdraw_signing", version=round_.version))
    if round_.stage.next and may("stop_round", round_):
        acts.append(act_on(round_, "终止这一轮", "round.stop"))
    return acts


def _rare_acts(round_: Round) -> Iterator[tuple[object, str, str]]:
    """Yield whether the act is offered, its label and its endpoint, in the order of the work."""
    switches = round_.switches
    is_closed = switches.shows_results
    is_marked = switches.scores or switches.corrects
    may_keep = may("keep_rounds")
    may_read = may("read_results", round_)
    can_change_panel = round_.stage in UNTIL_CLOSE
    may_return_sheets = may("lead_panel", round_) and is_marked
    yield may_keep and switches.sets_up, "修改评定办法", "round.edit"
    yield may_keep and not switches.sets_up and not why_not_reword(round_), "改指标表里的错字", "table.edit"
    yield may_keep and round_.takes_stations, "加站点", "station.enter"
    yield may_keep and can_change_panel, "加评委", "panel.appoint"
    yield may("read_panel", round_), "评委、回避、未到站", "panel.show"
    yield can_change_panel and own_judge(round_, person_here().id), "申报自己的回避", "recusal.own"
    yield may_keep and can_change_panel, "评委分组", "team.show"
    has_guests = any(judge.account.is_guest for judge in round_.active_judges)
    yield may("keep_slips") and has_guests, "评委条", "judge_slip.show"
    yield may("read_panel", round_) and not is_closed, "实地评分日程", "site_visit.index"
    yield switches.practises and may("read_practice", round_), "试评", "practice.index"
    sheets_label = "退回评分表" if may_return_sheets else "交过的评分表"
    yield may("read_progress", round_) and (may_return_sheets or may_read), sheets_label, "progress.show"
    yield is_marked and may("print_paper_sheets", round_), "纸质评分表", "paper.index"
    may_collect = is_marked and may("collect_marks", round_) and shared_indicators(round_)
    yield may_collect, "集体采集", "shared_mark.index"
    yield may_read and may("read_stars", round_), "公示稿", "publication.show"
    yield is_closed and may("read_objections", round_), "异议", "objection.index"
    yield may_read, "得分和评分底稿", "result.index"
    yield may_read, "评委诊断", "result_diagnostic.show"


def renewal(results: ResultSet) -> RoundAct:
    """Return the button that leads from outdated results to new ones: missing sheets, or another computation.

    Until the stars are public, the office need not write a reason for a new computation.
    """
    round_ = round_for(results.round_id)
    if missing := progress_of(round_).missing:
        return act_on(round_, f"还差 {missing} 张评分表，看谁没交", "progress.show")
    if round_.stage is Stage.DELIBERATING:
        return act_on(round_, "重新计算", "result.recalculate", reason="评分或者登记有变动")
    return act_on(round_, "重新计算", "result.recalculate")
