"""The rules of the small packages: log, rule rows, dashboard and suggestions, system, cards. Each cell by hand."""

from importlib import import_module
from pathlib import Path

from tests.support import policy
from tests.support.cast import member, unit
from xiqiao.accounts.settings import DENGBAO_MODE
from xiqiao.core.authority import rules
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.storage.undo import RememberedAct
from xiqiao.home.handovers.handover import Handover
from xiqiao.home.suggestions.models import Suggestion
from xiqiao.rulebook.settings import NAME_ORDER

TABLE = """
                             chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
read_log                     .    .   .    .  .   .   o     .  .     .   .   .    .  .    .
undo_own_act@just-done       o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_rules                   o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
change_rule@office-rule      .    o   .    .  .   .   .     .  .     .   .   .    .  .    .
change_rule@security-rule    .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
open_dashboard               o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_manuals                 o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
search                       o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
make_suggestion              o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_suggestion@by-feng      .    o   o    .  .   .   .     .  .     .   .   o    .  .    .
answer_suggestion@by-feng    .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
answer_suggestion@by-zhou    .    o   .    .  .   .   .     .  .     .   .   .    .  .    .
open_imports                 .    o   o    .  o   .   .     .  .     o   o   o    .  .    .
import_accounts              .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
read_system                  .    .   .    .  o   .   o     .  .     .   .   .    .  .    .
read_year_lists              .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_town                    o    o   o    .  .   .   .     .  .     .   .   .    .  .    .
settle_messages              .    .   .    .  o   .   .     .  .     .   .   .    .  .    .
keep_unit_phone@branch       .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
keep_brand@village           .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
keep_brand@branch            .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
give_pledge                  o    o   o    .  .   .   .     .  .     o   o   o    .  o    o
enter_pledge@hebo            .    o   o    .  .   .   .     .  .     o   .   o    .  .    .
withdraw_pledge@hebo         .    o   o    .  .   .   .     .  .     o   .   o    .  o    .
hand_over@branch             .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_handover@to-mai         .    o   o    .  .   o   .     .  o     o   .   o    .  .    o
confirm_handover@to-mai      .    .   .    .  .   o   .     .  .     .   .   .    .  .    .
withdraw_handover@to-mai     .    o   o    .  .   o   .     .  o     o   .   o    .  .    .
"""


def test_permissions_without_their_own_policy_test_match_the_expected_table(person):
    def suggestion_by(login):
        return (Suggestion(author_id=person(login).id),)

    things = {
        "just-done": lambda: (RememberedAct(at=now()),),
        "office-rule": lambda: (NAME_ORDER,),
        "security-rule": lambda: (DENGBAO_MODE,),
        "village": lambda: (unit("樵东村"),),
        "branch": lambda: (unit("东一"),),
        "hebo": lambda: (member("何炳坤"),),
        "to-mai": lambda: (Handover(unit=unit("东一"), heir_id=person("mai").id),),
        "by-feng": lambda: suggestion_by("feng"),
        "by-zhou": lambda: suggestion_by("zhou"),
    }
    with db.session.no_autoflush:
        policy.check(TABLE, things, person)


def test_every_permission_has_a_row_in_a_policy_table():
    others = Path(__file__).parent.parent.glob("*/test_policy*.py")
    tables = [import_module(f"tests.{path.parent.name}.{path.stem}").TABLE for path in others]
    assert set().union(*map(policy.rules_in, [TABLE, *tables])) == set(rules())
