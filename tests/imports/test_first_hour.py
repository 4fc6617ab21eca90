"""The first hour of an office: four workbooks as they lie about, and the right roll and boards of the branches."""

import shutil
from datetime import date

import pytest
from sqlalchemy import select
from sqlalchemy.orm import joinedload

from tests import engines
from tests.imports.books import across, book, table
from tests.imports.staged import open_questions
from tests.imports.test_views import post_file
from tests.visitor import Visitor
from xiqiao.accounts.actions import open_account
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.roles import Role
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.models import Batch
from xiqiao.imports.staging import read_batch
from xiqiao.meetings.models import Meeting
from xiqiao.members.models import Post
from xiqiao.members.roll_queries import roll
from xiqiao.members.rolls import RollStanding
from xiqiao.operations.administrators import first_slips
from xiqiao.operations.installation import add_installation
from xiqiao.operations.schema import migrate
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import town

YEAR = today().year


#: Full names alone, the villages behind their branches, the town's own row among them.
UNITS = book(
    table(
        "西樵镇基层党组织一览表",
        "序号 党组织全称 书记 党员数",
        "1 中共西樵镇樵东村东一经济社支部委员会 陆阿金 4",
        "2 中共西樵镇樵东村东二经济社支部委员会 关永福 3",
        "3 中共西樵镇樵东村总支部委员会 陆阿金 7",
        "4 中共西樵镇委员会",
        "合计 _ _ 7",
    ),
    sheet="Sheet1",
    arrange=across("A1:D1"),
)
#: A sheet for each branch, two rows of headers, sections, and people who left.
HEAD = "党员花名册|序号 姓名 性别 出生年月 党籍情况 _ 联系电话 备注|_ _ _ _ 入党时间 转正时间"
MEMBERS = book(
    table(
        HEAD,
        "1 陆\u3000阿金 女 1960.05 1986.07 1987.07 13900001001 书记",
        "2 卢阿银 男 1955-3 1975.10 _ 86-13900001002",
        "3 黄大文（已转出） 男 1970.1 2001.7 2002.7",
        f"4 潘小玉 女 1999-12-1 {YEAR - 1}-{today():%m}-01 _ _ 预备",
        "合计：4人",
    ),
    sheet="东一党支部",
    arrange=across("A1:H1", "E2:F2", *(f"{letter}2:{letter}3" for letter in "ABCDGH")),
    东二党支部=table(
        HEAD,
        "1 关永福 男 1970-1 1995-7-1 1996-7-1 75786800011",
        "2 罗志强 男 1986-10 2008-7-1 2009-7-1",
        "3 麦老根 男 1940-1 1965-7-1 1966-7-1 _ 2024年去世",
    ),
)
#: A column for each post, and no day.
POSTS = book(table("支部班子成员|党支部 书记 组织委员|东一 陆阿金 卢阿银|东二 关永福 罗志强"))
REGISTER = book(
    table(
        f"{YEAR - 1}年组织生活台账",
        "支部名称 开会日 会议类型 会议主题 应到 实到 状态",
        "东一 3月5日 支部党员大会 民主评议 全体 3",
        "东一 6月8日 党课 学党史 3 3 已作废",
        f"东二 {YEAR - 1}.3.6 支委会 研究发展党员 2 2 已完成",
    ),
    sheet="台账",
)


@pytest.fixture
def office():
    """An installation that holds nothing but the town's committee and its clerk."""
    settings = engines.new_settings()
    shutil.copytree(engines.once("begun", begun), settings.instance, dirs_exist_ok=True)
    with engines.running(settings) as app:
        yield app


def begun():
    """Its folder, as each test finds it."""
    settings = engines.new_settings()
    app = engines.test_app(settings)
    with app.app_context():
        migrate()
        add_installation(demo=False, at=now())
        db.session.commit()
        first_slips(now())
        clerk, made = open_account("zhou", "周小敏", unit=town(), by=None, at=now()), {"until": None, "by": None}
        give_grant(clerk, Role.CLERK, town(), since=today(), reason="分工", at=now(), **made)
        db.session.commit()
        db.engine.dispose()
    return str(settings.instance)


def take_in(person, kind, content, name, **said):
    """As it is proposed, with what is said besides; how much was asked."""
    path = post_file(person, kind, content, name).location
    key, asked = int(path.rsplit("/", 1)[1]), 0
    while True:
        with person.app.app_context():
            read_batch(key)
            batch = db.session.get_one(Batch, key)
            is_open = len(open_questions(batch))
        page = person.open(path)
        if not is_open:
            break
        asked += is_open
        person.submit(page, f"{path}/answers", status=303, **said)
        assert asked < 10, (name, batch.questions)
    person.submit(page, f"{path}/confirm", status=303)
    return asked


def test_four_ugly_workbooks_make_the_roll_and_the_boards_of_the_branches(office):
    zhou = Visitor(office)
    zhou.sign_in_as("zhou")
    asked = take_in(zhou, "units", UNITS, "党组织.xlsx")
    asked += take_in(zhou, "members", MEMBERS, "党员.xlsx")
    asked += take_in(zhou, "posts", POSTS, "班子.xlsx", unit_0="2025-3-1")
    asked += take_in(zhou, "meetings_workbook", REGISTER, "台账.xlsx")
    assert asked <= 6
    assert "建档下一步：填写启用日期" in zhou.open("/")
    with office.app_context():
        branches = {unit.short_name: unit for unit in db.session.scalars(select(Unit)) if unit.is_branch}
        rolls = {name: {line.name: line.standing for line in roll(unit, today())} for name, unit in branches.items()}
        whole = select(Post).options(joinedload(Post.member), joinedload(Post.unit))
        posts = {f"{post.unit.short_name} {post.member.name} {post.kind.label}" for post in db.session.scalars(whole)}
        meetings = [
            (each.unit.short_name, each.day)
            for each in db.session.scalars(select(Meeting).options(joinedload(Meeting.unit)))
        ]
    assert rolls == {
        "东一": {"陆阿金": RollStanding.FULL, "卢阿银": RollStanding.FULL, "潘小玉": RollStanding.PROBATIONARY},
        "东二": {"关永福": RollStanding.FULL, "罗志强": RollStanding.FULL},
    }
    assert posts == {"东一 陆阿金 书记", "东一 卢阿银 组织委员", "东二 关永福 书记", "东二 罗志强 组织委员"}
    assert meetings == [("东一", date(YEAR - 1, 3, 5)), ("东二", date(YEAR - 1, 3, 6))]


def test_the_first_administrator_reads_who_has_a_slip_and_no_command(office):
    first = Visitor(office)
    first.sign_in_as("xitong")
    page = first.open("/")
    assert "没有在职的安全管理员能登录" in page
    assert "有激活条的，请先用它设置密码" in page
