"""Readers for the cells of imported lists: self-scores, years and stars.

Each reader returns None for an empty cell, and raises ValueError with a sentence for one that it cannot read.
"""

import re
from collections.abc import Sequence
from typing import Any

from xiqiao.appraisal.rounds.rules import HIGHEST_STAR, ONE_TO_FIVE, STARS, UNRATED
from xiqiao.appraisal.rubrics.entries import decimal_of
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.core.text.characters import folded, plain_signs
from xiqiao.imports.cells import readers as cells

#: Star levels by Chinese numeral, which is the first character of a name such as 五星.
NUMERALS = {name[0]: level for level, name in enumerate(STARS) if level} | {"零": 0, "无": 0, "两": 2}
#: Spellings for places without a star.
NO_STAR = (
    "不评星",
    "未评",
    "未评星",
    "未定星",
    "不定星",
    "未定级",
    "不定级",
    "不予评定",
    "不予评星",
    "未达标",
    STARS[0],
)
#: Pattern of the words that may follow a star, in any combination: 五星级党群服务站, 四星级中心, 三星站点名单.
STATIONS_SUFFIX = "(党群服务|中心|名单|单位|[站点])*"
#: Pattern of a subheading that gives the star of all stations below it. It begins with a level (五星, 5星级, 三颗星)
#: or with a word of `NO_STAR`. A bare number does not count as a heading.
STAR_HEADING = f"^([0-5{''.join(NUMERALS)}]颗?星级?|{'|'.join(NO_STAR)}){STATIONS_SUFFIX}$"


def read_total(cell: Any) -> cells.Value:
    """Read a total self-score, written as 92, 92.5 or 92.5分."""
    text = folded(cells.text_of(cell)).removesuffix("分").strip()
    return points_text(decimal_of(text)) if text else None


def read_year(cell: Any) -> cells.Value:
    """Read a year, written as 2025, 2025年, 2025年度 or 2025.0."""
    text = re.sub(r"\s|年度?$|\.0$", "", plain_signs(cells.text_of(cell)))
    if text and not re.fullmatch(r"20\d\d", text):
        raise ValueError("请写成 2025。")
    return int(text) if text else None


def read_star(cell: Any) -> cells.Value:
    """Read a star level, written as 五星, 5星级, 5 or ★★★★★. Texts such as 未评 and 无 give level 0.

    A remark in brackets at the end is ignored.
    """
    # Remove all spaces, and from the end the words of `STATIONS_SUFFIX` and one pair of brackets with its text.
    text = re.sub(rf"\s|{STATIONS_SUFFIX}\s*(\([^()]*\))?$", "", plain_signs(cells.text_of(cell)))
    if not text:
        return None
    # Only filled stars count, as in ★★★☆☆. Hollow ones alone are refused below: ☆☆☆ may mean three or none.
    if re.fullmatch(rf"[★☆⭐]{{1,{HIGHEST_STAR}}}", text) and text.strip("☆"):
        return len(text.replace("☆", ""))
    if text == UNRATED:
        raise ValueError("未评定的不用导入，原来的星级不变。")
    if text in NO_STAR:
        return 0
    # A digit or numeral, alone or followed by 星, 星级 or 颗星.
    match = re.fullmatch(rf"([0-{HIGHEST_STAR}{''.join(NUMERALS)}])(?:颗?星级?)?", text)
    if match is None:
        raise ValueError(f"请填{ONE_TO_FIVE}；没有评上的填“无”。")
    return NUMERALS[match[1]] if match[1] in NUMERALS else int(match[1])


def split_star_cell(text: str) -> Sequence[str]:
    """Return no value if the cell says that the station did not take part that year, else its text as the only one."""
    return [] if re.sub(r"\s", "", text) in ("未参评", "未参加", "未申报", *cells.DASHES) else [text]
