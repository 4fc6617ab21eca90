"""Lists as offices have them: how much is asked, what comes in, and that nothing else does.

Nobody who left, nothing that was void, no row lost; what is proposed is sent as it stands, unless the table says more.
"""

import tomllib
from datetime import date

from sqlalchemy import update

from tests.imports.books import LISTS
from tests.imports.staged import open_questions, read_now, taken_in
from tests.support.batches import outcomes
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches.forms import answers_form, column_answers
from xiqiao.imports.batches.rereading import read_with_answers
from xiqiao.imports.headers.rows import header_question
from xiqiao.imports.importers import Action, importers

#: The question about a new 预备党员. It is not counted, since it does not depend on a list's layout.
HOW_ARRIVED = "是新发展的，还是转入的"


def answer_all(batch, said):
    """Answer what the form asks, as `said` or else as proposed. Return the batch as read at last, and the questions."""
    questions = set()
    while not questions >= {*open_questions(batch)}:
        questions |= {*open_questions(batch)}
        form = answers_form(batch)
        asked = {f"column_{at}": each.word for at, each in enumerate(batch.columns_read) if each.is_doubtful}
        asked |= {f"unit_{at}": word for at, word in enumerate(batch.questions)}
        for field, word in asked.items():
            form[field].data = next((said[part] for part in said if part in word), form[field].data)
            form[field].raw_data = [form[field].data]  # as if it was posted
        read_with_answers(batch, column_answers(form, batch.columns_read), form.question_answers(batch), at=now())
        batch = read_now(batch)
    return batch, questions


def test_importing_each_sample_spreadsheet_gives_the_expected_questions_and_rows(app, in_db):
    with in_db:  # a row would fill an event of its month, and the cast's events depend on the day of the test
        long_ago = date(2000, 1, 1)
        db.session.execute(update(Event).values(day=long_ago, last_day=long_ago, series_id=None, nominal=None))
    for case in tomllib.loads(LISTS.with_name("lists_of_offices.toml").read_text("utf-8"))["list"]:
        kind, name, said = case["kind"], case.get("file", "名单.csv"), case.get("answers", {})
        content = case["text"].encode("gb18030") if "text" in case else (LISTS / name).read_bytes()
        importer = importers()[kind]
        year = 2026 if kind == "members" else importer.likely_year(today())  # rosters have 预备党员 of that year
        day = date(year or today().year, 1, 1) if importer.day_label else today()
        with app.test_request_context():
            batch = taken_in(content, name, kind, day)
            if "表头" in said:
                read_with_answers(batch, {header_question("名单"): said["表头"]}, {}, at=now())
                batch = read_now(batch)
            batch, questions = answer_all(batch, said | {HOW_ARRIVED: "新发展"})
            questions = {question for question in questions if HOW_ARRIVED not in question}
            new = [title for title, action in outcomes(batch) if action is Action.NEW]
        assert (len(questions), new) == (case.get("questions", 0), case["new"]), case
