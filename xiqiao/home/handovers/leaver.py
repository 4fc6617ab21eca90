"""The person whose work is handed over: their units, and the rules that tell them from a namesake."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from sqlalchemy import CompoundSelect, bindparam, or_, select, union_all
from sqlalchemy.orm import joinedload

from xiqiao.accounts.grants.queries import grants_of, is_open_grant
from xiqiao.accounts.models import HERE, Account, Grant
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import LOCAL, OFFICE, Role
from xiqiao.core.storage.statements import built_once
from xiqiao.core.text.phones import is_mobile
from xiqiao.members.facts import FactKind, valid_facts
from xiqiao.members.models import Member
from xiqiao.members.register.fact_queries import facts_of, standing_text
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import town
from xiqiao.resources.models import Place
from xiqiao.resources.queries import places


@dataclass(frozen=True)
class Leaver:
    """Person whose work is handed over: a member, the holder of an account, or both."""

    member: Member | None
    account: Account | None

    @property
    def name(self) -> str:
        return (self.member or self.account).name  # type: ignore[union-attr]  # one of them

    @property
    def is_gone(self) -> bool:
        """Return whether the member died, or left the Party or the town."""
        return self.member is not None and self.member.standing not in HERE

    @property
    def standing_text(self) -> str:
        return standing_text(self.member) if self.member else ""

    @cached_property
    def unit(self) -> Unit:
        """Return the unit whose work is handed over: that of the account, else the branch of the member.

        After a transfer both are the new branch, while the roles stayed behind. Then it is the former branch.
        """
        own_unit = (self.account.unit if self.account else None) or (self.member.branch if self.member else None)
        unit = self._branch_left_behind(own_unit) or own_unit or town()
        if unit is None:
            raise RuleBroken("还没有单位，不能办理交接。")
        return unit

    @property
    def phones(self) -> set[str]:
        return {person.phone for person in (self.member, self.account) if person and person.phone}

    @cached_property
    def workplaces(self) -> dict[Unit, bool]:
        """Map each unit for which a role has let the person plan events to whether they still have such a role.

        Units with a present role come first, and among them the higher ones.
        """
        if self.account is None:
            return {}
        is_planner = Grant.role.in_([Role(role) for role in (*LOCAL, *OFFICE)])
        query = select(Unit, is_open_grant(today())).join(Grant, Grant.unit_id == Unit.id)
        rows = db.session.execute(query.where(Grant.account_id == self.account.id, is_planner)).all()
        present = {unit for unit, is_open in rows if is_open}
        units = sorted({unit for unit, _ in rows}, key=lambda unit: (unit not in present, unit.path))
        return {unit: unit in present for unit in units}

    def workplace_over(self, unit: Unit) -> Unit | None:
        """Return the person's own unit if it contains `unit`, else the first of `workplaces` that does, else None."""
        return next((workplace for workplace in (self.unit, *self.workplaces) if workplace.contains(unit)), None)

    @cached_property
    def contacts_by_name(self) -> tuple[Sequence[Event], Sequence[Place]]:
        """Return the coming events and the places of the town whose contact has the leaver's name or phone."""
        is_named = or_(Event.contact == self.name, Event.contact_phone.in_(self.phones))
        events = select(Event).where(is_named, Event.last_day >= today()).order_by(Event.day, Event.id)
        named_places = places().where(or_(Place.contact == self.name, Place.phone.in_(self.phones)))
        return db.session.scalars(events.options(joinedload(Event.unit))).all(), db.session.scalars(named_places).all()

    def is_contact(self, phone: str | None, workplace: Unit | None) -> bool:
        """Return whether a contact of this name is the leaver. Beside a namesake in the unit, only a phone tells.

        The unit is `workplace`, or else the leaver's own. Outside their own, another mobile means another person,
        such as a villager whom the register does not know.
        """
        unit = workplace or self.unit
        if phone in self.phones:
            return True
        if unit is not self.unit and is_mobile(phone):
            return False
        return not any(path.startswith(unit.path) or (phone and phone == other) for other, path in self._namesakes)

    @property
    def has_namesake(self) -> bool:
        return bool(self._namesakes)

    @cached_property
    def _namesakes(self) -> list[tuple[str | None, str]]:
        """Return the phone and the unit's path of each other member or account of this name."""
        own_ids = {"member": self.member.id if self.member else 0, "account": self.account.id if self.account else 0}
        rows = db.session.execute(_other_people_named(), {"name": self.name, **own_ids})
        return [(phone, path or "") for phone, path in rows]

    def _branch_left_behind(self, own_unit: Unit | None) -> Unit | None:
        """Return the latest former branch that lies within a role of this person which does not reach `own_unit`."""
        if self.member is None or self.account is None or own_unit is None:
            return None
        role_units = [grant.unit for grant in grants_of(self.account.id) if grant.role != Role.MEMBER]
        left_units = [unit for unit in role_units if not unit.contains(own_unit)]
        stays = valid_facts(facts_of(self.member.id), FactKind.AFFILIATION) if left_units else []
        branches = (stay.unit for stay in reversed(stays) if stay.unit and stay.unit.id != self.member.branch_id)
        return next((branch for branch in branches if any(unit.contains(branch) for unit in left_units)), None)


@built_once
def _other_people_named() -> CompoundSelect[str | None, str]:
    """Select the phone and the unit's path of the members and open accounts of one name."""
    name = bindparam("name", type_=Member.name.type)
    members = select(Member.phone, Unit.path).outerjoin(Member.branch).where(Member.standing.in_(HERE))
    accounts = select(Account.phone, Unit.path).outerjoin(Account.unit).where(Account.disabled_at.is_(None))
    return union_all(
        members.where(Member.name == name, Member.id != bindparam("member")),
        accounts.where(Account.name == name, Account.id != bindparam("account"), ~Account.is_guest),
    )
