"""Readers for cells with a date. They work like those in `readers`; dates in plans are in `plan_dates`."""

import re
from datetime import date, timedelta
from typing import Any

from xiqiao.core.dates import COMPACT, ONE_DAY, PartialDate, UnreadableDate
from xiqiao.core.text.characters import plain_signs
from xiqiao.imports.cells.readers import (
    NOTHING,
    CellInDoubt,
    LeftOut,
    Repaired,
    Value,
    shown_text,
    text_of,
)

#: Excel counts days from here (its 1900 is a leap year by mistake, so day 60 does not exist).
SERIAL_START = date(1899, 12, 30)
#: Numbers that are taken for days: March 1900 to 2119.
FIRST_SERIAL = 61
LAST_SERIAL = 80_000
FROM_1900_TO_1904 = 1462
NO_DATE = "读不出日期，请写成 1986-7-1；只知道年月的写成 1986-7。"
#: Excel's number of a day, as text.
SERIAL_TEXT = re.compile(r"[1-7]\d{4}", re.ASCII)
#: Number that is the serial number of a day in Excel, but may mean a month: 19867.
MONTH_WITHOUT_ZERO = re.compile(r"(19\d\d|20[0-2]\d)([1-9])", re.ASCII)
#: Web pages export a day as 23:59:17 of the day before, by Shanghai's time zone of 1900.
LATE_EVENING = re.compile(r"(\S+) 23:59:(?!00|59)\d\d", re.ASCII)
#: Month that was typed as a number: 1986.7.
YEAR_MONTH = re.compile(r"(19|20)\d\d\.(\d{1,2})")
MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
#: English dates: 5-Mar-26 and March 5, 2026. Excel and WPS write 2005-7 as Jul-05 in a .csv.
ENGLISH_DATE = re.compile(
    rf"(?:(\d{{1,2}})[-\s]+)?({'|'.join(MONTHS)})[a-z]*(?:[-\s]+(\d{{1,2}}))?[-,\s]+(\d{{4}}|\d\d)",
    re.IGNORECASE | re.ASCII,
)
#: Two-digit year, as in 75年7月 and 75.7.1. In 85.7 and 85/7/1 it must be above 31, so that it cannot be a day.
SHORT_YEAR = re.compile(r"\d\d(?=年\d|\.\d{1,2}\.\d{1,2}$)|(?:3[2-9]|[4-9]\d)(?=(?:[./-]\d{1,2}){1,2}$)", re.ASCII)
#: Short years from this one on are of the last century.
FIRST_YEAR_OF_1900S = 30
#: Remark after a date: 2005年7月1日（支部大会）, 1962年8月（64岁）, 2006.7.1转正, 1986年7月1日星期二.
REMARK_AFTER_DATE = re.compile(r"\s*(\(([^()\d]*|\d+周?岁)\)|入党|转正|批准|(?<=[日\d])\s*星期[一二三四五六日天])$")
YEAR_ALONE = re.compile(r"((?:19|20)\d\d)年?", re.ASCII)
#: Dates that office programs show for a formula that refers to an empty cell.
EMPTY_DATE = re.compile(r"1900\D0?1\D0?0\D?|1899\D12\D30\D?|0?0:00(:00)?", re.ASCII)
#: Term of office, whose start is captured: 2024.7-2027.7, 2024年7月至今, 2021-2026.
TERM = re.compile(
    r"(20\d\d(?:[年./]\d{1,2}(?:[月./]\d{1,2}日?|月)?|年)?)(?:[-—–~至到]+)(?:20\d\d.*|今|现在)?", re.ASCII
)
#: Term of office without a start: 五年.
TERM_LENGTH = re.compile(r"[3-5三四五]年?")


class Of1904(float):
    """Number from a workbook whose days are counted from 1904, as in Excel for Mac."""


def partial_date(cell: Any) -> Value:
    """Read a day or a month as ISO text: "1986年7月1日" gives "1986-07-01", and "85.7" gives "1985-07".

    Excel's serial numbers and English dates are read too. An empty cell or a word such as 无 gives None. Raises
    ValueError if the cell is unreadable or ambiguous.
    """
    if isinstance(cell, int | float) and not isinstance(cell, bool):
        return _number_as_date(cell)
    if isinstance(cell, dict) and "was" in cell:  # `formats/unpacking` has corrected the day
        return Repaired(cell["d"], f"表里是 {cell['was']}")
    text = REMARK_AFTER_DATE.sub("", plain_signs(text_of(cell)))
    if evening := LATE_EVENING.fullmatch(text):
        next_day = date.fromisoformat(str(whole_date(evening[1]))) + ONE_DAY
        return Repaired(next_day.isoformat(), f"表里是 {text}")
    if not text or text in NOTHING or EMPTY_DATE.fullmatch(text):
        return None
    if SERIAL_TEXT.fullmatch(text):
        day = _number_as_date(int(text))
        return day if isinstance(day, Repaired) else Repaired(str(day), f"表里是 {text}")
    if english := ENGLISH_DATE.fullmatch(text):
        day_before, month_name, day_after, year = english.groups()
        day_number = int(day_before or day_after or 0) or None
        return PartialDate(int(_whole_year(year)), MONTHS.index(month_name.lower()) + 1, day_number).iso
    without_time = re.sub(r"\s+\d{1,2}:\d{2}(:\d{2})?$", "", _with_whole_year(text))
    return PartialDate.parse(without_time).iso


def date_or_year(cell: Any) -> Value:
    """Read a day, a month or a bare year as ISO text: "1986.7" gives "1986-07", "1986年" gives "1986".

    An empty cell gives None, and an unreadable one raises ValueError.
    """
    year = YEAR_ALONE.fullmatch(re.sub(r"\s", "", plain_signs(shown_text(cell))))
    return year[1] if year else partial_date(cell)


def birth(cell: Any) -> Value:
    """Read a day or month of birth as ISO text: "1986年7月" gives "1986-07". An empty cell gives None.

    A bare year raises LeftOut, which drops the cell with a warning, because a year does not tell namesakes apart.
    """
    day = date_or_year(cell)
    if YEAR_ALONE.fullmatch(str(day)):
        raise LeftOut("只写了年份，月份请以后补上。")
    return day


def first_day(cell: Any) -> Value:
    """Read a date or the start of a term of office as ISO text: "2024.7-2027.7" gives "2024-07".

    A bare year means its January: "2021" gives "2021-01". An empty cell or a duration such as "五年" gives None.
    """
    text = re.sub(r"\s", "", plain_signs(shown_text(cell)))
    if TERM_LENGTH.fullmatch(text):
        return None
    term = TERM.fullmatch(text) if isinstance(cell, str) else None
    since = date_or_year(term[1] if term else cell)
    return f"{since}-01" if YEAR_ALONE.fullmatch(str(since)) else since


def _whole_year(figures: str) -> str:
    """Expand a two-digit year: "26" gives "2026", and "85" gives "1985". A longer year is returned unchanged."""
    return figures if len(figures) > 2 else f"{20 if int(figures) < FIRST_YEAR_OF_1900S else 19}{figures}"


def _with_whole_year(text: str) -> str:
    """Expand a two-digit year at the start of a date: "85.7" gives "1985.7". Other texts are returned unchanged."""
    short_year = SHORT_YEAR.match(text)
    return _whole_year(short_year[0]) + text[2:] if short_year else text


def _number_as_date(cell: float) -> str | None:
    """Read a numeric cell as an ISO date: 19860701 and Excel's serial number 31594 both give "1986-07-01".

    1986.7 gives the month "1986-07", and 0 gives None. A bare year or a number out of range raises UnreadableDate.
    """
    if not cell:
        return None
    if cell != int(cell):
        return _number_as_month(cell)
    digits = str(int(cell))
    if COMPACT.fullmatch(digits):
        return PartialDate.parse(digits).iso
    if isinstance(cell, Of1904):
        cell += FROM_1900_TO_1904
    is_year = 1900 <= cell <= 2200
    if is_year or not FIRST_SERIAL <= cell <= LAST_SERIAL:
        raise UnreadableDate(NO_DATE)
    day = PartialDate.of(SERIAL_START + timedelta(days=int(cell)))
    if month := MONTH_WITHOUT_ZERO.fullmatch(digits):
        return Repaired(day.iso, f"表里是 {month[0]}，如果是指{month[1]}年{month[2]}月，请改成 {month[1]}-{month[2]}")
    return day.iso


def _number_as_month(cell: float) -> str:
    """Read a decimal number as an ISO month: 1986.7 gives "1986-07". Raises ValueError if it is no month.

    1986.1 raises CellInDoubt, so that the user is asked: Excel drops the last zero of 1986.10.
    """
    digits = _with_whole_year(repr(round(cell, 4)))
    match = YEAR_MONTH.fullmatch(digits)
    if match is None:
        raise UnreadableDate(NO_DATE)
    year = digits[:4]
    if match[2] == "1":
        raise CellInDoubt(
            f"{digits} 分不清是1月还是10月（Excel 去掉了末尾的0），请说明。",
            column_question="里 1972.1 这样的，是1月还是10月？",
            row_question="是几月？",
            answers={"1月": f"{year}-01", "10月": f"{year}-10"},
        )
    return PartialDate(int(year), int(match[2])).iso


def whole_date(cell: Any) -> Value:
    """Read a full date as ISO text: "2026年7月1日" gives "2026-07-01".

    An empty cell gives None. A month without a day raises ValueError, as does an unreadable cell.
    """
    day = partial_date(cell)
    if isinstance(day, str) and len(day) == len("2026-07"):
        raise ValueError("要写到哪一天，例如 2026-7-1。")
    return day
