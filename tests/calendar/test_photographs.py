"""活动照片: who adds them, who sees them, and which alone leave the house."""

import io
import re
from datetime import date

from tests.calendar.answers import logged
from tests.calendar.conftest import invited, loaded, published, unit_named
from tests.cast import account
from tests.meetings.ready import photograph
from xiqiao.calendar.photographs import (
    add_photographs,
    photographs_below,
    photographs_of,
)
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect

#: 第四季度党员大会和党课 of 东一.
EVENT = "/calendar/events/1"
LARGE = photograph("red", (900, 900))


def send(person, *pictures, htmx=False):
    files = [(io.BytesIO(content), f"IMG_{number}.jpg") for number, content in enumerate(pictures, 1)]
    return person.fill_in(EVENT, f"{EVENT}/photographs", htmx=htmx, status=None, photograph=files or None)


def pictures_on(page):
    return [image["src"] for image in page.document.all("img")]


def is_thumbnail(person, path):
    return len(person.open(path).response.data) < len(person.open(path.partition("?")[0]).response.data)


def test_a_recorder_sends_pictures_and_whoever_sees_the_event_sees_them(visitor):
    feng, hebo = visitor("feng"), visitor("hebo")
    assert "加照片" not in hebo.open(EVENT)
    assert send(feng, LARGE, photograph("blue"), LARGE).status == 303
    small, _ = pictures_on(hebo.open(EVENT))
    assert is_thumbnail(hebo, small)
    assert hebo.client.get(small.replace("/events/1/", "/events/2/")).status_code == 404


def test_what_is_no_picture_is_refused_and_what_is_there_is_kept_once(visitor, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.photographs.MOST_PHOTOGRAPHS", 1)
    feng = visitor("feng")
    answers = [send(feng, photograph("red"), htmx=True) for _ in range(2)]
    assert [(answer.status, len(pictures_on(answer))) for answer in answers] == [(201, 1), (200, 1)]
    for pictures, why in (((b"%PDF-1.4",), "这里只收照片"), ((), "请先选照片。"), ((photograph("blue"),), "最多 1 张")):
        answer = send(feng, *pictures, htmx=True)
        assert (answer.status, why in answer) == (409, True)


def test_only_what_its_recorder_ticked_leaves_the_house(visitor, in_db):
    feng, outside = visitor("feng"), visitor()
    send(feng, LARGE, photograph("blue"))
    uid, keys = in_db(lambda: (loaded(1).uid, [each.id for each in photographs_of(loaded(1))]))
    page = feng.open(f"{EVENT}/photographs/edit")
    poster = f"/p/{uid}"
    assert pictures_on(outside.open(poster)) == []
    values = {f"p{keys[0]}-caption": "会场", f"p{keys[0]}-may_go_out": "y"}
    assert feng.submit(page, f"{EVENT}/photographs/edit", **values).status == 303
    (small,) = pictures_on(outside.open(poster))
    assert is_thumbnail(outside, small)
    inside = [path for path in pictures_on(feng.open(EVENT)) if path.rsplit("/")[-1] != small.rsplit("/")[-1]]
    assert outside.client.get(f"{poster}/photographs/{inside[0].rsplit('/')[-1]}").status_code == 404


def test_an_old_page_saves_only_what_was_changed_on_it(visitor, in_db):
    feng, path = visitor("feng"), f"{EVENT}/photographs/edit"
    send(feng, photograph("red"), photograph("green"))
    first, second = in_db(lambda: [f"p{each.id}-" for each in photographs_of(loaded(1))])
    feng.fill_in(path, **{first + "may_go_out": "y"})
    old_page = feng.open(path)
    feng.fill_in(path, **{first + "may_go_out": None, second + "caption": "合影"})
    send(feng, photograph("blue"))
    feng.submit(old_page, path, status=422, **{first + "caption": "长" * 61, second + "is_removed": "y"})
    feng.submit(old_page, path, status=303, **{first + "caption": "会场"})
    stored = in_db(lambda: [(each.caption, each.may_go_out) for each in photographs_of(loaded(1))])
    assert stored == [("会场", False), ("合影", False), ("", False)]
    feng.fill_in(path, **{first + "is_removed": "y"})
    assert len(pictures_on(feng.open(EVENT))) == 2
    assert (
        " ".join(re.findall("添加|修改|去掉", str(in_db(lambda: logged(1)))))
        == "添加 添加 修改 修改 修改 添加 修改 去掉"
    )


def pictured(*args, **more):
    """Return the first of two photographs of a new event."""
    event = published(*args, **more)
    pictures = [Received("a.jpg", inspect(photograph(colour), "a.jpg")) for colour in ("red", "blue")]
    add_photographs(event, pictures, by=account("feng"), at=now())
    return photographs_of(event)[0]


def test_the_latest_pictures_are_the_first_of_each_event_of_a_unit_or_month_and_of_no_closed_meeting(
    person, visitor, monkeypatch
):
    own = [pictured("东一", date(2030, 3, day), title=f"第{day}项") for day in (7, 6, 5, 4, 3, 2)]
    neighbours = pictured("东二", date(2030, 3, 8))
    pictured("东一", date(2030, 3, 9), **invited("麦小苗"))
    pictured("西一", date(2030, 3, 10), audience=["东一"], title="第10项")
    monkeypatch.setattr("xiqiao.calendar.photographs.person_here", lambda: person("hebo"))
    assert [photographs_below(unit_named(unit)) for unit in ("东一", "樵东村")] == [own[:4], [neighbours, *own[:3]]]
    db.session.commit()
    beside = visitor("hebo").open("/calendar/month/2030/3").words.partition("3月的照片")[2]
    assert re.findall(r"第(\d+)项", beside) == ["10", "7", "6", "5", "4", "3"]
    assert "的照片" not in visitor("hebo").open("/calendar/month/2030/2")
