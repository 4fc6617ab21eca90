"""Dashboard items about the server, for the system administrator, the auditor and the office."""

from collections.abc import Iterator

from flask import url_for
from sqlalchemy import select

from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoItem, TodoSource, administration_todo
from xiqiao.core.db import db
from xiqiao.core.display.formatting import shortened
from xiqiao.core.roles import OFFICE
from xiqiao.operations.backups.actions import list_backups
from xiqiao.operations.backups.room import shortage_text
from xiqiao.operations.job_status import LOST_ATTACHMENTS, RESTORED, NightProblem, dead_letters, night_problems

#: The office's words for the subjects of errors. Others stay unnamed, since they may reveal that tampering was found.
_OFFICE_LABELS = {
    "夜间备份": "备份失败",
    "恢复演练": "备份失败",
    "备份": "备份失败",
    "备份磁盘": "备份磁盘不能用或空间不足",
    "磁盘": "磁盘空间不足",
    "附件备份": "磁盘空间不足",
    "附件": "附件损坏或丢失",
    LOST_ATTACHMENTS: "附件损坏或丢失",
    "证书": "证书将到期、已到期或读不出",
}
#: Subjects of the problems which show that somebody has changed the database by hand.
_TAMPERING = ("日志保护", "审计链", "会议定稿", "定稿件")
_LONGEST_RECORDS_TEXT = 80
_ERRORS = select(NightProblem).where(NightProblem.subject != RESTORED)
_RESTORE = select(NightProblem.sentence).where(NightProblem.subject == RESTORED)


def _system_items(_person: Person) -> Iterator[TodoItem]:
    details = {
        "夜间检查发现问题": "、".join(dict.fromkeys(error.subject for error in night_problems())),
        "备份留得不够": shortage_text(list_backups()),
    }
    for title, detail in details.items():
        if detail:
            yield administration_todo(title, detail=detail, action="查看", url=url_for("system.show"), due=today())
    if count := len(dead_letters()):
        yield administration_todo(
            "有通知没有发出或不知是否送达",
            detail=f"{count} 条。点“再发一次”或“不用再发”，这一行就消失",
            action="处理",
            url=url_for("system.show", _anchor="messages"),
            due=today(),
        )


def _auditor_items(_person: Person) -> Iterator[TodoItem]:
    """Tell the auditor of tampering herself, since the system administrator is among those whom she checks."""
    for error in night_problems():
        if error.subject in _TAMPERING:
            title = f"夜间检查发现问题：{error.subject}"
            yield administration_todo(
                title, detail=error.sentence, action="查看", url=url_for("system.show"), is_first=True
            )


def _office_items(_person: Person) -> Iterator[TodoItem]:
    """Yield one item for all problems that the night found, since a town's administrators may never sign in."""
    errors = {error.subject: error.sentence for error in db.session.scalars(_ERRORS)}
    labels = "、".join(dict.fromkeys(label for subject, label in _OFFICE_LABELS.items() if subject in errors))
    steps = []
    if records := errors.pop(LOST_ATTACHMENTS, ""):
        steps.append(f"请重新上传或去掉丢失的附件：{shortened(records, _LONGEST_RECORDS_TEXT)}")
    if errors:
        steps.append("请找系统管理员或管服务器的人")
    yield administration_todo(
        title=f"夜间检查发现问题：{labels}" if labels else "夜间检查发现问题",
        detail="。".join([*steps, "下一次夜间检查通过，这一行就消失"]),
        action="怎么办",
        url=url_for("manual.show", name="setup", _anchor="夜间检查发现问题"),
        is_first=bool(errors),  # a loss may be for good, and must not lead the dashboard for ever
    )


def _restore_items(_person: Person) -> Iterator[TodoItem]:
    """Yield an item for a recent restore, after which work must be done again."""
    title = "数据退回到了较早的备份"
    url = url_for("manual.show", name="setup", _anchor=title)
    for sentence in db.session.scalars(_RESTORE).all():
        yield administration_todo(title, detail=sentence, action="怎么办", url=url, is_first=True)


TODO_SOURCES = (
    TodoSource(_restore_items, roles=("system_admin", *OFFICE), query=lambda _person, _on: _RESTORE),
    TodoSource(_system_items, roles=("system_admin",)),
    TodoSource(_auditor_items, roles=("audit_admin",)),
    TodoSource(_office_items, roles=OFFICE, query=lambda _person, _on: _ERRORS),
)
