"""Processor time of pages for a whole township, beside a plain Flask page: the table of `make bench`.

Asked in this process, without a server between; the least of nine rounds is what a page costs while nobody else works
on the machine. `python -m bench.township FOLDER` measures a demonstration that is there already, and writes in it.
ONLY=search measures the rows with this word.
"""

from __future__ import annotations

import gc
import os
import secrets
import shutil
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from itertools import count
from typing import Any

from sqlalchemy import select
from werkzeug.test import Client, TestResponse

from bench.data import installation
from bench.report import mark
from bench.yardsticks import plain
from tests.visitor import Visitor
from xiqiao import create_app
from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.sheets.models import ScoreSheet, SheetState
from xiqiao.appraisal.sheets.queries import judged_indicators, last_mark
from xiqiao.appraisal.sheets.tokens import token_of
from xiqiao.config import load_settings
from xiqiao.core.app import Intranet
from xiqiao.core.db import db
from xiqiao.meetings.models import AgendaItem, Meeting, MeetingState
from xiqiao.organisation.models import Unit

ROUNDS = 9
OFFICE, CLERK, MEMBER, JUDGE = "lin", "feng", "hebo", "gu"
#: Each kind of word that people type into the field for everything, as one types.
SEARCHED = {
    "a unit": "东一",
    "an event": "党课",
    "initials": "wjx",
    "a letter": "w",
    "written together": "东一党课",
    "a form of address": "老温",
    "a typing error": "温佳兴",
}
Ask = Callable[[], TestResponse]


@dataclass
class Cost:
    """One row of the table. `most`: the goal in milliseconds; `most_ratio`: as many times the plain page."""

    name: str
    ask: Ask
    most: float = 0
    most_ratio: float = 0
    times: list[float] = field(default_factory=list)

    @property
    def milliseconds(self) -> float:
        return min(self.times)

    def measure(self) -> None:
        begun = time.process_time()
        answer = self.ask()
        self.times.append((time.process_time() - begun) * 1000)
        if answer.status_code >= 400:
            raise RuntimeError(f"{self.name}: {answer.status}")


def main(folder: str = "") -> None:
    with ExitStack() as stack:
        if folder:
            settings = load_settings({"XIQIAO_INSTANCE": folder})
        else:
            print("generating a township …", file=sys.stderr, flush=True)
            settings = installation(1, is_filled=False)
            stack.callback(shutil.rmtree, settings.instance, ignore_errors=True)
        rows = costs(create_app(settings))
        gc.disable()  # else it comes in the middle of some page; at the end of a round nothing is left of it
        for _ in range(ROUNDS + 1):
            for row in rows:
                row.measure()
            gc.collect()
        for row in rows:
            del row.times[0]  # reads templates and statements for the first time
        show(rows)


def show(rows: Sequence[Cost]) -> None:
    plain_page = rows[0].milliseconds
    print(f"\n{'a township of 304 branches':48}{'CPU ms':>8}{'goal':>7}{'× plain page':>16}{'goal':>7}")
    for row in rows:
        ratio = row.milliseconds / plain_page
        of_time = f"{row.most:.0f} {mark(row.milliseconds <= row.most)}" if row.most else ""
        of_ratio = f"{row.most_ratio:.0f} {mark(ratio <= row.most_ratio)}" if row.most_ratio else ""
        print(f"{row.name:48}{row.milliseconds:8.2f}{of_time:>7}{ratio:16.1f}{of_ratio:>7}".rstrip())
    print(f"least of {ROUNDS}; the goals in milliseconds are for an idle machine")


def costs(app: Intranet) -> list[Cost]:
    """Measure the pages, the plain one first."""
    visitors = {login: Visitor(app) for login in (OFFICE, CLERK, MEMBER, JUDGE)}
    for login, visitor in visitors.items():
        visitor.sign_in_as(login)

    tokens = {login: visitor.token() for login, visitor in visitors.items()}

    def opened(login: str, path: str, *, is_part: bool = False) -> Ask:
        return lambda: visitors[login].client.get(path, headers=visitors[login].headers(is_part))

    with app.app_context():
        yardstick = Client(plain(db.engine), TestResponse)
        town = db.session.scalars(select(Unit.id).where(Unit.parent_id.is_(None))).one()
        own = select(Meeting).join(Unit).where(Unit.short_name == "东一").order_by(Meeting.day.desc())
        final = db.session.scalars(own.where(Meeting.state == MeetingState.FINAL)).first()
        autosave, mark = an_autosave(visitors[CLERK], tokens[CLERK], own), a_mark(visitors[JUDGE], tokens[JUDGE])
        rows = [
            Cost("plain Flask page, 50 rows", lambda: yardstick.get("/")),
            Cost("desk of the office", opened(OFFICE, "/"), 30),
            Cost("全镇一页", opened(OFFICE, "/town"), 30),
            Cost("应开会议 of the town", opened(OFFICE, f"/duties/{town}"), 30),
            Cost("desk of a clerk", opened(CLERK, "/"), 18),
            Cost("a final record", opened(CLERK, f"/meetings/{final.id}"), 18),
            Cost("desk of a member", opened(MEMBER, "/"), 12),
            Cost("desk of a judge", opened(JUDGE, "/"), 12),
            Cost("own calendar", opened(MEMBER, "/calendar"), 12),
            Cost("calendar, list of the town", opened(OFFICE, "/calendar?scope=town"), 18),
            Cost("calendar, month of the town", opened(OFFICE, "/calendar/month?scope=town"), 18),
            Cost("50 records", opened(OFFICE, "/meetings"), most_ratio=12),
            Cost("saving a mark", mark, 6),
            Cost("an autosave", autosave, 12),
            *(
                Cost(f"search for everything, {kind}, {who}", opened(login, f"/find?words={words}", is_part=True), 15)
                for kind, words in SEARCHED.items()
                for who, login in (("office", OFFICE), ("clerk", CLERK), ("member", MEMBER))
            ),
        ]
        db.session.rollback()
    return [rows[0], *(row for row in rows[1:] if os.environ.get("ONLY", "") in row.name)]


def an_autosave(visitor: Visitor, token: str, own: Any) -> Ask:
    """Half a page of minutes, with another word at its end each time; the answer says anew what stands beside it."""
    draft = db.session.scalars(own.where(Meeting.state == MeetingState.DRAFT)).first()
    item = db.session.scalars(select(AgendaItem).where(AgendaItem.sitting_id == draft.sitting_id)).first()
    path, name, title = f"/meetings/{draft.id}/items/{item.id}", f"item{item.id}", item.title
    versions = count(item.version)
    headers = {**visitor.headers(True), "HX-Current-URL": f"http://localhost/meetings/{draft.id}/minutes"}

    def ask() -> TestResponse:
        written = {
            "title": title,
            "text": "讨论路灯、鱼塘和慰问名单。" * 50 + secrets.token_hex(4),
            "version": next(versions),
        }
        fields = {f"{name}-{key}": value for key, value in written.items()}
        return visitor.client.post(path, data={"csrf_token": token, **fields}, headers=headers)

    return ask


def a_mark(visitor: Visitor, token: str) -> Ask:
    """Return a request for a mark on a judge's open sheet, another one each time."""
    sheets = (
        select(ScoreSheet, Round)
        .join(ScoreSheet.judge)
        .join(Judge.account)
        .join(ScoreSheet.station)
        .join(Station.round)
    )
    open_ones = sheets.where(Account.login == JUDGE, ScoreSheet.state == SheetState.DRAFT, Round.stage == Stage.SCORING)
    sheet, round_ = db.session.execute(open_ones.order_by(ScoreSheet.id).limit(1)).one()
    indicator = next(each for each in judged_indicators(round_) if each.kind is IndicatorKind.MANUAL)
    last = last_mark(sheet_id=sheet.id, indicator_id=indicator.id)
    path, of_sheet = f"/sheets/{sheet.station_id}/marks/{indicator.id}", token_of(sheet)
    numbers = count(last.number if last else 0)

    def ask() -> TestResponse:
        number = next(numbers)
        said = {"entry": str(number % 2), "reason": secrets.token_hex(4), "drawn_from": number, "token": of_sheet}
        return visitor.client.post(path, data={"csrf_token": token, **said}, headers=visitor.headers(True))

    return ask


if __name__ == "__main__":
    main(*map(str, sys.argv[1:2]))
