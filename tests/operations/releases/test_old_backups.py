"""The backup that an upgrade makes of an old schema can be restored, with the access that was revoked since."""

import pytest

from tests.accounts.access import disable
from tests.operations.releases.instances import upgraded
from tests.support import engines
from tests.support.cast import account
from tests.support.database import InDatabase
from xiqiao.operations.backups.actions import list_backups


@pytest.mark.parametrize("release", ["fcb5072", "ca2b96e5", "9942f83ec"])
def test_backup_of_an_old_release_is_restored_without_a_later_disabled_account(release):
    with engines.running(upgraded(release, "sqlite")) as app:
        in_db, run = InDatabase(app), app.test_cli_runner().invoke
        in_db(lambda: disable("mai"))
        name = in_db(lambda: list_backups()[0].name)
        for command in (["backup", "restore", name, "--yes"], ["upgrade"]):
            result = run(args=command, catch_exceptions=False)
            assert result.exit_code == 0, result.output
        assert not in_db(lambda: account("mai").is_active)
