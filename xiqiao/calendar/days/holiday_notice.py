"""Parser of the yearly notice of holidays, in its published wording or as a list with one day on each line.

「二、春节：2月15日（农历腊月二十八、周日）至23日（农历正月初七、周一）放假调休，共9天。2月14日（周六）、2月28日（周六）上班。」

Contradictions raise ValueError. Likely mistakes (a wrong weekday, 共9天 for eight days, a missing festival) are
accepted and listed in `doubts`. Sentences without days are listed in `passed_over`.
"""

import re
import unicodedata
from datetime import date

from xiqiao.calendar.days.working_days import STATUTORY_DAY_COUNTS, days_between, festivals
from xiqiao.core.dates import WEEKDAYS
from xiqiao.core.display.formatting import day as long_day
from xiqiao.core.display.formatting import shortened

OFF = "off"
WORK = "work"
KINDS_BY_WORD = {"休": OFF, "班": WORK, OFF: OFF, WORK: WORK}
#: A longer range of days is taken for a typing mistake.
MOST_DAYS_IN_RANGE = 20
#: More days between two commas are no holiday. Each day is compared with all others.
MOST_DAYS_IN_PART = 62
#: A line with more characters is read as prose, not as an entry of a list.
LONGEST_LINE = 80
#: Most characters in the name of a day.
LONGEST_NAME = 20
#: Most characters of a heading that become a name. This leaves room for 调休.
LONGEST_FESTIVAL_NAME = 16

# The patterns read text after NFKC, in which brackets, commas and colons are ASCII.
#: 2月15日(周日), with optional year, month and remark.
DATE = r"(?:\d{4}年)?(?:\d{1,2}月)?\d{1,2}[日号](?:\([^()]*\))?"
#: A date or a range: 2月15日至23日.
SPAN = rf"{DATE}(?:[至到~—-]+{DATE})?"
#: Several of them, as one group: 1月1日至3日、5日.
SPANS = rf"({SPAN}(?:[、和及]{SPAN})*)"
#: DATE with groups for year, month, day and remark.
ONE_DATE = re.compile(r"(?:(\d{4})年)?(?:(\d{1,2})月)?(\d{1,2})[日号](?:\(([^()]*)\))?")
#: Days off, and optionally their number: 1月1日至3日放假共3天.
OFF_PART = re.compile(rf"(?:其中)?{SPANS}(?:放假调休|调休放假|放假|调休)(?:(?:共)?(\d{{1,2}})天)?")
#: Make-up workdays: 2月14日上班; 2月14日调休补班.
WORK_PART = re.compile(rf"(?:其中)?{SPANS}(?:调休|正常)?[上补]班")
#: Number of the days off that were just named: 共9天; 连休9天.
COUNT_PART = re.compile(r"(?:共|连休|放假)(?:放假)?(\d{1,2})天")
#: Remarks after days off that add no day.
IGNORED_PART = re.compile(r"不调休|调休|放假|与周末连休")

#: 2027-1-1 周五 休 元旦, with groups for year, month, day, optional weekday, kind and name.
LIST_LINE = re.compile(
    r"(\d{4})[-./年](\d{1,2})[-./月](\d{1,2})日?[\s,]*(?:\(?(?:周|星期)([一二三四五六日天])\)?)?[\s,]*(休|班|off|work)[\s,]+(\S.*)"
)
FESTIVAL = r"(?:元旦节?|春节|清明节?|五一劳动节|劳动节|端午节?|中秋节?|国庆节?)"
#: Number of a section: in Chinese numerals (二、), or in digits (2. or (2)) unless a digit follows, as in a date.
NUMBERING = re.compile(r"(?:\(?[一二三四五六七八九十]{1,2}\)?[、.]|\(?\d{1,2}\)?[、.)](?!\d))")
#: Group 1: known festivals before a colon or a digit (国庆节、中秋节:). Group 2: any words before ":" and a digit.
HEADING = re.compile(rf"({FESTIVAL}(?:[、和及]{FESTIVAL})*)(?:假期)?(?::|(?=\d))|([^:\d,。]{{1,20}}):(?=\d)")
#: Headings that name no holiday: 放假时间：, 调休上班：, 各村、各单位：.
NOT_A_HOLIDAY_NAME = re.compile(r"放假|休假|上班|补班|调休|安排|时间|日期|通知|^各|(村|社区|单位|部门|支部)$")
#: Line break within a sentence, as in text copied from a PDF. It follows a character that ends no sentence,
#: or the 号 of a date (but not that of a document number).
BREAK_IN_SENTENCE = re.compile(r"(?:(?<=[\d年月日(、,:至到周放调上共星])|(?<=月\d号)|(?<=月\d\d号))[^\S\n]*\n\s*")
#: Year in the title (2027年部分节假日安排) or in the opening sentence (现将2027年).
YEAR_OF_NOTICE = re.compile(r"(?:(\d{4})年(?:部分)?节假日(?:放假)?安排|现将(\d{4})年)")
#: Placeholder that the form shows for a year without a notice. People may leave it above the text that they paste.
NOT_YET = "尚未公布"


def read_notice(text: str, year: int) -> NoticeReading:
    """Read a notice. Raises ValueError with a sentence for another year or a contradiction."""
    reading = NoticeReading(year)
    prose = []
    for line in unicodedata.normalize("NFKC", text).splitlines():
        list_line = " ".join(line.split())
        if len(list_line) <= LONGEST_LINE and (match := LIST_LINE.fullmatch(list_line)):
            reading.read_list_line(match)
        else:
            prose.append(line)
    # A sentence ends at 。, a semicolon, a line break, or a full stop that is not part of a number.
    for piece in re.split(r"[。;\n]|\.(?!\d)", BREAK_IN_SENTENCE.sub("", "\n".join(prose))):
        if (sentence := re.sub(r"\s", "", piece)) not in ("", NOT_YET):
            reading.read_sentence(sentence)
    reading.check_all_days()
    return reading


class NoticeReading:
    """State and result of parsing one notice."""

    def __init__(self, year: int) -> None:
        self.year = year
        #: Kind (OFF or WORK) and name of each day.
        self.days: dict[date, tuple[str, str]] = {}
        self.doubts: list[str] = []
        self.passed_over: list[str] = []
        #: Festivals in the heading of the current section, and the days off that were read last in it.
        self.section_names: list[str] = []
        self.last_days_off: list[date] = []

    # -- one day a line

    def read_list_line(self, match: re.Match[str]) -> None:
        year, month, number, weekday, kind, name = match.groups()
        day = self._checked_day(int(year), int(month), int(number))
        self._check_weekday(day, weekday)
        self._add(day, KINDS_BY_WORD[kind], shortened(name.strip(), LONGEST_NAME))

    # -- prose

    def read_sentence(self, sentence: str) -> None:
        """Store the days of a sentence. One that is not fully understood is added to `doubts` or `passed_over`."""
        match = YEAR_OF_NOTICE.search(sentence)
        year = int(match[1] or match[2]) if match else self.year
        if year != self.year:
            raise ValueError(f"这是{year}年的放假安排，不是{self.year}年的。")
        numbering = NUMBERING.match(sentence)
        body = self._read_heading(sentence[numbering.end() :] if numbering else sentence)
        # Split at commas, except those within brackets: (农历正月初七,周一).
        parts = re.sub(r"\([^()]*\)", lambda bracket: bracket[0].replace(",", "、"), body).split(",")
        # A list and no generator, so that the parts after one that is not understood are read too.
        understood = [self._try_read_part(part) for part in parts if part not in ("", "其中")]
        if all(understood):
            return
        is_about_days_off = re.search(r"\d[日号]", sentence) and re.search(r"放假|调休|上班|补班|休息|公休", sentence)
        if is_about_days_off:
            self.doubts.append(f"这句没有全读懂，请自己核对：“{shortened(sentence, 60)}”")
        else:
            self.passed_over.append(shortened(sentence, 20))

    def _read_heading(self, sentence: str) -> str:
        """Store the festivals of a new section, and return the sentence without its heading."""
        match = HEADING.match(sentence)
        if not match:
            return sentence
        names = re.split(r"[、和及]", match[1] or match[2])
        if match[2] and NOT_A_HOLIDAY_NAME.search(match[2]):
            names = re.findall(FESTIVAL, match[2])
        if names:
            self.section_names = [_full_name(name) for name in names]
            self.last_days_off = []
        return sentence[match.end() :]

    def _try_read_part(self, part: str) -> bool:
        """Read the words between two commas; return whether they were understood."""
        if match := OFF_PART.fullmatch(part):
            self.last_days_off = self._read_days(match[1])
            for day in self.last_days_off:
                self._add(day, OFF, self._name_of(day))
            self._check_count(match[2])
        elif match := WORK_PART.fullmatch(part):
            for day in self._read_days(match[1]):
                self._add(day, WORK, f"{self._main_name(day)}调休")
        elif (match := COUNT_PART.fullmatch(part)) and self.last_days_off:
            self._check_count(match[1])
        else:
            return bool(IGNORED_PART.fullmatch(part) and self.last_days_off)
        return True

    # -- days

    def _read_days(self, spans: str) -> list[date]:
        """Return the days of one or more ranges: 1月1日至3日、5日."""
        days: list[date] = []
        for span in re.findall(SPAN, spans):
            ends: list[date] = []
            for match in ONE_DATE.finditer(span):
                earlier_days = [*days, *ends]
                ends.append(self._read_day(match, earlier_days[-1] if earlier_days else None))
            length = (ends[-1] - ends[0]).days
            if length < 0 or length > MOST_DAYS_IN_RANGE:
                raise ValueError(f"“{span}”从后往前，或者太长了，请核对。")
            days += days_between(ends[0], ends[-1])
            if len(days) > MOST_DAYS_IN_PART:
                raise ValueError(f"“{shortened(spans, 20)}”里的日子太多了，请核对。")
        return days

    def _read_day(self, match: re.Match[str], previous_day: date | None) -> date:
        """Return the date of a match. A missing month or year is taken from the previous date."""
        year, month, number, remark = match.groups()
        if month:
            month_number = int(month)
        elif previous_day:
            month_number = previous_day.month
        else:
            raise ValueError(f"“{match[0]}”没有写月份。")
        year_number = self.year
        if year:
            year_number = int(year)
        elif previous_day and previous_day.year < self.year and month_number == 12:
            year_number = previous_day.year  # 2026年12月31日 after 2026年12月30日, in the notice of 2027
        elif self.section_names == ["元旦"] and month_number == 12:  # only 元旦 reaches back into December
            year_number = self.year - 1
        day = self._checked_day(year_number, month_number, int(number))
        weekday = re.search(r"(?:周|星期)([一二三四五六日天])", remark or "")
        self._check_weekday(day, weekday[1] if weekday else None)
        return day

    def _checked_day(self, year: int, month: int, number: int) -> date:
        """Return the date. Raises ValueError unless it is in this year or the December before."""
        try:
            day = date(year, month, number)
        except ValueError:
            raise ValueError(f"{year}年{month}月{number}日不是一天，请核对。") from None
        if day.year != self.year and (day.year, day.month) != (self.year - 1, 12):
            raise ValueError(f"{long_day(day)}不在{self.year}年，请核对年份。")
        return day

    def _add(self, day: date, kind: str, name: str) -> None:
        """Store a day. A repeated day is a doubt, or a contradiction if it is both off and worked."""
        entry = self.days.get(day)
        if entry and entry[0] != kind:
            raise ValueError(f"{long_day(day)}既写了放假又写了上班，请核对。")
        if entry:
            self.doubts.append(f"{long_day(day)}写了两次，按“{entry[1]}”记。")
            return
        self.days[day] = (kind, name)

    def _festivals_of_section(self) -> list[str]:
        """Return the festivals of the heading; or those within the days off, if the heading names none of them."""
        names = [name for day in self.last_days_off for name in festivals(day.year).get(day, ())]
        return names if names and set(names).isdisjoint(self.section_names) else self.section_names

    def _name_of(self, day: date) -> str:
        """Return the festival of the day itself, else the main one of the section."""
        festivals_of_day = [name for name in festivals(day.year).get(day, ()) if name in self._festivals_of_section()]
        return festivals_of_day[0] if festivals_of_day else self._main_name(day)

    def _main_name(self, day: date) -> str:
        """Return the section's festival with the most statutory days off; without one, the festivals of the day."""
        if names := self._festivals_of_section():
            return max(names, key=lambda name: STATUTORY_DAY_COUNTS.get(name, 0))[:LONGEST_FESTIVAL_NAME]
        return "、".join(festivals(day.year).get(day, ())) or "放假"

    # -- doubts

    def _check_weekday(self, day: date, written_weekday: str | None) -> None:
        if written_weekday and WEEKDAYS[day.weekday()] != written_weekday.replace("天", "日"):
            self.doubts.append(f"{long_day(day)}是周{WEEKDAYS[day.weekday()]}，写的是周{written_weekday}。")

    def _check_count(self, written_count: str | None) -> None:
        if written_count and int(written_count) != len(self.last_days_off):
            self.doubts.append(
                f"{self._main_name(self.last_days_off[0])}写的是共{written_count}天，数下来是{len(self.last_days_off)}天。"
            )

    def check_all_days(self) -> None:
        """Add the doubts that can only be found when the whole notice is read."""
        for day, (kind, name) in sorted(self.days.items()):
            if kind == WORK and day.weekday() < 5:
                self.doubts.append(f"{long_day(day)}（{name}）是周{WEEKDAYS[day.weekday()]}，本来就要上班。")
        for day, names in festivals(self.year).items():
            if self.days and self.days.get(day, ("", ""))[0] != OFF:
                self.doubts.append(f"{'、'.join(names)}（{long_day(day)}）不在放假日里。")


def _full_name(name: str) -> str:
    """Return the name in the law: 清明节 for 清明, 劳动节 for 五一劳动节."""
    stem = name.removesuffix("节").removeprefix("五一")
    return next((legal_name for legal_name in STATUTORY_DAY_COUNTS if legal_name.removesuffix("节") == stem), name)
