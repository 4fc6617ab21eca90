"""Parsers for the amounts and milestones of projects as people type them. They refuse ambiguous text."""

import re
from datetime import date
from decimal import Decimal

from xiqiao.core.characters import plain_signs
from xiqiao.core.dates import parse_day
from xiqiao.matters.projects import TEN_THOUSAND

MULTIPLIERS = {"百": 100, "千": 1000, "万": TEN_THOUSAND, "百万": 10**6, "千万": 10**7, "亿": 10**8}
FIGURE = r"(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?"
AMOUNT = re.compile(
    rf"(?:约|共|人民币|¥|RMB)*(?P<number>{FIGURE})(?P<multiplier>百万|千万|百|千|万|亿)?(?P<yuan>元|块)?(?:整|正|左右)?"
)
#: Amount at the start of a text. The lookahead rejects malformed numbers such as “12,5”.
FIRST_AMOUNT = re.compile(rf"{AMOUNT.pattern}(?![.,]?\d)")
AMOUNT_ADVICE = "请写成 12.5万元 或 1000元。"
LONGEST_NAME = 20
DATE_SIGNS = "-—–−./。"
YEAR = rf"(?P<year>\d{{4}})\s*[{DATE_SIGNS}年]\s*"
NAME = r"[\s,，、:：]*(?P<name>.*)"
#: Date and name of a milestone. The date may be 2026-6-30, 6月30日, 6月底 or 6月, and may be followed by 前 (“by”).
#: A space ends the date, since a name may begin with 前, 日 or a digit: 前期设计, 日间照料中心, 3个村通水.
MILESTONE = re.compile(
    rf"(?:{YEAR})?(?P<month>\d{{1,2}})\s*(?:[{DATE_SIGNS}]\s*|月)"
    rf"(?:(?P<day>\d{{1,2}}(?!\d)|底)[日号]?)?(?:以?前(?!期))?{NAME}"
)
#: Milestone with only a year and a month, such as “2026.6 完成设计”.
MONTH_MILESTONE = re.compile(rf"{YEAR}(?P<month>\d{{1,2}})(?!\d){NAME}")
#: Day that is written with spaces: 6 月 30 日, 6月 30.
SPACED_DAY = re.compile(r"月\s*(\d{1,2})\s*(?=[日号\s])")


def amount_of(text: str, bare_unit: int | None = None) -> Decimal:
    """Parse an amount into yuan. A number without a unit is multiplied by `bare_unit`, as below 资金（万元）."""
    match = AMOUNT.fullmatch(re.sub(r"\s", "", plain_signs(text)))
    if match is None:
        raise ValueError(f"“{text[:20]}”读不出金额，{AMOUNT_ADVICE}")
    number = Decimal(match["number"].replace(",", ""))
    multiplier = MULTIPLIERS.get(match["multiplier"], 1)
    if not match["multiplier"] and not match["yuan"]:
        if not bare_unit and 0 < number < TEN_THOUSAND:
            raise ValueError(f"“{text[:20]}”是多少元，还是多少万元？{AMOUNT_ADVICE}")
        multiplier = bare_unit or 1
    return (number * multiplier).quantize(Decimal("0.01"))


def parse_milestone(line: str, today: date, default_year: int | None = None) -> tuple[date, str]:
    """Parse a line such as “6月30日 完成设计” into its day and name. A month alone means its last day."""
    text = SPACED_DAY.sub(r"月\1", line)
    match = MILESTONE.match(text) or MONTH_MILESTONE.match(text)
    name = match["name"].strip() if match else ""
    is_rest_of_date = name.startswith((*DATE_SIGNS, "年", "月"))  # 30/11/2025 would leave “/2025” as the name
    if match is None or not 0 < len(name) <= LONGEST_NAME or is_rest_of_date:
        raise ValueError(f"“{line[:20]}”请写成：2026-6-30 完成设计（名称最多 {LONGEST_NAME} 个字）。")
    year = match["year"] or default_year
    day = f"{match['month']}月{match.groupdict().get('day') or '底'}"
    try:
        return parse_day(f"{year}年{day}" if year else day, today, is_planned=True), name
    except ValueError:
        raise ValueError(f"“{line[:20]}”没有这一天。") from None
