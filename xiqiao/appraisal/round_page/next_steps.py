"""Next step on the page of a round: one sentence and its buttons."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from flask import url_for

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.panel.slips import slips_of
from xiqiao.appraisal.queries import (
    count_open_objections,
    count_undecided_recusals,
    judged_stations,
    own_judge,
    round_for,
)
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import ResultSet, SignOff
from xiqiao.appraisal.results.progress import progress_of
from xiqiao.appraisal.results.queries import valid_set, why_outdated
from xiqiao.appraisal.round_page.buttons import act_on
from xiqiao.appraisal.rounds.blockers import blockers, stage_warnings
from xiqiao.appraisal.rounds.stages import REVIEWING, Stage
from xiqiao.appraisal.settings import SUGGEST_TEAMS_ABOVE
from xiqiao.appraisal.shared_marks.system_figures import (
    SystemFigure,
    change_lines,
    figures_fingerprint,
    outdated_figures,
)
from xiqiao.appraisal.sign_offs.actions import signing_fingerprint, step_blockers, step_to_sign, waiting_sign_off
from xiqiao.appraisal.sign_offs.blockers import Blocker
from xiqiao.appraisal.sign_offs.signed_lists import changes_since_signing, has_outdated_signature
from xiqiao.appraisal.stations.names import distinct_names
from xiqiao.appraisal.stations.queries import places_to_enter
from xiqiao.appraisal.stations.versions import application_versions
from xiqiao.core.authority import may, require_user
from xiqiao.core.clock import now, today
from xiqiao.core.display.buttons import Button
from xiqiao.core.display.formatting import day, first_five
from xiqiao.core.labels import TownText
from xiqiao.organisation.town_names import town_wording

#: Label and endpoint of the button for each `Blocker.part` that is resolved on another page.
REMEDIES = {
    "rules": ("修改", "round.edit"),
    "stations": ("添加站点", "station.enter"),
    "panel": ("查看评审组", "panel.show"),
    "teams": ("分配评委", "team.show"),
    "shared_marks": ("录入统一核查项", "shared_mark.index"),
    "office_figures": ("党建办录入", "office_figure.edit"),
    "results": ("查看结果", "result.index"),
    "objections": ("答复异议", "objection.index"),
    "upheld": ("更正成立的异议", "objection.index"),
    "amendments": ("更正", "publication_amendment.index"),
}
#: Sentence and button label by the next stage, shown when nothing blocks it.
READY: dict[Stage | None, tuple[str, str]] = {
    Stage.APPLYING: ("评定办法和考评表齐了，开始以后不再改", "开始申报"),
    Stage.SCREENING: (TownText("没有待镇初审的申报"), "结束申报"),
    Stage.SCORING: ("可以开始评分", "开始评分"),
    Stage.DELIBERATING: ("评分表已全部提交", "结束评分并计算星级"),
}


class DueStep(NamedTuple):
    """Sentence about what is to be done next, with its links and buttons. The main one comes first."""

    text: str
    acts: Sequence[Button] = ()
    #: The changed 系统数据 that the buttons decide on.
    figure_changes: Sequence[str] = ()
    #: True if nothing is left but to sign the list of stars.
    is_signing: bool = False


def next_step(round_: Round, to_review: Sequence[Station]) -> DueStep:
    """Return this person's next step. Applications that await their review come before everything else."""
    if to_review:
        values = {"act": "pass", "everything": len(to_review), "seen": application_versions(to_review)}
        pass_button = act_on(round_, "全部通过", endpoint="round.move_stations", **values)
        return DueStep(f"{len(to_review)} 个站点的申报待您审核", [pass_button])
    if round_.stage in REVIEWING:
        return _reviewing_step(round_)
    if not may("keep_rounds") or not round_.stage.next:
        return DueStep(round_.switches.explanation, list(_general_acts(round_)))
    if round_.switches.scores and (count := _count_judges_without_slip(round_)):
        issue_button = Button("制发评委条", url_for("judge_slip.issue", round_id=round_.id), values={})
        return DueStep(f"{count} 名评委没有账号，要有评委条才能评分", [issue_button])
    if reasons := blockers(round_):
        return _blocked_step(round_, reasons)
    return _ready_step(round_)


def _ready_step(round_: Round) -> DueStep:
    """Return the step that begins the next stage once nothing blocks it, with any button to fill the panel first."""
    text, label = READY[round_.next_stage]
    if round_.switches.applies and (places := places_to_enter(round_)):
        text = f"{town_wording(text)}。{first_five(distinct_names(places).values())}还没有申报，结束以后不能再报"
    advance_button = act_on(round_, label, endpoint="round.move_on", version=round_.version)
    if figures := outdated_figures(round_, now()):
        return _figures_step(round_, figures)
    if round_.switches.scores and stage_warnings(round_):  # some stations would get no score
        override_button = act_on(
            round_, "仍然结束评分", endpoint="round.move_on", version=round_.version, is_confirmed="y"
        )
        return DueStep(text, [act_on(round_, "添加评委", endpoint="panel.appoint"), override_button])
    has_many_stations = round_.next_stage is Stage.SCORING and len(judged_stations(round_)) > SUGGEST_TEAMS_ABOVE
    if has_many_stations and round_.judges_each is None:
        return DueStep(text, [advance_button, act_on(round_, "先给评委分组", endpoint="team.show")])
    return DueStep(text, [advance_button])


def _figures_step(round_: Round, figures: Sequence[SystemFigure]) -> DueStep:
    """Return the step that closes scoring with the new 系统数据 or with the old ones."""
    values = {"version": round_.version, "seen": figures_fingerprint(figures)}
    acts = []
    if stage_warnings(round_):
        values["is_confirmed"] = "y"
        acts.append(act_on(round_, "添加评委", endpoint="panel.appoint"))
    for choice, label in (("new", "按新的数据结束评分"), ("old", "按原来的数据结束评分")):
        acts.append(act_on(round_, label, endpoint="round.move_on", figures=choice, **values))
    return DueStep("评分表已全部提交。系统数据提取以后又有变动：", acts, figure_changes=change_lines(figures))


def _count_judges_without_slip(round_: Round) -> int:
    """Count the judges who owe a sheet, and need a slip to open it."""
    judge_ids = {judge_id for judge_id, slip in slips_of(round_).items() if slip is None}
    return sum(judge.id in judge_ids for judge, _ in progress_of(round_).owed) if judge_ids else 0


def _blocked_step(round_: Round, reasons: Sequence[Blocker]) -> DueStep:
    """Return a step that names the blockers, with buttons to the pages that resolve them."""
    parts = {blocker.part for blocker in reasons}
    if not round_.takes_stations:  # 加站点 would be refused
        parts.discard("stations")
    acts = [act_on(round_, label, endpoint=endpoint) for part, (label, endpoint) in REMEDIES.items() if part in parts]
    return DueStep("；".join(blocker.subject for blocker in reasons), acts)


def _reviewing_step(round_: Round) -> DueStep:
    """Return the next step in 签字 and 公示.

    Objections and outdated results come first, because they can change the stars and so void any signature. The
    signatures follow, the most advanced state first, since a signed short round can still go on to a 公示.
    """
    if may("read_objections") and (count := count_open_objections(round_)):
        return DueStep(f"{count} 件异议待答复", [act_on(round_, "答复异议", endpoint="objection.index")])
    if not may("read_results", round_):
        text = _signed_text(round_) if round_.is_signed else round_.switches.explanation
        return DueStep(text, list(_general_acts(round_)))
    if round_.stage is Stage.DELIBERATING and not round_.is_signed and (count := count_undecided_recusals(round_)):
        return DueStep(f"还有 {count} 项回避没有认定", [act_on(round_, "查看评审组", endpoint="panel.show")])
    results = valid_set(round_)
    stage_to_sign = step_to_sign(round_)
    if results and (reason := why_outdated(results)):
        buttons = [recalculation_button(results)] if may("keep_review", round_) else []
        sequel = "发布更正公告" if round_.stage is Stage.NOTICE else "重新签字"
        return DueStep(f"{reason}星级有变化的，要{sequel}。", buttons)
    if stage_to_sign and (sign_off := waiting_sign_off(round_, stage_to_sign)):
        return _confirmation_step(round_, stage_to_sign, sign_off)
    if stage_to_sign and not blockers(round_):
        advance_button = act_on(
            round_, f"进入“{stage_to_sign.label}”", endpoint="round.move_on", version=round_.version
        )
        return DueStep("两个人都已签字", [advance_button] if may("keep_rounds") else [])
    if round_.is_signed:
        if results and has_outdated_signature(round_, results):
            changes = "，".join(changes_since_signing(round_, results))
            cause = f"星级有变化：{changes}" if changes else "名单在签字以后改动过"
            return DueStep(f"{cause}。请打印新的名单，重新签字", is_signing=True)
        return DueStep(_signed_text(round_), [Button("现有星级", url_for("star.index"))])
    return _signing_step(round_, results)


def _signed_text(round_: Round) -> str:
    if round_.stars_since and round_.stars_since != round_.signed_on:
        return f"已签字，星级已生效，有效期仍从{day(round_.stars_since)}算起"
    return "已签字，星级已生效"


def _confirmation_step(round_: Round, stage_to_sign: Stage, sign_off: SignOff) -> DueStep:
    """Return the next step after the first signature, with the button for the person who may confirm it."""
    if reasons := step_blockers(round_, today()):  # they arose after the first signature
        return _blocked_step(round_, reasons)
    text = f"{sign_off.prepared_by_name}已按{sign_off.minute}提交，等复核人或{town_wording('镇领导')}核对"
    if not may("confirm_results", round_) or sign_off.prepared_by_id == require_user().id:
        return DueStep(text)
    label = f"核对无误，进入“{stage_to_sign.label}”"
    values = {"sign_off": sign_off.id, "version": round_.version, "seen": signing_fingerprint(round_)}
    return DueStep(text, [act_on(round_, label, endpoint="signed_list.confirm", **values)])


def _signing_step(round_: Round, results: ResultSet | None) -> DueStep:
    """Return the step before the first signature: decide any open stars, then sign or enter the minutes."""
    is_in_notice = round_.stage is Stage.NOTICE
    undecided = [line for line in lines_of(results) if line.decision is None] if results else []
    # Before the 公示, signing accepts the computed stars, so only ties at the edge of a quota need a decision.
    to_decide = undecided if is_in_notice else [line for line in undecided if line.result.is_undecided]
    if to_decide:
        first_line = to_decide[0]
        url = url_for("review.decide", round_id=round_.id, station_id=first_line.result.station_id)
        text = f"{first_five(line.name for line in to_decide)}要由评审会定星级"
        return DueStep(text, [Button(f"定{first_line.name}的星级", url)] if may("keep_review", round_) else [])
    if not is_in_notice:
        return DueStep("星级名单待评委签字", is_signing=True)
    reasons = step_blockers(round_, today())
    return _blocked_step(round_, reasons) if reasons else DueStep(TownText("公示期满，请登记镇党委会议纪要"))


def _general_acts(round_: Round) -> Iterator[Button]:
    """Yield the buttons for a person who cannot advance the round, and for a round that has ended."""
    if round_.can_resume and may("stop_round", round_):
        yield act_on(round_, "恢复评定", endpoint="round.resume", version=round_.version)
    if round_.switches.applies and may("enter_stations"):
        yield act_on(round_, "申报站点", endpoint="station.enter")
    if round_.switches.scores and own_judge(round_, require_user().id):
        yield Button("进入评分", url_for("day.show"))
    if may("read_stars", round_):
        yield act_on(round_, "查看公示", endpoint="publication.show")


def recalculation_button(results: ResultSet) -> Button:
    """Return the button for outdated results: a link to the missing sheets if there are any, else 重新计算."""
    round_ = round_for(results.round_id)
    if missing := progress_of(round_).missing:
        return act_on(round_, f"未提交名单（{missing} 张）", endpoint="progress.show")
    if round_.stage is Stage.DELIBERATING:  # before the 公示, the office need not type a reason
        return act_on(round_, "重新计算", endpoint="result.recalculate", reason="评分或者登记有变动")
    return act_on(round_, "重新计算", endpoint="result.recalculate")
