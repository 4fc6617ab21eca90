"""On a phone the first screen of a list shows its rows: five whole ones, or all; large enough for a thumb and for old eyes.

So it does with 大字. The plot of 评定结果 is meant to stand above its rows, so that page is measured without it.
"""

from tests.appraisal.results.helpers import decided
from tests.journeys.browser_user import PHONE
from tests.matters.telling import reported
from tests.meetings.helpers import started
from xiqiao.core.db import db

LISTS = {
    "lin": ["/matters/decisions", "/rounds/1/panel", "/rounds/1/results", "/permissions", "/calendar/year",
            "/members", "/places", "/rounds", "/routes", "/lecturers", "/meetings", "/matters", "/outreach",
            "/calendar/manage"],
    "wen": ["/matters/decisions", "/duties", "/duties/4", "/calendar"],
    "hebo": ["/calendar", "/permissions"],
}  # fmt: skip
#: How many rows the list has, how many stand whole between the head and the bar, how high the lowest is, and how large
#: the smallest name.
FIRST_SCREEN = """look => {
  document.documentElement.className = look;
  document.querySelectorAll('.score-dots').forEach(each => each.remove());
  const kinds = ['.year-topics li', '.do-rows > li', '.rounds > li', 'tbody > tr', '.unfolds > li', '.evs > li', '.jobs > li', '.cards > li'];
  const rows = kinds.map(each => [...document.querySelectorAll('main ' + each)]).find(found => found.length) || [];
  const top = document.querySelector('.site-header').getBoundingClientRect().bottom;
  const bars = [...document.querySelectorAll('.site-nav, .action-bar')].filter(each => each.offsetHeight).map(
    each => each.getBoundingClientRect().top);
  const places = rows.map(each => each.getBoundingClientRect());
  const names = rows.map(each => each.querySelector('th b, th a, th, b') || each);
  return {
    rows: rows.length,
    whole: places.filter(each => each.height && each.top >= top && each.bottom <= Math.min(...bars) + 1).length,
    height: Math.min(...places.map(each => each.height)),
    letters: Math.min(...names.map(each => parseFloat(getComputedStyle(each).fontSize))),
  };
}"""


def test_list_pages_show_at_least_four_rows_on_a_phone_without_scrolling(walker, house):
    with house.app.app_context():
        decided()
        for _ in range(6):
            started("东二")
            reported("祠堂路灯不亮")
        db.session.commit()
    person, wrong = walker(size=PHONE).open("/sign-in"), []
    for login, path in [(login, path) for login, paths in LISTS.items() for path in paths]:
        person.enter(login).render(path)
        for look in ("", "large"):
            seen = person.page.evaluate(FIRST_SCREEN, look)
            enough = 4 if look or seen["height"] >= 80 else 5  # large letters, or rows of three lines
            if look and path == "/duties":
                enough = 1  # a branch has a line for each kind of meeting that it owes
            shown, is_legible = seen["whole"] >= min(enough, seen["rows"]), seen["letters"] >= 18
            is_tall_enough = seen["height"] >= 44 or path == "/calendar/year"  # nobody taps the year's themes
            if not (seen["rows"] and shown and is_tall_enough and is_legible):
                wrong.append(f"{path} as {login} {look}: {seen}")
    assert not wrong, "\n".join(wrong)


#: Links of tables and lists that are smaller than a thumb; one that lies over its whole row has no size of its own.
TOO_SMALL = """look => {
  document.documentElement.className = look;
  const links = [...document.querySelectorAll('main td a, main dd a, main .pages a, main .ev small a')];
  const own = links.filter(each => each.offsetWidth && getComputedStyle(each, '::after').position !== 'absolute');
  return own.filter(each => Math.min(each.offsetWidth, each.offsetHeight) < 44).map(each => each.textContent);
}"""


def test_table_links_are_large_enough_to_tap_and_extra_filters_unfold(walker):
    lin, wrong = walker("lin", size=PHONE).open("/calendar/events/1/replies"), {}
    hidden = "bar => bar.scrollWidth - bar.clientWidth"
    assert lin.page.locator(".action-bar .buttons").evaluate(hidden) == 0, (
        "what can be done with those that were ticked"
    )
    for path in ("/members/5", "/units/1/figures", "/calendar?scope=town", "/calendar/events/1", "/calendar/year"):
        lin.open(path)
        wrong |= {f"{path} {look}": found for look in ("large", "") if (found := lin.page.evaluate(TOO_SMALL, look))}
    assert not wrong
    days = lin.page.locator(".plan td a").evaluate_all("all => all.map(each => each.getBoundingClientRect().width)")
    assert min(days) >= 40
    assert not lin.scrolls_sideways()

    lin.open("/places")
    kind, page = lin.page.get_by_label("类别", exact=True), lin.page
    assert not kind.is_visible()
    page.get_by_text("条件", exact=True).click()
    kind.select_option(label="镇委党校")
    lin.press("搜索")
    lin.sees("条件 1")
    assert not kind.is_visible()
    assert page.locator("tbody > tr").count() == 1
    page.get_by_label("名称或拼音首字母").press("Enter")
    lin.sees("条件 1")


def test_figures_of_the_year_show_their_last_column_at_1024_px(walker):
    lin = walker("lin", size="1024x768").open("/meetings/books/1")
    assert lin.page.get_by_role("region", name="各单位情况").evaluate("box => box.scrollWidth <= box.clientWidth")
