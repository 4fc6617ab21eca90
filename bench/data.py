"""An installation of its own, filled with invented data: the township a year on (scale 1), or ten of them."""

import os
import secrets
import shutil
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any

from sqlalchemy import func, select

from bench.bulk import add
from bench.matters import fill_matters
from bench.records import fill_records
from bench.rounds import fill_rounds
from xiqiao import create_app
from xiqiao.accounts.models import Account, Grant
from xiqiao.audit.models import ALGORITHM, NOTHING, Entry, canonical, hash_of, payload_of
from xiqiao.audit.queries import head
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.config import Settings, load_settings
from xiqiao.core.clock import at_minute, now
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.core.text.name_keys import pinyin_key, strokes_key
from xiqiao.demo.calendar import CalendarMaker
from xiqiao.demo.installing import install
from xiqiao.home.suggestions.models import Suggestion
from xiqiao.launch.launcher import prepare_instance
from xiqiao.operations.schema import known_revision, migrate, stored_revision
from xiqiao.organisation.queries import branches

#: Rows at scale 1.
ACCOUNTS, ENTRIES, SUGGESTIONS = 300, 20_000, 300
UNITS = 13
SURNAMES, GIVEN = (
    "陈梁李黄何林冯区潘关罗麦郭冼谭",
    ("家明", "丽华", "志强", "月好", "炳坤", "彩霞", "伟文", "小燕", "国权", "秀珍"),
)


def installation(scale: int, database_url: str = "", *, is_filled: bool = True) -> Settings:
    """Make an instance folder with a database of that many townships. `is_filled`: add the data of years."""
    instance = Path(tempfile.mkdtemp(prefix="xiqiao-bench-"))
    prepare_instance(instance)
    settings = load_settings({"XIQIAO_INSTANCE": str(instance), "DATABASE_URL": database_url})
    with create_app(settings).app_context():
        migrate()
        install(now(), size=scale if os.environ.get("TOWNSHIPS", "1") != "0" else 0)
        if scale and is_filled:
            fill(scale)
        db.engine.dispose()
    return settings


def kept_installation(scale: int, folder: Path, make: Callable[[int], Settings] = installation) -> Settings:
    """Return the installation of this scale in the folder, migrated to the newest schema. A missing one is made."""
    instance = folder.resolve() / str(scale)
    if not instance.exists():
        folder.mkdir(parents=True, exist_ok=True)
        shutil.move(make(scale).instance, instance)
    settings = load_settings({"XIQIAO_INSTANCE": str(instance)})
    with create_app(settings).app_context():
        if stored_revision() != known_revision():
            migrate()
            _optimize()
            db.session.commit()
        db.engine.dispose()
    return settings


def _optimize() -> None:
    """Renew the statistics of SQLite's query planner, as the nightly job does."""
    if db.engine.dialect.name == "sqlite":
        db.session.connection().exec_driver_sql("PRAGMA optimize")


def fill(scale: int) -> None:
    if db.engine.dialect.name == "sqlite":
        db.session.connection().exec_driver_sql("PRAGMA cache_size=-500000")  # KB; keeps the growing indexes in memory
    first = (db.session.scalar(select(func.max(Account.id))) or 0) + 1
    accounts = range(first, first + ACCOUNTS * scale)
    add(Account, (account(number) for number in accounts))
    add(Grant, (grant(number) for number in accounts))
    add(Suggestion, (suggestion(number, accounts) for number in range(SUGGESTIONS * scale)))
    fill_calendar(scale)
    if os.environ.get("RECORDS", "1") != "0":
        fill_records()
    fill_rounds(scale)
    fill_matters(scale)
    newest = head()
    add(Entry, entries(newest.seq, newest.hash, ENTRIES * scale))
    _optimize()
    db.session.commit()


def fill_calendar(scale: int) -> None:
    """Add a meeting of every branch each quarter: with party days 6,000 events for each township."""
    held_by = list(db.session.scalars(branches()))
    year = CalendarMaker({"zhou": db.session.scalars(select(Account).where(Account.login == "zhou")).one()}, now())
    since = year.today.replace(day=1)
    sample = replace(
        year.plan("每月5日主题党日", since),
        title="季度党员大会",
        theme=year.themes["三会一课"],
        kinds=[year.kinds["members_meeting"]],
        starts_at=at_minute(since, 19 * 60 + 30),
        ends_at=at_minute(since, 21 * 60 + 30),
    )
    for number in range(min(scale, len(held_by))):
        year.repeat(sample, RepeatRule(Repeat.QUARTERLY, day=15, month=1), since, held_by[number::scale])


def name_of(number: int) -> str:
    return SURNAMES[number % len(SURNAMES)] + GIVEN[number // len(SURNAMES) % len(GIVEN)]


def account(number: int) -> dict[str, Any]:
    name, at = name_of(number), moment(number)
    is_active = number % 10 != 0
    return {
        "id": number,
        "public_id": secrets.token_hex(8),
        "login": f"bench{number}",
        "name": name,
        "name_pinyin": pinyin_key(name),
        "name_strokes": strokes_key(name),
        "birth_month": f"{1950 + number % 50}-{1 + number % 12:02}",
        "unit_id": 1 + number % UNITS,
        "password_hash": "-" if is_active else None,
        "password_changed_at": at if is_active else None,
        "totp_last_step": 0,
        "opened_at": at,
        "version": 1,
    }


def grant(number: int) -> dict[str, Any]:
    return {
        "account_id": number,
        "role": Role.MEMBER,
        "unit_id": 1 + number % UNITS,
        "since": date(2024, 1, 1),
        "reason": "党员",
        "given_by_name": "岑安然",
        "given_at": moment(number),
    }


def suggestion(number: int, accounts: range) -> dict[str, Any]:
    author = accounts[number % len(accounts)]
    is_answered = number % 5 != 0
    return {
        "text": f"第 {number} 条：建议每月主题党日的日子提前两周就能在手机上看到，老党员好安排时间。",
        "page": "/",
        "author_id": author,
        "author_name": name_of(author),
        "made_at": moment(number),
        "answer": "已安排，谢谢。" if is_answered else None,
        "answered_by_name": "周小敏" if is_answered else None,
        "answered_at": moment(number) if is_answered else None,
        "version": 1,
    }


def moment(number: int) -> datetime:
    """Somewhere in the past two years."""
    return datetime(2024, 1, 1, tzinfo=UTC) + timedelta(minutes=number * 7919 % 1_000_000)


def entries(seq: int, prev: str, count: int) -> Iterator[dict[str, Any]]:
    """Yield valid entries that continue the chain, spread evenly over two years."""
    begin, step = datetime(2024, 1, 1, tzinfo=UTC), timedelta(days=730) / count
    signed_in = canonical({"device": "Windows 电脑 · 360 浏览器", "address": "10.1.2.3"})
    edited = canonical({"changes": {"姓名": ["何小明", "何晓明"], "手机": ["138****0001", "138****0002"]}})
    for number in range(count):
        is_edit = number % 4 == 3
        entry = {
            "seq": seq + 1 + number,
            "at": begin + number * step,
            "act": "account.edited" if is_edit else "account.signed_in",
            "actor_id": 1000 + number % 200,
            "actor_name": name_of(number % 150),
            "unit_path": NOTHING,
            "ref_kind": "account" if is_edit else NOTHING,
            "ref_id": 1 + number % 300 if is_edit else 0,
            "ref_title": name_of(number) if is_edit else NOTHING,
            "details": edited if is_edit else signed_in,
            "algorithm": ALGORITHM,
            "prev": prev,
        }
        prev = hash_of(payload_of(entry))
        yield {**entry, "hash": prev}
