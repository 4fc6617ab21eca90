"""Who sees the calendar, who plans in it, who enters the yearly notice: each cell by hand.

wen is secretary and liang reviewer of 樵东村, feng recorder of 东一 in it, jie secretary of 樵西村.
"""

import pytest

from tests.accounts.access import end_role
from tests.calendar.helpers import act_begun, drawn_up, invited, lecturer_named, loaded, published
from tests.support import policy
from tests.support.actions import plan_event
from tests.support.cast import member, unit
from xiqiao.calendar.bulk.models import Act
from xiqiao.calendar.models import Audience
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.core.db import db

TABLE = """
                       chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
read_days              o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
import_days            .    o   .    .  .   .   .     .  .     .   .   .    .  .    .
import_events          .    o   o    .  .   .   .     .  .     o   o   o    .  .    .
read_calendar          o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_event@known       o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_event@draft       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_event@asked       .    o   o    .  .   .   .     .  .     .   o   .    .  o    .
enter_held_lecture     .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
answer_lecture@asked   .    o   o    .  .   .   .     .  .     .   .   .    .  o    .
answer_lecture@known   .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_event@for-hebo    .    o   o    .  .   .   .     .  o     o   .   o    .  o    .
read_event@of-town     .    o   o    .  .   .   .     .  .     .   .   .    .  o    .
keep_act@of-feng       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_event@spoken      .    o   o    .  .   .   .     .  .     .   o   .    .  o    o
read_event@together    .    o   o    .  .   .   .     .  o     o   o   o    .  o    .
plan_events            .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
plan_event_at@town     .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
plan_event_at@village  .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
plan_event_at@branch   .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
keep_event@known       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
keep_event@of-town     .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_event@together    .    o   o    .  .   .   .     .  .     .   o   .    .  .    .
keep_photographs@known    .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
keep_photographs@of-town  .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_photographs@together .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
keep_replies@known     .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
keep_replies@together  .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
keep_replies@village's .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
keep_replies@of-all    .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
keep_replies@of-town   .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_replies@open      .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_themes            .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
keep_guide             .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
"""


@pytest.fixture
def things(person):
    """An event of 东一 that is published, one that is not, one of 西一 for which hebo is asked to speak, and meetings of invited people: of 东一, and of the town.

    Of invited people is also the one that 西一 holds together with 东一. A village's is for its branches, the town's for
    everybody.
    """
    hebo = lecturer_named("何炳坤")
    made = {
        "known": published(),
        "draft": plan_event(drawn_up("东一", lecturer=hebo)),  # not asked yet
        "asked": plan_event(drawn_up("西一", lecturer=hebo)),
        "for-hebo": published("东一", **invited("何炳坤")),
        "of-town": published("西樵镇", **invited("何炳坤"), lecturer=lecturer_named("程晓岚")),
        "together": published("西一", co_holders=[unit("东一")], **invited("何炳坤")),
        "spoken": published(
            "西一", audience=["东一"], audience_kind=Audience.INVITED, invitees=[member("麦小苗")], lecturer=hebo
        ),
        "village's": published("樵东村", audience=["东一", "东二"]),
        "of-all": published("西樵镇"),
        "open": published("西樵镇", audience_kind=Audience.OPEN),
    }
    made["asked"].asked_at = now()
    db.session.commit()
    keys, act = {name: event.id for name, event in made.items()}, act_begun().id
    return (
        {"of-feng": lambda: (db.session.get_one(Act, act),)}
        | {name: (lambda key=key: (loaded(key),)) for name, key in keys.items()}
        | {
            name: (lambda short=short: (unit(short),))
            for name, short in (("town", "西樵镇"), ("village", "樵东村"), ("branch", "东一"))
        }
    )


def test_calendar_permissions_match_the_policy_table(things, person):
    policy.check(TABLE, things, person)


def test_host_answers_for_a_lecturer_who_is_a_member_without_an_account(person):
    lecturer = lecturer_named("程晓岚")
    lecturer.member_id = member("罗耀祥").id
    assert verdict("answer_lecture", person("jie"), loaded(plan_event(drawn_up("西一", lecturer=lecturer)).id))


def test_author_of_a_bulk_action_can_manage_it_until_their_role_ends(person):
    act, jie = act_begun(), person("jie")
    act.by_id = jie.id
    assert verdict("keep_act", jie, act)
    end_role("jie")
    assert not verdict("keep_act", person("jie"), act)
