"""Papers of an event: seen by whoever sees the event, kept by whoever keeps it."""

import io
import re

from PIL import Image

PAGE = "/calendar/events/1"


def test_a_paper_is_added_read_by_those_who_come_and_taken_away_again(visitor):
    feng, hebo, picture = visitor("feng"), visitor("hebo"), io.BytesIO()
    Image.new("RGB", (64, 48)).save(picture, "PNG")
    picture.seek(0)
    feng.fill_in(PAGE, f"{PAGE}/files", file=(picture, "座位图.png"))
    path = re.search(rf'href="({PAGE}/files/[0-9a-f]{{16}})"', hebo.open(PAGE).html)[1]  # a number would count files
    assert hebo.open(path).response.mimetype == "image/png"
    hebo.open(path.replace("/events/1/", "/events/2/"), status=404)
    feng.fill_in(PAGE, f"{path}/removal")
    hebo.open(path, status=404)
