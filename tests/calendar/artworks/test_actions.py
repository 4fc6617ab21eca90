"""作品征集: who sends works until when, who sees them, and what everybody sees of it at last."""

import io

import pytest

from tests.calendar.helpers import drawn_up, invited, is_thumbnail, loaded, published, put_off
from tests.files.samples import photograph
from tests.support.actions import cancel_event, plan_event
from tests.support.days import soon
from tests.support.log import logged
from xiqiao.calendar.artworks.actions import collecting_events, send_artwork, why_closed
from xiqiao.calendar.days.texts import near_day_text
from xiqiao.calendar.models import EventState
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import brief_day

#: 第四季度党员大会和党课 of 东一: it stands for any event of a branch.
EVENT, SEND = "/calendar/events/1", "/calendar/events/1/artworks/new"
POEM = {"title": "鱼塘月色", "text": "月照桑基水满塘\n灯连渔火夜生凉"}


def take_works(days=3):
    """Let the event take works until so many days from today."""
    loaded(1).artworks_until = soon(days)


@pytest.fixture
def hebo(visitor):
    """The author of work 1, a poem, and of work 2, a picture."""
    take_works()
    hebo = visitor("hebo")
    hebo.fill_in(SEND, **POEM, author="冒名的")
    hebo.fill_in(SEND, title="福字", upload=(io.BytesIO(photograph("red", (900, 900))), "书法.jpg"))
    return hebo


def latest_in_log(count):
    return [line.replace("活动 第四季度党员大会和党课：", "") for line in logged(about=loaded(1))[-count:]]


def test_member_can_find_the_artwork_form_and_is_logged_as_the_author(hebo):
    assert f"{EVENT}#artworks" in hebo.open("/calendar/artworks")
    assert SEND in hebo.open(EVENT)
    assert latest_in_log(2) == ["何炳坤交了作品《鱼塘月色》（何炳坤）", "何炳坤交了作品《福字》（何炳坤）"]


def test_unchosen_artwork_is_visible_only_to_its_author_and_the_organiser(visitor, hebo):
    mai = visitor("mai")
    for reader, sees in ((hebo, True), (visitor("feng"), True), (mai, False)):
        page = reader.open(EVENT)
        assert ("灯连渔火夜生凉" in page, f"{EVENT}/artworks/2/file" in page) == (sees, sees)
    assert is_thumbnail(hebo, f"{EVENT}/artworks/2/file?small=y")
    for path in ("file", "edit"):
        mai.open(f"{EVENT}/artworks/2/{path}", status=404)


def test_chosen_artwork_is_listed_first_and_visible_to_everyone(visitor, hebo):
    feng = visitor("feng")
    hebo.post(f"{EVENT}/artworks/1/choice", status=403, chosen="y")
    for chosen, titles in (("y", ["福字", "鱼塘月色"]), ("", ["鱼塘月色", "福字"])):
        feng.fill_in(EVENT, f"{EVENT}/artworks/2/choice", chosen=chosen)
        assert sorted(titles, key=hebo.open(EVENT).html.index) == titles
    for _ in range(2):
        feng.fill_in(EVENT, f"{EVENT}/artworks/1/choice", chosen="y")
    page = visitor("mai").open(EVENT)
    assert ("灯连渔火夜生凉" in page, "入选" in page, "福字" in page) == (True, True, False)
    assert latest_in_log(3) == [
        "冯月好选用了作品《福字》（何炳坤）",
        "冯月好不再选用作品《福字》（何炳坤）",
        "冯月好选用了作品《鱼塘月色》（何炳坤）",
    ]


def test_author_can_edit_or_withdraw_an_artwork_until_it_is_chosen(visitor, hebo):
    feng = visitor("feng")
    feng.fill_in(EVENT, f"{EVENT}/artworks/1/choice", chosen="y")
    visitor("mai").post(f"{EVENT}/artworks/1/removal", status=403)
    hebo.post(f"{EVENT}/artworks/1/removal", status=409)  # others have seen it
    assert "已经选用" in hebo.fill_in(f"{EVENT}/artworks/1/edit", status=422, title="改了")
    hebo.fill_in(f"{EVENT}/artworks/2/edit", title="福字一幅")
    hebo.open(f"{EVENT}/artworks/2/file")  # it keeps its file
    hebo.fill_in(EVENT, f"{EVENT}/artworks/2/removal")
    assert "福字" not in feng.open(EVENT)
    assert latest_in_log(3) == [
        "冯月好选用了作品《鱼塘月色》（何炳坤）",
        "何炳坤修改了作品《福字一幅》（何炳坤）",
        "何炳坤收回了作品《福字一幅》（何炳坤）",
    ]


def test_artwork_after_the_deadline_is_refused_and_its_text_is_kept(visitor):
    take_works(0)
    hebo = visitor("hebo")
    page = hebo.open(SEND)
    take_works(-1)
    response = hebo.submit(page, SEND, **POEM, status=422)
    assert "已经截止。您写的都还在下面" in response
    assert response.form(SEND)["fields"]["text"].split() == POEM["text"].split()
    assert SEND not in hebo.open(EVENT)


def test_artwork_needs_a_text_or_valid_file_when_sent_or_edited(visitor):
    take_works()
    hebo = visitor("hebo")
    assert "请写上作品，或者选一个文件、一张照片。" in hebo.fill_in(SEND, status=422, title="空的")
    refusal = hebo.fill_in(SEND, status=422, **POEM, upload=(io.BytesIO(b"MZ\x90"), "诗.exe"))
    assert "其他内容都还在；文件请重新选" in refusal
    hebo.fill_in(SEND, **POEM)
    edit = f"{EVENT}/artworks/1/edit"
    assert "请写上作品" in hebo.fill_in(edit, status=422, text="")
    hebo.fill_in(edit, text="塘边月色", upload=(io.BytesIO(photograph("red")), "月色.jpg"))
    assert "塘边月色" in hebo.open(EVENT)
    assert "现有文件：月色.jpg。" in hebo.fill_in(edit, status=422, title="")


def test_organiser_can_submit_an_artwork_on_behalf_of_its_author(visitor):
    take_works()
    feng = visitor("feng")
    feng.fill_in(SEND, **POEM, author="关树根")
    visitor("wen").fill_in(f"{EVENT}/artworks/1/edit", title="改了")
    assert "关树根" in feng.open(EVENT)
    loaded(2).artworks_until = today()
    assert "关树根" not in feng.open("/calendar/events/2")
    assert feng.open(SEND).form(SEND)["fields"]["author"] == "冯月好"
    visitor("jie").fill_in(SEND, **POEM, author="关树根", status=422)  # he plans for another village
    feng.open(f"{EVENT}/artworks/1/file", status=404)


@pytest.mark.both_engines
def test_call_for_artworks_is_listed_only_if_its_event_is_published_and_visible(person):
    event, draft = published(artworks_until=today()), plan_event(drawn_up(artworks_until=today()))
    closed = published("西一", artworks_until=today(), **invited("谭永福"))
    later = published(artworks_until=soon(1))
    listed, plain = db.session.scalars(collecting_events(viewer_of(person("feng")))), loaded(1)
    assert [row for row in listed if row in (event, draft, closed, later, plain)] == [later, event]
    cancel_event(event, "停办")
    assert [why_closed(row, today()) for row in (plain, plan_event(drawn_up()), event, draft)] == [
        "这项活动现在不收作品。",
        "这项活动现在不收作品。",
        "这项活动现在不收作品。",
        "活动发布以后开始收作品。",
    ]


def test_dashboard_shows_a_reminder_to_choose_artworks_for_30_days_after_the_deadline(person, todo):
    hebo, (event, _empty) = person("hebo"), (published(title="诗会", artworks_until=soon(-1)) for _ in range(2))
    first, _ = (send_artwork(event, None, **POEM, by=hebo, at=now(), today=soon(-1)) for _ in range(2))
    line = ("作品征集已截止：诗会", near_day_text(event), f"/calendar/events/{event.id}#artworks", event.day)
    for days, lines in ((0, []), (-31, []), (-30, [line]), (-1, [line])):
        event.artworks_until = soon(days)
        assert todo("feng", "作品") == lines, days
    first.is_chosen = True
    assert todo("feng", "作品") == []
    first.is_chosen = False
    cancel_event(event, "台风")
    assert todo("feng", "作品") == []


def test_clerk_enters_a_work_only_under_her_own_name_or_that_of_her_member(visitor, context):
    url = f"/calendar/events/{published('西樵镇', artworks_until=soon(3)).id}"
    send = f"{url}/artworks/new"
    feng = visitor("feng")
    for author in ("谭永福", "查无此人"):
        refusal = feng.fill_in(send, **POEM, author=author, status=422)
        assert ("本支部的名册里没有这个名字" in refusal, "灯连渔火夜生凉" in refusal) == (True, True)
    feng.fill_in(send, title="桑基", text="一", author="罗耀祥")
    feng.fill_in(send, title="鱼塘", text="二")
    feng.fill_in(send, title="旧表单", text="三", author=None)
    lin = visitor("lin")
    lin.fill_in(send, title="纸上的", text="四", author="关树根")
    assert "桑基 罗耀祥 已收到 一" in lin.open(url).words
    assert [words in lin.open(url).words for words in ("鱼塘 冯月好", "旧表单 冯月好", "纸上的 关树根")] == [True] * 3
    lin.fill_in(f"{url}/artworks/1/edit", author="罗耀祥夫妇")
    feng.fill_in(f"{url}/artworks/1/edit", title="桑基图")
    feng.fill_in(f"{url}/artworks/1/edit", author=None)  # a form without that field
    assert "桑基图 罗耀祥夫妇" in feng.open(url).words
    for login in ("hebo", "liang"):
        assert "author" not in visitor(login).open(send).form(send)["fields"], login


@pytest.mark.parametrize("state", [EventState.PUBLISHED, EventState.HELD])
def test_after_the_deadline_only_the_organiser_corrects_a_work(visitor, hebo, state):
    edit = f"{EVENT}/artworks/1/edit"
    page = hebo.open(edit)
    take_works(-1)
    loaded(1).state = state
    assert ("已收到" in hebo.open(EVENT), "未选用" in hebo.open(EVENT), edit in hebo.open(EVENT)) == (
        True,
        False,
        False,
    )
    hebo.submit(page, edit, title="自己改的", status=422)
    feng = visitor("feng")
    assert edit in feng.open(EVENT)
    feng.fill_in(edit, title="塘边月色", author="何炳坤等")
    assert "塘边月色 何炳坤等 已收到" in hebo.open(EVENT).words
    feng.post(SEND, **POEM, author="关树根", status=422)


def test_organiser_corrects_only_the_author_of_a_chosen_work(visitor, hebo):
    feng, edit = visitor("feng"), f"{EVENT}/artworks/1/edit"
    earlier_page = feng.open(edit)
    feng.fill_in(EVENT, f"{EVENT}/artworks/1/choice", chosen="y")
    take_works(-1)
    assert "只能改作者；" in feng.submit(earlier_page, edit, text="换了一首", status=422)
    assert "更正作者" in feng.open(EVENT)
    assert not {"title", "text"} & feng.open(edit).form(edit)["fields"].keys()
    assert "请填写作者" in feng.fill_in(edit, author="", status=422)
    feng.fill_in(edit, author="关树根")
    assert "鱼塘月色 关树根 入选 月照桑基水满塘" in visitor("mai").open(EVENT).words


def test_notice_and_its_link_say_who_takes_works_until_the_deadline(visitor, context):
    event = published(artworks_until=today())
    paths = (f"/calendar/events/{event.id}/text", f"/calendar/events/{event.id}/poster", f"/p/{event.uid}")
    for until, is_advised in ((today(), True), (soon(-1), False)):
        loaded(event.id).artworks_until = until
        for path in paths:
            assert ("没有账号的党员请交给本支部" in visitor("feng").open(path)) == is_advised, path


def test_old_form_keeps_its_title_and_does_not_bring_back_the_former_text(visitor, hebo):
    feng, path = visitor("feng"), f"{EVENT}/artworks/1/edit"
    old_page = feng.open(path)
    hebo.fill_in(path, text="塘边新柳绿")
    refusal = feng.submit(old_page, path, status=409, title="月色")
    assert ("塘边新柳绿" in refusal, refusal.form(path)["fields"]["title"]) == (True, "月色")
    assert "塘边新柳绿" in feng.open(EVENT)
    feng.submit(refusal, path, status=303, text="塘边新柳绿")
    feng.fill_in(path, title="新柳", version=None)  # the form of an earlier release


def test_rewritten_artwork_is_not_chosen_unread(visitor, hebo):
    feng = visitor("feng")
    old_page = feng.open(EVENT)
    hebo.fill_in(f"{EVENT}/artworks/1/edit", text="塘边新柳绿")
    feng.submit(old_page, f"{EVENT}/artworks/1/choice", status=409)
    assert ["塘边新柳绿" in reader.open(EVENT) for reader in (feng, visitor("mai"))] == [True, False]
    feng.submit(old_page, f"{EVENT}/artworks/2/choice", status=303)
    feng.fill_in(EVENT, f"{EVENT}/artworks/1/choice")


def test_refused_form_names_the_file_that_was_not_stored(visitor, hebo):
    path = f"{EVENT}/artworks/2/edit"
    old_page = hebo.open(path)
    visitor("feng").fill_in(path, title="福字一幅")
    refusal = hebo.submit(old_page, path, status=409, upload=(io.BytesIO(photograph("blue")), "重写.jpg"))
    assert "文件没有存上，请重新选：重写.jpg" in refusal
    assert "请重新选" not in hebo.submit(old_page, path, status=409)


def test_deadline_returns_with_its_event_even_after_an_edit(visitor):
    event = published(day=soon(9), artworks_until=soon(8))
    path = f"/calendar/events/{event.id}"
    put_off(event, soon(5), "14:30", "16:00")
    db.session.commit()
    clerk = visitor("feng")
    assert f"{brief_day(soon(5))}截稿" in clerk.open(path)
    clerk.fill_in(f"{path}/edit", content="每人一首")
    put_off(loaded(event.id), soon(9), "14:30", "16:00")
    db.session.commit()
    assert f"{brief_day(soon(8))}截稿" in clerk.open(path)
