"""Find the lines between the rows of a table: headings of sections, totals and signatures."""

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from xiqiao.imports.cells.columns import Column, Header, spaceless
from xiqiao.imports.cells.readers import shown_text
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.row_states import ROW_STATE
from xiqiao.imports.tables.remarks import LONGEST_NAME

#: Words for a total: 合计, 本页小计.
SUM = r"(本页|本表|全[镇村部]|以上)?(合计|总计|小计|共计|总共|总人数|党员总数|累计|平均|Total|以上.{0,6}计)"
#: First cells of rows that do not belong to the list: sums, signatures, remarks.
NO_ROW = re.compile(
    # 合计：12人, 共12人, 正式党员10人.
    rf"{SUM}(\(.{{0,8}}\)|:.*|共?\d+[^\W\d]{{0,2}})?|共\d+[人名个项条户处场次]|(正式|预备)?党员共?\d+[人名]"
    r"|共\d+个(基层)?(党组织|党?支部|站点|单位|项目)"  # 共5个党支部
    # 填表人：王明, 负责人（签名）.
    r"|(制表|填表|填报|审核|审批|负责|经办|联系|核对)(人|单位|日期|时间)?(签名|签字)?(:.*|\(签.*)"
    r"|(制表|填表|填报)(人|单位|日期|时间)|(备注|说明|填表说明|注):.*"  # a bare 填表人, or 注：…
    r"|.{0,12}(签名|签字|签章|盖章)[:)].*|(总分|满分)[:\d.分]*"  # 书记签字：, 总分：100
)
#: Further texts that do not belong to the list if they are alone in their row: a date, or a signature.
NO_ROW_ALONE = re.compile(r"\d{4}[-./年]\d{1,2}[-./月]\d{1,2}日?|以下空白|.*(签名|签字|签章|盖章)")
#: Text around a heading: 一、东一党支部党员名册（12人）：, 支部：东二 书记：谭永福, 东二党支部 共2人.
AROUND_HEADING = re.compile(
    r"^([一二三四五六七八九十]+、|\([一二三四五六七八九十\d]+\)|\d+[.、])?"  # in front: a number
    r"((所[在属])?(基层)?(党?支部|党组织|单位)(名称|全称)?:)?"  # and a label
    r"|((党员)?花?名[册单])?"  # at the end: 党员名册
    # and a remark in brackets, a count of people,
    r"(\([^()]*([\d:]|不含)[^()]*\)|[-:,;—]*(现?有|合计|总计|小计|[共计])?(党员)?(共|总数|人数)?:?\d+[人名个项条户处场次].*"
    # or a labelled detail such as 书记：谭永福.
    r"|[-:,;—(]*(现任)?(副?书记|负责人|联系人|组长|(联系)?电话|手机|(党员)?(人数|总数)):.*)?[:,;]?$"
)
#: Words for members who have left. Those who are 已转正 or 已转入 have not.
LEFT_WORDS = (
    r"转[出走]|[去逝离]世|死亡|[已病]故|除名|开除|[出退]党|停止党籍|已[转走迁](?![正入来]|为正式)"
    r"|走了|不在[了的世册]|离开|[迁调]出"
)
#: Words in headings above people who are no members, or not any more: 三、已转出党员.
NO_MEMBERS = re.compile(rf"积极分子|发展对象|申请(入党)?人|群众(?!\w*支部)|团员|{LEFT_WORDS}")
#: Words for a time of the year, or for the end of a list.
TIME_OR_END = re.compile(r"季度|半年|以下|空白|以上|[\d年月]")
#: Headings within a unit: people below them still belong to the unit above.
WITHIN_UNIT = re.compile(r"(正式|预备|在册)党员")
#: Words in merged cells that name no unit: a kind of people, or a time.
NO_UNIT = re.compile(rf"党员|人员|干部|班子|领导|退休|在职|名[单册]|类|^其[他它余]|{TIME_OR_END.pattern}")
#: Key of the column 上级 in a list of units. There a bare name is a unit, never the parent of the rows below it.
PARENT_KEY = "parent"


class LoneCell(NamedTuple):
    """The only filled cell of a row, which may be a heading."""

    number: int
    #: Text without `AROUND_HEADING`.
    text: str
    #: Whether the cell had such additions, for example a number in front.
    is_decorated: bool
    #: True for a cell that is merged across columns. In a list of people with several columns, also true for an
    #: unmerged cell that is no person's name.
    cannot_be_row: bool


def section_headings(sheet: RawSheet, headers: HeaderMatcher, header: Header) -> dict[int, tuple[Column, str]]:
    """Return the headings between a table's rows, such as a branch's name, as {row number: (column, value)}.

    The value applies to the rows below. The row just above the header may be a heading too. Return {} if there is no
    heading below the header, or if most rows look like headings in a list that is not of people.
    """
    headings = dict(_find_headings(sheet, headers, header))
    headings_below = sum(number > header.last for number in headings)
    rows_below = sum(number > header.last for number, *_ in sheet.rows)
    are_rows = headings_below * 2 > rows_below and not headers.is_of_people  # a list of units has one cell in most rows
    if not headings_below or are_rows:
        return {}
    row_above_header = max((number for number, *_ in sheet.rows if number < header.first), default=0)
    return {number: heading for number, heading in headings.items() if number >= row_above_header}


def _find_headings(sheet: RawSheet, headers: HeaderMatcher, header: Header) -> Iterator[tuple[int, tuple[Column, str]]]:
    """Yield the row number, the column and the value of each heading.

    A heading that names no unit, such as 其他人员, is appended to the unit above it. No unit has that name, so the
    import asks for the unit of the rows below.
    """
    section_columns = [column for column in headers.by_key.values() if column.heading_pattern]
    if not section_columns:
        return
    unit_column = section_columns[0]  # importers declare the unit before its parts
    keys_in_table = {column.key for column in header.columns.values()}
    last_data_row = max((number for number, _, cells in sheet.rows if len(_filled_indexes(cells)) != 1), default=0)
    current_unit = ""
    for number, text, is_decorated, cannot_be_row in _lone_cells(sheet, headers, header):
        matching = [
            column for column in section_columns if re.search(column.heading_pattern, text) and column.can_read(text)
        ]
        looks_like_heading = cannot_be_row or is_decorated
        if headers.is_of_people and looks_like_heading and NO_MEMBERS.search(text):
            yield number, (Column(ROW_STATE, "情况", read=str), text)  # 三、已转出党员
            continue

        if matching:
            column = matching[0]
            # In a list of units, a lone 东一党支部 may be a row whose other cells are empty.
            may_be_row = not cannot_be_row and not headers.is_of_people and column.key in keys_in_table
            is_own_unit = column.key == PARENT_KEY and not looks_like_heading
            if not may_be_row and not is_own_unit:
                yield number, (column, text)  # 东一党支部
                if column is unit_column:
                    current_unit = text
            continue

        appended_name = f"{current_unit} {text}"
        if not cannot_be_row or not unit_column.can_read(appended_name):
            continue  # a row, or a remark that is too long for a name

        is_below_header = number > header.last
        has_unit_column = unit_column.key in keys_in_table
        may_name_unit = is_below_header and not has_unit_column and not NO_UNIT.search(text)
        has_rows_below = number < last_data_row
        is_time_heading = not headers.is_of_people and TIME_OR_END.search(text)  # 第二季度 in a plan
        continues_unit = WITHIN_UNIT.fullmatch(text) or is_time_heading
        if may_name_unit:
            yield number, (unit_column, text)  # 东一
            current_unit = text
        elif current_unit and has_rows_below and not continues_unit:
            yield number, (unit_column, appended_name)  # 东一党支部 其他人员


def _lone_cells(sheet: RawSheet, headers: HeaderMatcher, header: Header) -> Iterator[LoneCell]:
    """Yield the cells that are alone in their row, except in the header, totals and signatures."""
    wide_cells = {(top, left - 1) for top, left, _, right in sheet.merged if right > left}
    for number, _, cells in sheet.rows:
        indexes = _filled_indexes(cells)
        if len(indexes) != 1 or header.first <= number <= header.last:
            continue
        (index,) = indexes
        full_text = spaceless(shown_text(cells[index]))
        text = AROUND_HEADING.sub("", full_text)
        if not text or NO_ROW.fullmatch(full_text):
            continue
        is_decorated = text != full_text
        is_name = (
            not is_decorated and len(text) <= LONGEST_NAME and index in header.columns and not NO_UNIT.search(text)
        )
        # In a list of people with several columns, a lone text that is no name cannot be a row.
        is_no_person = headers.is_of_people and len(header.columns) > 1 and not is_name
        is_merged = (number, index) in wide_cells
        yield LoneCell(number, text, is_decorated, cannot_be_row=is_merged or is_no_person)


def _filled_indexes(cells: Sequence[Any]) -> list[int]:
    return [index for index, cell in enumerate(cells) if cell is not None]
