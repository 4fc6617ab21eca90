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


def test_only_new_papers_are_announced_as_added_also_beside_a_warning(visitor):
    feng = visitor("feng")
    feng.post(f"{PAGE}/files", file=(io.BytesIO(b"%PDF-1"), "通知.pdf"))
    feng.open(PAGE)
    feng.post(f"{PAGE}/files", file=[(io.BytesIO(b"%PDF-1"), "副本.pdf"), (io.BytesIO(b"%PDF-2"), "机密.pdf")])
    page = feng.open(PAGE)
    for words in ("已添加附件：机密.pdf。", "原来就有：副本.pdf。", "出现密级字样"):
        assert words in page
