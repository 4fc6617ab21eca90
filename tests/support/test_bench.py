"""The measuring tools of `make bench`."""

from types import SimpleNamespace

import pytest
from sqlalchemy import select, text
from sqlalchemy.orm import selectinload

from bench import buffers, data, engines, memory, morning, records
from bench.client import Response
from xiqiao.config import load_settings
from xiqiao.core.db import db
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.search.repair import meeting_differences


def test_installation_left_by_a_benchmark_can_be_opened_again(monkeypatch, tmp_path):
    monkeypatch.setattr(data, "migrate", lambda: None)
    monkeypatch.setattr(data, "install", lambda *_, **__: None)
    monkeypatch.setattr(data.tempfile, "mkdtemp", lambda prefix: str(tmp_path / prefix))
    made = data.installation(0)
    (made.instance / "xiqiao.sqlite3").touch()
    assert load_settings({"XIQIAO_INSTANCE": str(made.instance)}) == made


def test_mistyped_database_engine_name_is_refused(monkeypatch):
    monkeypatch.setenv("ENGINE", "postgres")
    with pytest.raises(SystemExit, match="sqlite, postgresql"):
        engines.chosen_engine()


@pytest.mark.both_engines
def test_benchmark_fails_if_a_page_returns_an_error(app, settings):
    with pytest.raises(RuntimeError, match="/c/unknown: 404"):
        morning.page_milliseconds(settings, [("/sign-in", {}), ("/c/unknown", {})])


def test_meeting_records_generated_for_benchmarks_have_attendance_and_are_indexed(context, monkeypatch):
    monkeypatch.setattr(records, "EACH", 3)
    monkeypatch.setattr(records, "READY", 1)
    records.fill_records()
    people = records.members_by_branch()
    meetings = db.session.scalars(select(Meeting).options(selectinload(Meeting.attendance))).all()
    assert meetings
    for meeting in meetings:
        lines = [(line.member_id, line.name) for line in meeting.attendance]
        assert lines == people.get(meeting.unit_id, [])[: records.LINES]
    assert not list(meeting_differences())


def test_benchmark_crawls_through_the_links_of_a_server(app, monkeypatch):
    page = Response(200, {"content-type": "text/html"}, b'<a href="/me"></a>')
    monkeypatch.setattr(memory, "Browser", lambda *_, **__: SimpleNamespace(get=lambda _path: page))
    assert len(memory.open_every_kind(SimpleNamespace(port=0), app, ["lin"])) == 3


def test_morning_counts_a_page_as_cold_if_it_was_requested_in_the_first_seconds():
    pages = [morning.Page(200, seconds, begun) for seconds, begun in ((1, 0), (2, 9.9), (0.2, 10), (0.1, 50))]
    assert morning.cold_and_warm_text(pages).startswith("first 10 s: slowest 2000 ms; afterwards: 95 % within 200 ms")


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_buffers_of_two_scans_are_twice_the_blocks_of_the_table(context):
    db.session.execute(text("CREATE TABLE numbers AS SELECT generate_series(1, 2000)"))
    blocks = db.session.scalar(text("SELECT pg_relation_size('numbers') / 8192"))
    scan = text("SELECT count(*) FROM numbers")
    assert buffers.buffers_read(db.engine, lambda: [db.session.scalar(scan) for _ in range(2)]) == 2 * blocks > 0
