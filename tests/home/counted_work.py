"""Work for each line that shows a count, mostly beside similar work that the line must not count.

A function that returns a day wants its lines read on that day.
"""

from datetime import date, timedelta

from sqlalchemy import delete, update

from tests.appraisal.results.helpers import (
    DECIDED,
    MINUTE,
    POINTS,
    announced,
    answered,
    change,
    concluded,
    recomputed,
    survey_corrected,
    upheld,
)
from tests.appraisal.rounds.helpers import (
    entered,
    loaded,
    loaded_station,
    moved_to,
    office,
    opened,
    recused,
    scoring,
    submitted,
)
from tests.appraisal.short import hand_in, short_round
from tests.calendar.helpers import act_begun, drawn_up, lecturer_named, published
from tests.home.handing_over import handed_over, without_password
from tests.matters import telling
from tests.meetings.duties.helpers import begin, enable, final
from tests.meetings.helpers import loaded as loaded_meeting
from tests.meetings.helpers import started, task_given
from tests.meetings.ready import a_vote, awaiting, finalised
from tests.members.people import probationer
from tests.organisation.helpers import elect
from tests.support.actions import cancel_event, plan_event, reopen
from tests.support.cast import account, member, person, unit
from tests.support.days import ago, soon
from xiqiao.accounts.models import Account, Grant
from xiqiao.appraisal.models import ChangeKind, StationState
from xiqiao.appraisal.objections.actions import ObjectionFacts, receive_objection
from xiqiao.appraisal.panel.models import RecusalState
from xiqiao.appraisal.results.models import ObjectionState
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.signed_lists import sign_list
from xiqiao.calendar.artworks.actions import send_artwork
from xiqiao.calendar.bulk.models import ActEvent, ActEventState
from xiqiao.calendar.events.halls import NO_HALL
from xiqiao.calendar.lectures.actions import ask_lecturer
from xiqiao.calendar.models import JointAnswer
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.home.handovers.actions import send_handover
from xiqiao.home.handovers.parts import parts_of
from xiqiao.home.handovers.queries import leaver_or_404
from xiqiao.home.suggestions.actions import make_suggestion
from xiqiao.jobs.models import Job, JobState, MessageState, Outbox
from xiqiao.meetings.votes.enums import Outcome
from xiqiao.meetings.votes.rules import ADMISSION
from xiqiao.meetings.workflow.actions import give_back
from xiqiao.members.models import Post, PostKind, Standing
from xiqiao.members.register.affiliations import transfer_member
from xiqiao.members.visits.actions import plan_visit

DAY = soon(3)
#: Days to the deadline of old, late, just late, near and distant work.
DEADLINES = (-40, -35, -20, -1, 0, 2, 60)


def add_objections():
    """Leave two objections unanswered, beside an upheld and a dismissed one."""
    announced()
    upheld(1, None)
    facts = ObjectionFacts(loaded_station(2), "何秀芳", "分数偏低", today())
    first, *_ = (receive_objection(loaded(1), facts, **office()) for _ in range(3))
    answered(first, ObjectionState.DISMISSED)


def add_events():
    """Add activities on two days, beside the cast's monthly party day of all branches."""
    for name, day in (("东一", DAY), ("西一", DAY), ("东二", soon(4))):
        published(name, day, title="环境整治")


def add_records():
    """Meet one of the branch's earlier duties, and leave records at each step of their way."""
    final("东一", ago(100), "party_day")
    for days in (1, 2):
        reopen(finalised("东一", day=ago(days + 50)), "错字", at=now() - timedelta(days=45))
    for days in range(3, 7):
        started("东一", day=ago(days))
        awaiting("东一", day=ago(days + 15))
        give_back(awaiting("东一", day=ago(days)), "太简单", by=person("wen"), at=now())
        published("东一", ago(days), title="没有记录的")
    for name, day in (("东一", today()), ("东一", today()), ("东二", today()), ("西一", ago(70))):
        meeting = loaded_meeting(final(name, day, "members_meeting").id)
        meeting.votes.append(a_vote(position=0, subject="分红方案", outcome=Outcome.PASSED))
        meeting.votes.append(a_vote(position=1, decision_key=ADMISSION, subject="岑晓彤", person_name="岑晓彤"))


def add_matters():
    """Enter two matters of each kind that is counted, and beside them some that are not."""
    for days in DEADLINES:
        telling.accepted(telling.reported()).due_on = soon(days)
    for day in (today(), today(), ago(70)):
        telling.rated(telling.answered()).ended_on = day
    for days in (-41, -40, -20, 3):
        telling.answered().due_on = soon(days)
    telling.answered(phone="")
    telling.dropped(telling.reported())


def add_tasks_visits_and_suggestions():
    for days in DEADLINES:
        for problem in ("", "路太窄"):
            task_given("东一", problem=problem).due_on = soon(days)
        task_given("东一", owner="冯月好").due_on = soon(days)
        plan_visit(member("郭美玲"), "探望", soon(days), by=account("feng"))
    for login in ("feng", "wen", "zhou"):
        make_suggestion(text="字再大些", page="/", by=account(login), at=now())


def add_calendar_work():
    for days in (4, 5):
        day = soon(days)
        published("西一", day, title="联合", audience=["西一", "东一"], co_holders=[unit("东一")], wants_reply=True)
        published(day=day, title="要回复的", wants_reply=True)
        cancel_event(published(day=day, title="取消的"), "台风")
        draft = plan_event(drawn_up(day=day, title="待定的"))
        draft.window_since, draft.window_until = today(), soon(9)
        for name in ("樵东村", "东二"):
            published(name, day, title="没有地点的", place_words="").hall_id = NO_HALL
        for hour, name in ((9, "程晓岚"), (10, "程晓岚"), (11, "何炳坤")):
            plan = drawn_up("樵西村", day, lecturer=lecturer_named(name), starts=f"{hour}:00", ends=f"{hour}:30")
            lecture = ask_lecturer(plan, version=None, by=person("jie"), at=now())
            if hour == 10:
                lecture.lecturer = None
        contest = published(title="诗会", artworks_until=ago(1))
        send_artwork(contest, None, title="鱼塘", text="月照桑基", by=person("hebo"), at=now(), today=ago(1))
        act_begun()
    db.session.execute(update(ActEvent).values(state=ActEventState.DONE, has_lost_lecturer=True))
    lecturer_named("何炳坤").member = member("罗耀祥")
    member("罗耀祥").standing = Standing.DIED


def add_lost_joint_days():
    for days in (40, 75):
        joint = published("西一", soon(days), audience=["西一", "东一"], co_holders=[unit("东一")])
        own = published("东一", soon(days))
        cancel_event(own, "联合举行")
        db.session.add(JointAnswer(own_event_id=own.id, joint_event_id=joint.id, is_replacing=True))
        cancel_event(joint, "停电")


def add_register_work():
    for name, days in (("莫满", 400), ("莫近", 350), ("莫远", 30)):
        probationer(name, str(ago(days)), short="东一")
    for name in ("区文杰", "谭永福"):
        transfer_member(member(name), unit("东一"), since=ago(1), basis="介绍信", by=None, at=now())
    for name, days in (("东一", -1), ("东二", 60), ("西一", 1000)):
        elect(unit(name), date(2026, 4, 1), soon(days))
    db.session.execute(
        update(Account).where(Account.login.in_(("mai", "jie"))).values(disabled_at=now(), disabled_reason="调走")
    )
    for name, branch in (("郭美玲", "东二"), ("郭美玲", "西一"), ("潘秀珍", "樵东村")):
        db.session.add(Post(member=member(name), unit=unit(branch), kind=PostKind.SECRETARY, since=ago(9)))


def add_administration_work():
    for login in ("mai", "jie"):
        without_password(login)
        db.session.execute(delete(Grant).where(Grant.account_id == account(login).id))
    for login, days in (("feng", 3), ("liang", 14), ("wen", 15)):
        db.session.execute(update(Grant).where(Grant.account_id == account(login).id).values(until=soon(days)))
    for state in (JobState.FAILED, JobState.FAILED):
        db.session.add(Job(kind="imports.read", state=state, due_at=now(), finished_at=now()))
    for state in (MessageState.FAILED, MessageState.UNKNOWN, MessageState.DONE):
        db.session.add(
            Outbox(once=state.value, subject="活动取消", body="台风", state=state, due_at=now(), finished_at=now())
        )


def add_handovers():
    task_given("东一", owner="冯月好")
    handed_over("feng", "mai")
    handed_over("liang", "hebo")
    for _ in range(2):
        task_given("西一", owner="罗耀祥", kinds=("joint_meeting",))
    task_given("东一", owner="罗耀祥")
    leaver = leaver_or_404(member_id=member("罗耀祥").id, account_id=0)
    ways = {part.key: part.proposal for part in parts_of(leaver)}
    send_handover(leaver, account("mai"), ways, since=today(), basis="调令", by=person("mai"), at=now())


def add_applications():
    """Enter applications at each step. 樵西村 has nobody to review its own."""
    round_ = opened()
    entered(round_, "东一", "东二", "西一", "樵西村", state=StationState.APPLIED)
    entered(round_, "樵东村", "机关一支部", state=StationState.REVIEWED)
    db.session.execute(delete(Grant).where(Grant.account_id == account("jie").id))


def add_sheets():
    round_, (first, second, third) = scoring()
    submitted(round_, first, "judge-b")
    recused(round_, first, "judge-c")
    for station in (second, third):
        recused(round_, station, "judge-c", state=RecusalState.PROPOSED)


def add_voided_stars():
    """Lower the best station's score, so that the second takes its place in the quota."""
    announced({**POINTS, "东二": ["28"] * 5})
    survey_corrected()
    recomputed()


def add_changed_star():
    announced()
    survey_corrected()
    recomputed()
    decide_star(loaded_station(1), 4, reason="复议", minute=MINUTE, **office())


def add_rectifications():
    concluded()
    for key, days in ((1, 10), (2, 23), (3, 60)):
        change(loaded_station(key), ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=days))
    return DECIDED + timedelta(days=20)


def add_signed_list():
    short_round()
    hand_in()
    moved_to(loaded(1), Stage.DELIBERATING)
    sign_list(loaded(1), today(), **office())


def add_last_years_duties():
    begin(date(2026, 12, 1))
    enable("东一", on=date(2026, 12, 1))
    enable("东二", on=date(2026, 12, 1))
    return date(2027, 1, 5)
