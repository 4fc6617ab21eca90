"""The list of commands that the application carries."""

from flask import Flask

from xiqiao.commands.accounts import admin_slip
from xiqiao.commands.audit import audit_group
from xiqiao.commands.backups import backup_group
from xiqiao.commands.checks import check_feed_file, check_vendor, doctor
from xiqiao.commands.database import move, upgrade
from xiqiao.commands.search import search_group
from xiqiao.commands.worker import work

#: Commands that `flask` offers too. `run`, `prepare` and `install` are not among them: they make the instance first.
COMMANDS = (
    work,
    upgrade,
    move,
    doctor,
    admin_slip,
    check_vendor,
    check_feed_file,
    backup_group,
    audit_group,
    search_group,
)


def init_commands(app: Flask) -> None:
    for command in COMMANDS:
        app.cli.add_command(command)
