"""A station is told when its star changes after it was announced, also through the objection of another."""

from tests.appraisal.results.helpers import MINUTE, ONE_OF_FIVE, announced, marked_again, recomputed, upheld
from tests.appraisal.rounds.helpers import JUDGES, loaded, loaded_station, office
from tests.appraisal.short import all_handed_in
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment
from xiqiao.appraisal.sign_offs.signed_lists import sign_list
from xiqiao.core.clock import today


def test_station_displaced_from_the_quota_is_notified_of_its_amended_star(in_db, visitor):
    """东一 objects and overtakes 西一 at the only five stars. 冯月好 reads for 东一, 区文杰 for 西一."""
    with in_db:
        announced({"东一": ["20"] * 5, "西一": ["25"] * 5}, rules=ONE_OF_FIVE)
        upheld(1)
        for login in JUDGES:
            marked_again(login, "30")
        recomputed()
    feng, jie = visitor("feng"), visitor("jie")

    def assert_waiting():
        page = jie.open("/stations/2/star")
        assert "★★★★★ 五星 93.50 分 注意 结果有变动，星级等更正公告" in page.words, "no new reason beside the old star"
        own_page = feng.open("/stations/1/star")
        assert "98.50 分 注意 结果有变动，星级等更正公告" in own_page.words, "the score does not go back"
        assert "现在得分 98.50，星级待定。" in own_page
        assert not any(words in own_page for words in (MINUTE, "会上的理由")), "the new decision is not public yet"
        assert "五星" not in own_page.words.partition("计分说明")[2], "nor is the computed star"
        assert "星级有更正" not in jie.open("/"), "nothing is published yet"

    assert_waiting()
    with in_db:
        for key, star in ((1, 5), (2, 4)):
            decide_star(loaded_station(key), star, reason="会上的理由", minute=MINUTE, **office())
    assert_waiting()
    with in_db:
        amendment = prepare_amendment(loaded(1), {1: "异议成立", 2: "名额已满"}, MINUTE, today(), **office())
        confirm_amendment(amendment, **office("wu"))
    dashboard = jie.open("/")
    assert "星级有更正：西一服务站" in dashboard
    assert "更正为四星" in dashboard
    assert "东一服务站" not in dashboard
    page = jie.open("/stations/2/star")
    assert "由五星更正为四星。理由：名额已满" in page
    assert "等更正公告" not in page


def test_dashboard_reports_a_changed_star_only_if_it_changed_after_signing(in_db, visitor):
    def decide(star):
        decide_star(loaded_station(1), star, reason="复议", minute=MINUTE, **office())

    in_db(all_handed_in)
    with in_db:
        advance(loaded(1), version=loaded(1).version, **office())
        decide(3)
        decide(5)
        sign_list(loaded(1), today(), **office())
    feng = visitor("feng")
    assert "星级有更正" not in feng.open("/")
    in_db(lambda: decide(4))
    assert "星级有更正" not in feng.open("/")
    in_db(lambda: sign_list(loaded(1), today(), **office()))
    assert "星级有更正：东一服务站" in feng.open("/")
    assert "星级有更正" not in visitor("jie").open("/")
