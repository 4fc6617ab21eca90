"""Lookups of the event and the members that a request about replies, sign-ups or arrivals means."""

from collections.abc import Sequence
from functools import partial

from xiqiao.calendar.queries import event_for
from xiqiao.core.authority import require_user
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.http.ids import ticked_ids
from xiqiao.members.models import Member

#: Return the event if this person may keep its lists, for all participants or for one branch.
event_with_own_lists = partial(event_for, "keep_replies")


def own_member() -> Member:
    """Return the member of this account. Raises RuleBroken if it has none."""
    member_id = require_user().member_id
    if member_id is None:
        raise RuleBroken("您的账号没有和党员对上，请联系系统管理员。")
    return db.session.get_one(Member, member_id)


def ticked_members(people: Sequence[Member]) -> list[Member]:
    """Return the people who were ticked. Raises RuleBroken if nobody was."""
    member_ids = set(ticked_ids())
    members = [member for member in people if member.id in member_ids]
    if not members:
        raise RuleBroken("没有勾选人。")
    return members
