"""Values that a title gives to every row: unit, kind of meeting, month, currency unit, and that people have left."""

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from xiqiao.core.text.characters import plain_signs
from xiqiao.imports.cells.columns import HIGHER_KEY, UNIT, Column, plain_header, spaceless
from xiqiao.imports.cells.plan_dates import in_figures
from xiqiao.imports.cells.readers import Value, shown_text
from xiqiao.imports.tables.sections import LEFT_WORDS, NO_MEMBERS

#: Title that begins with the unit of the list: 2025年东一党支部三会一课登记表, 樵东村“两委”班子成员名单.
TITLE_OF_UNIT = re.compile(
    r"(?!.*(?:各|所有|全[镇村]|下属))(?:20\d\d年度?)?"  # not a list of several units
    # A branch before a word such as 党员 or 班子, or a village before 两委.
    r"(\D{2,30}?(?:支部(?:委员会)?(?=\d|党员|班子|委员|支委|三会|组织生活|会议|[“《]|$)|(?:村|社区)(?=村?[“\"]?两委)))"
)
#: The unit with a label, above the table: 单位：东一. If it is left blank, （盖章） or a date may follow the label.
LABELLED_UNIT = re.compile(
    r"(?:填[报表]|报送|所[在属])?(?:基层)?(?:党?支部|党组织|单位)(?:名称)?:"
    r"(?!万?元|\(|20\d\d)([^:]{2,40}?)(?:\([盖公]章\))?"
)
#: Currency unit of all amounts in a table: 单位：万元.
CURRENCY_UNIT = re.compile(r"单位\s*:\s*(万?元)")
#: Words in a title for people who are no members any more: 转出党员名单.
LEFT_MEMBERS = re.compile(rf"({LEFT_WORDS})的?(预备)?党员|党员({LEFT_WORDS})")
#: Month in a title or the name of a sheet: 2027年2月活动安排. Days below it may lack the month: 5日.
MONTH_IN_TITLE = re.compile(r"(?<![\d至到~-])(?<!\d[、,和及])(\d{1,2})月(?!\d|[至到~-])份?")
#: Heading with the month of the rows below it: 一月, 2027年1月份.
MONTH_ALONE = re.compile(r"(?:20\d\d年)?(\d{1,2}月)份?")


def values_in_titles(titles: Sequence[str], *, sheet: str, file: str, missing: Sequence[Column]) -> dict[str, Value]:
    """Return the unit or kind of meeting that the titles, sheet name or file name give, by key of the missing column.

    For the unit column, the title "东一党支部党员名册" gives "东一党支部". Columns without such a value are left out.
    """
    values = dict[str, Value]()
    for column in missing:
        # A list of places establishes the units in this column, and the name of a file is too weak a reason for that.
        unit = _unit_in(titles, sheet=sheet, file="" if column.replaced_by == HIGHER_KEY else file)
        kinds = [kind for name in (*titles, sheet, file) if (kind := kind_in(name, column))]
        if kinds:
            values[column.key] = column.read(kinds[0])
        elif unit and column.heading_pattern == UNIT:
            values[column.key] = column.read(unit)
    return values


def _unit_in(titles: Sequence[str], *, sheet: str, file: str) -> str:
    """Return the unit that the titles, the sheet name or the file name give; else "". "单位：东一" gives "东一".

    A labelled unit comes first, then one that begins a title or name, then a sheet name that ends like a unit's.
    """
    # The label and the name may stand in two cells.
    pairs = [f"{label.rstrip(':：')}:{name}" for label, name in pairwise(titles)]
    for title in (*titles, *pairs):
        if match := LABELLED_UNIT.fullmatch(spaceless(title)):
            return match[1]
    for name in (*titles, sheet, file):
        if match := TITLE_OF_UNIT.match(spaceless(name)):
            return match[1]
    return sheet if re.search(f"..{UNIT}", sheet) else ""


def kind_in(title: str, column: Column) -> str:
    """Return the kind of meeting in a title, by the column's `header_values`: "2026年党课记录" gives "党课".

    Return "" if the title names no kind or several, as 三会一课 does.
    """
    kinds = {match[0] for match in re.finditer(column.header_values, title)} if column.header_values else set()
    return kinds.pop() if len(kinds) == 1 and "三会一课" not in kinds else ""


def title_of_former_members(*titles: str) -> str:
    """Return the first title that marks a list of non-members, such as 已转出 or 入党积极分子名单; else ""."""
    for title in titles:
        subject = re.split(r"不含|\(含", spaceless(title))[0]
        # 党员和积极分子名单 has members too, but 转出党员名单 has none.
        if NO_MEMBERS.search(subject) and "党员" not in LEFT_MEMBERS.sub("", subject):
            return title
    return ""


def month_in(*titles: str) -> str:
    """Return the month of the first title that names any: "2027年2月活动安排" gives "2月".

    Return "" if that title names several, or if no title names one.
    """
    for title in titles:
        if months := MONTH_IN_TITLE.findall(plain_signs(title)):
            return f"{months[0]}月" if len(months) == 1 else ""
    return ""


def month_heading(cells: Sequence[Any]) -> str:
    """Return the month if it is the only text in a row: ["一月", None] gives "1月". Other rows give ""."""
    texts = [text for cell in cells if (text := shown_text(cell))]
    match = MONTH_ALONE.fullmatch(in_figures(plain_header(texts[0]))) if len(texts) == 1 else None
    return match[1] if match else ""


def currency_unit_in(title: str) -> str:
    """Return the currency unit of all amounts in a table: 万元 for 单位：万元; "" if the title has none."""
    match = CURRENCY_UNIT.search(plain_signs(title))
    return match[1] if match else ""
