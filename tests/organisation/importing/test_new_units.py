"""A roster or a list of stations brings the units that it names."""

import re

import pytest
from sqlalchemy import func, select

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, read, uploaded
from tests.organisation.growth import bring
from tests.support.cast import member, one, unit
from xiqiao.core.db import db
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place

HEAD = ["姓名", "性别", "出生年月", "入党时间", "转正时间"]
FACTS = ["男", "1960.03", "1985.07", "1986.07"]


@pytest.fixture
def lin(visitor):
    return visitor("lin")


@pytest.fixture
def new_units(in_db):
    """Return a function that lists the units that were established since the test began."""
    last_id = in_db(lambda: db.session.scalar(select(func.max(Unit.id))))

    def lines():
        units = db.session.scalars(select(Unit).where(Unit.id > last_id))
        names = dict(db.session.execute(select(Unit.id, Unit.short_name)).all())
        return sorted(f"{new.name} {new.kind.label} {new.form.label} {names[new.parent_id]}" for new in units)

    return lambda: in_db(lines)


def roster_of(*branches):
    rows = ([f"田{chr(0x4E00 + 7 * number)}明", *FACTS, branch] for number, branch in enumerate(branches))
    return book([[*HEAD, "所在支部"], *rows], "Sheet1")


def test_roster_import_creates_the_branch_named_in_the_title_and_roll_back_removes_it(lin, in_db, new_units):
    path = uploaded(lin, book([["西樵镇岩门村党支部党员花名册"], HEAD, ["田启明", *FACTS]], "Sheet"))
    page = lin.open(path)
    assert ("要一起设立吗" in page, "/imports/units/new" in page, new_units()) == (True, False, [])
    assert re.search("1 人都读好了.*从.*1月1日起在支部.*岩门村", answered_page(lin, path).words)
    confirmed_page(lin, path)
    assert new_units() == ["西樵镇岩门村党支部 村党组织 党支部 西樵镇"]
    assert in_db(lambda: member("田启明").branch.short_name) == "岩门村"
    lin.fill_in(f"{path}/roll-back")
    assert new_units() == []


def test_new_units_get_parents_from_their_names_and_are_recognised_on_reimport(lin, new_units):
    content = roster_of(
        "岩门村第一党支部", "岩门村一支部", "岩门村第二党支部", "湖滨社区第一网格党支部", "樵东村东九经济社党支部",
        "中心小学党支部", "离退休干部党支部", "农村商业银行党支部", "大湾村", "东一",
    )  # fmt: skip
    path = uploaded(lin, content)
    assert "10 人都读好了" in answered_page(lin, path)
    confirmed_page(lin, path)
    assert new_units() == sorted(
        [
            "岩门村 村党组织 党总支 西樵镇",
            "岩门村第一党支部 经济社党支部 党支部 岩门村",
            "岩门村第二党支部 经济社党支部 党支部 岩门村",
            "湖滨社区 社区党组织 党委 西樵镇",
            "湖滨社区第一网格党支部 小区党支部 党支部 湖滨社区",
            "樵东村东九经济社党支部 经济社党支部 党支部 樵东村",
            "中心小学党支部 机关党支部 党支部 西樵镇",
            "离退休干部党支部 机关党支部 党支部 西樵镇",
            "农村商业银行党支部 两新组织党支部 党支部 西樵镇",
            "大湾村 村党组织 党支部 西樵镇",
        ]
    )
    assert "系统里都有了" in lin.open(uploaded(lin, content))


def test_unit_proposed_by_an_import_can_be_reparented_replaced_or_declined(lin, in_db, new_units):
    path = uploaded(lin, roster_of("榕树党支部", "老祠堂党支部", "无名党支部", "河口党支部"))
    page = answered_page(lin, path, parent_0="岩门村", unit_1="东一", without_2="y", parent_3="东二")
    assert "不能按“东二”设立" in page
    answered_page(lin, path, without_0="y", kind_1="两新组织党支部")
    assert "导入了 3 人" in confirmed_page(lin, path)
    assert new_units() == [
        "岩门村 村党组织 党总支 西樵镇",
        "榕树党支部 经济社党支部 党支部 岩门村",
        "河口党支部 两新组织党支部 党支部 西樵镇",
    ]


def test_branches_with_the_same_name_in_two_villages_are_created_separately(lin, new_units):
    sheets = {
        village: [[f"{village}党员名册"], [*HEAD, "所在支部", "党小组"], [name, *FACTS, "第一党支部", "第一小组"]]
        for village, name in (("岩门村", "田启明"), ("坪上村", "龙海生"))
    }
    content = book(sheets["岩门村"], "岩门村", 坪上村=sheets["坪上村"])
    path = uploaded(lin, content)
    answered_page(lin, path)
    answered_page(lin, path, unit_0="设立")
    confirmed_page(lin, path)
    branches = [line for line in new_units() if "经济社" in line]
    assert branches == [f"{village}第一党支部 经济社党支部 党支部 {village}" for village in ("坪上村", "岩门村")]
    assert len(new_units()) == 6
    assert "系统里都有了" in lin.open(uploaded(lin, content))


def test_user_can_enter_a_new_branch_for_a_roster_that_names_no_branch(lin, new_units):
    path = uploaded(lin, book([HEAD, ["田启明", *FACTS]], "Sheet1"))
    assert "要一起设立吗" in answered_page(lin, path, unit_0="岩门村党支部")
    answered_page(lin, path)
    confirmed_page(lin, path)
    assert new_units() == ["岩门村党支部 村党组织 党支部 西樵镇"]


def test_roster_import_creates_thirty_branches_after_a_single_question(lin, new_units):
    path = uploaded(
        lin, roster_of(*(f"{place}湖村第{number}党支部" for place in "青白红金银" for number in "一二三四五六"))
    )
    assert "30 人都读好了" in answered_page(lin, path)
    confirmed_page(lin, path)
    assert len(new_units()) == 35


def test_station_import_creates_missing_villages(lin, in_db, new_units):
    rows = "村（社区） 站点名称|湖滨社区 湖滨社区党群服务中心|荷塘村 荷塘村党群服务中心|东一 榕树头党群服务站"
    path = uploaded(lin, book(rows, "Sheet"), "places")
    assert "3 个都读好了" in answered_page(lin, path)
    assert "发起评定" in confirmed_page(lin, path)
    assert new_units() == ["湖滨社区 社区党组织 党委 西樵镇", "荷塘村 村党组织 党总支 西樵镇"]
    assert in_db(lambda: one(Place, name="荷塘村党群服务中心").unit_id == unit("荷塘村").id)
    lin.fill_in(f"{path}/roll-back")
    assert new_units() == []


def roster_with(header, *places):
    """Make a roster with a member for each village and branch, which are written as 岩门村/第一支部."""
    rows = (
        [f"田{chr(0x4E00 + 7 * number)}明", *FACTS, *(cell or None for cell in place.split("/"))]
        for number, place in enumerate(places)
    )
    return book([[*HEAD, *header.split(), "所在支部"], *rows], "Sheet1")


def import_as_proposed(person, content, kind="members"):
    """Agree to the new units and import the list. A second upload has to find everything."""
    path = uploaded(person, content, kind)
    assert "都读好了" in answered_page(person, path)
    confirmed_page(person, path)
    assert "系统里都有了" in person.open(uploaded(person, content, kind))
    return path


def test_village_column_distinguishes_branches_with_the_same_name(lin, new_units):
    content = roster_with(
        "村（社区）", "岩门村/第一支部", "坪上/第一支部", "樵东村/第一支部", "岩门村/河口党支部", "坪上/河口党支部",
        "岩门村/东一党支部", "樵东村/东一", "大湾村/大湾村党支部", "镇直/卫生院党支部", "/中心小学党支部",
    )  # fmt: skip
    path = import_as_proposed(lin, content)
    assert set(new_units()) == {
        "岩门村 村党组织 党总支 西樵镇",
        "坪上 村党组织 党总支 西樵镇",
        *(f"{village}第一支部 经济社党支部 党支部 {village}" for village in ("岩门村", "坪上", "樵东村")),
        *(f"{village}河口党支部 经济社党支部 党支部 {village}" for village in ("岩门村", "坪上")),
        "东一党支部 经济社党支部 党支部 岩门村",
        "大湾村党支部 村党组织 党支部 西樵镇",
        "卫生院党支部 机关党支部 党支部 西樵镇",
        "中心小学党支部 机关党支部 党支部 西樵镇",
    }
    lin.fill_in(f"{path}/roll-back")
    assert new_units() == []


def test_roster_import_creates_the_parent_units_named_in_the_parent_column(lin, new_units):
    places = "中共西樵镇岩门村委员会/岩门村第一支部", "教育党总支/第一支部", "西樵镇党委/卫生院党支部"
    import_as_proposed(lin, roster_with("所属党总支", *places))
    assert set(new_units()) == {
        "中共西樵镇岩门村委员会 村党组织 党委 西樵镇",
        "岩门村第一支部 经济社党支部 党支部 岩门村",
        "教育党总支 机关党支部 党总支 西樵镇",
        "教育第一支部 机关党支部 党支部 教育",
        "卫生院党支部 机关党支部 党支部 西樵镇",
    }


def test_parent_column_is_used_if_the_village_cell_is_empty(lin, new_units):
    places = "岩门//第一支部", "/教育党总支/第一支部", "/卫生党总支/第一支部", "大湾//村党支部"
    import_as_proposed(lin, roster_with("行政村 所属党总支", *places))
    assert {line for line in new_units() if " 党支部 " in line} == {
        "岩门第一支部 经济社党支部 党支部 岩门",
        "教育第一支部 机关党支部 党支部 教育",
        "卫生第一支部 机关党支部 党支部 卫生",
        "大湾党支部 村党组织 党支部 西樵镇",
    }
    assert "系统里都有了" in lin.open(uploaded(lin, roster_of("岩门村第一党支部")))


def test_clerk_can_choose_the_village_column_of_a_roster_and_place_each_new_branch(lin, in_db, new_units):
    content = roster_with("片别", "岩门村/第一支部", "坪上村/第一支部", "大湾村/第一支部")
    path = uploaded(lin, content)
    assert "指明是哪一列" in lin.open(path)
    lin.fill_in(f"{path}/columns", f"{path}/answers", column_5="higher")
    read(lin.app, path)
    answered_page(lin, path, parent_1="樵西村", unit_2="东二")
    assert "导入了 3 人" in confirmed_page(lin, path)
    assert new_units() == [
        "坪上村第一支部 经济社党支部 党支部 樵西村",
        "岩门村 村党组织 党总支 西樵镇",
        "岩门村第一支部 经济社党支部 党支部 岩门村",
    ]
    assert "系统里都有了" in lin.open(uploaded(lin, content))


def test_same_branch_name_in_the_roster_of_another_village_creates_a_new_branch(lin, in_db):
    def titled(village, name):
        return book([[f"{village}党员名册"], [*HEAD, "所在支部"], [name, *FACTS, "第九支部"]], "Sheet1")

    for content in (titled("岩门村", "龙海生"), titled("坪上村", "岑国栋"), roster_with("行政村", "大湾村/第九支部")):
        import_as_proposed(lin, content)
    with in_db:
        parent_ids = [member(name).branch.parent_id for name in ("龙海生", "岑国栋", "田一明")]
        assert parent_ids == [unit(village).id for village in ("岩门村", "坪上村", "大湾村")]


def test_station_import_assigns_a_branch_to_new_stations_but_not_to_existing_ones(lin, in_db, new_units):
    import_as_proposed(lin, book("所属村 站点名称|岩门 桥头党群服务站|湖滨居委会 湖滨党群服务中心", "Sheet"), "places")
    assert new_units() == ["岩门 村党组织 党总支 西樵镇", "湖滨居委会 社区党组织 党委 西樵镇"]
    rows = [
        ["所属村", "所属支部", "站点名称"],
        ["岩门", "第一支部", "桥头党群服务站"],
        ["岩门", "第一支部", "祠堂党群服务站"],
        ["坪上村", "第一支部", "河口党群服务站"],
        ["坪上村", None, "坪上党群服务中心"],
    ]
    import_as_proposed(lin, book(rows, "Sheet"), "places")
    with in_db:
        names = [db.session.get(Unit, one(Place, name=name).unit_id).name for *_, name in rows[1:]]
    assert names == ["岩门", "岩门第一支部", "坪上村第一支部", "坪上村"]


def test_uploading_a_roster_to_the_unit_import_shows_a_link_to_the_member_import(lin):
    assert 'href="/imports/members/new"' in lin.open(uploaded(lin, roster_of("岩门村党支部"), "units")).html


def test_roster_import_corrects_the_guessed_organisation_form_of_empty_villages(lin, new_units):
    villages = "|".join(f"{name} {name}党群服务中心" for name in ("岩门村", "坪上村", "大湾村"))
    import_as_proposed(lin, book(f"村（社区） 站点名称|{villages}", "Sheet"), "places")
    guessed = new_units()
    content = roster_with("上级", "岩门村党委/第一支部", "坪上村/村党支部", "/坪上村支部", "大湾村党总支/大湾村党支部")
    assert "由党总支改为党委" in lin.open(uploaded(lin, content))
    path = import_as_proposed(lin, content)
    assert [line for line in new_units() if "村党组织" in line] == [
        "坪上村党支部 村党组织 党支部 西樵镇",
        "大湾村党总支 村党组织 党总支 西樵镇",
        "岩门村党委 村党组织 党委 西樵镇",
    ]
    lin.fill_in(f"{path}/roll-back")
    assert new_units() == guessed


def test_preview_explains_why_a_unit_answer_was_rejected(lin):
    path = uploaded(lin, roster_of("樵东村"))
    assert "没有采用" not in lin.open(path)
    for answer in ("樵东村", "樵东村党支部"):
        assert f"“{answer}”没有采用：樵东村在系统里是党" in answered_page(lin, path, unit_0=answer)


def test_station_import_creates_no_unit_from_the_file_name(lin, in_db, new_units):
    for name, station in (("党群服务站一览表.xlsx", "柳塘党群服务站"), ("岩门村党支部.xlsx", "锦华党群服务站")):
        content = book(f"序号 名称 地址|1 {station} 沿河路1号", "Sheet")
        path = uploaded(lin, content, "places", name=name)
        answered_page(lin, path)
        confirmed_page(lin, path)
        with in_db:
            assert one(Place, name=station).unit_id == unit("西樵镇").id
        assert "系统里都有了" in lin.open(uploaded(lin, content, "places", name=name))
    assert new_units() == []


def test_unit_declined_in_an_import_stays_declined_until_the_box_is_unticked(lin, new_units):
    path = uploaded(lin, roster_of("榕树党支部", "无名党支部"))
    page = answered_page(lin, path, without_1="y")
    assert ("已选不设立" in page, "修改上级，或者" in page) == (True, False)
    assert "导入 1 人" in answered_page(lin, path)
    assert "导入 2 人" in answered_page(lin, path, without_0=None)


def test_roster_import_asks_before_creating_a_branch_if_an_empty_one_has_a_similar_name(lin, new_units):
    bring(lin, book("站点名称 所属单位|恒达物业党群服务站 恒达物业|星汇大厦党群服务站 星汇大厦", "Sheet"), "places")
    stored = new_units()
    path = uploaded(lin, roster_of("恒达物业管理有限公司党支部", "中心小学党支部"))
    assert re.findall("名字相近的：(.*?)。", lin.open(path).words) == ["恒达物业"]
    answered_page(lin, path, unit_0="恒达物业")
    confirmed_page(lin, path)
    assert new_units() == sorted([*stored, "中心小学党支部 机关党支部 党支部 西樵镇"])


def test_company_with_乡村_in_its_name_creates_no_village(lin, new_units):
    bring(lin, roster_of("美丽乡村旅游有限公司党支部"))
    assert new_units() == ["美丽乡村旅游有限公司党支部 两新组织党支部 党支部 西樵镇"]
