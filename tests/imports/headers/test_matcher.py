"""Matching of headers with columns."""

from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.row_states import ROW_STATE
from xiqiao.matters.projects.importer import ProjectsImporter
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter


def meanings(importer, headers, answers=None):
    """Return the key of each header, or - if it has none. A slash divides the levels of a header."""
    levels = {index: tuple(header.split("/")) for index, header in enumerate(headers.split())}
    columns = HeaderMatcher(importer.columns, answers or {}).columns_of(levels)
    return " ".join(columns[index].key if index in columns else "-" for index in levels)


def test_matcher_prefers_the_more_usual_header_and_then_the_leftmost_column():
    assert meanings(MembersImporter, "电话 手机号 姓名 姓名") == "- phone name -"
    assert meanings(MembersImporter, "基本情况/姓名 名字 党支部名称 基本情况/党组织") == "- name - branch"
    assert meanings(EventsImporter, "活动/主题 活动/主题") == "title -"


def test_header_synonyms_are_recognised_unless_they_are_ambiguous():
    headers = "姓名* 性别【必填】： 加入中国共产党时间 转为正式日子 党员种类 电话号 现所在小组全称"
    assert meanings(MembersImporter, headers) == "name sex joined confirmed standing phone group"
    assert meanings(ProjectsImporter, "经费已支付 总投资预算") == "spent planned"
    assert meanings(EventsImporter, "开始年月 （活动）") == "- -"


def test_column_is_not_matched_if_the_header_above_it_changes_its_meaning():
    assert meanings(MembersImporter, "配偶/姓名 转正/支部 联系方式/支部 其他/备注") == "- - branch note"
    assert meanings(PostsImporter, "书记/姓名") == "name"
    assert meanings(EventsImporter, "负责人/单位 安排/负责人") == "- contact"


def test_fallback_header_is_used_only_for_a_missing_column():
    assert meanings(EventsImporter, "日期 时间") == "day start"
    assert meanings(EventsImporter, "安排/时间 具体时间") == "day start"
    assert meanings(EventsImporter, "月份 时间") == "day start"
    assert meanings(EventsImporter, "安排/时间 活动", {"安排 时间": ""}) == "- title"
    assert meanings(EventsImporter, "时间 活动", {"时间": "start"}) == "start title"


def test_column_meaning_chosen_by_the_user_overrides_header_matching():
    answers = {"大 名": "name", "性别": "", "手机": ROW_STATE, "党籍状态": "note"}
    assert meanings(MembersImporter, "姓名 大名 性别 手机 党籍/状态", answers) == "- name - - note"
    headers = HeaderMatcher(MembersImporter.columns, answers)
    words = ["手机", "党籍 状态", "性别", "配偶情况", "状态（必填）", "去世日期"]
    assert [*filter(headers.is_state, words)] == ["手机", "状态（必填）", "去世日期"]
    assert [*filter(headers.is_ignored, words)] == ["性别", "配偶情况"]
