"""Pasted tables of participants, which are read by their header."""

from tests.members.stays import ESTATE
from tests.support.cast import member, unit
from xiqiao.members.register.participants import read_participants

HEADER = "序号|姓名|性别|入党时间|工作单位\n"
WITH_BIRTH = "序号|姓名|性别|出生年月|入党时间|备注\n"


def read(table):
    """Read a table with | for its tabs, stripped as by the form, and return the lines that are no header."""
    people = read_participants(table.replace("|", "\t").strip(), unit(ESTATE))
    return [person for person in people if not person.is_header]


def test_only_name_sex_and_birth_are_read_in_any_order(context):
    for table, born in {
        f"{HEADER}1|雷永康|男|2005.07|区税务局": "",
        f"{HEADER}1|雷永康|男|2005.07|": "",
        '序号|"党员\n姓名"|性别|"入党\n时间"|住址\n1|雷永康|男|2005.07|"八栋\n九楼"': "",
        f"{WITH_BIRTH}1|雷永康|男|1980.05|2005.07|退休": "，1980-05生",
        f"{WITH_BIRTH}1|雷永康|男|1980.05|2005.07|": "，1980-05生",
        f"{WITH_BIRTH}1|雷永康|男||2005.07|退休": "",
        "入党时间|出生日期|性别|姓 名\n2005.07|1980/5/12|男|雷永康": "，1980-05生",
    }.items():
        assert [person.options for person in read(table)] == [{"male": f"新登记雷永康，男{born}"}], table


def test_nobody_is_dropped_and_no_date_of_an_odd_row_is_a_birth(context):
    for table in (
        "姓名|性别|姓名|性别\n雷永康|男|任碧云|女",
        "性别|姓名|性别|姓名\n男|雷永康|女|任碧云",
        f"{HEADER}1||雷永康|2005.07|\n2|任碧云|女||",
        f"{HEADER}雷永康|男|2005.07||\n2|任碧云|女||",
        f"{HEADER}1|雷永康|男|2005.07\n2|任碧云|女|2006.07|教师",
        f"{HEADER}1|雷永康|男|2005.07||2|任碧云|女|2006.07",
        f"{HEADER}1|雷永康|男|2005.07|区税务局\n任碧云",
        f"{HEADER}雷永康|任碧云",
        "序号|姓名|单位|电话\n1|雷永康|任碧云\n2|||",
        "|姓名|性别|入党时间\n1|雷永康|男|2005.07\n2|任碧云|女|2006.07",
        "1|雷永康|男\n2|任碧云|女",
    ):
        people = [(person.name, person.birth) for person in read(table) if person.name]
        assert people == [("雷永康", None), ("任碧云", None)], table


def test_lines_without_a_header_or_without_cells_keep_their_birth(context):
    for table in ("1|雷永康|男|1980.05", f"{HEADER}雷永康 男 1980-5"):
        assert [person.birth.iso for person in read(table)] == ["1980-05"], table


def test_member_is_proposed_despite_her_day_of_joining(context):
    assert [person.proposed for person in read(f"{HEADER}9|谭永福|男|2001.07|退休")] == [str(member("谭永福").id)]


def test_other_columns_do_not_count_toward_the_most_people(context):
    table = "\n".join(["姓名|性别" + "|单位" * 9, *["雷永康|男" + "|区税务局" * 9] * 30])
    assert len(read(table)) == 30


def test_header_names_the_columns_that_were_found(context):
    for table, hint in {
        WITH_BIRTH: "只读姓名、性别、出生年月这几列",
        "姓名|性别|生年月\n": "只读姓名、性别，没有找到出生年月",
        "姓名|基本情况|\n|性别|出生年月\n": "只读姓名，没有找到性别、出生年月",
    }.items():
        header, *_ = read_participants(f"{table}雷永康".replace("|", "\t"), unit(ESTATE))
        assert header.hint == f"表头：{hint}"


def test_member_is_unticked_only_for_other_births_in_a_table_without_their_column(context):
    """冯月好 was born in April 1985, and joined in June 2009."""
    key = str(member("冯月好").id)
    for table, is_ticked in {
        "姓名|性别|生年月\n冯月好|女|1988.02": False,
        "姓名|性别|生年月\n冯月好|女|19880203": False,
        "姓名|性别|生年月\n冯月好|女|1988年2月生": False,
        "姓名|基本情况|\n|性别|出生年月\n冯月好|女|1988.02": False,
        "姓名|性别|生年月\n冯月好|女|1985.04": True,
        "姓名|生年月|参加工作\n冯月好|198504|2003.07": True,
        "姓名|性别|生年月\n雷永康|男|1988.02\n冯月好|女|\n任碧云|女|1990.03": True,
        "姓名|性别|生年月\n雷永康|男|1988.02\n冯月好": True,
        "姓名|电话|报到日期\n冯月好|0757-86881234|2026.05": True,
        "姓名|出生年月|参加工作\n冯月好||2003.07": True,
    }.items():
        (person,) = (person for person in read(table) if person.name == "冯月好")
        assert (person.proposed, key in person.options) == (key if is_ticked else "", True), table
    member("冯月好").birth = None
    assert read("姓名|生年月\n冯月好|1988.02")[0].proposed == key
