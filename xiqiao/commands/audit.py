"""The commands of the group `audit`."""

from pathlib import Path

import click
from flask.cli import AppGroup

from xiqiao.audit.queries import exported_lines, first_error, head
from xiqiao.audit.record import audit_log
from xiqiao.commands.exits import fail
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading

audit_group = AppGroup("audit", help="审计日志：verify、export、head。")


@audit_group.command("verify", help="核对整条审计链，指出第一处断裂。")
def audit_verify() -> None:
    with reading():
        error = first_error()
        newest = head()
    if error:
        fail(f"审计链断裂：{error}")
    click.echo(f"审计链完整：共 {newest.seq} 条，链头 {newest.seq}:{newest.hash}")


@audit_group.command("head", help="显示链头，供抄录留存。")
def audit_head() -> None:
    with reading():
        newest = head()
    click.echo(f"{newest.seq}:{newest.hash}")


@audit_group.command("export", help="导出为 JSON Lines，用 tools/verify_ledger.py 独立核验。")
@click.argument("target", type=click.Path(dir_okay=False, path_type=Path))
def audit_export(target: Path) -> None:
    try:
        file = target.open("w", encoding="utf-8", newline="\n")
    except OSError as error:
        fail(f"不能写入 {target}：{error.strerror}。请换一个文件夹。")
    with reading(), file:
        count = 0
        for line in exported_lines():
            file.write(line)
            count += 1
        newest = head()
        db.session.rollback()  # ends the read-only transaction, since the entry below needs one that may write
    audit_log("access.log_exported", by=None, count=count)
    db.session.commit()
    click.echo(f"已导出 {count} 条到 {target}，链头 {newest.seq}:{newest.hash}")
