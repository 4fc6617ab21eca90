"""Lists as offices have them: how much is asked, what comes in, and that nothing else does.

Nobody who left, nothing that was void, no row lost; what is proposed is sent as it stands, unless the table says more.
"""

import tomllib
from datetime import date
from pathlib import Path, PurePath

import pytest

from tests.imports.books import book, table
from tests.imports.staged import open_questions, read_now, staged_rows, taken_in
from xiqiao.core.clock import now, today
from xiqiao.imports.forms import answers_form, column_answers
from xiqiao.imports.header_rows import header_question
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.rereading import read_with_answers

LISTS = Path(__file__).with_name("lists")


@pytest.fixture
def bring_in(app):
    """As a clerk does: send the file, answer what its form asks; how much that was, and who or what is new."""

    def do(content, name, kind, said):
        importer, questions = importers()[kind], set()
        with app.test_request_context():
            year = 2026 if kind == "members" else importer.likely_year(today())  # rosters have 预备党员 of that year
            day = date(year or today().year, 1, 1) if importer.day_label else today()
            batch = taken_in(content, name, kind, day, by="axi" if kind == "accounts" else "lin")
            if header := said.get("表头"):
                read_with_answers(batch, {header_question(PurePath(name).stem): header}, {}, at=now())
                batch = read_now(batch)
            while (is_open := {*open_questions(batch)}) and not questions >= is_open:
                questions |= is_open
                form = answers_form(batch)
                asked = {f"column_{at}": each.word for at, each in enumerate(batch.columns_read) if each.is_doubtful}
                asked |= {f"unit_{at}": word for at, word in enumerate(batch.questions)}
                for field, word in asked.items():
                    form[field].data = next((said[part] for part in said if part in word), form[field].data)
                    form[field].raw_data = [form[field].data]  # as if it was posted
                read_with_answers(
                    batch, column_answers(form, batch.columns_read), form.question_answers(batch), at=now()
                )
                batch = read_now(batch)
            return len(questions), [row.title for row in staged_rows(batch) if row.action is Action.NEW]

    return do


def test_of_each_list_comes_in_what_holds(bring_in):
    wrong = []
    for case in tomllib.loads(Path(__file__).with_name("lists_of_offices.toml").read_text("utf-8"))["list"]:
        name = case.get("file", "名单.csv")
        content = case["text"].encode("gb18030") if "text" in case else (LISTS / name).read_bytes()
        found = bring_in(content, name, case["kind"], case.get("answers", {}))
        wrong += [(case, found)] if found != (case.get("questions", 0), case["new"]) else []
    assert not wrong, "\n".join(f"{case}\n   -> {found}" for case, found in wrong)


def test_the_state_of_a_work_is_read_from_whatever_says_it(take_in):
    for text in (
        "项目名称 责任单位 完工时间 形象进度|东头路灯 樵东村 2025.6 已完工",
        "项目名称 责任单位 一季度 二季度|_ _ 进展 进展|东头路灯 樵东村 进行中 已完工",
    ):
        batch = take_in(book(table(text)), "projects", date(2025, 1, 1))
        assert staged_rows(batch)[0].changed["进度"] == ["已完工", "已完成"], text
