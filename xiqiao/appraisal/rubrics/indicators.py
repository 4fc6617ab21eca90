"""指标: kinds of indicators, their scales, and the points of an entry.

Points have two decimal places. The points of a tier or rate are rounded half up when they are entered, so that each
sheet can be added up by hand.

Scales are written in the notation of the office: 档次 A=100、B=66, 答案分值 满意=0.6、基本满意=0.3.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import Any

from xiqiao.appraisal.results.scoring import half_up
from xiqiao.core.characters import plain_signs
from xiqiao.core.db import Labelled

#: Upper limit for an indicator's points. A higher figure must be a typing error.
HIGHEST = Decimal(1000)
#: Long enough for a survey with ten answers.
LONGEST_ENTRY = 40
#: Limits for the number of tiers or answers, and for the length of their labels.
MOST_PARTS = 10
LONGEST_WORD = 10
#: Tier or answer with its figure: A=100.
PART = re.compile(r"(.+?)\s*[=:]?\s*(\d{1,4}(?:\.\d{1,2})?)\s*(?:%|分)?", re.ASCII)


class IndicatorKind(Labelled):
    YESNO = "yesno", "是否"
    TIER = "tier", "分档"
    DEDUCT = "deduct", "扣分（扣完为止）"
    COUNT = "count", "计次"
    MANUAL = "manual", "评分"
    SURVEY = "survey", "问卷"
    AUTO = "auto", "系统数据"
    BONUS = "bonus", "加分"
    MALUS = "malus", "减分"
    VETO = "veto", "一票否决"


#: Kinds outside the 100 points, which the review meeting applies after the scoring.
ADJUSTMENT_KINDS = (IndicatorKind.BONUS, IndicatorKind.MALUS, IndicatorKind.VETO)
#: Kinds that may be 集体采集. All others are 逐人打分.
GATHERED = (IndicatorKind.SURVEY, IndicatorKind.COUNT)
#: Fields of `Scale` that each kind requires besides `most`. The importer's columns have the same keys.
MEASURES: Mapping[IndicatorKind, Sequence[str]] = {
    IndicatorKind.YESNO: (),
    IndicatorKind.TIER: ("tiers",),
    IndicatorKind.DEDUCT: ("per",),
    IndicatorKind.COUNT: ("per",),
    IndicatorKind.MANUAL: ("step",),
    IndicatorKind.SURVEY: ("people", "answers"),
    IndicatorKind.AUTO: ("source", "step"),
    IndicatorKind.BONUS: ("per",),
    IndicatorKind.MALUS: ("per",),
    IndicatorKind.VETO: (),
}
OPTIONAL_MEASURES: Mapping[IndicatorKind, Sequence[str]] = {
    IndicatorKind.DEDUCT: ("cap",),
    IndicatorKind.MANUAL: ("only",),
}


class Gathering(Labelled):
    """Way of entering the mark: by each judge, or once for all judges."""

    PER_JUDGE = "per_judge", "逐人打分"
    COLLECTED = "collected", "集体采集"


@dataclass(frozen=True)
class Tier:
    """Level of an indicator, with its share of the points in per cent."""

    label: str
    percent: int


@dataclass(frozen=True)
class SurveyAnswer:
    """Answer in a survey, with the points for each person who gave it."""

    label: str
    points: Decimal


@dataclass(frozen=True)
class Scale:
    """Measures by which an indicator is marked. `MEASURES` lists the ones that each kind needs."""

    #: Full points (满分), or the limit of a bonus or malus.
    most: Decimal
    #: Judges give multiples of this.
    step: Decimal | None = None
    #: Points for each fault or occurrence.
    per: Decimal | None = None
    tiers: tuple[Tier, ...] = ()
    answers: tuple[SurveyAnswer, ...] = ()
    #: Number of people in a survey.
    people: int | None = None
    #: Key of the `DataSource` of 系统数据.
    source: str = ""
    #: Limit of all deductions, if it is less than the full points.
    cap: Decimal | None = None
    #: If set, judges may give only these points.
    only: tuple[Decimal, ...] = ()

    @property
    def most_off(self) -> Decimal:
        """Return the largest possible deduction."""
        return min(self.cap or self.most, self.most)

    @property
    def allowed(self) -> tuple[Decimal, ...]:
        """Return the points of `only`, capped at the full points."""
        return tuple(dict.fromkeys(min(points, self.most) for points in self.only))

    def missing_measures(self, kind: IndicatorKind | None) -> list[str]:
        """Return the measures that this kind needs and the scale lacks. 0 counts as missing."""
        return [name for name in MEASURES[kind] if not getattr(self, name)] if kind else ["kind"]


def points_of(kind: IndicatorKind, scale: Scale, entry: str) -> Decimal:
    """Return the points of an entry: 是 or 否, a tier, points, a number of times, or the numbers of a survey.

    Raises ValueError with a sentence for an invalid entry.
    """
    entry = normal_entry(entry, kind)
    if len(entry) > LONGEST_ENTRY:
        raise ValueError("评分填写得太长。")
    match kind:
        case IndicatorKind.YESNO:
            if entry not in ("是", "否"):
                raise ValueError("请选择是或否。")
            return scale.most if entry == "是" else Decimal(0)
        case IndicatorKind.TIER:
            shares = {normal_entry(tier.label): tier.percent for tier in scale.tiers}
            if entry not in shares:
                raise ValueError(f"请选择{'、'.join(tier.label for tier in scale.tiers)}中的一档。")
            return half_up(Fraction(scale.most) * shares[entry] / 100)
        case IndicatorKind.DEDUCT:  # the entry is the deduction, not the result
            deduction = decimal_of(entry)
            if scale.cap and deduction > scale.cap:
                raise ValueError(f"最多扣 {points_text(scale.cap)} 分。")
            most_label = "扣完" if scale.most_off == scale.most else "扣满"
            refuse_off_step(deduction, step=scale.per, most=scale.most_off, points_label="扣分", most_label=most_label)
            return max(Decimal(0), scale.most - deduction)
        case IndicatorKind.COUNT | IndicatorKind.BONUS | IndicatorKind.MALUS:
            return min(scale.most, integer_of(entry) * (scale.per or Decimal(0)))
        case IndicatorKind.MANUAL | IndicatorKind.AUTO:
            points = decimal_of(entry)
            if points > scale.most:
                raise ValueError(f"满分 {points_text(scale.most)} 分，不能超过。")
            if not scale.only:
                refuse_off_step(points, step=scale.step, most=scale.most, points_label="得分", most_label="满分")
            elif points not in scale.allowed:
                raise ValueError(f"得分只能是 {'、'.join(map(points_text, scale.allowed))}。")
            return points
        case IndicatorKind.SURVEY:
            return _points_of_survey(scale, entry.split(","))
    raise ValueError(f"“{kind.label}”不在评分表上打分。")


def _points_of_survey(scale: Scale, typed_counts: Sequence[str]) -> Decimal:
    if len(typed_counts) != len(scale.answers):
        raise ValueError(f"请依次填写{'、'.join(answer.label for answer in scale.answers)}的人数。")
    if unfilled := [answer.label for answer, count in zip(scale.answers, typed_counts, strict=True) if not count]:
        raise ValueError(f"“{'”“'.join(unfilled)}”没有填人数，没有就填 0。")
    numbers = [integer_of(typed_count) for typed_count in typed_counts]
    if scale.people is not None and sum(numbers) > scale.people:
        raise ValueError(f"一共访问 {scale.people} 人，填写的人数加起来是 {sum(numbers)}。")
    points = (number * answer.points for number, answer in zip(numbers, scale.answers, strict=True))
    return min(scale.most, sum(points, Decimal(0)))


def normal_entry(text: str, kind: IndicatorKind | None = None) -> str:
    """Normalise the spelling of an entry: ３。５ becomes 3.5, 08 becomes 8, and Chinese commas become ASCII.

    If the kind takes points, a trailing 分 is dropped. A deduction also loses a leading minus or 扣.
    """
    entry = re.sub(r"\s+", "", plain_signs(text)).replace("、", ",")
    if kind in (IndicatorKind.DEDUCT, IndicatorKind.MANUAL, IndicatorKind.AUTO):
        entry = entry.removesuffix("分")
    if kind is IndicatorKind.DEDUCT:
        entry = re.sub(r"^扣?-?(?=[0-9])", "", entry)
    return re.sub(r"(?<![0-9.])0+(?=[0-9])", "", entry) if re.fullmatch(r"[0-9.,]+", entry) else entry


def figures_in(entry: str) -> list[Decimal | str]:
    """Split an entry into values that can be compared, so that 1 equals 1.0."""
    return [Decimal(part) if re.fullmatch(r"\d+(\.\d+)?", part, re.ASCII) else part for part in entry.split(",")]


def decimal_of(text: str) -> Decimal:
    """Read a plain number with at most two places. Raises ValueError with a sentence."""
    if not re.fullmatch(r"\d{1,4}(\.\d{1,2})?", text, re.ASCII):
        raise ValueError("请填写数字，最多两位小数。")
    return Decimal(text)


def integer_of(text: str) -> int:
    if not re.fullmatch(r"\d{1,4}", text, re.ASCII):
        raise ValueError("请填写整数。")
    return int(text)


def refuse_off_step(
    points: Decimal, *, step: Decimal | None, most: Decimal, points_label: str, most_label: str
) -> None:
    """Raise ValueError unless the points are a multiple of the step, or equal to `most`."""
    if step and points % step and points != most:
        if points > most:
            raise ValueError(f"{points_label}最多 {points_text(most)} 分。")
        hint = f"，{most_label}填 {points_text(most)}" if most % step else ""
        raise ValueError(f"{points_label}按 {points_text(step)} 分一档{hint}。")


def points_of_rate(scale: Scale, rate: Fraction) -> Decimal:
    """Return the points of 系统数据: the rate times the points."""
    return half_up(Fraction(scale.most) * min(max(rate, Fraction(0)), Fraction(1)))


def points_text(points: Decimal) -> str:
    """Write points without zeros at their end: 5, 0.5, 4.25."""
    text = f"{points:f}"
    return text.rstrip("0").rstrip(".") if "." in text else text


def scale_as_plain(scale: Scale) -> dict[str, Any]:
    """Return the scale as plain data, which `scale_from` reads.

    `cap` and `only` are left out if they are not set, so that digests of older tables stay valid.
    """
    texts = scale_texts(scale)
    return {
        **{name: texts[name] for name in ("cap", "only") if texts[name]},
        "most": texts["most"],
        "step": texts["step"] or None,
        "per": texts["per"] or None,
        "tiers": [[tier.label, tier.percent] for tier in scale.tiers],
        "answers": [[answer.label, points_text(answer.points)] for answer in scale.answers],
        "people": scale.people,
        "source": scale.source,
    }


def scale_from(data: Mapping[str, Any]) -> Scale:
    return Scale(
        most=Decimal(data["most"]),
        step=data["step"] and Decimal(data["step"]),
        per=data["per"] and Decimal(data["per"]),
        tiers=tuple(Tier(label, percent) for label, percent in data["tiers"]),
        answers=tuple(SurveyAnswer(label, Decimal(points)) for label, points in data["answers"]),
        people=data["people"],
        source=data["source"],
        cap=points_from(data["cap"]) if "cap" in data else None,
        only=figures_from(data["only"]) if "only" in data else (),
    )


def points_from(text: str) -> Decimal:
    """Read points: 5, 0.5, 5分; at most two places. Raises ValueError with a sentence."""
    figure = plain_signs(text).strip().removesuffix("分").strip()
    if not re.fullmatch(r"\d{1,4}(\.\d{1,2}0*)?", figure, re.ASCII):
        raise ValueError("请填写数字，最多两位小数。")
    points = Decimal(figure).quantize(Decimal("0.01"))
    if points > HIGHEST:
        raise ValueError(f"最多 {points_text(HIGHEST)}。")
    return Decimal(points_text(points))


def tiers_from(text: str) -> tuple[Tier, ...]:
    """Read levels with the percentage of the points that each is worth. Raises ValueError with a sentence."""
    tiers = [Tier(label, _percent(label, figure)) for label, figure in _parts(text, example="A=100、B=66、C=33、D=0")]
    if len(tiers) == 1:
        raise ValueError("至少要有两档，例如 A=100、B=66、C=33、D=0。")
    return tuple(tiers)


def answers_from(text: str) -> tuple[SurveyAnswer, ...]:
    """Read answers with the points for each person who gave it. Raises ValueError with a sentence."""
    return tuple(
        SurveyAnswer(label, points_from(figure)) for label, figure in _parts(text, example="满意=0.6、基本满意=0.3")
    )


def figures_from(text: str) -> tuple[Decimal, ...]:
    """Read the points that may be given, from the lowest: 0、2、3. Raises ValueError with a sentence."""
    parts = [part for part in re.split(r"[、,;/\s]+", plain_signs(text)) if part]
    return tuple(sorted({points_from(part) for part in parts}))


def figures_text(figures: Sequence[Decimal]) -> str:
    return "、".join(map(points_text, figures))


def tiers_text(tiers: Sequence[Tier]) -> str:
    return "、".join(f"{tier.label}={tier.percent}" for tier in tiers)


def answers_text(answers: Sequence[SurveyAnswer]) -> str:
    return "、".join(f"{answer.label}={points_text(answer.points)}" for answer in answers)


#: Functions that format and parse a measure. The other measures are plain text and numbers.
AS_WRITTEN: Mapping[str, tuple[Callable[[Any], str], Callable[[str], Any]]] = {
    "step": (points_text, points_from),
    "per": (points_text, points_from),
    "tiers": (tiers_text, tiers_from),
    "answers": (answers_text, answers_from),
    "cap": (points_text, points_from),
    "only": (figures_text, figures_from),
}


def scale_texts(scale: Scale) -> dict[str, Any]:
    """Return each measure as people write it; "" for measures that are not set."""
    texts = {}
    for name, (format_measure, _) in AS_WRITTEN.items():
        value = getattr(scale, name)
        texts[name] = "" if value is None else format_measure(value)
    return {"most": points_text(scale.most), **texts, "people": scale.people, "source": scale.source}


def scale_as_written(texts: Mapping[str, Any]) -> Scale:
    """Build a scale from measures as people write them. Empty ones are not set."""
    measures = {name: parse(str(texts[name])) for name, (_, parse) in AS_WRITTEN.items() if texts.get(name)}
    return Scale(points_from(str(texts["most"])), people=texts.get("people"), source=texts["source"], **measures)


def _percent(label: str, figure: str) -> int:
    if "." in figure or int(figure) > 100:
        raise ValueError(f"“{label}”要写 0 到 100 的整数，表示得分值的百分之几。")
    return int(figure)


def _parts(text: str, *, example: str) -> Iterator[tuple[str, str]]:
    """Yield each tier or answer with its figure. Raises ValueError with the example."""
    parts = [part for part in re.split(r"[、,;/\n]+", plain_signs(text)) if part.strip()]
    if len(parts) > MOST_PARTS:
        raise ValueError(f"最多 {MOST_PARTS} 项。")
    labels: set[str] = set()
    for part in parts:
        match = PART.fullmatch(part.strip())
        label = re.sub(r"\s", "", match[1]) if match else ""
        if match is None or not 0 < len(label) <= LONGEST_WORD or label in labels:
            raise ValueError(f"“{part.strip()[:20]}”读不出来，请写成 {example} 这样。")
        labels.add(label)
        yield label, match[2]
