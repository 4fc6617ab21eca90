"""Teams, themes and visits for tests, prepared by the actions of the product."""

from tests.support.cast import account, member, unit
from tests.support.days import soon
from tests.support.once import told_once
from xiqiao.calendar.events.series import Series
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.outreach.actions import arrange, begin_campaign, write_visit
from xiqiao.outreach.queries import arrangements

HEARD = "晚班车下来没有路灯，张婶摔过一次。"


@told_once(lambda series: db.session.get_one(Series, series), from_second=True)
def arranged(village="樵东村", names=("陈立民",)):
    """chen is on the team of 樵东村, and no more than a reader elsewhere."""
    values = {
        "weekday": 1,
        "starts_minute": 900,
        "ends_minute": 1110,
        "place_words": "村委会",
        "content": "",
        "contact": "周小敏",
        "contact_phone": "13800001002",
        "version": max((series.id for series in arrangements(unit(village))), default=0),
    }
    return arrange(
        unit(village), [member(name) for name in names], **values, by=account("zhou"), at=now(), today=today()
    )


def heard(village="樵东村", by="chen", note=HEARD, *, is_apart=False):
    return write_visit(unit(village), None, note, today(), is_apart=is_apart, version=None, by=account(by))


def themed():
    return begin_campaign(
        unit("西樵镇"),
        "反诈宣传",
        today(),
        soon(10),
        "上门讲三句话。",
        by=account("zhou"),
        at=now(),
    )
