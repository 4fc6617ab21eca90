"""Recognise layouts of tables that cannot be read, so that the person is told how to change them."""

from collections import Counter
from enum import Enum

from xiqiao.imports.cells.columns import HEADER_WITHIN, Header, plain_header
from xiqiao.imports.cells.readers import shown_text
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.matcher import HeaderMatcher


class UnreadLayout(Enum):
    """Layout of a sheet that cannot be read, with its description and the advice for the person."""

    BY_MONTH = "表头是月份", "请换成每次一行、写着日期的表。"
    SIDE_BY_SIDE = "左右并排了几份名单", "请接成一份，一行一个。"
    DATE_APART = "年、月、日分成了几列", "请合成一列，写成 2027-3-5。"
    CARDS = "像是一张卡片，或者一列写一个", "请换成一行一个、表头在最上面的表。"
    PEOPLE = "像是人员名单", "党员名册请在“导入党员”上传。"


def unread_layout(sheet: RawSheet, header: Header | None, headers: HeaderMatcher) -> UnreadLayout | None:
    """Return which unsupported layout a sheet has, such as lists side by side or cards; None if it has none."""
    columns = header.columns if header else {}
    if header and _is_side_by_side(header, headers):
        return UnreadLayout.SIDE_BY_SIDE
    top_rows = [{plain_header(shown_text(cell)) for cell in cells} for _, _, cells in sheet.rows[:HEADER_WITHIN]]
    for texts in top_rows:
        months = {f"{word[:-1]}月" for word in texts if word.endswith("年")}  # 入党年 beside 入党月
        if months & texts or {"月", "日"} <= texts:
            return UnreadLayout.DATE_APART
    is_readable = header and not headers.missing(columns.values())
    if not headers.is_of_people and not is_readable and any({"姓名", "性别"} <= texts for texts in top_rows):
        return UnreadLayout.PEOPLE
    # Cards have their labels down the side, so several rows name more columns than the best header does.
    labels = {word for texts in top_rows for word in texts if word in headers.by_header}
    labelled_columns = {headers.by_header[word][1] for word in labels}
    rows_with_labels = sum(not texts.isdisjoint(labels) for texts in top_rows)
    return UnreadLayout.CARDS if rows_with_labels > 2 and len(labelled_columns) > len(columns) + 1 else None


def _is_side_by_side(header: Header, headers: HeaderMatcher) -> bool:
    """Return whether the header shows lists side by side: several columns are repeated, including a required one."""
    texts = {index: plain_header(levels[-1]) for index, levels in header.levels.items()}
    counts = Counter(texts.values())
    repeated = [
        column
        for index, column in header.columns.items()
        if counts[texts[index]] > 1 and (texts[index] in headers.by_header or texts[index] in column.spare_headers)
    ]
    return len(repeated) > 1 and any(column.is_required for column in repeated)
