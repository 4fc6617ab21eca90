"""A record takes over what its event knows."""

from types import SimpleNamespace

from sqlalchemy import delete, select

from tests.calendar.helpers import published
from tests.matters.deciding import consulted
from tests.matters.telling import step_url
from tests.meetings.helpers import loaded
from tests.support.actions import start_record
from tests.support.cast import member, one, unit
from tests.support.days import ago
from xiqiao.calendar.models import Arrival, Audience
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.proposals import subjects
from xiqiao.meetings.records.creation import outline_of
from xiqiao.meetings.records.snapshot import snapshot_of
from xiqiao.resources.models import Lecturer


def editor_of(event, text):
    (meeting,) = start_record(outline_of(event, [unit("东一")]), event=event, asks=True)
    meeting.sitting.minutes.text = text
    return f"/meetings/{meeting.id}/minutes"


def offers(page, row):
    section = page.html.partition(f'id="{row}"')[2].partition("</section>")[0]
    return [part.partition('"')[0] for part in section.split('name="value" value="')[1:]]


def test_booked_lecturer_is_offered_before_members_whom_the_text_names(visitor, in_db):
    with in_db:
        lecturer = db.session.scalars(select(Lecturer).order_by(Lecturer.id)).first()
        name = lecturer.name
        path = editor_of(published(day=ago(1), kinds=("party_lecture",), lecturer=lecturer), "麦小苗谈了体会。")
    assert offers(visitor("feng").open(path), "ask-lecturer")[:2] == [name, "麦小苗"]


def test_invited_people_who_came_are_offered_as_guests_and_do_not_count(visitor, in_db):
    with in_db:
        invited = [member(name) for name in ("何炳坤", "陈立民", "周小敏", "林素芬")]
        event = published(day=ago(1), kinds=("members_meeting",), audience_kind=Audience.INVITED, invitees=invited)
        for person in invited[:3]:
            arrive(event, person, by=None, at=now())
        path = editor_of(event, "商量修路。")
    feng = visitor("feng")
    assert set(offers(feng.open(path), "guests")[0].split()) == {"陈立民", "周小敏"}
    feng.post(path.replace("minutes", "answers"), question="guests", value="陈立民（镇党委）")
    assert offers(feng.open(path), "guests") == ["陈立民（镇党委）\n周小敏"]
    with in_db:
        db.session.execute(delete(Arrival).where(Arrival.member_id == member("周小敏").id))
        assert snapshot_of(loaded(one(Meeting).id))["figures"]["present"] == 1
    assert offers(feng.open(path), "guests") == []


def test_record_begun_from_a_decision_has_the_hour_and_arrivals_of_its_event(visitor, in_db):
    with in_db:
        key = consulted().id
        event = published("樵东村", ago(1), kinds=("members_meeting",), starts="09:00")
        arrive(event, member("何炳坤"), by=None, at=now())
    for on, hour, present in ((ago(1), "09:00", 1), (ago(2), "00:00", 0)):
        visitor("wen").fill_in(f"/matters/{key}", f"{step_url(in_db, key)}/record", on=on)
        with in_db:
            content = snapshot_of(loaded(one(Meeting, day=on).id))
        assert (content["starts_at"][11:16], content["figures"]["present"]) == (hour, present)


def test_party_day_that_is_also_a_members_meeting_is_offered_the_theme_of_the_month(visitor, in_db, monkeypatch):
    monkeypatch.setattr(subjects, "local_facts_of", lambda _: SimpleNamespace(topic="学党章"))
    path = in_db(lambda: editor_of(published(day=ago(1), kinds=("party_day", "members_meeting")), "集中学习。"))
    assert 'value="学党章"' in visitor("feng").open(path)
