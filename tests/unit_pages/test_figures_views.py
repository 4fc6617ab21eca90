"""The page of figures: each leads to the people behind it, for those who may see them."""

import re

from tests.organisation.helpers import branch
from tests.rulebook.rules import set_rule
from xiqiao.core.clock import today
from xiqiao.unit_pages.settings import AGE_BANDS


def test_each_figure_links_to_a_list_with_that_number_of_people(visitor):
    office = visitor("lin")
    page = office.open("/units/1/figures?on=2026-6-30")
    links = re.findall(r'href="(/units/1/figures/people[^"]*)">(\d+)<', page.html.replace("&amp;", "&"))
    last_of_each_kind = {re.sub(r"=-?\d+", "", path): (path, number) for path, number in links}
    assert len(last_of_each_kind) > 15
    for path, number in last_of_each_kind.values():
        assert office.open(path).html.count('<th role="rowheader"') == int(number), path


def test_member_statistics_hide_names_from_leaders_and_are_closed_to_other_villages(visitor):
    assert "/figures/people" not in visitor("chen").open("/units/1/figures")
    assert "/figures/people" in visitor("liang").open("/units/4/figures")
    visitor("liang").open("/units/6/figures", status=403)


def test_member_statistics_page_does_not_crash_on_invalid_dates_or_filters(visitor, in_db):
    lin, key = visitor("lin"), in_db(lambda: branch("西二", founded_on=today()).id)
    assert "这一天没有这个单位" in lin.open(f"/units/{key}/figures?on=2020-1-1")
    lin.open(f"/units/{key}/figures/people?on=2020-1-1", status=404)
    for query in ("on=2026-13-40&age=abc", "age=77&sex=neither&number=-1", "on=1921-7-1", "on=2200-12-31"):
        lin.open(f"/units/1/figures?{query}")
        lin.open(f"/units/1/figures/people?{query}")


def test_people_list_is_titled_by_its_filters(visitor):
    page = visitor("lin").open("/units/1/figures/people?on=2026-6-30&standing=full&sex=female&age=61")
    assert "正式党员、女、61岁及以上" in page
    assert "潘秀珍" in page
    assert "周外来" in visitor("lin").open("/units/1/figures/people?on=2026-6-30&flow=hosted")


def test_town_figures_need_at_most_ten_sql_queries(visitor, statements):
    office = visitor("lin")
    for path in ("/units/1/figures", "/units/1/figures/people"):
        office.open(path)
        with statements() as seen:
            office.open(path)
        assert sum(statement.startswith(("SELECT", "WITH")) for statement in seen) <= 10, path


def test_figures_use_the_configured_age_bands(visitor, in_db):
    in_db(lambda: set_rule(AGE_BANDS, [60]))
    assert "59岁及以下" in visitor("lin").open("/units/1/figures")
