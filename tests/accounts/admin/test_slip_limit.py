"""Limit of the accounts that one press opens."""

from xiqiao.accounts.admin.slip_views import MOST_SLIPS, MembersForm
from xiqiao.core.fields import choices


def test_more_members_than_slips_are_refused_with_the_limit(app):
    keys = range(1, MOST_SLIPS + 2)
    with app.test_request_context(method="POST", data={"members": [*keys]}):
        form = MembersForm()
        form.members.choices = choices((key, "某人") for key in keys)
        assert not form.validate()
        assert form.members.errors == ["一次最多勾选 100 个，其余的请再办一次。"]
