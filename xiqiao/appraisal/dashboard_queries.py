"""Queries behind the dashboard items of the appraisal."""

from datetime import date

from sqlalchemy import Select, and_, func, or_, select, true
from sqlalchemy.orm import aliased, contains_eager, selectinload

from xiqiao.accounts.grants.queries import units_looked_after
from xiqiao.appraisal.models import IS_SIGNED, Judge, Round, StarChange, Station, StationState, StationStep
from xiqiao.appraisal.panel.models import Recusal
from xiqiao.appraisal.policy import PUBLISHED
from xiqiao.appraisal.queries import is_undecided_recusal
from xiqiao.appraisal.results.models import AnnouncedStar, SignOff
from xiqiao.appraisal.rounds.stages import HANDLING_APPLICATIONS, MARKING, REVIEWING, UNTIL_CLOSE, Stage
from xiqiao.appraisal.settings import STATION_NEWS
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import is_handed_in
from xiqiao.appraisal.sheets.seats import is_to_score
from xiqiao.appraisal.stations.transitions import OPEN
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import start_of_day, today
from xiqiao.core.roles import HEADS, LOCAL, OFFICE
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import is_inside
from xiqiao.resources.models import Place


def owed_sheets(account_id: int) -> Rows:
    """Select the stations for which a judge owes a sheet, each with its round and the draft, if there is one."""
    is_own_sheet = and_(ScoreSheet.judge_id == Judge.id, ScoreSheet.station_id == Station.id, ScoreSheet.is_effective)
    return (
        select(Round, Station.id, Station.name, ScoreSheet)
        .join(Judge, Judge.round_id == Round.id)
        .join(Station, Station.round_id == Round.id)
        .outerjoin(ScoreSheet, is_own_sheet)
        .where(
            Judge.account_id == account_id,
            Judge.left_at.is_(None),
            Round.stage.in_(MARKING),
            is_to_score(),
            ~is_handed_in(),
        )
        .order_by(Round.id, tree_order(Station.unit_path), Station.id)
    )


def undecided_recusals() -> Rows:
    """Select the round and the judge of each undecided recusal."""
    return (
        select(Round, Judge)
        .join(Judge, Judge.round_id == Round.id)
        .join(Recusal, Recusal.judge_id == Judge.id)
        .join(Recusal.station)
        .where(Round.stage.in_((*UNTIL_CLOSE, Stage.DELIBERATING)), is_undecided_recusal())
        .order_by(Round.id, Recusal.id)
        .options(selectinload(Round.judges))
    )


def open_applications(account: Person) -> Rows:
    """Select the applications to complete or review, and those just refused, each with its last opinion."""
    # A village's clerk hears of all its branches; its heads only of those without staff of their own.
    is_applicant = is_inside(account.reach("recorder")) | Station.unit_id.in_(units_looked_after(account, today()))
    is_reviewer = is_inside(account.reach(*HEADS))
    opinions = select(StationStep.opinion).where(StationStep.station_id == Station.id).order_by(StationStep.id.desc())
    is_handled = Round.stage.in_(HANDLING_APPLICATIONS)
    is_news = opinions.where(StationStep.at >= start_of_day(today() - STATION_NEWS)).exists()
    return (
        select(
            Round,
            Station.id.label("station_id"),
            Station.name,
            Station.state,
            opinions.limit(1).scalar_subquery().label("opinion"),
            Unit,
        )
        .join(Station, Station.round_id == Round.id)
        .join(Station.unit)
        .where(
            Round.stage.in_((*UNTIL_CLOSE, *REVIEWING)),
            or_(
                and_(is_handled, Station.state.in_(OPEN), is_applicant),
                and_(is_handled, Station.state == StationState.APPLIED, is_reviewer),
                and_(Station.state == StationState.REJECTED, is_applicant, is_news),
            ),
        )
        .order_by(Round.id, tree_order(Unit.path), Station.id)
    )


def withdrawn_applications(account: Person) -> Rows:
    """Select the applications that this person submitted and another has just withdrawn, each with that last step.

    The person must still be allowed to apply for the unit. A submission before the
    last 重新申报 belongs to an earlier application.
    """
    step, submission = aliased(StationStep), aliased(StationStep)
    last_step_id = select(func.max(step.id)).where(step.station_id == Station.id).correlate(Station)
    last_draft_id = last_step_id.where(step.state == StationState.DRAFT).scalar_subquery()
    own_submissions = select(submission.id).where(
        submission.station_id == Station.id,
        submission.state == StationState.APPLIED,
        submission.by_id == account.id,
        submission.id > func.coalesce(last_draft_id, 0),
    )
    return (
        select(Station.name, StationStep)
        .select_from(Round)
        .join(Station, Station.round_id == Round.id)
        .join(Station.unit)
        .join(StationStep, StationStep.id == last_step_id.scalar_subquery())
        .where(
            Round.stage.in_((*UNTIL_CLOSE, *REVIEWING)),
            Station.state == StationState.WITHDRAWN,
            StationStep.at >= start_of_day(today() - STATION_NEWS),
            StationStep.by_id != account.id,
            own_submissions.exists(),
            true() if holds_any(account, OFFICE) else is_inside(account.reach(*LOCAL)),
        )
        .order_by(Round.id, tree_order(Unit.path), Station.id)
    )


@built_once
def applications_with_villages() -> Rows:
    """Select the round, name, state and unit of each application in 待村审核."""
    query = select(Round, Station.name, Station.state, Unit).join(Station.round).join(Station.unit)
    query = query.where(Round.stage.in_(HANDLING_APPLICATIONS), Station.state == StationState.APPLIED)
    return query.order_by(Round.id, tree_order(Unit.path), Station.id)


@built_once
def rounds_with_news(account: Person, on: date) -> Select[Round]:
    """Select the rounds that may have news for this person's units.

    These are the rounds in 申报 in which some place of theirs is not entered, whatever its kind, and the rounds that
    recently gave stars to their stations or announce them in a 公示. The dashboard makes the exact choice.
    """
    since = start_of_day(on - STATION_NEWS)
    is_own = is_inside(account.reach(*LOCAL))
    # SQLAlchemy does not correlate a subquery by itself if it is nested two levels deep.
    entered_places = select(Station.place_id).where(Station.round_id == Round.id).correlate(Round)
    places_left = select(Place.id).join(Place.unit).where(is_own, Place.id.not_in(entered_places))
    own_stations = entered_places.join(Station.unit).where(is_own, Station.state == StationState.QUALIFIED)
    has_new_stars = or_(
        Round.stage == Stage.NOTICE,
        and_(Round.stage == Stage.DECIDED, Round.stage_since >= since),
        and_(Round.stage == Stage.DELIBERATING, Round.signed_on >= on - STATION_NEWS),  # a signed list
    )
    can_enter = and_(Round.stage == Stage.APPLYING, places_left.exists())
    return select(Round).where(or_(can_enter, and_(has_new_stars, own_stations.exists()))).order_by(Round.id)


@built_once
def corrected_stations(account: Person, on: date) -> Select[Station]:
    """Select this person's stations whose announced star was recently changed, by a 更正公告 or on a signed list."""
    since = start_of_day(on - STATION_NEWS)
    previous = aliased(AnnouncedStar)
    corrections = (
        select(AnnouncedStar.id)
        .join(previous, and_(previous.station_id == AnnouncedStar.station_id, previous.id < AnnouncedStar.id))
        .where(AnnouncedStar.station_id == Station.id, AnnouncedStar.at >= since)
    )
    stations = select(Station).join(Station.unit).join(Station.round).options(contains_eager(Station.round))
    is_own = is_inside(account.reach(*LOCAL))
    return stations.where(is_own, or_(IS_SIGNED, Round.stage.in_(PUBLISHED)), corrections.exists()).order_by(Station.id)


def rounds_to_sign() -> Select[Round]:
    """Select the rounds under review that have a prepared signature (会签) which nobody has confirmed."""
    prepared_round_ids = select(SignOff.round_id).where(SignOff.confirmed_at.is_(None))
    return select(Round).where(Round.stage.in_(REVIEWING), Round.id.in_(prepared_round_ids)).order_by(Round.id)


def places_with_star_news(account: Person, on: date) -> Select[int]:
    """Select the ids of this person's places whose star was changed recently, or that ever had to rectify (整改).

    Only the `StarRecord` knows whether a rectification is still open.
    """
    since = start_of_day(on - STATION_NEWS)
    places = select(Station.place_id).join(Station.place).join(Place.unit)
    places = places.join(StarChange, StarChange.station_id == Station.id)
    is_news = or_(StarChange.deadline.is_not(None), StarChange.confirmed_at >= since)
    return places.where(is_inside(account.reach(*LOCAL)), is_news).distinct().order_by(Station.place_id)
