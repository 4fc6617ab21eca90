"""A station's page proposes the person with whom one has last collected today."""

from datetime import timedelta

from tests.appraisal.office_figures.helpers import collecting_round, recuse
from tests.appraisal.rounds.helpers import indicator, loaded, loaded_station, office
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.shared_marks.actions import collect_mark, last_second_name
from xiqiao.core.clock import today


def collect(number, second_name):
    collect_mark(loaded_station(1), indicator(loaded(1), number), "1", second_name=second_name, **office("judge-a"))


def proposed(person, station_id):
    path = f"/stations/{station_id}/collecting"
    return person.open(path).form(f"{path}/4")["fields"]["m4-second_name"]


def test_last_second_collector_is_proposed_to_that_person_where_not_recused(visitor, in_db):
    with in_db:
        collecting_round()
        recuse(3, "judge-c")
        collect("2", "评委b")
        collect("3", "评委c")
    judge = visitor("judge-a")
    assert [proposed(judge, station_id) for station_id in (1, 2, 3)] == ["评委c", "评委c", ""]
    assert proposed(visitor("judge-d"), 2) == ""


def test_second_collector_of_an_earlier_day_or_another_round_is_not_proposed(context):
    round_ = collecting_round()
    collect("2", "评委b")
    by = office("judge-a")["by"]
    assert [last_second_name(round_, by, today() + timedelta(days)) for days in (0, 1)] == ["评委b", None]
    assert last_second_name(Round(id=2), by, today()) is None
