"""一村一品 and 三亮: from what the register knows, in people's own words, and withdrawn at any time."""

from io import BytesIO

import pytest

from tests.files.samples import picture
from tests.members.helpers import BRANCH, ELSEWHERE, HEBO, SHUGEN, VILLAGE
from tests.members.people import enrol
from tests.support.cast import member, unit
from tests.support.days import ago
from tests.support.log import log_entries, logged
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.paging import PAGE_SIZE
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member
from xiqiao.members.register.affiliations import transfer_member
from xiqiao.members.register.fact_actions import add_fact, new_fact
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.queries import villages

PLEDGE = "每天早上扫一遍祠堂前的路。"
BOARD = f"/pledges/boards/{BRANCH}"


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
    wen.fill_in(path, removes_photo="y")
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


def test_branch_card_is_not_headed_as_a_village_brand(visitor):
    feng = visitor("feng")
    card = feng.open(feng.fill_in(f"/units/{BRANCH}/brand", brand="榕树议事").location)
    assert 'print-only">党建品牌<' in card.html


def test_brand_table_lists_every_village_and_no_branch(visitor, in_db):
    wen = visitor("wen")
    wen.fill_in(f"/units/{VILLAGE}/brand", brand="党群同心圆")
    wen.fill_in(f"/units/{BRANCH}/brand", brand="榕树议事")
    names = in_db(lambda: [village.short_name for village in db.session.scalars(villages())])
    table = wen.open("/brands/table")
    assert [name for name in names if name not in table] == []
    assert (table.html.count("未登记"), "党群同心圆" in table, "榕树议事" in table) == (len(names) - 1, True, False)


def test_clerk_enters_a_pledge_only_with_consent_at_every_save(visitor, in_db):
    feng, path = visitor("feng"), f"/pledges/{SHUGEN}"
    assert "请先征得本人同意" in feng.fill_in(path, status=422, pledge=PLEDGE)
    assert PLEDGE not in feng.open(BOARD)
    assert PLEDGE in feng.open(feng.fill_in(path, pledge=PLEDGE, is_agreed="y").location)
    assert "请先征得本人同意" in feng.fill_in(path, status=422)
    assert in_db(lambda: logged("member.pledge_entered")) == ["冯月好经本人同意，代写了 关树根 的三亮卡"]
    assert "祠堂" not in in_db(lambda: "".join(entry.details for entry in log_entries()))


@pytest.mark.parametrize(("login", "path"), [("feng", f"/pledges/{HEBO}"), ("hebo", "/pledges/own")])
def test_form_opened_before_a_withdrawal_does_not_bring_the_card_back(visitor, login, path):
    writer = visitor(login)
    writer.fill_in(path, pledge=PLEDGE, is_agreed="y")
    old_page = writer.open(path)
    visitor("wen").fill_in(BOARD, f"/pledges/{HEBO}/withdrawal?board={BRANCH}")
    refusal = writer.submit(old_page, path, status=409, is_agreed="y")
    assert ("已经撤下" in refusal, "is_agreed" in refusal.form(path)["fields"]) == (True, False)
    writer.submit(old_page, path, status=409, is_agreed="y", version=None)
    assert PLEDGE not in writer.open(BOARD)


def test_own_form_warns_of_posting(visitor):
    hebo = visitor("hebo")
    assert "打印张贴" in hebo.open("/pledges/own")
    hebo.fill_in("/pledges/own", pledge=PLEDGE)
    assert PLEDGE in hebo.open(BOARD)


def test_board_is_whole_and_names_members_without_a_card_only_to_their_clerks(visitor, in_db):
    with in_db:
        model = member("罗耀祥")
        columns = [column for column in Member.__table__.columns if not (column.unique or column.primary_key)]
        values = {column.key: getattr(model, column.key) for column in columns}
        db.session.add_all(Member(**values | {"pledge": f"承诺第{number}条"}) for number in range(55))
        db.session.get_one(Member, ELSEWHERE).pledge = "别的支部的承诺"
    boards = {login: visitor(login).open(BOARD) for login in ("feng", "jie", "hebo")}
    assert [(board.html.count("承诺第"), "别的支部" in board) for board in boards.values()] == [(55, False)] * 3
    assert ["关树根" in board for board in boards.values()] == [True, False, False]


def test_card_follows_a_transfer_and_can_be_withdrawn_after_a_death(visitor, in_db):
    office = visitor("zhou")
    office.fill_in(f"/pledges/{SHUGEN}", pledge=PLEDGE, is_agreed="y")
    with in_db:
        transfer_member(member("关树根"), unit("西一"), since=ago(2), basis="介绍信", by=None, at=now())
        new_board = f"/pledges/boards/{unit('西一').id}"
    assert [PLEDGE in office.open(board) for board in (BOARD, new_board)] == [False, True]
    visitor("feng").open(f"/pledges/{SHUGEN}", status=403)
    with in_db:
        shugen = member("关树根")
        add_fact(shugen, new_fact(shugen, FactKind.DIED, today(), basis="讣告", by=None, at=now()), by=None, at=now())
    assert "关树根" not in office.open(new_board)
    office.fill_in(f"/members/{SHUGEN}", f"/pledges/{SHUGEN}/withdrawal")
    assert in_db(lambda: member("关树根").pledge) == ""


def test_board_of_a_functional_branch_names_participants_only_to_readers_of_its_roll(visitor, in_db):
    with in_db:
        branch = create_unit(UnitKind.RESIDENTIAL_BRANCH, "新村支部", "新村", unit("樵东村"), is_functional=True)
        shugen = member("关树根")
        shugen.pledge = PLEDGE
        fact = new_fact(shugen, FactKind.PARTICIPATION, today(), unit=branch, basis="报到", by=None, at=now())
        add_fact(shugen, fact, by=None, at=now())
        page, board = f"/units/{branch.id}", f"/pledges/boards/{branch.id}"
    village_clerk, stranger = visitor("wen"), visitor("jie")
    assert PLEDGE in village_clerk.open(board)
    stranger.open(board, status=403)
    assert [board in reader.open(page) for reader in (village_clerk, stranger)] == [True, False]


def test_page_that_is_printed_holds_more_cards_than_a_list_has_rows(visitor, in_db):
    with in_db:
        for number in range(PAGE_SIZE + 1):
            enrol(f"陆{chr(ord('甲') + number)}", short="东一").pledge = PLEDGE
    page = visitor("hebo").open("/pledges")
    assert (page.words.count(PLEDGE), "全部打印" in page) == (PAGE_SIZE + 1, False)
