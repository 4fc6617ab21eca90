"""Papers of a round whose stars are given: its 情况通报, and the 反馈单 of all stations."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from fractions import Fraction

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.objections.indicator_lines import IndicatorLine, indicator_lines_of
from xiqiao.appraisal.objections.score_rows import score_rows
from xiqiao.appraisal.results.explanation import next_star_text
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.results.models import ResultSet
from xiqiao.appraisal.results.papers import counts_text
from xiqiao.appraisal.results.scoring import half_up
from xiqiao.appraisal.round_page.findings import Findings, findings_of
from xiqiao.appraisal.rounds.rules import LEVELS, STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.core.clock import local
from xiqiao.core.display.formatting import day
from xiqiao.core.papers.blocks import Block, Facts, Gap, Heading, Note, Paper, Signed, Table, paragraph
from xiqiao.organisation.town_names import town_names

#: Remark on papers that are made before the stars are final.
IN_NOTICE = "星级正在公示，以定级结果为准。"


def _issuer(round_: Round, results: ResultSet) -> Signed:
    """Return the office, with the day on which the stars were given or last recomputed."""
    given_on = round_.signed_on if round_.is_signed and round_.signed_on else local(round_.stage_since).date()
    issued_on = max(given_on, local(results.made_at).date())
    return Signed(f"{town_names(issued_on).name}党建工作办公室", day(issued_on))


def report_paper(round_: Round, results: ResultSet, lines: Sequence[ResultLine]) -> Paper:
    """Return the 情况通报. It names stations with their stars, without scores or ranks."""
    findings = findings_of(round_, results, lines)
    blocks = [
        Heading("一、总体情况"),
        paragraph(_summary_text(findings, lines) + (IN_NOTICE if round_.stage is Stage.NOTICE else "")),
        Heading("二、主要问题"),
        *_loss_blocks(findings),
        Heading("三、星级名单"),
        paragraph("按村（社区）排列，不分先后。"),
        *_star_blocks(findings),
        Gap(),
        _issuer(round_, results),
    ]
    return Paper(f"{round_.title}情况通报", blocks, is_letter=True)


def _summary_text(findings: Findings, lines: Sequence[ResultLine]) -> str:
    counts = findings.star_counts
    starred = sum(count for star, count in counts.items() if star)
    text = f"共 {len(lines)} 个站点参评，{starred} 个评上星级。评定结果：{counts_text(lines)}。"
    movement = findings.movement
    if movement.first_rated == sum(counts.values()):
        return text
    first_rated = f"；首次参评 {movement.first_rated} 个" if movement.first_rated else ""
    changes = f"上升 {movement.rose} 个，持平 {movement.stayed} 个，下降 {movement.fell} 个"
    return f"{text}与上一次评定相比，{changes}{first_rated}。"


def _loss_blocks(findings: Findings) -> Iterator[Block]:
    if len(findings.heading_rates) > 1:
        rates = "，".join(f"{heading} {rate}%" for heading, rate in findings.heading_rates.items())
        yield paragraph(f"各方面得分率：{rates}。")
    if not findings.losses:
        yield paragraph("没有扣分的指标。")
        return
    yield paragraph("扣分的指标如下，扣分多的在前。")
    rows = [
        (
            loss.indicator.title,
            points_text(loss.indicator.most),
            str(loss.station_count),
            points_text(loss.mean_loss),
            loss.reason,
        )
        for loss in findings.losses
    ]
    heads = ("指标", "满分", "扣分站点", "平均扣分", "常见原因")
    yield Table(heads, rows, widths=(48, 16, 23, 23, 46), left=(0, 4), size=12)


def _star_blocks(findings: Findings) -> Iterator[Block]:
    lines = [line for village_lines in findings.stations_by_village.values() for line in village_lines]
    for level in LEVELS:
        if names := [line.name for line in lines if line.star == level]:
            yield paragraph("、".join(names) + "。", lead=f"{STARS[level]}（{len(names)} 个）：")


def feedback_papers(round_: Round, results: ResultSet, lines: Sequence[ResultLine]) -> list[Paper]:
    """Return a 反馈单 for each station. It has only what the station's own people may read."""
    issuer = _issuer(round_, results)
    return [Paper(f"{line.name}反馈单", [*_feedback_blocks(round_, results, line), Gap(), issuer]) for line in lines]


def _feedback_blocks(round_: Round, results: ResultSet, line: ResultLine) -> Iterator[Block]:
    result = line.result
    score = "评委不足，没有得分" if result.published is None else f"{result.published:.2f}"
    star = "未评定，原来的星级不变" if line.is_unrated else STARS[line.star]
    gap = next_star_text(result.derivation, round_.rules)
    facts = [("评定", round_.title), ("星级", f"{star}（{gap}）" if gap else star)]
    if (decision := line.decision) and decision.decided_star != decision.computed_star:
        facts.append(("评审会意见", decision.reason))
    yield Facts(facts)
    yield Gap()
    indicator_lines = indicator_lines_of(result, results, (), with_marks=False)
    listed = [each for each in indicator_lines if each.is_below_full or each.indicator.is_by_office]
    rows = [_indicator_cells(each) for each in sorted(listed, key=lambda each: -each.weighted_loss)]
    if full := [each for each in indicator_lines if each not in listed and each.mean is not None]:
        points = points_text(sum((each.indicator.most for each in full), Decimal(0)))
        rows.append((f"未扣分的 {len(full)} 项", points, points, "", _weighted_text(full)))
    rows += [(row.label, "", row.figure, "", row.remark) for row in score_rows(result, with_all_reasons=False)]
    rows.append(("总分", "", score, "", result.derivation["how"]))
    yield Table(("指标", "满分", "得分", "扣分", "说明"), rows, widths=(46, 15, 24, 15, 56), left=(0, 4), size=12)
    if result.derivation["inapplicable"] or any(
        each.indicator.weight != each.indicator.most for each in indicator_lines
    ):
        yield Note("各项得分按权重折成 100 分，不适用的指标不计。", is_small=True)
    if round_.stage is Stage.NOTICE:
        yield Note(IN_NOTICE, is_small=True)


def _weighted_text(lines: Sequence[IndicatorLine]) -> str:
    """Say what the lines count in the score; "" if they count as they stand."""
    if all(line.mean is None or line.indicator.weight == line.indicator.most for line in lines):
        return ""
    points = sum(line.indicator.weight - line.weighted_loss for line in lines)
    return f"按权重计 {points_text(half_up(Fraction(points)))} 分"


def _indicator_cells(line: IndicatorLine) -> tuple[str, ...]:
    indicator = line.indicator
    remark = indicator.gathering.label if indicator.is_by_office else "；".join(line.reasons)
    remark = "；".join(filter(None, [_weighted_text([line]), remark]))
    points = "" if line.mean is None else points_text(line.mean)
    return indicator.name, points_text(indicator.most), points, points_text(line.loss) if line.loss else "", remark
