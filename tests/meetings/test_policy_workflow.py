"""Who confirms, reopens and reads records: each cell by hand.

wen took the chair in 东一 (where he is a member) and is secretary of 樵东村 above it; liang reviews there; feng is
recorder of 东一; hebo and mai stand on its roll; jie is secretary of the other village, ji inspects, gu judges.
"""

import pytest

from tests.meetings.helpers import loaded
from tests.meetings.ready import finalised, ready
from tests.support import policy
from xiqiao.core.db import db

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
