"""The first week: the security administrator gives the same role to many at once, and every 书记 theirs."""

from sqlalchemy import select

from tests.cast import account
from xiqiao.accounts.actions import open_account
from xiqiao.accounts.grant_queries import open_grants
from xiqiao.accounts.models import Grant
from xiqiao.accounts.role_differences import differences
from xiqiao.accounts.roles import Role
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.organisation.models import Unit


def opened(app, **units):
    """Accounts by login, each of the unit with that short name; their ids."""
    with app.app_context():
        units_by_name = {unit.short_name: unit for unit in db.session.scalars(select(Unit))}
        accounts = [
            open_account(login, login, unit=units_by_name[short], by=None, at=now()) for login, short in units.items()
        ]
        db.session.commit()
        return [str(new_account.id) for new_account in accounts]


def given(app, login):
    with app.app_context():
        grants = open_grants(Grant.account_id == account(login).id)
        return [(grant.role, grant.unit.short_name, grant.reason) for grant in grants]


def lacking(app):
    with app.app_context():
        return {difference.account.login for difference in differences() if difference.post}


def test_a_role_is_given_to_all_who_are_ticked_each_at_the_own_unit(app, visitor):
    keys = opened(app, yi="东一", er="东二")
    admin = visitor("aan")
    list_page = admin.open("/accounts?state=bare")
    assert all(f'value="{key}"' in list_page for key in keys)
    assert 'value="slips"' not in list_page, "whoever gives roles hands out no slips"
    answer = admin.submit(list_page, "/accounts/slips?state=bare", act="grant", chosen=keys, status=303)
    page = admin.open(answer.location)
    action = answer.location
    admin.submit(page, action, accounts=keys, role="recorder", reason="各支部上报", status=303)
    assert given(app, "yi") == [(Role.RECORDER, "东一", "各支部上报")]
    assert given(app, "er") == [(Role.RECORDER, "东二", "各支部上报")]
    assert not any(f'value="{key}"' in admin.open("/accounts?state=bare") for key in keys)


def test_who_cannot_have_it_is_named_and_nobody_gets_it(app, in_db, visitor):
    keys = opened(app, yi="东一")
    with in_db:
        keys.append(str(account("axi").id))
    admin = visitor("aan")
    action = f"/accounts/grants?accounts={keys[0]}&accounts={keys[1]}"
    answer = admin.fill_in(action, status=422, accounts=keys, role="recorder", reason="上报")
    with in_db:
        assert f"{account('axi').name}：" in answer
    assert given(app, "yi") == []


def test_every_secretary_of_the_register_gets_the_authority_in_one_press(app, in_db, visitor):
    with in_db:
        for grant in open_grants(Grant.role == Role.SECRETARY):
            grant.end("重新授权", by=None, at=now())
    logins = lacking(app)
    assert len(logins) > 1
    admin, action = visitor("aan"), "/grants/review/posts"
    page = admin.open("/grants/review")
    first_id, *other_ids = page.form(action)["fields"]["posts"].split()
    admin.submit(page, action, posts=first_id, status=303)
    assert len(lacking(app)) == len(other_ids), "who was registered after the page was drawn has nothing yet"
    admin.submit(page, action, status=303)
    assert lacking(app) == set()
    for login in logins:
        assert Role.SECRETARY in [role for role, *_ in given(app, login)]
    assert action not in admin.open("/grants/review")
