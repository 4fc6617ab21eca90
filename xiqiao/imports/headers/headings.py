"""Meaning of the columns of a list, and questions about columns with an unclear header.

A proposed meaning is only used after the user has confirmed it.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from openpyxl.utils import get_column_letter

from xiqiao.imports.cells.columns import UNIT, Header, plain_header, spaceless
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.matcher import HeaderMatcher

#: Headers of columns that are never read, asked about or stored. 姓名（与身份证一致） only names its source.
FORBIDDEN = re.compile(
    r"身份证(?!上?(为准|一致|相符))|证件号|公民身份|身份号"  # ID numbers
    r"|住址|地址.*身份证|户[口籍](所在)?地"  # addresses, here and in the next line
    r"|(家庭|户籍|居住|常住|通[讯信]|联系)(详细)?地址|现居住地|(居住|常住|现住)地$"
)
#: Headers of columns that are ignored without a question: line numbers and weekdays.
LINE_NUMBER = re.compile(r"序号?|编号|行号|No\.?|星期几?|周几?", re.IGNORECASE)
#: Name for headings between the rows (一、正式党员), which the form treats as a column.
#: It is stored with the answers, and must not be reworded.
SECTIONS = "分段标题"
#: Headers of columns that cannot have units: 主持人, 地点.
NO_UNITS = re.compile(
    r"(人|人员|名单|姓名|地[点址]|场[地所]|电话|手机|内容|主题|[议课]题|议[程事]|决议|备注|说明|附件|照片|材料|链接|时长|[学课]时|次数|金额|天数"
    r"|性别|民族|年龄|学历|文化程度|籍贯)$"
)


class ColumnHeading(NamedTuple):
    """Column of an uploaded list, and how it was read."""

    #: Text of the header.
    word: str
    #: Key of the column as which it is read; "" if it is not read.
    key: str
    #: Whether the user is asked for its meaning; see `Doubt` for `likely_key`, `question` and `other_keys`.
    is_doubtful: bool = False
    likely_key: str = ""
    #: Texts of its first cells.
    samples: str = ""
    #: Letter of the column in Excel.
    letter: str = ""
    question: str = ""
    other_keys: Sequence[str] = ()
    #: Name of the sheet.
    sheet: str = ""
    #: Last row of the header; 0 if the sheet has no header.
    row: int = 0


class Doubt(NamedTuple):
    """Question about an unknown column."""

    #: Key that is proposed; "" if none is.
    likely_key: str
    #: Further keys to choose from.
    other_keys: Sequence[str] = ()
    question: str = ""


def forbidden_word(text: str) -> str | None:
    """Return the word by which a header names ID numbers or addresses: 住址 for 家庭住 址. None for other headers."""
    match = FORBIDDEN.search(spaceless(text))
    return match[0] if match else None


def find_doubts(
    sheet: RawSheet, header: Header, headers: HeaderMatcher, *, known_keys: Collection[str]
) -> dict[int, Doubt]:
    """Return, by column index, the questions to ask about unrecognised columns; {} if there are none.

    A column is asked about if its header resembles an expected one, or if it may hold a required column that is
    missing. `known_keys` are the columns whose value is already given by a title or heading.
    """
    plain_headers = {index: plain_header(header.text(index)) for index in header.levels.keys() - header.columns.keys()}
    unknown_indexes = [
        index
        for index, text in sorted(plain_headers.items())
        if headers.is_unanswered(header.text(index))
        and not (forbidden_word(text) or LINE_NUMBER.fullmatch(text) or headers.is_state(text))
    ]
    proposed_keys = dict[int, str]()
    for index in unknown_indexes:
        column = headers.likely_column(header.levels[index], header.columns)
        if column and column.key not in proposed_keys.values():
            proposed_keys[index] = column.key
    free_keys = [column.key for column in headers.by_key.values() if column not in header.columns.values()]
    doubts = {index: Doubt(key, free_keys) for index, key in proposed_keys.items()}
    # A column with fixed or shared values needs no search: the user can give one value for all rows.
    missing = [
        column
        for column in headers.missing(header.columns.values())
        if not (column.fixed_values or column.is_shared or column.key in (*known_keys, *proposed_keys.values()))
    ]
    if not missing:
        return doubts
    column = missing[0]  # ask for one column at a time; the next reading asks for the next
    indexes = [index for index in unknown_indexes if index not in doubts and sheet.samples(index, header.last)]
    if column.heading_pattern == UNIT:
        indexes = [index for index in indexes if not NO_UNITS.search(plain_headers[index])]
    if len(indexes) == 1:  # no other column is left
        return doubts | {indexes[0]: Doubt(column.key, free_keys)}
    return doubts | dict.fromkeys(indexes, Doubt("", free_keys, question=f"哪一列是{column.label}？"))


def heading_of(sheet: RawSheet, header: Header, index: int, *, doubts: Mapping[int, Doubt], key: str) -> ColumnHeading:
    """Describe the column at `index` for the user: its header, sample cells, its meaning `key`, and any question."""
    doubt = doubts.get(index, Doubt(""))
    return ColumnHeading(
        header.text(index),
        key,
        is_doubtful=index in doubts,
        likely_key=doubt.likely_key,
        samples="、".join(sheet.samples(index, header.last)),
        letter=get_column_letter(index + 1),
        question=doubt.question,
        other_keys=doubt.other_keys,
        row=header.last if header.first <= header.last else 0,
    )
