"""Fifty judges who save at once: how long each waits for a response, and whether a mark is lost."""

import random
import threading
import time
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from itertools import islice

from sqlalchemy import func, select

from bench.client import Browser
from bench.rounds import CROWD, CROWDED
from bench.serving import Server
from xiqiao import create_app
from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Judge, Round
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.appraisal.sheets.tokens import token_of
from xiqiao.config import Settings
from xiqiao.core.db import db

#: How often each of them marks each indicator of the sheet.
TIMES = 2
#: Shortest and longest time between two marks of a real judge.
PAUSE_SECONDS = (2, 3)


@dataclass(frozen=True)
class Post:
    """Where a judge saves a mark, and the proof that it is of the own sheet."""

    path: str
    token: str


@dataclass(frozen=True)
class Saving:
    """Of all saves: how many a second, how long they took. `refused`: told to try again; `lost`: said to be saved.

    `first_milliseconds`: the p95 of the first save of each, when all press at the same moment.
    """

    judges: int
    per_second: float
    cpu_milliseconds: float
    median_milliseconds: float
    p95_milliseconds: float
    first_milliseconds: float
    refused: int
    lost: int
    seconds: float


def saving_at_once(
    server: Server,
    judges: int = CROWD,
    meanwhile: AbstractContextManager[None] | None = None,
    *,
    is_paced: bool = False,
) -> Saving:
    """Measure saving while each judge saves mark after mark, and `meanwhile` is entered.

    Paced judges pause before each mark, and give it once. They are the last of the crowd, so that one installation
    has empty sheets for a run of each kind.
    """
    posts, before = crowd(server.settings)
    posts = dict(islice(sorted(posts.items(), reverse=is_paced), judges))
    repeats = 1 if is_paced else TIMES
    browsers = {login: Browser(server.port, login) for login in posts}
    times: dict[str, list[float]] = {login: [] for login in posts}

    def save(login: str) -> None:
        chance = random.Random(login)
        for number in range(1, repeats + 1):
            for post in posts[login]:
                if is_paced:
                    time.sleep(chance.uniform(*PAUSE_SECONDS))
                begun = time.monotonic()
                response = browsers[login].post(
                    post.path, entry=str(number), reason="现场看到", drawn_from=str(number), token=post.token
                )
                if response.status == 200:
                    times[login].append(time.monotonic() - begun)

    threads = [threading.Thread(target=save, args=(login,)) for login in posts]
    cpu, begun = server.cpu_seconds(), time.monotonic()
    with meanwhile or nullcontext():
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
    elapsed, taken = time.monotonic() - begun, sorted(each for own in times.values() for each in own)
    first = sorted(own[0] for own in times.values() if own)
    count, after = len(taken), crowd(server.settings)[1]
    wanted = sum(len(own) for own in posts.values()) * repeats
    return Saving(
        len(posts),
        count / elapsed,
        (server.cpu_seconds() - cpu) * 1000 / count,
        taken[count // 2] * 1000,
        taken[int(count * 0.95)] * 1000,
        first[int(len(first) * 0.95)] * 1000,
        refused=wanted - count,
        lost=count - (after - before),
        seconds=elapsed,
    )


def crowd(settings: Settings) -> tuple[dict[str, list[Post]], int]:
    """Login → where that judge saves each mark; and how many marks there are in all, older versions included."""
    sheets = (
        select(ScoreSheet, Account.login, Round)
        .join(ScoreSheet.judge)
        .join(Judge.account)
        .join(Judge.round)
        .where(Round.title.in_(CROWDED))
    )
    posts = {}
    with create_app(settings).app_context():
        for sheet, login, round_ in db.session.execute(sheets).all():
            token, indicators = token_of(sheet), judged_indicators(round_)
            posts[login] = [Post(f"/sheets/{sheet.station_id}/marks/{each.id}", token) for each in indicators]
        count = db.session.scalar(select(func.count()).select_from(Mark)) or 0
        db.session.remove()
        db.engine.dispose()
    return posts, count
