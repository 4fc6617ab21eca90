"""The worker as a process that is told to stop. One that is killed: tests/imports/batches/test_killed.py."""

from types import SimpleNamespace

import pytest

from tests.jobs.helpers import never_ends, worker_lock
from tests.support.forked import forked, until
from tests.support.machine import PATIENCE
from xiqiao.commands.worker import run_worker
from xiqiao.launch import processes


def exit_code_after_sigterm(process, is_ready):
    try:
        until(is_ready)
        process.terminate()
        process.join(PATIENCE)
    finally:
        process.kill()
    return process.exitcode


@pytest.mark.both_engines
def test_the_worker_stops_at_sigterm_and_gives_up_its_lock(app, context, tmp_path):
    output_file = tmp_path / "said"
    process = forked(lambda: run_worker(app), output_file)
    assert exit_code_after_sigterm(process, worker_lock) == 0
    assert (output_file.read_text("utf-8"), worker_lock()) == ("", None)


def test_worker_stops_at_sigterm_while_still_waiting_for_start_up(context, tmp_path):
    sign = tmp_path / "waiting"
    process = forked(lambda: processes.work_in_process(SimpleNamespace(recv=lambda: never_ends(sign))))
    assert exit_code_after_sigterm(process, sign.exists) == 0
