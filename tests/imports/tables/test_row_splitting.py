"""A row with several names, posts or days becomes a row for each."""

from tests.imports.staged import reading, tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.members.importing.posts_importer import PostsImporter
from xiqiao.organisation.importing.importer import UnitsImporter


def test_several_names_and_posts_in_one_row_are_split_into_rows():
    text = "单位 姓名 职务|东一 陆金、陆银 书记、委员|东一 陆铜 书记兼委员|东一 陆铁、陆锡 书\u3000记|东一 甲一、甲二、甲三 书记、委员"
    assert reading(PostsImporter, text) == [
        "2 unit=东一 name=陆金 post=secretary",
        "2 unit=东一 name=陆银 post=committee_member",
        "3 unit=东一 name=陆铜 post=secretary",
        "3 unit=东一 name=陆铜 post=committee_member",
        "4 unit=东一 name=陆铁 post=secretary",
        "4 unit=东一 name=陆锡 post=secretary",
        "东一：有误 C5 职务 书记、委员 职务有2个，和旁边的对不上，请一行写一个。",
    ]
    tables = tables_of(EventsImporter, "活动 日期|支委会、党课 1月、2月、3月", year=2027)
    assert [row.title for row in tables.rows] == ["支委会"] * 3 + ["党课"] * 3


def test_phones_in_one_cell_are_split_only_if_each_person_has_one():
    text = "单位 姓名 职务 手机|东一 陆金、陆银 委员 86880001、86880002|东一 陆铜、陆铁 委员 86880003|东一 陆锡 书记、委员 0757/86881234|东一 甲一、甲二 委员"
    assert reading(PostsImporter, text) == [
        "2 unit=东一 name=陆金 post=committee_member phone=86880001",
        "2 unit=东一 name=陆银 post=committee_member phone=86880002",
        "3 unit=东一 name=陆铜 post=committee_member",
        "3 unit=东一 name=陆铁 post=committee_member",
        "4 unit=东一 name=陆锡 post=secretary phone=075786881234",
        "4 unit=东一 name=陆锡 post=committee_member phone=075786881234",
        "5 unit=东一 name=甲一 post=committee_member",
        "5 unit=东一 name=甲二 post=committee_member",
        "东一：请核对 D3 手机 86880003 几个人一个号码，看不出是谁的，没有读入。",
    ]


def test_cell_shared_by_several_people_is_split_only_if_it_has_one_line_per_person():
    def bases(names, basis):
        tables = tables_of(PostsImporter, f"单位 姓名 职务 依据|东一 {names} 委员 {basis}")
        return [row.values["basis"] for row in tables.rows]

    assert bases("陆小金\n陆小银", "甲\n乙") == ["甲", "乙"]
    assert bases("陆小金\n陆小银", "甲、乙") == ["甲、乙"] * 2
    assert bases("陆小金\n陆小银", "甲\n乙\n丙") == ["甲 乙 丙"] * 2
    assert bases("陆小金、陆小银", "甲\n乙") == ["甲 乙"] * 2
    tables = tables_of(EventsImporter, "活动 日期 地点|支委会\n党课 1月 东一\n礼堂", year=2027)
    assert [row.values["place"] for row in tables.rows] == ["东一 礼堂"] * 2, "only among people"


def test_cell_is_split_into_several_units_only_if_the_names_begin_or_end_alike():
    tables = tables_of(
        UnitsImporter, "村居 党支部|新涌村 新河东、新河西、|新涌村 东坊支部、西头支部|新涌村 新屋、新会议室"
    )
    assert [row.title for row in tables.rows] == ["新河东", "新河西", "东坊支部", "西头支部", "新屋、新会议室"]
