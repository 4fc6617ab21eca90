"""Each kind of code or access that can be revoked is known to the restore, which would otherwise revive it."""

import re

from xiqiao.core.db import db
from xiqiao.operations.backups.later_access import KINDS

#: Columns from which a code is derived or checked, or that end an access.
ACCESS_COLUMN = re.compile(r"nonce|(.*_)?(digest|hash|secret|token)|(revoked|void|disabled|ended|left|used)_at")
#: Tables with such a column that a restore need not compare, and why.
EXEMPT = {
    "a restore ends all sessions": "account_session",
    "its code cannot be revoked": "lecturer lesson matter matter_report place route_stop score_sheet",
    "it opens nothing": "attachment_fault audit_entry failed_attempt file import_batch known_device result_set",
    "it is the digest of a table": "rubric_version",
}


def test_restore_knows_every_table_of_codes_and_access():
    tables = {name for name, table in db.metadata.tables.items() if any(map(ACCESS_COLUMN.fullmatch, table.c.keys()))}
    exempt = {name for names in EXEMPT.values() for name in names.split()}
    assert tables - exempt == {kind.table for kind in KINDS}, "Add it to KINDS in later_access.py, or to EXEMPT here."
