"""Marked texts of a party day on their way from the month's guide and the event into its record."""

from io import BytesIO

from tests.calendar.answers import answer, excuse
from tests.calendar.helpers import card_path, published
from tests.files.samples import photograph
from tests.support.cast import account, member, one
from tests.support.days import ago, soon
from tests.support.visitor import Visitor
from xiqiao.calendar.photographs.models import EventPhotograph
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.clock import now
from xiqiao.core.db import db


def monthly_guide(stage):
    """Let the office write the guide of a party day's month. Its public link and feeds get only the theme."""
    day = soon(9)
    with stage.app.app_context():
        event = f"/calendar/events/{published(day=day).id}"
    guide = f"/calendar/guides/{day.year}/{day.month}"
    office = stage.visitor("zhou")
    office.fill_in(f"{guide}/edit", **stage.marked("guide", "topic", "acts", "readings"))
    if "撤回发布" not in office.open(guide):
        office.fill_in(guide, f"{guide}/publication")
    stage.assert_shown("mai", event, "guide.readings")
    assert "guide.readings" not in stage.names_in(stage.visitor("feng").open(f"{event}/text").html)


def party_day_and_its_record(stage):
    """Let one press carry a leave, an online reply and a photograph into a draft. No list for members says more."""
    with stage.app.app_context():
        event = published(day=ago(4), wants_reply=True, place_words="祠堂", online="腾讯会议")
        excuse(event, "李丽华", stage.marker("recorded-leave.reason"), is_copied=True)
        answer(event, "潘秀珍", is_online=True, is_on_behalf=True, is_copied=True)
        arrive(event, member("冯月好"), member("温家兴"), by=account("wen"), at=now())
        event_id, open_pages = event.id, [f"/p/{event.uid}", f"{card_path('麦小苗')}/events/{event.id}"]
        db.session.commit()
    path = stage.watch(f"/calendar/events/{event_id}")
    stage.press("feng", f"{path}/photographs", photograph=(BytesIO(photograph("olive")), "现场.jpg"))
    with stage.app.app_context():
        one(EventPhotograph, event_id=event_id).caption = stage.marker("event-photograph.caption")
        db.session.commit()
    clerk = stage.visitor("feng")
    editor = stage.watch(clerk.post(f"/meetings/start/{event_id}", status=303).location)
    page = clerk.open(editor)
    (action,) = (form["action"] for form in page.document.forms if form["fields"].get("question") == "stated")
    clerk.submit(page, action, status=303, value="place chair recorder subjects attendance photographs")
    assert "都对" not in clerk.open(editor).words
    pages = [
        clerk.open(f"{path}/sign-in-sheet"),
        stage.visitor("mai").open(path),
        *map(Visitor(stage.app).open, open_pages),
    ]
    assert not [
        word for page in pages for word in ("线上参加", "外出", stage.text_of("recorded-leave.reason")) if word in page
    ]


def photographs_of_criticism(stage):
    """Caption a public photograph at a 组织生活会, and one at a party day whose record then answers 有."""
    for name, kind in (("life-meeting", "life_meeting"), ("criticised-day", "party_day")):
        with stage.app.app_context():
            event = published(day=ago(6), kinds=(kind,))
            event_id, public_page = event.id, f"/p/{event.uid}"
            db.session.commit()
        path = stage.watch(f"/calendar/events/{event_id}")
        stage.press("feng", f"{path}/photographs", photograph=(BytesIO(photograph("maroon")), "现场.jpg"))
        prefix = f"p{stage.id_of(EventPhotograph, event_id=event_id)}"
        marker = f"{name}-photograph.caption"
        stage.send(
            "feng",
            f"{path}/photographs/edit",
            **{f"{prefix}-caption": stage.marker(marker), f"{prefix}-may_go_out": "y"},
        )
        if kind == "party_day":
            editor = stage.watch(stage.visitor("feng").post(f"/meetings/start/{event_id}", status=303).location)
            stage.press("feng", editor.replace("/minutes", "/answers"), question="criticism", value="yes")
        stage.assert_shown("feng", path, marker)
        assert marker not in stage.names_in(Visitor(stage.app).open(public_page).html)
