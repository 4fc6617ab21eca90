"""The index says what each matter says, after every act; what is not so is named by `xiqiao search verify`."""

import pytest
from sqlalchemy import delete, update

from tests.matters.telling import LINE, accepted, answered, edit, load, reported
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.closing import rate
from xiqiao.matters.models import Matter, Satisfaction
from xiqiao.matters.search_index import index_rows, matter_differences
from xiqiao.matters.step_acts import add_note
from xiqiao.matters.taking_back import take_back
from xiqiao.meetings.search_index import SearchRow

pytestmark = pytest.mark.both_engines


def test_a_note_is_indexed_without_its_phone(context):
    matter = reported()
    add_note(matter, "报给供电所 13800008888", edit(matter))
    assert "13800008888" not in "".join(index_rows(matter)).replace(" ", "")
    assert not list(matter_differences())


def test_what_somebody_says_of_an_answer_is_found_by_nobody_also_when_it_is_taken_back(context):
    matter = answered()
    rate(matter, Satisfaction.DISSATISFIED, "电工打人", edit=edit(matter))
    rows = index_rows(load(matter.id))
    take_back(matter, "记错了", edit=edit(matter))
    assert "打人" not in "".join(rows + index_rows(matter))


def test_verify_names_what_the_index_lacks_or_has_otherwise(app, in_db):
    def spoil():
        lost, other = reported(), reported(text="井盖松了")
        db.session.execute(delete(SearchRow).where(SearchRow.passage_id == lost.passage_id))
        db.session.execute(update(Matter).where(Matter.id == other.id).values(title="别的"))

    def search(command):
        answer = app.test_cli_runner().invoke(args=["search", command])
        return answer.exit_code, answer.output

    in_db(spoil)
    status, said = search("verify")
    year = today().year
    assert status == 1
    assert f"微实事 {year}-1收录的内容与事项不一致。" in said
    assert f"微实事 {year}-2收录的内容与事项不一致。" in said
    assert search("rebuild")[0] == 0
    assert search("verify")[0] == 0


def test_the_search_finds_matters_within_what_one_may_read(visitor, matter, in_db):
    in_db(lambda: accepted(load(matter)).id)
    assert LINE in visitor("wen").open("/search?words=路灯")
    assert LINE not in visitor("jie").open("/search?words=路灯")
