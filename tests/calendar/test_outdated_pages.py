"""Buttons on a page that stayed open while its events changed."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from tests.calendar.answers import excuse
from tests.calendar.helpers import drawn_up, edit, loaded, published, put_off, week_without_holiday
from tests.files.samples import pdf
from tests.support.actions import plan_event
from tests.support.days import ago
from xiqiao.calendar.days.texts import near_day_text, short_day
from xiqiao.calendar.guides.actions import guide_of
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import today
from xiqiao.core.db import db

DAY = week_without_holiday(10)
LIST = "/calendar/manage"


def draft_id(**values):
    return plan_event(drawn_up(day=DAY, **values)).id


@pytest.mark.parametrize("act", ["publication", "removal"])
def test_changed_draft_is_neither_published_nor_deleted(visitor, act):
    feng, event_id = visitor("feng"), draft_id()
    path = f"/calendar/events/{event_id}"
    old_page = feng.open(path)
    edit(loaded(event_id), content="慰问老党员")
    assert "情况有变化" in feng.submit(old_page, f"{path}/{act}", status=409)
    assert "情况有变化" in feng.fill_in(path, f"{path}/{act}", status=409, seen=None)
    assert loaded(event_id).state is EventState.DRAFT
    feng.fill_in(path, f"{path}/{act}")


def test_draft_is_not_deleted_with_an_unseen_attachment_of_a_colleague(visitor):
    feng, path = visitor("feng"), f"/calendar/events/{draft_id()}"
    old_page = feng.open(path)
    visitor("wen").post(f"{path}/files", status=303, file=(BytesIO(pdf()), "方案.pdf"))
    assert "情况有变化" in feng.submit(old_page, f"{path}/removal", status=409)
    feng.fill_in(path, f"{path}/removal", status=303)


@pytest.mark.parametrize("act", ["publication", "removal"])
def test_own_upload_and_a_change_of_another_event_refuse_nothing(visitor, act):
    feng, path = visitor("feng"), f"/calendar/events/{draft_id()}"
    page = feng.open(path)
    feng.post(f"{path}/files", status=303, file=(BytesIO(pdf()), "方案.pdf"))
    edit(loaded(draft_id()), content="慰问老党员")
    assert feng.submit(page, f"{path}/{act}").status == 303


def test_changed_guide_is_not_published(visitor):
    lin, year = visitor("lin"), today().year + 1
    path = f"/calendar/guides/{year}/9"
    lin.fill_in(f"{path}/edit", topic="学党章")
    old_page = lin.open(path)
    visitor("zhou").fill_in(f"{path}/edit", topic="学党史")
    lin.submit(old_page, f"{path}/publication", status=409)
    assert guide_of(year, 9).published_at is None
    lin.fill_in(path, f"{path}/publication")


def test_moved_meeting_is_not_entered_as_missed(visitor):
    feng, event_id = visitor("feng"), published(day=ago(3)).id
    path = f"/calendar/events/{event_id}"
    old_page = feng.open(path)
    put_off(loaded(event_id), DAY)
    refusal = feng.submit(old_page, f"{path}/cancellation", status=422)
    assert f"刚刚改到了{near_day_text(loaded(event_id))}" in refusal
    assert loaded(event_id).state is EventState.MOVED


@pytest.mark.parametrize("act", ["cancel", "put_off"])
@pytest.mark.parametrize("moved", [0, 1])
def test_act_on_ticked_events_is_refused_once_with_their_new_days(visitor, act, moved):
    event_ids = [published(day=DAY + timedelta(days), kinds=("activity",)).id for days in (0, 1)]
    feng, new_day = visitor("feng"), DAY + timedelta(10)
    path = feng.fill_in(LIST, act=act, chosen=event_ids).location
    old_page = feng.open(path)
    put_off(loaded(event_ids[moved]), new_day)
    refusal = feng.submit(old_page, path, status=422, why="别的", reason="修路", day=DAY + timedelta(3))
    assert f"{short_day(new_day)}，共 2 项" in refusal
    assert loaded(event_ids[1 - moved]).state is EventState.PUBLISHED
    assert refusal.form(path)["fields"]["reason"] == "修路"
    feng.submit(refusal, path, status=303)


def test_reply_and_new_content_do_not_refuse_a_cancellation_of_ticked_events(visitor):
    feng, event_id = visitor("feng"), published(day=DAY, wants_reply=True).id
    path = feng.fill_in(LIST, act="cancel", chosen=event_id).location
    page = feng.open(path)
    excuse(loaded(event_id), "何炳坤")
    edit(loaded(event_id), content="慰问老党员")
    feng.submit(page, path, status=303)
    assert loaded(event_id).state is EventState.CANCELLED


def test_ticked_draft_is_published_unless_it_has_changed(visitor):
    feng, changed_id, other_id = visitor("feng"), draft_id(), draft_id()
    old_page = feng.open(LIST)
    edit(loaded(changed_id), content="慰问老党员")
    feng.submit(old_page, LIST, status=409, act="publish", chosen=[changed_id, other_id])
    feng.submit(old_page, LIST, status=303, act="publish", chosen=other_id)
    assert (loaded(changed_id).state, loaded(other_id).state) == (EventState.DRAFT, EventState.PUBLISHED)


def test_whole_list_with_a_later_draft_is_printed_but_not_published(visitor, repeat):
    repeat()  # its row stands for several events, so that the list offers 全部
    feng = visitor("feng")
    old_page = feng.open(LIST)
    later_id = draft_id(title="后来的草稿")
    feng.submit(old_page, LIST, status=409, act="publish", everything="y")
    assert loaded(later_id).state is EventState.DRAFT
    assert "后来的草稿" in feng.submit(old_page, LIST, status=200, act="print", everything="y")

    page = feng.open(LIST)
    published(day=DAY)
    feng.submit(page, LIST, status=303, act="publish", everything="y")
    assert loaded(later_id).state is EventState.PUBLISHED


def test_act_without_its_fingerprint_is_refused_once_and_keeps_the_reason(visitor):
    feng, event_id = visitor("feng"), published(day=DAY).id
    path = feng.fill_in(LIST, act="cancel", chosen=event_id).location
    refusal = feng.fill_in(path, status=422, why="别的", reason="修路", seen=None)
    assert loaded(event_id).state is EventState.PUBLISHED
    fields = refusal.form(path)["fields"]
    assert (fields["reason"], fields["seen"]) == ("修路", feng.open(path).form(path)["fields"]["seen"])
    feng.submit(refusal, path, status=303)


def test_ticked_draft_is_not_published_without_its_fingerprint(visitor):
    event_id = draft_id()
    visitor("feng").fill_in(LIST, status=409, act="publish", chosen=event_id, **{f"seen-{event_id}": None})
    assert loaded(event_id).state is EventState.DRAFT


@pytest.mark.parametrize("box", ["line", "everything"])
def test_row_of_a_series_and_whole_list_publish_drafts_that_the_page_does_not_list(visitor, repeat, box):
    day = date(2030, 3, 5)
    series = repeat("西樵镇", units=["东一", "东二", "西一"], since=day.replace(day=1), until=date(2030, 4, 30))
    drafts = db.session.scalars(select(Event).filter_by(series_id=series.id, day=day)).all()
    for draft in drafts:
        draft.state, draft.published_at = EventState.DRAFT, None
    ids = [draft.id for draft in drafts]
    lin = visitor("lin")
    page = lin.open(LIST)
    (listed_id,) = (key for key in ids if f"seen-{key}" in page.form(LIST)["fields"])
    lin.submit(page, LIST, status=303, act="publish", **{box: listed_id})
    assert [loaded(key).state for key in ids] == [EventState.PUBLISHED] * 3


def test_cancellation_that_names_no_hours_is_refused(visitor):
    event_id = published(day=DAY).id
    visitor("feng").fill_in(f"/calendar/events/{event_id}/cancellation", status=422, reason="停电", hours="")
    assert loaded(event_id).state is EventState.PUBLISHED
