"""一村一品 and 三亮: from what the register knows, in people's own words, and withdrawn at any time."""

from io import BytesIO

from PIL import Image
from sqlalchemy import select

from tests.members.conftest import BRANCH, HEBO, VILLAGE
from xiqiao.audit.models import Entry
from xiqiao.core.db import db

PLEDGE = "每天早上扫一遍祠堂前的路。"


def give(person):
    return person.fill_in("/pledges/own", pledge=PLEDGE)


def test_a_card_has_name_branch_and_post_of_the_register_and_the_members_own_words(app, visitor):
    wen = visitor("wen")
    page = wen.open(give(wen).location)
    for words in ("温家兴", "正式党员", "东一书记", PLEDGE):
        assert words in page, words
    assert PLEDGE in visitor("mai").open("/pledges?unit=东一")
    assert PLEDGE not in visitor("mai").open("/pledges?unit=西一")
    with app.app_context():
        assert not [entry for entry in db.session.scalars(select(Entry.details)) if "祠堂" in entry]


def test_nobody_writes_a_card_for_another_and_the_member_withdraws_it(visitor):
    hebo = visitor("hebo")
    assert "还没有党员写" in hebo.open("/pledges")
    assert "请用自己的话写一句。" in hebo.fill_in("/pledges/own", status=422)
    give(hebo)
    assert visitor("jie").post(f"/pledges/{HEBO}/withdrawal").status == 403
    assert PLEDGE in hebo.open("/pledges")
    hebo.fill_in("/pledges", f"/pledges/{HEBO}/withdrawal")
    assert PLEDGE not in hebo.open("/pledges")
    visitor("gu").open("/pledges/own", status=403)  # an account of no member


def picture():
    content = BytesIO()
    Image.new("RGB", (40, 30), "orange").save(content, "PNG")
    return content.getvalue()


def test_a_village_shows_what_it_is_known_for_with_a_photograph_if_it_likes(visitor):
    wen, path = visitor("wen"), f"/units/{VILLAGE}/brand"
    assert "写樵东村的" in wen.open("/brands")
    fields = {"brand": "党群同心圆", "brand_text": "每月围一张圆桌。"}
    refusal = wen.fill_in(path, status=422, **fields, upload=(BytesIO(b"no picture"), "a.jpg"))
    assert "这里只收照片" in refusal
    assert refusal.form(path)["fields"]["brand"] == "党群同心圆"
    assert "请填写特色项目" in wen.fill_in(path, status=422, upload=(BytesIO(picture()), "a.png"))
    wen.fill_in(path, **fields, upload=(BytesIO(picture()), "a.png"))
    assert "党群同心圆" in visitor("mai").open("/brands")
    assert wen.client.get(f"{path}/photograph").mimetype == "image/png"
    assert "一村一品" in wen.open(f"/units/{VILLAGE}")
    wen.fill_in(path, is_bare="y")
    wen.open(f"{path}/photograph", status=404)
    wen.fill_in(path, brand="")
    assert "党群同心圆" not in wen.open("/brands")
    assert visitor("feng").post(path).status == 403
    visitor("feng").open(f"/units/{BRANCH}/brand")
