"""Buttons that add or subtract always lead to valid marks."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.appraisal.shipped import shipped_lines
from tests.journeys.browser_user import PHONE
from tests.journeys.judging import begin, card, prepare, tap
from xiqiao.appraisal.rubrics.entries import points_of
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.core.db import db

#: Press each button that sets a figure, then go down to the end and up again: indicator → values of the field.
TAPS = """() => Object.fromEntries([...document.querySelectorAll('[data-card]')].map(card => {
  const field = card.querySelector('[data-entry]'), shown = [];
  const press = button => { button.click(); shown.push(field.value); };
  const last = count => shown[shown.length - 1] === shown[shown.length - 1 - count];
  const [up, down] = ['[data-add]:not([data-add^="-"])', '[data-add^="-"]'].map(each => card.querySelector(each));
  card.querySelectorAll('[data-set]').forEach(set => {
    press(set);
    if (down) do press(down); while (!last(1));
    if (up) do press(up); while (!last(1) && shown.length < 200);
  });
  return [card.dataset.indicator, shown];
}))"""


def test_every_scoring_button_of_the_shipped_rubrics_gives_a_valid_mark(walker, house):
    """The first tap subtracts one step from the full points."""
    prepare(house.app, *shipped_lines())
    begin(house.app)
    gu = walker("gu", size=PHONE).open("/sheets/1")
    for title, name, entry in (
        ("规划与环境", "−0.5", "9.5"),
        ("规划与环境", "+0.5", "10"),
        ("承接活动", "再扣 0.5", "0.5"),
        ("承接活动", "少扣 0.5", "0"),
    ):
        tap(gu, title, name)
        expect(card(gu, title).locator("[data-entry]")).to_have_value(entry)
    shown = gu.page.evaluate(TAPS)
    with house.app.app_context():
        indicators = {str(each.id): each for each in db.session.scalars(select(Indicator))}
        for key, entries in shown.items():
            for entry in entries:
                points_of(indicators[key].kind, indicators[key].scale, entry)
