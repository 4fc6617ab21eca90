"""Items of the system administrator's desk: faults of the night, and too few backups."""

from collections.abc import Iterator

from flask import url_for

from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.desk import TodoItem, TodoSource, administration_todo
from xiqiao.operations.backups.actions import list_backups
from xiqiao.operations.backups.room import shortage_text
from xiqiao.operations.job_status import night_faults


def _system_items(_person: Person) -> Iterator[TodoItem]:
    details = {
        "夜间检查发现问题": "、".join(dict.fromkeys(fault.subject for fault in night_faults())),
        "备份留得不够": shortage_text(list_backups()),
    }
    for title, detail in details.items():
        if detail:
            yield administration_todo(title, detail=detail, action="查看", url=url_for("system.show"), due=today())


TODO_SOURCES = (TodoSource(_system_items, roles=("system_admin",)),)
