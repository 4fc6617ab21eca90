"""The main figures of a year, as its page and the summary in Word show them."""

from typing import NamedTuple

from xiqiao.core.display.formatting import day
from xiqiao.meetings.yearbook.figures import YearFigures

UNKNOWN = "不详"


class YearSum(NamedTuple):
    label: str
    figure: str
    measure_word: str = ""
    remark: str = ""


def year_sums(figures: YearFigures) -> list[YearSum]:
    """Return the sums. An unknown one has neither measure word nor remark."""
    total = figures.total
    counts = total.counts
    party_days = total.held("party_day")
    remark = "主题党日次数不详" if party_days is None else f"另有主题党日 {party_days} 次"
    sums = [_sum("三会一课", total.three_and_one_held, "次", remark)]
    if counts["branches"] or not figures.unit.is_functional:
        sums += [_attendance(figures), _sum("党员", total.entered("members"), "人", f"截至{day(figures.last_day)}")]
    closed_count = total.entered("closed_tasks")
    return [*sums, _sum("会议交办任务", closed_count, "项已办结", f"共 {counts['tasks']} 项，办结算到今天")]


def _sum(label: str, count: int | None, measure_word: str, remark: str) -> YearSum:
    return YearSum(label, UNKNOWN) if count is None else YearSum(label, str(count), measure_word, remark)


def _attendance(figures: YearFigures) -> YearSum:
    total = figures.total
    label = "党员大会到会率"
    entered = {"应到": total.entered("expected"), "实到": total.entered("present")}
    remark = "，".join(f"{word} {count} 人次" for word, count in entered.items() if count is not None)
    is_unknown = None in entered.values() and not total.counts["paired_expected"]
    return YearSum(label, UNKNOWN if is_unknown else total.attendance_text, remark=remark)
