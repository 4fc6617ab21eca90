"""The system administrator renames a login; password, roles and sessions stay."""

from tests.accounts.access import sign_in
from tests.support.cast import account
from tests.support.log import logged


def test_an_administrator_renames_their_own_login(visitor, in_db):
    axi, path = visitor("axi"), in_db(lambda: f"/accounts/{account('axi').id}/edit")
    assert "已有账号使用这个账号名" in axi.fill_in(path, status=422, login="LIN")
    assert "以字母开头" in axi.fill_in(path, status=422, login="13800009999")
    axi.fill_in(path, login="He.Ximing")
    axi.fill_in(path, login=None, phone="13800009999")  # as the form of an earlier release sends it
    assert sign_in(visitor(), "axi").status != 303
    assert sign_in(visitor(), "he.ximing").location == "/"
    assert "'账号名': ['axi', 'he.ximing']" in in_db(lambda: logged("account.edited"))[0]
