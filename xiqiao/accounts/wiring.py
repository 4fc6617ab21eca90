"""All that `accounts` adds to the application."""

from flask import Flask

from xiqiao.accounts import policy, search, settings
from xiqiao.accounts.admin import clerk_views, grant_review_views, grant_views, permission_views, slip_views
from xiqiao.accounts.admin import views as admin_views
from xiqiao.accounts.admin.importer import AccountsImporter
from xiqiao.accounts.cards import views as cards_views
from xiqiao.accounts.grants.queries import local_units_looked_after
from xiqiao.accounts.sign_in import expiry_views, me_views
from xiqiao.accounts.sign_in import views as sign_in_views
from xiqiao.accounts.unit_hooks import AccountsOnUnits, move_accounts
from xiqiao.core.http.features import add_pages
from xiqiao.imports.importers import register
from xiqiao.members.register.hooks import members_written
from xiqiao.members.visits.selections import units_served
from xiqiao.organisation.unit_hooks import register_unit_hooks

#: Imported only for the permissions, searches and rules that they declare.
IMPORTED = (policy, search, settings)


def init_app(app: Flask) -> None:
    units_served.implement(local_units_looked_after)
    add_pages(
        app,
        admin_views.bp,
        cards_views.bp,
        expiry_views.bp,
        clerk_views.bp,
        grant_review_views.bp,
        grant_views.bp,
        me_views.bp,
        permission_views.bp,
        sign_in_views.bp,
        slip_views.bp,
    )
    register(AccountsImporter())
    register_unit_hooks(AccountsOnUnits())
    members_written.connect(move_accounts)
