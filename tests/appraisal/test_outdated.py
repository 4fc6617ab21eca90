"""Results that do not know what came in since: every page says so, and nothing is decided, adopted or signed by them."""

import pytest

from tests.appraisal import histories, rounds
from tests.appraisal.histories import History
from tests.appraisal.results import EQUAL, announced, closed, decided
from tests.appraisal.rounds import loaded, loaded_station, office, refused
from xiqiao.appraisal.results.computation import valid_set
from xiqiao.appraisal.results.queries import why_outdated
from xiqiao.appraisal.results.review import decide_as_computed, decide_star

TOLD = "结果不是最新的"
#: What a computation reads, each changed after it.
CHANGES = {
    "a sheet that was given back": [histories.give_back],
    "a mark that its judge changed": [histories.give_back, histories.hand_in_again],
    "an adjustment": [histories.adjust],
    "an adjustment that was withdrawn": [histories.adjust, histories.compute, histories.withdraw_an_adjustment],
    "a figure": [histories.correct],
    "a recusal": [histories.recuse],
    "an indicator that does not apply": [histories.set_apart],
    "an indicator that applies again": [histories.set_apart, histories.compute, histories.set_apart],
}


@pytest.fixture
def figures():
    """Drawn ones, which can be corrected."""
    rounds.FIGURES.update(dict.fromkeys(EQUAL, (3, 4, ())))


def changed(*acts, what=closed, **more):
    round_, _ = what(**more)
    history = History(round_)
    for act in acts:
        act(history, 1)
    return history


@pytest.mark.parametrize("acts", CHANGES.values(), ids=CHANGES)
def test_no_star_is_decided_after(context, figures, acts):
    round_, (first, *_) = closed()
    history = History(round_)
    for act in acts:
        act(history, 1)
    for action in (
        lambda: decide_star(loaded_station(first.id), 5, minute="纪要3号", **office()),
        lambda: decide_as_computed(loaded(round_.id), [first], minute="纪要3号", **office()),
    ):
        with refused(TOLD):
            action()


def test_a_return_that_was_withdrawn_changed_nothing(context):
    history = changed(histories.give_back, histories.withdraw_a_return)
    assert why_outdated(valid_set(history.round_)) == ""


class TestPages:
    @pytest.fixture
    def paths(self, in_db):
        """All that is drawn from the valid results."""

        def make(*acts, what=decided):
            def ids():
                history = changed(*acts, what=what)
                return history.key, history.stations[0]

            round_, station = in_db(ids)
            inner = ("/results", "/results/1", "", f"/review/stars/{station}")
            return [
                *(f"/rounds/{round_}{each}" for each in inner),
                f"/stations/{station}/star",
            ]

        return make

    def test_say_so_and_lead_the_office_to_another_computation(self, paths, visitor):
        lin = visitor("lin")
        ji = visitor("ji")
        for path in paths(histories.adjust):
            page = lin.open(path)
            assert TOLD in page, path
            assert "/results/recalculation" in page.html, path
            if "review/stars" not in path:
                reader = ji.open(path)
                assert TOLD in reader, path
                assert "/results/recalculation" not in reader.html, path

    def test_say_nothing_while_all_is_known(self, paths, visitor):
        lin = visitor("lin")
        for path in paths():
            assert TOLD not in lin.open(path), path


def test_no_paper_to_sign_is_drawn(in_db, visitor):
    path = f"/rounds/{in_db(lambda: changed(histories.adjust, what=announced).key)}/results"
    lin = visitor("lin")
    for name in ("sheet.docx", "summary.xlsx"):
        assert TOLD in lin.open(f"{path}/{name}", status=409), name
        assert name not in lin.open(path).html
