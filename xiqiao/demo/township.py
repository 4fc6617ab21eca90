"""Units and people of the demonstration: a cast with an account for each job, and the members around them.

`make_township` adds a whole township: villages and communities with branches of some twenty people, whose dates fit
the rules of membership.
"""

import random
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import cache
from logging import getLogger
from typing import Any

from sqlalchemy import select

from xiqiao.accounts.actions import open_account
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.models import Account
from xiqiao.accounts.passwords import hash_password
from xiqiao.accounts.roles import Role
from xiqiao.audit.record import record
from xiqiao.core.clock import local
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.demo.material import rows_of
from xiqiao.home.suggestions import make_suggestion
from xiqiao.members.affiliations import enrol_member, transfer_member
from xiqiao.members.fact_changes import add_fact, new_fact
from xiqiao.members.facts import FactKind, LeftOutClass, LeftOutScope
from xiqiao.members.models import Member, PostKind, Sex
from xiqiao.members.party_age import period_of
from xiqiao.members.posts import take_post
from xiqiao.members.visits import plan_visit
from xiqiao.organisation.models import Unit, UnitForm, UnitKind
from xiqiao.organisation.queries import town
from xiqiao.organisation.terms import begin_term
from xiqiao.organisation.units import create_unit

#: One password for all of them; it obeys the rules, and a demonstration listens on this computer only.
PASSWORD = "lychee-garden-lane"  # noqa: S105  # printed by `make run`
#: Logger for progress, which `make run` prints, since a township takes minutes.
progress = getLogger(__name__)


@dataclass(frozen=True)
class Character:
    """Member of the cast, with the role and its unit."""

    login: str
    name: str
    part: str
    role: Role
    role_at: str
    unit: str
    phone: str | None = None
    birth_month: str | None = None


#: Kind, full name, and short name of the parent, by short name.
UNITS = {row["short_name"]: (UnitKind(row["kind"]), row["name"], row.get("parent")) for row in rows_of("units")}
CAST = tuple(Character(role=Role(row.pop("role")), **row) for row in rows_of("cast"))


def build(at: datetime) -> dict[str, Account]:
    """Fill an empty database with units, people, their authority, and a first note to the office."""
    units: dict[str, Unit] = {}
    for short, (kind, name, parent) in UNITS.items():
        units[short] = create_unit(kind, name=name, short_name=short, parent=units[parent] if parent else None)
    people = {character.login: bring_in(character, units, at) for character in CAST}
    for login, text, days in (
        ("feng", "建议每月主题党日的日子提前两周就能在手机上看到，老党员好安排时间。", 3),
        ("hebo", "字再大一点就好了。", 1),
    ):
        make_suggestion(text, "/", by=people[login], at=at - timedelta(days=days))
    return people


def bring_in(character: Character, units: dict[str, Unit], at: datetime) -> Account:
    account = open_account(
        character.login,
        character.name,
        unit=units[character.unit],
        phone=character.phone,
        birth_month=character.birth_month,
        by=None,
        at=at,
    )
    give_grant(
        account,
        character.role,
        units[character.role_at],
        since=date(local(at).year, 1, 1),
        until=None,
        reason="演示授权",
        by=None,
        at=at,
    )
    let_sign_in(account, at)
    return account


def let_sign_in(account: Account, at: datetime) -> None:
    """Set the password as `set_password` does, but with one hash for all accounts: it is public anyway."""
    account.password_hash = _hash()
    account.password_changed_at = at
    record("account.activated", by=account, about=account.reference)


@cache
def _hash() -> str:
    return hash_password(PASSWORD)


BASIS = "西樵委〔2026〕5号"
ROSTER = "演示名册"


def make_neighbours(accounts: dict[str, Account], at: datetime) -> None:
    """Enter the members of the cast's branches, with their groups, posts and terms."""
    today = local(at).date()
    units = {unit.short_name: unit for unit in db.session.scalars(select(Unit))}
    for unit in units.values():
        unit.enabled_on = date(today.year, 1, 1) if unit.is_branch else None
    for name in ("第一小组", "第二小组"):
        units[name] = create_unit(
            UnitKind.PARTY_GROUP, name=f"东一经济社党支部{name}", short_name=name, parent=units["东一"]
        )
    units["樵园花园"] = create_unit(
        UnitKind.RESIDENTIAL_BRANCH,
        name="樵园花园小区党支部",
        short_name="樵园花园",
        parent=units["樵园社区"],
        is_functional=True,
    )
    members = dict[str, Member]()
    for row in rows_of("members"):
        member = enrol(row, units, at)
        members[row["name"]] = member
        if "login" in row:
            accounts[row["login"]].member_id = member.id
    for row in rows_of("posts"):
        member = members[row["name"]]
        take_post(member, units[row["unit"]], PostKind(row["kind"]), since=date(2026, 3, 1), basis=BASIS, by=None)
    for short, began in (("东一", date(2026, 3, 1)), ("西一", date(2026, 3, 1)), ("机关一支部", date(2024, 2, 20))):
        begin_term(units[short], began_on=began, due_on=None, basis=BASIS, by=None)
    enter_facts(members, units, visitor=accounts["lin"], at=at)


def enrol(row: dict[str, str], units: dict[str, Unit], at: datetime) -> Member:
    """Enrol somebody of a table of members."""
    joined = PartialDate.parse(row["joined"])
    return enrol_member(
        row["name"],
        Sex(row["sex"]),
        units[row["branch"]],
        birth=PartialDate.parse(row["birth"]),
        joined=joined,
        confirmed=PartialDate.parse(row["confirmed"]) if "confirmed" in row else None,
        since=max(joined.first, date(2015, 1, 1)),
        group=units[row["group"]] if "group" in row else None,
        phone=row.get("phone"),
        basis=ROSTER,
        by=None,
        at=at,
    )


def enter_facts(members: dict[str, Member], units: dict[str, Unit], *, visitor: Account, at: datetime) -> None:
    """Enter facts of this year about some members, and plan a visit to one of them."""

    def enter(name: str, kind: FactKind, since: date, basis: str = "演示", **more: Any) -> None:
        add_fact(
            members[name], new_fact(members[name], kind, since, basis=basis, by=None, at=at, **more), by=None, at=at
        )

    enter("黄国权", FactKind.AWAY, date(2026, 2, 20))
    enter("邓建业", FactKind.DISCIPLINARY_PROBATION, date(2026, 1, 8))
    enter(
        "关树根",
        FactKind.LEFT_OUT,
        date(2026, 2, 1),
        basis="本人家属申请",
        left_out_class=LeftOutClass.BEDRIDDEN,
        left_out_scope=LeftOutScope.ELECTION,
        consent="西樵委〔2026〕3号",
        approval="2026年1月支部党员大会",
    )
    enter("冼婉仪", FactKind.PARTICIPATION, date(2026, 4, 1), basis="双报到", unit=units["樵园花园"])
    enrol_member(
        "周外来",
        Sex.MALE,
        branch=units["东一"],
        kind=FactKind.HOSTED,
        birth=PartialDate(1987, 5),
        since=date(2026, 5, 6),
        basis="流动党员活动证",
        by=None,
        at=at,
    )
    visited_on = local(at).date() + timedelta(days=30)
    plan_visit(members["关树根"], "春节前慰问老党员", visited_on, by=visitor)


SURNAMES = "陈梁李黄何林冯区潘关罗麦郭冼谭老岑邓苏吴周徐马朱卢曾温叶程严"
MALE = "炳坤志强家明伟文国权耀祥树根永福德胜锦华建业"
FEMALE = "月好彩霞丽华小燕秀珍玉兰婉仪惠芳雪梅美玲少娟"
MIDDLE = "大文永志国家建伟嘉子俊思晓慧淑锦耀兆柏润"
#: Ages at which invented people join the party, in days: a little over 18 years, and 42 years.
YOUNGEST_JOINING_DAYS = 6650
OLDEST_JOINING_DAYS = 15340


def invent(chance: random.Random, taken: set[tuple[str, str]], today: date) -> dict[str, Any]:
    """Return an invented person for `enrol_member`, whose name and month of birth are new."""
    while True:
        sex = Sex.FEMALE if chance.random() < 0.36 else Sex.MALE
        birth = today - timedelta(days=int(365.25 * min(96, max(19, chance.gauss(54, 17)))))
        name = chance.choice(SURNAMES) + chance.choice(MIDDLE) + chance.choice(MALE if sex is Sex.MALE else FEMALE)
        if (name, birth.isoformat()[:7]) not in taken:
            break
    taken.add((name, birth.isoformat()[:7]))
    of_age = birth + timedelta(days=YOUNGEST_JOINING_DAYS)
    latest = min(birth + timedelta(days=OLDEST_JOINING_DAYS), today - timedelta(days=3))
    joined = of_age + timedelta(days=int((latest - of_age).days * chance.random()))
    confirmed = joined + timedelta(days=366)
    is_full = confirmed <= today and period_of(PartialDate.of(joined)).has_probation
    phone = f"138{chance.randrange(10**8):08d}" if chance.random() < 0.8 else None
    return {
        "name": name,
        "sex": sex,
        "birth": partial_date(chance, birth, 0.3),
        "joined": partial_date(chance, joined, 0.1 if joined.year < 1990 else 0),
        "confirmed": partial_date(chance, confirmed, 0) if is_full else None,
        "phone": phone,
    }


def partial_date(chance: random.Random, day: date, share: float) -> PartialDate:
    """Return the day, or with the probability `share` only its month."""
    return PartialDate(day.year, day.month, None if chance.random() < share else day.day)


#: Kind of the branches below a village or community, ending of its full name, and ending of their short names.
BELOW = {
    UnitKind.VILLAGE: (UnitKind.COOPERATIVE_BRANCH, "总支部委员会", "社"),
    UnitKind.COMMUNITY: (UnitKind.RESIDENTIAL_BRANCH, "委员会", "小区"),
}
ORGANS = 12
ENTERPRISES = 14
#: Branches of each village or community, and members of each branch.
BRANCHES_EACH = 8
PEOPLE_LEAST = 6
PEOPLE_MOST = 35
#: Least number of members in a branch with 党小组.
GROUPS_FROM = 15
ELECTED = (PostKind.SECRETARY, PostKind.ORGANISATION_OFFICER, PostKind.PUBLICITY_OFFICER)
NUMBERS = "一二三四五六七八九十"


def make_township(number: int, at: datetime) -> None:
    """Make a township, always the same for one number. Names in later ones carry the number."""
    Builder(random.Random(number), f"{number + 1}区" if number else "", at).build()


class Builder:
    """Maker of the units and members of one township."""

    def __init__(self, chance: random.Random, prefix: str, at: datetime) -> None:
        self.chance = chance
        self.prefix = prefix
        self.at = at
        self.today = local(at).date()
        #: Names and months of birth in the register, which identify a person.
        self.taken = {
            (name, birth.iso[:7]) for name, birth in db.session.execute(select(Member.name, Member.birth)) if birth
        }
        self.branches: list[Unit] = []

    def build(self) -> None:
        top = town()
        for row in rows_of("villages"):
            self.make_village(top, UnitKind(row["kind"]), f"{self.prefix}{row['name']}")
        for kind, label, count in (
            (UnitKind.ORGAN_BRANCH, "机关", ORGANS),
            (UnitKind.ENTERPRISE_BRANCH, "两新", ENTERPRISES),
        ):
            for index in range(2, count + 2):
                short = f"{self.prefix}{label}第{index}支部"
                self.make_branch(kind, short=short, name=f"中共西樵镇{short}委员会", parent=top)

    def make_village(self, top: Unit | None, kind: UnitKind, short: str) -> None:
        branch_kind, ending, suffix = BELOW[kind]
        progress.info(short)
        unit = create_unit(
            kind, name=f"中共西樵镇{short}{ending}", short_name=short, parent=top, founded_on=date(2011, 3, 1)
        )
        begin_term(unit, began_on=date(2026, 3, 1), due_on=None, basis=ROSTER, by=None)
        for index in range(BRANCHES_EACH):
            name = f"{short.removesuffix('村').removesuffix('社区')}{NUMBERS[index]}{suffix}"
            self.make_branch(branch_kind, short=name, name=f"中共西樵镇{short}{name}支部委员会", parent=unit)
        db.session.expire_all()  # a township at once would fill the memory

    def make_branch(self, kind: UnitKind, short: str, name: str, parent: Unit | None) -> None:
        unit = create_unit(
            kind,
            name=name,
            short_name=short,
            parent=parent,
            form=UnitForm.BRANCH,
            founded_on=date(2011, 3, 1),
            enabled_on=date(self.today.year, 1, 1),
        )
        self.branches.append(unit)
        count = self.chance.randint(PEOPLE_LEAST, PEOPLE_MOST)
        groups = self.make_groups(unit) if count >= GROUPS_FROM else [None]
        people = [
            self.enrol(invent(self.chance, self.taken, self.today), unit, self.chance.choice(groups))
            for _ in range(count)
        ]
        full = [member for member in people if member.party_age_from is not None]
        for member, post in zip(full, ELECTED if len(full) >= 7 else ELECTED[:1], strict=False):
            since = max(date(2026, 3, 1), member.party_age_from.first if member.party_age_from else self.today)
            take_post(member, unit, post, since=since, basis=ROSTER, by=None)
        began = date(2026, 3, 1) if kind is UnitKind.COOPERATIVE_BRANCH else date(2024, self.chance.randint(1, 12), 1)
        begin_term(unit, began_on=began, due_on=None, basis=ROSTER, by=None)
        self.live(people[len(ELECTED) :])

    def make_groups(self, unit: Unit) -> list[Unit | None]:
        return [
            create_unit(
                UnitKind.PARTY_GROUP,
                name=f"{unit.short_name}党支部{group_name}",
                short_name=f"{unit.short_name}{group_name}",
                parent=unit,
            )
            for group_name in ("第一小组", "第二小组")
        ]

    def enrol(self, person: dict[str, Any], unit: Unit, group: Unit | None) -> Member:
        since = max(person["joined"].first, date(2012, 1, 1))
        return enrol_member(**person, branch=unit, since=since, group=group, basis=ROSTER, by=None, at=self.at)

    def live(self, people: list[Member]) -> None:
        """Let a few members go away, move to another branch or die."""
        for member in people:
            draw = self.chance.random()
            since = self.today - timedelta(days=self.chance.randint(1, 300))
            last = member.confirmed or member.joined
            if last is None or last.first >= since:
                continue  # nothing happens before the 转正 that is entered already
            if draw < 0.03:
                kind = FactKind.AWAY if draw < 0.02 else FactKind.DIED
                fact = new_fact(member, kind, since, basis=ROSTER, by=None, at=self.at)
                add_fact(member, fact, by=None, at=self.at)
            elif draw < 0.04 and len(self.branches) > 1:
                to = self.branches[-2]
                transfer_member(member, to, since=since, basis="组织关系介绍信", by=None, at=self.at)
