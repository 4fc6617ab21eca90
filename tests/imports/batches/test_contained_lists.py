"""Posts are read from the roster that was uploaded before."""

from tests.imports.books import book, table
from tests.imports.staged import answered, answered_page, confirmed_page, read, reading, taken_in
from tests.organisation.growth import bring, roster
from tests.support.batches import confirmed
from xiqiao.imports.batches.files import folder, sheets_path, stored_sheets
from xiqiao.imports.tables.yes_no_columns import ALL_ROWS
from xiqiao.members.importing.posts_importer import PostsImporter


def test_roster_with_posts_is_kept_only_until_its_posts_are_imported(lin, visitor, in_db):
    upload = "/imports/posts/new"
    bring(lin, roster("芮小川 坪上村党支部"))
    assert "不用再传" not in lin.open(upload)
    source = bring(lin, roster("卞守义 岩门村党支部 书记|甄大川 岩门村党支部", "党内职务"))
    action = f"{upload}?source={source.rpartition('/')[2]}"
    visitor("feng").post(action.replace("posts", "events"), status=404)
    path = lin.fill_in(upload, action).location
    read(lin.app, path)
    answered_page(lin, path, unit_0="2024-6-1")
    assert "导入了 1 人" in confirmed_page(lin, path)
    assert in_db(lambda: [*folder().iterdir()]) == []
    assert "请重新上传" in lin.post(action)


def test_roster_that_waits_for_its_posts_keeps_only_the_cells_that_they_need(context):
    content = book(
        "序号 姓名 性别 转正日期 支部 健康状况 党内职务 任职时间 是否在任 简历"
        "|1 陆金 女 2006-7 东二 高血压 书记 2024-6 是 务农"
        "|2 陆银 女 2006-7 东二 糖尿病 组织委员 2024-6 否 经商"
        "|3 陆铜 女 2006-7 东二 良好 宣传委员 2024-6 是 已免职"
        "|4 陆铁 女 2006-7 东二 中风 _ _ 不详 已退休",
        班子=table("支部 书记 组织委员 学历|东一 何炳坤 麦小苗 初中"),
        慰问=table("对象 困难|陆金家 低保"),
    )
    batch = taken_in(content, "名册.xlsx", "members")
    batch = answered(batch, dict.fromkeys(batch.questions, ALL_ROWS))
    path = sheets_path(batch.id)
    received_at = path.stat().st_mtime_ns

    def posts():
        return [line for line in reading(PostsImporter, *stored_sheets(batch.id)) if "：" not in line]

    expected = posts()
    confirmed(batch)
    text = path.read_text("utf-8")
    assert [word for word in ("高血压", "糖尿病", "中风", "务农", "不详", "初中", "低保") if word in text] == []
    assert [word for word in ("since=2024-06", "已免职", "麦小苗") if word not in str(expected)] == [], expected
    assert (posts(), '"否"' in text, path.stat().st_mtime_ns) == (expected, True, received_at)
