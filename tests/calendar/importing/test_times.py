"""The columns of a plan's row that say when its event takes place."""

from collections import defaultdict

import pytest

from tests.support.helpers import cases
from xiqiao.calendar.importing.times import hours_or_words, normalise_row, times_of
from xiqiao.core.clock import local

MAY = "2027-05-01..2027-05-31"
THREE_DAYS = "2027-05-05/2027-05-07"
#: Day, start, end; begin and end of the event, its content.
TIMES = f"""
{MAY} | 2027年5月31日 | | 05-31 00:00 06-01 00:00
{MAY} | 1日 | | 05-01 00:00 05-02 00:00
{MAY} | 中旬 | | 05-11 00:00 05-21 00:00
{MAY} | | 12月31日 | 05-01 00:00 06-01 00:00 时间：12月31日
{MAY} | | 11月1日 | 05-01 00:00 11-02 00:00
{MAY} | | 4月至6月 | 05-01 00:00 07-01 00:00
{MAY} | | 中旬 | 05-11 00:00 05-21 00:00
{MAY} | | 6月3日 | 05-01 00:00 06-04 00:00
{MAY} | 上午 | 待定 | 05-01 00:00 06-01 00:00 时间：上午，待定
{MAY} | 待定 | 待定 | 05-01 00:00 06-01 00:00 时间：待定
{MAY}\t5月前完成 | 09:00 | 11:00 | 05-01 00:00 06-01 00:00 时间：5月前完成，09:00-11:00
2027-05-01..2027-05-10 | 待定 | | 05-01 00:00 05-11 00:00 时间：待定
2027-05-05 | 5日 | 5日 | 05-05 00:00 05-06 00:00
2027-05-05 | 中旬 | 下午 | 05-05 00:00 05-06 00:00 时间：中旬，下午
2027-05-05 | | 月底 | 05-05 00:00 06-01 00:00
2027-05-05 | 5月5日下午3点 | | 05-05 15:00 05-05 17:00
2027-05-05 07:00-08:00 | 07:00 | 07:00-08:00 | 05-05 07:00 05-05 08:00
2027-05-05 | 09:00 | 2027-05-07 17:00 | 05-05 09:00 05-07 17:00
2027-05-05 | 21:00-00:30 | | 05-05 21:00 05-06 00:30
2027-05-05 | 22:00 | 01:00 | 05-05 22:00 05-06 01:00
{THREE_DAYS} | 5日 | 7日 | 05-05 00:00 05-08 00:00 时间：7日
{THREE_DAYS} | | 2027-05-31 | 05-05 00:00 05-08 00:00
{THREE_DAYS} | 6日上午9:00 | | 05-06 09:00 05-06 11:00
{THREE_DAYS} | 14:00 | 11:00 | 05-05 14:00 05-07 11:00
"""
#: Day, start, end; refusal.
CONTRADICTIONS = f"""
{MAY} | 4月30日 | | 不一样
{MAY} | 6月1日 | | 不一样
{MAY} | | 4月30日 | 早于
 | | | 都要填
2027-05-05 | | 09:00 | 只有结束时间
2027-05-05 | 09:00 | 09:00 | 结束时间不晚于开始时间
2027-05-05 | 14:30 | 04:30 | 结束时间不晚于开始时间
2027-05-05 15:00 | 16:00 | | 不一样
2027-05-05 | 15:00-16:00 | 17:00 | 不一样
2027-05-05 | | 2027-05-04 | 早于开始日期
2027-05-05/2027-05-06 | 09:00 | | 跨几天
"""
#: Day, title, theme; day and title as they are read.
TITLES = f"""
{MAY} | 5日 | 支委会 | 2027-05-05 支委会
{MAY} | 15日（议计划） | 支委会 | 2027-05-15 议计划
{MAY} | √ | 支委会 | {MAY} 支委会
{MAY} | 5日 | | {MAY} 5日
2027-05-06 | 5日 | 支委会 | 2027-05-06 5日
"""


def normalised(title="培训", **cells):
    texts = defaultdict(str, title=title, **cells)
    normalise_row(texts)
    return texts


def test_import_combines_the_date_column_with_the_start_and_end_times():
    for day, start, end, expected in cases(TIMES):
        texts = normalised(day=day, start=start, end=end)
        moments = [f"{local(moment):%m-%d %H:%M}" for moment in times_of(texts)[:2]]
        assert " ".join([*moments, texts["content"]]).strip() == expected, (day, start, end)
    texts = normalised(day=MAY, start="待定", end="1日至3日", content="带笔")
    assert (texts["day"], texts["content"]) == ("2027-05-01/2027-05-03", "时间：待定\n带笔")
    assert normalised(day=MAY, end="6月3日")["day"] == "2027-05-01..2027-06-03"
    assert times_of(normalised(day=THREE_DAYS, last_day="2027-05-09", start="09:00", end="11:00")).ends_at.day == 9


def test_imported_row_is_refused_if_its_dates_and_times_contradict_each_other():
    for day, start, end, sentence in cases(CONTRADICTIONS):
        with pytest.raises(ValueError, match=sentence):
            times_of(normalised(day=day, start=start, end=end))
    with pytest.raises(ValueError, match="没有这一天"):
        normalised(day=MAY, title="32日", theme="支委会")


def test_row_without_a_title_is_titled_after_its_kind_column():
    for day, title, theme, expected in cases(TITLES):
        assert "{day} {title}".format_map(normalised(title, day=day, theme=theme)) == expected


def test_time_cell_accepts_dates_and_words_but_refuses_invalid_numbers():
    cells = ["2027-4-25 17:00", {"d": "2027-04-25", "t": "17:00"}, "9点", "“七一” 前"]
    assert [*map(hours_or_words, cells)] == ["2027-04-25 17:00", "2027-04-25 17:00", "09:00", "七一前"]
    for cell in ("25:00", 7):
        with pytest.raises(ValueError, match="请写成"):
            hours_or_words(cell)
