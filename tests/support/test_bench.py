"""What `make bench` measures with."""

import pytest
from sqlalchemy import select
from sqlalchemy.orm import selectinload

from bench import data, engines, morning, records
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
