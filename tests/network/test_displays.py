"""一村一品 and 三亮: from what the register knows, in people's own words, and withdrawn at any time."""

from io import BytesIO

from tests.files.samples import picture
from tests.log import log_entries
from tests.members.helpers import HEBO, VILLAGE

PLEDGE = "每天早上扫一遍祠堂前的路。"


def test_pledge_is_shown_until_withdrawn_and_its_text_is_never_logged(visitor, in_db):
    hebo = visitor("hebo")
    assert "还没有党员写" in hebo.open("/pledges")
    assert "请用自己的话写一句。" in hebo.fill_in("/pledges/own", status=422)
    assert PLEDGE in hebo.open(hebo.fill_in("/pledges/own", pledge=PLEDGE).location)
    assert [PLEDGE in visitor("mai").open(f"/pledges?unit={short}") for short in ("东一", "西一")] == [True, False]
    visitor("jie").post(f"/pledges/{HEBO}/withdrawal", status=403)
    hebo.fill_in("/pledges", f"/pledges/{HEBO}/withdrawal")
    assert PLEDGE not in hebo.open("/pledges")
    visitor("gu").open("/pledges/own", status=403)  # an account of no member
    assert "祠堂" not in in_db(lambda: "".join(entry.details for entry in log_entries()))


def test_village_brand_can_be_saved_with_or_without_a_photograph(visitor):
    wen, path = visitor("wen"), f"/units/{VILLAGE}/brand"
    assert "写樵东村的" in wen.open("/brands")
    fields = {"brand": "党群同心圆", "brand_text": "每月围一张圆桌。"}
    refusal = wen.fill_in(path, status=422, **fields, upload=(BytesIO(b"no picture"), "a.jpg"))
    assert "这里只收照片" in refusal
    assert refusal.form(path)["fields"]["brand"] == "党群同心圆"
    assert "请填写特色项目" in wen.fill_in(path, status=422, upload=(BytesIO(picture("PNG")), "a.png"))
    wen.fill_in(path, **fields, upload=(BytesIO(picture("PNG")), "a.png"))
    assert "党群同心圆" in visitor("mai").open("/brands")
    assert wen.client.get(f"{path}/photograph").mimetype == "image/png"
    assert "一村一品" in wen.open(f"/units/{VILLAGE}")
    wen.fill_in(path, is_bare="y")
    wen.open(f"{path}/photograph", status=404)
    wen.fill_in(path, brand="")
    assert "党群同心圆" not in wen.open("/brands")
    assert visitor("feng").post(path).status == 403


def test_only_the_office_is_offered_every_village_that_has_no_brand(visitor):
    link = f'href="/units/{VILLAGE}/brand"'
    assert [link in visitor(login).open("/brands") for login in ("zhou", "jie", "hebo")] == [True, False, False]


def test_search_finds_a_brand_by_its_name_until_it_is_removed(visitor):
    wen, path, card = visitor("wen"), f"/units/{VILLAGE}/brand", f"/brands?card={VILLAGE}"
    wen.fill_in(path, brand="红色示范小区")
    queries = ("红色示范小区", "示范", "樵东村红色示范小区", "红色商圈", "樵东村")
    assert [card in wen.open(f"/find?words={query}") for query in queries] == [True, True, True, False, False]
    wen.fill_in(path, brand="")
    assert card not in wen.open("/find?words=红色示范小区")
