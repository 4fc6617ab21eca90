"""The calendar of branches outside villages, and of a branch whose 类别 was corrected."""

from tests.calendar.helpers import events_of
from tests.organisation.helpers import branch, change, move
from tests.support.cast import unit
from xiqiao.calendar.events.halls import own_halls
from xiqiao.organisation.models import UnitForm, UnitKind


def test_scope_above_an_organ_branch_is_not_called_a_village(visitor):
    branch("机关党委", "西樵镇", UnitKind.ORGAN_BRANCH, form=UnitForm.COMMITTEE)
    move(unit("机关一支部"), "机关党委")
    for login, labels in (("chen", ["上级"]), ("hebo", ["村（社区）"])):
        for path in ("/calendar?scope=mine", "/calendar/feeds"):
            page = visitor(login).open(path)
            assert [label for label in ("上级", "村（社区）") if f">{label}" in page] == labels, (login, path)


def test_series_keeps_its_days_and_station_after_a_change_of_kind(visitor, repeat):
    series = repeat("西樵镇", units=["东一", "东二"], place_words="各支部党群服务站")
    halls = own_halls(events_of(series))
    assert "东一经济社党群服务站" in halls.values()
    change(unit("东一"), kind=UnitKind.ENTERPRISE_BRANCH)
    assert "东一" in visitor("zhou").open(f"/calendar/series/{series.id}")
    assert own_halls(events_of(series)) == halls


def test_page_to_establish_a_unit_says_that_a_functional_branch_joins_no_series(visitor):
    assert "以后的活动。功能型党支部除外。" in visitor("zhou").open("/units/1/units/new")
