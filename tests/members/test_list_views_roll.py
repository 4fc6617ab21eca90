"""Page of the roll of a day: who counts and why, with later corrections marked."""

from datetime import timedelta

from tests.members.conftest import BRANCH, HEBO
from xiqiao.core.clock import today
from xiqiao.core.text import day
from xiqiao.members.fact_queries import facts_of


def test_any_day_can_be_asked_for(visitor):
    counted = "应到 10 人（正式 9 人、预备 1 人），应到会有表决权 9 人，应到会有选举权 8 人。"
    assert counted in visitor("feng").open(f"/units/{BRANCH}/roll?on=2026-6-15")
    for on, sentence in (("2100-1-1", "这一天还没到"), ("1900-1-1", "还没有登记党员"), ("nonsense", day(today()))):
        assert sentence in visitor("feng").open(f"/units/{BRANCH}/roll?on={on}"), on


def test_a_correction_is_marked_on_the_roll_of_an_earlier_day(in_db, visitor):
    with in_db:
        for fact in facts_of(HEBO):
            fact.entered_at -= timedelta(days=60)
    feng = visitor("feng")
    feng.fill_in(f"/members/{HEBO}/facts/new/died", since=str(today() - timedelta(days=20)), basis="补登")
    assert "有更正" in feng.open(f"/units/{BRANCH}/roll?on={today() - timedelta(days=10)}")
