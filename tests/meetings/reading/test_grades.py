"""Lists of grades in the minutes of a 民主评议."""

from tests.support.helpers import cases
from xiqiao.meetings.reading.grades import listed_grades

NAMES = ["甲一", "乙二", "丙三", "丁四", "戊五", "王强（1970-05生）", "王强（1988-01生）"]
READ = """
经支委会综合评定，优秀2名：甲一、乙二；基本合格1名：丙三；其余正式党员为合格。
评定优秀2名：甲一、乙二；基本合格1名：丙三；其余4名为合格。
优秀：甲一、乙二同志，基本合格：丙三，其余合格，无不合格党员。
优秀党员：甲一 乙二/合格4名/基本合格：丙三/不合格：无/预备党员不评定等次
优秀：甲一、乙二/合格：丁四、戊五、王强（1970-05生）、王强（1988-01生）/基本合格：丙三
"""
UNREAD = """
甲一、乙二被评为优秀；基本合格1名：丙三
优秀3名：甲一、乙二
优秀2名：甲一、老乙
优秀2名：甲一、王强
优秀：甲一、乙二/丙三、丁四
优秀：甲一；乙二
优秀：甲一；基本合格：甲一
优秀：甲一。优秀：乙二
优秀：甲一；合格：甲一、乙二
优秀2名：甲一、乙二；合格4名
优秀：甲一；丁四暂不评定
优秀：甲一；丁四因病不作评定
优秀：甲一；丁四长期卧床，本次不评；其余合格
优秀：甲一；丁四未参加民主评议
优秀：甲一；丁四不参评
优秀：甲一；合格：乙二、丙三、丁四
优秀：甲一；1名党员不定等次
优秀：甲一；另有1人不合格
"""


def test_whole_lists_are_read():
    for (text,) in cases(READ):
        assert listed_grades(text.replace("/", "\n"), NAMES) == {"甲一": "优秀", "乙二": "优秀", "丙三": "基本合格"}, (
            text
        )


def test_nothing_is_read_unless_every_mention_of_a_grade_is_understood():
    for (text,) in cases(UNREAD):
        assert listed_grades(text.replace("/", "\n"), NAMES) == {}, text
