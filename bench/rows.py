"""The rows of the table: who asks for what. Later features add theirs here."""

import os
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from bench.client import Browser, Response, new_key
from bench.yardsticks import BARE, CONSTANT

TEXT = "建议每月主题党日的日子提前两周就能在手机上看到，老党员好安排时间。"
#: The auditor's page number one thousand, or a quarter down where there are fewer.
PAGE_SIZE, DEEP_PAGE = 50, 1000


Known = dict[str, Any]
Fields = Callable[[Known], dict[str, str]]


@dataclass(frozen=True)
class Row:
    """`login` is who asks (None: nobody). `is_daily`: people open it every day.

    The path may name what `known` holds of the served data. `post`: the fields of a POST, new ones each time. `has_it`:
    the asker shows the version it has, and is told that nothing changed. `is_part`: HTMX asks. `uses_up`: a list of
    `known`, of which each request takes one.
    """

    name: str
    login: str | None
    path: str
    is_daily: bool = True
    post: Fields | None = None
    has_it: bool = False
    is_part: bool = False
    uses_up: str = ""

    def ask(self, browser: Browser, known: Known) -> Response:
        path, fields = self.asked(known)
        if fields is not None:
            return browser.post(path, **fields)
        return browser.request("GET", path, more=self.headers(known))

    def asked(self, known: Known) -> tuple[str, dict[str, str] | None]:
        """Return the URL, and the fields of a POST."""
        names = {**known, **({self.uses_up: known[self.uses_up].pop()} if self.uses_up else {})}
        fields = self.post(names) if self.post is not None else None
        return self.path.format(**names), fields

    def headers(self, known: Known) -> dict[str, str]:
        shown = {"If-None-Match": known["feed_tag"]} if self.has_it else {}
        return shown | ({"HX-Request": "true"} if self.is_part else {})


def deep_page(entries: int) -> str:
    """Return the parameter for a deep page of the log."""
    return str(max(entries - PAGE_SIZE * DEEP_PAGE, entries * 3 // 4))


def a_suggestion(_known: Known) -> dict[str, str]:
    return {"form_key": new_key(), "text": TEXT, "page": "/"}


def a_leave(known: Known) -> dict[str, str]:
    """Another reason each time: the same answer again would write nothing."""
    return {"form_key": new_key(), "answer": "excused", "reason": new_key(), "hours": known["hours"]}


def an_autosave(known: Known) -> dict[str, str]:
    """Half a page, with another word at its end each time. The versions are an iterator: each save makes the next."""
    written = {"title": "研究年底慰问名单", "text": TEXT * 20 + new_key(), "version": str(next(known["versions"]))}
    return {f"item{known['item']}-{name}": value for name, value in written.items()}


def a_signature(known: Known) -> dict[str, str]:
    """登记纸质签字, of what was seen."""
    return {"seen": known["ready"]["seen"], "signed_on": known["ready"]["day"]}


def a_mark(known: Known) -> dict[str, str]:
    """Another one each time, with the version of the one before."""
    number = next(known["marks"])
    return {"entry": str(number % 2 + 1), "reason": new_key(), "drawn_from": str(number), "token": known["token"]}


def a_sheet(known: Known) -> dict[str, str]:
    return {"token": known["filled"]["token"], "version": "1"}


ALL = (
    Row("bare WSGI", None, BARE, is_daily=False),
    Row("Flask constant", None, CONSTANT, is_daily=False),
    Row("sign-in page", None, "/sign-in"),
    Row("dashboard of a member", "hebo", "/"),
    Row("dashboard of the manager", "lin", "/"),
    Row("dashboard of the system administrator", "axi", "/"),
    Row("own account", "hebo", "/me"),
    Row("suggestions of the office", "lin", "/suggestions"),
    Row("accounts, 50 rows", "axi", "/accounts"),
    Row("one rule", "lin", "/rules/accounts.idle_minutes"),
    Row("audit, first page", "ashen", "/log"),
    Row("audit, page 1,000", "ashen", "/log?before={before}"),
    Row("audit, one person", "ashen", "/log?actor=%E9%99%88%E5%AE%B6%E6%98%8E&before={before}"),
    Row("audit, one act", "ashen", "/log?act=account.edited&before={before}"),
    Row("audit, one thing", "ashen", "/log?thing=account+12&before={before}"),
    Row("audit, one month", "ashen", "/log?since=2025-3-1&until=2025-3-31&before={before}"),
    Row("audit, an act that never happened", "ashen", "/log?act=backup.made&before={before}"),
    Row("network, first level", "hebo", "/network"),
    Row("network, a village opened", "hebo", "/units/3"),
    Row("network, search", "hebo", "/network?words=qd"),
    Row("unit page of a branch", "feng", "/units/4"),
    Row("unit page of the town", "lin", "/units/1"),
    Row("members, 50 rows", "lin", "/members"),
    Row("members, search", "lin", "/members?words=chenjia"),
    Row("roll of a branch", "feng", "/units/4/roll"),
    Row("figures of the town", "lin", "/units/1/figures"),
    Row("figures of the town, 2020", "chen", "/units/1/figures?on=2020-1-1"),
    Row("figures of a branch", "feng", "/units/4/figures"),
    Row("who stands behind a figure", "lin", "/units/1/figures/people?age=61&sex=female"),
    Row("probations that end", "lin", "/lists/probation"),
    Row("fifty years, this year", "lin", "/lists/fifty-years"),
    Row("party birthdays, 200 rows", "lin", "/lists/party-birthdays?month=7"),
    Row("to visit, 200 rows", "lin", "/lists/to-visit"),
    Row("to visit, a branch", "feng", "/lists/to-visit"),
    Row("terms that end", "lin", "/network/terms"),
    Row("first week", "lin", "/first-week", is_daily=False),
    Row("calendar, own list", "hebo", "/calendar"),
    Row("calendar, list of the town", "hebo", "/calendar?scope=town"),
    Row("calendar, month", "hebo", "/calendar/month"),
    Row("calendar, month of the town", "lin", "/calendar/month?scope=town"),
    Row("calendar, year of the town", "lin", "/calendar/year?scope=town", is_daily=False),
    Row("calendar, behind a gathered line", "lin", "/calendar/day/{party_day}?scope=town&series={series}"),
    Row("an event", "hebo", "/calendar/events/1"),
    Row("own feed", None, "/feeds/{feed}.ics"),
    Row("own feed, unchanged (304)", None, "/feeds/{feed}.ics", has_it=True),
    Row("records, 50 rows", "lin", "/meetings"),
    Row("records of a branch", "feng", "/meetings"),
    Row("a record with a vote", "feng", "/meetings/{record}"),
    Row("the same, to be printed", "feng", "/meetings/{record}/documents/print", is_daily=False),
    Row("attendance sheet", "feng", "/meetings/{draft}/attendance"),
    Row("minutes, being written", "feng", "/meetings/{draft}/minutes"),
    Row("duties of a branch", "feng", "/duties/4"),
    Row("duties of a village", "wen", "/duties/3"),
    Row("duties of the town", "lin", "/duties/1", is_daily=False),
    Row("matters, 50 rows", "lin", "/matters"),
    Row("matters of a village", "wen", "/matters"),
    Row("matters, those done", "lin", "/matters?state=done"),
    Row("a matter", "wen", "/matters/{matter}"),
    Row("search for everything, as one types", "lin", "/find?words=%E4%B8%9C%E4%B8%80", is_part=True),
    Row("search for everything, initials", "feng", "/find?words=wjx", is_part=True),
    Row("search for everything, a day", "lin", "/find?words=12%E6%9C%8828%E6%97%A5", is_part=True),
    Row("search, a rare word", "lin", "/search?words=%E7%99%BE%E6%BB%98%E6%A1%A5%E5%A4%B4"),
    Row("search, a common word", "lin", "/search?words=%E5%85%9A%E8%B4%B9", is_daily=False),
    Row("search, two words", "lin", "/search?words=%E9%B1%BC%E5%A1%98+%E5%85%9A%E8%B4%B9", is_daily=False),
    Row("search in one's own branch", "feng", "/search?words=%E5%85%9A%E8%B4%B9", is_daily=False),
    Row("POST a leave", "hebo", "/calendar/events/1/reply", is_daily=False, post=a_leave),
    Row("POST an autosave", "feng", "/meetings/{draft}/items/{item}", is_daily=False, post=an_autosave),
    Row(
        "POST a signature: finalised",
        "lin",
        "/meetings/{ready[id]}/confirmation/paper",
        is_daily=False,
        post=a_signature,
        uses_up="ready",
    ),
    Row("appraisal, results 50 × 7 × 10", "lin", "/rounds/{small}/results", is_daily=False),
    Row("appraisal, results 120 × 7 × 22", "lin", "/rounds/{great}/results", is_daily=False),
    Row("appraisal, a star explained", "lin", "/stations/{derived}/star", is_daily=False),
    Row("appraisal, sheets that were handed in", "lin", "/rounds/{scored}/progress", is_daily=False),
    Row("appraisal, a sheet of 22", "judge-11", "/sheets/{marked}", is_daily=False),
    Row("appraisal, POST a mark", "judge-11", "/sheets/{marked}/marks/{indicator}", is_daily=False, post=a_mark),
    Row(
        "appraisal, POST a submission",
        "judge-8",
        "/sheets/{filled[station]}/submission",
        is_daily=False,
        post=a_sheet,
        uses_up="filled",
    ),
    Row("POST a suggestion", "feng", "/suggestions/new", is_daily=False, post=a_suggestion),
)
#: ONLY=appraisal: the yardsticks and the rows with this word.
ROWS = tuple(row for row in ALL if row.path in (BARE, CONSTANT) or os.environ.get("ONLY", "") in row.name)
