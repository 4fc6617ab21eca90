"""Initial setup (建档), the work of an office's first week: its steps, the progress of each, and what is left."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any

from flask import url_for
from sqlalchemy import ColumnElement, and_, exists, func, select

from xiqiao.accounts.grants.essential_roles import RoleUse, undelegated_grants, use_of
from xiqiao.accounts.grants.queries import is_open_grant
from xiqiao.accounts.lists import visible_accounts
from xiqiao.accounts.local_accounts import is_left_to_office
from xiqiao.accounts.models import Account, Grant
from xiqiao.accounts.queries import STATES
from xiqiao.core.authority import Person, may
from xiqiao.core.clock import today
from xiqiao.core.db import count_where, db, is_true
from xiqiao.core.roles import ADMINISTRATORS, Role
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.imports.batches.next_steps import NextStep, steps_after, steps_before
from xiqiao.imports.batches.queries import staged_rows
from xiqiao.imports.models import Batch, StagedRow
from xiqiao.meetings.duties.committees import committee_registrations
from xiqiao.meetings.models import Meeting, Source
from xiqiao.members.models import PRESENT, Member, Post, PostKind
from xiqiao.members.register.queries import posts_on
from xiqiao.organisation.models import BRANCH_FORMS, Term, Unit, UnitForm, UnitKind
from xiqiao.organisation.town_names import TownNames, town_names
from xiqiao.unit_pages.main_jobs import appraisal_job, records_job

#: Maximum number of unfinished units or members that a step lists by name.
MOST_NAMED = 10
#: Name of a town within the name of a unit: 青河街道 in 中共江州市滨湖区青河街道工作委员会.
TOWN_IN_NAME = re.compile(r"[^共党省市区县\s]{2,5}?(?:镇|乡|街道)")
#: Work for which an office needs each administrator.
_ADMINISTRATORS_WORK = {
    Role.SYSTEM_ADMIN: "给党建办、评委、复核人和镇领导开通账号、重置密码，查看备份，修改登录规则",
    Role.SECURITY_ADMIN: "授予党建办、评委、复核人和镇领导的角色，确认党建办自己的交接",
    Role.AUDIT_ADMIN: "查看日志，核对谁办了什么",
}


@dataclass(frozen=True)
class FirstWeekStep:
    """Step of the setup with its progress."""

    title: str
    done: int
    total: int
    action: str
    #: "" if the step is for other people than the reader; `hint` then says for whom.
    url: str
    #: Name and URL of the first few units or members that are not done.
    missing: tuple[tuple[str, str], ...] = ()
    hint: str = ""

    @property
    def is_done(self) -> bool:
        return self.total > 0 and self.done >= self.total

    @property
    def progress_text(self) -> str:
        return f"{self.title}：{self.done} / {self.total}"


def _is_active() -> ColumnElement[bool]:
    """Return the condition that a unit has not ended and is no functional (功能型) branch, which registers nobody."""
    return and_(Unit.ended_on.is_(None), ~Unit.is_functional)


def _holds_meetings() -> ColumnElement[bool]:
    """Return the condition that a unit exists today and holds meetings of its own."""
    return and_(_is_active(), Unit.form.not_in((UnitForm.GROUP, UnitForm.OFFICE)))


def setup_steps(on: date) -> list[FirstWeekStep]:
    """Return the steps in the order in which an office does them."""
    is_branch = and_(_is_active(), Unit.form.in_(BRANCH_FORMS))
    has_member = exists().where(Member.branch_id == Unit.id, Member.standing.in_(PRESENT))
    has_term = exists().where(Term.unit_id == Unit.id, Term.ended_on.is_(None))
    has_secretary = posts_on(on).where(Post.unit_id == Unit.id, Post.kind == PostKind.SECRETARY).exists()
    is_enabled = Unit.enabled_on.is_not(None)
    units_url = _import_url("units")
    enable_url = url_for("first_week.enable") if may("import_units") else ""
    unit_step = partial(_step, model=Unit, condition=_holds_meetings())
    # Lists never change the town's own row, and the committee of a 街道 is not elected.
    lower_step = partial(_step, model=Unit, condition=and_(_holds_meetings(), Unit.parent_id.is_not(None)))
    return [
        _naming_step(),
        _step("党支部登记了党员", Unit, is_branch, is_done=has_member, action="导入党员", url=_import_url("members")),
        lower_step("单位登记了书记", is_done=has_secretary, action="导入职务", url=_import_url("posts")),
        lower_step("单位登记了本届和换届日期", is_done=has_term, action="导入换届时间", url=units_url),
        unit_step("单位填了启用日期", is_done=is_enabled, action="填写启用日期", url=enable_url),
        *(step for step in (_committees_step(is_branch, on), _grouping_step()) if step.total),
        _clerks_step(is_branch, on),
        _activation_step(),
    ]


def has_members() -> bool:
    """Return whether the installation is in use. From then on the town's name is changed like that of any unit."""
    return is_true(exists(Member.id))


def _is_named() -> bool:
    """Return whether the town's name is more than a proposal."""
    return has_members() or count_where(Unit, Unit.parent_id.is_(None), Unit.version > 1) > 0


def _naming_step() -> FirstWeekStep:
    url = url_for("first_week.town_name" if may("import_units") else "first_week.first_week")
    return FirstWeekStep("确定镇（街道）名称", done=int(_is_named()), total=1, action="填写名称", url=url)


def _committees_step(is_branch: ColumnElement[bool], on: date) -> FirstWeekStep:
    """Count only the branches that have enough full members for a 支委会."""
    registrations = committee_registrations(on)
    step = _step(
        "应设支委会的支部登记了支委",
        Unit,
        and_(is_branch, Unit.id.in_(registrations)),
        is_done=Unit.id.in_([unit_id for unit_id, is_registered in registrations.items() if is_registered]),
        action="导入职务",
        url=_import_url("posts"),
    )
    return replace(step, hint="没有登记支委的，支委会不计入应开。任职日期请按实际的填，从那以后的第一个整月起计。")


def _grouping_step() -> FirstWeekStep:
    """Count only members of branches that have groups, since a branch need not have any (支部工作条例第十三条)."""
    branches_with_groups = select(Unit.parent_id).where(Unit.kind == UnitKind.PARTY_GROUP, _is_active())
    return _step(
        "设了党小组的支部，党员都编了组",
        Member,
        and_(Member.standing.in_(PRESENT), Member.branch_id.in_(branches_with_groups)),
        is_done=Member.group_id.is_not(None),
        action="查看党员名单",
        url=url_for("member.index") if may("list_members") else "",
    )


def _clerks_step(is_branch: ColumnElement[bool], on: date) -> FirstWeekStep:
    """Count the branches for which somebody has the role 支部文书 or 书记, there or at a unit above."""
    granted = select(Grant.unit_id).where(Grant.role.in_((Role.RECORDER, Role.SECRETARY)), is_open_grant(on))
    served = granted.cte(recursive=True)
    served = served.union(select(Unit.id).join(served, Unit.parent_id == served.c.unit_id))
    has_clerk = Unit.id.in_(select(served.c.unit_id))
    url = url_for("imports.upload", kind="accounts") if may("import_accounts") else ""
    step = _step("党支部的文书或书记有账号", Unit, is_branch, is_done=has_clerk, action="导入账号", url=url)
    if not url and may("open_account"):
        step = replace(step, action="开通账号", url=url_for("account.new"))
    who = "党建办主任开通账号，同时授予角色" if is_left_to_office() else "系统管理员开通账号，安全管理员授予“支部文书”"
    return replace(step, hint=f"{who}。在这以前，党建办可以替支部记录。")


def _activation_step() -> FirstWeekStep:
    active_count = count_where(Account, STATES["active"].condition)
    return FirstWeekStep(
        "账号已激活",
        done=active_count,
        total=active_count + count_where(Account, STATES["waiting"].condition),
        action="打印激活条",
        url=url_for("first_week.first_week", _anchor="slips"),
    )


def waiting_accounts_by_unit() -> Sequence[Any]:
    """Return each unit with its number of accounts that wait for activation."""
    counts = select(Unit, func.count(Account.id)).join(Account, Account.unit_id == Unit.id)
    waiting = counts.where(STATES["waiting"].condition)
    return db.session.execute(waiting.group_by(Unit.id).order_by(tree_order(Unit.path))).all()


def units_with_slips_to_print(person: Person) -> set[int | None]:
    """Return the ids of the units with accounts that wait for activation, and that this person sees."""
    waiting = visible_accounts(person).where(STATES["waiting"].condition)
    return set(db.session.scalars(waiting.with_only_columns(Account.unit_id).order_by(None)))


def waiting_administrators(on: date) -> list[tuple[Grant, str]]:
    """Return the grants of administrators who have not activated their account, each with the work that needs them."""
    grants = sorted(undelegated_grants(ADMINISTRATORS), key=lambda grant: grant.id)
    waiting = [grant for grant in grants if grant.is_effective(on) and use_of(grant) is RoleUse.NOT_ACTIVATED]
    return [(grant, _ADMINISTRATORS_WORK[grant.role]) for grant in waiting]


def units_to_enable() -> Sequence[Unit]:
    """Return the units that lack their 启用日期, the day from which their meetings are due."""
    return db.session.scalars(
        select(Unit).where(_holds_meetings(), Unit.enabled_on.is_(None)).order_by(tree_order(Unit.path))
    ).all()


def proposed_first_day() -> date:
    """Propose a 启用日期: today, or the first day of the earliest year with imported meetings, so that they count."""
    is_imported = Meeting.source.in_((Source.PLATFORM, Source.WORKBOOK))
    first_day = db.session.scalar(select(func.min(Meeting.day)).where(is_imported))
    return date(first_day.year, 1, 1) if first_day else today()


@steps_before("units", "members", "places")
def name_before_units(batch: Batch) -> Iterator[NextStep]:
    """Ask for the town's name above a list that seems to be of another town than the proposed one."""
    if _is_named():
        return
    names = db.session.scalars(staged_rows(batch).with_only_columns(StagedRow.title)).all()
    if batch.kind != "units":
        names = [*batch.answers_about("titles").values(), *(unit.name for unit in batch.new_units)]
    titles = " ".join(names)
    present_name = town_names().name
    if present_name not in titles:
        match = TOWN_IN_NAME.search(titles)
        ending = TownNames(match[0] if match else present_name).committee.removeprefix("中共")
        full_name = next((name for name in names if name.endswith(ending)), None)
        yield NextStep(
            f"本地是{match[0]}吗？" if match else f"本地是{present_name}吗？",
            url_for("first_week.town_name", name=match and match[0], full_name=full_name, batch=batch.id),
            action="填写名称",
            detail=f"系统里还是{present_name}。填好名称，就回到这张表。",
        )


@steps_after("members", "places")
def first_use(batch: Batch) -> Iterator[NextStep]:
    """Offer to begin the main job for which this list was needed."""
    job = records_job() if batch.kind == "members" else appraisal_job()
    if job.url and job.url != url_for("imports.upload", kind=batch.kind):
        yield NextStep(job.action, job.url, action="办理", detail=f"{job.title}：{job.lack}")


@steps_after("units", "members", "posts")
def next_of_first_week(batch: Batch) -> Iterator[NextStep]:
    """Offer the next step of 建档 after an import, unless it is another import of the same kind."""
    if not may("read_first_week"):
        return
    import_url = url_for("imports.upload", kind=batch.kind)
    open_steps = [step for step in setup_steps(today()) if not step.is_done and step.url not in ("", import_url)]
    if open_steps:
        step = open_steps[0]
        yield NextStep(title=step.action, url=step.url, action="办理", detail=step.progress_text)


def _import_url(kind: str) -> str:
    """Return the URL of this import, or the list of imports for people who may not use it."""
    return url_for("imports.upload", kind=kind) if may(f"import_{kind}") else url_for("imports.index")


def _step(
    title: str, model: type[Unit | Member], condition: Any, *, is_done: Any, action: str, url: str
) -> FirstWeekStep:
    """Return a step that counts the units or members that meet `condition`, and lists the first unfinished ones."""
    total = count_where(model, condition)
    open_count = count_where(model, condition, ~is_done)
    order = tree_order(Unit.path) if model is Unit else Member.id
    first_open = select(model.id, model.name).where(condition, ~is_done).order_by(order).limit(MOST_NAMED)
    may_name = model is Unit or may("import_members")  # only the office reads the members of the whole town
    missing = db.session.execute(first_open).all() if open_count and may_name else []
    links = (
        (name, url_for("network.show", unit_id=key) if model is Unit else url_for("member.show", member_id=key))
        for key, name in missing
    )
    return FirstWeekStep(
        title,
        done=total - open_count,
        total=total,
        action=action,
        url=url,
        missing=tuple(links),
        hint="" if url else "请党建办办理。",
    )
