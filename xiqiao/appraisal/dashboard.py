"""Dashboard items (我的工作台) of the appraisal, for judges, units, the office and those who confirm its decisions."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import Any

from flask import url_for
from sqlalchemy import Row

from xiqiao.accounts.models import Account
from xiqiao.appraisal.dashboard_queries import (
    applications_with_villages,
    corrected_stations,
    open_applications,
    owed_sheets,
    places_with_star_news,
    rounds_to_sign,
    rounds_with_news,
    undecided_recusals,
    withdrawn_applications,
)
from xiqiao.appraisal.models import ChangeKind, Round, StationState
from xiqiao.appraisal.notices.queries import last_day_to_object, published_notice_end
from xiqiao.appraisal.objections.queries import (
    answered_objections,
    objections_to_correct,
    unread_answers,
    upheld_objections,
)
from xiqiao.appraisal.objections.station_star import objection_url
from xiqiao.appraisal.results.announcements import announced_stars
from xiqiao.appraisal.results.models import SignOff
from xiqiao.appraisal.rounds.open_work import running_rounds
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.schedule import planned_end
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import STATION_NEWS
from xiqiao.appraisal.sign_offs.actions import MEETINGS, waiting_sign_off
from xiqiao.appraisal.sign_offs.amendments import star_changes
from xiqiao.appraisal.stars.queries import star_records, unconfirmed_changes
from xiqiao.appraisal.stars.selections import selected_stars, star_item
from xiqiao.appraisal.stations.queries import places_to_enter
from xiqiao.appraisal.stations.selections import application_filter
from xiqiao.appraisal.texts import short_title
from xiqiao.appraisal.visits.actions import own_visits
from xiqiao.calendar.days.texts import short_day, time_text
from xiqiao.core.authority import verdict
from xiqiao.core.clock import start_of_day, today
from xiqiao.core.dashboard import TodoItem, TodoSource, appraisal_todo, folded
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day, first_five, one_or_many
from xiqiao.core.labels import TownText
from xiqiao.core.roles import CONFIRMERS, LOCAL, OFFICE
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.town_names import town_wording

#: The office's next action in each stage, once no other work is open.
NEXT_ACTIONS = {
    Stage.PREPARING: "评定待开始",
    Stage.APPLYING: "申报期已满，请结束申报",
    Stage.SCREENING: TownText("没有待镇初审的申报，请准备开始评分"),
    Stage.SCORING: "评分表已全部提交，可以结束评分",
    Stage.DELIBERATING: "星级名单待签字",
    Stage.NOTICE: TownText("公示期满，待镇党委审定"),
}


def _round_text(round_: Round, names: Sequence[str]) -> str:
    """Return the title of the round, followed by the names of the stations if there are several."""
    return short_title(round_.title) + (f"：{first_five(names)}" if len(names) > 1 else "")


def _visit_items(account: Account) -> Iterator[TodoItem]:
    """Yield the judge's next day of visits. Members see published days in their calendar, so those are skipped."""
    events = (visit_day.event for visit_day in own_visits(account.id))
    has_calendar = account.member_id is not None
    event = next((event for event in events if not (has_calendar and event.published_at)), None)
    if event:
        meeting_point = f" {event.place_words}集合" if event.place_words else ""
        yield appraisal_todo(
            title=f"{short_day(event.day)}实地评分",
            detail=f"{time_text(event)}{meeting_point}",
            action="查看日程",
            url=url_for("day.show"),
            due=event.day if event.day == today() else None,
        )


def _sheet_items(account: Account) -> Iterator[TodoItem]:
    """Yield an item for each returned sheet, and one for each round in which other sheets are missing."""
    names_by_round: dict[Round, list[str]] = {}
    for round_, station_id, name, sheet in db.session.execute(owed_sheets(account.id)).all():
        if sheet and sheet.is_returned:
            detail = f"{sheet.again_by_name}：{sheet.why_again}"
            url = url_for("day.show", _anchor=f"s{station_id}")
            yield appraisal_todo(f"评分表已退回：{name}", detail=detail, action="修改", url=url)
        else:
            names_by_round.setdefault(round_, []).append(name)
    for round_, names in names_by_round.items():
        title = one_or_many(names, "请提交评分表：{}", "{} 张评分表待您提交")
        detail = _round_text(round_, names)
        yield appraisal_todo(title, detail=detail, action="进入评分", url=url_for("day.show"), due=planned_end(round_))


def _recusal_items(account: Account) -> Iterator[TodoItem]:
    """Yield the number of undecided recusals (回避) in each round whose panel this person leads."""
    for round_, judges in grouped_rows(db.session.execute(undecided_recusals())).items():
        count = sum(judge.account_id != account.id for judge in judges)  # nobody decides their own recusal
        if count and verdict("lead_panel", account, round_):
            url = url_for("panel.show", round_id=round_.id)
            yield appraisal_todo(
                f"{count} 项回避待您认定",
                detail=short_title(round_.title),
                action="认定回避",
                url=url,
                due=planned_end(round_),
            )


def _answer_items(account: Account) -> Iterator[TodoItem]:
    """Yield the unread answers to this person's objections."""
    for objection in unread_answers(account.id):
        subject = f"第 {objection.indicator.number} 项" if objection.indicator else "整个结果"
        yield appraisal_todo(
            f"{subject}的异议已答复", detail=objection.station.name, action="查看", url=objection_url(objection)
        )


def _application_items(account: Account) -> Iterator[TodoItem]:
    """Yield the applications that this person has to complete, correct or review, and those just refused."""
    applications = db.session.execute(open_applications(account)).all()
    yield from _review_items(account, applications, "own", "请审核{}的申报", "{} 个站点的申报待您审核")
    for application in applications:
        round_ = application.Round
        if application.state is StationState.APPLIED:
            continue
        url = url_for("station.show", station_id=application.station_id)
        due = planned_end(round_)
        if application.state is StationState.REJECTED:
            yield appraisal_todo(f"不予参评：{application.name}", detail=application.opinion, action="查看", url=url)
        elif application.state is StationState.RETURNED:
            title = f"申报退回补正：{application.name}"
            yield appraisal_todo(title, detail=application.opinion, action="补正申报", url=url, due=due)
        else:
            title = f"申报未提交：{application.name}"
            yield appraisal_todo(title, detail=short_title(round_.title), action="填写申报", url=url, due=due)


def _review_items(account: Account, rows: Sequence[Row[Any]], only: str, one: str, many: str) -> Iterator[TodoItem]:
    """Yield an item for each round with applications of this selection. `one` and `many` are its titles."""
    is_selected = application_filter(only, account)
    selected = ((row.Round, row.name) for row in rows if is_selected(row.state, row.Unit))
    for round_, names in grouped_rows(selected).items():
        url = url_for("round.show", round_id=round_.id, only=only)
        detail = _round_text(round_, names)
        yield appraisal_todo(one_or_many(names, one, many), detail, action="审核申报", url=url, due=planned_end(round_))


def _withdrawal_items(account: Account) -> Iterator[TodoItem]:
    """Yield the applications that this person submitted, and that somebody else has just withdrawn."""
    for name, step in db.session.execute(withdrawn_applications(account)).all():
        detail = step.opinion or f"{step.by_name}撤回，没有写原因"
        url = url_for("station.show", station_id=step.station_id)
        yield appraisal_todo(f"申报被撤回：{name}", detail=detail, action="查看", url=url)


def _stand_in_items(account: Account) -> Iterator[TodoItem]:
    """Yield the applications that nobody in their village can review, and that would be on no dashboard otherwise."""
    rows = db.session.execute(applications_with_villages()).all()
    return _review_items(account, rows, "unattended", "请代村（社区）审核{}的申报", "{} 个站点的申报请代村（社区）审核")


def _station_items(account: Account) -> Iterator[TodoItem]:
    """Yield the rounds that this person's places can still enter, and those with their stars in 公示 or just given."""
    unit_paths = tuple(account.reach(*LOCAL))
    for round_ in db.session.scalars(rounds_with_news(account, today())).all():
        round_title = short_title(round_.title)
        # An amendment extends the 公示 for its own stations only, which `_corrected_star_items` tells.
        due = published_notice_end(round_.id) if round_.stage is Stage.NOTICE else planned_end(round_)
        if round_.stage is Stage.APPLYING:
            names = [place.name for place in places_to_enter(round_) if place.unit.path.startswith(unit_paths)]
            if names:
                title = one_or_many(names, "{}可以申报", "{} 个站点可以申报")
                url = url_for("station.enter", round_id=round_.id)
                yield appraisal_todo(title, detail=_round_text(round_, names), action="申报站点", url=url, due=due)
        elif round_.stage is not Stage.NOTICE:  # decided, or ended with a signed list
            url = url_for("round.show", round_id=round_.id)
            yield appraisal_todo("星级已评定", detail=round_title, action="查看星级", url=url)
        elif due and due >= today():
            detail = f"{round_title}。有异议的在{short_day(due)}前提出"
            url = url_for("publication.show", round_id=round_.id)
            yield appraisal_todo("星级正在公示", detail=detail, action="查看", url=url, due=due)


def _corrected_star_items(account: Account) -> Iterator[TodoItem]:
    """Yield the stations whose star changed after they were told it, also through another station's objection."""
    for station in db.session.scalars(corrected_stations(account, today())).all():
        label = announced_stars(station.round_id)[station.id].label
        yield appraisal_todo(
            f"星级有更正：{station.name}",
            detail=f"{short_title(station.round.title)}，更正为{label}",
            action="查看",
            url=url_for("station_star.show", station_id=station.id),
            due=last_day_to_object(station),
        )


def _star_items(account: Account) -> Iterator[TodoItem]:
    """Yield open rectifications with their deadlines, and recent changes of stars."""
    place_ids = db.session.scalars(places_with_star_news(account, today())).all()
    for star_record in chain.from_iterable(map(star_records, place_ids)):
        if star_record.replaced_on:
            continue
        station = star_record.station
        url = url_for("star.show", station_id=station.id)
        if star_record.deadline and star_record.is_held(today()):
            rectification = next(change for change in reversed(star_record.changes_in_force) if change.deadline)
            yield appraisal_todo(
                f"限期整改：{station.name}",
                detail=rectification.reason,
                action="查看",
                url=url,
                due=star_record.deadline,
            )
        for news in reversed(star_record.changes):  # only changes of level are confirmed
            counts = news.kind is ChangeKind.WITHDRAWAL or news in star_record.changes_in_force
            if counts and news.confirmed_at and news.confirmed_at >= start_of_day(today() - STATION_NEWS):
                level = f"是{STARS[star_record.star]}" if star_record.star else "没有星级"
                detail = f"现在{level}。{news.reason}"
                yield appraisal_todo(f"{news.kind.label}：{station.name}", detail=detail, action="查看", url=url)


def _correction_items(_account: Account) -> Iterator[TodoItem]:
    """Yield the upheld objections whose correction is still missing."""
    for objection in objections_to_correct():
        subject = objection.indicator.name if objection.indicator else "整个结果"
        detail = f"{objection.station.name}，{subject}"
        yield appraisal_todo("异议成立，待更正", detail=detail, action="更正", url=objection_url(objection))


def _round_items(_account: Account) -> Iterator[TodoItem]:
    """Yield the most urgent task of the office in each running round, unless the round only waits for others."""
    for work in running_rounds():
        round_ = work.round
        due = planned_end(round_)
        url = url_for("round.show", round_id=round_.id)
        item = partial(appraisal_todo, detail=short_title(round_.title), url=url, due=due)
        is_notice_open = round_.stage is Stage.NOTICE and due and due >= today()
        is_taking_applications = round_.stage is Stage.APPLYING and (due is None or due >= today())
        is_waiting_for_others = is_taking_applications or is_notice_open
        has_current_results = round_.stage is Stage.NOTICE and not (work.owed_sheets or work.is_outdated)
        needs_amendment = has_current_results and any(star_changes(round_.id))
        if needs_amendment:
            yield from _amendment_items(round_)
        if work.open_objections:
            objections_url = url_for("objection.index", round_id=round_.id, state="open")
            yield item(
                f"{work.open_objections} 件异议待答复",
                action="答复",
                url=objections_url,
            ).with_deadlines(work.objection_deadlines())
        elif work.stations_to_screen:
            title = f"{work.stations_to_screen} 个站点的申报{town_wording('待镇初审')}"
            yield item(title, action="初审申报", url=url_for("round.show", round_id=round_.id, only="town"))
        elif work.owed_sheets:
            yield item(f"{work.owed_sheets} 张评分表未提交", action="未提交名单")
        elif work.is_outdated:
            yield item("结果待重新计算", action="重新计算")
        elif not (is_waiting_for_others or work.is_signed or needs_amendment):
            yield item(NEXT_ACTIONS[round_.stage], action="办理")


def _amendment_items(round_: Round) -> Iterator[TodoItem]:
    """Yield the office's next step towards a 更正公告. It is due at once, since it begins a new objection period."""
    item = partial(appraisal_todo, detail=short_title(round_.title), due=today())
    voided, unpublished_count = star_changes(round_.id)
    if voided:
        lines = []
        for station_id, name in voided.items():
            url = url_for("review.decide", round_id=round_.id, station_id=station_id)
            lines.append(item(f"{name}的星级待重新确定，变了的要发更正公告", action="确定星级", url=url))
        yield from folded(lines, "{} 个站点的星级待重新确定", short_title(round_.title))
    elif not waiting_sign_off(round_, Stage.NOTICE):  # a prepared one is on the dashboards of those who confirm it
        url = url_for("publication_amendment.index", round_id=round_.id)
        yield item(f"{unpublished_count} 个站点的星级有变动，请发更正公告", action="办理", url=url)


def _signature_items(account: Account) -> Iterator[TodoItem]:
    """Yield the signatures and changes of stars to confirm, except those that this person prepared."""
    for round_ in db.session.scalars(rounds_to_sign()):
        for step in MEETINGS:
            sign_off = waiting_sign_off(round_, step)
            if sign_off and sign_off.prepared_by_id != account.id:
                yield _signature_item(round_, sign_off)
    for station, change in unconfirmed_changes():
        if change.by_id != account.id:
            detail = f"{change.by_name}已登记：{change.reason}"
            url = url_for("star.show", station_id=station.id)
            yield appraisal_todo(f"{station.name}的{change.kind.label}待您确认", detail=detail, action="确认", url=url)


def _signature_item(round_: Round, sign_off: SignOff) -> TodoItem:
    """Return the item for a prepared signature. A signature for the current stage belongs to an amendment."""
    is_amendment = sign_off.step is round_.stage
    subject = "更正公告" if is_amendment else sign_off.step.label
    detail = f"{short_title(round_.title)}，{sign_off.prepared_by_name}已按{MEETINGS[sign_off.step]}会议纪要准备"
    url = url_for("publication_amendment.index" if is_amendment else "round.show", round_id=round_.id)
    return appraisal_todo(f"{subject}待您确认", detail=detail, action="确认", url=url, due=planned_end(round_))


def _star_reminder_items(_account: Account) -> Iterator[TodoItem]:
    """Yield the numbers of stars whose yearly check is due, and of those whose rectification is overdue."""
    yield from filter(None, (star_item(name, today(), action="登记") for name in ("recheck", "held_overdue")))


def _expiry_items(_account: Account) -> Iterator[TodoItem]:
    """Yield the number of stars that expire soon, except those that a running round will replace."""
    if item := star_item("expiring", today(), action="查看"):
        first_end = min(selected_stars("expiring", today()).values())
        yield replace(item, detail=f"最早的{day(first_end)}到期，请重新评定", due=first_end)


TODO_SOURCES = (
    TodoSource(_visit_items, roles=("judge",)),
    TodoSource(_sheet_items, roles=("judge",)),
    TodoSource(_recusal_items, roles=("judge", *OFFICE), query=lambda *_: undecided_recusals()),
    TodoSource(_application_items, roles=LOCAL, query=lambda account, _: open_applications(account)),
    TodoSource(_withdrawal_items, roles=(*LOCAL, *OFFICE), query=lambda account, _: withdrawn_applications(account)),
    TodoSource(_answer_items, roles=LOCAL, query=lambda account, _: answered_objections(account.id)),
    TodoSource(_station_items, roles=LOCAL, query=rounds_with_news),
    TodoSource(_corrected_star_items, roles=LOCAL, query=corrected_stations),
    TodoSource(_star_items, roles=LOCAL, query=places_with_star_news),
    TodoSource(_correction_items, roles=OFFICE, query=lambda *_: upheld_objections()),
    TodoSource(_stand_in_items, roles=OFFICE, query=lambda *_: applications_with_villages()),
    TodoSource(_round_items, roles=OFFICE),
    TodoSource(_star_reminder_items, roles=OFFICE),
    TodoSource(_expiry_items, roles=OFFICE),
    TodoSource(_signature_items, roles=CONFIRMERS),
)
