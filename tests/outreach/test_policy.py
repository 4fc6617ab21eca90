"""Who writes and reads what people told a team: the team, the village's own people and the office. Each cell by hand."""

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from tests.outreach.telling import arranged, heard
from tests.support import policy
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.calendar.models import Event
from xiqiao.calendar.queries import visible_events
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import verdict
from xiqiao.core.db import db
from xiqiao.demo.township import CAST
from xiqiao.members.models import Visit
from xiqiao.outreach.queries import visible_notes

#: chen is on the team of 樵东村.
TABLE = """
                             chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
keep_outreach@village        o    o   o    .  .   .   .     .  o     o   .   .    .  .    .
keep_outreach@other          .    o   o    .  .   .   .     .  .     .   o   .    .  .    .
read_themed_outreach         o    o   o    .  .   .   .     .  o     o   o   o    .  .    .
"""


def test_outreach_permissions_match_the_expected_table(context, person):
    arranged()
    arguments = {"village": lambda: (unit("樵东村"),), "other": lambda: (unit("樵西村"),)}
    policy.check(TABLE, arguments, person)


def test_outreach_notes_are_listed_only_for_users_with_the_keep_outreach_permission(context, person):
    arranged()
    for village in ("樵东村", "樵西村"):
        heard(village, by="zhou")
    visits = db.session.scalars(select(Visit).where(Visit.unit_id.is_not(None)).options(joinedload(Visit.unit))).all()
    for character in CAST:
        somebody = person(character.login)
        allowed = {visit.id for visit in visits if verdict("keep_outreach", somebody, visit.unit)}
        assert {visit.id for visit in db.session.scalars(visible_notes(somebody))} == allowed, character.login


def test_outreach_days_are_shown_to_the_team_but_hidden_from_members(context, person):
    is_of_team = Event.series_id == arranged().id
    for login in ("chen", "wen"):
        assert bool(db.session.scalar(select(Event.id).where(is_of_team, viewer_of(person(login)).is_own()))) is (
            login == "chen"
        )
    assert not db.session.scalar(visible_events(viewer_of(person("mai"))).where(is_of_team))


def test_former_team_loses_access_to_the_village(context, person):
    series = arranged()
    series.since, series.until = ago(30), ago(1)
    assert not verdict("keep_outreach", person("chen"), unit("樵东村"))
