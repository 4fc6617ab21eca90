"""The default demonstration is believable on any day."""

import re
from collections import Counter
from datetime import date, timedelta

import pytest
from sqlalchemy import func, select

from tests.meetings.editor.clerk import Clerk
from tests.support import engines
from tests.support.cast import one, person, unit
from tests.support.days import stop_clock
from tests.support.visitor import Visitor, links_on
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import Category, Indicator
from xiqiao.appraisal.sheets.entries import save_entries
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet, SheetState
from xiqiao.appraisal.sheets.queries import indicators_to_mark, whole_sheets
from xiqiao.appraisal.sheets.seats import why_not_score
from xiqiao.appraisal.sheets.submissions import missing_on, submit_sheet
from xiqiao.appraisal.stars.queries import present_records
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import is_holiday, previous_working_day
from xiqiao.calendar.models import Event, EventState, Kind
from xiqiao.calendar.photographs.actions import photographs_of
from xiqiao.core.clock import at_hour, now, today
from xiqiao.core.db import db
from xiqiao.demo.installing import add_work, begin_story
from xiqiao.demo.material import rows_of
from xiqiao.demo.township import CAST
from xiqiao.matters.models import Matter
from xiqiao.meetings.duties.queries import late_duties
from xiqiao.meetings.models import Meeting, MeetingState, MeetingVersion, Sitting, Source
from xiqiao.meetings.queries import load_meeting, with_relations
from xiqiao.meetings.records.snapshot import content_in, is_unchanged
from xiqiao.meetings.search.index import current_passages, stored_passages
from xiqiao.meetings.workflow.content import content_of
from xiqiao.members.models import Member, Post, PostKind
from xiqiao.operations.schema import migrate
from xiqiao.organisation.models import Unit, first_level_of
from xiqiao.organisation.queries import branches, villages
from xiqiao.outreach.queries import arrangements

JOB = "/demonstration/job"
#: 元旦, 春节, 七一, and 国庆 of a year whose holidays are not announced yet.
DAYS = (date(2027, 1, 1), date(2027, 2, 10), date(2027, 7, 1), date(2028, 10, 3))


@pytest.mark.sweep
@pytest.mark.parametrize("day", DAYS, ids=str)
def test_demo_story_is_consistent_on_each_sample_date(day, monkeypatch):
    stop_clock(monkeypatch, at_hour(day, 10))
    check_story(engines.migrated())


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_demo_story_is_consistent_on_postgresql(engine, monkeypatch):
    stop_clock(monkeypatch, at_hour(date(2026, 12, 26), 23))
    check_story(engines.empty(engine))


def check_story(settings):
    """Tell the story and check all its statements, since telling it takes ten seconds."""
    with engines.running(settings) as app:
        with app.app_context():
            migrate()
            begin_story(now())
        check_waiting_page(Visitor(app))
        with app.app_context():
            add_work(now())
            add_work(now())  # the second start must add nothing
            check_stars()
            check_records()
            check_branches()
            check_estate()
            check_calendar()
            late = select(Matter.title).where(Matter.due_on < today())
            assert set(db.session.scalars(late)) <= {"村心篮球场的井盖松了"}, "during 春节 it is still in time"
        people = {character.login: signed_in(app, character.login) for character in CAST}
        check_dashboards(people)
        check_member(people["hebo"], people["feng"])
        check_clerk(people["feng"])
        check_judge_and_office(people["gu"], people["zhou"])


def check_waiting_page(visitor):
    page = visitor.client.get("/sign-in")
    assert (page.status_code, page.headers["Refresh"], "正在准备演示数据" in page.text) == (200, "2", True)
    assert visitor.client.get(re.search(r'stylesheet" href="([^"]+)', page.text)[1]).mimetype == "text/css"


def signed_in(app, login):
    visitor = Visitor(app)
    visitor.sign_in_as(login)
    return visitor


def check_stars():
    submitted = db.session.scalars(whole_sheets().where(ScoreSheet.state == SheetState.SUBMITTED)).all()
    assert all(missing_on(sheet) == ([], []) for sheet in submitted), "written in bulk, yet fit to be submitted"
    assert not any(why_not_score(sheet.station, sheet.judge) for sheet in submitted)
    losses = db.session.execute(select(Mark, Indicator).join(Indicator).where(Mark.points < Indicator.most)).all()
    assert not any(indicator.way == "系统数据" for _, indicator in losses)
    for mark, indicator in losses:
        if indicator.kind is IndicatorKind.DEDUCT:
            assert mark.points == max(0, indicator.most - len(mark.reason.split("；")) * indicator.scale.per)
    records = present_records()
    stars = {
        category: Counter(record.star for record in records if record.station.round.category is category)
        for category in Category
    }
    assert stars[Category.STATION] == {5: 20, 4: 40, 3: 31, 0: 9}
    assert (stars[Category.CENTRE].total(), stars[Category.CENTRE][0], stars[Category.PARK]) == (10, 2, {5: 1})
    stations = [record for record in records if record.station.round.category is Category.STATION]
    assert len({first_level_of(record.station.unit_path) for record in stations}) == 14
    assert len({first_level_of(record.station.unit_path) for record in stations if record.star == 5}) >= 10
    assert [record.star for record in stations if record.station.unit_id == unit("东一").id] == [5]
    assert all(35 <= (today() - record.decided_on).days <= 44 for record in records)


def check_records():
    records = db.session.scalars(with_relations(select(Meeting))).unique().all()
    (draft,) = (record for record in records if not record.is_settled)
    assert (draft.state, draft.day) == (MeetingState.DRAFT, previous_working_day(today(), known_days()).day)
    assert not [record.day for record in records if is_holiday(record.day, known_days())]
    from_events = [record for record in records if record.source is Source.HERE and record.sitting.event_id]
    assert len(from_events) >= 14
    assert today() - min(record.day for record in from_events) > timedelta(days=150)
    newest = sorted(records, key=lambda record: (record.day, record.id))[-50:]
    assert len({record.sitting.title for record in newest}) >= 10
    late = late_duties(["/"], today())
    assert len({duty.debtor.unit_id for duty in late}) == 3, "a few branches are behind"
    branch_ids = set(db.session.scalars(branches().with_only_columns(Unit.id)))
    assert branch_ids <= set(db.session.scalars(select(Member.branch_id)))
    assert branch_ids <= {record.unit_id for record in records if record.sitting.event_id}
    versions = db.session.execute(select(MeetingVersion, Meeting).join(Meeting)).all()
    for version, record in versions[-400::20]:  # copies, which must be what finalising would have frozen
        assert is_unchanged(version)
        assert content_of(load_meeting(record.id)).items() <= content_in(version).items()
    sitting_ids = [record.sitting_id for record in records]
    indexed = {key: passage.content for key, passage in stored_passages(db.session.connection(), sitting_ids).items()}
    assert indexed == current_passages(db.session.connection(), sitting_ids)


def check_estate():
    record = load_meeting(one(Meeting, unit_id=unit("樵园花园").id).id)
    assert (record.is_settled, len(record.attendance), record.expected, record.present) == (True, 6, None, 5)


def check_branches():
    """Each branch has met since January. They differ in size, and only the larger ones have a 支委会."""
    assert max(branch.enabled_on for branch in db.session.scalars(branches())) <= date(today().year, 1, 1)
    is_of_branch = Meeting.unit_id.in_(branches().with_only_columns(Unit.id))
    first_days = select(func.min(Meeting.day)).where(is_of_branch).group_by(Meeting.unit_id)
    assert max(db.session.scalars(first_days)) < date(today().year, 2, 1)
    assert {day.month for day in db.session.scalars(first_days)} == {1}, "no year has only a part of its meetings"
    sizes = Counter(db.session.scalars(select(Member.branch_id)))
    assert len(set(sizes.values())) >= 10
    assert min(sizes.values()) >= 3
    village_ids = set(db.session.scalars(villages().with_only_columns(Unit.id)))
    assert {series.unit_id for series in arrangements()} == village_ids
    with_secretary = set(db.session.scalars(select(Post.unit_id).filter_by(kind=PostKind.SECRETARY)))
    assert {unit("樵东村").id, unit("樵西村").id, unit("东二").id} <= with_secretary
    committees = select(Meeting.unit_id).join(Sitting).where(Sitting.kinds.any(Kind.key == "committee_meeting"))
    assert set(db.session.scalars(committees)) == {unit_id for unit_id, size in sizes.items() if size >= 7}


def check_calendar():
    events = db.session.scalars(select(Event)).all()
    of_one_day = [event for event in events if event.ends_at - event.starts_at < timedelta(days=1)]
    assert not [(event.title, event.day) for event in of_one_day if is_holiday(event.day, known_days())]
    assert [event.reason for event in events if event.state in (EventState.MOVED, EventState.CANCELLED)] == ["场地检修"]
    assert [event.day <= today() for event in events if photographs_of(event)] == [True]
    assert any("七一" in event.title and event.day >= today() for event in events)


def check_dashboards(people):
    """Nothing is overdue but one 微实事, and the office has a few tasks: until June also last year's 工作手册."""
    for login, visitor in people.items():
        words = visitor.open("/").words
        assert words.count("已逾期") <= any(line in words for line in ("井盖松了", "件事项待您办理")), (
            f"{login}: {words}"
        )
    office_dashboard = people["zhou"].open("/").words
    assert int(re.search(r"有 (\d+) 项待办", office_dashboard)[1]) <= 5 + ("工作手册" in office_dashboard), (
        office_dashboard
    )


def check_member(member, clerk):
    dashboard = member.open(member.open(JOB, 303).location)
    theme, month = re.search(
        r"下一次活动 .{0,20}主题党日 \d+月主题：(\S+) (?:本次主题：\S+ )?(\d+)月", dashboard.words
    ).groups()
    assert theme == rows_of("party_days")[int(month) - 1]["title"]
    action = next(form["action"] for form in dashboard.document.forms if "/reply" in form["action"])
    assert "按“参加”或“请假”" in dashboard.html
    member.open("/demonstration/hint?page=home.dashboard", 204)
    member.submit(dashboard, action, status=303, answer="attend")
    assert "下一步请点上面的“评委”" in member.open("/demonstration/hint?page=home.dashboard").html
    assert "按“参加”或“请假”" not in member.open("/").html
    replies = clerk.open(action.removesuffix("/reply") + "/replies").words
    assert all(row in replies for row in ("2 参加 1 请假", "何炳坤 参加", "罗耀祥 参加", "黄国权 请假"))


def check_clerk(visitor):
    """The clerk presses what the hints name, and nothing else."""
    clerk = Clerk(visitor, JOB).press("填入一份示例记录").tick("支部党员大会").press("开始记录").press("都对")
    assert "下一步请点" not in clerk.page
    assert visitor.open(JOB, 303).location == clerk.path
    assert "已记为党员大会决议" in clerk.press("研究在村口加装路灯").press("记为党员大会决议").page
    assert "下一步请点上面的“评委”" in clerk.press("此外都没有").page, "the member has replied already"


def check_judge_and_office(judge, office):
    """The judge submits the only open sheet with the lowest marks, and the office signs the 补评."""
    stars = office.open(office.open(JOB, 303).location)
    assert "91 / 目标 100" in stars.words
    assert "下一步请点" not in stars.html + judge.open("/sheets/day").html
    assert re.findall("(东.)经济社党群服务站", office.open("/stars/list").words) == [f"东{n}" for n in "一二三五六七"]
    assert "上次的问题" in judge.open("/sheets/day")
    job = judge.open(JOB, 303).location
    with judge.app.app_context():
        (sheet,) = db.session.scalars(whole_sheets().where(ScoreSheet.state == SheetState.DRAFT))
        assert job == f"/sheets/day#s{sheet.station_id}"
        unmarked = missing_on(sheet).unmarked
        assert len(unmarked) == 3
        assert len(indicators_to_mark(sheet.station_id)) == 15, "the branch's meetings give two 系统数据"
        marks = {indicator.id: MarkEntry("D" if indicator.scale.tiers else "0") for indicator in unmarked}
        assert not save_entries(sheet, marks, is_form=True, by=person("gu"), at=now())
        submit_sheet(sheet, version=sheet.version, by=person("gu"), at=now())
        db.session.commit()
    assert "下一步请点上面的“党建办”" in judge.open("/sheets/day").html
    latest_round = links_on(stars, "/rounds/")[0]
    assert "又有变动" not in office.open(latest_round).words
    for step in ("advance", "signing"):
        office.fill_in(latest_round, f"{latest_round}/{step}")
    stars = office.open("/stars")
    assert "94 / 目标 100" in stars.words
    assert ("91 into 94" in stars.html, "This ends the tour" in stars.html) == (False, True)
    awarded = sorted(re.findall("★+", office.open(latest_round).words))
    assert awarded == ["★★★", "★★★★", "★★★★★"], office.open(f"{latest_round}/results").words
