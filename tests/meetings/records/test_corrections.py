"""Unit, kinds and day decide who reads criticism, so only its readers change them."""

from dataclasses import replace

from tests.meetings.helpers import at, committed, kinds_of, loaded, outlined
from tests.meetings.votes.helpers import field_refusal
from tests.support.actions import reopen
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.external.actions import correct_external_record, new_external_record
from xiqiao.meetings.models import MINUTES, Source
from xiqiao.meetings.records.corrections import change_facts, move_to_unit
from xiqiao.meetings.records.creation import stored_outline


def correct(meeting, by, **facts):
    outline = replace(stored_outline(meeting), **facts)
    change_facts(meeting, outline, version=meeting.sitting.version, by=by, at=now())


def test_user_without_access_to_criticism_cannot_change_unit_kind_or_day(start, person):
    life_meeting = start("东二", kinds=("life_meeting",))
    closed = start("东二", kinds=("party_day",), headings=[MINUTES])
    closed.sitting.items[0].is_criticism = True
    for meeting in (committed(closed), loaded(life_meeting.id)):
        assert "含批评内容" in field_refusal(move_to_unit, meeting, unit("樵东村"), by=person("wen"), at=now())
        for facts in ({"kinds": kinds_of("members_meeting")}, {"starts_at": at(ago(9))}):
            assert "含批评内容" in field_refusal(correct, meeting, person("liang"), **facts)
        correct(meeting, person("liang"), place="祠堂")
        correct(meeting, person("zhou"), kinds=kinds_of("members_meeting"))
        assert (meeting.sitting.place, meeting.sitting.kinds) == ("祠堂", kinds_of("members_meeting"))


def test_user_without_access_to_criticism_cannot_change_an_external_records_kind(person):
    outline = outlined("东二", kinds=("life_meeting",), expected=5, present=5, kept_at="档案柜")
    db.session.add(meeting := new_external_record(outline, Source.BRIEF, by=person("zhou"), at=now()))
    db.session.flush()
    reopen(meeting := loaded(meeting.id), "类别写错")
    other_kind = replace(outline, kinds=kinds_of("members_meeting"))
    arguments = {"is_another": False, "version": meeting.version, "by": person("liang"), "at": now()}
    assert "含批评内容" in field_refusal(correct_external_record, meeting, other_kind, **arguments)
