"""得分一览表: the results as plain numbers, to be forwarded. It holds no judge's own marks and no reasons."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.queries import latest_publication, unpublished_stars
from xiqiao.appraisal.objections.indicator_lines import StationMarks, marks_by_station
from xiqiao.appraisal.policy import PUBLISHED
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.results.models import PublicationKind, ResultSet
from xiqiao.appraisal.results.papers import lines_by_station
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.parts import line_names
from xiqiao.appraisal.settings import LEAST_JUDGES
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.appraisal.sign_offs.actions import step_to_sign, waiting_sign_off
from xiqiao.appraisal.sign_offs.signed_lists import has_outdated_signature, is_computed_after_signing
from xiqiao.appraisal.stars.queries import stars_before
from xiqiao.core.display.formatting import day, moment
from xiqiao.imports.exports.workbooks import Sheet, Value, write_workbook

_HOW_COUNTED = (
    "评委打分的项是计入的评委的平均分，其余的项是录入或由系统提取的分。"
    "各项按考评表的分值，保留两位小数；有折算、权重或不适用的，得分不等于各项直接相加。"
    f"计入的评委不到 {LEAST_JUDGES} 名的，不列评委的平均分。原星级空着的，系统里没有以前的星级。按村（社区）顺序排列。"
)


def overview_workbook(round_: Round, results: ResultSet) -> bytes:
    """Build the workbook, with a row for each station in the order of the villages."""
    names = line_names(judged_indicators(round_))
    numbers = [indicator.number for indicator in names]
    marks = marks_by_station(results)
    old_stars = {place_id: STARS[star] for place_id, star in stars_before(round_).items()}
    rows = [
        [
            line.village,
            line.name,
            *_points(line, marks[line.result.station_id], numbers),
            *_stars(line, old_stars.get(line.result.station.place_id)),
        ]
        for line in lines_by_station(results)
    ]
    heads = [f"{name}\n{points_text(indicator.most)}分" for indicator, name in names.items()]
    state = _signature_text(round_, results)
    sheet = Sheet(
        "一览表",
        ("村（社区）", "站点", *heads, "加分", "减分", "得分", "星级", "原星级", "备注"),
        rows,
        title=f"{round_.title}得分一览表（{state}）",
        footer=[_HOW_COUNTED, f"第 {results.number} 次计算，{moment(results.made_at)}，校验码 {results.digest[:8]}。"],
        frozen_columns=2,
    )
    return write_workbook([sheet])


def _points(line: ResultLine, marks: StationMarks, numbers: Sequence[str]) -> list[Value]:
    """Return the mean of each line, 加分, 减分 and the score. They are all empty for a station without a score."""
    result = line.result
    if result.published is None:
        return [None] * (len(numbers) + 3)
    steps = result.derivation
    means: dict[str, Value] = {number: float(mean) for number, mean in marks.means(steps["dropped"]).items()}
    means |= dict.fromkeys(steps["inapplicable"], "不适用")
    return [*map(means.get, numbers), float(steps["bonus"]), float(steps["malus"]), Decimal(result.published)]


def _stars(line: ResultLine, old_star: str | None) -> list[Value]:
    """Return the star, the last star, and the remarks that explain a star which does not follow from the score."""
    result = line.result
    is_open = result.is_undecided and line.decision is None
    remarks = {
        "一票否决": result.is_vetoed,
        "评委不足": result.published is None,
        "待评审会决定": is_open,
        "评审会改定": line.star != result.computed_star,
    }
    star = None if line.is_unrated or is_open else STARS[line.star]
    return [star, old_star, "、".join(remark for remark, applies in remarks.items() if applies)]


def _signature_text(round_: Round, results: ResultSet) -> str:
    """Say whether these very results are signed. A signature under an earlier computation does not count."""
    if round_.stage is Stage.STOPPED:
        return f"本轮{round_.stage.label}，结果无效"
    if round_.stage is Stage.DECIDED:
        return "已签字，已定级"
    if round_.stage in PUBLISHED:
        publication = latest_publication(round_.id, PublicationKind.SUMMARY)
        is_published = publication and publication.set_id == results.id and not unpublished_stars(round_)
        return "已签字，公示中" if is_published else "公示以后有改动，改动未签字"
    if round_.signed_on:
        return _signed_list_text(round_, results, round_.signed_on)
    step = step_to_sign(round_)
    return "已签字，待核对" if step and waiting_sign_off(round_, step) else "未签字"


def _signed_list_text(round_: Round, results: ResultSet, signed_on: date) -> str:
    """Say how far the signed paper covers these results: it may still cover the stars, but no longer the scores."""
    if has_outdated_signature(round_, results):
        return "签字以后有改动，未重新签字"
    if is_computed_after_signing(round_, results):
        return f"星级已签字，{day(signed_on)}；此后重新计算过，星级未变，得分未重新签字"
    return f"已签字，{day(signed_on)}"
