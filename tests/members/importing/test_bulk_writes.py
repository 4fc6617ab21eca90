"""The number of statements that write a roster, or roll it back, does not grow with its rows."""

import pytest
from sqlalchemy import event, select

from tests.imports.books import book
from tests.imports.staged import taken_in
from tests.support.batches import confirmed, rolled_back
from xiqiao.core.db import db
from xiqiao.members.models import Fact, Member


def roster(size, phone_prefix):
    rows = (
        f"邬{chr(0x4E00 + n)} 男 1960.03 东一 {1980 + n}.07 {1981 + n}.07 {phone_prefix}{n:08}" for n in range(size)
    )
    return taken_in(
        book("|".join(["姓名 性别 出生年月 所在支部 入党时间 转正时间 手机", *rows])), "名册.xlsx", "members"
    )


def statement_count(act, batch):
    statements = []

    def note(_connection, _cursor, statement, *_):
        if statement.startswith(("SELECT", "INSERT", "UPDATE", "DELETE")):
            statements.append(statement)

    event.listen(db.engine, "before_cursor_execute", note)
    act(batch)
    event.remove(db.engine, "before_cursor_execute", note)
    return len(statements)


def counts_for(size):
    first = roster(size, 137)
    counts = [statement_count(confirmed, first)]
    second = roster(size, 138)
    counts += [statement_count(confirmed, second), statement_count(rolled_back, second)]
    joinings = select(Member.phone, Fact.since).join(Fact).where(Member.name.startswith("邬"), Fact.kind == "joined")
    years = {phone: since.year for phone, since in db.session.execute(joinings)}
    assert years == {f"137{n:08}": 1980 + n for n in range(size)}
    return [*counts, statement_count(rolled_back, first)]


@pytest.mark.both_engines
def test_statements_of_an_import_do_not_grow_with_its_rows(context):
    assert counts_for(3) == counts_for(30)
