"""作品征集: who sends works until when, who sees them, and what everybody sees of it at last."""

import io
from datetime import timedelta

from tests.actions import cancel_event, plan_event
from tests.calendar.conftest import loaded
from tests.cast import member
from tests.meetings.ready import photograph
from xiqiao.calendar.artworks import collecting_events, send_artwork, why_closed
from xiqiao.calendar.event_actions import revocable_ids
from xiqiao.calendar.models import Audience, Event
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

#: 第四季度党员大会和党课 of 东一: it stands for any event of a branch.
EVENT, SEND = "/calendar/events/1", "/calendar/events/1/artworks/new"
POEM = {"title": "鱼塘月色", "text": "月照桑基水满塘\n灯连渔火夜生凉"}


def call(in_db, days=3):
    """东一 takes works until so many days from today."""
    in_db(lambda: setattr(db.session.get(Event, 1), "artworks_until", today() + timedelta(days=days)))


def links(page):
    return [link["href"] for link in page.document.all("a")]


def test_a_member_sends_a_poem_and_a_picture_which_only_author_and_holder_see_until_chosen(visitor, in_db):
    call(in_db)
    hebo, mai, feng = visitor("hebo"), visitor("mai"), visitor("feng")
    assert EVENT + "#artworks" in links(hebo.open("/calendar/artworks"))
    assert SEND in links(hebo.open(EVENT))
    hebo.fill_in(SEND, **POEM)
    picture = (io.BytesIO(photograph("red")), "书法.jpg")
    hebo.fill_in(SEND, title="福字", upload=picture)
    for person, sees in ((hebo, True), (feng, True), (mai, False)):
        page = person.open(EVENT)
        assert ("灯连渔火夜生凉" in page, f"{EVENT}/artworks/2/file" in links(page)) == (sees, sees)
    assert hebo.client.get(EVENT + "/artworks/2/file?small=y").mimetype == "image/jpeg"
    for path in (EVENT + "/artworks/2/file", EVENT + "/artworks/2/edit"):
        mai.open(path, status=404)
    assert hebo.post(EVENT + "/artworks/1/choice", chosen="y").status == 403
    for chosen, titles in (("y", ["福字", "鱼塘月色"]), ("", ["鱼塘月色", "福字"])):
        feng.post(EVENT + "/artworks/2/choice", chosen=chosen)
        assert sorted(titles, key=hebo.open(EVENT).html.index) == titles
    feng.fill_in(EVENT, EVENT + "/artworks/1/choice")
    page = mai.open(EVENT)
    assert ("灯连渔火夜生凉" in page, "入选" in page, "福字" in page) == (True, True, False)
    assert mai.post(EVENT + "/artworks/1/removal").status == 403
    assert hebo.post(EVENT + "/artworks/1/removal").status == 409, "what was chosen is shown to others already"
    assert "已经选用" in hebo.fill_in(EVENT + "/artworks/1/edit", status=422, title="改了")
    hebo.fill_in(EVENT + "/artworks/2/edit", title="福字一幅")
    assert hebo.client.get(EVENT + "/artworks/2/file").status_code == 200, "it keeps its file"
    hebo.fill_in(EVENT, EVENT + "/artworks/2/removal")
    assert "福字" not in feng.open(EVENT)


def test_a_work_after_the_last_day_is_answered_in_place_and_its_words_are_kept(visitor, in_db):
    call(in_db, 0)
    hebo = visitor("hebo")
    page = hebo.open(SEND)
    call(in_db, -1)
    answer = hebo.submit(page, SEND, **POEM, status=422)
    assert "已经截止。您写的都还在下面" in answer
    assert answer.form(SEND)["fields"]["text"].split() == POEM["text"].split()
    assert "已经截止" in hebo.open(EVENT)
    assert SEND not in links(hebo.open(EVENT))
    assert not hebo.open(SEND).html.count(f'action="{SEND}"')


def test_what_is_no_work_is_refused_and_ones_own_can_be_changed(visitor, in_db):
    call(in_db)
    hebo = visitor("hebo")
    assert "请写上作品，或者选一个文件、一张照片。" in hebo.fill_in(SEND, status=422, title="空的")
    refusal = hebo.fill_in(SEND, status=422, **POEM, upload=(io.BytesIO(b"MZ\x90"), "诗.exe"))
    assert "其他内容都还在；文件请重新选" in refusal
    assert refusal.form(SEND)["fields"]["title"] == "鱼塘月色"
    hebo.fill_in(SEND, **POEM)
    edit = EVENT + "/artworks/1/edit"
    with_picture = {"title": "塘边月色", "upload": (io.BytesIO(photograph("red")), "月色.jpg")}
    hebo.fill_in(edit, **with_picture)
    assert "塘边月色" in hebo.open(EVENT)
    assert "现有文件：月色.jpg。" in hebo.fill_in(edit, status=422, title="")


def test_the_holder_enters_what_came_on_paper_under_its_authors_name(visitor, in_db):
    call(in_db)
    feng = visitor("feng")
    feng.fill_in(SEND, **POEM, author="关树根")
    feng.fill_in(EVENT, EVENT + "/artworks/1/choice")
    assert "关树根" in visitor("mai").open(EVENT)
    in_db(lambda: setattr(db.session.get(Event, 2), "artworks_until", today()))
    assert "关树根" not in feng.open("/calendar/events/2")


def test_only_what_is_published_and_may_be_seen_collects_works(publish, draw_up, person):
    event, draft = publish(artworks_until=today()), plan_event(draw_up(artworks_until=today()))
    closed = publish("西一", artworks_until=today(), audience_kind=Audience.INVITED, invitees=[member("谭永福")])
    later = publish(artworks_until=today() + timedelta(days=1))
    listed = db.session.scalars(collecting_events(viewer_of(person("feng"))))
    assert [row for row in listed if row in (event, draft, closed, later)] == [later, event]
    cancel_event(loaded(event.id), "停办")
    assert [why_closed(event, today()), why_closed(draft, today())] == [
        "这项活动现在不收作品。",
        "活动发布以后开始收作品。",
    ]


def test_an_event_with_a_work_cannot_become_a_draft_which_could_be_deleted_with_it(publish, person):
    event = publish(artworks_until=today())
    assert revocable_ids([event], now())
    send_artwork(event, None, **POEM, by=person("hebo"), at=now(), today=today())
    assert not revocable_ids([event], now())


def test_after_the_last_day_the_desk_says_that_one_can_choose(visitor, in_db):
    call(in_db, 0)
    hebo, feng = visitor("hebo"), visitor("feng")
    hebo.fill_in(SEND, **POEM)
    call(in_db, -1)
    assert [EVENT + "#artworks" in links(person.open("/")) for person in (feng, hebo)] == [True, False]
    feng.fill_in(EVENT, EVENT + "/artworks/1/choice")
    assert EVENT + "#artworks" not in links(feng.open("/"))
    feng.post(EVENT + "/artworks/1/choice")
    in_db(lambda: cancel_event(loaded(1), "台风"))
    assert EVENT + "#artworks" not in links(feng.open("/"))
