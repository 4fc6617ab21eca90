"""Contents of the pictures to forward, which `static/js/pictures` draws. They hold no more than the texts."""

from calendar import monthcalendar
from collections.abc import Sequence
from typing import Any

import segno

from xiqiao.calendar.announcements.texts import (
    MonthEntry,
    holders_text,
    is_chain,
    link_label,
    notice_facts,
    notice_heading,
    public_news_text,
    topic_label,
)
from xiqiao.calendar.chains.lines import CHAIN_PROMPT
from xiqiao.calendar.days.texts import month_day, period_text, time_text, weekday
from xiqiao.calendar.events.announced_changes import recent_corrections
from xiqiao.calendar.events.texts import make_up_day_note
from xiqiao.calendar.events.topics import topics_text
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import now

TITLE_MARKS = {EventState.CANCELLED: "【已取消】", EventState.MOVED: "【改期】"}


def notice_picture(event: Event, url: str, *, with_chain: bool | None = None) -> dict[str, Any]:
    """Return the picture of a notice. Its code is the `url` of the text, as rows of 0 and 1.

    A picture is forwarded and cannot be edited, so it has neither a former place nor the reason for a change.
    `with_chain` is that of `event_text`.
    """
    corrections = recent_corrections(event, now())
    facts = dict(notice_facts(event, corrections))
    del facts["时间"]
    facts.pop("原因", None)
    if "变更" in facts:
        facts["变更"] = f"{public_news_text(event, corrections)}，以本通知为准。"
    has_chain = is_chain(event, url) if with_chain is None else with_chain
    requests = [facts.pop("有关要求", ""), f"接龙：{CHAIN_PROMPT}" if has_chain else ""]
    contact = facts.pop("联系人", "")
    is_open = event.has_open_day
    heading = notice_heading(event, corrections)
    mark = TITLE_MARKS.get(event.state, f"【{heading}】" if "变更" in facts else "")
    return {
        "owner": holders_text(event),
        "corner": f"{event.day.year}年 {heading}",
        "title": mark + event.title,
        "topic": topics_text(facts.pop(topic_label(event), ""), facts.pop("本次主题", ""), beside=event.title),
        "day": period_text(event.day, event.last_day) if is_open else month_day(event.day),
        "weekday": "" if is_open else weekday(event.day),
        "hours": "日子待定" if is_open else time_text(event) + make_up_day_note(event),
        "isCancelled": event.state is EventState.CANCELLED,
        "facts": list(facts.items()),
        "requests": list(filter(None, requests)),
        "contact": f"联系人 {contact}" if contact else "",
        "code": ["".join(map(str, row)) for row in segno.make(url, micro=False).matrix] if url else [],
        "codeLabel": f"长按识别：{link_label(event)}",
    }


def month_picture(year: int, month: int, entries: Sequence[MonthEntry], owner: str) -> dict[str, Any]:
    """Return the picture of a month: its weeks with the days of events marked, and the entries."""
    days = [entry.day for entry in entries if entry.day and not entry.is_cancelled]
    return {
        "owner": owner,
        "corner": f"{year}年",
        "title": f"{month}月活动安排",
        "weeks": monthcalendar(year, month),
        "marked": [day.day for day in days if day.month == month],
        "entries": [
            {
                "day": str(entry.day.day if entry.day.month == month else month_day(entry.day))
                if entry.day
                else "待定",
                "weekday": weekday(entry.day) if entry.day else "",
                "title": entry.title,
                "details": "　".join(
                    filter(None, (entry.hours, "" if entry.place.startswith(entry.units) else entry.units, entry.place))
                ),
                "isCancelled": entry.is_cancelled,
            }
            for entry in entries
        ],
    }
