"""Work that was begun in release 1.13.0 (3459b63f9, schema 0124) is finished after the upgrade.

It was left on 27 December 2026. Records 1 (final) and 2 (a draft) of 东一 each have a scanned PDF of two pages.
Record 3 is a final election that is not in the register. Round 1 is in its 公示, with an upheld objection that the
release took as settled by a change of the star. 冯月好's handover waits for its confirmation, and a move of four party
days is half done. 党课 was changed to a yearly rhythm from 10 March, which left the rest of 2026 without that duty.
"""

from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.appraisal.results.helpers import conclude
from tests.appraisal.rounds.helpers import loaded
from tests.calendar.helpers import run_jobs
from tests.meetings.editor.clerk import Clerk
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.results.models import Decision, Publication, ResultSet, SignOff
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.calendar.bulk.models import ActEvent
from xiqiao.calendar.models import Event
from xiqiao.core.db import db
from xiqiao.core.display.formatting import moment
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.duties.rules import of_period, rules_within
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.queries import load_meeting
from xiqiao.meetings.records.snapshot import is_unchanged

#: The result of `papers_and_readers` in the release.
RELEASED = Path(__file__).with_name("3459b63f9-record.txt")
FREQUENCIES = "/rules/meetings.frequencies"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("3459b63f9", engine)) as app:
        yield app


def papers_and_readers(visitor):
    """Yield the words of the final records, and who may open each scan."""
    clients = {login: visitor(login).client for login in ("lin", "feng", "wen", "liang", "hebo", "ji", "chen", "gu")}
    for key in (1, 3):
        yield words_of(clients["lin"].get(f"/meetings/{key}/versions/1/record.docx", buffered=True).data)
    for path in (f"/meetings/{key}/files/{key}" for key in (1, 2)):
        readers = [login for login, client in clients.items() if client.get(path, buffered=True).status_code == 200]
        yield f"{path}: {' '.join(readers)}"


def test_final_scan_stays_whole_and_a_draft_scan_is_split_for_the_same_readers(visitor, in_db):
    assert in_db(lambda: all(is_unchanged(one(MeetingVersion, meeting_id=key)) for key in (1, 3)))
    assert " ".join(papers_and_readers(visitor)).split() == RELEASED.read_text("utf-8").split()
    assert "分成单页" not in visitor("feng").open("/meetings/1")
    Clerk(visitor("feng"), "/meetings/2/minutes").press("分成单页")
    pages = in_db(lambda: {page.id: page.file.name for page in load_meeting(2).book_pages})
    assert list(pages.values()) == ["记录本 第1页.jpg", "记录本 第2页.jpg"]
    visitor("ji").open(f"/meetings/2/files/{min(pages)}", status=403)


def test_unregistered_election_is_on_the_dashboard_until_its_term_is_registered(visitor):
    feng = visitor("feng")
    assert "表决结果待登记" in feng.open("/")
    Clerk(feng, "/meetings/3").press("罗耀祥、郭美玲、冯月好当选").press("登记", basis="樵东党〔2026〕9号")
    assert "表决结果待登记" not in feng.open("/")


def stars_ledgers_and_signatures():
    return [db.session.execute(select(model.__table__)).all() for model in (Decision, ResultSet, SignOff, Publication)]


def test_objection_that_was_settled_by_inference_asks_once_and_changes_no_star(lin, in_db):
    stored = in_db(stars_ledgers_and_signatures)
    assert "异议成立，待更正" in lin.open("/")
    assert "提异议时：97.50 分，五星。现在：97.50 分，四星。" in lin.open("/stations/1/star")
    lin.fill_in("/stations/1/star", "/rounds/1/objections/1/answer")
    assert "异议成立，待更正" not in lin.open("/")
    with in_db:
        assert stars_ledgers_and_signatures() == stored
        conclude(loaded(1))
        assert loaded(1).stage is Stage.DECIDED


def contacts():
    return {event.id: (event.contact, event.contact_phone) for event in db.session.scalars(select(Event)).unique()}


def test_waiting_handover_changes_only_the_contacts_that_it_showed(visitor, in_db):
    before = in_db(contacts)
    visitor("aan").fill_in("/handovers/1", "/handovers/1/confirmation")
    changed = {key: contact for key, contact in in_db(contacts).items() if contact != before[key]}
    assert changed == dict.fromkeys((1, 176), ("麦小苗", "13800001015"))


def starts_of_moved_events():
    events = select(Event.starts_at).where(Event.id.in_(select(ActEvent.event_id))).order_by(Event.id)
    return [moment(start) for start in db.session.scalars(events)]


def test_queued_move_is_finished_and_can_be_undone(visitor, in_db):
    old, new = "2027年2月14日 14:30", "2027年2月15日 14:30"
    assert in_db(starts_of_moved_events) == [new, new, old, old]
    in_db(run_jobs)
    assert in_db(starts_of_moved_events) == [new] * 4
    visitor("zhou").post("/calendar/acts/1/taking-back", status=303)
    in_db(run_jobs)
    assert in_db(starts_of_moved_events) == [old] * 4


def lecture_periods():
    rules = rules_within(Period(date(2026, 1, 1), 12))
    duties = ((period, rule) for period in rules for rule in of_period(rules[period], period))
    return [period.label_in_year for period, rule in duties if rule.kind_key == "party_lecture"]


@pytest.mark.parametrize(
    ("query", "values", "periods"),
    [
        pytest.param("?line=1", {}, ["第1季度", "第2季度", "第3季度", "第4季度"], id="undone"),
        pytest.param("", {"valid_from": "2026-1-1"}, ["全年"], id="closed as the upgrade notes say"),
    ],
)
def test_gap_of_a_backdated_rule_stays_until_the_office_changes_the_rule(lin, in_db, query, values, periods):
    assert in_db(lecture_periods) == ["第1季度"]
    editor = lin.open(f"{FREQUENCIES}/change{query}")
    preview = lin.submit(editor, f"{FREQUENCIES}/preview", source="镇通知", reason="补上空档", **values, status=200)
    lin.submit(preview, f"{FREQUENCIES}/change", status=303)
    assert in_db(lecture_periods) == periods
