"""Events that lie on a holiday and that nobody has confirmed there."""

from datetime import date

from tests.calendar.helpers import published
from tests.support.actions import cancel_event
from xiqiao.calendar.days import queries as days_off
from xiqiao.calendar.viewers import viewer_of

TODAY, NATIONAL_DAY = date(2030, 5, 2), date(2030, 10, 1)


def test_upcoming_events_on_days_off_are_grouped_by_day_title_and_theme(repeat, person, monkeypatch):
    def listed(login, year=2030):
        groups = days_off.events_on_days_off(year, viewer_of(person(login)))
        return [f"{group.first.title} {group.units_text} {group.next_working_day:%m-%d}" for group in groups]

    monkeypatch.setattr(days_off, "today", lambda: TODAY)
    for name in ("东一", "东一", "西一"):
        published(name, NATIONAL_DAY, title="慰问")
    published("西一", NATIONAL_DAY, title="慰问", theme="三会一课", starts="9:00")
    published("东一", TODAY, title="今天").day_off = date(2030, 5, 1)
    published("东一", TODAY, title="照常").day_off = TODAY
    published("东一", date(2030, 5, 1), title="昨天")
    published("东一", date(2031, 1, 1), title="明年")
    published("东一", date(2030, 10, 5), title="周末")
    published("东一", date(2030, 10, 3), title="从那天起", ends="64:00")
    published("东一", date(2030, 9, 26), title="到那天止", ends="136:00")
    published("东一", date(2030, 9, 25), title="七天", ends="160:00")
    cancel_event(published("东一", TODAY, title="取消"), "停办")
    series = repeat()
    for title, nominal in (("系列", TODAY), ("改过", NATIONAL_DAY)):
        event = published("东一", TODAY, title=title)
        event.series_id, event.nominal, event.is_own_way = series.id, nominal, title == "改过"
    first = ["今天 东一 05-03", "改过 东一 05-03", "到那天止 东一 10-04"]
    assert listed("zhou") == [*first, "慰问 西一 10-04", "慰问 2 个单位 10-04", "从那天起 东一 10-04"]
    assert listed("feng") == [*first, "慰问 东一 10-04", "从那天起 东一 10-04"]
    assert listed("zhou", 2031) == ["明年 东一 01-02"]
