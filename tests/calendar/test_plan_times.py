"""The columns of a plan's row that say when its event takes place."""

from collections import defaultdict

import pytest

from xiqiao.calendar.plan_times import normalise_row, times_of

MAY = "2027-05-01..2027-05-31"
THREE_DAYS = "2027-05-05/2027-05-07"


@pytest.mark.parametrize(
    ("row", "key", "text"),
    [
        ({"title": "5日", "theme": "支委会"}, "day", "2027-05-05"),
        ({"title": "√", "theme": "支委会"}, "title", "支委会"),
        ({"title": "5日（议计划）", "theme": "支委会"}, "title", "议计划"),
        ({"start": "2027年5月31日"}, "day", "2027-05-31"),
        ({"day": "2027-05-05", "start": "5日"}, "content", ""),
        ({"end": "待定"}, "content", "时间：待定"),
        ({"end": "12月31日"}, "content", "时间：12月31日"),
        ({"end": "4月至6月"}, "day", "2027-05-01..2027-06-30"),
        ({"day": "2027-05-05", "end": "5日"}, "last_day", "2027-05-05"),
        ({"day": "2027-05-05", "end": "下午"}, "last_day", ""),
        ({"day": "2027-05-05", "end": "月底"}, "last_day", "2027-05-31"),
        ({"day": "2027-05-01..2027-05-10", "start": "待定"}, "day", "2027-05-01..2027-05-10"),
        ({"end": "中旬"}, "day", "2027-05-11..2027-05-20"),
        ({"end": "6月3日"}, "day", "2027-05-01..2027-06-03"),
        ({"day": "2027-05-05", "end": "6月3日"}, "last_day", "2027-06-03"),
        ({"day": THREE_DAYS, "start": "5日"}, "day", THREE_DAYS),
        ({"day": THREE_DAYS, "start": "6日上午9:00"}, "day", "2027-05-06 09:00"),
        ({"day": THREE_DAYS, "end": "7日"}, "day", THREE_DAYS),
        ({"day": "2027-05-05", "start": "5月5日下午3点"}, "start", "15:00"),
        ({"start": "待定"}, "content", "时间：待定"),
        ({"start": "上午", "end": "待定"}, "content", "时间：上午，待定"),
        ({"day": f"{MAY}\t5月前完成", "start": "09:00"}, "content", "时间：5月前完成，09:00"),
    ],
)
def test_columns_complete_each_other(row, key, text):
    texts = defaultdict(str, {"day": MAY} | row)
    normalise_row(texts)
    assert texts[key] == text


@pytest.mark.parametrize(("key", "text"), [("start", "4月30日"), ("end", "4月30日"), ("start", "6月1日")])
def test_a_day_outside_the_month_is_refused(key, text):
    with pytest.raises(ValueError, match=r"不一样|早于"):
        normalise_row(defaultdict(str, {"day": MAY, key: text}))


def test_a_day_that_does_not_exist_is_refused():
    with pytest.raises(ValueError, match="没有这一天"):
        normalise_row(defaultdict(str, day=MAY, title="32日", theme="支委会"))


def test_a_deadline_beside_several_days_does_not_change_them():
    training = {"title": "培训", "day": THREE_DAYS}
    assert times_of(training | {"end": "2027-05-31"}) == times_of(training)
    assert times_of(training | {"start": "14:00", "end": "11:00"}).ends_at.day == 7
