"""The preview of a list of accounts. Whole lists are tested in tests/imports."""

from tests.accounts.access import disable
from tests.members.people import enrol
from tests.members.previews import checked_preview
from tests.support.batches import actions, confirmed
from tests.support.cast import account, one, unit
from xiqiao.accounts.admin.importer import AccountsImporter
from xiqiao.accounts.models import Account
from xiqiao.core.clock import now
from xiqiao.imports.batches.next_steps import next_steps
from xiqiao.imports.batches.roll_backs import traces_of
from xiqiao.imports.importers import Action

ACCOUNTS = """所属单位,姓名,出生年月,手机,账号名
东一,郭美玲,,, | 有 2 个叫这个名字的党员
东一,郭美玲,1931-01,,MEI | '账号名': ['', 'mei'], '党员': ['', '郭美玲（1931-01生）
西一,郭美玲,,,mei | 和郭美玲的账号 mei 一样
东二,罗耀祥,1970-1-2,, | 按非党员开通
东一,黄国权,,,feng | 和冯月好的账号 feng 一样"""


def test_account_import_cannot_be_undone_once_an_account_is_activated(app, context):
    enrol("郭美玲", short="东一", birth="1931-01")
    enrol("郭美玲", short="西一")
    batch = checked_preview(ACCOUNTS, "accounts")
    confirmed(batch)
    with app.test_request_context():
        assert "打印 2 张激活条" in str(next_steps(batch))
    again = checked_preview("所属单位,姓名,出生年月\n东二,罗耀祥,1970-1\n东二,莫新,", "accounts")
    confirmed(again)
    assert one(Account, name="罗耀祥", birth_month="1970-01").unit_id == unit("东二").id
    enrol("莫新", short="东二")
    assert actions(checked_preview("所属单位,姓名\n东二,莫新", "accounts")) == [Action.SAME]
    disable("feng")
    births = {row["login"]: row["birth"] for row in AccountsImporter().current_records(None, None)}
    assert (births["mei"], "feng" in births) == ("1931-01", False)
    opened = account("mei")
    opened.password_hash, opened.password_changed_at = "hash", now()
    assert AccountsImporter().why_not_undo(traces_of(batch)) == ["郭美玲：已经激活。"]


def test_preview_names_the_branch_of_a_member_who_is_linked_to_an_account_above_it(context):
    rows = """所属单位,姓名,出生年月,手机
西樵镇,邓建业,,13955556666 | 只按姓名对上了西一的党员
西樵镇,冼婉仪,1970-01, | 按非党员开通
樵东村,谭永福,, | 谭永福（1970-03生），东二"""
    assert actions(checked_preview(rows, "accounts")) == [Action.NEW] * 3
