"""A new place is announced only if people would go elsewhere, and a replaced typed place is repeated nowhere."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.calendar.helpers import card_path, edit, events_of, published, told_of
from tests.support.actions import cancel_event, restore_event
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.calendar.events.locations import FORMER_PLACE, Location, relocation_text
from xiqiao.calendar.models import Change, EventChange
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS
from xiqiao.resources.models import Place

HOME = "招文家，河边路18号"
HALL = "东一经济社党群服务站"
TIME = "2027年1月3日（周日）14:30–16:00"


@pytest.mark.parametrize(
    ("old", "new", "text"),
    [
        ((None, "", HOME), (None, "", "祠堂"), "地点已改为祠堂"),
        ((None, "", HOME), (None, "", ""), "地点另行通知"),
        ((1, "礼堂", "二楼"), (1, "礼堂", "三楼"), "地点已改为礼堂，三楼"),
        ((1, "礼堂", "二楼"), (2, "书屋", ""), "地点：礼堂 → 书屋"),
        ((None, "", ""), (2, "书屋", ""), "地点：书屋"),
    ],
)
def test_announcement_names_only_a_listed_former_place(old, new, text):
    assert relocation_text(Location(*old), Location(*new)) == text


@pytest.mark.both_engines
def test_replaced_typed_place_is_on_no_page(visitor):
    event = published(place_words=HOME)
    edit(event, place_words="陈记后院")
    cancel_event(event, "台风")
    restore_event(event, "", "祠堂")
    page = f"/calendar/events/{event.id}"
    paths = ["/", "/calendar/bell", page, f"{page}/text", card_path(), f"{card_path()}/events/{event.id}"]
    html = "".join(visitor("feng").open(path).html for path in paths[:4]) + visitor().open(paths[-1]).html
    assert ("祠堂" in html, "招文" in html, "陈记" in html) == (True, False, False)
    assert [FORMER_PLACE in text for text in told_of(event)] == [True, True, False, False]


def test_place_that_an_earlier_release_named_before_an_arrow_is_forgotten_too(context):
    event = published(place_words=HOME)  # it has come back here, so the upgrade has kept these words
    sentence = f"{TIME}，地点：{HOME} → {HALL}。"
    db.session.add(EventChange(event_id=event.id, what=Change.EDITED, sentence=sentence, at=now(), by_name="旧"))
    db.session.commit()
    edit(event, place_words="祠堂")
    assert "招文" not in "".join(told_of(event))


def test_choosing_the_hall_that_a_day_has_announces_nothing(repeat):
    series = repeat("樵东村", units=["东一", "东二"], since=soon(7), on=today(), place_words="各支部党群服务站")
    chosen, typed, moved, *_ = events_of(series, "东一")
    edit(chosen, place=one(Place, name=HALL), place_words="")
    edit(typed, place_words=HALL)
    edit(moved, place_words="祠堂")
    assert [event.sequence for event in (chosen, typed, moved)] == [0, 0, 1]
    assert told_of(moved)[-1].endswith(f"地点：{HALL} → 祠堂。")


def test_restoring_at_the_same_place_is_no_relocation(context):
    event = published(place_words="祠堂")
    cancel_event(event, "台风")
    restore_event(event, "", "祠堂")
    assert not one(EventChange, event_id=event.id, what=Change.RESTORED).has_new_place


@pytest.mark.long
@pytest.mark.both_engines
def test_upgrade_takes_replaced_typed_places_out_of_stored_changes(context):
    cases = [
        (Change.PUBLISHED, f"{TIME}，{HOME}。", f"{TIME}，{FORMER_PLACE}。"),
        (Change.PUBLISHED, f"{TIME}，{HALL}，招文的房间。", f"{TIME}，{HALL}。"),
        (Change.PUBLISHED, f"{TIME}至1月4日 周一，全天，祠堂。", None),
        (Change.EDITED, f"{TIME}，地点：{HOME} → 陈记；后院。", f"{TIME}，地点已改为{FORMER_PLACE}。"),
        (
            Change.EDITED,
            f"地点：{HOME} → 祠堂；线上方式已更新。原因：下雨",
            "地点已改为祠堂；线上方式已更新。原因：下雨",
        ),
        (Change.EDITED, f"{TIME}，地点：{HALL} → 祠堂。", None),
        (Change.EDITED, f"{TIME}，阵地：无 → {HALL}；地点：{HOME} → 无。", f"{TIME}，阵地：无 → {HALL}。"),
        (Change.EDITED, f"地点改回{HOME}。", f"地点改回{FORMER_PLACE}。"),
        (Change.RESTORED, f"活动照常举行：{TIME}，{HOME}。雨停了", f"活动照常举行：{TIME}，{FORMER_PLACE}。雨停了"),
        (
            Change.RESTORED,
            f"时间：甲 → 乙。照原来的时间举行，{HOME}。",
            f"时间：甲 → 乙。照原来的时间举行，{FORMER_PLACE}。",
        ),
        (Change.MOVED, f"时间：{TIME} → {TIME}。原因：地点被占用。地点待定，另行通知。", None),
    ]
    key = published(place_words="祠堂").id
    db.session.add_all(
        EventChange(event_id=key, what=what, sentence=old, at=now(), by_name="旧") for what, old, _ in cases
    )
    db.session.commit()
    downgrade(str(MIGRATIONS), "0137")
    upgrade(str(MIGRATIONS))
    stored = select(EventChange.sentence).filter_by(by_name="旧").order_by(EventChange.id)
    assert db.session.scalars(stored).all() == [new or old for _, old, new in cases]
