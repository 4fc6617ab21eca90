"""Places (阵地), lecturers and routes of the demonstration. Their stories are invented."""

from datetime import date, timedelta

from sqlalchemy import select

from xiqiao.accounts.models import Account
from xiqiao.core.db import db
from xiqiao.demo.material import rows_of
from xiqiao.demo.township import units_by_short_name
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.resources.actions import add_resource, close
from xiqiao.resources.models import Lecturer, Place, PlaceAccess, PlaceKind, Route, Stop
from xiqiao.resources.routes.actions import add_stop

#: Kinds of places on the ground floor or with a lift.
STEPLESS = frozenset({PlaceKind.SERVICE_CENTRE, PlaceKind.PARTY_SCHOOL, PlaceKind.RED_SITE})


def make_resources(accounts: dict[str, Account], today: date) -> None:
    """Enter places, routes and lecturers as the office does. One place is under repair."""
    by = accounts["zhou"]
    units = units_by_short_name()
    places = {row["name"]: add_place(row, units[row["unit"]], by) for row in rows_of("places")}
    under_repair = places["樵东村旧粮仓活动室"]
    close(
        under_repair,
        on=today - timedelta(days=30),
        reason="房屋维修，活动改在党群服务中心",
        version=under_repair.version,
        today=today,
        by=by,
    )
    routes = {row["name"]: add_resource(Route(**row, stops=[]), by=by) for row in rows_of("routes")}
    for row in rows_of("stops"):
        route = routes[row.pop("route")]
        place_name = row.pop("place")
        place = places.get(place_name)
        # The other columns are fields of `Stop`. Only those of minutes and metres have cells of digits alone.
        values = {key: int(cell) if cell.isdecimal() else cell for key, cell in row.items()}
        add_stop(route, Stop(place=place, name="" if place else place_name, **values), by=by)
    for row in rows_of("lecturers"):
        add_lecturer(row, units[row["unit"]], by)


def add_place(row: dict[str, str], unit: Unit, by: Account) -> Place:
    kind = PlaceKind(row["kind"])
    values = row | {
        "kind": kind,
        "unit": unit,
        "capacity": int(row.get("capacity", 0)) or None,
        "access": PlaceAccess(row["access"]),
        "accessibility": "出入口无台阶，有无障碍卫生间" if kind in STEPLESS else "",
        "contact": f"{unit.short_name}值班",
        "phone": "075786800000",
    }
    return add_resource(Place(**values), by=by)


def add_lecturer(row: dict[str, str], unit: Unit, by: Account) -> None:
    members = select(Member).where(Member.name == row["name"]).order_by(Member.id)
    lecturer = Lecturer(
        name=row["name"],
        unit=unit,
        introduction=row["introduction"],
        phone=row.get("phone"),
        topics=tuple(row["topics"].split("；")),
        audiences=tuple(row["audiences"].split("；")),
        member=db.session.scalars(members).first() if row["is_member"] == "yes" else None,
    )
    add_resource(lecturer, by=by)


def add_stations(count: int, *, by: Account) -> None:
    """Enter a 经济社党群服务站 for the first `count` cooperative branches that have none."""
    with_station = select(Place.unit_id).where(Place.kind == PlaceKind.SERVICE_STATION)
    units = select(Unit).where(Unit.kind == UnitKind.COOPERATIVE_BRANCH, Unit.id.not_in(with_station))
    for number, unit in enumerate(db.session.scalars(units.order_by(Unit.id).limit(count))):
        address = f"{unit.short_name}{('祠堂旁', '鱼塘边', '村心公园')[number % 3]}"
        station = Place(
            name=f"{unit.short_name}经济社党群服务站",
            kind=PlaceKind.SERVICE_STATION,
            unit=unit,
            address=address,
            capacity=20 + number % 4 * 10,
            access=PlaceAccess.OPEN,
        )
        add_resource(station, by=by)
