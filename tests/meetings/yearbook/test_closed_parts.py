"""A correction that closes text or deletes a file also closes the submitted 手册, and its own reason."""

import pytest

from tests.calendar.helpers import published
from tests.meetings.helpers import loaded
from tests.meetings.ready import ready, with_pages
from tests.support.actions import confirm, reopen, void
from tests.support.cast import account
from xiqiao.audit.private_words import WITHHELD, facts_to_show
from xiqiao.calendar.models import Audience
from xiqiao.core.clock import now, today
from xiqiao.meetings.workflow.old_words import answer_old_words

BOOK = "/meetings/books/4"
REASON = "半年没有交思想汇报"


@pytest.mark.parametrize("correction", ["criticism", "file", "place"])
def test_submitted_yearbook_and_reasons_are_closed_with_the_record(visitor, in_db, correction):
    in_db(lambda: confirm(with_pages(ready("东一"), "签到表.jpg")))
    year = in_db(lambda: loaded(1).day.year)
    people = {login: visitor(login) for login in ("feng", "zhou", "ji", "liang")}
    readers = set(people) if correction == "place" else {"feng", "zhou"}

    def downloaders():
        url = f"{BOOK}/submission.docx?year={year}"
        return {login for login, person in people.items() if person.client.get(url).data.startswith(b"PK")}

    def who_sees(words, path):
        return {login for login, person in people.items() if words in person.open(path)}

    people["feng"].post(f"{BOOK}/submission?year={year}")
    with in_db:
        meeting = loaded(1)
        reopen(meeting, REASON)
        meeting.sitting.place = "祠堂"
        meeting.sitting.items[-1].is_criticism = correction == "criticism"
        if correction == "file":
            meeting.files.clear()
        if correction != "criticism":
            answer_old_words(meeting, closes=False, by=account("feng"), at=now())
    assert downloaders() == who_sees("报送的手册（Word）", f"{BOOK}?year={year}") == readers
    assert who_sees(REASON, "/meetings/1/versions") == readers
    assert who_sees(REASON, "/meetings/1") == readers - {"ji"}
    in_db(lambda: void(loaded(1), REASON))
    assert downloaders() == who_sees(REASON, "/meetings/1") == readers
    people["feng"].post(f"{BOOK}/submission?year={year}")
    assert downloaders() == set(people)


@pytest.mark.parametrize("act", ["meeting.reopened", "meeting.voided"])
def test_audit_log_does_not_show_the_reason(act):
    assert facts_to_show(act, {"reason": REASON}) == {"reason": WITHHELD}


def test_plan_omits_events_for_invited_people_and_says_so(visitor, in_db):
    with in_db:
        year = published("东一", day=today(), title="扫地").day.year
        published("东一", day=today(), title="约谈某某").audience = Audience.INVITED
    page = visitor("ji").open(f"{BOOK}/book?year={year}")
    assert [words in page for words in ("扫地", "约谈某某", "受邀人员的活动不列入")] == [True, False, True]
