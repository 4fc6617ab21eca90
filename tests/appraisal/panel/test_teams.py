"""评委分组: how teams are made, and what they mean for sheets and results."""

from dataclasses import replace
from decimal import Decimal
from random import Random

import pytest

from tests.appraisal.rounds.helpers import (
    appointed,
    at_hand,
    divided,
    entered,
    loaded,
    moved_to,
    office,
    opened,
    place_of,
    recused,
    refused,
    submitted,
)
from tests.support.database import count_of
from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.panel.models import Assignment, RecusalState
from xiqiao.appraisal.panel.recusals import note_absence
from xiqiao.appraisal.panel.seats import Seats, seats_of
from xiqiao.appraisal.panel.team_plans import propose_teams
from xiqiao.appraisal.panel.teams import (
    add_to_team,
    assign_teams,
    default_team_size,
    dissolve_teams,
    teams_remark,
)
from xiqiao.appraisal.queries import teams_of
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.results.progress import progress_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.rules import Basis, Star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.seats import stations_to_score, why_not_score
from xiqiao.appraisal.stations.actions import admit_places


def teams_for(judge_count, villages, judges_each, excluded=()):
    """Return the team of each station. `villages`: where each lies. `excluded`: pairs of judge and station."""
    judges = [Judge(id=key) for key in range(judge_count)]
    stations = [Station(id=key, name=f"站{key}", unit_path=f"/1/{village}/") for key, village in enumerate(villages)]
    plan = propose_teams(judges, stations, excluded=excluded, judges_each=judges_each)
    return [plan.judges_at(station, excluded) for station in stations]


def test_judges_are_divided_into_teams_evenly_without_splitting_a_village():
    first, second = {0, 2}, {1, 3}
    assert teams_for(4, "abab", 2) == [first, second, first, second]
    assert teams_for(4, "aaabcd", 2) == [first] * 3 + [second] * 3
    assert teams_for(5, "ab", 2) == [{0, 1, 3}, {2, 4}], "nobody is left over"
    assert teams_for(3, "ab", 2) == [{0, 1, 2}] * 2, "too few judges for two teams"
    assert teams_for(4, "aa", 2) == [{0, 1, 2, 3}] * 2, "a village is not split"


def test_proposed_teams_keep_judges_away_from_their_own_village():
    assert teams_for(4, "ab", 2, excluded={(0, 0), (1, 0)}) == [{2, 3}, {0, 1}]
    assert teams_for(4, "ab", 2, excluded={(0, 0), (1, 0), (2, 0)}) == [{3}, {0, 1}], (
        "where it cannot, they stand aside"
    )
    random = Random(1)
    for _ in range(50):
        villages = [random.randrange(13) for _ in range(100)]
        homes = random.sample([*range(13)] * 2, 10)
        excluded = {(judge, key) for judge, home in enumerate(homes) for key in range(100) if villages[key] == home}
        teams = [*map(frozenset, teams_for(10, villages, 5, excluded))]
        assert sum(len(team) < 5 for team in teams) == 0 or len(set(homes)) == 5, "five pairs fit no two teams of five"
        assert len(set(zip(villages, teams, strict=True))) == len(set(villages))


class TestInARound:
    def test_judge_can_score_only_the_stations_assigned_to_their_team(self, context):
        round_, stations = divided(Stage.SCORING)
        assert teams_of(round_) == {1: {1, 2, 3}, 2: {2, 3, 4}, 3: {4, 5, 1}}
        assert default_team_size(round_) == 3
        assert [station.id for station in stations_to_score(round_.judges[0])] == [1, 3]
        assert [why_not_score(station, round_.judges[0]) is None for station in stations] == [True, False, True]
        assert {judge.id: len(owed) for judge, owed in progress_of(round_).owed} == {1: 2, 2: 2, 3: 2, 4: 2, 5: 1}

    def test_teams_cannot_be_reassigned_or_dissolved_after_the_first_mark(self, context):
        round_, stations = divided(Stage.SCORING)
        submitted(round_, stations[0], "judge-a")
        with refused("分组不能再改"):
            assign_teams(round_, stations, 4, **office())
        with refused("分组不能再改"):
            dissolve_teams(round_, **office())
        case = next(station for station in case_of(round_).stations if station.key == "1")
        assert list(case.aside.values()) == ["elsewhere", "elsewhere"]

    def test_new_teams_leave_out_a_judge_who_is_absent(self, context):
        round_, stations = divided(Stage.SCORING)
        note_absence(round_.judges[0], stations[0], "出差", **office())
        assign_teams(round_, stations, 3, **office())
        assert seats_of(round_, stations)[1] == Seats(4)

    def test_extra_judge_can_be_added_to_a_station_with_a_reason(self, context):
        round_, stations = divided(Stage.SCORING)
        judge, related = round_.judges[3:]
        recused(round_, stations[0], "judge-e")
        with refused("回避，不能加派"):
            add_to_team(related, stations[0], "一人生病", **office())
        add_to_team(judge, stations[0], "一人生病", **office())
        with refused("本来就评"):
            add_to_team(judge, stations[0], "一人生病", **office())
        version = round_.version
        dissolve_teams(round_, **office())  # nobody has marked yet
        assert (count_of(Assignment), round_.version) == (0, version + 1)
        with refused("本来就评"):
            add_to_team(judge, stations[1], "一人生病", **office())
        round_.stage = Stage.DELIBERATING
        with refused("不能再变"):
            add_to_team(judge, stations[1], "一人生病", **office())
        with refused("不能再变"):
            dissolve_teams(round_, **office())


def test_office_can_divide_the_panel_into_teams_on_the_assignment_page(lin, visitor, in_db):
    with in_db:
        round_ = opened()
        appointed(round_, "gu")
        entered(round_, "东一", "东二", "西一")
    path = "/rounds/1/panel/assignment"
    assert lin.open(path).form(path)["fields"]["each"] == "3"
    lin.fill_in(path, each="2", status=422)
    lin.fill_in(path, each="3")
    page = lin.open(path)
    assert (page.html.count("：1 个"), page.html.count("：2 个")) == (3, 3)
    assert "请写明原因" in lin.fill_in(f"{path}/more", status=422)
    lin.fill_in(f"{path}/more", judge_id="6", station_id="1", reason="补位")
    assert 6 in in_db(lambda: teams_of(loaded(1))[1])
    lin.fill_in("/rounds/1/panel/judges/1/leaving", reason="调离")
    assert lin.open(f"{path}/more").first_choice("judge_id") == "2"
    lin.fill_in(path, f"{path}/dissolution")
    assert "没有分组" in lin.open(path)
    visitor("gu").open(path, status=403)


def test_recusal_blocks_scoring_until_the_teams_are_reassigned(context):
    round_, stations = divided(Stage.SCREENING)
    first = stations[0]
    recused(round_, first, "judge-a")
    assert "请重新分组" in "".join(blockers(round_))
    assign_teams(round_, stations, 3, **office())
    assert blockers(round_) == []
    recused(round_, first, "judge-a", state=RecusalState.DISMISSED)
    version = round_.version
    assign_teams(round_, stations, 5, **office())
    assert (round_.judges_each, len(teams_of(round_)[first.id]), round_.version) == (5, 5, version + 1)


class TestTheChoiceOfTeams:
    PAGE = "/rounds/1/panel/assignment"
    CHOICE = f"{PAGE}?choice"

    @pytest.fixture(autouse=True)
    def two_teams(self, lin, in_db):
        """Judges 1, 3 and 5 score the two stations of 樵东村; 2, 4 and 6 the one of 樵西村."""
        with in_db:
            round_ = opened()
            appointed(round_, "judge-f")
            entered(round_, "东一", "东二", "西一")
            moved_to(round_, Stage.SCORING)
        lin.fill_in(self.PAGE, each="3")

    def villages(self, lin):
        return [name for name in lin.open(self.PAGE).form(self.CHOICE)["fields"] if name.startswith("village")]

    def test_judges_and_whole_villages_can_be_moved_between_teams(self, lin, in_db):
        assert "第 1 组 评委a、评委c、评委e 樵东村 2" in lin.open(self.PAGE).words
        east, west = self.villages(lin)
        assert "只有 2 名，至少要 3 名" in lin.fill_in(self.PAGE, self.CHOICE, status=422, judge_1="2")
        assert "请给樵东村选一个组" in lin.fill_in(self.PAGE, self.CHOICE, status=422, **{east: "0"})
        assert in_db(lambda: teams_of(loaded(1))) == {1: {1, 3, 5}, 2: {1, 3, 5}, 3: {2, 4, 6}}
        lin.fill_in(self.PAGE, self.CHOICE, judge_1="2", judge_2="1", **{east: "2", west: "1"})
        assert in_db(lambda: teams_of(loaded(1))) == {1: {1, 4, 6}, 2: {1, 4, 6}, 3: {2, 3, 5}}

    @pytest.mark.parametrize("is_refused_first", [False, True])
    def test_saving_keeps_the_rows_that_a_colleague_changed(self, lin, visitor, in_db, is_refused_first):
        east, west = self.villages(lin)
        page = lin.open(self.PAGE)
        visitor("zhou").fill_in(self.PAGE, self.CHOICE, **{east: "2", west: "1"})
        if is_refused_first:
            page = lin.submit(page, self.CHOICE, status=422, judge_1="2")
            fields = page.form(self.CHOICE)["fields"]
            assert (fields["judge_1"], fields[east]) == ("2", "2")
        lin.submit(page, self.CHOICE, status=303, judge_1="2", judge_2="1")
        assert in_db(lambda: teams_of(loaded(1))) == {1: {1, 4, 6}, 2: {1, 4, 6}, 3: {2, 3, 5}}

    def test_saving_keeps_an_added_judge_in_unchanged_rows(self, lin, in_db):
        for judge_id in ("2", "4"):
            lin.fill_in(f"{self.PAGE}/more", judge_id=judge_id, station_id="1", reason="熟悉情况")
        lin.fill_in(self.PAGE, self.CHOICE)
        assert in_db(lambda: teams_of(loaded(1))) == {1: {1, 2, 3, 4, 5}, 2: {1, 3, 5}, 3: {2, 4, 6}}
        lin.fill_in(self.PAGE, self.CHOICE, judge_1="2", judge_2="1")
        assert in_db(lambda: teams_of(loaded(1))) == {1: {2, 3, 4, 5}, 2: {2, 3, 5}, 3: {1, 4, 6}}

    def test_new_proposal_drops_an_added_judge(self, lin, in_db):
        lin.fill_in(f"{self.PAGE}/more", judge_id="2", station_id="1", reason="熟悉情况")
        lin.fill_in(self.PAGE, each="3")
        assert in_db(lambda: teams_of(loaded(1))[1]) == {1, 3, 5}

    def test_form_of_an_earlier_release_stores_the_rows_that_it_sends(self, lin, in_db):
        lin.post(self.CHOICE, status=303, act="choose", judge_1="2", judge_2="1")
        assert in_db(lambda: teams_of(loaded(1))) == {1: {2, 3, 5}, 2: {2, 3, 5}, 3: {1, 4, 6}}

    def test_after_the_first_mark_only_new_judges_and_villages_can_be_assigned(self, lin, in_db):
        early_page = lin.open(self.PAGE)
        with in_db:
            round_, (station,) = at_hand(1, [1])
            submitted(round_, station, "judge-a")
            appointed(round_, "judge-g")
            admit_places(round_, [place_of("樵西村")], **office())
        assert "分组不能再改" in lin.submit(early_page, self.CHOICE, status=422, judge_1="2", judge_2="1")
        assert len(self.villages(lin)) == 1
        lin.fill_in(self.PAGE, self.CHOICE, judge_7="2")
        assert in_db(lambda: teams_of(loaded(1))) == {1: {1, 3, 5}, 2: {1, 3, 5}, 3: {2, 4, 6, 7}, 4: {2, 4, 6, 7}}

    def test_warning_is_shown_when_a_quota_spans_several_teams(self, lin, in_db):
        for basis, most, is_remarked in (
            (Basis.THRESHOLD, 3, False),
            (Basis.THRESHOLD, 2, True),
            (Basis.BOTH, 3, True),
        ):
            with in_db:
                loaded(1).rules = replace(loaded(1).rules, basis=basis, most=most, stars=(Star(5, Decimal(90), 1),))
            for path in (self.PAGE, "/rounds/1"):
                assert ("不同的评委" in lin.open(path)) == is_remarked, (basis, most, path)
        lin.fill_in(self.PAGE, each="6")
        assert in_db(lambda: teams_remark(loaded(1))) == "", "one team"


def test_judges_own_stations_come_first_when_she_declares_a_recusal(visitor, in_db):
    in_db(lambda: divided(Stage.SCORING))
    boxes = visitor("judge-e").open("/rounds/1/panel/own").document.all("input")
    assert [box["value"] for box in boxes if box.get("name") == "stations"] == ["3", "1", "2"]
