"""Each reporter who was promised a call has her own reminder."""

import pytest

from tests.matters.telling import accepted, done, edit, joined, load, rated, receipt_url, refusal, reported, undone
from tests.support.days import soon
from xiqiao.matters.calls import reports_to_call
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.workflow.closing import rate
from xiqiao.matters.workflow.side_actions import skip_step

REMINDER = "请打电话"


def group(in_db, first_phone="13800009991"):
    """Return the id of an answered report, and the receipts of its reporter and of a joined one."""
    with in_db:
        first, second = accepted(reported(phone=first_phone)), reported(name="祝大婶", phone="13800009992")
        joined(second, first)
        done(load(first.id))
        return first.id, receipt_url(load(first.id)), receipt_url(load(second.id))


def rate_on_receipt(visitor, url):
    visitor().fill_in(url, f"{url}/rating", satisfaction=Satisfaction.SATISFIED.value)


@pytest.mark.both_engines
def test_joined_reporter_is_still_called_after_the_first_has_rated(in_db, visitor):
    key, first_receipt, second_receipt = group(in_db)
    rate_on_receipt(visitor, first_receipt)
    wen = visitor("wen")
    assert REMINDER in wen.open("/")
    assert wen.post(f"/matters/{key}/reporter").words.count("还没有回访") == 1
    wen.fill_in(f"/matters/{key}/call", satisfaction=Satisfaction.FAIRLY.value)
    assert REMINDER not in wen.open("/")
    assert f"/matters/{key}/call" not in wen.open(f"/matters/{key}").html
    assert "评价：基本满意" in visitor().open(second_receipt)


def test_reporter_who_has_rated_is_not_called(in_db, visitor):
    _, _, second_receipt = group(in_db, first_phone="")
    assert REMINDER in visitor("wen").open("/")
    rate_on_receipt(visitor, second_receipt)
    assert REMINDER not in visitor("wen").open("/")


@pytest.mark.parametrize("enter", [rated, lambda matter: skip_step(matter, "打不通", edit(matter))])
def test_call_covers_everybody_until_it_is_undone(in_db, enter):
    key, *_ = group(in_db)
    with in_db:
        enter(load(key))
        assert reports_to_call(load(key)) == []
        assert len(reports_to_call(undone(load(key)))) == 2


def test_second_answer_needs_a_second_call(context):
    matter = rated(done(accepted(reported())), Satisfaction.DISSATISFIED)
    assert reports_to_call(matter) == []
    while matter.stage != "回访":
        matter = load(done(matter).id)
    assert reports_to_call(matter) == [matter.report]


def test_call_to_a_joined_reporter_cannot_be_dated_in_the_future(in_db, visitor):
    key, first_receipt, _ = group(in_db)
    rate_on_receipt(visitor, first_receipt)
    with in_db:
        assert refusal(rate, load(key), Satisfaction.FAIRLY, "", on=soon(1), edit=edit(load(key)))
