"""The words of a joined report follow the holder of the report that answers it."""

import pytest

from tests.matters.telling import accepted, done, dropped, edit, joined, load, reported
from tests.support.cast import person, unit
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.queries import handled_as
from xiqiao.matters.reports.joining import join_public_report, separate
from xiqiao.matters.steps import steps_now
from xiqiao.matters.workflow.accepting import hand_over
from xiqiao.matters.workflow.closing import object_to_dropping, rate


def readers(matter):
    """Return who reads the reporter's words."""
    rules, matter = ("read_matter", "read_reporter"), load(matter.id)
    return [
        login for login in ("lin", "wen", "feng", "jie") if all(verdict(rule, person(login), matter) for rule in rules)
    ]


def test_words_go_to_the_answering_holder_and_return_when_separated(context):
    first, second = accepted(reported("垃圾桶满了"), to=unit("东一")), reported("垃圾没人收", at="东二")
    assert readers(second) == ["lin", "wen"]
    joined(second, first)
    assert readers(second) == ["lin", "feng"]
    assert verdict("read_matter_files", person("feng"), load(second.id))
    separate(load(second.id), edit(load(second.id)))
    assert readers(second) == ["lin", "wen"]


def test_joined_report_names_the_unit_that_reads_its_words(visitor, in_db):
    with in_db:
        first, second = accepted(reported("垃圾桶满了"), to=unit("东一")), reported("垃圾没人收", at="东二")
        joined(second, first)
        path = f"/matters/{second.id}"
    assert "只有东一和党建办看得到" in visitor("feng").open(path)


def test_joined_direct_report_stays_with_the_office(context):
    first, second = (reported(text, is_direct=True) for text in ("账目不公开", "账目有问题"))
    joined(second, first)
    accepted(load(first.id), to=unit("樵西村"), by="lin")
    assert (readers(first), readers(second)) == (["lin", "jie"], ["lin"])
    assert not verdict("read_reporter", person("jie"), load(second.id))


def rate_answer(own, matter):
    holder = matter.holder
    done(matter)
    own = load(own.id)
    matter = handled_as(own)
    rate(matter, Satisfaction.DISSATISFIED, "还是很臭", own_matter=own, edit=edit(matter, "liang"))
    hand_over(matter, steps_now(matter.steps)[0], holder, "", edit(matter, "lin"))


def object_to_reason(own, matter):
    object_to_dropping(own, dropped(matter), "还是很臭", edit(matter, "liang"))


@pytest.mark.parametrize("react", [rate_answer, object_to_reason])
def test_words_and_name_of_a_separated_reporter_are_hidden_on_the_other_matter(visitor, in_db, react):
    with in_db:
        first, second = accepted(reported("垃圾桶满了"), to=unit("东一")), reported("垃圾没人收", at="东二")
        join_public_report(load(second.id), first.id, by=person("liang"), at=now())
        react(load(2), load(1))
        secrets = "还是很臭", person("liang").name
    holder = visitor("feng")
    assert all(secret in holder.open("/matters/1") for secret in secrets)
    in_db(lambda: separate(load(2), edit(load(2))))
    assert [secret for secret in secrets if secret in holder.open("/matters/1")] == []
    assert all(secret in visitor("lin").open("/matters/1") for secret in secrets)


def test_village_does_not_read_the_rating_of_a_joined_direct_report(visitor, in_db):
    with in_db:
        first, second = (reported(text, is_direct=True) for text in ("账目不公开", "账目有问题"))
        rate_answer(joined(second, first), accepted(load(1), to=unit("樵西村"), by="lin"))
    assert "还是很臭" not in visitor("jie").open("/matters/1")
