"""Parsers of the title and state cells of an imported plan. Its dates are read by `days` and `times`."""

import re
from collections.abc import Sequence
from typing import Any

from xiqiao.imports.cells import readers as cells

#: Names of a branch's meetings in plans, in a cell or as a header.
MEETING = (
    r"(召开|开展|组织|上)?"  # a verb may come first
    r"((支部)?党员(代表)?大会|支部大会"  # meetings of all members
    r"|支部?委员?会(议|会议)?|支委会"  # meetings of the committee
    r"|党小组会(议)?|党课|主题党日(活动)?|组织生活会|民主(生活会|评议(党员)?)|三会一课"  # the rest of 组织生活
    r"|志愿服务(活动)?|理论学习|集中学习|中心组学习)"  # volunteering and study
)
#: Number before each of several items in a cell: 1., 2、, （一）, ①. It does not match in 3.5公里, 第2次 or 庆七一、.
NUMBERING = re.compile(
    r"(?<![\d.])"  # not within a number
    r"(?:[(（]?\d{1,2}[)）]"  # (1) or 1)
    r"|\d{1,2}[.．、](?!\d)"  # 1. or 2、
    r"|[(（][一二三四五六七八九十]{1,2}[)）]"  # （一）
    r"|(?<!\w)[一二三四五六七八九十]{1,2}、)"  # 一、, unless it ends a word
    r"|[①-⑳]"
)
#: A cancellation that is denied: 未取消, 没有取消, 不予取消.
NOT_CANCELLED = re.compile(r"[未不没无][有被曾予再需会]?取消")


def read_state(cell: Any) -> cells.Value:
    """Return "cancelled" if a 状态 cell says that the event is cancelled ("已取消", but not "未取消"); else None."""
    text = cells.text_of(cell)
    return "cancelled" if "取消" in text and not NOT_CANCELLED.search(text) else None


def split_meetings(text: str) -> Sequence[str]:
    """Split a cell that lists meetings: "支委会、主题党日" gives ["支委会", "主题党日"]. Any other gives [text]."""
    # Split at separators outside brackets. Each part must name a meeting, perhaps with a remark in brackets.
    parts = [part for part in re.split(r"[、，,;；/+\s]+(?![^(（]*[)）])", text) if part]
    are_meetings = all(re.fullmatch(rf"{MEETING}([(（][^()（）]*[)）])?", part) for part in parts)
    return parts if len(parts) > 1 and are_meetings else [text]
