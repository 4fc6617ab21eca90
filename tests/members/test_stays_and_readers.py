"""The ways of being at a branch, present and ended, against who reads and edits a person's page."""

from datetime import date
from io import BytesIO
from itertools import product

import pytest
from openpyxl import load_workbook

from tests.members.people import enrol, enter, transfer
from tests.members.register.helpers import correct, undo_fact
from tests.members.stays import ESTATE, LAST_DAY, outsider, staff, stop
from tests.organisation.helpers import branch
from tests.support.cast import account, member, person, unit
from tests.support.visitor import links_on
from xiqiao.core.authority import verdict
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.facts import ON_ROLL, STAYS, FactKind
from xiqiao.members.models import Visit
from xiqiao.members.search import members_found
from xiqiao.members.visits.queries import visible_visits
from xiqiao.organisation.models import UnitKind

OWN, HOST = "西一", "东二"
PLACES = {FactKind.AFFILIATION: OWN, FactKind.HOSTED: HOST, FactKind.PARTICIPATION: ESTATE}
#: Login of a clerk at each place and at the unit above it.
CLERKS = {OWN: ("own", "jie"), HOST: ("host", "wen"), ESTATE: ("estate", "community")}
NEVER, ENDED, NOW = "无", "曾", "现"
#: The stays in the order of `PLACES`, and the branch that keeps the page.
TABLE = {
    (NOW, NEVER, NEVER): OWN,
    (NOW, NEVER, ENDED): OWN,
    (NOW, NEVER, NOW): OWN,
    (NOW, ENDED, NEVER): OWN,
    (NOW, ENDED, ENDED): OWN,
    (NOW, ENDED, NOW): OWN,
    (NOW, NOW, NEVER): OWN,
    (NOW, NOW, ENDED): OWN,
    (NOW, NOW, NOW): OWN,
    (ENDED, NEVER, NEVER): OWN,
    (ENDED, NEVER, ENDED): OWN,
    (ENDED, NEVER, NOW): OWN,
    (ENDED, ENDED, NEVER): OWN,
    (ENDED, ENDED, ENDED): OWN,
    (ENDED, ENDED, NOW): OWN,
    (ENDED, NOW, NEVER): OWN,
    (ENDED, NOW, ENDED): OWN,
    (ENDED, NOW, NOW): OWN,
    (NEVER, NOW, NEVER): HOST,
    (NEVER, NOW, ENDED): HOST,
    (NEVER, NOW, NOW): HOST,
    (NEVER, ENDED, NEVER): HOST,
    (NEVER, ENDED, ENDED): HOST,
    (NEVER, ENDED, NOW): HOST,
    (NEVER, NEVER, NOW): ESTATE,
    (NEVER, NEVER, ENDED): ESTATE,
}
#: Rules that depend on `Member.branch`.
RULES = ("read_member", "keep_member", "read_phone", "keep_card", "keep_visit", "enter_pledge", "withdraw_pledge")


def with_stays(row):
    """Enter a person who is named after her row. Each stay begins a year after that of the kind before."""
    stays = [(kind, state) for kind, state in zip(PLACES, row, strict=True) if state != NEVER]
    (first_kind, _), *later_stays = stays
    holder = enrol(f"莫{''.join(row)}", short=PLACES[first_kind], kind=first_kind, phone="13800002001")
    for year, (kind, _) in enumerate(later_stays, 2021):
        enter(holder, kind, f"{year}-01-01", place=unit(PLACES[kind]))
    for kind, state in stays:
        if state == ENDED and kind is FactKind.AFFILIATION:
            transfer(holder, None, days=(today() - LAST_DAY).days, destination="外市")
        elif state == ENDED:
            stop(holder, kind)
    return holder


def open_clerks():
    for login, short in {"own": OWN, "host": HOST, "estate": ESTATE, "community": "樵园社区"}.items():
        staff(login, short)


def test_table_has_a_row_for_every_combination_of_stays():
    assert {*PLACES} == {*ON_ROLL} == {*STAYS} - {FactKind.GROUP}  # a 党小组 lies within a 组织关系
    assert {*TABLE, (NEVER,) * len(PLACES)} == {*product((NEVER, ENDED, NOW), repeat=len(PLACES))}


def test_only_the_keeping_branch_and_its_superior_have_rights_visits_and_hits(app, context):
    open_clerks()
    people = {row: with_stays(row) for row in TABLE}
    for holder in people.values():
        visit = Visit(member=holder, purpose="慰问", planned_for=LAST_DAY, planned_by_name="周小敏")
        visit.made_on, visit.made_by = date(2024, 1, 1), "周小敏"
        db.session.add(visit)
    db.session.commit()
    for place, logins in CLERKS.items():
        for clerk in map(person, logins):
            visited = {visit.member_id for visit in db.session.scalars(visible_visits(clerk))}
            for row, keeper in TABLE.items():
                holder = member(people[row].name)
                rights = {rule: bool(verdict(rule, clerk, holder)) for rule in RULES}
                with app.test_request_context():
                    rights |= {"visit": holder.id in visited, "search": any(members_found(clerk, [holder.name]))}
                assert rights == dict.fromkeys(rights, keeper == place), (row, clerk.login)


def test_only_the_keeping_branch_opens_lists_and_downloads_a_person(visitor, in_db):
    with in_db:
        open_clerks()
        ids = {row: with_stays(row).id for row in TABLE}
        unit_ids = {place: unit(place).id for place in CLERKS}
    for place, (login, _) in CLERKS.items():
        clerk = visitor(login)
        kept = {row for row, keeper in TABLE.items() if keeper == place}
        listed = links_on(clerk.open("/members?standing=all&words=莫"))
        assert {row for row in TABLE if f"/members/{ids[row]}" in listed} == kept, place
        for row, member_id in ids.items():
            clerk.open(f"/members/{member_id}", status=200 if row in kept else 404)
        download = clerk.fill_in(f"/units/{unit_ids[place]}/roster", status=200, reason="上报", with_phone="y")
        names = {cells[0] for cells in load_workbook(BytesIO(download.response.data)).active.values}
        on_roster = {row for row in kept if row[0] == NOW or (place == ESTATE and row[2] == NOW)}
        assert {row for row in TABLE if f"莫{''.join(row)}" in names} == on_roster, place


def test_page_stays_with_the_last_of_several_branches_of_one_kind(context):
    market = branch("商圈", kind=UnitKind.ENTERPRISE_BRANCH, is_functional=True)
    mover, visiting = stop(outsider("莫搬家")), outsider("莫串门")
    enter(mover, FactKind.PARTICIPATION, "2025-07-01", place=market)
    enter(visiting, FactKind.PARTICIPATION, "2021-01-01", "2021-02-01", market)
    correct(visiting, FactKind.PARTICIPATION, 0, until=LAST_DAY)
    mistaken = with_stays((NEVER, NOW, NOW))
    undo_fact(mistaken, FactKind.HOSTED)
    assert [holder.branch_id for holder in (mover, visiting, mistaken)] == [market.id, *[unit(ESTATE).id] * 2]


@pytest.mark.long
def test_upgrade_returns_stored_pages_to_the_keeping_branch(app, in_db):
    with in_db:
        standings = {}
        for row in TABLE:
            holder = with_stays(row)
            standings[row] = holder.standing
            if not holder.is_present and row[1:] != (NEVER, NEVER):  # as earlier releases stored it
                holder.branch_id = unit(HOST if row[2] == NEVER else ESTATE).id
        db.session.flush()
        staff("leaver", HOST, Role.MEMBER, holder=member(f"莫{ENDED}{NOW}{NEVER}"))
    assert app.test_cli_runner().invoke(args=["upgrade"]).exit_code == 0
    with in_db:
        people = {row: member(f"莫{''.join(row)}") for row in TABLE}
        assert {row: holder.branch.short_name for row, holder in people.items()} == TABLE
        assert {row: holder.standing for row, holder in people.items()} == standings
        assert account("leaver").unit_id == unit(OWN).id
