"""Checks of a page's layout at the widths of a phone, a small desktop and a usual one."""

from pathlib import Path

from tests.journeys.browser_user import DESKTOP, PHONE, measures

#: At 1024 px the columns of the wide layout are narrowest.
SIZES = (PHONE, "1024x768", DESKTOP)
CRUSHED_TEXT = Path(__file__).with_name("crushed_text.js").read_text("utf-8")
#: Return each control that a bar covers when it has the focus, going down the page and up again.
COVERED = """() => {
  const stops = [...document.querySelectorAll('main a, main button, main input, main textarea, main select, main summary')]
    .filter(each => !each.disabled && each.tabIndex >= 0 && each.checkVisibility({ visibilityProperty: true }));
  const isBar = each => each && (/fixed|sticky/.test(getComputedStyle(each).position) || isBar(each.parentElement));
  return [...stops, ...stops.reverse()].filter(each => {
    each.focus();
    const shown = each.matches('[type=radio], [type=checkbox]') && each.labels[0] || each;
    const { left, top, width, height } = shown.getBoundingClientRect();
    return !isBar(each) && isBar(document.elementFromPoint(left + width / 2, top + height / 2));
  }).map(each => each.outerHTML.slice(0, 120));
}"""


def crushed_texts(page):
    """Return a line for each text that is crushed at the present width."""
    return [f"{page.viewport_size['width']} px, {error}" for error in page.evaluate(CRUSHED_TEXT)]


def crushed_at_any_width(page):
    errors = []
    for size in SIZES:
        page.set_viewport_size(measures(size))
        errors += crushed_texts(page)
    return errors
