"""Steps of the jobs that `bench.locks` measures: requests that are prepared now, and sent when they are timed."""

import re
from collections.abc import Callable, Generator, Iterable, Sequence
from io import BytesIO
from typing import Any, NamedTuple

from openpyxl import Workbook
from werkzeug.test import TestResponse

from tests.support.visitor import Visitor
from xiqiao.core.app import Intranet
from xiqiao.jobs.worker import run_next_job

Steps = Generator[tuple[str, Callable[[], object]]]


class Job(NamedTuple):
    steps: Callable[[Intranet, int], Steps]
    usual_size: int


def signed_in(app: Intranet, login: str = "lin") -> Visitor:
    visitor = Visitor(app)
    visitor.sign_in_as(login)
    return visitor


def posting(
    visitor: Visitor, path: str, status: int | None = 303, headers: dict | None = None, **fields: Any
) -> Callable[[], TestResponse]:
    """Return a step that posts these fields. Unlike `Visitor.post`, it does not parse the page."""
    data = {"csrf_token": visitor.token(), **fields}

    def send() -> TestResponse:
        response = visitor.client.post(path, data=data, headers=headers)
        if status not in (None, response.status_code):
            words = " ".join(re.sub("<[^>]*>", " ", response.text.partition("<main")[2]).split())
            raise RuntimeError(f"{path}: {response.status_code} {words[:500]}")
        return response

    return send


def undoing(visitor: Visitor) -> Callable[[], TestResponse]:
    """Return a step that undoes the visitor's last act."""
    with visitor.client.session_transaction() as cookie:
        offer = next(text for kind, text in reversed(cookie.pop("_flashes")) if kind == "undo")
    return posting(visitor, offer.split()[-1])


def workbook(header: str, rows: Iterable[Sequence[object]]) -> bytes:
    book = Workbook(write_only=True)
    sheet = book.create_sheet()
    for row in (header.split(), *rows):
        sheet.append(row)
    stream = BytesIO()
    book.save(stream)
    return stream.getvalue()


def confirming(office: Visitor, path: str) -> Callable[[], TestResponse]:
    page = office.open(path)
    if f"{path}/confirm" not in page.html:
        raise RuntimeError(f"{path}: {page.words[:500]}")
    return posting(office, f"{path}/confirm", **page.form(f"{path}/confirm")["fields"])


def run_jobs(app: Intranet) -> None:
    with app.app_context():
        while run_next_job():
            pass
