"""The day, address and boxes of the pages of planning."""

from tests.calendar.helpers import week_without_holiday

SOON = week_without_holiday(12)
NEW = "/calendar/events/new?unit={}"


def offered(page, name):
    """Return the values of the boxes with this name."""
    return " ".join(box["value"] for box in page.document.all("input") if box.get("name") == name)
