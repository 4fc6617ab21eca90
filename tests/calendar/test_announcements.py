"""What goes out by other ways: the notice as a Word file, the poster, the text of a change."""

import io
from datetime import date

import segno
from docx import Document

from tests.actions import cancel_event, move_event
from tests.calendar.conftest import at, loaded
from tests.cast import one
from xiqiao.calendar.announcements import change_text, event_text, notice_paper
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.models import Audience
from xiqiao.calendar.queries import changes_of
from xiqiao.core.db import db
from xiqiao.core.word import word_of
from xiqiao.resources.models import Lecturer, Route

DAY = date(2026, 12, 5)


def words_of(paper):
    return "\n".join(paragraph.text for paragraph in Document(io.BytesIO(word_of([paper]))).paragraphs)


def test_notice_and_message_say_every_fact_and_ask_nothing_once_cancelled(publish):
    route, lecturer = db.session.get(Route, 1), one(Lecturer, name="何炳坤")
    texts = {"online": "腾讯会议", "content": "学习", "teaching": "宣誓", "contact": "冯月好", "contact_phone": "138"}
    event = publish(
        day=DAY, title="党课", route=route, lecturer=lecturer, wants_reply=True, artworks_until=DAY, **texts
    )
    when = "时间：2026年12月5日（周六）14:30–16:00"
    facts = [when, "地点：东一党群服务站，线上：腾讯会议", "参加人员：东一党员", f"线路：{route.name}"]
    facts += ["主讲人：何炳坤", "内容：学习", "教学内容：宣誓"]
    asked, contact = [f"收作品：到{short_day(DAY)}为止", "有关要求：请回复参加或请假"], "联系人：冯月好 138"
    assert event_text(event).split("\n") == ["【活动通知】党课", *facts, *asked, contact, "东一"]
    paper = words_of(notice_paper(event))
    for text in (
        "关于举行“党课”的通知",
        "东一党员：",
        f"一、{when}",
        "二、地点：东一党群服务站，线上：腾讯会议",
        "请按时参加",
        contact,
    ):
        assert text in paper
    cancel_event(event, "台风", at=at(date(2026, 12, 1)))
    assert event_text(event).split("\n") == ["【活动取消】党课", *facts, contact, "原因：台风", "东一"]
    paper = words_of(notice_paper(event))
    for text in ("关于取消“党课”的通知", "原定于2026年12月5日（周六）14:30–16:00举行的主题党日取消", "原因：台风"):
        assert text in paper
    assert ("请按时参加" in paper, "2026年12月1日" in paper) == (False, True)


def test_the_notice_of_a_voluntary_event_asks_to_sign_up_and_says_until_when(publish):
    event = publish(day=DAY, audience_kind=Audience.OPEN, reply_until=at(DAY, "1:00"))
    assert f"有关要求：请报名，到{short_day(DAY)}为止" in words_of(notice_paper(event))


def test_the_poster_of_a_cancelled_event_says_so_above_its_name(hold, in_db, visitor):
    key = hold("东一", title="春季党课")
    poster = f"/calendar/events/{key}/poster"
    assert "已取消" not in visitor("hebo").open(poster)
    in_db(lambda: cancel_event(loaded(key), "台风红色预警"))
    page = visitor("hebo").open(poster).html
    assert page.index('<p class="poster-cancelled">已取消</p>') < page.index("<h1>春季党课</h1>")
    assert "原因：台风红色预警" in page


def test_the_code_on_a_poster_leads_to_the_page_for_people_outside(app, monkeypatch, hold, in_db, visitor):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://dangjian.example/")
    key = hold("东一", title="春季党课")
    path = f"/p/{in_db(lambda: loaded(key).uid)}"
    code = segno.make(f"https://dangjian.example{path}", micro=False).svg_data_uri(scale=3, light="#fff")
    assert code in [
        image["src"] for image in visitor("hebo").open(f"/calendar/events/{key}/poster").document.all("img")
    ]
    assert "春季党课" in visitor().open(path)


def test_the_text_of_a_change_says_old_and_new(publish):
    event = publish("东一", DAY, title="春季党课")
    move_event(event, at(DAY, "19:30"), at(DAY, "21:00"), "农忙")
    text = change_text(loaded(event.id), changes_of(event.id)[0])
    assert text.startswith("【改期】春季党课\n")
    assert "14:30–16:00 → 2026年12月5日（周六）19:30–21:00" in text
    assert "原因：农忙" in text
