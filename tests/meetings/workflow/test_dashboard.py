"""A decision on people is on a dashboard until the register has a fitting entry."""

import pytest
from sqlalchemy import select

from tests.meetings.duties.helpers import final
from tests.meetings.helpers import loaded
from tests.meetings.ready import a_vote
from tests.meetings.workflow.helpers import elect, to_register, waiting_lines
from tests.members.people import appoint, enrol, enter, probationer, transfer
from tests.organisation.helpers import branch, end
from tests.organisation.helpers import elect as begin_term
from tests.support.cast import member, unit
from tests.support.days import ago, soon
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.votes.enums import Outcome
from xiqiao.meetings.votes.rules import ADMISSION, CONFIRMATION, DISMISSAL, EXTENSION, OFFICERS
from xiqiao.meetings.workflow.dashboard import REGISTRATION_SOURCE
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, PostKind

DAYS = 10


@pytest.fixture
def waiting(as_recorder, person):
    """Return a function that lists the subjects on the dashboard of 东一's clerk, or of somebody else."""

    def subjects(login="feng"):
        lines = REGISTRATION_SOURCE.items(person(login))
        return [item.title.partition("：")[2] for line in lines for item in line.sub_items or [line]]

    return subjects


def record(short="东一", *kinds, days=DAYS, **more):
    return loaded(final(short, ago(days), *kinds, **more).id)


def decide(meeting, key, name, **more):
    values = {"position": len(meeting.votes), "subject": name, "person_name": name, **more}
    meeting.votes.append(a_vote(decision_key=key, **values))
    return meeting


def withdraw(fact):
    fact.superseded_at, fact.superseded_reason = now(), "录错了"


def test_recorders_answer_decides_whether_a_ballot_waits(waiting):
    for subject, answer in (("选举支委", False), ("党员代表大会选举", True), ("推选优秀党员", None)):
        elect(record(), subject, "郭美玲", fills_posts=answer)
    assert sorted(waiting()) == ["党员代表大会选举", "推选优秀党员"]


def test_only_passed_decisions_on_people_in_recent_final_records_wait(waiting):
    decide(record(days=120), ADMISSION, "刚好")
    decide(record(days=121), ADMISSION, "太久")
    decide(record(state=MeetingState.DRAFT), ADMISSION, "草稿")
    decide(record(state=MeetingState.VOID), ADMISSION, "作废")
    meeting = decide(record(), ADMISSION, "未过", outcome=Outcome.FAILED)
    decide(meeting, ADMISSION, "没有写姓名", person_name="")
    decide(meeting, CONFIRMATION, "不在名册")
    decide(meeting, "voting.resolution", "修路")
    elect(meeting, "选举党代表", "郭美玲")
    elect(meeting, "无人当选", "郭美玲").candidates[0].outcome = Outcome.FAILED
    elect(decide(record(), ADMISSION, "岑晓彤"), "党员代表补选委员", "郭美玲")
    assert waiting() == ["刚好", "岑晓彤等"]


@pytest.mark.both_engines
def test_admission_ends_with_the_new_member_and_not_with_a_namesake(waiting):
    meeting = decide(record(), ADMISSION, "郭美玲（1999-01生）")
    transfer(enrol("郭美玲", birth="1970-01"), "东一")
    enrol("郭美玲", short="东二", birth="1971-01", joined=str(ago(DAYS)), confirmed="", since=str(ago(DAYS)))
    enrol("郭美玲", short="东一", birth="1972-01", joined=f"{ago(40):%Y-%m}", confirmed="", since=str(ago(1)))
    probationer("郭美", str(ago(DAYS)), short="东一")
    assert (len(waiting()), to_register(meeting)) == (1, ["登记党员"])
    admitted = probationer("郭美玲", f"{ago(DAYS):%Y-%m}", short="东一")
    assert (waiting(), to_register(meeting)) == ([], [])
    transfer(admitted, "西一")
    assert (waiting(), to_register(meeting)) == ([], [])
    withdraw(db.session.scalar(select(Fact).filter_by(member_id=admitted.id, kind=FactKind.JOINED)))
    assert len(waiting()) == 1


def test_successor_of_a_merged_branch_is_reminded_of_its_admission_and_not_of_its_election(waiting):
    meeting = decide(record("东二"), ADMISSION, "岑晓彤")
    elect(meeting, "选举书记", "谭永福")
    end(unit("东二"), unit("东一"), on=ago(2))
    assert waiting() == ["岑晓彤"]
    enrol("岑晓彤", short="东一", joined=str(ago(DAYS)), confirmed="", since=str(ago(1)))
    assert waiting() == []


@pytest.mark.both_engines
def test_vote_on_a_probationer_ends_with_any_later_decision_or_a_departure(waiting):
    names = ("转正", "改为延长", "延长", "取消", "转出", "延长过")
    people = {name: probationer(f"陈{name}", str(ago(380)), short="东一") for name in names}
    for name in ("延长", "延长过"):
        enter(people[name], FactKind.PROBATION_EXTENDED, str(ago(15)), until=str(soon(170)))
    for name in names:
        key = {"延长": EXTENSION, "取消": DISMISSAL}.get(name, CONFIRMATION)
        decide(record(), key, name, member_id=people[name].id)
    assert waiting() == ["转正", "改为延长", "取消", "转出", "延长过"]
    confirmation = enter(people["转正"], FactKind.CONFIRMED, str(ago(15)))
    enter(people["改为延长"], FactKind.PROBATION_EXTENDED, str(ago(15)), until=str(soon(170)))
    enter(people["取消"], FactKind.LEFT_PARTY, str(ago(DAYS)))
    transfer(people["转出"], None, destination="外地")
    assert waiting() == ["延长过"]
    withdraw(confirmation)
    assert waiting() == ["转正", "延长过"]


def test_extension_that_ended_before_the_meeting_does_not_settle_a_second_one(waiting):
    chen = probationer("陈再延", str(ago(600)), short="东一")
    enter(chen, FactKind.PROBATION_EXTENDED, str(ago(235)), until=str(ago(30)))
    meeting = decide(record(), EXTENSION, chen.name, member_id=chen.id)
    assert (waiting(), to_register(meeting)) == (["陈再延"], ["登记延长预备期"])


def test_by_election_of_three_ends_with_a_post_and_begins_no_term(waiting):
    elect(meeting := record(), "增补支部委员", "郭美玲", "冯月好", "黄国权")
    appoint(member("谭永福"), PostKind.SECRETARY, ago(DAYS), "东二")
    assert (waiting(), to_register(meeting)) == (["增补支部委员"], ["登记任职"] * 3)
    appoint(member("郭美玲"), PostKind.COMMITTEE_MEMBER, ago(DAYS))
    assert waiting() == []


def test_reelected_committee_needs_only_its_term(waiting):
    elect(record(), "选举支部委员和书记", "温家兴", "罗耀祥", "李丽华", seats=3)
    begin_term(unit("东二"), ago(DAYS))
    assert waiting() == ["选举支部委员和书记"]
    begin_term(unit("东一"), ago(DAYS))
    assert waiting() == []


@pytest.mark.both_engines
def test_election_of_an_officer_ends_only_with_that_office(waiting):
    for subject, name in (("书记", "郭美玲"), ("副书记", "温家兴"), ("连任书记", "温家兴")):
        elect(record("东一", "committee_meeting", "committee_election"), subject, name, key=OFFICERS)
    elect(record(), "落选书记", "温家兴", "黄国权").candidates[0].outcome = Outcome.FAILED
    appoint(member("郭美玲"), PostKind.COMMITTEE_MEMBER, ago(DAYS))
    assert waiting() == ["书记", "副书记", "落选书记"]
    appoint(member("黄国权"), PostKind.DEPUTY_SECRETARY, ago(DAYS))
    assert waiting() == ["书记", "落选书记"]


def test_reelected_secretary_of_a_small_branch_waits_for_the_term_only_at_a_renewal(waiting):
    post = appoint(member("谭永福"), PostKind.SECRETARY, "2024-01-01", "东二")
    elect(record("东二", "members_meeting", "committee_election"), "换届选举书记", "谭永福")
    elect(record("东二"), "选举书记", "谭永福")
    assert waiting("wen") == ["换届选举书记"]
    begin_term(unit("东二"), ago(DAYS))
    assert waiting("wen") == []
    post.until = ago(DAYS + 1)
    assert waiting("wen") == ["换届选举书记", "选举书记"]


def test_line_goes_to_the_nearest_staff_and_tells_a_reviewer_whom_to_ask(waiting, person):
    branch("联达", "西樵镇", kind=unit("机关一支部").kind)
    for short in ("东一", "东二", "联达"):
        decide(record(short), ADMISSION, short)
    elect(record("东二"), "补选", "谭永福")
    dashboards = {login: waiting(login) for login in ("feng", "wen", "liang", "zhou", "jie")}
    assert dashboards == {
        "feng": ["东一"],
        "wen": ["东二", "补选"],
        "liang": ["东二", "补选"],
        "zhou": ["联达"],
        "jie": [],
    }
    for login, notes in (("liang", [True, False]), ("wen", [False, False])):
        [line] = waiting_lines(person(login))
        assert ["请书记或党建办登记" in item.detail for item in line.sub_items] == notes
    assert [waiting_lines(person(login)) for login in ("hebo", "ji")] == [[], []]


def test_eight_waiting_branches_cost_their_village_one_line_and_one_statement(in_db, visitor, statements):
    def dashboard():
        wen.open("/")
        with statements() as seen:
            page = wen.open("/")
        return page, len(seen)

    with in_db:
        names = [branch(f"东{number}", "樵东村").short_name for number in range(3, 11)]
        keys = [final(name, ago(DAYS)).id for name in names]
        elect(loaded(keys[0]), "选举党代表", "郭美玲")
    wen = visitor("wen")
    _, idle_count = dashboard()
    with in_db:
        for key in keys:
            decide(loaded(key), ADMISSION, "岑晓彤")
    page, count = dashboard()
    assert ("8 次会议的表决结果待登记" in page, "东3、东4、东5、东6、东7等" in page) == (True, True)
    assert count == idle_count + 1
    assert all(f'href="/meetings/{key}"' in page.html for key in keys)
    wen.open(f"/meetings/{keys[-1]}")
