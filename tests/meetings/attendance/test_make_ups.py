"""补课 as a note beside a final record."""

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import committed, loaded
from tests.meetings.papers.helpers import words_of
from tests.meetings.ready import ready
from tests.support.actions import confirm, reopen, void
from tests.support.days import ago, soon, stop_clock
from tests.support.log import logged
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.meetings.attendance.actions import fingerprint_of, mark_of
from xiqiao.meetings.attendance.make_ups import absentees, select_make_ups

RECORD, PAGE = "/meetings/1", "/meetings/1/make-ups"
BOOK = "/meetings/books/4/book?year=2026"


@pytest.fixture
def absent(in_db):
    """Finalise a record with three absentees, of whom the first has a 补课 in it. Return their ids and names."""
    with in_db:
        meeting = ready("东一", absent=3)
        lines = absentees(meeting.attendance)
        lines[0].made_up_on, lines[0].made_up_how = ago(2), "自学"
        confirm(meeting)
        return [(line.member_id, line.name) for line in absentees(committed(meeting).attendance)]


@pytest.fixture
def feng(absent, visitor):
    return visitor("feng")


def note(clerk, person, **more):
    return clerk.fill_in(PAGE, **{"members": person[0], "made_up_on": ago(1), "made_up_how": "上门送学"} | more)


def make_ups():
    return [(line.name, line.made_up_how, line.made_up_noted_by) for _, line in db.session.execute(select_make_ups())]


def frozen():
    meeting = loaded(1)
    return meeting.state, meeting.present, [(version.content, version.sha256) for version in meeting.versions]


@pytest.mark.both_engines
def test_note_leaves_the_record_as_it_is_and_joins_the_make_ups_inside_it(feng, absent, in_db, monkeypatch):
    def word_file():
        return words_of(feng.client.get(f"{RECORD}/documents/record.docx", buffered=True).data)

    stop_clock(monkeypatch, now())
    before = in_db(frozen), word_file()
    (_, first), (member_id, second), _ = absent
    note(feng, absent[1])
    assert (in_db(frozen), word_file()) == before
    assert in_db(make_ups) == [(first, "自学", ""), (second, "上门送学", "冯月好")]
    page = feng.open(RECORD)
    assert (f"{day(ago(2))}补课，自学" in page, f"{day(ago(1))}补课，上门送学（冯月好登记）" in page) == (True, True)
    book = feng.open(BOOK).words
    assert (f"{first} {ago(2)} 自学 见记录" in book, f"{second} {ago(1)} 上门送学 冯月好" in book) == (True, True)
    assert "已补课" in feng.open(f"/members/{member_id}")


def test_only_a_note_can_be_withdrawn_and_only_as_it_was_seen(feng, absent, in_db):
    note(feng, absent[1])
    first_tab, second_tab = Clerk(feng, PAGE), Clerk(feng, PAGE)
    assert first_tab.offers().count("撤销") == 1
    assert "已撤销" in first_tab.press("撤销").page
    assert in_db(make_ups) == [(absent[0][1], "自学", "")]
    note(feng, absent[1], made_up_how="看录像")
    assert second_tab.press("撤销").page.status == 409
    assert (len(in_db(make_ups)), len(in_db(lambda: logged("meeting.make_up_withdrawn")))) == (2, 1)


def test_impossible_days_people_and_writers_are_refused(feng, absent, in_db, visitor):
    assert "不能早于开会那天" in note(feng, absent[1], made_up_on=ago(4), status=422)
    note(feng, absent[1], made_up_on=soon(1), status=422)
    assert "登记过补课" in note(feng, absent[0], status=422)
    for login, status in (("hebo", 403), ("jie", 404)):
        visitor(login).post(PAGE, status=status, members=absent[1][0], made_up_on=ago(1))
    assert len(in_db(make_ups)) == 1
    in_db(lambda: void(loaded(1), "记重了"))
    assert "已作废" in feng.post(PAGE, members=absent[1][0], made_up_on=ago(1))
    assert in_db(make_ups) == []


def test_note_stays_beside_a_corrected_record_unless_it_is_typed_over_there(feng, absent, in_db):
    note(feng, absent[1], members=[absent[1][0], absent[2][0]])
    in_db(lambda: reopen(loaded(1), "漏记"))
    changes = {f"m{absent[1][0]}-note": "住院，已经出院", f"m{absent[2][0]}-made_up_how": "看录像"}
    feng.fill_in(f"{RECORD}/attendance", act="save", **changes)
    in_db(lambda: confirm(loaded(1)))
    assert [row[1:] for row in in_db(make_ups)] == [("自学", ""), ("上门送学", "冯月好"), ("看录像", "")]
    content = in_db(lambda: loaded(1).versions[-1].content)
    assert ("上门送学" in content, "看录像" in content, content.count(str(ago(1)))) == (False, True, 1)


def test_withdrawal_needs_a_note_beside_a_record_that_is_still_final(feng, absent, in_db):
    note(feng, absent[1])
    page = feng.open(PAGE)
    inside, beside = (f"{PAGE}/{member_id}/withdrawal" for member_id, _ in absent[:2])
    seen = in_db(lambda: fingerprint_of(mark_of(absentees(loaded(1).attendance)[0])))
    assert "要重新打开才能改" in feng.post(inside, seen=seen)
    in_db(lambda: reopen(loaded(1), "漏记"))
    assert "没有定稿的记录" in feng.submit(page, beside)
