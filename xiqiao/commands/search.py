"""The commands of the group `search`."""

import click
from flask.cli import AppGroup

from xiqiao.commands.exits import fail
from xiqiao.config import instance_folder
from xiqiao.core.locking.transactions import reading
from xiqiao.matters.search_index import index_all_matters, matter_differences
from xiqiao.meetings.search.repair import index_all_meetings, meeting_differences
from xiqiao.operations.command_lines import command_line

search_group = AppGroup("search", help="会议记录和办事的检索：rebuild、verify。")


@search_group.command("rebuild", help="按现有记录重建检索，可以在服务运行时执行。")
def search_rebuild() -> None:
    click.echo(f"检索已重建：会议 {index_all_meetings()} 次，办事 {index_all_matters()} 件。")


@search_group.command("verify", help="核对检索与记录，逐条指出不一致。有不一致时退出码为 1。")
def search_verify() -> None:
    with reading():
        errors = [*meeting_differences(), *matter_differences()]
    for sentence in errors:
        click.echo(sentence)
    if errors:
        fail(f"检索有 {len(errors)} 处与记录不一致。请执行：{command_line('search rebuild', instance_folder())}")
    click.echo("检索与记录一致。")
