"""The first hour of an office, in an installation without the demonstration."""

import pytest

from tests.imports.books import HE, LU, book, roster
from tests.imports.staged import confirmed_page, uploaded
from tests.support import engines
from tests.support.cast import unit
from tests.support.visitor import Visitor
from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.posts.holders import posts_held
from xiqiao.operations.administrators import first_slips
from xiqiao.operations.installation import add_installation
from xiqiao.organisation.queries import town

#: Full names alone, the village behind its branch, and the town's own row among them.
UNITS = book("党组织全称|中共西樵镇樵东村东二经济社支部委员会|中共西樵镇樵东村总支部委员会|中共西樵镇委员会", "Sheet1")
POSTS = book("党支部 书记 任职日期|东二 陆阿金 2025-3-1")


@pytest.fixture
def new_app():
    """An installation that holds nothing but the town's committee, its clerk and the slips of its administrators."""
    with engines.served(engines.migrated()) as app:
        with app.app_context():
            add_installation(demo=False, at=now())
            db.session.commit()
            first_slips(now())
            clerk = open_account("zhou", "周小敏", unit=town(), by=None, at=now())
            give_grant(clerk, Role.CLERK, town(), since=today(), until=None, reason="分工", by=None, at=now())
            db.session.commit()
        yield app


def test_dashboard_of_a_new_installation_guides_the_clerk_through_the_first_imports(new_app):
    zhou, administrator = Visitor(new_app), Visitor(new_app)
    administrator.sign_in_as("xitong")
    page = administrator.open("/")
    assert ("没有在职的安全管理员能登录" in page, "有激活条的，请先用它设置密码" in page) == (True, True)
    zhou.sign_in_as("zhou")
    for kind, content in {"units": UNITS, "members": roster(HE, LU), "posts": POSTS}.items():
        confirmed_page(zhou, uploaded(zhou, content, kind))
    assert "建档下一步：填写启用日期" in zhou.open("/")
    with new_app.app_context():
        assert [post.member.name for post in posts_held(unit("东二").id, today())] == ["陆阿金"]
