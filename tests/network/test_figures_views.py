"""The page of figures: each leads to the people behind it, for those who may see them."""

import re

import pytest

from tests.cast import account, unit
from tests.network.counting import D
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.network.settings import AGE_BANDS
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit
from xiqiao.rulebook.actions import change_rule


def links(page):
    return [
        (int(number), path.replace("&amp;", "&"))
        for path, number in re.findall(r'href="(/units/\d+/figures/people[^"]*)">(\d+)<', page.html)
    ]


def test_every_figure_leads_to_as_many_names(app, visitor):
    office = visitor("lin")
    page = office.open("/units/1/figures?on=2026-6-30")
    addresses = links(page)
    assert len(addresses) > 20
    for number, path in addresses:
        people = office.open(path)
        assert people.html.count('<th role="rowheader"') == number, path


def test_the_sentence_can_be_copied_and_the_page_printed(visitor):
    page = visitor("lin").open("/units/1/figures?on=2026-6-30")
    assert re.search(r"截至2026年6月30日，西樵镇共有党组织\d+个，其中党委\d+个", page.html)
    assert 'data-copy-target="figures-sentence"' in page
    assert 'data-behaviour="print"' in page


def test_a_leader_reads_figures_without_names(visitor):
    page = visitor("chen").open("/units/1/figures")
    assert links(page) == []
    visitor("chen").open("/units/1/figures/people", status=403)


def test_a_village_reads_its_own_and_no_other(visitor):
    assert links(visitor("liang").open("/units/3/figures"))
    visitor("liang").open("/units/6/figures", status=403)
    visitor("feng").open("/units/3/figures", status=403)


def test_a_day_before_the_unit_and_nonsense_are_answered_in_words(app, visitor):
    with app.app_context():
        create_unit(
            UnitKind.COOPERATIVE_BRANCH,
            "中共西樵镇樵西村西二经济社支部委员会",
            "西二",
            unit("樵西村"),
            founded_on=D("2026-06-01"),
        )
        db.session.commit()
        new = unit("西二").id
        db.session.rollback()
    assert "这一天没有这个单位" in visitor("lin").open(f"/units/{new}/figures?on=2020-1-1")
    visitor("lin").open(f"/units/{new}/figures/people?on=2020-1-1", status=404)
    for query in ("on=x", "on=2026-13-40", "age=abc", "age=77&sex=neither&number=-1", "on=1921-7-1", "on=2200-12-31"):
        visitor("lin").open(f"/units/1/figures?{query}")
        visitor("lin").open(f"/units/1/figures/people?{query}")


def test_the_names_are_called_after_what_they_have_in_common(visitor):
    page = visitor("lin").open("/units/1/figures/people?on=2026-6-30&standing=full&sex=female&age=61")
    assert "正式党员、女、61岁及以上" in page
    assert "潘秀珍" in page
    assert "周外来" in visitor("lin").open("/units/1/figures/people?on=2026-6-30&flow=hosted")


@pytest.mark.parametrize("path", ["/units/1/figures", "/units/1/figures/people", "/units/4/figures"])
def test_few_statements_are_sent(visitor, statements, path):
    office = visitor("lin")
    office.open(path)
    with statements() as seen:
        office.open(path)
    assert len([statement for statement in seen if statement.startswith(("SELECT", "WITH"))]) <= 10


def test_the_office_may_draw_the_bands_elsewhere(app, visitor):
    with app.app_context():
        fields = {"source": "办公惯例", "reason": "只看老党员", "drawn_from": 0}
        change_rule(AGE_BANDS, [60], D("2026-01-01"), **fields, by=account("lin"), at=now())
        db.session.commit()
    page = visitor("lin").open("/units/1/figures?on=2026-6-30")
    assert "59岁及以下" in page
    assert "31至35岁" not in page
