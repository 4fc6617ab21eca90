"""Invented rosters, and their import through a real server."""

import random
import re
import time
from io import BytesIO
from typing import Any

from openpyxl import Workbook
from sqlalchemy import select

from bench.client import Browser, Response
from xiqiao import create_app
from xiqiao.config import Settings
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.demo.random_township import invent_member
from xiqiao.members.models import Member
from xiqiao.organisation.models import BRANCH_FORMS, Unit

HEAD = ("姓名", "性别", "出生年月", "所在支部", "入党日期", "转正日期", "手机")


def invented(settings: Settings, count: int) -> list[tuple[dict[str, Any], str]]:
    """People whom the register does not know, spread over its branches."""
    chance = random.Random(7)
    with create_app(settings).app_context():
        known = db.session.execute(select(Member.name, Member.birth)).all()
        taken = {(name, birth.iso[:7]) for name, birth in known if birth}
        branches = db.session.scalars(
            select(Unit.name).where(Unit.form.in_(BRANCH_FORMS), Unit.is_functional.is_(False)).order_by(Unit.path)
        ).all()
        db.session.remove()
        db.engine.dispose()
    return [(invent_member(chance, taken, today()), branches[number % len(branches)]) for number in range(count)]


def workbook(people: list[tuple[dict[str, Any], str]]) -> bytes:
    """Return the roster as an Excel file."""
    book = Workbook(write_only=True)
    sheet = book.create_sheet("党员名册")
    sheet.append(["西樵镇党员名册"])
    sheet.append(HEAD)
    for life, branch in people:
        birth, joined = life["birth"].iso, life["joined"].iso
        confirmed = life["confirmed"].iso if life["confirmed"] else None
        sheet.append([life["name"], life["sex"].label, birth, branch, joined, confirmed, life["phone"]])
    stream = BytesIO()
    book.save(stream)
    return stream.getvalue()


def import_roster(office: Browser, content: bytes) -> None:
    """Upload a roster, wait for its preview, and confirm it."""
    batch = done(office.upload("/imports/members/new", content, "名册.xlsx", day="2026-1-1")).headers["location"]
    done(office.post(f"{batch}/confirm", **wait_for(office, batch)))


def wait_for(office: Browser, batch: str) -> dict[str, str]:
    """Wait until the worker has read the list, and return the field that names its preview."""
    while 'id="progress"' in (page := office.get(batch).text):
        time.sleep(0.2)
    return dict(re.findall(r'name="(drawn_from)"[^>]* value="(\w+)"', page))


def done(response: Response) -> Response:
    if response.status != 303:
        raise RuntimeError(f"{response.status}: {response.text[:2000]}")
    return response
