"""Posts are read from the roster that was uploaded before."""

from tests.imports.staged import answered_page, confirmed_page, read
from tests.organisation.growth import bring, roster
from xiqiao.imports.batches.files import folder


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
