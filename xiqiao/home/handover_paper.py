"""交接清单: a list of the work that was handed on, to be signed by both people and a witness."""

from collections.abc import Iterator

from sqlalchemy import ColumnElement, select

from xiqiao.accounts.models import Account
from xiqiao.core.authority import person_here
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.names import is_among
from xiqiao.core.paper import Block, Facts, Gap, Note, Paper, Signatures, Table
from xiqiao.core.text import day
from xiqiao.home.handover_models import Handover
from xiqiao.home.handover_parts import HandoverWay, open_tasks_of, part_key
from xiqiao.home.handovers import parts_handed_over
from xiqiao.meetings.models import Task, TaskOwner
from xiqiao.meetings.policy import is_from_criticism
from xiqiao.meetings.queries import TASK_ORIGIN
from xiqiao.meetings.tasks import names_in, visible_tasks


def tasks_handed_on(handover: Handover) -> Iterator[tuple[str, str]]:
    """Yield text and deadline of the tasks that go to the successor, as far as this person may read them."""
    is_handed_on: ColumnElement[bool]
    if handover.done_at is None:
        tasks = open_tasks_of(handover.leaver)
        is_handed_on = Task.id.in_(task.id for task in tasks if handover.way_of(part_key(task)) is HandoverWay.ON)
    else:
        successor_id = handover.successor.member_id if handover.successor else None
        is_handed_on = Task.owners.any(TaskOwner.member_id == successor_id)
    since = handover.since.isoformat()
    visible = visible_tasks(person_here()).where(is_handed_on).options(*TASK_ORIGIN)
    for task in db.session.scalars(visible).unique():
        former_owners = {
            name for until, names in task.owners_before or () if until >= since for name in names_in(names)
        }
        if handover.done_at is None or is_among(handover.name, "、".join(former_owners)):
            text = "批评意见的整改，内容见任务页" if is_from_criticism(task) else task.text
            yield text, day(task.due_on) if task.due_on else "—"


def handover_paper(handover: Handover) -> Paper:
    successor = handover.successor.name if handover.successor else "没有，只终止"
    facts = [
        ("单位", handover.unit.name),
        ("移交人", handover.name),
        ("接手人", successor),
        ("从哪天起", day(handover.since)),
        ("依据", handover.basis),
    ]
    if handover.confirmed_at and handover.gives_authority:
        confirmer = db.session.scalar(select(Account.name).where(Account.id == handover.confirmed_by_id))
        facts.append(("授权确认", f"{confirmer}，{day(local(handover.confirmed_at).date())}"))
    rows = [(str(number), *line) for number, line in enumerate(parts_handed_over(handover), 1)]
    blocks: list[Block] = [Facts(facts), Gap(), Table(("序号", "事项", "办法"), rows, widths=(16, 104, 44), left=(1,))]
    if tasks := [(str(number), *line) for number, line in enumerate(tasks_handed_on(handover), 1)]:
        blocks += [Gap(), Table(("序号", "会议任务", "期限"), tasks, widths=(16, 104, 44), left=(1,))]
    blocks += [
        Note("纸质材料、印章、钥匙、账册等另列，附在后面。"),
        Signatures(
            [*(() if handover.leaver.is_gone else ("移交人",)), *(("接手人",) if handover.successor else ()), "监交人"]
        ),
    ]
    mark = "" if handover.done_at else "还没有生效"
    return Paper("工作交接清单", blocks, "已撤回" if handover.withdrawn_at else mark)
