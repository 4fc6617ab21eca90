"""Desk lines about accounts, roles, 交接 and the state of the system."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from flask import url_for
from sqlalchemy import Select, and_, exists, false, func, or_, select, true
from sqlalchemy.orm import joinedload

from xiqiao.accounts.essential_roles import vacancies
from xiqiao.accounts.grant_queries import expiring_grants
from xiqiao.accounts.models import Account, Grant
from xiqiao.accounts.queries import STATES, awaits_role
from xiqiao.accounts.role_differences import differences, heads_without_account
from xiqiao.accounts.roles import ADMINISTRATORS, LOCAL, OFFICE, Role
from xiqiao.audit.queries import head
from xiqiao.core.authority import Person
from xiqiao.core.cache import cached
from xiqiao.core.clock import start_of_day, today
from xiqiao.core.db import db
from xiqiao.core.desk import TodoItem, TodoSource, administration_todo, register_todo_sources
from xiqiao.core.text import day, first_names, one_or_many
from xiqiao.home.handovers import Handover, open_handovers
from xiqiao.home.settings import ROLE_ENDS_WITHIN, WITHDRAWN_WITHIN
from xiqiao.jobs.worker import failed_jobs, is_working
from xiqiao.members.models import Fact, Member, Post, PostKind
from xiqiao.members.queries import posts_on
from xiqiao.organisation.models import Unit
from xiqiao.rulebook.models import RuleRow


def _vacancy_lines(_account: Account) -> Iterator[TodoItem]:
    for role in vacancies():
        detail = "有激活条的，请先用它设置密码；没有人的，"
        if role is Role.SECURITY_ADMIN:
            detail += "请在服务器上执行 xiqiao admin-slip 账号 --role security_admin --reason 原因"
        else:
            detail += "请安全管理员为全镇长期授权一位"
        yield administration_todo(
            f"没有在职的{role.label}能登录", detail=detail, action="看账号", url=url_for("account.index"), due=today()
        )


def _awaited_role_lines(_account: Account) -> Iterator[TodoItem]:
    if count := db.session.scalar(select(func.count(Account.id)).where(awaits_role())):
        detail = "请安全管理员授权，只看只回复的给“党员”"
        yield administration_todo(
            f"{count} 个账号等待授权", detail=detail, action="看名单", url=url_for("account.index", state="bare")
        )


def _account_lines(_account: Account) -> Iterator[TodoItem]:
    administrators = select(Grant.account_id).where(Grant.role.in_(ADMINISTRATORS))
    if not db.session.scalar(select(exists(Account.id).where(Account.id.not_in(administrators)))):
        detail = "开通后请安全管理员授权"
        url = url_for("account.new")
        yield administration_todo("还没有给党建办开通账号", detail=detail, action="去开通", url=url)
    if count := db.session.scalar(select(func.count(Account.id)).where(STATES["waiting"].condition)):
        url = url_for("account.index", state="waiting")
        yield administration_todo(f"{count} 个账号还没有激活", detail="勾选后一起打印激活条", action="去打印", url=url)


def _job_lines(_account: Account) -> Iterator[TodoItem]:
    url = url_for("system.show")
    if not is_working():
        detail = "导入、通知和夜间备份都在等，请在服务器上重新启动本系统"
        yield administration_todo("后台任务没有运行", detail=detail, action="系统状态", url=url, due=today())
    if count := len(db.session.scalars(failed_jobs()).all()):
        yield administration_todo(
            f"{count} 个后台任务失败", detail="例如夜间备份没有完成", action="系统状态", url=url, due=today()
        )


def _grant_lines(_account: Account) -> Iterator[TodoItem]:
    if not db.session.scalar(select(exists(Grant.id).where(Grant.role.in_(OFFICE)))):
        detail = "账号由系统管理员开通，再按任命文件授权"
        yield administration_todo("还没有给党建办授权", detail=detail, action="去授权", url=url_for("account.index"))
    url = url_for("grants.review")
    if expiring := expiring_grants(today(), today() + ROLE_ENDS_WITHIN):
        first = min(grant.until for grant in expiring if grant.until)
        yield administration_todo(
            f"{len(expiring)} 项授权两周内到期", detail="请确认是否续期", action="去复核", url=url, due=first
        )


def _log_lines(_account: Account) -> Iterator[TodoItem]:
    newest = head()
    detail = f"共 {newest.seq} 条，链头 {newest.hash[:16]}，请抄录或与离线留存的核对"
    yield administration_todo(
        "核对今天的日志链头", detail=detail, action="查看日志", url=url_for("audit.index"), due=today()
    )


def _expiring_role_lines(account: Account) -> Iterator[TodoItem]:
    for grant in account.effective:
        if grant.until is not None and grant.until <= today() + ROLE_ENDS_WITHIN:
            title = f"您的“{grant.role.label}”权限即将到期"
            yield administration_todo(
                title, detail="需要继续的，请联系安全管理员", action="我的权限", url=url_for("me.show"), due=grant.until
            )


def _done_handover_lines(account: Account) -> Iterator[TodoItem]:
    """Yield the latest handovers. After work went there and back, only the last direction counts."""
    handovers = db.session.scalars(undoable_handovers(account, today()).order_by(Handover.done_at.desc())).all()
    for handover in handovers:
        if (handover.heir_id == account.id) != (handovers[0].heir_id == account.id):
            break
        url = url_for("handover.show", handover_id=handover.id)
        count = sum(number for number, _ in handover.taken)
        if handover.account_id == account.id and handover.gives_authority:
            title = f"您的工作已交接给{handover.successor.name}" if handover.successor else "您的授权已终止"
            yield administration_todo(title, detail=f"依据：{handover.basis}", action="看是哪些", url=url)
        elif handover.heir_id == account.id and count:
            detail = f"{handover.name}交接：{'、'.join(label for number, label in handover.taken if number)}"
            yield administration_todo(
                f"您接手了 {count} 件事", detail=detail, action="看是哪些", url=url, due=today(), is_first=True
            )


def undoable_handovers(account: Person, on: date) -> Select[Handover]:
    """Select the handovers to or from this person that can still be taken back."""
    is_undoable = and_(Handover.done_at >= start_of_day(on - WITHDRAWN_WITHIN), Handover.withdrawn_at.is_(None))
    is_own = or_(Handover.heir_id == account.id, Handover.account_id == account.id)
    return select(Handover).where(is_own, is_undoable).options(joinedload(Handover.successor))


def _open_handovers(account: Person, _on: date) -> Select[Handover]:
    """Select open handovers: all for the security administrator; for others those they sent that were refused."""
    if account.holds("security_admin"):
        return open_handovers()
    return open_handovers().where(Handover.sent_by_id == account.id, Handover.trouble != "")


def _open_handover_lines(account: Account) -> Iterator[TodoItem]:
    for handover in db.session.scalars(_open_handovers(account, today())):
        url = url_for("handover.show", handover_id=handover.id)
        if handover.trouble:
            yield administration_todo(
                f"{handover.name}的交接没有办成", detail=handover.trouble, action="去查看", url=url, due=today()
            )
        elif handover.confirmed_at is None:
            detail = f"{handover.sent_by_name}送出，从{day(handover.since)}起"
            yield administration_todo(
                f"请确认{handover.name}的交接", detail=detail, action="去确认", url=url, due=handover.since
            )


class DifferenceLine(NamedTuple):
    """Plain data of a `RoleDifference`, for the cache."""

    account_id: int
    name: str
    why: str
    is_role: bool


@cached(Account, Grant, Post, Member, Fact, Unit, RuleRow)
def _differences_on(_day: date) -> tuple[DifferenceLine, ...]:
    """Compare roles with the register once a change: a township has hundreds of branches."""
    return tuple(
        DifferenceLine(line.account.id, name=line.account.name, why=line.why, is_role=line.grant is not None)
        for line in differences()
    )


def _difference_lines(account: Account) -> Iterator[TodoItem]:
    """Yield a line for the differences that no open handover settles.

    The office hands the work over; the security administrator changes roles.
    """
    handovers = db.session.scalars(open_handovers())
    settled_ids = {key for handover in handovers for key in (handover.account_id, handover.heir_id)}
    lines = [line for line in _differences_on(today()) if line.account_id not in settled_ids]
    if account.holds("security_admin"):
        trouble = "授权和任职不一致"
        action = "去处理"
        url = url_for("grants.review")
    else:
        lines = [line for line in lines if line.is_role]
        trouble = "工作还没有交接"
        action = "去交接"
        url = url_for("handover.new", account_id=lines[0].account_id) if lines else ""
    if lines:
        names = [line.name for line in lines]
        detail = first_names(dict.fromkeys(names)) if len(names) > 1 else lines[0].why
        title = one_or_many(names, f"{{}}的{trouble}", f"{{}} 处{trouble}")
        yield administration_todo(title, detail=detail, action=action, url=url, due=today())


def _missing_account_lines(account: Account) -> Iterator[TodoItem]:
    may_open = account.holds("system_admin")
    if secretary_posts := [post for post in heads_without_account() if not post.accepted]:
        title = one_or_many([post.member.name for post in secretary_posts], "书记{}还不能登录", "{} 名书记还不能登录")
        detail = first_names(f"{post.unit.short_name}{post.member.name}" for post in secretary_posts)
        url = url_for("account.new_for" if may_open else "grants.review")
        yield administration_todo(title, detail=detail, action="去开通" if may_open else "去查看", url=url)


def posts_without_authority(account: Person, on: date) -> Select[Post]:
    """Select the posts as 书记 of a person without a role."""
    is_own = and_(Post.member_id == account.member_id, Post.kind == PostKind.SECRETARY, Post.accepted == "")
    has_no_role = false() if account.reach(*Role) else true()
    return posts_on(on).where(is_own, has_no_role).options(joinedload(Post.unit))


def _missing_role_lines(account: Account) -> Iterator[TodoItem]:
    """Explain to a 书记 without a role why the desk is empty."""
    for post in db.session.scalars(posts_without_authority(account, today())):
        title = f"您任{post.unit.short_name}书记，还没有授权"
        detail = "安全管理员授权以后，这里会列出要办的事"
        yield administration_todo(title, detail=detail, action="看权限", url=url_for("me.show"))


register_todo_sources(
    TodoSource(_vacancy_lines, roles=("system_admin", "security_admin")),
    TodoSource(_awaited_role_lines, roles=("system_admin", "security_admin")),
    TodoSource(_account_lines, roles=("system_admin",)),
    TodoSource(_job_lines, roles=("system_admin",)),
    TodoSource(_grant_lines, roles=("security_admin",)),
    TodoSource(_log_lines, roles=("audit_admin",)),
    TodoSource(_expiring_role_lines),
    TodoSource(_done_handover_lines, query=undoable_handovers),
    TodoSource(_open_handover_lines, roles=(*LOCAL, *OFFICE, "security_admin"), query=_open_handovers),
    TodoSource(_difference_lines, roles=(*OFFICE, "security_admin")),
    TodoSource(_missing_account_lines, roles=("system_admin", "security_admin")),
    TodoSource(_missing_role_lines, query=posts_without_authority),
)
