"""试评: samples, the tries of judges, and where their marks differ."""

from datetime import timedelta

import pytest

from tests.appraisal.practice.helpers import tried, written
from tests.appraisal.rounds.helpers import indicator, office, opened, planned, refused
from tests.files.samples import photograph
from tests.support.cast import person
from xiqiao.appraisal.practice.comparison import disagreements_of
from xiqiao.appraisal.practice.samples import copy_sample, edit_sample, remove_sample, samples_to_copy, texts_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.table_corrections import why_not_change_figures
from xiqiao.files.store import store_file
from xiqiao.files.uploads import inspect


@pytest.fixture
def round_(context):
    return opened()


class TestASample:
    def test_round_has_at_most_three_samples_with_unique_names(self, round_):
        for name in ("甲", "乙"):
            written(round_, name)
        with refused("已经有叫这个名字"):
            written(round_, "甲")
        written(round_, "丙")
        with refused("最多准备 3 个"):
            written(round_, "丁")

    def test_incomplete_sample_can_be_saved_and_edited_until_scoring_closes(self, round_):
        sample = written(round_)
        texts, key = texts_of(sample), indicator(round_, "3").id
        for part, state in (("name", (1, 0)), (f"entry_{key}", (2, 1)), (f"text_{key}", (3, 1))):
            edit_sample(sample, texts | {part: "", "name": sample.name}, version=sample.version, **office())
            assert (sample.version, sample.lacking, sample.text) == (*state, "总的情况")
        later = office(at=sample.edited_at + timedelta(hours=1))
        edit_sample(sample, texts, version=3, **later)
        assert sample.edited_at == later["at"], "judges who tried it before are told"
        round_.stage = Stage.DELIBERATING
        for action in (
            lambda: edit_sample(sample, texts, version=4, **office()),
            lambda: remove_sample(sample, by=person("lin")),
        ):
            with refused("试评已经结束"):
                action()

    def test_sample_can_be_copied_to_rounds_with_the_same_rubric(self, round_):
        first, second = (written(round_, name) for name in ("甲", "乙"))
        other = opened(title="另一轮")
        second.files.append(store_file(inspect(photograph("red"), "x.jpg"), "x.jpg", **office()))
        copy = copy_sample(second.id, other, **office())
        assert (texts_of(copy), copy.files) == (texts_of(second), second.files)
        assert samples_to_copy(other) == [first]
        assert samples_to_copy(planned(title="第三轮", rubric=None)) == []

    def test_rubric_figures_cannot_be_changed_once_a_practice_sample_exists(self, round_):
        written(round_)
        assert "只能改错字" in why_not_change_figures(round_)


def test_disagreements_on_a_practice_sample_are_based_only_on_first_attempts(round_):
    sample = written(round_)
    tried(sample, "judge-a", {"2": "D"})
    tried(sample, "judge-b", {"1": "5", "3": "14"})
    tried(sample, "judge-c", {"3": "15", "2": "A"})
    tried(sample, "judge-a", {"3": "30"})  # knows the reference by now
    tried(written(round_, "乙"), "judge-d", {"3": "0"})
    assert [(each.evidence.indicator.number, each.spread) for each in disagreements_of(sample)] == [
        ("2", 20),
        ("3", 10),
    ]
