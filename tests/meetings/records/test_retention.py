"""保管期限 of a record: the longest that its kinds and votes require, by the rules of its day."""

from datetime import timedelta

from tests.meetings.duties.helpers import final, rule_changed
from tests.meetings.helpers import loaded
from tests.meetings.ready import a_vote
from tests.support.days import ago
from xiqiao.calendar.models import Kind, Whose
from xiqiao.core.db import db
from xiqiao.meetings.records.retention import retention_of
from xiqiao.meetings.settings import RETENTION, RETENTION_OF_ADDED, RETENTION_OF_ADMISSIONS, RETENTION_OF_OTHERS
from xiqiao.meetings.votes.rules import ADMISSION, DISMISSAL, ELECTION, OFFICERS


def test_retention_is_the_longest_period_required_by_the_records_kinds_and_votes(context):
    since = ago(9)
    for position, (key, name) in enumerate({"reading": "读书会", "hearing": "听证会", "tea": "茶话会"}.items(), 90):
        db.session.add(Kind(key=key, name=name, whose=Whose.MEMBERS, position=position))
    db.session.commit()
    for rule, text in (
        (RETENTION_OF_ADDED, "读书会，10年\n听证会，永久"),
        (RETENTION_OF_OTHERS, "30年"),
        (RETENTION_OF_ADMISSIONS, "10年"),
        (RETENTION["committee_election"], "30年"),
    ):
        rule_changed(rule, rule.kind.parse(text), since)
    for kinds, decisions, terms in (
        ("reading", [], "10年 10年"),
        ("tea", [], "10年 30年"),
        ("none", [], "10年 30年"),
        ("reading hearing tea", [], "10年 永久"),
        ("members_meeting", ["voting.resolution"], "10年 10年"),
        ("members_meeting", ["voting.resolution", ADMISSION], "永久 10年"),
        ("members_meeting", [DISMISSAL], "永久 10年"),
        ("members_meeting", [ELECTION], "永久 30年"),
        ("committee_meeting", [OFFICERS], "永久 30年"),
    ):
        before_and_after = [
            final("东一", day, *kinds.split(), votes=[a_vote(decision_key=key) for key in decisions])
            for day in (since - timedelta(days=1), since)
        ]
        assert " ".join(retention_of(loaded(meeting.id)) for meeting in before_and_after) == terms, (kinds, decisions)
