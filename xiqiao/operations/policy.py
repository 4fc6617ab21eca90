"""Authority over 系统状态."""

from xiqiao.core.authority import by_roles

by_roles(
    "read_system",
    "查看系统状态（备份、体检、后台任务）：系统管理员、审计管理员。",
    roles=("system_admin", "audit_admin"),
    refusal="系统状态由系统管理员查看。",
)
by_roles(  # also for failed jobs, as its description says
    "settle_messages",
    "处理没有发出的通知和失败的后台任务：系统管理员。",
    roles=["system_admin"],
    refusal="没有发出的通知和失败的后台任务由系统管理员处理。",
)
