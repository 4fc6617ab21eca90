"""A list is stored as written, and nothing of it is dropped without a message."""

import re

import pytest
from sqlalchemy import func, select

from tests.imports.books import HE, HEAD, LISTS, LU, book, on_disk, roster, word_file
from tests.imports.staged import answered_page, open_questions, staged_rows, uploaded
from tests.organisation.helpers import change
from tests.support.batches import confirmed, outcomes
from tests.support.cast import one, unit
from tests.support.helpers import cases
from xiqiao.core.db import db
from xiqiao.imports.batches.preview import count_groups, sheet_findings
from xiqiao.imports.formats.workbook import unpack
from xiqiao.imports.importers import Action
from xiqiao.imports.tables.yes_no_columns import ALL_ROWS, ONLY_NO, ONLY_YES
from xiqiao.organisation.models import Unit

#: List, as a file or as text; full name, short name, form and parent of each new unit.
UNITS = {
    "units-organ-branch.xlsx": "中共西樵镇机关支部委员会 | 机关 | 党支部 | 西樵镇",
    "units-general-branch-in-community.xlsx": """
        云山社区党委 | 云山社区 | 党委 | 西樵镇
        云山社区北片党总支 | 北片 | 党总支 | 云山社区
        云山社区北片第一党支部 | 云山社区北片第一党支部 | 党支部 | 北片""",
    "units-grids.xlsx": """
        云湖社区党委 | 云湖社区 | 党委 | 西樵镇
        云岭社区党委 | 云岭社区 | 党委 | 西樵镇
        云湖社区第一网格党支部 | 云湖社区第一网格 | 党支部 | 云湖社区
        云岭社区第一网格党支部 | 云岭社区第一网格 | 党支部 | 云岭社区""",
    "units-national-form.xlsx": """
        中共西樵镇云岗村总支部委员会 | 云岗村 | 党总支 | 西樵镇
        中共西樵镇云岗村第一支部委员会 | 云岗村第一支部 | 党支部 | 云岗村
        中共佛山市云泰五金有限公司支部委员会 | 云泰五金 | 党支部 | 西樵镇""",
    "全称 类别 上级|西樵镇退休干部党支部 机关 西樵镇|西樵镇教育党委 事业单位 _|西樵镇党建办党支部 _ 西樵镇|云海党支部 非公有制企业 _"
    "|云溪村 村党委 _|云峰村联合党支部 _ _|樵东村东片党总支 农村党支部 樵东村|第九党支部 _ 樵东村"
    "|第一党支部 _ 樵东村|第一党支部 _ 樵西村|东风党支部 _ 樵东村|樵西村东风党支部 _ 樵西村": """
        西樵镇退休干部党支部 | 退休干部 | 党支部 | 西樵镇
        西樵镇教育党委 | 教育 | 党委 | 西樵镇
        西樵镇党建办党支部 | 党建办党支部 | 党支部 | 西樵镇
        云海党支部 | 云海 | 党支部 | 西樵镇
        云溪村 | 云溪村 | 党委 | 西樵镇
        云峰村联合党支部 | 云峰村 | 联合党支部 | 西樵镇
        樵东村东片党总支 | 东片 | 党总支 | 樵东村
        第九党支部 | 樵东村第九党支部 | 党支部 | 樵东村
        樵东村第一党支部 | 樵东村第一党支部 | 党支部 | 樵东村
        樵西村第一党支部 | 樵西村第一党支部 | 党支部 | 樵西村
        东风党支部 | 东风 | 党支部 | 樵东村
        樵西村东风党支部 | 樵西村东风 | 党支部 | 樵西村""",
}


def content_of(source):
    return (LISTS / source).read_bytes() if source.endswith(".xlsx") else book(source, "Sheet1")


@pytest.mark.parametrize("source", UNITS, ids=lambda source: source[:24])
def test_imported_units_keep_their_names_and_organisation_forms(take_in, source):
    last_id = db.session.scalar(select(func.max(Unit.id)))
    batch = take_in(content_of(source), "units")
    assert open_questions(batch) == []
    confirmed(batch)
    stored = [
        [new.name, new.short_name, new.form.label, db.session.get(Unit, new.parent_id).short_name]
        for new in db.session.scalars(select(Unit).where(Unit.id > last_id))
    ]
    assert sorted(stored) == sorted(cases(UNITS[source]))
    assert {action for _, action in outcomes(take_in(content_of(source), "units"))} == {Action.SAME}


def test_imports_recognise_subdistrict_names_for_the_top_unit(take_in):
    change(unit("西樵镇"), short_name="白沙街道", name="中共白沙街道工作委员会")
    units = book("名称 上级 单位类别|柳湾社区党委 街道党工委 城市社区|柳湾小学党支部 柳湾社区党委 事业单位", "Sheet1")
    plan = book("标题 日期 承办单位|座谈 2027-3-12 街道党建办|植树 2027-3-15 白沙街道团委", "Sheet1")
    for kind, content in ("units", units), ("events", plan):
        assert [action for _, action in outcomes(take_in(content, kind))] == [Action.NEW] * 2, kind


def test_unit_import_repairs_a_name_that_an_earlier_import_garbled(take_in):
    garbled = unit("机关一支部")
    garbled.name, garbled.short_name = "西樵镇中共西樵镇机关支部委员会", "中共西樵镇机关"
    unit_id = garbled.id
    confirmed(take_in(content_of("units-organ-branch.xlsx"), "units"))
    assert one(Unit, name="中共西樵镇机关支部委员会").id == unit_id


def test_unit_preview_shows_the_tree_with_each_organisation_form(lin):
    page = lin.open(uploaded(lin, content_of("units-general-branch-in-community.xlsx"), "units"))
    assert (
        "<li>西樵镇<ul><li><b>云山社区</b> <small>社区党组织，党委</small>"
        "<ul><li><b>北片</b> <small>小区党总支</small>"
        "<ul><li><b>云山社区北片第一党支部</b> <small>小区党支部</small></li>"
    ) in page


def test_import_asks_once_whether_to_leave_out_members_who_moved_away(lin):
    path = uploaded(lin, content_of("members-moved-away.xlsx"))
    assert re.search("先说明这 1 处.*“是否迁走”各行不一样，哪些要导入？ 卓少芬.*1 人新增.*岑立新", lin.open(path).words)
    words = answered_page(lin, path, unit_0=ONLY_NO).words
    assert re.search("1 人可以导入.*没有读：迁往地党组织名称。.*岑立新.*1 人不导.*卓少芬.*是否迁走写着“是”", words)


def test_choice_of_rows_by_a_yes_or_no_column_applies_to_all_imported_sheets(take_in, read_again):
    head, third = [*HEAD, "是否在本村"], ["麦阿铜", *HE[1:5], "13900000004"]
    content = book([head, [*HE, "是"], [*third, "√"]], "东一", 东二=[head, [*LU, "否"]])
    assert count_groups(take_in(content))["asked"] == 3, "nobody comes in before the answer"
    for answer, names in (ALL_ROWS, "陆阿金 麦阿铜 卢阿银"), (ONLY_YES, "陆阿金 麦阿铜"), (ONLY_NO, "卢阿银"):
        batch = take_in(content)
        (question,) = batch.questions
        rows = outcomes(read_again(batch, units={question: answer}))
        assert [name for name, action in rows if action is Action.NEW] == names.split()


def test_import_does_not_ask_about_a_yes_no_column_if_no_rows_differ(take_in):
    assert take_in(roster([*HE, "否"], LU, more="是否迁走")).questions == {}


def test_non_party_posts_are_skipped_with_one_finding(take_in):
    batch = take_in(content_of("posts-two-committees.xlsx"), "posts")
    assert [(row.title, row.cells["post"]) for row in staged_rows(batch)] == [
        ("温家兴", "secretary"),
        ("潘秀珍", "committee_member"),
    ]
    assert count_groups(batch)["wrong"] == 0
    (finding,) = sheet_findings(batch)
    assert finding.sentence.startswith("主任、治保主任、村委委员、妇联主席没有读入。")


def test_sheet_with_more_than_sixty_columns_is_flagged_in_every_file_format(tmp_path):
    for width in (60, 62):
        rows = [["姓名", *[""] * (width - 2), "手机"]]
        for content in (book(rows), word_file(rows), ",".join(rows[0]).encode()):
            (sheet,) = unpack(on_disk(content, tmp_path), "名册.csv")
            assert sheet.is_too_wide == (width > 60), content[:20]


def test_preview_explains_why_columns_or_a_whole_file_were_not_read(lin):
    wide = book([[*HEAD, *[None] * 60, "党籍状态"], [*HE, *[None] * 60, "已转出"]])
    holidays = book("节日 放假时间 调休上班|元旦 1月1日至3日 1月4日", "Sheet1")
    for kind, content, words in (
        ("members", wide, "第 60 列以后的没有读入"),
        ("members", roster(), "表里没有可以导入的行"),
        ("days", holidays, "粘贴放假通知"),
        ("events", holidays, "粘贴放假通知"),
        ("days", word_file(title="2027年放假通知"), "粘贴放假通知"),
    ):
        assert words in lin.open(uploaded(lin, content, kind)), (kind, words)


def test_upload_page_accepts_wps_files_and_states_the_size_limits(lin):
    page = lin.open("/imports/members/new")
    assert (",.et," in page, "Word 最大 10 MB，CSV 最大 2 MB" in page) == (True, True)
