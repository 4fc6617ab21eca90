"""Photographs of an event in its record: each change is offered once, and criticism closes them at the event."""

from io import BytesIO

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.calendar.helpers import loaded as loaded_event
from tests.calendar.helpers import published
from tests.files.samples import photograph
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.party_day import COLOURS, PAGE, TO_SIGN, Day
from tests.meetings.helpers import kinds_of, loaded, started
from tests.meetings.ready import page_called, with_pages
from tests.meetings.village import BRANCHES, begin_jointly, build_village, joint_minutes
from tests.support.cast import account, unit
from tests.support.days import ago
from xiqiao.calendar.photographs.actions import add_photographs, photographs_of
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.attachments.actions import put_into_book
from xiqiao.meetings.editor.event_records import link_event, unlink_event
from xiqiao.meetings.models import RecordFile
from xiqiao.operations.schema import MIGRATIONS


@pytest.fixture
def day(visitor, in_db):
    return Day(visitor, in_db)


@pytest.fixture
def taken(day):
    """The day's complete draft, with two photographs. The first has the caption 旧."""
    day.add_photographs("red", "green")
    change(day, **{"p1-caption": "旧"})
    day.tick_all()
    day.begin()
    day.confirm(photographs=[1, 2])
    Clerk(day.clerk, PAGE).press("都没有")
    return day


def change(day, **fields):
    """Save 管理照片, and return the words of the next page."""
    return day.clerk.open(day.clerk.fill_in(f"{day.path}/photographs/edit", **fields).location.partition("#")[0]).words


def captions(in_db, key=1):
    return in_db(lambda: [file.words for file in loaded(key).files])


def ticks(clerk):
    return [box.checked for box in clerk.tree.xpath("//input[@name='photographs']")]


def test_each_photograph_has_a_tick_and_the_first_six_are_set(day):
    day.add_photographs(*COLOURS[:7])
    day.begin()
    assert ticks(Clerk(day.clerk, PAGE)) == [True] * 6 + [False]
    day.confirm(photographs=[*range(1, 8)], status=409)
    day.confirm(photographs=[2, 7])
    assert (day.photographs(), day.summary()) == (["green.jpg", "purple.jpg"], "")


def test_declined_photographs_stay_out_and_a_later_one_brings_the_row_up_again(day):
    day.add_photographs(*COLOURS[:7])
    day.begin()
    day.confirm(photographs=None)
    assert (day.photographs(), day.summary()) == ([], "")
    day.add_photographs("orange")
    assert ticks(Clerk(day.clerk, PAGE)) == [True]
    day.confirm(photographs=[8])
    assert day.photographs() == ["orange.jpg"]
    assert "不收入记录" not in day.clerk.open(day.path)


@pytest.mark.parametrize(
    ("field", "value", "warning", "row", "followed"),
    [
        ("p1-is_removed", "y", "还有删去的照片", "活动里删去了这张照片", [""]),
        ("p1-caption", "新", "说明没有跟着改", "活动里的说明改成了“新”", ["新", ""]),
        ("p1-caption", "", "说明没有跟着改", "活动里的说明删去了", ["", ""]),
    ],
)
@pytest.mark.parametrize("is_ticked", [True, False])
def test_change_at_the_event_is_offered_once(taken, in_db, field, value, warning, row, followed, is_ticked):
    assert f"东一的会议记录里{warning}" in change(taken, **{field: value})
    assert row in taken.summary()
    assert "照片还没有确认" in Clerk(taken.clerk, TO_SIGN).page
    taken.confirm(photographs=[1] if is_ticked else None)
    assert (captions(in_db), taken.summary()) == (followed if is_ticked else ["旧", ""], "")


def test_copy_that_became_a_page_of_the_book_is_not_offered_for_deletion(taken, in_db):
    in_db(lambda: put_into_book(record := loaded(1), record.files[0], by=account("feng")))
    change(taken, **{"p1-is_removed": "y"})
    assert ticks(Clerk(taken.clerk, PAGE)) == []


def test_copies_from_a_formerly_linked_event_are_not_offered_for_deletion(taken, in_db):
    with in_db:
        unlink_event(loaded(1), loaded_event(taken.id), by=account("feng"), at=now())
        link_event(loaded(1), published("东一", ago(2)), by=account("feng"), at=now())
    assert ticks(Clerk(taken.clerk, PAGE)) == []


def test_press_is_refused_after_the_offered_caption_has_changed_again(taken, in_db):
    change(taken, **{"p1-caption": "新"})
    page = taken.clerk.open(PAGE)
    change(taken, **{"p1-caption": "更新"})
    taken.confirm(page, status=409)
    assert captions(in_db) == ["旧", ""]


def test_own_caption_stays_and_the_record_says_what_the_event_keeps(taken, in_db):
    action = "/meetings/1/photographs/words"
    saved = taken.clerk.fill_in(PAGE, action, htmx=True, status=200, **{"words-1": "自己写的"})
    assert "活动的页面上也有第 1 张照片，说明没有跟着改" in saved
    change(taken, **{"p1-caption": "新"})
    assert (captions(in_db), taken.summary()) == (["自己写的", ""], "")
    assert "活动的页面上还有这张照片" in taken.clerk.fill_in(PAGE, action, htmx=True, status=200, remove=2)
    assert taken.summary() == ""


def test_joint_page_has_a_tick_for_each_new_deleted_or_reworded_photograph(visitor, in_db):
    with in_db:
        build_village()
        path = f"/calendar/events/{published(BRANCHES[0], ago(22), starts='19:30', ends='21:00').id}/photographs"
    su = visitor("su")
    su.post(path, status=303, photograph=[(BytesIO(photograph(colour)), "1.jpg") for colour in COLOURS[:7]])
    clerk = begin_jointly(visitor, joint_minutes(), colours=[])
    assert ticks(clerk) == [True] * 6 + [False]
    clerk.press("保存，逐份办理", photographs=["1", "2", "7"])
    su.fill_in(f"{path}/edit", **{"p1-is_removed": "y", "p7-caption": "合影"})
    assert ticks(clerk.open("/meetings/1/together")) == [True, True]
    clerk.press("保存，逐份办理")
    assert [captions(in_db, key) for key in (1, 2, 3)] == [["", "合影"]] * 3
    assert ticks(clerk.open("/meetings/2/minutes")) == []


def readers(day, visitor, in_db):
    """Return who gets a photograph of the day by any page or URL. The village's 温家兴 has uploaded it."""
    with in_db:
        event = loaded_event(day.id)
        code, uid, unit_id = photographs_of(event)[0].file.code, event.uid, unit("东一").id
    pages = [day.path, f"{day.path}/photographs/edit", f"/units/{unit_id}", f"/calendar/month/{ago(1):%Y/%m}?scope=all"]
    seen = {}
    for login in ("zhou", "feng", "wen", "liang", "hebo", "ji", None):
        client = visitor(login).client if login else visitor().client
        paths, folder = (pages, day.path) if login else ([f"/p/{uid}"], f"/p/{uid}")
        is_shown = any(code in client.get(path).text for path in paths)
        assert is_shown == (client.get(f"{folder}/photographs/{code}").status_code == 200), login
        seen[login] = is_shown
    return [login for login, is_shown in seen.items() if is_shown]


@pytest.mark.parametrize("cause", ["life_meeting", "member_review", "answer"])
def test_criticism_closes_the_events_photographs_to_all_but_branch_office_and_uploader(day, visitor, in_db, cause):
    visitor("wen").post(f"{day.path}/photographs", status=303, photograph=(BytesIO(photograph("red")), "1.jpg"))
    change(day, **{"p1-may_go_out": "y"})
    if cause == "answer":
        day.begin("一、开展批评和自我批评。")
        assert len(readers(day, visitor, in_db)) == 7, "a mere suspicion closes nothing"
        day.clerk.post("/meetings/1/answers", status=303, question="criticism", value="yes")
        assert len(readers(day, visitor, in_db)) == 3
        with in_db:  # unlinked from this event, and then from another
            act = {"by": account("feng"), "at": now()}
            unlink_event(loaded(1), loaded_event(day.id), **act)
            link_event(loaded(1), other := published("东一", ago(2)), **act)
            unlink_event(loaded(1), other, **act)
    else:
        in_db(lambda: setattr(loaded_event(day.id), "kinds", kinds_of(cause)))
    assert readers(day, visitor, in_db) == ["zhou", "feng", "wen"]


@pytest.mark.long
@pytest.mark.both_engines
def test_upgrade_links_copies_to_their_source_and_keeps_differing_captions(context):
    event = published("东一", ago(1))
    add_photographs(event, [page_called("a"), page_called("bb")], by=account("feng"), at=now())
    first, second = (source.id for source in photographs_of(event))
    linked, other = with_pages(started(), "a", "bb", "ccc"), with_pages(started("东二"), "a")
    linked.sitting.event_id = event.id
    for file, caption in zip([*linked.files, *other.files], ("", "自己写的", "", ""), strict=True):
        file.words, file.is_page = caption, False
    db.session.commit()
    db.session.close()
    downgrade(str(MIGRATIONS), "0155")
    upgrade(str(MIGRATIONS), "head")
    rows = db.session.execute(
        select(RecordFile.event_photograph_id, RecordFile.has_own_caption).order_by(RecordFile.id)
    )
    assert rows.all() == [(first, False), (second, True), (None, False), (None, False)]
