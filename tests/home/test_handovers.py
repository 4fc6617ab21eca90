"""交接: one page for all work of a person; it is sent, confirmed, done on its day, and taken back as one act."""

from datetime import timedelta

import pytest
from sqlalchemy import select, update

from tests.accounts.test_essential_roles import disable
from tests.accounts.test_role_grants import give, lend
from tests.appraisal.rounds import planned
from tests.calendar.conftest import published
from tests.cast import account, member, one, unit
from tests.home.test_desk_registers import without_password
from tests.meetings.conftest import task_given
from tests.members.people import enter
from xiqiao.accounts.cards import issue_card
from xiqiao.accounts.grant_queries import effective_grants, open_grants, with_grants
from xiqiao.accounts.models import Account, Grant
from xiqiao.accounts.roles import Role
from xiqiao.appraisal.rounds.panel import appoint_judge
from xiqiao.audit.models import Entry
from xiqiao.calendar.feeds import FeedKind, make_feed
from xiqiao.calendar.models import Event
from xiqiao.calendar.series import Series
from xiqiao.core import clock
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.lookups import one_or_404
from xiqiao.home.handover_models import Handover
from xiqiao.home.handover_parts import parts_of
from xiqiao.home.handover_proposals import keys_proposed_to_stay, post_of_successor
from xiqiao.home.handover_queries import all_handovers, leaver_or_404, undoable_handovers
from xiqiao.home.handovers import carry_out_due, confirm_handover, send_handover, withdraw_handover
from xiqiao.home.settings import WITHDRAWN_WITHIN
from xiqiao.meetings.models import Task
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Member, Post, PostKind
from xiqiao.members.post_queries import posts_held
from xiqiao.members.posts import take_post
from xiqiao.organisation.mergers import end_unit_with_undo
from xiqiao.resources.models import Place
from xiqiao.resources.queries import all_places

EAST, BRANCH = 3, 4
IS_OF_BRANCH = Place.unit_id == BRANCH


def roles_of(login, on=None):
    return {grant.title for grant in effective_grants(account(login).id, on or today())} - {"党员（东一）"}


@pytest.fixture
def roles(in_db):
    return lambda login: in_db(lambda: roles_of(login))


def secretary_of(name, short):
    """Make a member 书记 since a year ago."""
    since = today() - timedelta(days=400)
    return take_post(member(name), unit(short), PostKind.SECRETARY, since=since, basis="批复", by=None)


def handover_sent():
    """The clerk of 东一 is followed by 麦小苗, as soon as that is confirmed."""
    return sent_for("feng", "mai")


def elect(office, **values):
    """登记换届 of the village."""
    return office.fill_in(f"/units/{EAST}/term", **{"began_on": str(today()), "basis": "西樵委〔2026〕9号", **values})


def test_from_the_paper_of_an_election_to_the_first_record_of_the_new_secretary(visitor, in_db, roles):
    """何炳坤 follows 温家兴 in the village: two pages are opened, three buttons pressed, nothing is typed."""
    yesterday = today() - timedelta(days=1)
    in_db(lambda: (secretary_of("温家兴", "樵东村"), task_given("东一", owner="温家兴", due=yesterday)))
    lin, aan, hebo = visitor("lin"), visitor("aan"), visitor("hebo")
    answer = elect(lin, secretary="何炳坤")
    page = lin.open(answer.location)
    assert "只终止） 何炳坤" in page.words
    sent = lin.submit(page, answer.location, status=303)
    assert lin.open(answer.location, status=303).location == sent.location, "it waits there"
    assert roles("hebo") == set(), "nobody but the security administrator gives authority"
    assert "请确认温家兴的交接" in (desk := aan.open("/"))
    assert "林素芬送出，从" in desk
    assert "陈立民的授权和任职不一致" in desk, "and nothing of the two whom the handover settles"
    aan.fill_in(sent.location, f"{sent.location}/confirmation")
    assert "您的工作已交接给何炳坤" in visitor("wen").open("/")
    assert (roles("wen"), roles("hebo")) == (set(), {"书记（樵东村）"})
    desk = hebo.open("/").html
    assert desk.index("您接手了 2 件事") < desk.index("逾期"), "before what the others left undone"
    assert "温家兴交接：书记（樵东村）、1 项会议任务" in desk
    assert "把路量好" in hebo.open("/tasks")
    assert hebo.post(f"{sent.location}/withdrawal").status == 403, "who reads it"
    hebo.open(f"/meetings/new?unit={EAST}")


def enter_death(lin, member):
    path = f"/members/{member}/facts/new/died"
    return lin.fill_in(path, since=today().isoformat(), basis="证明").location


def enter_move(lin, member):
    path, values = f"/members/{member}/transfer", {"to_id": "0", "destination": "乐从镇"}
    return lin.fill_in(path, since=today().isoformat(), basis="介绍信", **values).location


@pytest.mark.parametrize(("enters", "kind"), [(enter_death, FactKind.DIED), (enter_move, FactKind.AFFILIATION)])
def test_who_died_or_moved_away_is_followed_and_a_mistake_gives_the_work_back(visitor, in_db, roles, enters, kind):
    in_db(lambda: (task_given("东一", owner="冯月好"), issue_card(member("冯月好"), by=account("lin"), at=now())))
    key, heir = in_db(lambda: (account("feng").member_id, account("mai").id))
    lin, aan = visitor("lin"), visitor("aan")
    opened = enters(lin, key)
    assert "冯月好的工作还没有交接" in lin.open("/")
    page = lin.open(opened)
    assert "冯月好（已" in page
    assert page.form(opened)["fields"]["card"] == "end"
    sent = lin.submit(page, opened, status=303, heir_id=str(heir), basis="证明").location
    aan.fill_in(sent, f"{sent}/confirmation")
    assert (roles("feng"), roles("mai")) == (set(), {"支部文书（东一）"})
    assert "您接手了" in visitor("mai").open("/")
    assert "移交人（签字）" not in lin.open(f"{sent}/list")
    newest = select(Fact.id).where(Fact.member_id == key, Fact.kind == kind).order_by(Fact.id.desc())
    path = f"/members/{key}/facts/{in_db(lambda: db.session.scalars(newest).first())}"
    path += "/withdraw" if kind is FactKind.DIED else "/correct"
    lin.fill_in(path, until="", reason="登记错了人")
    aan.fill_in(sent, f"{sent}/withdrawal")
    assert (roles("feng"), roles("mai")) == ({"支部文书（东一）"}, set())
    assert "您接手了" not in visitor("mai").open("/"), "it is taken back"
    assert "已撤回" in lin.open(f"{sent}/list")
    assert in_db(lambda: db.session.scalars(select(Task.owner_name)).all()) == ["冯月好"]


def test_who_was_ill_for_some_days_gets_the_work_back_and_nothing_of_the_stand_in(visitor, in_db, roles, monkeypatch):
    with in_db:
        task_given("东一", owner="冯月好")
        task_given("东一", owner="麦小苗")
        give("mai", Role.JUDGE, "西樵镇")
        feng, mai = account("feng").id, account("mai").id
    own_roles = roles("mai")
    in_db(lambda: handed_over("feng", "mai"))
    assert (roles("feng"), roles("mai")) == (set(), {"支部文书（东一）"} | own_roles)
    real = clock.now
    monkeypatch.setattr(clock, "now", lambda: real() + timedelta(days=3))
    lin, path = visitor("lin"), f"/accounts/{mai}/handover"
    sent = lin.fill_in(path, heir_id=str(feng), basis="病愈").location
    assert lin.open(f"{sent}/list").html.count("把路量好") == 1
    in_db(lambda: confirmed(sent))
    assert "您的工作已交接给冯月好" in visitor("mai").open("/")
    assert "您接手了" not in visitor("mai").open("/"), "only the latest of two is told"
    assert (roles("feng"), roles("mai")) == ({"支部文书（东一）"}, own_roles)
    assert in_db(lambda: db.session.scalars(select(Task.owner_name)).all()) == ["冯月好", "麦小苗"]


def test_work_without_authority_is_handed_on_at_once_and_taken_back_by_the_unit(visitor, in_db):
    with in_db:
        for owner in ("潘秀珍", "罗耀祥"):
            task_given("东一", owner=owner).text = f"{owner}的事"
        published("东一", contact="潘秀珍")
        paths = [f"/members/{member(name).id}/handover" for name in ("罗耀祥", "潘秀珍")]
    feng = visitor("feng")
    *_, sent = (feng.fill_in(path, heir_id="12", basis="住院", since="2020-1-1").location for path in paths)
    assert "已办好" in feng.open(sent)
    paper = feng.open(f"{sent}/list")
    assert [words in paper for words in ("潘秀珍的事", "罗耀祥的事", "授权确认")] == [True, False, False]
    assert "您接手了 2 件事" in feng.open("/")
    feng.fill_in(sent, f"{sent}/withdrawal")
    waiting = feng.fill_in(paths[1], heir_id="12", basis="住院", since="明天").location
    assert feng.open(paths[1], status=303).location == waiting


def test_the_list_keeps_a_task_that_went_on_or_left_the_branch(visitor, in_db):
    in_db(lambda: task_given("东一", owner="冯月好"))
    for key in [in_db(lambda pair=pair: handed_over(*pair).id) for pair in (("feng", "mai"), ("mai", "gu"))]:
        assert "把路量好" in visitor("lin").open(f"/handovers/{key}/list")


def test_the_list_gains_no_task_of_a_later_handover(visitor, in_db):
    feng, path, sent = visitor("feng"), in_db(lambda: f"/members/{member('潘秀珍').id}/handover"), []
    for _ in range(2):
        in_db(lambda: task_given("东一", owner="潘秀珍"))
        sent.append(feng.fill_in(path, heir_id="12", basis="住院").location)
    assert feng.open(f"{sent[0]}/list").html.count("把路量好") == 1


def test_the_list_gains_no_task_that_stayed_and_went_on_a_later_day(visitor, in_db):
    with in_db:
        task = task_given("东一", owner="麦小苗")
        key = handed_over("feng", "mai").id
        task.owners_before = [((today() + timedelta(days=1)).isoformat(), "冯月好")]
    assert "把路量好" not in visitor("lin").open(f"/handovers/{key}/list")


def test_a_secretary_keeps_by_default_the_work_of_other_units(context):
    secretary_of("温家兴", "樵东村").until = today() - timedelta(days=9)
    other_role, leaver = give("wen", Role.RECORDER, "东二"), leaver_of("wen")
    since = {"since": today() - timedelta(days=8), "basis": "批复", "by": None}
    take_post(member("罗耀祥"), unit("樵东村"), PostKind.DEPUTY_SECRETARY, **since)
    post = take_post(member("何炳坤"), unit("樵东村"), PostKind.SECRETARY, **since)
    for days, expected in ((-1, None), (0, post)):
        post.until = today() + timedelta(days=days)
        assert post_of_successor(leaver) is expected
    assert keys_proposed_to_stay(leaver, parts_of(leaver), post) == {f"grant-{other_role.id}"}
    die("wen")
    assert keys_proposed_to_stay(leaver, parts_of(leaver), post) == set()


def test_only_work_that_was_really_taken_over_is_proposed_to_go_back(context):
    def staying(post=None):
        return keys_proposed_to_stay(leaver_of("gu"), parts_of(leaver_of("gu")), post)

    handover = handed_over("feng", "gu")
    own, taken = (f"grant-{held(role, 'gu').id}" for role in (Role.JUDGE, Role.RECORDER))
    posts = (Post(member_id=key, unit=unit("西樵镇")) for key in (0, handover.member_id))
    assert [staying(post) for post in (None, *posts)] == [{own}, {taken}, {own, taken}]
    handover.withdrawn_at = now()
    assert staying() == set()


def test_who_reads_confirms_and_withdraws_a_handover(context, person):
    """People who are replaced withdraw only a handover that they sent, and nobody else's authority."""
    logins = sorted(db.session.scalars(select(Account.login)))

    def allowed(handover):
        rules = ("read_handover", "confirm_handover", "withdraw_handover")
        return [[login for login in logins if verdict(rule, person(login), handover)] for rule in rules]

    handover, readers = sent_for("wen", "hebo"), ["aan", "hebo", "liang", "lin", "wen", "zhou"]
    assert allowed(handover) == [readers, ["aan"], ["aan", "liang", "lin", "zhou"]]
    handover.sent_by_id = handover.account_id
    assert "wen" in allowed(handover)[2]
    handover.trouble = "没有办成"
    confirm_handover(handover, by=account("aan"), at=now())
    assert (allowed(handover), handover.trouble) == ([readers, ["aan"], ["aan"]], "")
    with pytest.raises(RuleBroken, match="已经确认"):
        confirm_handover(handover, by=account("aan"), at=now())


def test_neither_side_confirms_a_handover(visitor, in_db):
    second = update(Grant).where(Grant.account_id == in_db(lambda: account("hebo").id))
    in_db(lambda: db.session.execute(second.values(role=Role.SECURITY_ADMIN)))
    path = f"/handovers/{in_db(lambda: sent_for('aan', 'hebo').id)}"
    assert visitor("lin").open("/accounts/6/handover", status=303).location == path
    for login in ("aan", "hebo"):
        assert "不能确认自己的交接" in visitor(login).post(f"{path}/confirmation"), login


def test_it_can_be_taken_back_to_the_end_of_its_seventh_day(context):
    handover = handed_over("feng", "mai")
    assert db.session.scalar(undoable_handovers(account("hebo"), today())) is None
    for days, last in ((WITHDRAWN_WITHIN, today()), (WITHDRAWN_WITHIN + timedelta(days=1), None)):
        handover.done_at = clock.start_of_day(today() - days)
        assert handover.undoable_until == last
        assert bool(db.session.scalar(undoable_handovers(account("mai"), today()))) is bool(last)
    last_evening = clock.start_of_day(today() + WITHDRAWN_WITHIN + timedelta(days=1)) - timedelta(microseconds=1)
    with pytest.raises(RuleBroken, match="超过一周"):
        withdraw_handover(handover, by=account("aan"), at=last_evening + timedelta(seconds=1))
    withdraw_handover(handover, by=account("aan"), at=last_evening)
    handover.done_at = now()
    assert (handover.withdrawn_at, handover.undoable_until) == (last_evening, None)


@pytest.mark.parametrize("is_own", [True, False])
def test_a_place_names_the_successor_to_be_asked_and_keeps_a_phone_of_the_house(context, is_own):
    hall, elsewhere = (db.session.scalar(all_places().where(is_it)) for is_it in (IS_OF_BRANCH, ~IS_OF_BRANCH))
    hall.contact = elsewhere.contact = "冯月好"
    hall.phone = account("feng").phone if is_own else "075786800000"
    handed_over("feng", "mai")
    assert (hall.contact, hall.version, elsewhere.contact) == ("麦小苗", 2, "冯月好")
    assert hall.phone == (account("mai").phone if is_own else "075786800000")


#: Days until the clerk's role of 东一 ends, what the successor is clerk of until when, and afterwards.
CLERKS = (
    (None, [], [("东一", None)]),
    (20, [], [("东一", 20)]),
    (None, [("东一", 30)], [("东一", None)]),
    (20, [("东一", 30)], [("东一", 30)]),
    (None, [("东二", None)], [("东一", None), ("东二", None)]),
)


@pytest.mark.parametrize(("ends", "before", "after"), CLERKS)
def test_the_successor_has_a_role_once_and_for_the_longer_time(context, ends, before, after):
    def last(day_count):
        return None if day_count is None else today() + timedelta(days=day_count)

    held(Role.RECORDER, "feng").until = last(ends)
    for short, days in before:
        give("mai", Role.RECORDER, short, until=last(days))
    handed_over("feng", "mai", since=today() - timedelta(days=9))
    grants = open_grants(Grant.account_id == account("mai").id, Grant.role == Role.RECORDER)
    assert [(grant.unit.short_name, grant.until) for grant in grants] == [(short, last(days)) for short, days in after]
    assert {grant.since for grant in grants} == {today()}


def test_a_role_that_begins_later_neither_begins_early_nor_is_lost(context):
    later = today() + timedelta(days=21)
    held(Role.RECORDER, "feng").until = later - timedelta(days=1)
    give("feng", Role.RECORDER, "东二", since=later)
    give("mai", Role.RECORDER, "东一", since=later)
    handed_over("feng", "mai")
    assert (roles_of("mai"), roles_of("mai", later)) == ({"支部文书（东一）"}, {"支部文书（东一）", "支部文书（东二）"})


def work_of_every_kind():
    """Give 冯月好 a second role, a seat, tasks of her own and of others, what names her as contact, a feed and a card."""
    round_, lin = planned(), {"by": account("lin"), "at": now()}
    give("feng", Role.JUDGE, "西樵镇")
    appoint_judge(round_, with_grants(account("feng"), today()), background="党代表", is_chair=False, **lin)
    lend(to="hebo", by="feng")
    for owner in ("冯月好", "冯月好、麦小苗", "冯月好"):
        task = task_given("东一", owner=owner)
    task.owners_before = [("2026-01-01", "麦小苗")]
    done = task_given("东一", owner="冯月好")
    done.closing_note, done.closed_on = "办好了", today()
    db.session.execute(update(Event).values(contact=""))
    published("东一", contact="冯月好")
    db.session.scalars(all_places().where(IS_OF_BRANCH)).first().contact = "冯月好"
    make_feed(FeedKind.TOWN, unit=None, theme=None, by=account("feng"), at=now())
    issue_card(member("冯月好"), **lin)
    disable("mai")


def test_all_work_of_a_person_is_listed_goes_or_ends_and_comes_back(visitor, in_db):
    in_db(work_of_every_kind)
    path, lin, aan = f"/accounts/{in_db(lambda: account('feng').id)}/handover", visitor("lin"), visitor("aan")
    on, end, own = " 交给接手的人 不动", " 终止 不动", " 交给接手的人 终止 不动"
    role, seat = f"评委（西樵镇）{own} ", f"2026年星级评定的评委 接手的人要回避的，按名册自动提出。{own} "
    work = (
        f"支部文书（东一）{own} 何炳坤代办的支部文书（东一）{end} 2 项会议任务{on} 1 项接手的会议任务{on}"
        f" 1 项活动、1 处阵地的联系人 写着本人手机的，改为接手的人的手机。{on} "
    )
    town = "区文杰 纪正华 何系明 吴建国 岑安然 沈审之 评委a 评委b 评委c 评委d 评委e 陈立民 周小敏 林素芬 顾明德 梁彩霞 温家兴 "
    for login, more, first, last in (("lin", town, role, seat), ("wen", "", "", ""), ("feng", "", "", "")):
        page = visitor(login).open(path).words
        assert f"（没有，只终止） 何炳坤（1948-03生） {more}从哪天起" in page, login
        assert f"手上的事 {first}{work}{last}1 个日历订阅{end} 个人卡{end} 送出交接" in page, login
    first_page, heir, key = lin.open(path), *in_db(lambda: (str(account("hebo").id), account("feng").member_id))
    assert first_page.form(path)["fields"]["card"] == "stays"
    assert lin.open(f"/members/{key}/handover").words == first_page.words
    sent = lin.submit(first_page, path, status=303, heir_id=heir, basis="调令", feeds="end", card="end").location
    aan.fill_in(sent, f"{sent}/confirmation")
    parts_taken = ["评委（西樵镇）", "支部文书（东一）", "2 项会议任务", "1 项接手的会议任务"]
    parts_taken += ["1 项活动、1 处阵地的联系人", "2026年星级评定的评委"]
    parts_ended = ["何炳坤代办的支部文书（东一）", "1 个日历订阅", "个人卡"]
    lines = [*(f"{words}：交给接手的人" for words in parts_taken), *(f"{words}：终止" for words in parts_ended)]
    page_text = lin.open(sent).words
    assert all(line in page_text for line in lines)
    assert f"您接手了 8 件事 冯月好交接：{'、'.join(parts_taken)} 今天" in visitor("hebo").open("/").words
    assert "您的工作已交接给何炳坤 依据：调令" in visitor("feng").open("/").words
    assert "手上的事 1 个日历订阅" not in lin.open(path).words
    aan.fill_in(sent, f"{sent}/withdrawal")
    assert lin.open(path).words == first_page.words


def test_an_activity_keeps_its_phone_unless_it_was_the_leavers_own(context):
    """Its poster opens without signing in."""
    phones = {"": "", "0757-86800000": "0757-86800000", account("feng").phone: account("mai").phone}
    events = {phone: published("东一", contact="冯月好", contact_phone=phone) for phone in phones}
    past, namesake = published("东一", contact="冯月好"), published("西一", contact="冯月好")
    past.day = past.last_day = today() - timedelta(days=1)
    of_series = select(Event).where(Event.series_id.is_not(None), Event.day > today())
    planned = db.session.scalars(of_series.where(Event.unit_id == BRANCH)).first()
    planned.contact = "冯月好"
    db.session.execute(update(Series).values(contact="冯月好"))
    events[""].day = events[""].last_day = today()
    handed_over("feng", "mai")
    assert (past.contact, namesake.contact, one(Series, contact="麦小苗").id) == ("冯月好", "冯月好", planned.series_id)
    assert {phone: event.contact_phone for phone, event in events.items()} == phones
    assert {(event.contact, event.version - past.version) for event in events.values()} == {("麦小苗", 1)}
    told = db.session.scalars(select(Entry).where(Entry.act == "event.contact_handed_on")).first().facts
    assert (told["old"], told["new"]) == ("冯月好", "麦小苗")


def test_who_did_the_work_for_a_while_or_would_later_takes_it_over(context):
    give("zhou", Role.VERIFIER, "西樵镇", since=today() + timedelta(days=30))
    lend(to="zhou", by="wu")
    handed_over("wu", "zhou")
    assert (roles_of("wu"), roles_of("zhou")) == (set(), {"党建办干事（西樵镇）", "复核人（西樵镇）"})


def leaver_of(login):
    return leaver_or_404(member_id=0, account_id=account(login).id)


def sent_for(login, heir, since=None):
    """Send a handover by the office, with its proposals."""
    leaver = leaver_of(login)
    ways = {part.key: part.proposal for part in parts_of(leaver)}
    values = {"since": since or today(), "basis": "调令", "by": account("lin"), "at": clock.now()}
    return send_handover(leaver, account(heir), ways, **values)


def handed_over(login, heir, since=None):
    sent = sent_for(login, heir, since)
    confirm_handover(sent, by=account("aan"), at=clock.now())
    return sent


def confirmed(address):
    """Confirm a handover that was sent on its page."""
    confirm_handover(one_or_404(all_handovers(), int(address.rpartition("/")[2])), by=account("aan"), at=clock.now())


def test_nobody_is_followed_by_an_administrator_by_two_or_by_a_closed_account(context):
    sent = handover_sent()
    for login, heir, sentence in (("wen", "axi", "系统管理员不能兼任"), ("feng", "hebo", "还在等确认")):
        with pytest.raises(RuleBroken, match=sentence):
            sent_for(login, heir)
    disable("mai")
    with pytest.raises(RuleBroken, match="请另选接手的人"):
        confirm_handover(sent, by=account("aan"), at=now())


def withdraw(handover):
    return withdraw_handover(handover, by=account("aan"), at=clock.now())


def held(role, login):
    return open_grants(Grant.role == role, Grant.account_id == account(login).id)[0]


def die(login):
    enter(db.session.get(Member, account(login).member_id), FactKind.DIED, today().isoformat())


#: Who was followed by whom, what happened since, and why it is not taken back.
NOT_BACK = {
    "the approver's account is disabled": ("chen", "gu", disable, "陈立民现在不能再有"),
    "the village's secretary died": ("wen", "hebo", die, "温家兴现在不能再有"),
    "the approver cannot sign in": ("chen", "gu", without_password, "“审定人（镇领导）”不能没有人"),
    "the clerk became an administrator": (
        "zhou", "ji", lambda login: give(login, Role.AUDIT_ADMIN, "西樵镇"), "周小敏现在不能再有"
    ),
    "the role was given anew": ("feng", "mai", lambda login: give(login, Role.RECORDER, "东一"), "不能再有"),
    "the work went on again": ("feng", "mai", lambda _: handed_over("mai", "hebo"), "已经接着办了"),
}  # fmt: skip


@pytest.mark.parametrize("case", NOT_BACK)
def test_authority_does_not_go_back_to_who_can_no_longer_have_it(context, case):
    leaver, heir, happens, sentence = NOT_BACK[case]
    handover = handed_over(leaver, heir)
    happens(leaver)
    old_roles = roles_of(leaver), roles_of(heir)
    with pytest.raises(RuleBroken, match=sentence):
        withdraw(handover)
    assert (roles_of(leaver), roles_of(heir)) == old_roles
    assert handover.withdrawn_at is None


def test_without_a_successor_by_the_register_nobody_is_proposed(visitor, in_db):
    in_db(lambda: secretary_of("温家兴", "樵东村"))
    lin, post = visitor("lin"), in_db(lambda: posts_held(EAST, today())[0].id)
    dismissal, (last_day, first_day) = f"/posts/{post}/end", (str(today() - timedelta(days=days)) for days in (2, 1))
    path = lin.fill_in(dismissal, until=last_day, basis="免职").location
    assert elect(lin, secretary="罗耀祥", began_on=first_day).location == path
    assert lin.open(path).form(path)["fields"]["since"] == str(today()), "no work is handed on for days gone by"
    page, role = lin.open(path), in_db(lambda: f"grant-{held(Role.SECRETARY, 'wen').id}")
    assert "要移交的，请选择接手的人" in lin.submit(page, path, status=422).html
    assert "没有选择要移交或终止的事" in lin.submit(page, path, status=422, **{role: "stays"}).html
    sent = lin.submit(page, path, status=303, **{role: "end"}).location
    assert "接手人 没有，只终止" in lin.open(f"{sent}/list").words
    in_db(lambda: confirmed(sent))
    assert "您的授权已终止 依据：西樵委〔2026〕9号" in visitor("wen").open("/").words


def test_who_left_takes_nothing_over(visitor, in_db, roles):
    """Neither offered as a successor, nor given anything if they die before it is confirmed, or before its day."""
    sent, day_after_next = in_db(lambda: handover_sent().id), today() + timedelta(days=2)
    in_db(lambda: enter(member("麦小苗"), FactKind.DIED, today().isoformat()))
    lin, aan = visitor("lin"), visitor("aan")
    path = f"/handovers/{sent}"
    assert "请另选接手的人" in aan.fill_in(path, f"{path}/confirmation", status=409).html
    in_db(lambda: setattr(db.session.get(Handover, sent), "since", day_after_next))
    in_db(lambda: carry_out_due(now() + timedelta(days=2)))
    assert "没有办成" not in aan.open(path), "the night does nothing that is not confirmed"
    aan.fill_in(path, f"{path}/confirmation")
    in_db(lambda: carry_out_due(now() + timedelta(days=2)))
    assert "请另选接手的人" in aan.open("/")
    assert ["冯月好的交接没有办成" in visitor(login).open("/") for login in ("lin", "zhou")] == [True, False]
    assert roles("feng") == {"支部文书（东一）"}
    aan.fill_in(path, f"{path}/withdrawal")
    assert "麦小苗" not in lin.open(f"/accounts/{in_db(lambda: account('feng').id)}/handover")


def test_one_that_waited_while_the_role_went_elsewhere_is_not_done_in_part(visitor, in_db, roles):
    """The branch was merged before anybody confirmed: 冯月好 is clerk of the successor by another grant."""

    def merge():
        sent, lin = handover_sent().id, account("lin")
        end_unit_with_undo(unit("东一"), unit("东二"), on=today(), basis="批复", by=lin, at=now())
        return f"/handovers/{sent}"

    path, aan = in_db(merge), visitor("aan")
    assert "后来有变动" in aan.fill_in(path, f"{path}/confirmation", status=409).html
    aan.fill_in(path, f"{path}/withdrawal")
    assert "已经撤回" in aan.post(f"{path}/withdrawal")
    assert "已经确认或者撤回" in aan.post(f"{path}/confirmation")
    assert "冯月好的交接" not in aan.open("/")
