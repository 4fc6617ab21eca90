"""One event is planned, published and changed by those who may; bad input is answered in place."""

import re
from datetime import timedelta

from sqlalchemy import select

from tests.actions import plan_event
from tests.calendar.conftest import loaded
from tests.calendar.pages.conftest import NEW, SOON, kinds_of
from tests.cast import member, one
from tests.cast import unit as unit_named
from xiqiao.calendar.date_format import short_day, time_text
from xiqiao.calendar.models import Audience, Event, EventState, Kind, Theme
from xiqiao.calendar.queries import changes_of, hall_of
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.resources.models import Lecturer, Place, Route
from xiqiao.resources.queries import all_routes


def event_said(ids, **more):
    return {
        "title": "春季党课",
        "theme_id": ids["theme_id"],
        "kinds": ids["kinds"],
        "day": SOON.isoformat(),
        "starts": "14:30",
        "ends": "16:00",
        "place_words": "祠堂",
        **more,
    }


def test_an_event_is_planned_seen_by_its_planners_published_and_then_seen_by_all(visitor, ids):
    feng, hebo = visitor("feng"), visitor("hebo")
    response = feng.fill_in(NEW.format(ids["east"]), **event_said(ids))
    hebo.open(response.location, status=404)
    shown_page = feng.open(response.location)
    assert "草稿" in shown_page
    feng.open(f"{response.location}/text", status=404)
    feng.fill_in(f"{response.location}/move", starts="9:00")  # a draft moves without a reason
    feng.submit(shown_page, f"{response.location}/publication", status=303)
    assert "可以把通知文字复制到微信群" in feng.open(response.location)
    page = hebo.open(response.location)
    assert "春季党课" in page
    assert page.html.count("主题党日") == 1, "theme and kind are called alike"
    assert "春季党课" in hebo.open("/calendar")


def test_what_was_entered_is_stored_and_saved_again_as_it_is(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    page, lecturer_id = feng.open(path), one(Lecturer, name="何炳坤").id
    assert page.document.all("optgroup")[0]["label"] == "樵东村", "places of the own village come first"
    texts = {name: name for name in ("online", "content", "teaching", "cost", "contact")}
    texts |= {"contact_phone": "13800000001", "capacity": 9, "artworks_until": SOON, "lecturer_id": lecturer_id}
    url = feng.submit(page, path, **event_said(ids, audience="open", reply_until=SOON, **texts)).location
    feng.fill_in(f"{url}/edit")
    event = loaded(int(url.rsplit("/")[-1]))
    assert {name: getattr(event, name) for name in texts} == texts
    assert (event.version, event.wants_reply, event.reply_until) == (1, True, event.starts_at)
    feng.fill_in(f"{url}/edit", starts="16:00")
    assert time_text(loaded(event.id)) == "16:00–17:30"
    feng.fill_in(f"{url}/edit", audience="units", starts="18:00", last_day=SOON + timedelta(days=1))
    assert (loaded(event.id).capacity, event.ends_at - event.starts_at) == (None, timedelta(hours=23.5))


def test_branches_of_two_villages_hold_an_event_together(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    answer = feng.fill_in(path, status=422, **event_said(ids, co_named="西一支部、火星支部"))
    assert "没有找到支部“火星支部”" in answer
    response = feng.submit(answer, path, status=303, **event_said(ids, co_named="西一支部"))
    edit = f"{response.location}/edit"
    saved = feng.fill_in(edit, title="联合党日")
    assert "东一、西一党员" in feng.open(saved.location), "it stays, and can be taken off"


def test_an_event_on_a_route_is_planned_from_its_page_and_takes_over_what_is_taught_there(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    theme = db.session.scalar(select(Theme.id).where(Theme.needs_teaching))
    route = db.session.scalars(all_routes()).first()
    new = f"/calendar/events/new?route={route.id}"
    assert new in feng.open(f"/routes/{route.id}")
    page = feng.open(new)
    values = event_said(ids, theme_id=theme, title=route.name)
    assert page.form(path)["fields"]["title"] == route.name
    response = feng.submit(page, path, status=303, **values)
    feng.fill_in(response.location, f"{response.location}/publication")
    shown_page = feng.open(response.location)
    assert "重温入党誓词" in shown_page
    edit = f"{response.location}/edit"
    feng.fill_in(edit, teaching="边走边讲")
    assert "重温入党誓词" not in feng.open(response.location)


def test_all_that_is_missing_is_said_at_once_and_a_kind_is_name_enough(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    answer = feng.fill_in(path, status=422, **{"day": "", "day-picked": None})
    for sentence in ("请至少选一个类别", "请填写日期", "请填写开始时间"):
        assert sentence in answer
    assert "请填写名称" not in answer, "a kind is needed, and is name enough"
    response = feng.submit(answer, path, status=303, **event_said(ids, title=""))
    assert f"<h1>{db.session.get(Kind, ids['kinds'][0]).name}</h1>" in feng.open(response.location)


#: What can be wrong at once, and what is said of it.
BAD = [
    ({"ends": "14:30"}, ["到第二天才结束的"]),
    ({"starts": "17:59", "ends": "1:00"}, ["到第二天才结束的"]),
    ({"kinds": None}, ["请至少选一个类别"]),
    ({"audience": "invited", "invitees": "没有这人", "starts": ""}, ["名册里没有", "请填写开始时间"]),
    (
        {"day": "2026-13-1", "starts": "二十五点", "title": "长" * 61, "contact_phone": "12"},
        ["没有这一天", "时间", "最多 60 个字", "电话只能是数字"],
    ),
    (
        {"day": "", "starts": "", "title": "", "kinds": None, "capacity": "0", "audience": "open"},
        ["请填写日期", "请填写开始时间", "请填写名称", "名额应在 1 到 10000"],  # the proposed day is still picked
    ),
    ({"last_day": "2020-1-1"}, ["最后一天早于日期"]),
    ({"theme_id": "99999"}, ["春季党课"]),
]


def test_bad_input_is_answered_in_place_and_nothing_is_planned(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    page, count = feng.open(path), len(db.session.scalars(select(Event.id)).all())
    for number, (more, sentences) in enumerate(BAD):
        answer = feng.submit(page, path, htmx=number % 2 == 1, status=422, **event_said(ids, **more))
        assert [sentence for sentence in sentences if sentence not in answer] == [], more
    db.session.rollback()
    assert len(db.session.scalars(select(Event.id)).all()) == count


def test_one_plans_for_ones_own_units_only(visitor, ids):
    feng = visitor("feng")
    feng.open(NEW.format(ids["village"]), status=403)
    feng.open(NEW.format("999999"), status=404)
    visitor("hebo").open("/calendar/events/new", status=403)
    assert visitor("wen").open("/calendar/events/new").document.text("h1") == "安排活动", "for the own unit at once"
    page = visitor("wen").open("/calendar/events/new?choose=1")
    assert ("樵东村" in page, "东一" in page, "樵西村" in page) == (True, True, False)
    page = visitor("wen").open("/calendar/events/new?choose=1&words=一")
    assert ("东一" in page, "东二" in page, "西一" in page) == (True, False, False)


def test_what_is_already_over_is_entered_by_whoever_says_so(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    yesterday = today() - timedelta(days=1)
    refusal = feng.fill_in(path, status=422, **event_said(ids, day=yesterday.isoformat()))
    assert 'name="is_past"' in refusal
    response = feng.submit(refusal, path, status=303, is_past="y", kinds=ids["kinds"])
    assert loaded(int(response.location.rsplit("/")[-1])).day == yesterday


def test_last_years_number_is_asked_about(visitor, ids):
    feng, path = visitor("feng"), NEW.format(ids["east"])
    meant_day = today() + timedelta(days=20)
    typed_day = f"{meant_day.year - 1}-{meant_day.month}-{min(meant_day.day, 28)}"
    assert f"是不是{meant_day.year}年？" in feng.fill_in(path, status=422, **event_said(ids, day=typed_day))
    assert "还有2年" in feng.fill_in(path, status=422, **event_said(ids, day=f"{today().year + 2}-3-12"))


def test_who_ends_early_stays_over_night_and_the_theme_is_that_of_the_last_such_event(visitor, ids):
    late = event_said(ids, starts="18:00", ends="6:00", theme_id="0")
    response = visitor("feng").fill_in(NEW.format(ids["east"]), **late)
    event = loaded(int(response.location.rsplit("/")[-1]))
    assert (event.last_day - event.day, event.ends_at - event.starts_at) == (timedelta(days=1), timedelta(hours=12))
    assert event.theme.name == "主题党日"
    visitor("feng").fill_in(f"{response.location}/edit")
    assert loaded(event.id).version == 1, "saved again it is the same"


def test_an_event_is_neither_moved_nor_restored_to_a_day_on_which_its_place_is_closed(visitor, publish):
    feng, hall = visitor("feng"), hall_of(unit_named("樵东村"))
    path = f"/calendar/events/{publish('东一', SOON, place=hall).id}"
    hall.closed_on, hall.closing_reason = SOON, "装修"
    db.session.commit()
    next_day = {"day": (SOON + timedelta(days=1)).isoformat(), "is_off": "y"}
    assert "只用到" in feng.fill_in(f"{path}/move", status=422, reason="台风", **next_day)
    feng.fill_in(f"{path}/cancellation", reason="台风")
    hall.closed_on = today()
    db.session.commit()
    assert "只用到" in feng.fill_in(f"{path}/restoration", status=422, reason="台风已过")
    feng.fill_in(f"{path}/restoration", reason="台风已过", place_words="祠堂")


def test_a_published_event_moves_with_a_reason_and_says_old_and_new(visitor, stored):
    feng, path = visitor("feng"), f"/calendar/events/{stored}/move"
    refusal = feng.fill_in(path, status=422, day=(SOON + timedelta(days=1)).isoformat())
    assert "请写明原因" in refusal
    assert "已经过去" in feng.submit(refusal, path, day="2020-3-12", reason="台风")
    done = feng.submit(refusal, path, status=303, reason="台风")
    assert "已改期" in visitor("hebo").open(done.location)
    assert "→" in visitor("hebo").open(done.location)
    assert "时间没有变" in feng.fill_in(path, status=422, reason="台风")
    feng.fill_in(path, day=SOON, reason="台风没来")
    assert "照原来的时间举行" in feng.open(done.location)
    assert loaded(stored).state is EventState.PUBLISHED


def test_who_moves_to_another_hour_need_not_say_the_end(visitor, publish):
    feng = visitor("feng")
    for old, typed, new in (
        (("9:00", "11:00"), {"starts": "14:30"}, "14:30–16:30"),
        (("9:00", "11:00"), {"starts": "14:30", "ends": "15:00"}, "14:30–15:00"),
        (("9:00", "11:00"), {"starts": "22:00", "ends": "1:00"}, f"22:00至{short_day(SOON + timedelta(days=1))} 01:00"),
        (("22:00", "25:00"), {"starts": "14:00", "ends": "16:00"}, "14:00–16:00"),
        (("0:00", "24:00"), {"day": (SOON + timedelta(days=1)).isoformat()}, "全天"),
        (("9:00", "35:00"), {"ends": "12:00"}, f"09:00至{short_day(SOON + timedelta(days=1))} 12:00"),
        (("0:00", "24:00"), {"starts": "9:00"}, "09:00–11:00"),
    ):
        event = publish("东一", SOON, starts=old[0], ends=old[1], is_whole_day=old == ("0:00", "24:00")).id
        path = f"/calendar/events/{event}/move"
        if typed == {"starts": "9:00"}:
            assert "请填写开始时间" in feng.fill_in(path, status=422, reason="场地", ends="11:00")
        feng.fill_in(path, reason="场地", **typed)
        assert time_text(loaded(event)) == new, (old, typed)
    refusal = feng.fill_in(path, status=422, reason="场地", starts="14:00", ends="13:00")
    assert ("结束时间应在开始时间之后" in refusal, "最后一天" in refusal) == (True, False)


def test_an_open_day_that_is_set_keeps_nothing_of_the_month(visitor, publish):
    """Neither its weeks nor 全天, and nobody is asked why."""
    feng, day = visitor("feng"), SOON + timedelta(days=7)
    for page, said in (("move", {"starts": "15:00"}), ("edit", {"starts": "15:00"}), ("move", {}), ("edit", {})):
        event = publish("东一", SOON, starts="0:00", ends=f"{28 * 24}:00", is_whole_day=True)
        event.is_provisional = True
        db.session.commit()
        path = f"/calendar/events/{event.id}/{page}"
        kinds = {"kinds": kinds_of(event)} if page == "edit" else {}
        feng.fill_in(path, day=day.isoformat(), **said, **kinds)
        event = loaded(event.id)
        assert (event.day, time_text(event)) == (day, "15:00–17:00" if said else "全天"), (page, said)
        assert event.state is EventState.PUBLISHED


def test_an_open_activity_for_which_people_signed_up_stays_open(visitor, publish):
    event, hebo = publish("东一", SOON, audience_kind=Audience.OPEN), visitor("hebo")
    hebo.fill_in(f"/calendar/events/{event.id}", f"/calendar/events/{event.id}/sign-up")
    feng, path = visitor("feng"), f"/calendar/events/{event.id}/edit"
    refusal = feng.fill_in(path, status=422, audience="units", kinds=kinds_of(event))
    assert "已有 1 人报名，不能改成“单位内的党员”" in refusal
    feng.fill_in(path, reply_until=today() + timedelta(days=3))
    assert f"请报名，到{short_day(today() + timedelta(days=3))}为止" in feng.open(f"/calendar/events/{event.id}/text")
    assert feng.open(path).form(path)["fields"]["reply_until"] == str(today() + timedelta(days=3))


def test_a_stale_form_shows_both_versions_in_words(visitor, stored):
    feng, wen, path = visitor("feng"), visitor("wen"), f"/calendar/events/{stored}/edit"
    kinds = kinds_of(loaded(stored))
    early, late = feng.open(path), wen.open(path)
    feng.submit(early, path, status=303, title="冯月好改的", place_words="祠堂")
    conflict = wen.submit(late, path, status=409, title="温家兴改的", starts="15:00", kinds=kinds)
    assert "冯月好改的" in conflict
    assert "温家兴改的" in conflict
    assert ("14:30" in conflict, "15:00" in conflict) == (True, True)
    table = re.search(r"<table.*?</table>", conflict.html, re.DOTALL)[0]
    assert "object at" not in conflict.html
    assert "&lt;" not in table
    assert table.count("<tr") == 4, table  # the head, name, time and place; what is the same is not listed
    saved = wen.submit(conflict, path, status=303, kinds=kinds, reason="两人商量过")
    assert "温家兴改的" in wen.open(saved.location)


def test_a_stale_form_whose_day_nobody_touched_does_not_move_the_event_back(visitor, stored):
    feng, wen, path = visitor("feng"), visitor("wen"), f"/calendar/events/{stored}/edit"
    kinds, late, moved = kinds_of(loaded(stored)), wen.open(path), SOON + timedelta(days=1)
    feng.fill_in(path, kinds=kinds, day=str(moved), reason="下雨")
    conflict = wen.submit(late, path, status=409, title="温家兴改的", kinds=kinds)
    wen.submit(conflict, path, status=303, kinds=kinds)
    event = loaded(stored)
    assert (event.title, event.day) == ("温家兴改的", moved)
    meant = wen.submit(late, path, status=409, kinds=kinds, day=str(SOON + timedelta(days=2)))
    assert meant.form(path)["fields"]["day"] == str(SOON + timedelta(days=2))


def test_what_was_published_too_early_is_a_draft_again_also_after_it_was_moved(visitor, stored):
    feng, path = visitor("feng"), f"/calendar/events/{stored}"
    feng.fill_in(f"{path}/move", starts="9:00", reason="场地")
    sequence = loaded(stored).sequence
    feng.fill_in(path, f"{path}/taking-back")
    assert (changes_of(stored), bool(changes_of(1))) == ([], True)
    visitor("hebo").open(path, status=404)
    feng.fill_in(path, f"{path}/publication")
    event = loaded(stored)
    assert (event.state, event.reason, event.told_starts_at) == (EventState.PUBLISHED, "", None)
    assert event.sequence == sequence > 0, "calendar programs take no older one"


def test_cancelling_asks_why_and_restoring_brings_it_back(visitor, stored):
    feng, path = visitor("feng"), f"/calendar/events/{stored}"
    form = feng.open(f"{path}/cancellation")
    assert "请写明原因" in feng.submit(form, f"{path}/cancellation", status=422)
    feng.submit(form, f"{path}/cancellation", status=303, reason="台风红色预警")
    assert "台风红色预警" in visitor("hebo").open(path)
    feng.fill_in(f"{path}/restoration", reason="台风已过")
    assert "台风红色预警" not in visitor("hebo").open(path).document.text("strong")
    assert loaded(stored).state is EventState.PUBLISHED


def test_who_moves_or_cancels_on_an_old_page_first_sees_what_somebody_else_moved_it_to(visitor, publish):
    feng, wen = visitor("feng"), visitor("wen")
    for action, said in (("move", {"day": str(SOON + timedelta(days=5))}), ("cancellation", {})):
        event = f"/calendar/events/{publish('东一', SOON).id}"
        old = wen.open(f"{event}/{action}")
        feng.fill_in(f"{event}/move", starts="20:00", reason="书记出差")
        warning = wen.submit(old, f"{event}/{action}", status=422, reason="场地", **said)
        assert "活动刚刚改到了" in warning, action
        assert "20:00" in warning, action
        wen.submit(warning, f"{event}/{action}", status=303)


def test_a_cancelled_event_is_put_on_another_day_in_one_step_by_who_knows_of_it(visitor, stored):
    feng, wen = visitor("feng"), visitor("wen")
    event, later = f"/calendar/events/{stored}", {"day": str(SOON + timedelta(days=5)), "reason": "停电"}
    old = wen.open(f"{event}/move")
    feng.fill_in(f"{event}/cancellation", reason="停电")
    warning = wen.submit(old, f"{event}/move", status=422, **later)
    assert "活动刚刚取消了" in warning
    restoration = feng.open(f"{event}/restoration")
    assert f'href="{event}/move"' in feng.open(event).html
    wen.submit(warning, f"{event}/move", status=303)
    assert "已取消" not in visitor("hebo").open(event)
    assert "活动刚刚改到了" in feng.submit(restoration, f"{event}/restoration", reason="来电了")


def test_strangers_to_an_event_change_nothing(visitor, stored, draw_up):
    draft = plan_event(draw_up("东一", SOON)).id
    db.session.commit()
    jie, nobody = visitor("jie"), visitor()
    for action in ("edit", "publication", "move", "cancellation", "restoration", "removal"):
        assert jie.post(f"/calendar/events/{stored}/{action}", reason="x").status == 403, action
        assert jie.post(f"/calendar/events/{draft}/{action}", reason="x").status == 404, action
        assert nobody.post(f"/calendar/events/{stored}/{action}").status == 401, action


def test_a_guest_of_an_invited_meeting_sees_it_and_others_do_not(visitor, publish):
    guests = [member("何炳坤")]
    event = publish("东一", SOON, audience=(), audience_kind=Audience.INVITED, invitees=guests, title="谈心谈话")
    for path in ("", "/text", "/poster", "/notice.docx", "/event.ics"):
        visitor("mai").open(f"/calendar/events/{event.id}{path}", status=404)
        visitor("hebo").open(f"/calendar/events/{event.id}{path}")
    assert "谈心谈话" not in visitor("mai").open(f"/calendar?day={SOON}&scope=town")
    for path in (f"month/{SOON.year}/{SOON.month}/text", f"year/{SOON.year}?scope=town"):
        assert "谈心谈话" not in visitor("hebo").open(f"/calendar/{path}"), "others read it"


def test_an_event_on_a_route_shows_its_sketch_and_tells_the_lecturer_who_speaks(visitor, publish, person):
    route = db.session.scalars(select(Route).order_by(Route.id)).first()
    speaker = one(Lecturer, member_id=person("hebo").member_id)
    key = publish("东一", SOON, route=route, lecturer=speaker).id
    page = visitor("hebo").open(f"/calendar/events/{key}")
    assert "sketch" in [each.get("class") for each in page.document.all("ol")]
    assert "这次由您主讲。" in page
    assert "这次由您主讲。" not in visitor("feng").open(f"/calendar/events/{key}")


def test_a_place_is_one_place(visitor, publish, repeat):
    """Another 阵地 replaces the old words, of an event as of a series; what names one on the list is proposed as such."""
    halls = {place.name: place.id for place in db.session.scalars(select(Place))}
    hall, square = halls["樵山文化中心报告厅"], halls["听音湖广场"]
    feng, event = visitor("feng"), publish("东一", SOON, place_words="东一祠堂")
    path = f"/calendar/events/{event.id}/edit"
    feng.fill_in(path, place_id=str(hall))
    assert loaded(event.id).place_label == "樵山文化中心报告厅"
    feng.fill_in(path, place_words="二楼")
    assert loaded(event.id).place_label == "樵山文化中心报告厅，二楼"
    feng.fill_in(path, place_words="樵山文化中心报告厅三楼")
    assert loaded(event.id).place_label == "樵山文化中心报告厅，三楼"
    both = feng.fill_in(path, status=422, place_words="听音湖广场")
    assert "阵地选的是樵山文化中心报告厅，地点写的是听音湖广场，请只留一个。" in both
    feng.fill_in(path, place_id="0", place_words="听音湖广场 舞台")
    assert (loaded(event.id).place_id, loaded(event.id).place_words) == (square, "舞台")

    old = publish("东一", SOON, place_words="听音湖广场")
    path = f"/calendar/events/{old.id}/edit"
    feng.fill_in(path)
    assert (loaded(old.id).place_id, loaded(old.id).place_words) == (square, "")
