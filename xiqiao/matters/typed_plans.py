"""Readers for sums and milestones of projects as people write them. They refuse ambiguous texts."""

import re
from datetime import date
from decimal import Decimal

from xiqiao.core.characters import plain_signs
from xiqiao.core.dates import parse_day
from xiqiao.matters.projects import TEN_THOUSAND

AMOUNT_UNITS = {"百": 100, "千": 1000, "万": TEN_THOUSAND, "百万": 100 * TEN_THOUSAND, "千万": 1000 * TEN_THOUSAND,
         "亿": TEN_THOUSAND**2}  # fmt: skip
FIGURE = r"(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?"
AMOUNT = re.compile(rf"(?:约|共|人民币|¥|RMB)*({FIGURE})(百万|千万|百|千|万|亿)?(元|块)?(?:整|正|左右)?")
#: Sum at the beginning of a text. 12,5 is not a sum.
FIRST_AMOUNT = re.compile(rf"{AMOUNT.pattern}(?![.,]?\d)")
AMOUNT_ADVICE = "请写成 12.5万元 或 1000元。"
#: Most characters in the name of a milestone.
LONGEST_NAME = 20
#: Day and name of a milestone: 2026-6-30, 6月30日, 6月底, 6月; 2026.6.
#: A space ends the day, since a name may begin with 前, 日 or a figure: 前期设计, 日间照料中心, 3个村通水.
MILESTONE = re.compile(
    r"(?:(\d{4})\s*[-—–−./。年]\s*)?(\d{1,2})\s*(?:[-—–−./。]\s*|月)"
    r"(?:(\d{1,2}(?!\d)|底)[日号]?)?(?:以?前(?!期))?[\s,，、:：]*(.*)"
    r"|(\d{4})\s*[-—–−./。年]\s*(\d{1,2})(?!\d)[\s,，、:：]*(.*)"
)
#: Day that is written with spaces: 6 月 30 日, 6月 30.
SPACED_DAY = re.compile(r"月\s*(\d{1,2})\s*(?=[日号\s])")


def amount_of(text: str, bare_unit: int | None = None) -> Decimal:
    """Return the sum in yuan. `bare_unit` is the unit of a bare number, if a heading names one: 资金（万元）."""
    match = AMOUNT.fullmatch(re.sub(r"\s", "", plain_signs(text)))
    if match is None:
        raise ValueError(f"“{text[:20]}”读不出金额，{AMOUNT_ADVICE}")
    number = Decimal(match[1].replace(",", ""))
    unit = AMOUNT_UNITS.get(match[2], 1)
    if not match[2] and not match[3]:
        if not bare_unit and 0 < number < TEN_THOUSAND:
            raise ValueError(f"“{text[:20]}”是多少元，还是多少万元？{AMOUNT_ADVICE}")
        unit = bare_unit or 1
    return (number * unit).quantize(Decimal("0.01"))


def milestone(line: str, today: date, year: int | None = None) -> tuple[date, str]:
    """Read 6月30日 完成设计. A month alone means its last day. `year`: for a list that names none."""
    match = MILESTONE.match(SPACED_DAY.sub(r"月\1", line))
    name = (match[4] or match[7] or "").strip() if match else ""
    if match is None or not 0 < len(name) <= LONGEST_NAME or name[0] in "-—–−./。年月":  # 30/11/2025
        raise ValueError(f"“{line[:20]}”请写成：2026-6-30 完成设计（名称最多 {LONGEST_NAME} 个字）。")
    written_year = match[1] or match[5] or year
    day = f"{match[2] or match[6]}月{match[3] or '底'}"
    try:
        return parse_day(f"{written_year}年{day}" if written_year else day, today, is_planned=True), name
    except ValueError:
        raise ValueError(f"“{line[:20]}”没有这一天。") from None
