"""Several teams: what every assignment keeps, found for many panels; and a refusal where none can keep it."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.appraisal.rounds import (
    JUDGES,
    account,
    count_of,
    entered,
    judge_of,
    loaded,
    loaded_station,
    moved_to,
    office,
    planned,
    recused,
    refused,
    submitted,
)
from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.models import Assignment, RecusalState
from xiqiao.appraisal.rounds.panel import appoint_judge
from xiqiao.appraisal.rounds.queries import judged_stations, teams_of
from xiqiao.appraisal.rounds.recusals import note_absence
from xiqiao.appraisal.rounds.seats import Seats, seats_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.teams import (
    add_to_team,
    assign_teams,
    default_team_size,
    dissolve_teams,
    is_connected,
    make_teams,
)
from xiqiao.appraisal.sheets.progress import progress_of
from xiqiao.appraisal.sheets.seats import stations_to_score, why_not_score
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken


def judges_of(count):
    return [Judge(id=key, name=f"评委{key}") for key in range(count)]


def stations_in(*villages):
    return [Station(id=key, name=f"站{key}", unit_path=f"/1/{village}/") for key, village in enumerate(villages)]


@st.composite
def panels(draw, judges=8, stations=12):
    """How many judges, the villages of the stations, who stands aside where, and how many are asked for."""
    count = draw(st.integers(1, judges))
    villages = draw(st.lists(st.integers(0, 3), min_size=1, max_size=stations))
    everywhere = st.sets(st.integers(0, len(villages) - 1), max_size=len(villages) // 2)
    recused = {(judge, station) for judge in range(count) for station in draw(everywhere)}
    return count, villages, recused, draw(st.integers(1, count))


def tried(count, villages, aside, each):
    """The assignment, or the sentence of its refusal."""
    try:
        return make_teams(judges_of(count), stations_in(*villages), excluded=aside, judges_each=each), ""
    except RuleBroken as refusal:
        return None, refusal.sentence


@given(panels())
def test_every_assignment_has_enough_judges_no_conflict_and_is_connected(panel):
    _, villages, aside, each = panel
    found, refusal = tried(*panel)
    if found is None:
        assert aside, refusal
        return
    assert found.keys() == set(range(len(villages)))
    assert all(len(team) >= each for team in found.values())
    assert not [judge for judge, station in aside if judge in found[station]]
    assert is_connected(found)


@pytest.mark.parametrize(
    ("aside", "each", "sentence"),
    [
        ({(1, 0)}, 2, "站0能评的评委只有 1 名，每站要 2 名"),
        ({(0, 0), (1, 1)}, 1, "没有一个站点能一起评"),
    ],
)
def test_what_is_hopeless_is_said_by_name(aside, each, sentence):
    with refused(sentence):
        make_teams(judges_of(2), stations_in(0, 0), excluded=aside, judges_each=each)


def test_stations_of_a_village_share_a_team():
    teams, _ = tried(2, [0, 1, 1, 0, 0, 1], set(), 1)
    assert teams[1] == teams[5] != teams[4]


# -- in a round


def divided(stage=Stage.APPLYING, each=3):
    """东一, 东二, 西一 and five judges, three for each station."""
    round_ = moved_to(planned(), Stage.APPLYING)
    entered(round_, "东一", "东二", "西一")
    db.session.commit()
    round_ = loaded(round_.id)
    assign_teams(round_, judged_stations(round_), each, **office())
    moved_to(round_, stage)
    db.session.commit()
    stations = [loaded_station(station.id) for station in judged_stations(round_)]
    return loaded(round_.id), stations


class TestInARound:
    def test_a_judge_scores_what_is_assigned_and_owes_nothing_else(self, context):
        round_, stations = divided(Stage.SCORING)
        teams = teams_of(round_)
        assert sorted(len(team) for team in teams.values()) == [3, 3, 3]
        assert default_team_size(round_) == 4, "fewer than all five"
        for judge in round_.judges:
            own_station_ids = {station.id for station in stations_to_score(judge)}
            assert own_station_ids == {key for key, team in teams.items() if judge.id in team}
            for station in stations:
                assert (why_not_score(station, judge) is None) is (station.id in own_station_ids)
        progress = progress_of(round_)
        assert progress.missing == 9
        assert {judge.id: len(owed) for judge, owed in progress.owed} == {
            judge.id: sum(judge.id in team for team in teams.values()) for judge in round_.judges
        }

    def test_the_count_and_the_results_know_who_was_elsewhere(self, context):
        round_, stations = divided(Stage.SCORING)
        team = teams_of(round_)[stations[0].id]
        for login in JUDGES:
            if judge_of(round_, login).id in team:
                submitted(round_, stations[0], login)
        assert seats_of(round_, stations)[stations[0].id] == Seats(3)
        with refused("分组不能再改"):
            assign_teams(round_, stations, 4, **office())
        with refused("分组不能再改"):
            dissolve_teams(round_, **office())
        case = next(station for station in case_of(round_).stations if station.key == str(stations[0].id))
        assert len(case.sheets) == 3
        assert list(case.aside.values()) == ["elsewhere", "elsewhere"]

    def test_new_teams_leave_out_a_judge_who_is_absent(self, context):
        round_, stations = divided(Stage.SCORING)
        judge = next(judge for judge in round_.judges if judge.id in teams_of(round_)[stations[0].id])
        note_absence(judge, stations[0], "出差", **office())
        assign_teams(round_, stations, 3, **office())
        assert seats_of(round_, stations)[stations[0].id] == Seats(3)

    def test_one_more_is_sent_to_a_station_for_a_reason(self, context):
        round_, stations = divided(Stage.SCORING)
        team = teams_of(round_)[stations[0].id]
        judge, related = (judge for judge in round_.judges if judge.id not in team)
        recused(round_, stations[0], related.account.login)
        with refused("回避，不能加派"):
            add_to_team(related, stations[0], "一人生病", **office())
        add_to_team(judge, stations[0], "一人生病", **office())
        assert why_not_score(stations[0], judge) is None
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


def test_the_office_divides_the_panel_on_its_page(visitor, in_db):
    def act():
        round_ = moved_to(planned(), Stage.APPLYING)
        appoint_judge(round_, account("gu"), background="", is_chair=False, **office())
        entered(round_, "东一", "东二", "西一")
        return round_.id

    path = f"/rounds/{in_db(act)}/panel/assignment"
    lin = visitor("lin")
    page = lin.open(path)
    assert page.form(path)["fields"]["each"] == "5"
    for impossible in ("2", "9"):
        lin.submit(page, path, each=impossible, status=422)
    lin.submit(page, path, each="3", status=303)
    page = lin.open(path)
    assert page.form(path)["fields"]["each"] == "3"
    assert page.html.count("：1 个") + page.html.count("：2 个") == 6
    assert "请写明原因" in lin.fill_in(f"{path}/more", status=422)
    lin.fill_in(f"{path}/more", judge_id="6", station_id="1", reason="补位")
    assert 6 in in_db(lambda: teams_of(loaded(1))[1])
    lin.fill_in("/rounds/1/panel/judges/1/leaving", reason="调离")
    assert lin.open(f"{path}/more").first_choice("judge_id") == "2"
    assert lin.submit(page, f"{path}/dissolution").status == 303
    assert "没有分组" in lin.open(path)
    visitor("gu").open(path, status=403)


def test_teams_are_made_again_without_a_judge_who_was_recused_since(context):
    round_, (first, *_) = divided(Stage.SCREENING)
    judge = next(judge for judge in round_.judges if judge.id in teams_of(round_)[first.id])
    recused(round_, first, judge.account.login)
    assert "请重新分组" in "".join(blockers(round_))
    assign_teams(round_, judged_stations(round_), 3, **office())
    assert blockers(round_) == []
    recused(round_, first, judge.account.login, state=RecusalState.DISMISSED)
    version = round_.version
    assign_teams(round_, judged_stations(round_), 5, **office())
    assert (round_.judges_each, len(teams_of(round_)[first.id]), round_.version) == (5, 5, version + 1)
