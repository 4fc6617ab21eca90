"""Who sees and keeps what is known of members. The member of the table belongs to 东一; `own` is the asker's."""

from tests.support import policy
from tests.support.cast import unit
from xiqiao.core.db import db
from xiqiao.members.models import Member

TABLE = """
                          chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
list_members              .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
read_member@somebody      .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_member@own           o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
enrol_member@branch       .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
keep_member@somebody      .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
keep_member@own           .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
rewrite_affiliation       .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_phone@somebody       .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
read_phone@own            o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_roll@branch          .    o   o    o  .   .   .     .  o     o   .   o    .  .    .
read_figures@branch       o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
name_members@branch       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
export_roster@branch      .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
import_members            .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
import_posts              .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
list_visits               .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
keep_visit@somebody       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
"""


def test_member_permissions_match_the_expected_table(person):
    somebody = Member(id=9001, branch=unit("东一"))
    own = Member(id=9002, branch=None)

    def asker(login):
        account = person(login)
        account.member_id = own.id
        return account

    things = {"somebody": lambda: (somebody,), "own": lambda: (own,), "branch": lambda: (unit("东一"),)}
    with db.session.no_autoflush:
        policy.check(TABLE, things, asker)
        db.session.rollback()
