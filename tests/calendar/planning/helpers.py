"""A day, a URL and a reader of checkboxes for the tests of the planning pages."""

from tests.calendar.helpers import week_without_holiday

SOON = week_without_holiday(12)
NEW = "/calendar/events/new?unit={}"


def offered(page, name):
    """Return the values of the boxes with this name."""
    return " ".join(box["value"] for box in page.document.all("input") if box.get("name") == name)
