"""Warnings for those who sign a list: stars that were changed during the round, or that a later round replaced.

None of them blocks a signature. `notice_blockers` does that for a confirmed change of the round's own star.
"""

from collections.abc import Iterator, Sequence

from xiqiao.appraisal.models import Round, StarChange
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.sign_offs.quotas import QuotaWarning
from xiqiao.appraisal.stars.queries import changed_records, earlier_records, places_rated_later, star_records
from xiqiao.appraisal.stars.record import StarRecord
from xiqiao.core.text.lists import grouped_rows


def change_warnings(round_: Round, lines: Sequence[ResultLine]) -> list[QuotaWarning]:
    """Name the stations whose star on the list would undo a change, or would not be the one in 现有星级."""
    records = star_records()
    # Once the list is signed, the earlier stars are replaced and take no further change.
    old_records = {} if round_.signed_on else earlier_records(round_, records)
    own_records = {record.station.place_id: record for record in changed_records(round_)}
    replaced_ids = places_rated_later(round_, records)
    texts = []
    for line in lines:
        place_id = line.result.station.place_id
        if place_id in replaced_ids:
            texts.append(("有站点已经在后面的一轮里重新评定，“现有星级”以那一轮为准。", line))
            continue
        if place_id in old_records and not line.is_unrated:
            texts += [(text, line) for text in _undone_texts(round_, old_records[place_id], line.star)]
        if place_id in own_records:
            texts += [(text, line) for text in _lasting_texts(own_records[place_id], line.star)]
    return [QuotaWarning(text, named) for text, named in grouped_rows(texts).items()]


def _undone_texts(round_: Round, record: StarRecord, listed_star: int) -> Iterator[str]:
    """Describe the changes of an earlier star that were not yet confirmed when this round began."""
    for change in filter(None, (record.last_level_change, record.unconfirmed_change)):
        is_meanwhile = change.confirmed_at is None or change.confirmed_at >= round_.made_at
        if is_meanwhile and change.star != listed_star:
            yield f"这一轮开始以后，有站点{_change_text(change)}。这一轮生效以后，那次登记就不再算。"


def _lasting_texts(record: StarRecord, listed_star: int) -> Iterator[str]:
    """Describe the changes of the round's own star. They outlast a new signature and the 定级."""
    if record.last_level_change and record.star != listed_star:
        yield f"名单签字以后，有站点{_change_text(record.last_level_change)}。“现有星级”按那次登记算，和名单不一样。"
    if record.unconfirmed_change and record.unconfirmed_change.star != listed_star:
        yield f"名单签字以后，有站点{_change_text(record.unconfirmed_change)}。确认以后，“现有星级”就和名单不一样。"


def _change_text(change: StarChange) -> str:
    level = f"，改为{STARS[change.star]}" if change.star else ""
    return f"登记了“{change.kind.label}”{level}" + ("，还没有确认" if change.is_waiting else "")
