"""Find the lines between the rows of a table: headings of sections, totals and signatures."""

import re

from xiqiao.imports.cells import shown_text
from xiqiao.imports.columns import Column, Header, Headers, spaceless
from xiqiao.imports.row_states import ROW_STATE
from xiqiao.imports.workbook import RawSheet

#: First cells of rows that do not belong to the list: sums, signatures, remarks.
SUM = r"(本页|本表|全[镇村部]|以上)?(合计|总计|小计|共计|总共|总人数|党员总数|累计|平均|Total|以上.{0,6}计)"
NO_ROW = re.compile(
    rf"{SUM}(\(.{{0,8}}\)|:.*|共?\d+[^\W\d]{{0,2}})?|共\d+[人名个项条户处场次]|(正式|预备)?党员共?\d+[人名]"
    r"|共\d+个(基层)?(党组织|党?支部|站点|单位|项目)"
    r"|(制表|填表|填报|审核|审批|负责|经办|联系|核对)(人|单位|日期|时间)?(签名|签字)?(:.*|\(签.*)"
    r"|(制表|填表|填报)(人|单位|日期|时间)|(备注|说明|填表说明|注):.*"
    r"|.{0,12}(签名|签字|签章|盖章)[:)].*|(总分|满分)[:\d.分]*"
)
#: The same for the only cell of a row: a day, or a signature.
NO_ROW_ALONE = re.compile(r"\d{4}[-./年]\d{1,2}[-./月]\d{1,2}日?|以下空白|.*(签名|签字|签章|盖章)")
#: Text around a heading: 一、东一党支部党员名册（12人）：, 支部：东二 书记：谭永福, 东二党支部 共2人.
AROUND_HEADING = re.compile(
    r"^([一二三四五六七八九十]+、|\([一二三四五六七八九十\d]+\)|\d+[.、])?"
    r"((所[在属])?(基层)?(党?支部|党组织|单位)(名称|全称)?:)?"
    r"|((党员)?花?名[册单])?"
    r"(\([^()]*[\d:][^()]*\)|[-:,;—]*(现?有|合计|总计|小计|[共计])?(党员)?(共|总数|人数)?:?\d+[人名个项条户处场次].*"
    r"|[-:,;—(]*(现任)?(副?书记|负责人|联系人|组长|(联系)?电话|手机|(党员)?(人数|总数)):.*)?[:,;]?$"
)
#: Words in headings above people who are no members, or not any more: 三、已转出党员.
NO_MEMBERS = re.compile(
    r"积极分子|发展对象|申请(入党)?人|群众|团员|转[出走]|去世|死亡|已故|除名|开除|出党|停止党籍|已[转走迁]|走了|不在[了的世册]|离[开世]|迁出"
)
#: Words for a time of the year, or for the end of a list.
TIME = re.compile(r"季度|半年|以下|空白|以上|[\d年月]")
#: Headings within a unit: people below them still belong to the unit above.
WITHIN_UNIT = re.compile(r"(正式|预备|在册)党员")
#: Words in merged cells that name no unit: a kind of people, or a time.
NO_UNIT = re.compile(rf"党员|人员|干部|班子|领导|退休|在职|名[单册]|类|^其[他它余]|{TIME.pattern}")


def section_headings(sheet: RawSheet, headers: Headers, header: Header) -> dict[int, tuple[Column, str]]:
    """Return the headings between the rows of a table, by row number: a column, and its value for the rows below.

    A merged cell that names no unit ends the current section, so the import asks for the unit of the rows below. In a
    list of people, a lone cell that is not a name does the same.
    """
    section_columns = [column for column in headers.by_key.values() if column.heading_pattern]
    if not section_columns:
        return {}
    unit_column = section_columns[0]
    unit = ""
    headings = dict[int, tuple[Column, str]]()
    wide_cells = {(top, left - 1) for top, left, _, right in sheet.merged if right > left}
    single_cells = {number: cells for number, _, cells in sheet.rows if sum(cell is not None for cell in cells) == 1}
    last_data_row = max((number for number, *_ in sheet.rows if number not in single_cells), default=0)
    keys_in_table = {column.key for column in header.columns.values()}
    for number, cells in single_cells.items():
        index = next(index for index, cell in enumerate(cells) if cell is not None)
        cell_text = spaceless(shown_text(cells[index]))
        word = AROUND_HEADING.sub("", cell_text)
        if not word or header.first <= number <= header.last or NO_ROW.fullmatch(cell_text):
            continue
        is_name = word == cell_text and len(word) <= 4 and index in header.columns and not NO_UNIT.search(word)
        spans_table = (number, index) in wide_cells or (
            headers.is_of_people and len(header.columns) > 1 and not is_name
        )
        matching = [
            column for column in section_columns if re.search(column.heading_pattern, word) and column.reads(word)
        ]
        is_part_of_unit = WITHIN_UNIT.fullmatch(word) or (TIME.search(word) and not headers.is_of_people)
        if headers.is_of_people and (spans_table or word != cell_text) and NO_MEMBERS.search(word):
            headings[number] = (Column(ROW_STATE, "情况", str), word)  # 三、已转出党员
        elif matching and (spans_table or headers.is_of_people or matching[0].key not in keys_in_table):
            headings[number] = (matching[0], word)  # 东一党支部
            if matching[0] is unit_column:
                unit = word
        elif spans_table and not NO_UNIT.search(word) and number > header.last and unit_column.key not in keys_in_table:
            headings[number] = (unit_column, word)  # 东一, in a table without a column for units
            unit = word
        elif unit and spans_table and number < last_data_row and not is_part_of_unit:
            headings[number] = (unit_column, f"{unit} {word}")  # 其他人员: not of the unit above
    headings_below = sum(number > header.last for number in headings)
    rows_below = sum(number > header.last for number, *_ in sheet.rows)
    are_rows = headings_below * 2 > rows_below and not headers.is_of_people  # a list of units has one cell in most rows
    if not headings_below or are_rows:
        return {}
    row_above_header = max((number for number, *_ in sheet.rows if number < header.first), default=0)
    return {number: heading for number, heading in headings.items() if number >= row_above_header}
