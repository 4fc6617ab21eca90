"""Stations with equal points: who is voted on, how a vote counts, and what pages say of them."""

import re
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.appraisal.results.helpers import EQUAL, ONE_OF_FIVE, adjusted, closed, decided, downloaded, recomputed
from tests.appraisal.rounds.helpers import loaded_station, office, refused
from xiqiao.appraisal.results.computation import changes_between
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_as_computed, decide_star
from xiqiao.appraisal.results.ties import record_votes, tied_groups
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.rules import RoundRules, Star, Tie, TieStep
from xiqiao.appraisal.rounds.stages import Stage

ALL_EQUAL = dict.fromkeys(("东一", "东二", "西一"), ["20"] * 5)


def offered(round_):
    """Whom the meeting may vote on, and whether they are still joint."""
    return [([station.name for station in group.stations], group.is_joint) for group in tied_groups(round_)]


def voted(round_, votes):
    """Place and star of each station, in the order of their ids, once these votes are counted."""
    record_votes(round_, votes, "纪要3号", **office())
    recomputed()
    changes = sorted(changes_between(None, valid_set(round_).id), key=lambda change: change.station_id)
    return [(change.new.place, change.new.computed_star) for change in changes]


class TestEqualStations:
    def test_tie_for_the_last_place_in_a_quota_blocks_the_notice_until_a_vote_is_held(self, context):
        round_, (first, second, _) = closed(EQUAL, rules=ONE_OF_FIVE)
        assert offered(round_) == [(["东一服务站", "东二服务站"], True)]
        with refused("先由评审会表决"):
            decide_as_computed(round_, [first], minute="纪要3号", **office())
        record_votes(round_, {first.id: 3, second.id: 6}, "纪要3号", **office())
        assert "请重新计算" in "".join(blockers(round_))
        with refused("不是最新"):
            record_votes(round_, {first.id: 4, second.id: 6}, "纪要3号", **office())
        recomputed()
        for kind in (AdjustmentKind.MALUS, AdjustmentKind.VETO):
            adjusted(first, kind)
            assert offered(round_) == [], "they are equal no more"
        round_.stage = Stage.STOPPED
        with refused("不能办理评审"):
            record_votes(round_, {first.id: 4, second.id: 6}, "纪要3号", **office())

    def test_tie_vote_can_be_repeated_as_a_run_off_or_correction(self, context):
        round_, stations = closed(ALL_EQUAL, rules=ONE_OF_FIVE)
        first, second, third = (station.id for station in stations)
        names = [station.name for station in stations]
        assert voted(round_, {first: 3, second: 3, third: 2}) == [(1, 4), (1, 4), (3, 4)]
        assert offered(round_) == [(names[:2], True), (names, False)]
        assert voted(round_, {first: 2, second: 5}) == [(2, 4), (1, 5), (3, 4)]
        assert voted(round_, {first: 5, second: 2}) == [(1, 5), (2, 4), (3, 4)]
        assert voted(round_, {first: 2, second: 3, third: 2}) == [(2, 4), (1, 5), (2, 4)]
        signs = [words for line in lines_of(valid_set(round_)) for words, _ in line.remarks]
        assert signs == ["同分，按评审会表决分先后", "并列", "并列"]
        assert tied_groups(round_)[-1].votes == {first: 2, second: 3, third: 2}, "the run-off is void"
        assert len(offered(round_)) == 1, "only votes to correct: no star hangs on who of the others is second"

    def test_station_that_joins_a_tie_leaves_only_the_vote_on_all(self, context):
        round_, (first, second, third) = closed(ALL_EQUAL, rules=ONE_OF_FIVE)
        adjusted(third, AdjustmentKind.MALUS, "1")
        voted(round_, {first.id: 3, second.id: 2})
        adjusted(third, AdjustmentKind.BONUS, "1")
        assert offered(round_) == [([first.name, second.name, third.name], True)]
        with refused("一起登记"):
            record_votes(round_, {first.id: 4, second.id: 1}, "纪要3号", **office())

    @pytest.mark.parametrize("ties", [(), (Tie(TieStep.VOTE),)], ids=["without a vote", "after an equal vote"])
    def test_unbreakable_tie_is_settled_by_deciding_stars_with_a_reason(self, context, ties):
        """As the rules of the round say it: 仍分不出的，由评审会议决定."""
        round_, stations = closed(EQUAL, rules=replace(ONE_OF_FIVE, ties=ties))
        first, second, third = stations
        assert len(offered(round_)) == len(ties)
        decide_star(third, 3, minute="纪要3号", **office())
        with refused("写明评审会怎样决定"):
            decide_star(second, 4, minute="纪要3号", **office())
        decide_star(first, 5, reason="党员服务更经常", minute="纪要3号", **office())
        assert blockers(round_)[0].startswith("东二服务站在名额边缘并列，要由评审会表决")
        decide_star(second, 4, reason="比东一少两次服务", minute="纪要3号", **office())
        assert blockers(round_) == ["还没有登记评审会会议纪要。"]

    def test_earlier_star_decision_does_not_settle_a_new_tie(self, context):
        almost = {**EQUAL, "东二": ["19"] * 5}
        round_, (_, second, _) = decided(almost, rules=replace(ONE_OF_FIVE, ties=()))
        adjusted(second, AdjustmentKind.BONUS, "1")
        assert "东一服务站、东二服务站在名额边缘并列" in "".join(blockers(round_))


def test_open_tie_under_the_cap_names_no_other_star(in_db, lin):
    stars = (Star(5, Decimal(99)), Star(4, Decimal(95)), Star(3, Decimal(80)))
    in_db(lambda: closed(EQUAL, rules=RoundRules(stars=stars, most=1)))
    for path in ("/rounds/1", "/rounds/1/results"):
        words = lin.open(path).words
        assert "待评审会决定" in words
        assert re.findall("距.星", words) == ["距三星"], f"only the third station has a distance on {path}"
        assert "未评上星级 1 个，未定 2 个" in words
        assert not re.search(r"88\.50 (\d )?未评上", words), f"a tied station has no star on {path}"
    assert "距四星" not in lin.open("/stations/1/star")


def test_open_tie_for_a_quota_does_not_show_the_lower_star(in_db, lin):
    in_db(lambda: closed(EQUAL, rules=ONE_OF_FIVE))
    words = lin.open("/rounds/1").words
    assert "共 3 个站点：三星 1 个，未定 2 个。" in words
    assert re.findall(r"88\.50 (\S+) 待评审会决定", words) == ["未定"] * 4, "two rows each in the list and on the paper"
    sheet = downloaded(lin, "/rounds/1/results/sheet.docx")
    assert re.findall(r"88\.50 (\S+) 待评审会决定", sheet) == ["—"] * 2


def test_invalid_tie_votes_show_an_error_and_keep_the_typed_values(in_db, visitor):
    in_db(lambda: closed(EQUAL, rules=ONE_OF_FIVE))
    clerk = visitor("lin")
    action = "/rounds/1/review/votes"
    for typed, error in (("", "请填写得票"), ("1000", "0 到 999"), ("6", "请写明会议纪要编号")):
        page = clerk.post(action, station=[1, 2], status=422, **{"votes-1": "3", "votes-2": typed})
        assert error in page
        assert page.form(action)["fields"]["votes-1"] == "3"
    clerk.post(action, station=[1, 2], minute="纪要3号", status=303, **{"votes-1": "3", "votes-2": "6"})
    page = clerk.open("/rounds/1")
    assert "东二服务站 88.50 五星" in page.words
    assert page.form(action)["fields"]["votes-2"] == "6"


@pytest.mark.parametrize("star", [5, 3])
def test_star_that_the_meeting_changed_is_not_explained_by_the_quota(in_db, lin, star):
    in_db(lambda: closed({**EQUAL, "东二": ["19"] * 5}, rules=ONE_OF_FIVE))

    def texts():
        pages = [lin.open(path).words.split("计分说明")[0] for path in ("/rounds/1", "/stations/2/star")]
        return [*pages, downloaded(lin, "/rounds/1/signed-list")]

    assert all("五星分数达到" in text for text in texts())
    in_db(lambda: decide_star(loaded_station(2), star, reason="另有考虑", minute="纪要3号", **office()))
    assert not any("五星分数达到" in text for text in texts())
