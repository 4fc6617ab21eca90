"""The holidays of each year as a rule of its own: what comes along, the pasted notice, history, and what follows."""

from datetime import date

from tests.calendar.notice_texts import NOTICES, enter_notice
from xiqiao.calendar.days.holidays import HOLIDAYS, HolidayYear, known_days, missing_festivals
from xiqiao.calendar.days.working_days import Arranged, Deadline, add_working_days

#: Invented for these tests; the notice of 2028 is not out.
NOTICE_2028 = """一、元旦：1月1日（周六）至3日（周一）放假，共3天。
二、春节：1月25日（农历除夕、周二）至2月1日（周二）放假调休，共8天。1月23日（周日）、2月5日（周六）上班。"""
PATH = "/rules/office.holidays.2028"


def test_holiday_source_names_the_notice_and_its_number_if_present():
    kind, source = HolidayYear(2026), "国务院办公厅关于2026年部分节假日安排的通知"
    assert (kind.source_in("国办发明电〔2025〕7号\n各省"), kind.source_in("")) == (
        f"{source}（国办发明电〔2025〕7号）",
        source,
    )
    assert HOLIDAYS.of(2026).first[0].source == source
    assert kind.parse(" 尚未公布\n") == []


def test_holidays_of_a_year_are_official_once_the_notice_covers_all_festivals(context):
    enter_notice(2028, NOTICE_2028, is_whole=False)
    assert missing_festivals(2028) == ["清明节", "劳动节", "端午节", "国庆节", "中秋节"]
    assert known_days().official == {2024, 2025, 2026, 2027}
    enter_notice(2028, NOTICE_2028)
    assert 2028 in known_days().official


def test_holiday_notice_can_override_december_days_of_the_previous_year(context):
    """The notice for 2019 worked a Saturday of 2018."""
    enter_notice(2019, NOTICES[2019])
    enter_notice(2018, "2018-12-29 休 冬休")
    assert known_days().arranged[date(2018, 12, 29)] == Arranged(is_work=True, name="元旦调休")


def test_office_head_can_paste_preview_and_save_a_holiday_notice(visitor):
    lin = visitor("lin")
    page = lin.open(f"{PATH}/change")
    assert page.form(f"{PATH}/preview")["fields"]["value"] == "尚未公布"
    assert "valid_from" not in page.form(f"{PATH}/preview")["fields"]
    typed = {"value": NOTICE_2028, "source": "国办发明电〔2027〕1号", "reason": "收到通知"}
    preview = lin.submit(page, f"{PATH}/preview", **typed, status=200)
    assert "2028-01-23 周日 班 春节调休" in preview
    assert "国庆节（2028年10月1日）不在放假日里。" in preview
    assert lin.submit(preview, f"{PATH}/change", status=303).location == "/calendar/days/2028"
    assert "2028-02-01 周二 休 春节" in lin.open(PATH)
    page = visitor("hebo").open("/calendar/days/2028")
    assert ("国办发明电〔2027〕1号" in page, "未录全" in page) == (True, True)


def test_entered_holiday_notice_overrides_the_bundled_one_for_2027(context):
    assert add_working_days(date(2027, 2, 4), 6, known_days()) == Deadline(date(2027, 2, 19), False, "")
    enter_notice(2027, "2027-2-15 休 本镇加放", is_whole=False)
    assert [day for day in known_days().arranged if day.year == 2027] == [date(2027, 2, 15)]
