"""A member who leaves the town and still takes part in a 功能型 branch has left her former branch for good."""

from flask_login import login_user

from tests.accounts.access import end_role
from tests.calendar.helpers import published
from tests.members.people import enter, take_part
from tests.members.stays import ESTATE, leave_town_as_participant, outsider, staff, stop
from tests.support.cast import account, member, one, person, unit
from tests.support.days import ago, soon
from xiqiao.accounts.grants.role_differences import differences
from xiqiao.core.authority import verdict
from xiqiao.core.clock import today
from xiqiao.core.roles import Role
from xiqiao.matters.models import Matter
from xiqiao.matters.own_units import find_branch, find_home
from xiqiao.members.facts import FactKind


def explanations(login):
    return [difference.explanation for difference in differences() if difference.account.login == login]


def test_leaver_is_asked_only_to_events_of_her_estate(visitor, in_db):
    with in_db:
        leave_town_as_participant("何炳坤")
        events = {
            short: published(short, soon(3), wants_reply=True, title=f"{short}的党日").id for short in ("东一", ESTATE)
        }
    hebo = visitor("hebo")
    dashboard = hebo.open("/")
    assert [f"{short}的党日" in dashboard for short in events] == [False, True]
    pages = [hebo.client.get(f"/calendar/events/{event_id}").text for event_id in events.values()]
    assert ["请假" in page for page in pages] == [False, True]
    assert ["东一" in visitor(login).open("/more").words for login in ("hebo", "mai")] == [False, True]


def test_leaver_reads_no_decisions_of_her_former_village(app, context):
    leave_town_as_participant("何炳坤")
    staff("lei", "东二", Role.MEMBER, holder=outsider("雷永康", "东二"))
    for login, branch in {"hebo": None, "lei": unit("东二"), "mai": unit("东一")}.items():
        with app.test_request_context():
            login_user(person(login))
            assert find_branch() == branch, login


def test_leaver_reports_to_her_estate_and_a_participant_to_her_own_branch(visitor, in_db):
    with in_db:
        leave_town_as_participant("何炳坤")
        take_part("麦小苗")
    for login in ("hebo", "mai"):
        visitor(login).fill_in("/matters/new", text=f"{login}：路灯不亮")
    with in_db:
        assert one(Matter, text="hebo：路灯不亮").unit_id == unit(ESTATE).id
        assert one(Matter, text="mai：路灯不亮").unit_id == unit("东一").id


def test_present_stay_gives_a_leaver_a_home_but_no_branch(app, context):
    leave_town_as_participant("何炳坤")
    enter(member("何炳坤"), FactKind.HOSTED, str(ago(5)), place=unit("西一"))
    stop(member("何炳坤"), FactKind.HOSTED, until=ago(2))
    with app.test_request_context():
        login_user(person("hebo"))
        assert (find_home(), find_branch()) == (unit(ESTATE), None)


def test_departure_of_a_clerk_who_takes_part_leads_to_her_handover(visitor, in_db):
    with in_db:
        take_part("冯月好")
        page, account_id = f"/members/{member('冯月好').id}", account("feng").id
    wen = visitor("wen")
    response = wen.fill_in(f"{page}/transfer", to_id="0", since=str(today()), destination="外市", basis="介绍信")
    assert response.location == f"/accounts/{account_id}/handover"
    assert "不在本镇" in wen.open(f"{page}/transfer")  # also takes the message, which offers an undo of its own
    assert "撤回转接" in wen.open(page)


def test_review_of_roles_does_not_give_a_leaver_her_role_back(context):
    leave_town_as_participant("温家兴")
    assert explanations("wen") == ["组织关系在外"]
    end_role("wen")
    assert explanations("wen") == []


def test_roles_of_a_leaver_at_her_estate_and_of_an_outsider_fit_the_register(context):
    leave_town_as_participant("苏雪梅")
    staff("su", ESTATE, holder=member("苏雪梅"))
    staff("lei", "东二", holder=outsider("雷永康", "东二"))
    assert explanations("su") == explanations("lei") == []


def test_clerk_of_an_estate_issues_a_slip_only_for_its_outsiders(context):
    leave_town_as_participant("苏雪梅")
    staff("estate", ESTATE)
    holders = {"su": member("苏雪梅"), "xian": member("冼婉仪"), "lei": outsider("雷永康")}
    accounts = [staff(login, ESTATE, Role.MEMBER, holder=holder) for login, holder in holders.items()]
    assert [bool(verdict("issue_slip", person("estate"), opened)) for opened in accounts] == [False, False, True]
