"""更正公告: correct a published notice.

If a star changes during the 公示, one person prepares a 更正公告 and another confirms it. That opens a new objection
period for the amended stations, which must end before 定级.
"""

from collections.abc import Mapping, Sequence
from datetime import date, datetime

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.notices.actions import (
    letter_paper,
    notice_documents,
    notice_period_text,
    result_documents,
    store_document,
    store_documents,
)
from xiqiao.appraisal.notices.queries import amendments_of, end_of_notice, published_notice, unpublished_stars
from xiqiao.appraisal.notices.star_labels import amended_star_text
from xiqiao.appraisal.results.announcements import announce_stars
from xiqiao.appraisal.results.models import (
    AmendedStar,
    Amendment,
    AnnouncedStar,
    Decision,
    PublicationKind,
    Result,
    ResultSet,
)
from xiqiao.appraisal.results.queries import required_set, results_of, valid_set
from xiqiao.appraisal.results.review import decisions_of, is_valid_for
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import CONTACT
from xiqiao.appraisal.sign_offs.actions import sign_first, sign_second
from xiqiao.appraisal.sign_offs.blockers import Blocker, notice_blockers
from xiqiao.audit.record import audit_log
from xiqiao.core import clock
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display import formatting as text
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.storage.cache import cached
from xiqiao.documents.blocks import Paper, paragraph
from xiqiao.rulebook.queries import in_force


def waiting_amendment(round_id: int) -> Amendment | None:
    """Return the last amendment if nobody has confirmed it yet."""
    last = next(reversed(amendments_of(round_id)), None)
    return last if last and last.published_at is None else None


@cached(Round, Station, ResultSet, Result, Decision, AnnouncedStar)
def star_changes(round_id: int) -> tuple[Mapping[int, str], int]:
    """Return the stations' names, by id, whose star new results have voided, and the number of unpublished stars."""
    round_ = db.session.get_one(Round, round_id)
    result_set = valid_set(round_)
    results = results_of(result_set.id) if result_set else ()
    decisions = decisions_of(round_id)
    voided = [result for result in results if not is_valid_for(decisions.get(result.station_id), result)]
    return {result.station_id: result.station.name for result in voided}, len(unpublished_stars(round_))


def amendment_blockers(round_: Round) -> Sequence[Blocker]:
    """Return the reasons why no amendment can be published, apart from missing signatures."""
    if round_.stage is not Stage.NOTICE:
        return [Blocker("只有公示期间才发布更正公告。", "notice")]
    if blockers := list(notice_blockers(round_)):
        return blockers
    return [] if unpublished_stars(round_) else [Blocker("现在的星级和公布的一致，没有要更正的。", "review")]


def prepare_amendment(
    round_: Round, reasons: Mapping[int, str], minute: str, met_on: date, *, by: Person, at: datetime
) -> Amendment:
    """Prepare and sign an amendment of all changed stars, with a public reason for each station id.

    Raises RuleBroken.
    """
    refuse("".join(amendment_blockers(round_)))
    notice = published_notice(round_.id)
    if notice is None:
        raise RuleBroken("这一轮还没有公示。")
    stars = []
    for position, unpublished in enumerate(unpublished_stars(round_), 1):
        star = AmendedStar(
            station=unpublished.station,
            position=position,
            old_star=unpublished.published.star,
            new_star=unpublished.decision.decided_star,
            reason=reasons[unpublished.station.id],
        )
        stars.append(star)
    sign_off = sign_first(round_, Stage.NOTICE, minute=minute, met_on=met_on, by=by, at=at)
    amendment = Amendment(round=round_, notice_id=notice.id, sign_off=sign_off, stars=stars)
    db.session.add(amendment)
    db.session.flush()
    audit_log(
        "amendment.prepared", by=by, about=amendment.reference, minute=sign_off.minute, names=amendment.station_names
    )
    return amendment


def confirm_amendment(amendment: Amendment, *, by: Person, at: datetime) -> None:
    """Confirm an amendment as a second person, which publishes it. Raises RuleBroken.

    The office's summaries and the stations' explanations are published anew with it.
    """
    round_ = amendment.round
    if waiting_amendment(round_.id) is not amendment:
        raise RuleBroken("这份更正公告已经发布，或者又重新准备过。请重新打开页面。")
    sign_second(round_, amendment.sign_off, amendment_blockers(round_), by=by, at=at)
    results = required_set(round_)
    day = clock.local_day(at)
    amendment.until = end_of_notice(round_, day).day
    documents = notice_documents(amendment_paper(amendment, day), results)
    files = {document.kind: store_document(document, by=by, at=at) for document in documents}
    amendment.page = files[PublicationKind.NOTICE]
    amendment.document = files[PublicationKind.NOTICE_FILE]
    amendment.copy = files[PublicationKind.OFFICE_COPY]
    amendment.published_at = at
    announce_stars(results, at)
    store_documents(round_, results, result_documents(round_, results), by=by, at=at)
    audit_log(
        "amendment.published", by=by, about=amendment.reference, names=amendment.station_names, digest=results.digest
    )


def amendment_paper(amendment: Amendment, day: date) -> Paper:
    """Return the text of an amendment for publication on the given day. Raises RuleBroken without a notice."""
    notice = published_notice(amendment.round_id)
    title = amendment.round.title
    if notice is None or notice.until is None:
        raise RuleBroken("这一轮还没有公示。")
    until = amendment.until or end_of_notice(amendment.round, day).day
    sentences = (
        f"{text.day(clock.local(notice.at))}发布的{title}结果公示，有 {len(amendment.stars)} 个站点的星级更正如下：",
        *(_station_sentence(amendment, star) for star in amendment.stars),
        f"更正依据：评审会会议纪要（{amendment.sign_off.minute}）。",
        f"更正的站点重新公示，时间：{notice_period_text(amendment.round, day, until=until)}。"
        f"对更正有异议的，请在这段时间内实名向{in_force(CONTACT, day)}反映。",
        f"原公示的其他内容和公示时间不变，到{text.day(notice.until)}为止。",
    )
    return letter_paper(f"{title}结果公示更正公告", [*map(paragraph, sentences)], day)


def _station_sentence(amendment: Amendment, star: AmendedStar) -> str:
    change = amended_star_text(amendment, star)
    return f"{star.station.name}（{star.station.unit_name}）{change}。理由：{star.reason.rstrip('。')}。"
