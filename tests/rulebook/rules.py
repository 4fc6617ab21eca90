"""Rules of the office, changed with one line."""

from tests.support.cast import account
from xiqiao.core.clock import now, today
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.queries import last_row_id


def set_rule(definition, value, valid_from=None):
    """Give a rule this value, by default from today on."""
    papers = {"source": "镇党建办〔2026〕5号", "reason": "修订", "version": last_row_id(definition)}
    change_rule(definition, value, valid_from or today(), **papers, by=account("axi"), at=now())
