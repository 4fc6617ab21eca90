"""The commands `doctor`, `check-vendor` and `check-feed`."""

import sys
import tomllib
from pathlib import Path

import click
from flask.cli import with_appcontext

from xiqiao.calendar.feeds.check import check_feed
from xiqiao.commands.exits import fail
from xiqiao.config import ROOT
from xiqiao.core.locking.transactions import reading
from xiqiao.files.store import digest_of
from xiqiao.operations.doctor import examine

LEVEL_LABELS = {"good": "正常", "warn": "注意", "bad": "问题"}


@click.command(help="体检：数据库、审计链、附件、磁盘、时钟、设置。有问题时退出码为 1。")
@with_appcontext
def doctor() -> None:
    with reading():
        findings = examine()
    for finding in findings:
        click.echo(f"[{LEVEL_LABELS[finding.level]}] {finding.subject}：{finding.sentence}")
    sys.exit(1 if any(finding.level == "bad" for finding in findings) else 0)


@click.command("check-vendor", help="核对前端文件与 vendor.lock 的校验值。")
def check_vendor() -> None:
    entries = tomllib.loads((ROOT / "vendor.lock").read_text("utf-8"))["file"]
    wrong_files = []
    for entry in entries:
        path = ROOT / entry["target"]
        if not path.exists() or digest_of(path.read_bytes()) != entry["sha256"]:
            wrong_files.append(entry["target"])
    if wrong_files:
        fail(f"与 vendor.lock 不符：{'、'.join(wrong_files)}。请重新安装。")
    click.echo(f"前端文件 {len(entries)} 个，全部相符。")


@click.command("check-feed", help="检查一份订阅日历（.ics）是否合乎标准，逐条指出行号。有毛病时退出码为 1。")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
def check_feed_file(file: Path) -> None:
    errors = list(check_feed(file.read_bytes()))
    for line, sentence in errors:
        click.echo(f"第 {line} 行：{sentence}" if line else sentence)
    if errors:
        fail(f"{file.name}：{len(errors)} 处毛病。")
    click.echo(f"{file.name}：没有毛病。")
