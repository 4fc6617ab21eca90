"""A report that goes on as a project is finished when its project is, on every page alike."""

import re
from io import BytesIO

import pytest
from openpyxl import load_workbook

from tests.matters.telling import (
    accepted,
    done,
    dropped,
    edit,
    finished,
    joined,
    load,
    proposed,
    rated,
    receipt_url,
    refusal,
    rejected,
    reported,
    taken_up_again,
    undone,
)
from tests.outreach.telling import heard
from tests.support.cast import person, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.matters.figures import answered_in_time
from xiqiao.matters.models import MatterOrigin, MatterState
from xiqiao.matters.projects.actions import linked_matter
from xiqiao.matters.reports.forgetting import reports_ended_by
from xiqiao.matters.reports.joining import separate
from xiqiao.matters.workflow.escalation import choose_all_projects
from xiqiao.outreach.queries import matters_of

TITLES = ("水沟盖板断裂", "码头台阶塌陷", "幼儿园缺围栏", "塘基冒水")


def report(title):
    return accepted(reported(), title=title)


def closed(matter):
    return rated(done(load(matter.id)))


def called_finished(office, receipts):
    """Return the titles that all pages call finished, and check that their counts agree."""
    db.session.commit()
    year, month, query = today().year, today().month, "state=done&track=small"
    sheet = load_workbook(BytesIO(office.client.get(f"/matters/list.xlsx?{query}").data)).active
    texts = (
        office.open(f"/matters?{query}").words,
        str(list(sheet.values)),
        office.open(f"/matters/done/{unit('樵东村').id}/{year}/{month}").words,
        office.open("/town").words.partition("本月议定和办结事项")[2],
        " ".join(title for title, url in receipts.items() if "已办结" in office.open(url).words),
    )
    (titles,) = {tuple(title for title in TITLES if title in text) for text in texts}
    assert re.search(r"微实事登记4件，已办结(\d+)件", office.open("/meetings/books/1").words)[1] == str(len(titles))
    return titles


@pytest.mark.both_engines
def test_all_pages_agree_through_project_join_rejection_and_reopening(visitor, context):
    office = visitor("zhou")
    plain, built, refused, joining = reports = [report(title) for title in TITLES]
    receipts = {matter.title: receipt_url(matter) for matter in reports}
    leak = reported("山塘渗漏")
    project_ids = [proposed(matter).id for matter in (built, refused, leak)]
    joined(load(leak.id), load(joining.id))
    for matter in (plain, built, refused, joining):
        closed(matter)
    assert called_finished(office, receipts) == TITLES[:1]
    assert "已转重点项目 一件小事解决不了" in office.open(receipts["塘基冒水"]).words
    assert "/proposal" not in office.open(f"/matters/{joining.id}").html

    db.session.rollback()  # a page has begun a reading transaction
    finished(load(project_ids[0]))
    dropped(load(project_ids[1]))
    finished(load(project_ids[2]))
    assert called_finished(office, receipts) == ("水沟盖板断裂", "码头台阶塌陷", "塘基冒水")
    assert "这次没有列入清单" in office.open(receipts["幼儿园缺围栏"])

    db.session.rollback()
    taken_up_again(load(project_ids[0]))
    separate(load(leak.id), edit(load(leak.id)))  # its project leaves with it
    joined(load(leak.id), other := reported("别处"))
    assert (load(joining.id).project_id, load(other.id).project_id) == (None, project_ids[2])
    assert (load(built.id).state, load(joining.id).state) == (MatterState.ESCALATED, MatterState.DONE)
    village = unit("樵东村")
    assert answered_in_time([village], today(), today().replace(year=today().year + 1))[village.id][:2] == (4, 4)


def test_report_ends_with_its_project_but_its_reporter_is_erased_by_her_own_steps(context):
    matter = closed(report("码头台阶塌陷"))
    matter.ended_on = matter.steps_ended_on = ago(400)
    finished(proposed(matter))
    assert (load(matter.id).state, load(matter.id).ended_on) == (MatterState.DONE, today())
    assert [ended.id for ended in db.session.scalars(reports_ended_by(ago(365)))] == [matter.id]
    matter = undone(taken_up_again(load(matter.id)))
    assert (matter.steps_ended_on, matter.ended_on) == (ago(400), today())


def test_open_report_stays_open_when_its_project_is_finished(context):
    matter = report("码头台阶塌陷")
    finished(proposed(matter))
    assert load(matter.id).is_open
    assert closed(matter).state is MatterState.DONE


@pytest.mark.parametrize("duplicate", [0, 1])
def test_group_with_two_candidates_follows_the_one_that_is_not_rejected(context, duplicate):
    first, second = report("山塘渗漏"), report("塘基冒水")
    project_ids = [proposed(matter).id for matter in (first, second)]
    joined(load(first.id), load(second.id))
    closed(second)
    dropped(load(project_ids.pop(duplicate)))
    assert load(second.id).project_id == project_ids[0]
    finished(load(project_ids[0]))
    assert load(second.id).state is MatterState.DONE


def test_note_of_a_visit_says_that_the_project_was_rejected(context):
    note, matter = heard(), closed(report("码头台阶塌陷"))
    matter.origin, matter.origin_id = MatterOrigin.VISIT, note.id
    dropped(proposed(matter))
    assert matters_of([note])[note.id].state_text == "已转重点项目，这次没有列入清单"


def test_timeline_ticks_no_closing_step_of_a_report_that_ends_with_its_project(visitor, in_db):
    with in_db:
        plain_id, report_id = (closed(report(title)).id for title in TITLES[:2])
        project_id = proposed(load(report_id)).id
    clerk = visitor("wen")
    assert "<strong>办结</strong>" in clerk.open(f"/matters/{plain_id}")
    page = clerk.open(f"/matters/{report_id}")
    assert ("<strong>回访</strong>" in page, "<strong>办结</strong>" in page) == (True, False)
    in_db(lambda: finished(load(project_id)))
    assert "✓ 已办结" in clerk.open(f"/matters/{report_id}")


def test_proposal_reopens_a_dropped_report_which_then_ends_with_its_project(context):
    matter = dropped(report("想建篮球场"))
    project = proposed(matter)
    assert load(matter.id).is_open
    assert "请照常答复" in refusal(dropped, load(matter.id))
    finished(project)
    assert (closed(matter).state, load(matter.id).project_id) == (MatterState.DONE, project.id)


def test_reopened_project_reopens_the_report_that_was_dropped_after_its_refusal(context):
    matter = report("想建篮球场")
    project = dropped(proposed(matter))
    assert dropped(load(matter.id)).state is MatterState.DROPPED
    taken_up_again(load(project.id))
    assert (load(matter.id).state, load(matter.id).project_id) == (MatterState.OPEN, project.id)


def test_refusal_finishes_nothing_and_the_report_can_be_proposed_again(visitor, in_db):
    with in_db:
        key = closed(report("想建篮球场")).id
        dropped(proposed(load(key)))
        assert load(key).state is MatterState.ESCALATED
    assert "/proposal" in visitor("wen").open(f"/matters/{key}")
    with in_db:
        finished(proposed(load(key)))
        assert load(key).state is MatterState.DONE


def test_reopening_unlinks_a_refused_project_for_good_unless_it_is_undone(context):
    matter = closed(report("想建篮球场"))
    project = dropped(proposed(matter))
    undone(taken_up_again(load(matter.id)))
    assert (load(matter.id).state, load(matter.id).project_id) == (MatterState.ESCALATED, project.id)
    taken_up_again(load(matter.id))
    assert (closed(matter).state, linked_matter(load(matter.id), person("lin"))) == (MatterState.DONE, None)
    taken_up_again(load(project.id))
    choose_all_projects(now())
    assert (load(matter.id).state, load(matter.id).project_id) == (MatterState.DONE, None)


def test_answer_after_the_refusal_of_the_project_finishes_the_report_with_its_rating(context):
    matter = report("想建篮球场")
    dropped(proposed(matter))
    assert done(load(matter.id)).is_open
    assert rated(load(matter.id)).state is MatterState.DONE


def test_answer_before_the_refusal_finishes_nothing_but_the_next_one_does(context):
    matter = report("想建篮球场")
    project = proposed(matter)
    done(load(matter.id))
    dropped(load(project.id))
    assert rated(load(matter.id)).state is MatterState.ESCALATED
    rejected(undone(load(matter.id)))
    assert closed(matter).state is MatterState.DONE


def test_undone_answer_links_the_refused_project_again(context):
    matter = report("想建篮球场")
    project = dropped(proposed(matter))
    assert undone(done(load(matter.id))).project_id == project.id
    taken_up_again(load(project.id))
    assert closed(matter).state is MatterState.ESCALATED


def test_report_offers_no_dropping_until_its_project_is_refused(visitor, in_db):
    with in_db:
        key = report("想建篮球场").id
        project_id = proposed(load(key)).id
    assert f"/matters/{key}/closing" not in visitor("wen").open(f"/matters/{key}").html
    in_db(lambda: dropped(load(project_id)))
    assert f"/matters/{key}/closing" in visitor("wen").open(f"/matters/{key}").html


def test_reopening_keeps_a_project_that_goes_on(context):
    matter = closed(report("想建篮球场"))
    project = proposed(matter)
    taken_up_again(load(matter.id))
    assert (closed(matter).state, load(matter.id).project_id) == (MatterState.ESCALATED, project.id)
