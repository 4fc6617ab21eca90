"""Page of the roll of a day: who counts and why, with later corrections marked."""

from datetime import timedelta

from tests.members.conftest import BRANCH, HEBO
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.text import day
from xiqiao.members.fact_queries import facts_of


def test_the_roll_of_a_day_says_who_counts_and_why(visitor):
    page = visitor("feng").open(f"/units/{BRANCH}/roll?on=2026-6-15")
    assert "2026年6月15日名册" in page
    assert "应到 10 人（正式 9 人、预备 1 人），应到会有表决权 9 人，应到会有选举权 8 人。" in page
    for reason in (
        "预备党员没有表决权",
        "选举时不计入应到（西樵委〔2026〕3号同意",
        "外出流动，仍计入应到",
        "流动党员，组织关系在别处",
    ):
        assert reason in page, reason


def test_any_day_can_be_asked_for(visitor):
    for on, sentence in (("2100-1-1", "这一天还没到"), ("1900-1-1", "还没有登记党员"), ("nonsense", day(today()))):
        assert sentence in visitor("feng").open(f"/units/{BRANCH}/roll?on={on}"), on


def test_a_correction_is_marked_on_the_roll_of_an_earlier_day(app, visitor, stored):
    with app.app_context():
        for fact in facts_of(HEBO):
            fact.entered_at -= timedelta(days=60)
        db.session.commit()
    person, path = visitor("feng"), f"/members/{HEBO}/facts/new/died"
    earlier = (today() - timedelta(days=20)).isoformat()
    person.fill_in(path, since=earlier, basis="补登")
    page = person.open(f"/units/{BRANCH}/roll?on={(today() - timedelta(days=10)).isoformat()}")
    assert "有更正" in page
