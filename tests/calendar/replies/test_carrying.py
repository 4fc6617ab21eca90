"""Replies and arrivals that are copied to an event which takes the place of another."""

from datetime import timedelta

from tests.calendar.answers import answer, excuse, replies
from tests.calendar.helpers import at, loaded, published
from tests.support.cast import member
from xiqiao.calendar.models import Answer
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.calendar.replies.carrying import carry_answers
from xiqiao.calendar.replies.participants import people_who_came
from xiqiao.core.clock import now


def two_events():
    return map(loaded, [published(audience=["东一", "东二"], wants_reply=True).id for _ in range(2)])


def test_copying_replies_to_another_event_includes_only_the_given_members(context):
    source, target = two_events()
    for name in ("何炳坤", "谭永福"):
        answer(source, name)
        arrive(source, member(name), by=None, at=at(source.day))
    carry_answers(source, target, [member("何炳坤").id])
    assert (replies(target).keys(), people_who_came(target)) == ({member("何炳坤").id}, [member("何炳坤")])


def test_copying_replies_to_another_event_keeps_the_newer_reply_of_each_member(context):
    source, target = two_events()
    earlier = now() - timedelta(hours=1)
    answer(source, "何炳坤", at=earlier)
    excuse(target, "何炳坤", "住院")
    answer(target, "罗耀祥", at=earlier)
    excuse(source, "罗耀祥", "外出")
    carry_answers(source, target)
    assert replies(target) == {
        member("何炳坤").id: (Answer.EXCUSED, "住院"),
        member("罗耀祥").id: (Answer.EXCUSED, "外出"),
    }
