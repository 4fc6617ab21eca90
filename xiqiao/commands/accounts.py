"""The command `admin-slip`."""

import click
from flask.cli import with_appcontext

from xiqiao.commands.exits import fail
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import ESSENTIAL, Role
from xiqiao.operations.administrators import rescue_slip


@click.command("admin-slip", help="管理员无法登录时，在服务器上制发激活条（留痕）。")
@click.argument("login")
@click.option("--reason", required=True, help="原因，记入审计日志")
@click.option(
    "--role",
    type=click.Choice([role.value for role in Role if role in ESSENTIAL]),
    help="同时授予这个角色：没有人担任时用。没有这个账号的，新开一个",
)
@click.option(
    "--reset-factor",
    "--void-password",
    is_flag=True,
    help="马上作废密码、动态口令、登录和日历订阅：手机丢了，或者密码被别人知道时用",
)
@with_appcontext
def admin_slip(login: str, reason: str, role: str | None, reset_factor: bool = False) -> None:
    try:
        click.echo(rescue_slip(login, reason, at=now(), role=Role(role) if role else None, resets_factor=reset_factor))
    except RuleBroken as error:
        fail(error.sentence)
