"""The time that a pasted 接龙 states, to notice one that was written for another month or before a move."""

import re
from datetime import date

from xiqiao.calendar.chains.lines import numbering_of
from xiqiao.core.text.characters import plain_signs

TIME_LINE = re.compile(r"\W*(活动|会议)?(时间|日期)\s*:")
#: 2027年1月5日 or 2027-01-05, unless it is a deadline.
DAY = re.compile(
    r"(?:(\d{4})[年./-])?(\d{1,2})(?(1)[月./-]|月)(\d{1,2})(?!\d|[日号]?[^,;。]{0,8}?(?:前|为止|截止))", re.ASCII
)
MONTH = re.compile(r"(\d{1,2})月份?的?主题党日", re.ASCII)
CLOCK = re.compile(r"(?<!\d)(\d{1,2})[:点时](\d{2})?", re.ASCII)
#: First and last hour of the parts of a day.
DAY_PARTS = {"上午": (6, 12), "下午": (12, 18), "晚上": (18, 24)}
#: An hour before this one is meant as one of the afternoon.
FIRST_HOUR = 7


def other_time_line(text: str, day: date, minutes: tuple[int, int]) -> str:
    """Return the line that states another time than this day and these minutes after midnight; else "".

    A line 时间： decides alone. Hours that overlap count as the same, as they do for replies.
    """
    lines = {plain_signs(line).strip(): line.strip() for line in text.splitlines()}
    remarks = [line for line in lines if not numbering_of(line)]
    dated = [line for line in remarks if DAY.search(line) and not line.endswith("请假")]
    stating = [line for line in dated if TIME_LINE.match(line)][-1:] or dated
    if stating:
        return "" if any(_has_day(line, day) and _has_hours(line, minutes) for line in stating) else lines[stating[0]]
    months = {int(month): line for line in remarks for month in MONTH.findall(line)}
    return lines[next(iter(months.values()))] if months and day.month not in months else ""


def _has_day(line: str, day: date) -> bool:
    stated_days = ((int(year or day.year), int(month), int(number)) for year, month, number in DAY.findall(line))
    return (day.year, day.month, day.day) in stated_days


def _has_hours(line: str, minutes: tuple[int, int]) -> bool:
    """Return whether the line states no hours, or hours that overlap these."""
    is_late = "上午" not in line and ("下午" in line or "晚" in line)
    clocks = [
        (int(hour) + 12 * (int(hour) < (12 if is_late else FIRST_HOUR))) * 60 + int(minute or 0)
        for hour, minute in CLOCK.findall(line)
    ]
    spans = [(first * 60, last * 60) for word, (first, last) in DAY_PARTS.items() if word in line]
    if clocks:
        spans = [(min(clocks), max(*clocks, min(clocks) + 60))]
    return not spans or any(start < minutes[1] and minutes[0] < end for start, end in spans)
