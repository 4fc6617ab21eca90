"""保管期限 of the kinds that the office added: each has its own line in one rule."""

from tests.meetings.conftest import started
from xiqiao.calendar.models import Kind, Whose
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.retention import retention_of
from xiqiao.meetings.settings import RETENTION_OF_ADDED, RETENTION_OF_OTHERS
from xiqiao.rulebook.actions import change_rule


def test_each_added_kind_has_its_own_term_and_the_rest_that_of_others(context, person):
    for position, (key, name) in enumerate({"reading": "读书会", "hearing": "听证会", "tea": "茶话会"}.items(), 90):
        db.session.add(Kind(key=key, name=name, whose=Whose.MEMBERS, position=position))
    db.session.commit()
    meetings = {key: started("东一", kinds=(key,)) for key in ("reading", "hearing", "tea")}
    both = started("东一", kinds=("reading", "hearing"))
    assert {retention_of(meeting) for meeting in meetings.values()} == {"10年"}
    day = both.day
    for rule, text in ((RETENTION_OF_ADDED, "读书会，10年\n听证会，永久"), (RETENTION_OF_OTHERS, "30年")):
        change_rule(
            rule, rule.kind.parse(text), day, source="办公室", reason="分开", drawn_from=0, by=person("lin"), at=now()
        )
    db.session.commit()
    terms = {key: retention_of(meeting) for key, meeting in meetings.items()}
    assert terms == {"reading": "10年", "hearing": "永久", "tea": "30年"}
    assert retention_of(both) == "永久"
