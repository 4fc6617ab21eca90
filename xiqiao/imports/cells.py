"""Readers for cells. Each takes a raw cell (see `unpacking`), and raises ValueError with a sentence.

A cell with two possible meanings is refused, with a hint how to write it.
"""

import re
import unicodedata
from collections.abc import Callable, Mapping
from datetime import date, timedelta
from functools import lru_cache, partial, wraps
from typing import Any

from xiqiao.core.characters import plain_signs
from xiqiao.core.dates import COMPACT, PartialDate, UnreadableDate
from xiqiao.core.fields import clean_text, too_long
from xiqiao.core.names import registered_name
from xiqiao.core.phones import is_miscounted, phone_digits

Value = str | int | bool | None
Reader = Callable[[Any], Value]

#: Excel counts days from here (its 1900 is a leap year by mistake, so day 60 does not exist).
SERIAL_START = date(1899, 12, 30)
FIRST_SERIAL = 61
LAST_SERIAL = 80_000
FROM_1900_TO_1904 = 1462
NO_DATE = "读不出日期，请写成 1986-7-1；只知道年月的写成 1986-7。"
#: Timestamps in UTC, as web systems export them: 2026-06-30T16:00:00.000Z is the beginning of 1 July.
UTC_MOMENT = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?Z", re.ASCII)
#: Excel's number of a day, as text.
SERIAL_TEXT = re.compile(r"[1-7]\d{4}", re.ASCII)
#: Number that is the serial number of a day in Excel, but may mean a month: 19867.
MONTH_WITHOUT_ZERO = re.compile(r"(19\d\d|20[0-2]\d)([1-9])", re.ASCII)
#: Number of digits that Excel keeps.
EXACT_DIGITS = 15
#: Numbers that a program cut off: 1.39E+10, ########.
CUT_NUMBER = re.compile(r"-?\d(\.\d+)?E\+\d\d+|#{3,}", re.ASCII)
#: Web pages export a day as 23:59:17 of the day before, by Shanghai's time zone of 1900.
LATE_EVENING = re.compile(r"(\S+) 23:59:(?!00|59)\d\d", re.ASCII)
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
#: Mobile number that is followed by a second mobile, a short number or a landline.
SEVERAL_PHONES = re.compile(r"(1[3-9]\d{9})([,;/、和或]*1[3-9]\d{9}|[,;/、和或(]+(0\d{2,3})?\d{3,8}\)?)", re.ASCII)
DASHES = ("-", "--", "—", "——", "/")
#: Texts that people write for "none", and for a vacant post.
NOTHING = ("无", "暂无", "没有", *DASHES)
NOBODY = ("待定", "空缺", "暂缺", "暂无", "无")
#: Texts that mean an empty cell in any column.
UNFILLED = frozenset((*DASHES, "NULL", "null", "(null)", "None", "nan", "NaN", "N/A", "undefined"))
YEAR_ALONE = re.compile(r"((?:19|20)\d\d)年?", re.ASCII)
#: Dates that office programs show for a formula that refers to an empty cell.
EMPTY_DATE = re.compile(r"1900\D0?1\D0?0\D?|1899\D12\D30\D?|0?0:00(:00)?", re.ASCII)
#: Text after a name without brackets: a mark, or a role.
MARK_AFTER_NAME = re.compile(
    r"\s*[*＊#★☆※△▲●]+$|(?<=\w\w)\s+(外出|在外|流动|失联|预备|退休|书记|副书记|委员|组长)(务工|党员)?$"
)
NAME = re.compile(r"[^\W\d_]+(?:·[^\W\d_]+)*(?:（[^（）]{1,10}）)?")
#: Most characters of a text whose reading is cached. Long texts seldom repeat, and would fill the memory.
LONGEST_CACHED = 100
#: Term of office, whose start is captured: 2024.7-2027.7, 2024年7月至今, 2021-2026.
TERM = re.compile(
    r"(20\d\d(?:[年./]\d{1,2}(?:[月./]\d{1,2}日?|月)?|年)?)(?:[-—–~至到]+)(?:20\d\d.*|今|现在)?", re.ASCII
)
#: Term of office without a start: 五年.
TERM_LENGTH = re.compile(r"[3-5三四五]年?")


class LeftOut(ValueError):
    """Error in a cell that is not essential: the cell is left out with a warning, and its row is read."""


class CellFault(ValueError):
    """Error in a cell whose finding gets a `kind` (`FindingKind`)."""

    def __init__(self, sentence: str, kind: str) -> None:
        super().__init__(sentence)
        self.kind = kind


class CellInDoubt(ValueError):
    """Error for a cell with several possible meanings, from which the user chooses.

    `column_question` is appended to the column's label to ask about all its cells, and `row_question` asks about one
    cell. `answers` maps each possible answer to the text that then replaces the cell.
    """

    def __init__(self, sentence: str, column_question: str, row_question: str, answers: dict[str, str]) -> None:
        super().__init__(sentence)
        self.column_question = column_question
        self.row_question = row_question
        self.answers = answers


class Of1904(float):
    """Number from a workbook whose days are counted from 1904, as in Excel for Mac."""


class Mended(str):
    """Value that was corrected while reading. Its `remark` tells the user what the cell contained."""

    remark: str

    def __new__(cls, value: str, remark: str) -> "Mended":
        mended = super().__new__(cls, value)
        mended.remark = remark
        return mended


def text_of(cell: Any) -> str:
    """Return a cell as one line of text without invisible characters; "" if it is empty."""
    if cell is None:
        return ""
    if isinstance(cell, dict):
        if "long" in cell:  # `private_data.LONG_NUMBER`
            raise ValueError("数字过长，可能是两个号码连在一起，没有读入。")
        if "e" in cell:
            raise ValueError(f"公式出错（{cell['e']}），请改成文字或数字。")
        return str(cell["d"])
    if isinstance(cell, bool):
        return "是" if cell else "否"
    if isinstance(cell, int | float):
        if abs(cell) >= 10**EXACT_DIGITS:
            raise ValueError("数字超过15位，Excel 已把末尾变成0，请按原件以文本重新填写。")
        return str(int(cell)) if cell == int(cell) else repr(cell)
    return _as_line(str(cell))


def cached_for_short_texts(read: Callable[[str], str]) -> Callable[[str], str]:
    """Cache the results of a function for short texts."""
    cached = lru_cache(maxsize=10_000)(read)

    @wraps(read)
    def read_cached(text: str) -> str:
        return cached(text) if len(text) <= LONGEST_CACHED else read(text)

    return read_cached


@cached_for_short_texts
def _as_line(text: str) -> str:
    """Return a text as one line. Raises ValueError for a moment in UTC, and for a number that was cut off."""
    line = " ".join(str(clean_text(text)).split())
    if UTC_MOMENT.fullmatch(line):
        raise ValueError("这是网页按格林尼治时间写的，可能差一天，请改成 2026-7-1 这样的日期。")
    if CUT_NUMBER.fullmatch(line):
        raise ValueError("这是表格没有显示全的数字，请把这一列拉宽、设为文本，再保存一次。")
    return re.sub(r"^([0-9]+)\.0$", r"\1", line)  # 40.0 is 40


def shown_text(cell: Any) -> str:
    """Return a cell as the person sees it, for messages."""
    try:
        return text_of(cell)
    except ValueError:
        return str(cell.get("e", "（很长的数字）")) if isinstance(cell, dict) else str(cell).strip()


def lenient(read: Reader) -> Reader:
    """Wrap a reader so that an error drops only the cell, and not its whole row. Used for phones and remarks."""

    @wraps(read)
    def read_leniently(cell: Any) -> Value:
        try:
            return read(cell)
        except ValueError as error:
            raise LeftOut(*error.args) from error

    return read_leniently


def text(longest: int, keeps_lines: bool = False) -> Reader:
    """Return a reader for texts of at most that many characters."""

    def read(cell: Any) -> Value:
        value = text_of(cell)
        if keeps_lines and isinstance(cell, str):
            value = str(clean_text(cell))
        if value == "0" and not isinstance(cell, str):  # a formula that refers to an empty cell
            return None
        if fault := too_long(value, longest):
            raise ValueError(fault)
        return value or None

    return read


#: Text that keeps its lines.
paragraphs = partial(text, keeps_lines=True)


def title(longest: int) -> Reader:
    """Return a reader for titles. It removes the breaks that narrow columns put between Chinese characters."""
    read = text(longest)

    def read_title(cell: Any) -> Value:
        value = re.sub(r"(?<=[^\x00-\xff]) (?=[^\x00-\xff])", "", str(read(cell) or ""))
        return value if value not in ("", *NOTHING) else None

    return read_title


def person_name(cell: Any) -> Value:
    """Read the name of a person: 王明 for 王 明. Only letters are allowed, and the · within minority names."""
    name = registered_name(MARK_AFTER_NAME.sub("", text_of(cell)))
    if not name:
        return None
    lines = [line.strip() for line in str(cell).split("\n") if line.strip()]
    if len(lines) > 1 and all(len(line) > 1 for line in lines) and not re.search(r"[A-Za-z]", name):
        raise ValueError("一格只能填一个人，请给每个人单独一行。")
    if len(name) > 40 or not NAME.fullmatch(name.replace(" ", "")) or name in NOBODY:
        raise ValueError("姓名只能是文字，请核对。")
    return name


def partial_date(cell: Any) -> Value:
    """Read a day, or a month if the day is not known, as ISO text."""
    if isinstance(cell, int | float) and not isinstance(cell, bool):
        return _number_as_date(cell)
    if isinstance(cell, dict) and "was" in cell:
        return Mended(cell["d"], f"表里是 {cell['was']}")
    text = REMARK_AFTER_DATE.sub("", plain_signs(text_of(cell)))
    if evening := LATE_EVENING.fullmatch(text):
        next_day = date.fromisoformat(PartialDate.parse(evening[1]).iso) + timedelta(days=1)
        return Mended(next_day.isoformat(), f"表里是 {text}")
    if not text or text in NOTHING or EMPTY_DATE.fullmatch(text):
        return None
    if SERIAL_TEXT.fullmatch(text):
        day = _number_as_date(int(text))
        return day if isinstance(day, Mended) else Mended(str(day), f"表里是 {text}")
    if english := ENGLISH_DATE.fullmatch(text):
        day_before, month_name, day_after, year = english.groups()
        day_number = int(day_before or day_after or 0) or None
        return PartialDate(int(_whole_year(year)), MONTHS.index(month_name.lower()) + 1, day_number).iso
    return PartialDate.parse(re.sub(r"\s+\d{1,2}:\d{2}(:\d{2})?$", "", _with_whole_year(text))).iso


def date_or_year(cell: Any) -> Value:
    """Read a day, a month, or a bare year."""
    year = YEAR_ALONE.fullmatch(re.sub(r"\s", "", plain_signs(shown_text(cell))))
    return year[1] if year else partial_date(cell)


def birth(cell: Any) -> Value:
    """Read a day or month of birth. A bare year is dropped, because it does not tell namesakes apart."""
    day = date_or_year(cell)
    if YEAR_ALONE.fullmatch(str(day)):
        raise LeftOut("只写了年份，月份请以后补上。")
    return day


def first_day(cell: Any) -> Value:
    """Read a date, or the start of a term of office. A bare year gives its January."""
    text = re.sub(r"\s", "", plain_signs(shown_text(cell)))
    if TERM_LENGTH.fullmatch(text):
        return None
    term = TERM.fullmatch(text) if isinstance(cell, str) else None
    since = date_or_year(term[1] if term else cell)
    return f"{since}-01" if YEAR_ALONE.fullmatch(str(since)) else since


def _whole_year(figures: str) -> str:
    """Return 2026 for 26, and 1985 for 85."""
    return figures if len(figures) > 2 else f"{20 if int(figures) < FIRST_YEAR_OF_1900S else 19}{figures}"


def _with_whole_year(text: str) -> str:
    """Return 1985.7 for 85.7."""
    short_year = SHORT_YEAR.match(text)
    return _whole_year(short_year[0]) + text[2:] if short_year else text


def _number_as_date(cell: float) -> str | None:
    """Read 19860701, or Excel's number of a day. A number with a point is a month."""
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
        return Mended(day.iso, f"表里是 {month[0]}，如果是指{month[1]}年{month[2]}月，请改成 {month[1]}-{month[2]}")
    return day.iso


def _number_as_month(cell: float) -> str:
    """Read 1986.7. Excel drops the last zero of 1986.10."""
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
    """Read a day, not only a month."""
    day = partial_date(cell)
    if isinstance(day, str) and len(day) == len("2026-07"):
        raise ValueError("要写到哪一天，例如 2026-7-1。")
    return day


def phone(cell: Any) -> Value:
    """Read a phone number.

    Of numbers on several lines or between slashes, take the first mobile, or else the first number. With another
    separator, only a mobile followed by one more number is read.
    """
    cell_text = text_of(cell)
    numbers = [number for part in re.split(r"[\n/]", str(cell)) if (number := phone_digits(part))]
    if len(numbers) > 1 and not re.fullmatch(r"0\d{2,3}", numbers[0]):  # 0757/86881234 is one number
        first_mobile = max(numbers, key=lambda number: number[0] == "1" and len(number) == 11)
        return Mended(str(phone(first_mobile)), f"表里有{'、'.join(numbers)}，只读了这一个。")
    mobiles = SEVERAL_PHONES.fullmatch(re.sub(r"[\s-]", "", plain_signs(cell_text)))
    digits = mobiles[1] if mobiles else phone_digits(cell_text)
    if not digits or digits in NOTHING:
        return None
    if re.fullmatch(r"[2-9]\d{10}", digits):  # an area code whose zero Excel has dropped
        digits = f"0{digits}"
    if not re.fullmatch(r"\d{7,15}", digits):
        raise ValueError("手机号只能是数字，一格只填一个号码。")
    if is_miscounted(digits):
        raise ValueError(f"手机号有 11 位，这里是 {len(digits)} 位。")
    if mobiles:
        return Mended(digits, "表里有两个号码，取了前一个。")
    is_same = digits == re.sub(r"\D", "", cell_text.removesuffix(".0"))
    return digits if is_same else Mended(digits, f"表里是 {cell_text}")


class ChoiceCell:
    """Reader for cells with a fixed choice of labels. Of several labels for one value, the first is the usual one."""

    def __init__(self, value_by_label: Mapping[str, Value]) -> None:
        self.value_by_label = {_normalised(label): value for label, value in value_by_label.items()}
        usual_labels = dict[Value, str]()
        for label, value in value_by_label.items():
            usual_labels.setdefault(value, label)
        #: Labels that an empty workbook offers.
        self.choices = tuple(usual_labels.values())

    def __call__(self, cell: Any) -> Value:
        label = _normalised(text_of(cell))
        if not label:
            return None
        if label not in self.value_by_label:
            raise ValueError(f"“{label[:20]}”不在可填的内容里，可填：{'、'.join([*self.value_by_label][:12])}。")
        return self.value_by_label[label]


def _normalised(word: str) -> str:
    return unicodedata.normalize("NFKC", word).replace(" ", "")


choice = ChoiceCell  # lower case, like the other factories of readers
yes_no = choice({"是": "yes", "否": "no", "有": "yes", "无": "no", "√": "yes", "×": "no"})
