"""确认已签字: register that the judges signed the list of stars on paper, or undo that."""

from datetime import date, datetime

from sqlalchemy import func, select

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.star_labels import star_label_at
from xiqiao.appraisal.results.announcements import announce_stars, announced_stars
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import ResultSet
from xiqiao.appraisal.results.queries import refuse_outdated, valid_set
from xiqiao.appraisal.results.review import SIGNED_LIST, decide_as_computed
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import SIGNING_CORRECTION
from xiqiao.appraisal.sign_offs.actions import prepare_sign_off
from xiqiao.appraisal.sign_offs.blockers import star_blockers
from xiqiao.audit.models import Entry
from xiqiao.audit.record import audit_log
from xiqiao.core import clock
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken, refuse


def sign_list(round_: Round, met_on: date, minute: str = "", *, by: Person, at: datetime) -> None:
    """Register the signed list, and decide all undecided stars as computed. Raises RuleBroken.

    In a short round without a minute, the stars take effect on that day. Otherwise the list counts as the first of
    two signatures. During the 公示 there is no list, and this is only the first signature for 定级.
    """
    results = valid_set(round_)
    if results and round_.stage is Stage.DELIBERATING:
        refuse_outdated(results)
        if undecided := [line.result.station for line in lines_of(results) if line.decision is None]:
            decide_as_computed(round_, undecided, minute=minute or f"{day(met_on)}{SIGNED_LIST}", by=by, at=at)
        if round_.is_short and not minute:
            _register_signing(round_, results, met_on, by=by, at=at)
            return
    prepare_sign_off(round_, minute=minute, met_on=met_on, by=by, at=at)


def _register_signing(round_: Round, results: ResultSet, signed_on: date, *, by: Person, at: datetime) -> None:
    """End a short round with the signed list. Raises RuleBroken."""
    if round_.signed_on and not has_outdated_signature(round_, results):
        raise RuleBroken(f"这份名单{day(round_.signed_on)}已经签好。")
    refuse("".join(star_blockers(round_, results)))
    # A list that is signed again cannot be older than the former signature.
    earliest = round_.signed_on or clock.local_day(round_.stage_since)
    if not earliest <= signed_on <= clock.local_day(at):
        raise RuleBroken(f"签字日期要在{day(earliest)}到今天之间。", "met_on")
    is_unsigned = round_.signed_on is None
    if round_.stars_since is None or (is_unsigned and signed_on <= round_.stars_since + SIGNING_CORRECTION):
        round_.stars_since = signed_on
    round_.signed_on = signed_on
    round_.signed_by_name = by.name
    round_.signed_number = results.number
    announce_stars(results, at)
    round_.bump_version()
    audit_log("round.signed", by=by, about=round_.reference, day=day(signed_on), count=len(lines_of(results)))


def has_outdated_signature(round_: Round, results: ResultSet | None) -> bool:
    """Return whether the list changed after it was signed, and so has to be signed again."""
    return bool(round_.signed_on and results and results.number != round_.signed_number)


def is_computed_after_signing(round_: Round, results: ResultSet) -> bool:
    """Return whether these results are newer than the signed paper. The list stays signed while no star changes."""
    # The round has only the day on the paper.
    signings = select(func.max(Entry.at)).filter_by(act="round.signed", ref_kind="round", ref_id=round_.id)
    signed_at = db.session.scalar(signings)
    return signed_at is not None and results.made_at > signed_at


def changes_since_signing(round_: Round, results: ResultSet) -> list[str]:
    """Describe each station whose star is no longer that of the signed list: 东一服务站由四星变为五星."""
    signed_stars = announced_stars(round_.id)
    changes = []
    for line in lines_of(results):
        signed = signed_stars[line.result.station_id]
        if line.is_open_tie:
            changes.append(f"{line.name}待评审会决定")
        elif (line.star, line.is_unrated) != (signed.star, signed.is_unrated):
            changes.append(f"{line.name}由{signed.label}变为{star_label_at(signed.station_id, line.star)}")
    return changes


def undo_signing(round_: Round, *, version: int | None, by: Person) -> None:
    """Remove the signature of a short round. Its stars are no longer valid. Raises VersionConflict, RuleBroken."""
    round_.check_version(version)
    if not round_.is_signed:
        raise RuleBroken("没有可以撤回的签字登记。")
    round_.signed_on = None
    round_.signed_by_name = None
    round_.signed_number = None
    round_.bump_version()
    audit_log("round.signing_withdrawn", by=by, about=round_.reference)
