"""Papers and workbooks of a round: signed score sheets and the signed list of stars, 成绩汇总表 and 星级名单.

成绩汇总 counts the results again by itself, from the marks in the ledger. Excel, WPS and LibreOffice know its
formulas. Their ROUND is 四舍五入, half away from zero.
"""

import json
from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from openpyxl.utils import get_column_letter

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.explanation import computed_star_text
from xiqiao.appraisal.results.ledger import ASIDE, lines_of_ledger
from xiqiao.appraisal.results.models import ResultSet
from xiqiao.appraisal.results.review import ResultLine, decided_stars, decisions_of, lines_of
from xiqiao.appraisal.rounds.rules import STARS, RoundRules, rules_from
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rules_in_words import entry_words, shared_words, star_words
from xiqiao.appraisal.sheets.cards import IndicatorCard, cards_of, points_so_far, stretch_of
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.core.db import grouped_rows
from xiqiao.core.paper import Gap, Note, Paper, Signatures, Table
from xiqiao.core.text import moment
from xiqiao.core.word import word_of
from xiqiao.imports.exports import Formula, Sheet, Value, write_workbook

#: Lines of the ledger by their kind.
Lines = Mapping[str, Sequence[Mapping[str, Any]]]
SUMMARY_HEADS = ("站点", "评委数", "去掉后平均", "加分", "减分", "得分", "系统得分", "核对", "计算星级", "评定星级")
MARKS_SHEET = "评分明细"
#: Rows of the weights and of the full points in the sheet of marks, and the first row with marks.
WEIGHT_ROW = 2
MOST_ROW = 3
FIRST_ROW = 4
SCORE_SHEET_HEADS = ("序号", "指标", "满分", "评分", "得分", "原因或说明")


def lines_by_station(results: ResultSet) -> list[ResultLine]:
    """Return the lines in the order of the stations, which does not reveal their places."""
    return sorted(lines_of(results), key=lambda line: (line.result.station.unit_path, line.result.station_id))


def signed_list(round_: Round, results: ResultSet) -> Paper:
    """Return the list of stars with a line for the signature of each judge who scored."""
    lines = lines_by_station(results)
    rows = [
        (
            str(number),
            line.name,
            "" if line.result.published is None else f"{line.result.published:.2f}",
            STARS[line.star],
            "、".join(remark for remark, _ in line.signs),
        )
        for number, line in enumerate(lines, 1)
    ]
    averaging = dict.fromkeys(line.result.derivation["how"] for line in lines)
    stars = "；".join(star_words(star, round_.rules) for star in round_.rules.stars)
    use_note = "没有公示，供内部使用。" if round_.is_short else ""
    letters = {letter for line in lines for letter in line.result.derivation["totals"]}
    judges = [judge.name for judge in round_.judges if judge.letter and (judge.is_active or judge.letter in letters)]
    return Paper(
        f"{round_.title.replace('星级评定', '')}星级评定名单",
        [
            Table(("序号", "站点", "得分", "星级", "备注"), rows, widths=(14, 62, 24, 32, 34), left=(1,), size=12),
            Note(f"按站点顺序排列。{'；'.join(averaging)}。{stars}。{use_note}"),
            Gap(),
            Signatures((*judges, "党建办")),
            Note("不能到场的评委可以不签，由党建办在旁边注明。", is_small=True),
            Note(f"第 {results.number} 次计算，{moment(results.made_at)}，校验码 {results.digest[:8]}", is_small=True),
        ],
    )


def result_document(round_: Round, results: ResultSet) -> bytes:
    """Build 成绩汇总表 (Word) for the signatures."""
    lines = lines_of(results)
    is_ranked = any(line.is_ranked for line in lines)
    rows = [
        (
            *((line.place,) if is_ranked else ()),
            line.name,
            line.village,
            str(line.result.judges),
            "" if line.result.published is None else f"{line.result.published:.2f}",
            STARS[line.result.computed_star],
            STARS[line.decision.decided_star] if line.decision else "",
            "、".join(remark for remark, _ in line.signs),
        )
        for line in lines
    ]
    heads = ["站点", "村（社区）", "评委", "得分", "计算星级", "评定星级", "备注"]
    widths = [50, 34, 14, 22, 28, 28, 35]
    if is_ranked:
        heads = ["名次", *heads]
        widths = [14, *widths]
    judge_count = max((line.result.judges for line in lines), default=0)
    blocks = [
        Table(heads, rows, widths=widths, left=(int(is_ranked),), size=12),
        Note(f"评分底稿校验码：{results.digest}", is_small=True),
        Gap(),
        Note("评委（签字）：" + "　　　　　　　" * max(judge_count, 1)),
        Signatures(("评审组组长", "监督人员")),
    ]
    return word_of([Paper(f"{round_.title}成绩汇总表", blocks, is_wide=True)])


def certificates_document(round_: Round, results: ResultSet) -> bytes:
    """Build 星级名单 (Excel), from which certificates are printed."""
    rows = [(name, unit, STARS[star], round_.year) for star, name, unit in decided_stars(round_)]
    footer = [f"依据 {round_.title} 第 {results.number} 次计算，底稿校验码 {results.digest}"]
    heads = ("站点", "单位", "星级", "年度")
    return write_workbook([Sheet("星级名单", heads, rows, title=f"{round_.title}星级名单", footer=footer)])


def summary_document(round_: Round, results: ResultSet) -> bytes:
    """Build the workbook with the names of the indicators and the decided stars."""
    titles = {indicator.number: indicator.name for indicator in judged_indicators(round_)}
    decided = {str(key): STARS[decision.decided_star] for key, decision in decisions_of(round_.id).items()}
    return summary_workbook(results.ledger, titles, decided)


def summary_workbook(ledger: str, titles: Mapping[str, str], decided: Mapping[str, str]) -> bytes:
    """Build the workbook. `titles`: names of the indicators by number; `decided`: 评定星级 by station."""
    lines = grouped_rows((line["line"], line) for line in map(json.loads, lines_of_ledger(ledger)))
    rules = rules_from(lines["round"][0]["rules"])
    results = lines["result"]
    is_ranked = rules.ranks(len(results))
    if not is_ranked:
        order = [station["station"] for station in lines["station"]]
        results = sorted(results, key=lambda result: order.index(result["station"]))
    rows = []
    for row, result in enumerate(results, 2):
        cells = [*_summary_cells(result, lines, rules, row=row), decided.get(result["station"], "还没有确定")]
        rows.append([*cells, result["place"]] if is_ranked else cells)
    heads = (*SUMMARY_HEADS, "名次") if is_ranked else SUMMARY_HEADS
    return write_workbook([Sheet("汇总", heads, rows, frozen_columns=1), _marks_sheet(lines, titles)])


def _summary_cells(result: Mapping[str, Any], lines: Lines, rules: RoundRules, *, row: int) -> list[Value]:
    """Return the cells of a station. One of them compares the score of the formulas with that of the program."""
    key = result["station"]
    name = next(station["name"] for station in lines["station"] if station["station"] == key)
    sheets = [number for number, sheet in enumerate(lines["sheet"], FIRST_ROW) if sheet["station"] == key]
    star = computed_star_text(result["star"], is_undecided=result["undecided"])
    if result["published"] is None:
        return [name, len(sheets), None, None, None, "评委不足", None, None, star]
    extras = grouped_rows((extra["kind"], extra["points"]) for extra in lines["extra"] if extra["station"] == key)
    column = get_column_letter(len(lines["indicator"]) + 3)
    totals = f"{MARKS_SHEET}!{column}{sheets[0]}:{column}{sheets[-1]}"
    mean = f"=SUM({totals})/COUNT({totals})"
    if dropped := rules.dropped(len(sheets)):
        extremes = "".join(f"-SMALL({totals},{rank})-LARGE({totals},{rank})" for rank in range(1, dropped + 1))
        mean = f"=(SUM({totals}){extremes})/(COUNT({totals})-{2 * dropped})"
    return [
        name,
        len(sheets),
        Formula(mean, "0.00"),
        Formula(f"=MIN({rules.bonus_cap},{'+'.join(extras['bonus']) or 0})"),
        Formula(f"=MIN({rules.malus_cap},{'+'.join(extras['malus']) or 0})"),
        # Rounded to ten places first, since a binary fraction may lie just below half a hundredth.
        Formula(f"=ROUND(ROUND(MAX(0,C{row}+D{row}-E{row}),10),2)", "0.00"),
        Formula(f"={result['published']}", "0.00"),
        Formula(f'=IF(ABS(F{row}-G{row})<0.001,"一致","不一致")'),
        star,
    ]


def _marks_sheet(lines: Lines, titles: Mapping[str, str]) -> Sheet:
    """Build the sheet of marks: a row for each judge and station, with a formula for the total.

    Below them stand the judges without a sheet, with the reason. The formulas leave those rows out.
    """
    indicators = lines["indicator"]
    stations = {station["station"]: station for station in lines["station"]}
    shared_points = grouped_rows((mark["station"], (mark["indicator"], mark["points"])) for mark in lines["shared"])
    rows: list[list[Value]] = [
        [None, label, *(float(Fraction(indicator[name])) for indicator in indicators)]
        for label, name in (("权重", "weight"), ("满分", "most"))
    ]
    for row, sheet in enumerate(lines["sheet"], FIRST_ROW):
        station = stations[sheet["station"]]
        points = dict(shared_points[sheet["station"]]) | sheet["marks"]
        marks: list[Value] = [
            "不适用" if indicator["number"] in station["inapplicable"] else float(points[indicator["number"]])
            for indicator in indicators
        ]
        rows.append([station["name"], sheet["judge"], *marks, Formula(total_formula(row, len(indicators)))])
    for line in lines["aside"]:
        if line["why"] != "elsewhere":
            name = stations[line["station"]]["name"]
            rows.append([name, line["judge"], *(None for _ in indicators), ASIDE[line["why"]]])
    heads = [titles.get(indicator["number"], indicator["number"]) for indicator in indicators]
    return Sheet(MARKS_SHEET, ("站点", "评委", *heads, "总分"), rows, frozen_columns=2)


def total_formula(row: int, count: int) -> str:
    """Return the formula of a total: Σ weight · points ÷ most of the applying indicators, scaled to all weights."""
    last = get_column_letter(count + 2)
    weights = f"$C${WEIGHT_ROW}:${last}${WEIGHT_ROW}"
    full_points = f"$C${MOST_ROW}:${last}${MOST_ROW}"
    marks = f"C{row}:{last}{row}"
    applying_weight = f"SUMPRODUCT(ISNUMBER({marks})*{weights})"
    weighted_points = f"SUMPRODUCT({weights},{marks},1/{full_points})"
    return f"={weighted_points}*SUM({weights})/{applying_weight}"


def score_sheet_paper(sheet: ScoreSheet) -> Paper:
    cards = cards_of(sheet)
    stretched = "（不适用的项目已折算）" if stretch_of(cards) != 1 else ""
    handed_in = f"　　{moment(sheet.submitted_at)}提交" if sheet.submitted_at else ""
    return Paper(
        "评分表",
        [
            Note(sheet.station.round.title),
            Note(f"站点：{sheet.station.name}　　评委：{sheet.judge.name}"),
            Table(
                SCORE_SHEET_HEADS,
                [_cells_of_card(card) for card in cards],
                widths=(14, 41, 14, 24, 17, 46),
                left=(1, 5),
                size=12,
            ),
            Note(f"合计：{points_so_far(cards):.2f} 分{stretched}{handed_in}"),
            Signatures(("评委",)),
        ],
    )


def _cells_of_card(card: IndicatorCard) -> tuple[str, ...]:
    """Return the cells of an indicator. A mark for all judges says where it comes from."""
    indicator = card.indicator
    mark = card.mark
    shared_mark = card.shared
    head = (indicator.number, indicator.title, points_text(indicator.most))
    if card.inapplicable is not None:
        return *head, "—", "不适用", card.inapplicable.reason
    points = "没评" if card.points is None else points_text(card.points)
    if card.is_asked and mark:
        return *head, entry_words(mark.entry, indicator.scale, indicator.kind), points, mark.reason
    if shared_mark and not card.is_asked:
        return *head, shared_mark.origin.label, points, shared_words(shared_mark, indicator.scale, indicator.kind)
    return *head, "—", points, ""
