import pytest

from tests.calendar.helpers import AUGUST, FIFTH, SEPTEMBER, Apart, at, drawn_up, minutes, published
from tests.calendar.notice_texts import enter_notice
from tests.calendar.planning.helpers import SOON
from tests.support import cast
from tests.support.cast import one, unit
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.series import Series, new_series
from xiqiao.calendar.models import Kind, Theme
from xiqiao.calendar.series.actions import plan_series
from xiqiao.core.dashboard import lines_of
from xiqiao.core.db import db


@pytest.fixture
def without_2027(context):
    """Mark the holidays of 2027 as not yet announced."""
    enter_notice(2027, "尚未公布", is_whole=False)


@pytest.fixture
def draw_series(context):
    """Return a factory of unsaved series, 每月5日 from 2026-09-01 on: `draw_series("樵东村", until=…)`."""

    def make(
        unit="东一",
        *,
        units=None,
        rhythm=FIFTH,
        shift=Shift.LATER,
        since=SEPTEMBER,
        until=None,
        starts="14:30",
        ends="16:00",
        window_days=0,
        is_published=True,
        **more,
    ):
        return new_series(
            sample=drawn_up(unit, since, **{"title": "每月主题党日", **more}),
            rhythm=rhythm,
            shift=shift,
            since=since,
            until=until,
            starts_minute=minutes(starts),
            ends_minute=minutes(ends),
            units=[cast.unit(name) for name in units or [unit]],
            window_days=window_days,
            is_published=is_published,
        )

    return make


@pytest.fixture
def repeat(draw_series):
    """Return a function that plans such a series on 2026-08-25."""

    def make(*args, on=AUGUST, **more):
        series = plan_series(draw_series(*args, **more), by=None, at=at(on), today=on)
        db.session.commit()
        return db.session.get_one(Series, series.id)

    return make


@pytest.fixture
def todo(app, person):
    """`todo("feng", "讲师")` returns title, detail, URL and deadline of each line on her dashboard with that word."""

    def read(login, word):
        with app.test_request_context():
            return [
                (line.title, line.detail, line.url, line.due) for line in lines_of(person(login)) if word in line.title
            ]

    return read


@pytest.fixture
def visitor(app, context):
    """Override `visitor`, so that a test can keep its own database session open between requests."""

    def make(login=None):
        made = Apart(app)
        if login is not None:
            made.sign_in_as(login)
        return made

    return make


@pytest.fixture
def ids(context):
    """Return the ids of the theme, kind and units that the forms of events send."""
    return {
        "theme_id": one(Theme, name="主题党日").id,
        "kinds": [one(Kind, key="party_day").id],
        "east": unit("东一").id,
        "village": unit("樵东村").id,
    }


@pytest.fixture
def stored(context):
    """Return the id of a published event of 东一."""
    return published("东一", SOON, title="试验的主题党日").id
