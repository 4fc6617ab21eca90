"""Three sample stations for judges to practise on, for the table `station.csv`. Three judges have tried the first.

One is handsome and hardly used, one is plain and busy, and one lies in between: judges often disagree about these.
"""

from datetime import datetime

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.practice import EVIDENCE_FIELDS, hand_in_practice, indicators_for_judges, prepare_sample
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.core.authority import Person
from xiqiao.core.db import grouped_rows
from xiqiao.demo.material import rows_of

SAMPLES = {
    "祠堂边的老站点": "用了十多年，三百多户，来办事的人不少。",
    "新楼里的站点": "去年搬进新楼，布置得很漂亮。",
    "合用一间屋的小站点": "九十多户的小经济社，屋子旧，天天有人来。",
}
#: Differences between a judge's first try of the first sample and the reference.
TRIES: tuple[dict[str, str], ...] = (
    {"3": "2", "12": "C"},
    {"12": "A", "19": "4"},
    {"3": "0", "13": "4", "19": "3.5"},
)


def make_samples(round_: Round, by: Person, at: datetime) -> None:
    """Make the samples of a round with the table for stations. Its panel has to be loaded."""
    numbers = {indicator.number: indicator.id for indicator in indicators_for_judges(round_)}
    evidence = grouped_rows((row["sample"], row) for row in rows_of("samples") if row["number"] in numbers)
    samples = []
    for name, text in SAMPLES.items():
        parts = {f"{part}_{numbers[row['number']]}": row[part] for row in evidence[name] for part in EVIDENCE_FIELDS}
        samples.append(prepare_sample(round_, {"name": name, "text": text} | parts, by=by, at=at))
    reference = {row["number"]: row["entry"] for row in evidence[samples[0].name]}
    for judge, differences in zip(round_.judges[1:], TRIES, strict=False):
        entries = reference | {number: entry for number, entry in differences.items() if number in reference}
        marks = {numbers[number]: MarkEntry(entry, "现场看到") for number, entry in entries.items()}
        hand_in_practice(samples[0], judge, marks, at=at)
