"""样例站点: find, prepare, copy and delete the samples on which judges practise (试评).

The office describes each indicator at a sample, and gives its own mark and reason as a reference.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import Select, delete, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.practice.models import Evidence, Sample
from xiqiao.appraisal.rubrics.entries import normal_entry, whole_entry
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.marks import points_for
from xiqiao.appraisal.sheets.queries import is_for_judges, judged_indicators
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse

MOST_SAMPLES = 3
MOST_SAMPLE_FILES = 6
#: Texts for each indicator: description, reference mark and reason.
EVIDENCE_FIELDS = ("text", "entry", "reason")
#: Texts of a sample. The keys are `name`, `text`, and each of `EVIDENCE_FIELDS` with the id of each indicator:
#: `entry_7` is the reference mark of indicator 7. They are also the names of the form's fields, so that a refusal
#: appears at its field. Every key is required, but only the name needs a value.
SampleTexts = Mapping[str, str]


def indicators_for_judges(round_: Round) -> list[Indicator]:
    """Return the indicators that each judge marks, without collected marks and system data."""
    return [indicator for indicator in judged_indicators(round_) if is_for_judges(indicator, {})]


def whole_samples() -> Select[Sample]:
    """Return the query for samples with their descriptions and photographs."""
    evidence = selectinload(Sample.evidence).joinedload(Evidence.indicator)
    panel = joinedload(Sample.round).selectinload(Round.judges)
    return select(Sample).options(panel, evidence, selectinload(Sample.files)).order_by(Sample.id)


def ready_samples() -> Select[Sample]:
    """Return the query for complete samples, which judges may try."""
    return whole_samples().where(Sample.lacking == 0)


def samples_in(round_: Round) -> Sequence[Sample]:
    return db.session.scalars(whole_samples().where(Sample.round_id == round_.id)).all()


def samples_to_copy(round_: Round) -> Sequence[Sample]:
    """Return the complete samples of other rounds with the same rubric, except those whose name this round has."""
    present_names = select(Sample.name).where(Sample.round_id == round_.id)
    query = ready_samples().join(Sample.round).where(Round.rubric_id == round_.rubric_id)
    return db.session.scalars(query.where(Sample.name.not_in(present_names))).all()


def refuse_outside_practice(round_: Round) -> None:
    """Refuse before the rubric is fixed, and after scoring has closed."""
    if round_.switches.sets_up:
        raise RuleBroken("进入申报阶段、考评表确定以后，才能准备试评。")
    refuse(round_.why_not("试评已经结束", unless=round_.switches.practises))


def prepare_sample(round_: Round, texts: SampleTexts, *, by: Person, at: datetime) -> Sample:
    """Add a sample, which may be incomplete. Raises RuleBroken."""
    refuse_outside_practice(round_)
    if len(samples_in(round_)) >= MOST_SAMPLES:
        raise RuleBroken(f"一轮最多准备 {MOST_SAMPLES} 个样例站点。")
    sample = Sample(round=round_, version=1, evidence=[], files=[])
    _write_texts(sample, texts, at)
    db.session.add(sample)
    db.session.flush()
    audit_log("sample.prepared", by=by, about=sample.reference, round=round_.title)
    return sample


def edit_sample(sample: Sample, texts: SampleTexts, *, version: int | None, by: Person, at: datetime) -> None:
    """Change a sample, also after judges have tried it. Raises VersionConflict, RuleBroken."""
    sample.check_version(version)
    refuse_outside_practice(sample.round)
    if texts == texts_of(sample):
        return
    _write_texts(sample, texts, at)
    sample.bump_version()
    audit_log("sample.edited", by=by, about=sample.reference)


def texts_of(sample: Sample) -> dict[str, str]:
    """Return the stored texts of a sample, with the keys of `SampleTexts`."""
    texts = {"name": sample.name, "text": sample.text}
    for piece in sample.evidence:
        indicator_id = piece.indicator_id
        texts |= {
            f"text_{indicator_id}": piece.text,
            f"entry_{indicator_id}": piece.entry,
            f"reason_{indicator_id}": piece.reason,
        }
    return texts


def _write_texts(sample: Sample, texts: SampleTexts, at: datetime) -> None:
    same_name = select(Sample.id).where(Sample.round_id == sample.round.id, Sample.name == texts["name"])
    with db.session.no_autoflush:  # a new sample has no name yet, and cannot be stored
        if db.session.scalar(same_name) not in (None, sample.id):
            raise RuleBroken("已经有叫这个名字的样例。", "name")
    sample.name = texts["name"]
    sample.text = texts["text"]
    sample.edited_at = at
    sample.evidence = [_evidence(indicator, texts) for indicator in indicators_for_judges(sample.round)]
    sample.lacking = sum(not piece.is_complete for piece in sample.evidence)


def _evidence(indicator: Indicator, texts: SampleTexts) -> Evidence:
    entry = texts[f"entry_{indicator.id}"]
    return Evidence(
        indicator=indicator,
        text=texts[f"text_{indicator.id}"],
        entry=whole_entry(entry, indicator.kind, indicator.scale),
        points=points_for(indicator, entry, field=f"entry_{indicator.id}") if normal_entry(entry) else None,
        reason=texts[f"reason_{indicator.id}"],
    )


def copy_sample(sample_id: int, round_: Round, *, by: Person, at: datetime) -> Sample:
    """Copy a sample of another round, with its photographs."""
    sample = next((sample for sample in samples_to_copy(round_) if sample.id == sample_id), None)
    if sample is None:
        raise RuleBroken("请从列出的样例里选择。")
    copy = prepare_sample(round_, texts_of(sample), by=by, at=at)
    copy.files.extend(sample.files)
    return copy


def remove_sample(sample: Sample, *, by: Person) -> None:
    """Delete a sample with all attempts. Its files are kept, since a copy of the sample may share them."""
    refuse_outside_practice(sample.round)
    audit_log("sample.removed", by=by, about=sample.reference)
    db.session.execute(delete(Sample).where(Sample.id == sample.id))
