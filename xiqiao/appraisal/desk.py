"""Lines of the desk for the appraisal, by role.

Judges only see lines about their own sheets.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import chain

from flask import url_for
from sqlalchemy import Select, and_, or_, select
from sqlalchemy.orm import selectinload

from xiqiao.accounts.models import Account
from xiqiao.accounts.roles import CONFIRMERS, LOCAL, OFFICE
from xiqiao.appraisal.models import Judge, Round, StarChange, Station, StationState, StationStep
from xiqiao.appraisal.results.models import SignOff
from xiqiao.appraisal.results.objections import (
    address_of,
    answered_objections,
    objections_to_correct,
    unread_answers,
    upheld_objections,
)
from xiqiao.appraisal.results.sign_offs import MEETINGS, waiting_sign_off
from xiqiao.appraisal.rounds.lifecycle import planned_end
from xiqiao.appraisal.rounds.models import Recusal
from xiqiao.appraisal.rounds.queries import MARKING, SCREENING, is_to_settle, running_rounds
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.site_visits import own_visits
from xiqiao.appraisal.rounds.stages import REVIEWING, UNTIL_CLOSE, Stage
from xiqiao.appraisal.rules_in_words import short_title
from xiqiao.appraisal.settings import STATION_NEWS
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import is_handed_in, is_to_score
from xiqiao.appraisal.stars import due_by_sign, star_records, unconfirmed_changes
from xiqiao.appraisal.stations import OPEN, places_to_enter
from xiqiao.calendar.date_format import short_day, time_words
from xiqiao.core.authority import Person, verdict
from xiqiao.core.clock import start_of_day, today
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.desk import TodoItem, TodoSource, appraisal_todo, register_todo_sources
from xiqiao.core.statements import Rows
from xiqiao.core.text import first_names, one_or_many
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import is_inside
from xiqiao.resources.models import Place

#: Next action of the office in a round, by stage, if nothing is missing.
NEXT_ACTIONS = {
    Stage.PREPARING: "评定还在筹备",
    Stage.SCREENING: "没有等镇初审的申报，请准备开始评分",
    Stage.SCORING: "评分表都交了，可以结束评分",
    Stage.DELIBERATING: "星级名单等签字",
    Stage.NOTICE: "公示期满，等镇党委审定",
}


def _sheet_lines(account: Account) -> Iterator[TodoItem]:
    """Yield the judge's next visit, each returned sheet, and a line for each round with other missing sheets.

    Published visits of a member are left out, since the calendar shows them.
    """
    events = [visit.event for visit in own_visits(account.id)]
    unlisted = [event for event in events if not account.member_id or event.published_at is None]
    if unlisted:
        event = unlisted[0]
        meeting_point = f" {event.place_words}集合" if event.place_words else ""
        due = event.day if event.day == today() else None
        title = f"{short_day(event.day)}实地评分"
        detail = f"{time_words(event)}{meeting_point}"
        yield appraisal_todo(title, detail, action="看日程", url=url_for("day.show"), due=due)
    owed_sheets = db.session.execute(_sheets_owed(account.id)).all()
    returned_sheets = [line for line in owed_sheets if line.ScoreSheet and line.ScoreSheet.is_returned]
    for line in returned_sheets:
        detail = f"{line.ScoreSheet.again_by_name}：{line.ScoreSheet.why_again}"
        yield appraisal_todo(
            f"评分表被退回：{line.name}", detail, action="去修改", url=url_for("day.show", _anchor=f"s{line.id}")
        )
    missing_sheets = [(line.Round, line.name) for line in owed_sheets if line not in returned_sheets]
    for round_, names in grouped_rows(missing_sheets).items():
        title = one_or_many(names, "请提交评分表：{}", "{} 张评分表等您提交")
        yield appraisal_todo(
            title, _round_text(round_, names), action="去评分", url=url_for("day.show"), due=planned_end(round_)
        )


def _sheets_owed(account_id: int) -> Rows:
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
        .order_by(Round.id, Station.unit_path, Station.id)
    )


def _recusal_lines(account: Account) -> Iterator[TodoItem]:
    judges_by_round = grouped_rows(db.session.execute(undecided_recusals()))
    for round_, judges in judges_by_round.items():
        count = sum(judge.account_id != account.id for judge in judges)
        if count and verdict("lead_panel", account, round_):
            url = url_for("panel.show", round_id=round_.id)
            yield appraisal_todo(
                f"{count} 项回避等您认定", short_title(round_.title), action="去认定", url=url, due=planned_end(round_)
            )


def undecided_recusals() -> Rows:
    """Return the query for undecided recusals: round and judge."""
    return (
        select(Round, Judge)
        .join(Judge, Judge.round_id == Round.id)
        .join(Recusal, Recusal.judge_id == Judge.id)
        .join(Recusal.station)
        .where(Round.stage.in_(UNTIL_CLOSE), is_to_settle())
        .order_by(Round.id, Recusal.id)
        .options(selectinload(Round.judges))
    )


def _answer_lines(account: Account) -> Iterator[TodoItem]:
    """Yield unread answers to objections of this person."""
    for objection in unread_answers(account.id):
        subject = f"第 {objection.indicator.number} 项" if objection.indicator else "整个结果"
        yield appraisal_todo(
            f"{subject}的异议有答复了", objection.station.name, action="去查看", url=address_of(objection)
        )


def _application_lines(account: Account) -> Iterator[TodoItem]:
    """Yield applications to complete, with the reason if they came back, and those that the village has to review."""
    applications = db.session.execute(open_applications(account)).all()
    for line in applications:
        url = url_for("station.show", station_id=line.station_id)
        if line.state is StationState.RETURNED:
            yield appraisal_todo(
                f"申报退回补正：{line.name}", line.opinion, action="去补正", url=url, due=planned_end(line.Round)
            )
        if line.state is StationState.DRAFT:
            detail = short_title(line.Round.title)
            yield appraisal_todo(
                f"申报还没有提交：{line.name}", detail, action="去填写", url=url, due=planned_end(line.Round)
            )
    applied = ((line.Round, line) for line in applications if line.state is StationState.APPLIED)
    for round_, lines in grouped_rows(applied).items():
        url = url_for("round.show", round_id=round_.id)
        names = [line.name for line in lines]
        title = one_or_many(names, "请审核{}的申报", "{} 个站点的申报等您审核")
        yield appraisal_todo(title, _round_text(round_, names), action="去审核", url=url, due=planned_end(round_))


def open_applications(account: Person) -> Rows:
    """Return the query for the applications that this person has to complete or to review."""
    own_unit_ids = account.own_units(*LOCAL)
    is_reviewed = is_inside(account.reach("village_reviewer", "secretary"))
    opinion = select(StationStep.opinion).where(StationStep.station_id == Station.id).order_by(StationStep.id.desc())
    return (
        select(
            Round,
            Station.id.label("station_id"),
            Station.name,
            Station.state,
            opinion.limit(1).scalar_subquery().label("opinion"),
        )
        .join(Station, Station.round_id == Round.id)
        .join(Station.unit)
        .where(
            Round.stage.in_(SCREENING),
            or_(
                and_(Station.state.in_(OPEN), Station.unit_id.in_(own_unit_ids)),
                and_(Station.state == StationState.APPLIED, is_reviewed),
            ),
        )
        .order_by(Round.id, Unit.path, Station.id)
    )


def _station_lines(account: Account) -> Iterator[TodoItem]:
    """Yield rounds in which places of this person's units can take part, and news of the stars of their stations."""
    reach = tuple(account.reach(*LOCAL))
    for round_ in db.session.scalars(rounds_with_news(account, today())).all():
        title = short_title(round_.title)
        until = planned_end(round_)
        if round_.stage is Stage.APPLYING:
            names = [place.name for place in places_to_enter(round_) if place.unit.path.startswith(reach)]
            if names:
                subject = one_or_many(names, "{}可以申报", "{} 个站点可以申报")
                url = url_for("station.enter", round_id=round_.id)
                yield appraisal_todo(subject, _round_text(round_, names), action="去申报", url=url, due=until)
        elif round_.stage is not Stage.NOTICE:
            yield appraisal_todo("星级评好了", title, action="看星级", url=url_for("round.show", round_id=round_.id))
        elif until and until >= today():
            detail = f"{title}。有异议的在{short_day(until)}前提出"
            url = url_for("publication.show", round_id=round_.id)
            yield appraisal_todo("星级正在公示", detail, action="去查看", url=url, due=until)


def _star_lines(account: Account) -> Iterator[TodoItem]:
    """Yield open rectifications with their deadlines, and stars that were changed lately."""
    place_ids = db.session.scalars(changed_stars(account, today())).all()
    for record in chain.from_iterable(map(star_records, place_ids)):
        if record.replaced_on or not record.valid_changes:
            continue
        station = record.station
        last_change = record.valid_changes[-1]
        url = url_for("star.show", station_id=station.id)
        if record.deadline and record.is_held(today()):
            changes = reversed(record.valid_changes)
            rectification = next(change for change in changes if change.deadline == record.deadline)
            yield appraisal_todo(
                f"限期整改：{station.name}", rectification.reason, action="去查看", url=url, due=record.deadline
            )
        if last_change.confirmed_at and last_change.confirmed_at >= start_of_day(today() - STATION_NEWS):
            detail = f"现在是{STARS[record.star]}。{last_change.reason}"
            yield appraisal_todo(f"{last_change.kind.label}：{station.name}", detail, action="去查看", url=url)


def rounds_with_news(account: Person, on: date) -> Select[Round]:
    """Select rounds that are open to this person's places, or that lately published stars of their stations."""
    since = start_of_day(on - STATION_NEWS)
    is_own = is_inside(account.reach(*LOCAL))
    entered_places = select(Station.place_id).where(Station.round_id == Round.id)
    places = select(Place.id).join(Place.unit).where(is_own, Place.id.not_in(entered_places))
    stations = entered_places.join(Station.unit).where(is_own, Station.state == StationState.QUALIFIED)
    is_published = or_(
        Round.stage == Stage.NOTICE,
        and_(Round.stage == Stage.DECIDED, Round.stage_since >= since),
        and_(Round.stage == Stage.DELIBERATING, Round.signed_on >= on - STATION_NEWS),
    )
    has_news = or_(and_(Round.stage == Stage.APPLYING, places.exists()), and_(is_published, stations.exists()))
    return select(Round).where(has_news).order_by(Round.id)


def changed_stars(account: Person, on: date) -> Select[int]:
    """Select the ids of places with a recent change of their star, or a deadline for rectification."""
    since = start_of_day(on - STATION_NEWS)
    places = select(Station.place_id).join(Station.unit).join(StarChange, StarChange.station_id == Station.id)
    is_news = or_(StarChange.deadline.is_not(None), StarChange.confirmed_at >= since)
    return places.where(is_inside(account.reach(*LOCAL)), is_news).distinct().order_by(Station.place_id)


def _round_text(round_: Round, names: Sequence[str]) -> str:
    """Return the title of the round, with the names of several stations. The title of a line names a single one."""
    return short_title(round_.title) + (f"：{first_names(names)}" if len(names) > 1 else "")


def _correction_lines(_account: Account) -> Iterator[TodoItem]:
    for objection in objections_to_correct():
        subject = objection.indicator.name if objection.indicator else "整个结果"
        detail = f"{objection.station.name}，{subject}"
        yield appraisal_todo("异议成立，还没有更正", detail, action="去更正", url=address_of(objection))


def _round_lines(_account: Account) -> Iterator[TodoItem]:
    """Yield the next task of the office in each running round."""
    for line in running_rounds():
        round_ = line.Round
        due = planned_end(round_)
        name = short_title(round_.title)
        url = url_for("round.show", round_id=round_.id)
        is_notice_open = round_.stage is Stage.NOTICE and due and due >= today()
        is_under_way = round_.stage is Stage.APPLYING or is_notice_open
        if line.objections:
            objections_url = url_for("objection.index", round_id=round_.id)
            yield appraisal_todo(
                f"{line.objections} 件异议等答复", name, action="去答复", url=objections_url, due=line.first_due
            )
        elif line.to_screen:
            yield appraisal_todo(f"{line.to_screen} 个站点的申报等镇初审", name, action="去初审", url=url, due=due)
        elif line.sheets:
            yield appraisal_todo(f"{line.sheets} 张评分表没有交", name, action="看谁还没交", url=url, due=due)
        elif line.is_outdated:
            yield appraisal_todo("结果不是最新的，要重新计算", name, action="去计算", url=url, due=due)
        elif not (is_under_way or line.is_signed):
            yield appraisal_todo(NEXT_ACTIONS[round_.stage], name, action="去办理", url=url, due=due)


def _signature_lines(account: Account) -> Iterator[TodoItem]:
    """Yield the signatures and changes of stars to confirm, except those that this person prepared."""
    prepared = select(SignOff.round_id).where(SignOff.confirmed_at.is_(None))
    rounds = select(Round).where(Round.stage.in_(REVIEWING), Round.id.in_(prepared)).order_by(Round.id)
    for round_ in db.session.scalars(rounds):
        for step in MEETINGS:
            sign_off = waiting_sign_off(round_, step)
            if sign_off and sign_off.prepared_by_id != account.id:
                yield _signature_line(round_, sign_off)
    for station, change in unconfirmed_changes():
        if change.by_id != account.id:
            detail = f"{change.by_name}已登记：{change.reason}"
            url = url_for("star.show", station_id=station.id)
            yield appraisal_todo(f"{station.name}的{change.kind.label}等您确认", detail, action="去确认", url=url)


def _signature_line(round_: Round, sign_off: SignOff) -> TodoItem:
    """Return the line for a prepared signature. One for the present stage belongs to an amendment."""
    is_amendment = sign_off.step is round_.stage
    subject = "更正公告" if is_amendment else sign_off.step.label
    detail = f"{short_title(round_.title)}，{sign_off.prepared_by_name}已按{MEETINGS[sign_off.step]}会议纪要准备"
    url = url_for("publication_amendment.index" if is_amendment else "round.show", round_id=round_.id)
    return appraisal_todo(f"{subject}等您确认", detail, action="去确认", url=url, due=planned_end(round_))


def _check_lines(_account: Account) -> Iterator[TodoItem]:
    for sign, count in due_by_sign(today()).items():
        if count:
            yield appraisal_todo(f"{count} 个站点的星级{sign}", "", action="去登记", url=url_for("star.index"))


register_todo_sources(
    TodoSource(_sheet_lines, ("judge",)),
    TodoSource(_recusal_lines, ("judge", *OFFICE), lambda *_: undecided_recusals()),
    TodoSource(_application_lines, LOCAL, lambda account, _: open_applications(account)),
    TodoSource(_answer_lines, LOCAL, lambda account, _: answered_objections(account.id)),
    TodoSource(_station_lines, LOCAL, rounds_with_news),
    TodoSource(_star_lines, LOCAL, changed_stars),
    TodoSource(_correction_lines, OFFICE, lambda *_: upheld_objections()),
    TodoSource(_round_lines, OFFICE),
    TodoSource(_check_lines, OFFICE),
    TodoSource(_signature_lines, CONFIRMERS),
)
