"""The command `work`, and the worker that it runs."""

import sys
import threading

import click
from flask import current_app
from flask.cli import with_appcontext

from xiqiao.calendar.events.digest import ensure_digest
from xiqiao.config import instance_folder
from xiqiao.core.app import Intranet
from xiqiao.jobs import worker
from xiqiao.operations.command_lines import refuse_to_serve_as_root
from xiqiao.operations.nightly import ensure_nightly
from xiqiao.operations.schema import why_not_started
from xiqiao.server.serving import on_stop_signal


@click.command(help="后台任务：夜间备份、检查、待发通知。由 run 一并启动。")
@with_appcontext
def work() -> None:
    refuse_to_serve_as_root(instance_folder(), "work")
    run_worker(current_app._get_current_object())  # type: ignore[attr-defined]  # LocalProxy


def run_worker(app: Intranet, stop: threading.Event | None = None) -> None:
    """Run the worker until `stop` is set, or by default until a signal arrives."""
    with app.app_context():
        if why_not := why_not_started():
            sys.exit(why_not)
        if stop is None:
            stop = threading.Event()
            on_stop_signal(stop.set)
        ensure_nightly()
        ensure_digest()
        worker.work(app, stop)
