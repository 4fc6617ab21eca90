"""Sentences of a receipt about a report, and about the project that came of it."""

import re

import pytest

from tests.matters.telling import (
    accepted,
    answered,
    chosen,
    done,
    dropped,
    edit,
    joined,
    load,
    plan,
    receipt_url,
    rejected,
    reported,
    undone,
)
from tests.support.days import ago, soon
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.projects.actions import propose


def listed(project):
    return done(project, "列入", by="lin")


def with_milestone(project):
    plan(listed(project), [(soon(30), "征收李炳华家鱼塘")], reason="")
    return load(project.id)


def finished(project):
    plan(listed(project), [], reason="")
    done(done(load(project.id), ""), "李炳华家的修好了。", by="lin", satisfaction=Satisfaction.SATISFIED)


@pytest.mark.parametrize(
    ("handle", "ending"),
    [
        (lambda project: project, "候选。"),
        (lambda project: undone(listed(project), by="lin"), "候选。"),
        (dropped, "候选，这次没有列入清单。"),
        (listed, "候选，列入了清单，正在办。"),
        (with_milestone, "候选，列入了清单，正在办。"),
        (lambda project: dropped(with_milestone(project)), "候选，列入清单以后不再办理了。"),
        (finished, "候选，项目已经办结。"),
    ],
)
def test_receipt_has_a_fixed_sentence_on_its_own_project_also_after_a_join(visitor, in_db, handle, ending):
    with in_db:
        report = accepted(reported())
        handle(load(propose(report, "李炳华家门口的路", edit=edit(report)).id))
        url = receipt_url(joined(load(report.id), accepted(reported())))
    page = visitor().open(url)
    assert ending in page
    assert "李炳华" not in page.html


def test_receipt_has_answers_and_ratings_in_order_of_time(visitor, in_db):
    url = in_db(lambda: receipt_url(done(rejected(answered()), "又换了一次。")))
    assert re.search("以前的答复 换好了。.*以前的评价：不满意.* 答复 又换了一次。", visitor().open(url).words)


def test_receipt_says_that_a_deadline_has_passed(visitor, in_db):
    url = in_db(lambda: receipt_url(reported()))
    assert "已经逾期" not in visitor().open(url)
    with in_db:
        load(1).due_on = ago(1)
    assert "已经逾期" in visitor().open(url)


def test_only_the_form_of_a_report_promises_that_its_reporter_reads_the_reason(visitor, in_db):
    keys = in_db(lambda: (reported().id, chosen().id))
    assert ["反映人会看到" in visitor("lin").open(f"/matters/{key}/closing") for key in keys] == [True, False]
