"""Who confirms, reopens and reads records: each cell by hand.

wen took the chair in 东一 (where he is a member) and is secretary of 樵东村 above it; liang reviews there; feng is
recorder of 东一; hebo and mai stand on its roll; jie is secretary of the other village, ji inspects, gu judges.
"""

from datetime import timedelta

import pytest

from tests.meetings.helpers import loaded
from tests.meetings.ready import finalised, ready
from tests.support import policy
from tests.support.actions import confirm, reopen
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.policy import visible_meetings
from xiqiao.organisation.models import Ending

TABLE = """
                            chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
read_meeting@chaired        o    o   o    o  .   .   .     o  o     o   .   o    .  o    .
keep_meeting@chaired        .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
confirm_meeting@draft       .    .   .    .  .   .   .     .  .     o   .   .    .  .    .
confirm_meeting@chaired     .    .   .    .  .   .   .     .  .     o   .   .    .  o    .
confirm_meeting@secret      .    .   .    .  .   .   .     .  .     .   .   .    .  o    .
confirm_meeting@one_item    .    .   .    .  .   .   .     .  .     .   .   .    .  o    .
read_criticism@draft        .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
read_criticism@chaired      .    o   o    .  .   .   .     .  .     .   .   o    .  o    .
read_meeting_files@draft    o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
read_meeting_files@final    o    o   o    o  .   .   .     o  o     o   .   o    .  o    o
read_meeting_files@marked   .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
read_meeting_files@life     .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
"""


@pytest.fixture
def things(context):
    made = {
        "draft": ready("东一"),
        "chaired": ready("东一", chair="何炳坤"),
        "secret": ready("东一", chair="何炳坤", kinds=("life_meeting",)),
        "final": finalised("东一"),
        "marked": ready("东一"),
        "one_item": ready("东一", chair="何炳坤"),
        "life": ready("东一", kinds=("life_meeting",)),
    }
    made["marked"].sitting.items[-1].is_criticism = True
    made["one_item"].sitting.items[-1].is_criticism = True
    db.session.commit()
    return {name: (lambda key=meeting.id: (loaded(key),)) for name, meeting in made.items()}


def test_workflow_permissions_match_the_policy_table(things, person):
    policy.check(TABLE, things, person)


#: 东一 has merged into 西一. Its staff keep only the records that were open then (docs/rules.md, "Who reads what").
AFTER_A_MERGER = """
                                wen jie
record_meeting_at@unit          o   o
keep_meeting@open               o   o
confirm_meeting@open            o   o
keep_meeting@final-later        o   o
keep_meeting@reopened-before    o   o
keep_meeting@final              o   .
keep_meeting@reopened-later     o   .
"""


def test_permissions_after_a_merger_match_the_policy_table(context, person):
    before = now() - timedelta(days=5)
    names = ("open", "final-later", "reopened-before", "final", "reopened-later")
    keys = {name: ready("东一", day=ago(10)).id for name in names}
    for name in names[1:]:
        confirm(loaded(keys[name]), at=now() if name == "final-later" else before)
    reopen(loaded(keys["reopened-before"]), "记错了", at=before)
    reopen(loaded(keys["reopened-later"]), "记错了")
    merged, successor = unit("东一"), unit("西一")
    merged.ended_on, merged.ending, merged.ending_basis, merged.successor_id = (
        ago(2),
        Ending.MERGED,
        "批复",
        successor.id,
    )
    db.session.commit()
    things = {name: lambda key=key: (loaded(key),) for name, key in keys.items()}
    policy.check(AFTER_A_MERGER, things | {"unit": lambda: (merged,)}, person)
    listed = {meeting.id for meeting in db.session.scalars(visible_meetings(person("jie")))}
    assert listed == {keys[name] for name in names[:3]}
