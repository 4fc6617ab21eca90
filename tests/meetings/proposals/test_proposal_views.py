"""What pasted minutes say enters the record by a press for each thing, or by a form that begins with it."""

import re

from tests.meetings.editor.vote_pages import url
from tests.meetings.helpers import loaded
from tests.meetings.votes.helpers import swap_of
from tests.members.people import still_on_probation
from tests.support.log import logged_facts
from xiqiao.meetings.models import MINUTES

PAGE = "/meetings/1/minutes"


def write(person, text, **more):
    """Save the minutes, and return the URLs of their proposals."""
    person.fill_in(PAGE, "/meetings/1/items/1", **{"item1-text": text}, **more)
    return list(dict.fromkeys(re.findall(r"/meetings/1/proposals/\w+", person.open(PAGE).html)))


def test_vote_on_full_membership_before_probation_ends_needs_confirmation(visitor, begin, in_db):
    begin("东一", headings=[MINUTES])
    in_db(still_on_probation)
    feng = visitor("feng")
    feng.post("/meetings/1/absences", act="absent:0", shown="")
    (vote,) = write(feng, "全体党员都到会。\n讨论麦小苗转正。无记名投票表决，赞成9票。")
    assert feng.fill_in(PAGE, vote, act="refuse").location == f"{PAGE}#proposals"
    assert "表决 未记入" in feng.open(PAGE).words
    feng.post(vote, status=409, act="undo")
    feng.post("/meetings/1/answers", question="recorder", value="冯月好")
    form = feng.open(feng.fill_in(PAGE, vote, decision="voting.confirmation").location)
    assert "预备期到" in form
    assert "赞成 9 票，超过应到 9 人的半数" in form
    feng.submit(form, url("confirmation"), status=422)
    feng.submit(form, url("confirmation"), status=303, is_early="y")
    feng.fill_in("/meetings/1/confirmation/paper")
    assert in_db(lambda: (loaded(1).is_settled, logged_facts("meeting.attendance"))) == (True, [("冯月好", 10)])


def test_accepting_a_proposal_refreshes_tasks_but_not_the_autosaving_forms(visitor, begin):
    begin("东一", headings=[MINUTES])
    feng = visitor("feng")
    (task,) = write(feng, "停车线由罗耀祥负责重画。")
    response = feng.fill_in(PAGE, task, htmx=True, status=200, act="take")
    assert swap_of(response) == "#proposals outerHTML"
    assert ('id="tasks"' in response, 'id="facts"' in response, "saves-itself" in response) == (True, False, False)


def test_refusal_of_an_entered_vote_or_task_says_that_it_came_too_late(visitor, begin, in_db):
    begin("东一", headings=[MINUTES])
    feng = visitor("feng")
    feng.post("/meetings/1/absences", act="absent:0", shown="")
    text = "讨论村口停车场。举手表决，赞成7票，反对1票，弃权1票。\n停车线由罗耀祥负责重画。\n路灯由何炳坤负责更换。"
    vote, task, open_task = write(feng, text)
    for link in (vote, task):
        feng.post(link, status=303, act="take", subject="停车场")
        assert "已经记入，“不记入”没有办成" in feng.post(link, status=409, act="refuse")
    for _ in range(2):
        feng.post(open_task, status=303, act="refuse")
    assert in_db(lambda: (len(loaded(1).votes), len(loaded(1).tasks))) == (1, 1)
