"""The year's page says which of its activities the download lacks."""

from datetime import date

from tests.calendar.helpers import published
from tests.support.cast import person
from xiqiao.calendar.importing.export import lines_of_plan

NOTE = "不含系列活动、别的单位自己安排的活动和已取消的活动"


def test_year_page_says_what_the_download_leaves_out_to_those_who_can_download(lin, visitor, in_db):
    with in_db:
        published("西樵镇", date(2027, 3, 9), title="全镇党课")
        published("东一", date(2027, 3, 10), title="支部义诊")
        titles = {line["title"] for line in lines_of_plan(2027, person("lin"))}
    page = lin.open("/calendar/year/2027?scope=town")
    assert [(title in page, title in titles) for title in ("全镇党课", "支部义诊")] == [(True, True), (True, False)]
    assert NOTE in page
    assert NOTE not in visitor("hebo").open("/calendar/year/2027")
