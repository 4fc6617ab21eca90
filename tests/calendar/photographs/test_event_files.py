"""Photographs and papers of an event: who adds them, who sees them, and which are shown outside."""

import io
import re
from datetime import date

from tests.calendar.helpers import invited, is_thumbnail, loaded, pictures_on, published
from tests.files.samples import photograph
from tests.support.cast import account, unit
from tests.support.log import logged
from xiqiao.calendar.photographs.actions import (
    add_photographs,
    photographs_below,
    photographs_of,
)
from xiqiao.core.clock import now
from xiqiao.files.uploads import Received, inspect

#: 第四季度党员大会和党课 of 东一.
EVENT = "/calendar/events/1"
LARGE = photograph("red", (900, 900))


def send(person, *pictures, htmx=False):
    files = [(io.BytesIO(content), f"IMG_{number}.jpg") for number, content in enumerate(pictures, 1)]
    return person.fill_in(EVENT, f"{EVENT}/photographs", htmx=htmx, status=None, photograph=files or None)


def test_uploaded_photographs_are_visible_to_everyone_who_sees_the_event(visitor):
    feng, hebo = visitor("feng"), visitor("hebo")
    assert send(feng, LARGE, photograph("blue"), LARGE).status == 303
    small, _ = pictures_on(hebo.open(EVENT))
    assert is_thumbnail(hebo, small)
    hebo.open(small.replace("/events/1/", "/events/2/"), status=404)


def test_non_image_upload_is_refused_and_a_duplicate_is_stored_once(visitor, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.photographs.actions.MOST_PHOTOGRAPHS", 1)
    feng = visitor("feng")
    responses = [send(feng, photograph("red"), htmx=True) for _ in range(2)]
    assert [(response.status, len(pictures_on(response))) for response in responses] == [(201, 1), (200, 1)]
    for pictures, why in (((b"%PDF-1.4",), "这里只收照片"), ((), "请先选照片。"), ((photograph("blue"),), "最多 1 张")):
        response = send(feng, *pictures, htmx=True)
        assert (response.status, why in response) == (409, True)


def test_secrecy_marking_in_the_file_name_of_a_photograph_gives_a_warning(visitor):
    feng, path = visitor("feng"), f"{EVENT}/photographs"
    assert "出现密级字样" in feng.fill_in(
        EVENT, path, htmx=True, status=201, photograph=(io.BytesIO(LARGE), "机密.jpg")
    )
    feng.post(path, photograph=(io.BytesIO(photograph("blue")), "机密.jpg"))
    assert "出现密级字样" in feng.open(EVENT)


def test_poster_page_shows_only_photographs_marked_as_public(visitor):
    feng, outside, poster = visitor("feng"), visitor(), f"/p/{loaded(1).uid}"
    send(feng, LARGE, photograph("blue"))
    feng.fill_in(f"{EVENT}/photographs/edit", **{f"p{photographs_of(loaded(1))[0].id}-may_go_out": "y"})
    (small,) = pictures_on(outside.open(poster))
    assert is_thumbnail(outside, small)
    _, unticked = pictures_on(feng.open(EVENT))
    outside.open(unticked.replace(EVENT, poster), status=404)


def test_stale_photograph_form_saves_only_its_changed_fields(visitor):
    feng, path = visitor("feng"), f"{EVENT}/photographs/edit"
    send(feng, photograph("red"), photograph("green"))
    first, second = [f"p{each.id}-" for each in photographs_of(loaded(1))]
    feng.fill_in(path, **{first + "may_go_out": "y"})
    old_page = feng.open(path)
    feng.fill_in(path, **{first + "may_go_out": None, second + "caption": "合影"})
    send(feng, photograph("blue"))
    feng.submit(old_page, path, status=422, **{first + "caption": "长" * 61, second + "is_removed": "y"})
    feng.submit(old_page, path, status=303, **{first + "caption": "会场"})
    stored = [(each.caption, each.may_go_out) for each in photographs_of(loaded(1))]
    assert stored == [("会场", False), ("合影", False), ("", False)]
    feng.fill_in(path, **{first + "is_removed": "y"})
    assert len(pictures_on(feng.open(EVENT))) == 2
    assert (
        " ".join(re.findall("添加|修改|去掉", str(logged(about=loaded(1)))))
        == "添加 添加 修改 修改 修改 添加 修改 去掉"
    )


def test_caption_that_a_colleague_changed_is_replaced_only_after_it_was_shown(visitor):
    feng, path = visitor("feng"), f"{EVENT}/photographs/edit"
    send(feng, photograph("red"))
    field, old_page = f"p{photographs_of(loaded(1))[0].id}-caption", feng.open(path)
    visitor("wen").fill_in(path, **{field: "合影"})
    refusal = feng.submit(old_page, path, status=422, **{field: "会场"})
    assert "改成了“合影”" in refusal
    assert photographs_of(loaded(1))[0].caption == "合影"
    feng.submit(refusal, path, status=303)
    assert photographs_of(loaded(1))[0].caption == "会场"


def pictured(*args, **more):
    """Return the first of two photographs of a new event."""
    event = published(*args, **more)
    pictures = [Received("a.jpg", inspect(photograph(colour), "a.jpg")) for colour in ("red", "blue")]
    add_photographs(event, pictures, by=account("feng"), at=now())
    return photographs_of(event)[0]


def test_recent_photographs_include_one_per_event_and_none_from_private_events(person, visitor, monkeypatch):
    own = [pictured("东一", date(2030, 3, day), title=f"第{day}项") for day in (7, 6, 5, 4, 3, 2)]
    neighbours = pictured("东二", date(2030, 3, 8))
    pictured("东一", date(2030, 3, 9), **invited("麦小苗"))
    pictured("西一", date(2030, 3, 10), audience=["东一"], title="第10项")
    monkeypatch.setattr("xiqiao.calendar.photographs.actions.require_user", lambda: person("hebo"))
    assert [photographs_below(unit(short_name)) for short_name in ("东一", "樵东村")] == [
        own[:4],
        [neighbours, *own[:3]],
    ]
    beside = visitor("hebo").open("/calendar/month/2030/3").words.partition("3月的照片")[2]
    assert re.findall(r"第(\d+)项", beside) == ["10", "7", "6", "5", "4", "3"]
    assert "的照片" not in visitor("hebo").open("/calendar/month/2030/2")


def test_attachment_can_be_added_read_by_participants_and_removed(visitor):
    feng, hebo = visitor("feng"), visitor("hebo")
    feng.fill_in(EVENT, f"{EVENT}/files", file=(io.BytesIO(LARGE), "座位图.jpg"))
    path = re.search(rf'href="({EVENT}/files/[0-9a-f]{{16}})"', hebo.open(EVENT).html)[1]  # a number would count files
    assert hebo.open(path).response.mimetype == "image/jpeg"
    hebo.open(path.replace("/events/1/", "/events/2/"), status=404)
    feng.fill_in(EVENT, f"{path}/removal")
    hebo.open(path, status=404)


def test_upload_message_says_which_files_are_new_and_which_are_duplicates(visitor):
    feng = visitor("feng")
    feng.post(f"{EVENT}/files", file=(io.BytesIO(b"%PDF-1"), "通知.pdf"))
    feng.open(EVENT)
    feng.post(f"{EVENT}/files", file=[(io.BytesIO(b"%PDF-1"), "通知.pdf"), (io.BytesIO(b"%PDF-2"), "机密.pdf")])
    page = feng.open(EVENT)
    for words in ("已添加附件：机密.pdf。", "原来就有：通知.pdf。", "出现密级字样"):
        assert words in page


def test_file_that_is_sent_again_takes_the_new_name_for_this_owner_alone(visitor):
    feng = visitor("feng")
    feng.post(f"{EVENT}/files", file=(io.BytesIO(b"%PDF-1"), "值斑表.pdf"))
    other = published()
    other.files.extend(loaded(1).files)
    feng.post(f"{EVENT}/files", file=(io.BytesIO(b"%PDF-1"), "值班表.pdf"))
    assert [[file.name for file in loaded(key).files] for key in (1, other.id)] == [["值班表.pdf"], ["值斑表.pdf"]]
