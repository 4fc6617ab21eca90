"""Samples as tests want them, on the small rubric of `rounds`: its first three indicators are for judges' eyes."""

from tests.appraisal.rounds import indicator, judge_of, loaded, office
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.practice import hand_in_practice
from xiqiao.appraisal.practice_models import Sample
from xiqiao.appraisal.samples import prepare_sample
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.core.clock import now

#: 扣 1 分 of 20, B (13.2) of 20, 24 of 30.
REFERENCE = {"1": "1", "2": "B", "3": "24"}


def written(round_: Round, name: str = "样例甲", without: str = "") -> Sample:
    """A sample of the round, written to its end but for the reason of one indicator."""
    said = {"name": name, "text": "总的情况"}
    for number, entry in REFERENCE.items():
        key, reason = indicator(round_, number).id, "" if number == without else f"理由 {number}"
        said |= {f"text_{key}": f"看到第 {number} 项", f"entry_{key}": entry, f"reason_{key}": reason}
    return prepare_sample(round_, said, **office())


def tried(sample: Sample, login: str, entries: dict[str, str] | None = None) -> dict:
    """A judge's try; what is not named is as the reference has it. Gives what was refused, by number."""
    round_ = loaded(sample.round_id)
    names = {indicator(round_, number).id: number for number in REFERENCE}
    given = {
        key: MarkEntry({**REFERENCE, **(entries or {})}[number], "现场看到" if number == "1" else "")
        for key, number in names.items()
    }
    refusals = hand_in_practice(sample, judge_of(round_, login), given, at=now())
    return {names[key]: refusal.sentence for key, refusal in refusals.items()}
