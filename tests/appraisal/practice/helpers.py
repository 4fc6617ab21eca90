"""Samples for practice scoring, on the first three indicators of the rubric in `rounds`."""

from tests.appraisal.rounds.helpers import indicator, judge_of, loaded, office
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.practice.actions import hand_in_practice
from xiqiao.appraisal.practice.models import Sample
from xiqiao.appraisal.practice.samples import prepare_sample
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.core.clock import now

#: 扣 1 分 of 20, B (13.2) of 20, 24 of 30.
REFERENCE = {"1": "1", "2": "B", "3": "24"}


def written(round_: Round, name: str = "样例甲", without: str = "") -> Sample:
    """Return a complete sample. `without`: number of an indicator whose reason is left out."""
    said = {"name": name, "text": "总的情况"}
    for number, entry in REFERENCE.items():
        key, reason = indicator(round_, number).id, "" if number == without else f"理由 {number}"
        said |= {f"text_{key}": f"看到第 {number} 项", f"entry_{key}": entry, f"reason_{key}": reason}
    return prepare_sample(round_, said, **office())


def tried(sample: Sample, login: str, entries: dict[str, str] | None = None) -> None:
    """Submit a judge's practice sheet. It has the reference marks, unless `entries` replaces them."""
    round_ = loaded(sample.round_id)
    marks = {
        indicator(round_, number).id: MarkEntry(entry, "现场看到" if number == "1" else "")
        for number, entry in (REFERENCE | (entries or {})).items()
    }
    assert hand_in_practice(sample, judge_of(round_, login), marks, at=now()) == {}
