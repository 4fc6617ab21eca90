"""Rosters with two people of one name and month of birth, with corrected rows, and with new 预备党员."""

import re
from datetime import date
from io import BytesIO

import pytest
from openpyxl import Workbook
from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.members.people import enter, transfer
from tests.support.cast import member, one, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.models import Batch
from xiqiao.meetings.yearbook.figures import YearFigures
from xiqiao.members.facts import FactKind
from xiqiao.members.importing.admissions import ADMITTED, MOVED_IN
from xiqiao.members.importing.matches import IS_OTHER, MOVE, ONE_BY_ONE, WHETHER_MOVED
from xiqiao.members.models import Fact, Member

YEAR = today().year
SOUTH = ("李秀英 女 1962-07-05 1985-07-01 1986-07-01 南村党支部", "陈志强 男 1970.03 1995.07 1996.07 南村党支部")
NORTH = ("李秀英 女 1962-07-21 1992-07-01 1993-07-01 北村党支部", "陈志强 男 1970.03 2001.06 2002.06 北村党支部")
ELDER = "麦锦辉{} 男 1968-03-02 1990-07-01 1991-07-01 南村党支部"
YOUNGER = "麦锦辉{} 男 1968-03-27 2003-07-01 2004-07-01 南村党支部"


@pytest.fixture
def lin(visitor):
    return visitor("lin")


def upload(lin, *lines, **fields):
    return uploaded(lin, book("|".join(["姓名 性别 出生日期 入党时间 转正时间 所在支部", *lines]), "Sheet1"), **fields)


def questions(in_db, path):
    return in_db(lambda: db.session.get_one(Batch, int(path.rpartition("/")[2])).questions)


def founded(lin, *lines):
    """Upload a roster, and agree to its new branches."""
    path = upload(lin, *lines)
    answered_page(lin, path)
    return path


def people(name):
    members = db.session.scalars(select(Member).where(Member.name.startswith(name)).order_by(Member.id))
    return [(person.name, person.birth.iso, person.joined.iso) for person in members]


def start(name):
    return one(Fact, member_id=member(name).id, kind="affiliation", superseded_at=None).since


@pytest.mark.parametrize("files", [[SOUTH + NORTH], [SOUTH, NORTH]])
def test_namesakes_in_two_branches_stay_two_people_and_are_asked_about_once(lin, in_db, files):
    for lines in files[:-1]:
        confirmed_page(lin, founded(lin, *lines))
    path = founded(lin, *files[-1])
    asked = questions(in_db, path)
    assert (WHETHER_MOVED in asked, [IS_OTHER in answers for answers in asked.values()]) == (False, [True, True])
    assert f"新增的 {len(files[-1])} 人从{YEAR}年1月1日起" in answered_page(lin, path, unit_0=IS_OTHER, unit_1=IS_OTHER)
    confirmed_page(lin, path)
    expected = [("李秀英", "1962-07-05", "1985-07-01"), ("李秀英", "1962-07-21", "1992-07-01")]
    assert in_db(lambda: people("李秀英")) == expected
    for lines in files:
        assert "系统里都有了" in lin.open(upload(lin, *lines))


def test_dead_member_keeps_her_row_and_her_namesake_can_be_added(lin, in_db):
    confirmed_page(lin, founded(lin, *SOUTH))
    in_db(lambda: enter(member("李秀英"), FactKind.DIED, str(today())))
    path = founded(lin, NORTH[0])
    assert "已去世），这一行不导入" in lin.open(path)
    answered_page(lin, path, unit_0=IS_OTHER)
    confirmed_page(lin, path)
    path = upload(lin, *SOUTH)
    page = lin.open(path)
    assert (questions(in_db, path), "系统里这个人已去世" in page, "/confirm" in page) == ({}, True, False)


def test_common_question_on_transfers_can_be_answered_one_by_one(lin, in_db):
    confirmed_page(lin, founded(lin, *SOUTH))
    path = upload(lin, SOUTH[1].replace("南村党支部", "东二"))
    assert [*questions(in_db, path)] == [WHETHER_MOVED]
    answered_page(lin, path, unit_0=ONE_BY_ONE)
    answered_page(lin, path, unit_0=IS_OTHER)
    confirmed_page(lin, path)
    assert len(in_db(lambda: people("陈志强"))) == 2


def test_roster_that_made_a_transfer_asks_nothing_again_and_a_stale_row_asks_once(lin, in_db):
    confirmed_page(lin, founded(lin, *SOUTH))
    moved = (SOUTH[0], SOUTH[1].replace("南村党支部", "东二"))
    path = upload(lin, *moved)
    answered_page(lin, path, unit_0=MOVE)
    confirmed_page(lin, path)
    assert "系统里都有了" in lin.open(upload(lin, *moved))
    for lines in (SOUTH, (*SOUTH, moved[1])):
        assert len(questions(in_db, upload(lin, *lines))) == 1


@pytest.mark.parametrize("notes", [("", "（小）"), ("（大）", "（小）")])
def test_note_after_the_name_adds_the_second_of_two_namesakes_in_one_branch(lin, in_db, notes):
    assert "在姓名后用括号注明" in confirmed_page(lin, founded(lin, ELDER.format(""), YOUNGER.format("")))
    lines = YOUNGER.format(notes[1]), ELDER.format(notes[0])
    confirmed_page(lin, upload(lin, *lines))
    expected = [("麦锦辉", "1968-03-02", "1990-07-01"), ("麦锦辉（小）", "1968-03-27", "2003-07-01")]
    assert in_db(lambda: people("麦锦辉")) == expected
    assert "系统里都有了" in lin.open(upload(lin, *lines))
    in_db(lambda: transfer(member("麦锦辉"), None, destination="外市"))
    assert "/confirm" not in lin.open(upload(lin, *lines))
    assert "系统里都有了" in lin.open(upload(lin, lines[0]))


def test_branches_of_one_name_in_two_sheets_are_proposed_apart(lin, in_db):
    workbook, content = Workbook(), BytesIO()
    workbook.remove(workbook.active)
    for village, names in {"上湾村": ("赵一平", "钱二妹"), "下湾村": ("孙三桥", "吴四海")}.items():
        sheet = workbook.create_sheet(village)
        sheet.append([f"{village}党员花名册"])
        sheet.append(["姓名", "性别", "转正时间", "所在支部"])
        for name, branch in zip(names, ("第一支部", "第二支部"), strict=True):
            sheet.append([name, "男", "1996年7月", branch])
    sheet.append(["郑五福", "男", "2099年7月", "第一支部"])
    workbook.save(content)
    path = uploaded(lin, content.getvalue())
    assert [*questions(in_db, path)] == [f"{side}湾村 第{number}支部" for side in "上下" for number in "一二"]
    answered_page(lin, path)
    assert "工作表“下湾村”：" in confirmed_page(lin, path)
    assert in_db(lambda: len({member(name).branch_id for name in ("赵一平", "钱二妹", "孙三桥", "吴四海")})) == 4
    assert questions(in_db, uploaded(lin, content.getvalue())) == {}


def test_corrected_row_starts_with_its_roster_and_a_newcomer_later(lin, in_db):
    line = f"黎小东 男 1995.03 {YEAR - 1}-12-30 {{}} 南村党支部"
    confirmed_page(lin, founded(lin, SOUTH[0], line.format("2099-06-01")))
    confirmed_page(lin, upload(lin, *SOUTH, line.format("_")))
    assert in_db(lambda: [start("黎小东"), start("陈志强")]) == [date(YEAR, 1, 1), today()]


@pytest.mark.parametrize(
    ("answer", "since", "counts"), [(ADMITTED, date(YEAR - 1, 12, 30), [1, 0]), (MOVED_IN, today(), [0, 1])]
)
def test_later_roster_asks_how_a_probationer_of_last_year_came(lin, in_db, answer, since, counts):
    confirmed_page(lin, founded(lin, *SOUTH))
    path = upload(lin, *SOUTH, f"黎小东 男 1995.03 {YEAR - 1}-12-30 _ 南村党支部")
    assert re.search("黎小东.*是新发展的，还是转入的", lin.open(path).words)
    answered_page(lin, path, unit_0=answer)
    confirmed_page(lin, path)
    with in_db:
        last, this = (YearFigures(unit("南村"), year, today()).total.counts for year in (YEAR - 1, YEAR))
        assert (start("黎小东"), [last["admitted"], this["moved_in"]]) == (since, counts)


def test_corrected_joining_in_a_roster_moves_the_stay_that_began_on_it_until_it_is_undone(lin, in_db):
    line = f"黎小东 男 1995.03 {YEAR}-{{}}-15 _ 南村党支部"
    confirmed_page(lin, founded(lin, SOUTH[0], line.format("03")))
    path = upload(lin, SOUTH[0], line.format("02"))
    confirmed_page(lin, path)
    assert in_db(lambda: start("黎小东")) == date(YEAR, 2, 15)
    lin.fill_in(f"{path}/roll-back")
    assert in_db(lambda: start("黎小东")) == date(YEAR, 3, 15)


def test_roster_that_corrects_joining_and_transfers_moves_the_first_stay_until_it_is_undone(lin, in_db):
    def stays():
        facts = select(Fact).filter_by(member_id=member("黎小东").id, kind="affiliation", superseded_at=None)
        return [(fact.since, fact.until) for fact in db.session.scalars(facts.order_by(Fact.since))]

    confirmed_page(lin, founded(lin, SOUTH[0], f"黎小东 男 1995.03 {YEAR}-03-15 _ 南村党支部"))
    path = upload(lin, SOUTH[0], f"黎小东 男 1995.03 {YEAR}-02-15 _ 东二")
    [answers] = questions(in_db, path).values()
    answered_page(lin, path, unit_0=answers[0])
    confirmed_page(lin, path)
    assert in_db(stays) == [(date(YEAR, 2, 15), ago(1)), (today(), None)]
    lin.fill_in(f"{path}/roll-back")
    assert in_db(stays) == [(date(YEAR, 3, 15), None)]


def test_roster_transfers_a_member_to_her_host_and_keeps_her_stay_elsewhere_until_it_is_undone(lin, in_db):
    def stays():
        facts = select(Fact).filter_by(kind="hosted", superseded_at=None).where(Fact.since == ago(30))
        return [fact.until for fact in db.session.scalars(facts.order_by(Fact.member_id))]

    confirmed_page(lin, founded(lin, *SOUTH))
    with in_db:
        for name, host in (("李秀英", "东二"), ("陈志强", "西一")):
            enter(member(name), FactKind.HOSTED, str(ago(30)), place=unit(host))
    path = upload(lin, *(line.replace("南村党支部", "东二") for line in SOUTH))
    answered_page(lin, path, unit_0=MOVE)
    confirmed_page(lin, path)
    assert in_db(stays) == [ago(1), None]
    lin.fill_in(f"{path}/roll-back")
    assert in_db(stays) == [None, None]
    assert "李秀英" not in lin.open("/lists/transfers")


def test_member_is_not_offered_for_a_transfer_that_two_rows_claim_or_her_own_row_denies(lin, in_db):
    confirmed_page(lin, founded(lin, *SOUTH))
    east, west = (SOUTH[1].replace("南村党支部", name) for name in ("东二", "西一"))
    assert WHETHER_MOVED not in questions(in_db, upload(lin, SOUTH[0], east, west))
    (answers,) = questions(in_db, upload(lin, east, *SOUTH)).values()
    assert [answer for answer in answers if MOVE in answer] == []


def test_row_that_contradicts_a_member_whom_another_row_fits_adds_nobody(lin, in_db):
    confirmed_page(lin, founded(lin, ELDER.format("")))
    assert "另有一行对上系统里的这个人" in lin.open(upload(lin, YOUNGER.format(""), ELDER.format("")))


def test_newcomer_takes_no_start_from_a_namesakes_refused_row_or_from_a_roster_that_was_not_imported(lin, in_db):
    refused = "{} 男 1995.03 2020-07-01 2099-07-01 南村党支部"
    confirmed_page(lin, founded(lin, SOUTH[0], refused.format("黎小东")))
    upload(lin, SOUTH[0], refused.format("黎小西"), day=ago(30))
    lines = "黎小东 男 1960.01 1990-07-01 1991-07-01 南村党支部", refused.format("黎小西").replace("2099", "2021")
    confirmed_page(lin, upload(lin, SOUTH[0], *lines))
    assert in_db(lambda: [start("黎小东"), start("黎小西")]) == [today()] * 2


def test_older_roster_offers_no_transfer_back(lin, in_db):
    confirmed_page(lin, founded(lin, *SOUTH))
    in_db(lambda: transfer(member("陈志强"), "东二"))
    (answers,) = questions(in_db, upload(lin, *SOUTH, day=ago(30))).values()
    assert [answer for answer in answers if MOVE in answer] == []
