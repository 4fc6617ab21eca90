"""Units of the signed-in person: the home unit, and the units for which the person may begin a matter."""

from flask_login import current_user
from sqlalchemy import exists, or_, select

from xiqiao.core.authority import may
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.models import Track
from xiqiao.meetings.policy import units_to_record_for
from xiqiao.members.facts import GUEST_STAYS
from xiqiao.members.models import Fact, Member, Standing
from xiqiao.members.register.dated_conditions import is_in_force_on
from xiqiao.organisation.models import VILLAGES, Unit, UnitKind
from xiqiao.organisation.queries import all_units, town

#: Tracks that pages offer staff to begin; 民生微实事 is not offered. Everybody can report a 微实事.
STAFF_TRACKS = (Track.VILLAGE, Track.COOPERATIVE, Track.PROJECT)
#: Kinds of units that may use a track. The other tracks are for any unit.
DECIDING_KINDS = {
    Track.VILLAGE: VILLAGES,
    Track.COOPERATIVE: (UnitKind.COOPERATIVE_BRANCH,),
}
WRONG_KIND_ADVICE = "经济社的支部录成了小区党支部的，请党建办在它的页面点“变更”，改“类别”。"
NO_UNITS = "还没有录入单位，暂时不能登记。"


def find_branch() -> Unit | None:
    """Return the branch to which the person belongs as a Party member; a guest's only while she takes part there."""
    if current_user.member_id is None:
        return None
    branches = select(Unit).join(Member, Member.branch_id == Unit.id)
    takes_part = exists().where(
        Fact.member_id == Member.id, Fact.unit_id == Unit.id, is_in_force_on(today(), *GUEST_STAYS)
    )
    is_there = or_(Member.standing != Standing.GUEST, takes_part)
    return db.session.scalar(branches.where(Member.id == current_user.member_id, is_there))


def _find_host_branch() -> Unit | None:
    """Return the branch at which the person is a guest today; of several, the one that she joined last."""
    if current_user.member_id is None:
        return None
    stays = select(Unit).join(Fact, Fact.unit_id == Unit.id)
    stays = stays.where(Fact.member_id == current_user.member_id, is_in_force_on(today(), *GUEST_STAYS))
    return db.session.scalar(stays.order_by(Fact.since.desc(), Fact.id.desc()).limit(1))


def find_home() -> Unit | None:
    """Return the person's branch, else her host's, else the account's unit, else the town; None without any unit.

    Reports go there. Somebody who has left the town may still have a host, so rights must ask `find_branch` instead.
    """
    branch = find_branch() or _find_host_branch()
    if branch is not None:
        return branch
    return db.session.get(Unit, current_user.unit_id) if current_user.unit_id else town()


def home_unit() -> Unit:
    """Return `find_home` for pages that need a unit. Raises RuleBroken if no unit exists yet."""
    home = find_home()
    if home is None:
        raise RuleBroken(NO_UNITS)
    return home


def units_to_report_for() -> list[Unit]:
    """Return the units whose reports the person may enter as staff."""
    return units_to_record_for(current_user) if may("handle_matters") else []


def units_to_begin_at(track: Track) -> list[Unit]:
    """Return the units for which the person may begin a matter of this track."""
    if track not in DECIDING_KINDS:
        return units_to_record_for(current_user)
    deciding_units = db.session.scalars(all_units().where(Unit.kind.in_(DECIDING_KINDS[track])))
    return [unit for unit in deciding_units if may("begin_matter_at", unit)]


def tracks_to_begin() -> list[Track]:
    """Return those of `STAFF_TRACKS` that this person may begin."""
    return [track for track in STAFF_TRACKS if units_to_begin_at(track)] if may("handle_matters") else []
