"""The unit that answered a report keeps reading it, without the reporter's data."""

import pytest

from tests.matters.telling import LAMP, LINE, accepted, done, dropped, edit, load, receipt_url, reported, taken_up_again
from tests.support.cast import person, unit
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.policy import may_read_matter
from xiqiao.matters.workflow.accepting import send_back
from xiqiao.matters.workflow.closing import rate


def answered_by_feng(by="wen", **options):
    return done(accepted(reported(**options), to=unit("东一"), by=by), "修好乐。", by="feng").id


@pytest.mark.both_engines
def test_other_branch_rereads_and_withdraws_its_answer(in_db, visitor):
    key, feng = in_db(lambda: answered_by_feng(at="东二")), visitor("feng")
    page = feng.open(f"/matters/{key}")
    assert ("修好乐" in page, LAMP in page, LINE in feng.open("/matters")) == (True, False, True)
    feng.post(f"/matters/{key}/reporter", status=403)
    feng.fill_in(f"/matters/{key}/taking-back", text="有错字")
    assert LAMP in feng.open(f"/matters/{key}"), "she holds it again"


def test_answering_unit_reads_the_grade_but_not_the_comment_and_search_names_it(in_db, visitor):
    with in_db:
        matter = load(key := answered_by_feng(at="东二"))
        rate(matter, Satisfaction.FAIRLY, "我家门口还积水", own_matter=matter, edit=edit(matter, None))
    page = visitor("feng").open(f"/matters/{key}")
    assert ("基本满意" in page, "积水" in page, "陈大妈" in page) == (True, False, False)
    visitor("jie").open(f"/matters/{key}", status=404)
    assert LINE in visitor("lin").open("/matters?state=all&words=东一")
    assert "东一" in visitor("lin").open(f"/find?words={LINE}").words.partition("办事")[2]


def test_direct_report_gains_no_reader(in_db, visitor):
    key = in_db(lambda: answered_by_feng(by="lin", at="西一", is_direct=True))
    visitor("feng").open(f"/matters/{key}", status=404)
    assert not in_db(lambda: bool(may_read_matter(person("feng"), load(key))))


def test_village_is_not_offered_to_send_back_what_came_back(in_db, visitor):
    with in_db:
        matter = accepted(reported(), to=unit("东一"))
        send_back(matter, "不归我们管", edit(matter, "feng"))
        key = matter.id
    assert f"/matters/{key}/return" not in visitor("wen").open(f"/matters/{key}").html


def test_receipt_says_that_an_unanswered_report_was_reopened(in_db, visitor):
    url = in_db(lambda: receipt_url(taken_up_again(dropped(accepted(reported())))))
    page = visitor().open(url)
    assert ("正在重新办理" in page, "还是要办" in page) == (True, False)
