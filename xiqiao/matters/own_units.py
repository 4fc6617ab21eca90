"""Units of the signed-in person: their home, and those for which they may begin a matter."""

from flask_login import current_user
from sqlalchemy import select

from xiqiao.core.authority import may
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.models import Track
from xiqiao.meetings.policy import recorded_units
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.organisation.queries import all_units, town

#: Tracks that staff of a unit can begin. 微实事 can be reported by everybody.
STAFF_TRACKS = (Track.VILLAGE, Track.COOPERATIVE, Track.PROJECT)
#: Kinds of units that may use a track. The other tracks are for any unit.
DECIDING_KINDS = {
    Track.VILLAGE: (UnitKind.VILLAGE, UnitKind.COMMUNITY),
    Track.COOPERATIVE: (UnitKind.COOPERATIVE_BRANCH,),
}
NO_UNITS = "还没有录入单位，暂时不能登记。"


def find_branch() -> Unit | None:
    """Return the branch of this person as a member."""
    of_member = select(Unit).join(Member, Member.branch_id == Unit.id).where(Member.id == (current_user.member_id or 0))
    return db.session.scalar(of_member)


def find_home() -> Unit | None:
    """Return `find_branch`, else the unit of the account, else the town."""
    of_account = select(Unit).where(Unit.id == (current_user.unit_id or 0))
    return find_branch() or db.session.scalar(of_account) or town()


def home_unit() -> Unit:
    """Return `find_home`. Raises RuleBroken before any unit was entered."""
    home = find_home()
    if home is None:
        raise RuleBroken(NO_UNITS)
    return home


def units_to_begin_at(track: Track) -> list[Unit]:
    """Return the units for which this person may begin such a matter."""
    if track not in DECIDING_KINDS:
        return recorded_units(current_user)
    deciding = db.session.scalars(all_units().where(Unit.kind.in_(DECIDING_KINDS[track])))
    return [unit for unit in deciding if may("begin_matter_at", unit)]


def tracks_to_begin() -> list[Track]:
    """Return the tracks that this person may begin."""
    return [track for track in STAFF_TRACKS if units_to_begin_at(track)] if may("handle_matters") else []
