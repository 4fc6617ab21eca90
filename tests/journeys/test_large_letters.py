"""Whoever needs large letters reaches everything on a phone: the usual pages at 16, 24 and 32 px, and with 大字 too.

For a page, letters twice as large are a screen half as wide: each is opened once, in a frame that is made smaller.
"""

from playwright.sync_api import expect

from tests.appraisal.rounds.helpers import at_hand, judge_of
from tests.journeys.browser_user import PHONE, RENDER, measures
from tests.journeys.judging import begin, prepare
from tests.meetings.ready import ready
from xiqiao.appraisal.rubrics.buttons import choices_of
from xiqiao.appraisal.sheets.entries import save_entries
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet
from xiqiao.appraisal.sheets.queries import indicators_to_mark
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.core.clock import now
from xiqiao.core.db import db

PAGES = {
    None: ["/sign-in"],
    "lin": ["/", "/calendar/month", "/network", "/rounds", "/lists/fifty-years", "/find?words=东", "/members/5/handover"],
    "chen": ["/town"],
    "feng": ["/", "/calendar", "/calendar/events/1", "/calendar/events/1/replies", "/calendar/events/new", "/calendar/manage",
             "/calendar/year?scope=town", "/members/3/card", "/meetings", "/meetings/{record}",
             "/meetings/{record}/attendance", "/meetings/{record}/minutes",
             "/meetings/{record}/documents/sign-in", "/units/4"],
    "mai": ["/", "/calendar", "/calendar/month", "/calendar/events/1", "/calendar/events/1/poster", "/matters",
            "/matters/new", "/me", "/more", "/routes/1", "/search"],
    "axi": ["/accounts", "/accounts/14", "/accounts/new", "/system"],
    # The list comes last: its scripts outlive it in the frame, and would reload a later page as another release.
    "gu": ["/sheets/1", "/sheets/1/submission", "/sheets/day"],
}  # fmt: skip
#: Replace the page by a frame for other pages.
FRAME = """() => {
  document.body.innerHTML = '<iframe frameborder="0"></iframe>';
  const { contentDocument } = document.querySelector('iframe');
  contentDocument.open();  // it has the page's URL from now on
  contentDocument.close();
}"""
#: Return what cannot be reached or read in a frame of this size and look. All folds are opened.
TROUBLES = """([width, height, look]) => {
  Object.assign(frameElement, { width, height });
  document.documentElement.className = look;
  for (const fold of document.querySelectorAll('details')) fold.open = true;
  const found = [], page = document.scrollingElement, wide = page.clientWidth, bars = [];
  const isThere = { visibilityProperty: true, opacityProperty: true };
  const named = each => `<${each.tagName.toLowerCase()} class="${each.className}"> ${each.textContent.trim().slice(0, 20)}`;
  const isPushed = each => each && (/auto|scroll/.test(getComputedStyle(each).overflowX) || isPushed(each.parentElement));

  if (page.scrollWidth > wide) found.push(`wider than the screen by ${page.scrollWidth - wide} px`);
  for (const each of document.querySelectorAll('body *:not(svg *)')) {
    if (each.offsetWidth <= 1 || each.parentElement.offsetWidth <= 1 || !each.checkVisibility(isThere)) continue;
    const { flexWrap, position, fontSize } = getComputedStyle(each);

    if (each.matches('a:not(.skip), button, input, select, textarea, summary, label')) {
      const { left, right } = each.getBoundingClientRect();
      if ((left < -1 || right > wide + 1) && !isPushed(each)) found.push(`outside the screen: ${named(each)}`);
    }

    if (flexWrap === 'wrap' && each.scrollWidth > each.clientWidth + 1 && isPushed(each)) {
      found.push(`wraps, and has to be pushed all the same: ${named(each)}`);
    }

    for (const text of each.childNodes) {
      if (text.nodeType !== Node.TEXT_NODE || text.data.trim().length < 4) continue;
      const range = document.createRange();
      range.selectNodeContents(text);
      const lines = [...range.getClientRects()].map(line => line.width);
      if (lines.length > 2 && Math.max(...lines) < 4 * parseFloat(fontSize) - 1) {
        found.push(`fewer than four letters a line: ${named(each)}`);
      }
    }

    if (/fixed|sticky/.test(position) && each.offsetWidth > wide / 2) bars.push(each);
  }
  const high = bars.reduce((sum, each) => sum + each.offsetHeight, 0) / innerHeight;
  if (high > .25) found.push(`bars take ${Math.round(high * 100)} % of the screen: ${bars.map(named)}`);
  return found;
}"""


def any_entry(indicator):
    buttons = choices_of(indicator.kind, indicator.scale)
    return buttons[0].entry if buttons else "10,0" if indicator.scale.answers else "0"


def submit_a_sheet(station_id):
    round_, (station,) = at_hand(1, [station_id])
    judge = judge_of(round_, "gu")
    sheet = begin_sheet(station, judge, at=now())
    entries = {item.id: MarkEntry(any_entry(item)) for item in indicators_to_mark(station_id)}
    assert save_entries(sheet, entries, is_form=False, by=judge.account, at=now()) == {}
    submit_sheet(sheet, version=sheet.version, by=judge.account, at=now())


def test_pages_stay_readable_and_usable_with_a_large_font(walker, house):
    prepare(house.app)
    begin(house.app)
    with house.app.app_context():
        submit_a_sheet(station_id=2)
        record = ready("东一").id
        db.session.commit()
    person, troubles = walker(size=PHONE).open("/sign-in"), []
    person.page.evaluate(FRAME)
    frame, screen = person.page.frames[1], measures(PHONE)
    sizes = [[side * 16 // letters for side in screen.values()] for letters in (16, 24, 32)]
    looks = [(*size, look) for size in sizes for look in ("", "large")]
    for login, path in [(login, path) for login, paths in PAGES.items() for path in paths]:
        if login:
            person.enter(login)
        frame.evaluate(RENDER, path.format(record=record))
        expect(frame.locator("[data-queue-line]:empty, [data-renewing]")).to_have_count(0)  # the scripts are done
        for look, found in zip(looks, frame.evaluate(f"looks => looks.map({TROUBLES})", looks), strict=True):
            troubles += [f"{path} as {login}, {look}: {each}" for each in found]
    assert not troubles, "\n".join(troubles)
    expect(frame.locator("#station-2 [data-total]"), "the list was measured with a total").to_contain_text("分")
