"""Relations of judges to villages: unit, membership, posts and 驻点直联. Each is a reason for a recusal (回避)."""

from collections.abc import Collection, Iterator, Sequence
from datetime import date
from itertools import product
from typing import NamedTuple

from sqlalchemy import Row, and_, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.panel.models import RecusalKind
from xiqiao.appraisal.queries import judged_stations
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import OUTREACH, Kind
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.members.models import Member, Post
from xiqiao.members.register.queries import posts_on
from xiqiao.organisation.models import Unit, first_level_of


class Relation(NamedTuple):
    """Relation of a judge to a unit, with the reason and kind of the recusal that follows from it."""

    unit_path: str
    reason: str
    kind: RecusalKind


def panel_relations(round_: Round, on: date) -> Iterator[tuple[Judge, Station, Relation | None]]:
    """Yield each pair of a judge and a station with its relation. Judges who left the panel are included."""
    panel = select(Judge).where(Judge.round_id == round_.id).order_by(Judge.id)
    judges = db.session.scalars(panel.options(joinedload(Judge.account).joinedload(Account.unit))).all()
    relations = relations_of(judges, on)
    for judge, station in product(judges, judged_stations(round_)):
        yield judge, station, relation_to(station, relations[judge.id])


def relations_of(judges: Sequence[Judge], on: date) -> dict[int, list[Relation]]:
    """Return, by judge id, the units where each judge belongs, holds a post or visits with a team.

    Posts and visits are those of the day `on`; the account's unit and the branch are the present ones.
    """
    member_ids = [judge.account.member_id for judge in judges if judge.account.member_id is not None]
    relations_by_member = grouped_rows(_member_relations(member_ids, on))
    relations: dict[int, list[Relation]] = {}
    for judge in judges:
        relations[judge.id] = []
        if unit := judge.account.unit:
            relation = Relation(unit.path, reason=f"所在单位是{unit.short_name}", kind=RecusalKind.OWN_VILLAGE)
            relations[judge.id].append(relation)
        relations[judge.id] += relations_by_member[judge.account.member_id]
    return relations


def _member_relations(member_ids: Collection[int], on: date) -> Iterator[tuple[int, Relation]]:
    """Yield pairs of member id and relation from the member register and the calendar."""
    branches = select(Member.id, Unit.path, Unit.short_name).join(Member.branch).where(Member.id.in_(member_ids))
    for member_id, path, name in db.session.execute(branches):
        yield member_id, Relation(path, reason=f"组织关系在{name}", kind=RecusalKind.OWN_VILLAGE)
    for post in db.session.scalars(posts_on(on).options(joinedload(Post.unit)).where(Post.member_id.in_(member_ids))):
        reason = f"任{post.unit.short_name}{post.kind.label}"
        yield post.member_id, Relation(post.unit.path, reason=reason, kind=RecusalKind.POSTING)
    for member_id, path, name in _visited_villages(member_ids, on):
        yield member_id, Relation(path, reason=f"在{name}驻点直联", kind=RecusalKind.POSTING)


def _visited_villages(member_ids: Collection[int], on: date) -> Sequence[Row[int, str, str]]:
    """Return member id, path and name for each village that these members visit with a team (驻点直联)."""
    query = select(Member.id, Unit.path, Unit.short_name).join_from(Series, Series.invitees).join(Series.unit)
    # A series counts until its last day, even before its first. One that was ended before it began has no visits.
    is_running = or_(Series.until.is_(None), and_(Series.until >= on, Series.until >= Series.since))
    query = query.where(Member.id.in_(member_ids), Series.kinds.any(Kind.key == OUTREACH), is_running)
    return db.session.execute(query).all()


def relation_to(station: Station, relations: Sequence[Relation]) -> Relation | None:
    """Return the first relation to the village of the station; None if there is none, or the station is the town's."""
    village = first_level_of(station.unit.path)
    return next((relation for relation in relations if village and first_level_of(relation.unit_path) == village), None)
