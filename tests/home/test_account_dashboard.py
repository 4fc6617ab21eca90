"""Dashboard lines about accounts and roles."""

from sqlalchemy import update

from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.accounts.models import Grant
from xiqiao.audit.record import audit_log
from xiqiao.core.db import db
from xiqiao.core.roles import Role


def test_office_is_told_of_a_branch_without_its_clerk_only_after_a_restore(visitor, in_db):
    with in_db:
        clerks = update(Grant).filter_by(role=Role.RECORDER, unit_id=unit("东一").id)
        db.session.execute(clerks.values(since=ago(9), until=ago(1)))
    assert "东一没有文书" not in visitor("lin").open("/")
    in_db(lambda: audit_log("backup.restored", by=None, name="备份", spared="", reopened=""))
    assert "东一没有文书" in visitor("lin").open("/")
