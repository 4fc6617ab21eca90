"""The pages of an event say who reads what is typed or sent there."""

from tests.calendar.helpers import loaded, published
from xiqiao.calendar.models import Audience


def test_forms_name_the_readers_of_a_published_event(visitor, in_db):
    event = f"/calendar/events/{in_db(lambda: published().id)}"
    feng = visitor("feng")
    for path, hint in (
        (f"{event}/edit", "拿到链接的人都看得到，支委会的也一样"),
        (f"{event}/edit", "拿到链接的人都看得到，密码另发"),
        (f"{event}/cancellation", "能看这次活动的人都看得到"),
        ("/calendar/lectures/new", "登录的人和拿到链接的人都看得到"),
    ):
        assert hint in feng.open(path), path


def test_notice_for_invited_people_is_not_for_the_chat_group(visitor, in_db):
    key = in_db(lambda: published().id)
    feng = visitor("feng")
    assert "发到微信群" in feng.open(f"/calendar/events/{key}/text")
    with in_db:
        loaded(key).audience = Audience.INVITED
    page = feng.open(f"/calendar/events/{key}/text")
    assert ("只发给受邀人员" in page, "发到微信群" in page) == (True, False)


def test_publishing_for_invited_people_does_not_advise_the_chat_group(visitor):
    feng = visitor("feng")
    page = feng.open("/calendar/events/new")
    (action,) = (form["action"] for form in page.document.forms if "audience" in form["fields"])
    event = feng.submit(
        page, action, status=303, kinds=1, starts="9:00", audience="invited", invitees="何炳坤"
    ).location
    feng.fill_in(event, f"{event}/publication")
    page = feng.open(event)
    assert ("通知文字请只发给受邀人员" in page, "复制到微信群" in page) == (True, False)
