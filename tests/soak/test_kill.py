"""kill -9 in the middle of writes: what was confirmed is there, once and whole; the chain holds; it starts again."""

import random

from sqlalchemy import select

from bench.client import new_key
from bench.rounds import bring_in_judges, fill_crowd, open_places
from bench.saving import crowd
from tests.soak.killing import Writer, kill_while_writing
from tests.support.log import log_entries
from xiqiao.appraisal.sheets.models import Mark
from xiqiao.audit.queries import first_error
from xiqiao.core.db import db
from xiqiao.home.suggestions.models import Suggestion


class Suggester(Writer):
    """Writer of suggestions. One that was sent and got no response may be stored or not, but only whole."""

    def __init__(self, login):
        super().__init__(login)
        self.statuses = {}

    def write(self):
        key = new_key()
        text = f"{key}：" + "请把会议通知提前两天发。" * random.randint(1, 300)
        self.statuses[text] = None
        self.statuses[text] = self.browser.suggest(key, text).status
        self.responses += 1


def test_acknowledged_writes_survive_a_killed_server(in_db, settings, amount):
    texts = select(Suggestion.text)
    former_texts = in_db(lambda: set(db.session.scalars(texts)))
    writers = [Suggester(login) for login in ("feng", "hebo", "mai", "gu")]
    for _ in range(amount(2, 200)):
        kill_while_writing(settings, writers)
    statuses = {text: status for writer in writers for text, status in writer.statuses.items()}
    accepted = [text for text, status in statuses.items() if status == 303]
    unconfirmed = {text for text, status in statuses.items() if status is None}
    assert len(accepted) > amount(0, 5000)
    with in_db:
        stored = [text for text in db.session.scalars(texts) if text not in former_texts | unconfirmed]
        assert sorted(stored) == sorted(accepted)
        logged_ids = [entry.ref_id for entry in log_entries("suggestion.made")]
        assert sorted(logged_ids) == sorted(db.session.scalars(select(Suggestion.id)))
        assert first_error() is None


class Scorer(Writer):
    """Judge who marks one line again and again, each time with a reason of its own."""

    def __init__(self, login, post):
        super().__init__(login)
        self.post = post
        self.confirmed_reasons = []

    def write(self):
        reason = f"{self.login} {self.post.path} 第 {self.responses} 次查看"
        version = str(self.responses + 1)
        response = self.browser.post(
            self.post.path, entry="1", reason=reason, drawn_from=version, token=self.post.token
        )
        assert response.status == 200
        self.confirmed_reasons.append(reason)
        self.responses += 1


def test_confirmed_marks_survive_a_kill_of_the_single_process(in_db, settings, amount):
    in_db(lambda: fill_crowd(bring_in_judges(), open_places(1)))
    posts, _ = crowd(settings)
    reasons = set()
    for line in range(amount(1, 20)):
        judges = [Scorer(login, posts[login][line]) for login in sorted(posts)[:5]]
        kill_while_writing(settings, judges, processes=1)
        reasons |= {reason for judge in judges for reason in judge.confirmed_reasons}
    with in_db:
        assert reasons
        assert reasons <= set(db.session.scalars(select(Mark.reason)))
        assert first_error() is None
