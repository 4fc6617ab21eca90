"""Dashboard lines about accounts, roles and jobs."""

import re
from datetime import timedelta

from sqlalchemy import delete, update

from tests.accounts.access import give
from tests.calendar.helpers import published
from tests.home.handing_over import die, member_by_login, without_password
from tests.rulebook.rules import set_rule
from tests.support import cast
from tests.support.cast import account, member, unit
from tests.support.days import ago, soon
from xiqiao.accounts.grants.queries import open_grants
from xiqiao.accounts.models import Account, Grant
from xiqiao.accounts.settings import OFFICE_KEEPS_ACCOUNTS
from xiqiao.audit.queries import head
from xiqiao.calendar.models import Event
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now, today
from xiqiao.core.dashboard import WorkArea, lines_of
from xiqiao.core.db import db
from xiqiao.core.roles import ADMINISTRATORS, Role
from xiqiao.home.dashboard import waiting_for
from xiqiao.home.dashboard_panels import coming_lines, event_panels
from xiqiao.jobs.models import Job, JobState, Worker
from xiqiao.members.models import Member, Post, PostKind
from xiqiao.members.posts.actions import take_post
from xiqiao.members.register.affiliations import transfer_member
from xiqiao.organisation.models import Unit


def move(to="东二", days_ago=0, login="mai"):
    transfer_member(member_by_login(login), unit(to), since=ago(days_ago), basis="介绍信", by=None, at=now())


def test_transfer_or_death_of_a_plain_member_adds_no_administrator_todo(visitor, in_db):
    people = [visitor(login) for login in ("axi", "aan")]
    old_lines = [lines(person) for person in people]
    for leaves in (move, lambda: die("mai")):
        in_db(leaves)
        assert [lines(person) for person in people] == old_lines


def lines(person):
    return re.search(r"有 \d+ 项待办|暂无待办", person.open("/").html).group(0)


def test_transferring_a_member_moves_their_account_to_the_new_branch(context):
    mai = account("mai")
    move(days_ago=9)
    db.session.refresh(mai)
    assert (mai.unit_id, open_grants(Grant.account_id == mai.id)[0].unit.short_name) == (unit("东二").id, "东二")
    move("东一")
    db.session.refresh(mai)
    assert mai.unit_id == unit("东一").id
    grants("zhou", role="member")
    move(login="zhou")
    db.session.commit()
    assert (account("zhou").unit_id, cast.one(Grant, account_id=3).unit_id) == (2, 1), "neither is at a branch"


def test_clerk_is_reminded_of_a_post_whose_holder_left_the_town(visitor, in_db):
    with in_db:
        take_post(
            member_by_login("hebo"), unit("东一"), PostKind.ORGANISATION_OFFICER, since=today(), basis="选举", by=None
        )
        transfer_member(
            member_by_login("hebo"), None, since=today(), destination="乐从镇", basis="介绍信", by=None, at=now()
        )

    assert "何炳坤已转出本镇，还登记着组织委员" in visitor("feng").open("/")


def test_dashboard_of_a_new_installation_shows_the_next_setup_step(visitor, in_db):
    assert "建档下一步" not in visitor("lin").open("/")
    in_db(lambda: db.session.execute(update(Unit).values(enabled_on=None)))
    assert "单位填了启用日期" in visitor("lin").open("/"), "or all boards stay empty"
    in_db(lambda: db.session.execute(delete(Post)))
    assert "建档下一步：导入职务" in visitor("lin").open("/")
    in_db(lambda: db.session.execute(update(Account).values(member_id=None)))  # else the office would be out as well
    in_db(lambda: db.session.execute(update(Member).values(standing="moved_out")))
    assert "建档下一步：导入党员" in visitor("lin").open("/")


def grants(login, **values):
    db.session.execute(update(Grant).where(Grant.account_id == account(login).id).values(**values))


def head_of_village(name, kind=PostKind.SECRETARY):
    take_post(member(name), unit("樵东村"), kind, since=today(), basis="选举", by=None)


def accept_posts():
    db.session.execute(update(Post).values(accepted="另有安排"))


def nobody_but_administrators():
    db.session.execute(update(Grant).where(Grant.role.not_in(ADMINISTRATORS)).values(role="audit_admin", unit_id=1))


def worker_with_a_failed_job():
    db.session.add(Worker(id=1, holder="1", seen_at=now()))
    db.session.add(Job(kind="imports.read", state=JobState.FAILED, due_at=now(), finished_at=now()))


ENDS = soon(14)
ENDED = {"ended_at": now(), "ended_reason": "换届"}
NO_WORKER = "0 后台任务未运行；导入、通知和夜间备份都在等，请在服务器上重新启动本系统 /system"
CHEN = "0 陈立民的授权和任职不一致；任机关一支部书记，还没有授权 /grants/review"
WITHOUT_ROLE = "1 个账号待授权；请安全管理员授权，只看只回复的给“党员” /accounts?state=bare"
INACTIVE = "1 个账号未激活；勾选后一起打印激活条 /accounts?state=waiting"
NO_AUDIT = (
    "0 没有在职的审计管理员能登录；有激活条的，请先用它设置密码；没有人的，请安全管理员为全镇长期授权一位 /accounts"
)
NO_SECURITY = (
    "0 没有在职的安全管理员能登录；有激活条的，请先用它设置密码；没有人的，"
    "请在服务器上执行 xiqiao admin-slip 账号 --role security_admin --reason 原因 /accounts"
)
#: What happened, and all that two or three dashboards say of accounts, roles and the program, with the days until it is due.
DASHBOARDS = (
    (nobody_but_administrators, {
        "axi": [NO_WORKER, "还没有给党建办开通账号；开通后请安全管理员授权 /accounts/new"],
        "aan": [
            "0 3 处授权和任职不一致；温家兴、区文杰、陈立民 /grants/review",
            "还没有给党建办授权；账号由系统管理员开通，再按任命文件授权 /accounts",
        ],
    }),
    (lambda: grants("mai", **ENDED), {"axi": [NO_WORKER], "aan": [CHEN]}),
    (lambda: db.session.execute(delete(Grant).where(Grant.account_id == account("mai").id)), {
        "axi": [NO_WORKER, WITHOUT_ROLE], "aan": [CHEN, WITHOUT_ROLE],
    }),
    (lambda: without_password("aan"), {"axi": [NO_SECURITY, NO_WORKER, INACTIVE], "aan": [NO_SECURITY, CHEN]}),
    (lambda: without_password("ashen"), {"axi": [NO_AUDIT, NO_WORKER, INACTIVE], "aan": [NO_AUDIT, CHEN]}),
    (lambda: grants("ashen", since=ENDS), {"aan": [NO_AUDIT, CHEN]}),
    (worker_with_a_failed_job, {"axi": ["0 1 个后台任务失败；读取导入文件 /system"]}),
    (lambda: (grants("feng", until=ENDS), grants("mai", until=soon(9))), {
        "aan": [CHEN, "9 2 项授权两周内到期；请确认是否续期 /accounts/15"],
        "feng": ["14 您的“支部文书”权限即将到期；需要继续的，请联系安全管理员 /me"],
    }),
    (lambda: grants("feng", until=soon(15)), {"aan": [CHEN], "feng": []}),
    (lambda: (grants("feng", until=ENDS), give("feng", Role.RECORDER, "东一", since=soon(15))), {
        "aan": [CHEN], "feng": [],
    }),
    (lambda: head_of_village("潘秀珍"), {
        "axi": [NO_WORKER, "书记潘秀珍还不能登录；樵东村潘秀珍 /accounts/new/secretaries"],
        "aan": [
            "0 2 处授权和任职不一致；温家兴、陈立民 /grants/review", "书记潘秀珍还不能登录；樵东村潘秀珍 /grants/review",
        ],
        "lin": ["0 温家兴的工作未交接；樵东村：现任书记是潘秀珍 /accounts/10/handover?role=10"],
    }),
    (lambda: (head_of_village("何炳坤"), grants("hebo", **ENDED)), {
        "hebo": ["您任樵东村书记，待授权；安全管理员授权以后，这里会列出要办的事 /me"],
    }),
    (lambda: (head_of_village("何炳坤"), grants("hebo", **ENDED), accept_posts()), {"hebo": []}),
    (lambda: (head_of_village("潘秀珍"), accept_posts()), {"axi": [NO_WORKER]}),
    (lambda: (head_of_village("何炳坤", PostKind.DEPUTY_SECRETARY), grants("hebo", **ENDED)), {
        "hebo": [],
    }),
)  # fmt: skip


def line_text(line):
    days = f"{(line.due - today()).days} " if line.due else ""
    return f"{days}{line.title}；{line.detail} {line.url}"


def test_dashboards_show_the_expected_account_and_role_todos(app, person):
    with app.test_request_context():
        for number, (happens, dashboards) in enumerate(DASHBOARDS):
            happens()
            for login, told in dashboards.items():
                found = [line for line in waiting_for(person(login), []) if line.area is WorkArea.ADMINISTRATION]
                assert list(map(line_text, found)) == told, (number, login)
            db.session.rollback()
        detail = f"共 {head().seq} 条。请打开日志，抄录完整的链头，离线留存"
        assert [(line.detail, line.due) for line in waiting_for(person("ashen"), [])] == [(detail, today())]


def test_event_stays_in_the_upcoming_list_until_it_ends(context):
    event, mai = published("东一"), account("mai")
    for at, is_told in ((event.starts_at + timedelta(minutes=1), True), (event.ends_at, False)):
        told = [line.event_id for line in coming_lines(mai, viewer_of(mai), at)]
        assert (event.id in told) is is_told, at
    for is_open in (False, True):
        event.is_provisional = is_open
        agenda = [line for line in coming_lines(mai, viewer_of(mai), event.starts_at) if line.event is event]
        assert (event_panels(mai, agenda, [], now()).next_line is None) is is_open, "the next one has a day"
    early = event.starts_at - timedelta(days=9)
    told = [[line.event_id for line in coming_lines(who, viewer_of(who), early)] for who in (mai, account("lin"))]
    assert [event.id in each for each in told] == [True, False], "the office looks a week ahead"


def test_open_days_follow_the_next_certain_day_by_the_end_of_their_periods(context):
    db.session.execute(delete(Event).where(Event.last_day >= today()))
    for title, day, last_day in (("长", ago(60), soon(90)),) * 10 + (("短", ago(3), soon(2)),):
        event = published("东一", title=title)
        event.day, event.last_day, event.is_provisional = day, last_day, True
    for days in (7, 50):
        published("东一", soon(days), title=str(days))
    mai = account("mai")
    assert [line.title for line in coming_lines(mai, viewer_of(mai), now())] == ["7", "短", "50", "长", "长"]


def test_office_dashboard_shows_events_of_the_next_day_even_after_a_busy_day(person):
    events = [published("西樵镇", title=f"第{number}场") for number in range(10)]
    published("西樵镇", title="次日", day=events[0].day + timedelta(days=1))
    lin = person("lin")
    assert "次日" in [line.title for line in coming_lines(lin, viewer_of(lin), events[-1].ends_at)]


def test_holder_of_an_ending_local_role_is_sent_to_the_office_if_that_keeps_her_account(app, context, person):
    set_rule(OFFICE_KEEPS_ACCOUNTS, True)
    for login, grantor in (("feng", "党建办主任或安全管理员"), ("zhou", "安全管理员")):
        grants(login, until=ENDS)
        with app.test_request_context():
            assert f"需要继续的，请联系{grantor}" in [line.detail for line in lines_of(person(login))]
