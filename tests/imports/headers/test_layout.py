"""Layouts that are not read are refused with one sentence, which names the form that works."""

from tests.imports.staged import tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.tables.rows import WARNING
from xiqiao.imports.tables.texts import FindingKind
from xiqiao.meetings.external.importer import RegisterImporter
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter
from xiqiao.organisation.importing.importer import UnitsImporter


def test_unsupported_sheet_layout_gives_a_warning_that_describes_it():
    for importer, text, words in [
        (MembersImporter, "姓名 陆金 性别 女|出生年月 1980-5 入党日期 2005-7|转正日期 2006-7 手机 1", "一张卡片"),
        (
            MembersImporter,
            "姓名 陆金 陆银|性别 女 女|入党日期 2005-7 2005-7|转正日期 2006-7 2006-7|手机 1 2",
            "一列写一个",
        ),
        (MembersImporter, "性别 姓名 手机 姓名 手机|女 陆金 1 陆银 2", "左右并排"),
        (EventsImporter, "时间 工作内容 时间 工作内容|2027-1-5 述职会 2027-7-1 表彰", "左右并排"),
        (MembersImporter, "姓名 性别 入党年 入党月|陆金 女 2005 7", "年、月、日分成了几列"),
        (EventsImporter, "计划|月 日 活动|3 12 植树", "年、月、日分成了几列"),
        (EventsImporter, "日期 _ 活动|月 日|3 12 植树", "年、月、日分成了几列"),
        (RegisterImporter, "支部 1月 2月|东一 支委会 党课", "表头是月份"),
        (UnitsImporter, "姓名 性别|陆金 女", "人员名单"),
        (UnitsImporter, "姓名 性别 所在党支部|陆金 女 东一", "人员名单"),
    ]:
        tables = tables_of(importer, text)
        (finding,) = tables.findings
        assert (tables.rows, tables.headings, finding.level, finding.kind) == ([], {}, WARNING, FindingKind.LAYOUT)
        assert words in finding.cell_text, text


def test_list_that_only_resembles_an_unsupported_layout_is_read():
    for importer, text in [
        (MembersImporter, "姓名 性别 姓名|陆金 女 陆银"),
        (MembersImporter, "姓名 性别 手机 备注 手机 备注|陆金 女"),
        (MembersImporter, "姓名 性别 入党年 月|陆金 女"),
        (MembersImporter, "姓名 性别|陆金 女 手机|陆银 女 手机"),
        (MembersImporter, "姓名 性别|陆金 女|陆银 女|陆铜 女 手机 备注"),
        (EventsImporter, "活动 日期 姓名 性别|植树 2027-3-5"),
    ]:
        assert tables_of(importer, text).rows, text
    for importer, text in {EventsImporter: "活动 姓名|植树 陆金", PostsImporter: "姓名 性别|陆金 女"}.items():
        assert tables_of(importer, text).findings[0].kind != FindingKind.LAYOUT
