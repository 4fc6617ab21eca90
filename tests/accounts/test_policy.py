"""Who keeps accounts, who gives authority: each cell by hand."""

from tests.accounts.access import give, grant_of
from tests.support.cast import member, unit
from tests.support.days import ago
from tests.support.policy import check
from xiqiao.accounts.models import Account
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.roles import Role

TABLE = """
                               chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
keep_own_account               o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_permissions               o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
list_accounts                  .    .   .    .  o   o   .     .  .     .   .   o    .  .    .
open_account                   .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
give_grant                     .    .   .    .  .   o   .     .  .     .   .   .    .  .    .
give_local_grant               .    .   .    .  .   o   .     .  .     .   .   .    .  .    .
change_grants@hebo             .    .   .    .  .   o   .     .  .     .   .   .    .  .    .
read_account@hebo              .    .   .    .  o   o   .     .  .     .   .   o    .  o    .
read_account@jie               .    .   .    .  o   o   .     .  .     .   o   .    .  .    .
edit_account@hebo              .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
disable_account@hebo           .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
disable_account@axi            .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
issue_slip@hebo                .    .   .    .  o   .   .     .  .     .   .   o    .  .    .
issue_slip@feng                .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
issue_slip@jie                 .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
issue_slip@no-unit             .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
issue_slip@axi                 .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
issue_slip@disabled            .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
delegate_grant@grant-of-wen    .    .   .    .  .   .   .     .  .     o   .   .    .  .    .
delegate_grant@grant-of-axi    .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
keep_card@of-hebo              .    o   o    .  .   .   .     .  .     o   .   o    .  o    .
keep_card@of-mai               .    o   o    .  .   .   .     .  .     o   .   o    .  .    o
print_cards@branch             .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
print_cards@village            .    o   o    .  .   .   .     .  .     o   .   .    .  .    .
print_cards@town               .    .   .    .  .   .   .     .  .     .   .   .    .  .    .
"""


def test_account_permissions_match_the_expected_table(person):
    def disabled():
        account = person("mai")
        account.disabled_at, account.disabled_reason = now(), "试验"
        return (account,)

    things = {
        **{login: (lambda login=login: (person(login),)) for login in ("hebo", "jie", "axi", "feng")},
        "disabled": disabled,
        "no-unit": lambda: (Account(id=0),),
        "grant-of-wen": lambda: (grant_of("wen"),),
        "grant-of-axi": lambda: (grant_of("axi"),),
        "of-hebo": lambda: (member("何炳坤"),),
        "of-mai": lambda: (member("麦小苗"),),
        "branch": lambda: (unit("东一"),),
        "town": lambda: (unit("西樵镇"),),
        "village": lambda: (unit("樵东村"),),
    }
    check(TABLE, things, person)


def test_recorder_cannot_issue_a_slip_for_a_current_or_future_role_holder(person):
    for since, until, may in (ago(9), ago(1), True), (ago(9), None, False), (ago(-1), ago(-30), False):
        give("hebo", Role.JUDGE, "东一", since, until)
        assert bool(verdict("issue_slip", person("feng"), person("hebo"))) is may, (since, until)
        db.session.rollback()
