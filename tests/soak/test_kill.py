"""kill -9 in the middle of writes: what was answered is there, once and whole; the chain holds; it starts again."""

from __future__ import annotations

import random

from sqlalchemy import select

from bench.client import new_key
from tests.log import log_entries
from tests.soak.killing import Writer, kill_while_writing
from xiqiao.audit.queries import first_fault
from xiqiao.core.db import db
from xiqiao.home.suggestions.actions import Suggestion


class Suggester(Writer):
    """Writer of suggestions. One that was sent and never answered may be stored or not, but only whole."""

    def __init__(self, login):
        super().__init__(login)
        self.statuses = {}

    def write(self):
        key = new_key()
        text = f"{key}：" + "请把会议通知提前两天发。" * random.randint(1, 300)
        self.statuses[text] = None
        self.statuses[text] = self.browser.suggest(key, text).status
        self.answers += 1


def test_acknowledged_writes_survive_a_killed_server(in_db, settings, amount):
    texts = select(Suggestion.text)
    former_texts = in_db(lambda: set(db.session.scalars(texts)))
    writers = [Suggester(login) for login in ("feng", "hebo", "mai", "gu")]
    for _ in range(amount(2, 200)):
        kill_while_writing(settings, writers)
    statuses = {text: status for writer in writers for text, status in writer.statuses.items()}
    accepted = [text for text, status in statuses.items() if status == 303]
    unanswered = {text for text, status in statuses.items() if status is None}
    assert len(accepted) > amount(0, 5000)
    with in_db:
        stored = [text for text in db.session.scalars(texts) if text not in former_texts | unanswered]
        assert sorted(stored) == sorted(accepted)
        logged_ids = [entry.ref_id for entry in log_entries("suggestion.made")]
        assert sorted(logged_ids) == sorted(db.session.scalars(select(Suggestion.id)))
        assert first_fault() is None
