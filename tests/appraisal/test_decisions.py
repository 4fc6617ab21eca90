"""What the review meeting decides: stars, what is announced of them, and results computed again."""

from dataclasses import replace

import pytest

from tests.appraisal.results import ONE_OF_FIVE, adjustment, announced, closed, decided
from tests.appraisal.rounds import office, refused
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.computation import ResultChange, changes_between, recompute
from xiqiao.appraisal.results.models import AdjustmentKind, Result
from xiqiao.appraisal.results.review import decide_star, decisions_about
from xiqiao.appraisal.results.sign_offs import confirm_sign_off, last_sign_off, prepare_sign_off, waiting_sign_off
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.lifecycle import advance
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import today


class TestADecidedStar:
    def test_is_to_be_decided_again_when_the_computed_one_changes(self, context):
        round_, (first, *_) = decided()
        make_adjustment(first, **adjustment(AdjustmentKind.VETO, None), **office())
        assert "请重新计算" in "".join(blockers(round_))
        recompute(round_, "一票否决", **office())
        assert changes_between(1, 2)[0].name == first.name, "changed stars come first"
        assert "还有 1 个站点没有确定星级" in "".join(blockers(round_))
        with refused("一票否决，本年不评星级"):
            decide_star(first, 5, reason="同意", minute="纪要3号", **office())
        assert decide_star(first, 0, minute="纪要3号", **office()).decided_star == 0

    @pytest.mark.parametrize("star", [4, 5])
    def test_is_to_be_decided_again_after_a_tie_or_another_star(self, star):
        old = Result(computed_star=4, is_undecided=star == 4)
        new = Result(computed_star=star)
        assert ResultChange(1, "东一服务站", old, new).needs_new_decision


class TestTheNotice:
    def test_waits_for_two_persons_and_for_what_they_signed(self, context):
        round_, (first, *_) = decided()
        assert blockers(round_) == ["还没有登记评审会会议纪要。"]
        prepare_sign_off(round_, "纪要3号", today(), **office())
        last = last_sign_off(round_, Stage.NOTICE)
        with refused("两个人"):
            confirm_sign_off(round_, last.id, **office())
        assert "还要由复核人或镇领导确认" in blockers(round_)[0]
        with refused("请重新打开"):
            confirm_sign_off(round_, None, **office("wu"))
        confirm_sign_off(round_, last.id, **office("wu"))
        with refused("已经确认"):
            confirm_sign_off(round_, last.id, **office("chen"))
        assert blockers(round_) == []
        decide_star(first, 4, reason="整改没有完成", minute="纪要4号", **office())
        assert "又有变动" in blockers(round_)[0]
        with refused("又有变动"):
            advance(round_, drawn_from=round_.version, **office())
        prepare_sign_off(round_, "纪要4号", today(), **office())
        decide_star(first, 5, minute="纪要5号", **office())
        assert waiting_sign_off(round_, Stage.NOTICE) is None, "nobody confirms what is void"
        assert [decision.decided_star for decision in decisions_about(first.id)] == [5, 4, 5], "the newest first"


def test_once_stars_are_public_another_computation_needs_a_reason_and_the_star_is_decided_again(in_db, visitor):
    place = f"/rounds/{in_db(lambda: announced()[0].id)}"
    clerk = visitor("zhou")
    action = f"{place}/results/recalculation"
    veto = f"{place}/review/adjustments/new"
    page = clerk.open(f"{veto}?kind=veto")
    clerk.submit(page, veto, station_id="1", reason="安全事故", minute="纪要5号", status=303)
    assert action in clerk.open(place).html
    page = clerk.fill_in(action, reason="", status=422)
    clerk.submit(page, action, reason="一票否决", status=303)
    assert "东一服务站要由评审会定星级" in clerk.open(place)
    page = clerk.open(f"{place}/results/1")
    assert "星级有变化的 1 个：东一服务站。" in page
    assert "新星级 东一服务站 97.50 97.50 1 — 五星 未评上星级" in page.words, "from the earlier to the valid one"
    assert clerk.post(f"{place}/results/1/application").location == place, "where a computation waited"


def test_no_more_stars_are_announced_than_the_cap_of_the_round_and_none_beside_a_veto(context):
    round_, (_, _, third) = decided(rules=replace(ONE_OF_FIVE, most=2))
    decide_star(third, 3, reason="进步明显", minute="纪要3号", **office())
    assert "评定了星级的有 3 个站点，超过上限 2 个。" in blockers(round_)
    make_adjustment(third, **adjustment(AdjustmentKind.VETO, None), **office())
    recompute(round_, "一票否决", **office())
    assert "还有 1 个站点没有确定星级" in "".join(blockers(round_)), "though the computed star is none, as before"


def test_a_star_that_departs_is_decided_on_a_page(in_db, visitor):
    in_db(closed)
    clerk = visitor("lin")
    action = "/rounds/1/review/stars/1"
    page = clerk.open(action)
    assert "要写明理由" in clerk.submit(page, action, star="4", minute="纪要3号", status=422)
    assert "又有变动" in clerk.submit(page, action, minute="纪要3号", seal=None, status=422)
    clerk.submit(page, action, star="4", minute="纪要3号", reason="整改没有完成", status=303)
    response = clerk.submit(page, action, star="5", minute="纪要3号")
    assert ("又有变动" in response, "林素芬已确定为四星" in response) == (True, True), "that page is outdated"
    assert "计算为五星：整改没有完成" in clerk.open("/rounds/1")
    assert "评定星级：<strong>四星" in clerk.open("/stations/1/star")
    assert "评审会评为四星：整改没有完成" in clerk.open("/stations/1/star")
    assert clerk.open(action).form(action)["fields"]["star"] == "4", "it opens with what was decided"
