"""The holidays of a year from a list: preview, confirm, roll back; the same rule with the same history."""

from datetime import date

import pytest

from tests.calendar.notice_texts import enter_notice
from tests.imports.previews import previewed
from tests.imports.staged import taken_in
from tests.support.batches import confirmed, rolled_back
from xiqiao.calendar.days.holidays import HOLIDAYS
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.batches.actions import digest_of_rows
from xiqiao.imports.importers import importers
from xiqiao.rulebook.queries import setting_in_force

YEAR = date(2027, 1, 1)
DAYS = """
日期,类型,节日,依据 |
2027-1-31,上班,, | 新增 2027-01-31 班 调休上班 班 调休上班
2027-1-1,放假,元旦,国办1号 | 无变化 2027-01-01 休 元旦
2027.1.2,休,, | 无变化 2027-01-02 休 放假
2027-1-3,班,, | 更新 2027-01-03 班 调休上班 休 元旦→班 调休上班
2027-2-6,休,过年,国办2号 | 更新 2027-02-06 休 过年 休 春节→休 过年
2026-12-31,休,, | 新增 2026-12-31 休 放假 休 放假
2026-11-30,休,, | 冲突 2026-11-30 休 放假 不是2027年的日子，请核对上传时填的年份。
2028-1-1,休,元旦, | 冲突 2028-01-01 休 元旦 不是2027年的日子，请核对上传时填的年份。
2027-5-1,休,, | 冲突 第10行 这一天既写了放假又写了上班，请核对。
2027-5-1,班,, | 冲突 第11行 这一天既写了放假又写了上班，请核对。
2027-1-4,上街,, | 有误 上街
"""


def take_in(text):
    return taken_in(text.encode(), "放假.csv", "days", YEAR)


def test_holiday_import_adds_and_changes_days_and_can_be_rolled_back(person):
    enter_notice(2027, "一稿：1月1日放假", is_whole=False)
    old = enter_notice(2027, "元旦：1月1日至3日放假。春节：2月6日至7日放假。", source="旧通知", is_whole=False)
    importer = importers()["days"]
    old_digest = digest_of_rows(importer.sources())
    batch = confirmed(previewed(DAYS, take_in))
    assert [" ".join(record.values()) for record in importer.current_records(YEAR, person("lin"))] == [
        "2026-12-31 休 放假",
        "2027-01-01 休 元旦",
        "2027-01-02 休 元旦",
        "2027-01-03 班 调休上班",
        "2027-01-31 班 调休上班",
        "2027-02-06 休 过年",
        "2027-02-07 休 春节",
    ]
    notice = setting_in_force(HOLIDAYS.of(2027))
    assert (notice.valid_from, notice.source, notice.reason) == (YEAR, "国办2号", f"导入节假日安排（第 {batch.id} 批）")
    assert digest_of_rows(importer.sources()) != old_digest
    rolled_back(batch)
    notice = setting_in_force(HOLIDAYS.of(2027))
    assert (notice.value, notice.source, importer.likely_year(date(2026, 6, 1))) == (old.value, "旧通知", 2026)


def test_holiday_import_cannot_be_rolled_back_after_a_later_change(context):
    batch = confirmed(take_in("日期,类型\n2027-1-4,休"))
    assert setting_in_force(HOLIDAYS.of(2027)).source.startswith("导入节假日安排")
    enter_notice(2027, "元旦：1月1日放假。")
    with pytest.raises(RuleBroken, match="不能整批撤回"):
        rolled_back(batch)
