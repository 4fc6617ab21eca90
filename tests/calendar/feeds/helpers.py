"""The four events of `ics/00_good.ics` as FeedEvents, and feeds that are read at their real URLs."""

from dataclasses import replace
from datetime import UTC, date, datetime
from pathlib import Path

from flask import current_app

from tests.calendar.helpers import apart
from tests.support import cast
from tests.support.cast import account, one
from xiqiao.calendar.feeds.actions import make_feed
from xiqiao.calendar.feeds.ical import FeedEvent, FeedStatus, render_feed
from xiqiao.calendar.models import Theme
from xiqiao.core.clock import SHANGHAI, now

#: Folder of faulty feeds, written for this project. `expected.csv` names each error, and how seven parsers handled it.
SEEDED = Path(__file__).parents[1].joinpath("ics")
WRITTEN = datetime(2026, 11, 1, tzinfo=UTC)
NAME = "西樵镇主题党日（样例）"


def moment(month, day, hour, minute=0):
    return datetime(2026, month, day, hour, minute, tzinfo=SHANGHAI)


def event(number=1, **changes):
    made = FeedEvent(
        uid=f"pd-{number}@xiqiao.invalid",
        title="主题党日：游红色西樵——红色线路参观学习，重温入党誓词；请携带党徽",
        created_at=WRITTEN,
        changed_at=WRITTEN,
        starts=moment(11, 25, 15),
        ends=moment(11, 25, 17),
    )
    return replace(made, **changes)


PARTY_DAY = event(
    1,
    sequence=3,
    place="西樵镇党群服务中心, 三楼\\东侧会议室; 自行前往",
    description="第一行\n第二行：" + "学习交流、" * 12 + "。",
    categories=("主题党日", "游红色西樵"),
)
CANCELLED = event(
    2, title="党课🎉", sequence=5, status=FeedStatus.CANCELLED, starts=moment(12, 2, 9, 30), ends=moment(12, 2, 11, 30)
)
WHOLE_DAY = event(3, title="志愿服务日", starts=date(2026, 12, 5), ends=date(2026, 12, 6))
MONTHLY = event(4, title="每月固定党日", starts=moment(12, 25, 15), ends=moment(12, 25, 17))
EVENTS = (PARTY_DAY, CANCELLED, WHOLE_DAY, MONTHLY)


def feed(*events):
    return render_feed(NAME, events or EVENTS)


LOGIN, NAME = "hebo", "何炳坤"


def subscribed(kind, login=LOGIN, unit=None, about=None):
    """Create a feed for this person, as the page does."""
    theme = about and one(Theme, name=about)
    return make_feed(kind, unit=unit and cast.unit(unit), theme=theme, by=account(login), at=now())


def read(path, **options):
    """Fetch a feed as a calendar program does, without cookies."""
    return apart(current_app.test_client().open, path, **options)
