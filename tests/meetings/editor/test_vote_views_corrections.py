"""Votes are corrected and withdrawn by those who keep the record, until it is settled."""

import pytest

from tests.meetings.editor.vote_pages import EDIT, fields_of, take
from tests.meetings.helpers import loaded
from tests.meetings.votes.helpers import mark, versions
from tests.support.log import logged_facts


@pytest.fixture(autouse=True)
def vote(feng):
    take(feng, method="hands", in_favour=9, dissent="张某总是迟到")


def test_correcting_or_withdrawing_a_vote_requires_its_latest_version(visitor, feng, votes, in_db):
    page, withdrawal, (old,) = feng.open(EDIT), "/meetings/1/votes/1/withdrawal", votes("sentence")
    visitor("wen").fill_in(EDIT, subject="修桥")
    refused = feng.submit(page, EDIT, status=409, in_favour=8, against=1)
    assert versions(refused) == ["修村道", "修桥", "8", "9", "1", "0"]
    assert "已更正表决" in feng.open(feng.submit(refused, EDIT).location)
    (new,) = votes("sentence")
    for wrong in (None, "x", "9" * 5000, 2):
        feng.post(withdrawal, status=409, version=wrong)
    assert "已撤销" in feng.open(feng.fill_in(EDIT, withdrawal).location)
    feng.post(withdrawal, status=404)
    assert in_db(lambda: logged_facts("vote.")) == [
        ("冯月好", old, "修村道"),
        ("温家兴", old, old, "修桥"),
        ("冯月好", old, new, "修村道"),
        ("冯月好", new, "修村道"),
    ]


def test_vote_can_be_recounted_after_attendance_changed(feng, in_db):
    in_db(lambda: mark(loaded(1), present=8))
    assert "到会情况在表决后改过" in feng.open("/meetings/1")
    assert "以后到会情况改过" in feng.post("/meetings/1/confirmation/request", status=409)
    page = feng.open(EDIT)
    for words in ("实到 8 人，达到半数。", "多于实到有表决权的 8 人", "到会情况在表决后改过"):
        assert words in page, "before anything is pressed"
    assert "实到 9 人，达到半数。" in feng.submit(page, EDIT, status=422, recounts=None, subject="")
    assert "赞成 9 票，超过" in feng.post(EDIT.replace("edit", "sentence"), htmx=True, method="hands", in_favour=9)
    feng.submit(page, EDIT, status=303, in_favour=8)
    page = feng.open(EDIT)
    assert "recounts" not in fields_of(page), "nothing is counted anew without a reason"
    assert ("到会情况在表决后改过" in page, "赞成 8 票，超过" in page) == (False, True)


def test_correcting_a_vote_keeps_it_attached_to_its_restricted_item(visitor, feng, in_db):
    feng.post("/meetings/1/items", title="其他")
    feng.fill_in(EDIT, item_id=2)
    assert "总是迟到" in visitor("liang").open("/meetings/1")
    in_db(lambda: setattr(loaded(1).sitting.items[1], "is_criticism", True))
    feng.fill_in(EDIT, subject="修桥")
    assert "总是迟到" not in visitor("liang").open("/meetings/1")
    for action in ("withdrawal", "sentence"):
        visitor("liang").post(EDIT.replace("edit", action), status=403)
