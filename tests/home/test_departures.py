"""A member dies or leaves: coming things drop the name, or warn somebody who can change it.

`RELATIONS` is the guard for all features. A new way in which a coming thing names a member gets a function there.

`home/departures.py` lists the remaining references on the member's page.
"""

from typing import NamedTuple

import pytest
from sqlalchemy import update

from tests.accounts.access import give
from tests.appraisal.rounds.helpers import appointed, entered, opened, planned
from tests.calendar.answers import activity, answer
from tests.calendar.helpers import card_path, drawn_up, invited, published
from tests.home.people_named import clear_contacts, series_of
from tests.imports.books import book
from tests.imports.staged import uploaded
from tests.meetings.helpers import task_given
from tests.members.people import appoint, enrol, enter
from tests.outreach.telling import arranged
from tests.support.actions import cancel_event, plan_event
from tests.support.cast import account, member, one, unit
from tests.support.days import ago
from tests.support.visitor import links_on
from xiqiao.appraisal.shared_marks.actions import other_collectors
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, PostKind
from xiqiao.operations.nightly import nightly
from xiqiao.resources.models import Lecturer, Place

NAME, PHONE = "何炳坤", "13800001014"
CONTACT_WARNING = "联系人写的是一位已不在的党员"


class Relation(NamedTuple):
    """Pages that name the member while he lives. Afterwards none does, or `warner` reads `warning` on `warned_at`."""

    pages: list[str]
    warning: str = ""
    warned_at: str = "/"
    warner: str = "feng"


def event_pages(event, *suffixes):
    return [f"/calendar/events/{event.id}{suffix}" for suffix in suffixes]


def place_at_an_event():
    return Relation(event_pages(activity(NAME, "李丽华"), "/sign-in-sheet", "/arrivals"))


def place_in_a_queue():
    event = activity("李丽华", NAME)
    return Relation(event_pages(event, "/replies"), f"{NAME} 不在范围内", *event_pages(event, "/replies"))


def reply_to_a_party_day():
    answer(event := published(wants_reply=True), NAME)
    return Relation(event_pages(event, "/sign-in-sheet"))


def invitation():
    return Relation(event_pages(published(**invited(NAME, "李丽华")), "/replies", "/sign-in-sheet"))


def contact_of_an_event():
    event = published(contact=NAME, contact_phone=PHONE)
    pages = [*event_pages(event, "", "/text", "/poster"), f"/p/{event.uid}"]
    return Relation(pages, CONTACT_WARNING, pages[0])


def contact_in_a_notice():
    pages = event_pages(published("樵西村", contact=NAME), "/text")
    return Relation(pages, CONTACT_WARNING, pages[0], "jie")


def contact_of_a_series():
    path = f"/calendar/series/{series_of('西樵镇', '西一', NAME, PHONE).id}"
    return Relation([f"{path}/change"], CONTACT_WARNING, path, "lin")


def contact_of_a_station():
    station = one(Place, name="东一经济社党群服务站")
    station.contact, station.phone = NAME, PHONE
    return Relation([f"/places/{station.id}"], CONTACT_WARNING, f"/places/{station.id}", "wen")


def team():
    path = f"/outreach/{arranged('樵西村', (NAME,)).unit_id}"
    return Relation(["/outreach", path], f"{NAME}（已离开）", path, "lin")


def lecturer():
    return one(Lecturer, member_id=member(NAME).id)


def lecture():
    return Relation(event_pages(published(lecturer=lecturer()), "", "/text"), "讲师已不在")


def list_of_lecturers():
    return Relation(["/lecturers", f"/lecturers/{lecturer().id}"], "已不在", "/lecturers", "lin")


def proposed_judge():
    give("hebo", Role.JUDGE, "西樵镇")
    return Relation([f"/rounds/{planned().id}/panel/judges/new", "/rounds/short/rubrics/1"])


def seat_on_a_panel():
    appointed(round_ := planned(title="补评"), "hebo")
    return Relation([f"/rounds/{round_.id}/panel"], f"{NAME}的工作未交接", warner="lin")


def task():
    task_given("东一", owner=NAME)
    return Relation(["/tasks/1"], f"责任人{NAME}已不在")


def post():
    appoint(member(NAME), PostKind.COMMITTEE_MEMBER)
    return Relation([f"/units/{unit('东一').id}"], f"{NAME}已去世，还登记着")


RELATIONS = (
    place_at_an_event,
    place_in_a_queue,
    reply_to_a_party_day,
    invitation,
    contact_of_an_event,
    contact_in_a_notice,
    contact_of_a_series,
    contact_of_a_station,
    team,
    lecture,
    list_of_lecturers,
    proposed_judge,
    seat_on_a_panel,
    task,
    post,
)


def enter_death(clerk, member_id):
    """Enter a death of today, and return the page that follows."""
    path = f"/members/{member_id}/facts/new/died"
    return clerk.open(clerk.fill_in(path, since=today(), basis="村委会告知").location)


def die(name=NAME):
    enter(member(name), FactKind.DIED, str(today()))


def test_after_a_death_and_a_night_nothing_names_the_member_without_a_warning(visitor, lin, in_db):
    relations = {make.__name__: in_db(make) for make in RELATIONS}
    member_id, card = in_db(lambda: (member(NAME).id, card_path()))

    def naming_pages(relation):
        return [path for path in relation.pages if NAME in lin.open(path) or PHONE in lin.open(path)]

    def is_warned(relation):
        return relation.warning in visitor(relation.warner).open(relation.warned_at).words

    for name, relation in relations.items():
        assert naming_pages(relation) == relation.pages, name
        assert not (relation.warning and is_warned(relation)), name
    enter_death(lin, member_id)
    in_db(nightly)
    for name, relation in relations.items():
        assert is_warned(relation) if relation.warning else naming_pages(relation) == [], name
    assert visitor().client.get(card).status_code != 200


@pytest.fixture
def left_behind(in_db):
    """Make the member a contact in three units, a team member and a lecturer. Return his id and the offered links."""
    with in_db:
        clear_contacts()
        contact_of_an_event()
        event_id = published("樵西村", title="巡河", contact="何叔", contact_phone=PHONE).id
        cancel_event(published("樵西村", contact=NAME), "下雨")
        series_id, station = series_of("西樵镇", "西一", NAME, PHONE).id, one(Place, name="樵东村党群服务中心")
        station.contact = NAME
        village_id, lecturer_id = arranged("樵西村", (NAME,)).unit_id, lecturer().id
        for model in (Event, Series):
            db.session.execute(update(model).values(lecturer_id=None))
        lecture_id = published(lecturer=lecturer()).id
        course_id = series_of("东一", "东一", "", lecturer=lecturer()).id
        return member(NAME).id, [
            f"/members/{member(NAME).id}/handover",
            f"/calendar/series/{series_id}/change",
            f"/calendar/events/{event_id}/edit",
            f"/places/{station.id}/edit",
            f"/outreach/{village_id}",
            f"/lecturers/{lecturer_id}/close",
            f"/calendar/series/{course_id}/change",
            f"/calendar/events/{lecture_id}/edit",
        ]


def warning_links(page):
    return [link["href"] for link in page.document.all("a") if link.get("class") == "tap" and link["href"][0] == "/"]


def test_page_after_a_death_names_what_is_left_and_links_to_its_forms(lin, left_behind):
    member_id, links = left_behind
    assert warning_links(lin.open(f"/members/{member_id}")) == []
    page = enter_death(lin, member_id)
    for sentence in (
        "1 项活动的联系人还是何炳坤。",
        "1 项活动、1 个系列、1 处阵地的联系人还写着何炳坤的姓名或手机。",
        "何炳坤还在樵西村的驻点团队里。",
        "何炳坤还在讲师团里。",
        "1 项活动、1 个系列的讲师还是何炳坤。",
    ):
        assert page.html.count(sentence) == 1, page
    assert (warning_links(page), "请告诉" in page) == (links, False)
    for link in links:
        lin.open(link)


def test_branch_clerk_is_told_whom_to_tell_of_what_she_cannot_change(visitor, left_behind):
    member_id, links = left_behind
    page = enter_death(visitor("feng"), member_id)
    assert warning_links(page) == [links[0], *links[-2:]]
    for advice in ("西樵镇、樵西村、樵东村的，请告诉该单位的书记或党建办修改", "请告诉党建办调整", "请告诉党建办停用"):
        assert advice in page
    assert not any(title in page for title in ("巡河", "西樵镇的系列"))
    assert "注意" not in visitor("liang").open(f"/members/{member_id}").words, "a reviewer only reads the register"


def test_list_after_a_transfer_out_of_town_has_the_warnings_with_their_links(lin, in_db, left_behind):
    member_id, links = left_behind
    with in_db:
        one(Event, title="巡河").title = "<i>巡河"
    values = {"to_id": 0, "destination": "乐从镇", "since": today(), "basis": "介绍信"}
    page = lin.open(lin.fill_in(f"/members/{member_id}/transfer", **values).location)
    assert set(links) <= set(links_on(page))
    assert "&lt;i&gt;巡河" in page


def test_imported_roster_leads_to_the_contacts_after_the_death_is_entered(lin, in_db):
    with in_db:
        published("东二", contact="谭永福")
        path = f"/members/{member('谭永福').id}"
    batch_path = uploaded(lin, book("姓名 性别 所在支部 备注|谭永福 男 东二 已去世|苏雪梅 女 东二 _", "Sheet1"))
    (choice_path,) = links_on(lin.open(batch_path), path)
    (form_path,) = links_on(lin.open(choice_path), f"{path}/facts/new/died")
    assert lin.fill_in(form_path, since=today(), basis="名册").location == batch_path
    assert f"{path}/handover" in links_on(lin.open(batch_path))


def test_warnings_end_when_contact_and_team_are_changed(lin, in_db):
    with in_db:
        event_path = event_pages(published("东二", contact="谭永福"), "")[0]
        team_path = f"/outreach/{arranged('樵西村', ('谭永福',)).unit_id}/arrangement"
        member_id, other_id = member("谭永福").id, member("苏雪梅").id
    assert "注意" not in enter_death(lin, other_id).words
    assert enter_death(lin, member_id).words.count("注意") == 2
    lin.fill_in(f"/members/{member_id}/handover", basis="去世", contacts="end")
    lin.fill_in(team_path, team="陈立民")
    assert not any("注意" in lin.open(path).words for path in (f"/members/{member_id}", event_path))


def test_page_of_a_team_warns_its_planners_until_the_liaison_is_changed_too(visitor, lin, in_db):
    path = in_db(lambda: f"/outreach/{unit('樵西村').id}")
    team = {"team": NAME, "weekday": 1, "place_words": "村委会", "contact": NAME, "contact_phone": PHONE}
    lin.fill_in(f"{path}/arrangement", **team)
    in_db(die)
    lin.fill_in(f"{path}/arrangement", team="陈立民")
    assert [CONTACT_WARNING in reader.open(path) for reader in (lin, visitor("feng"))] == [True, False]
    lin.fill_in(f"{path}/arrangement", contact="", contact_phone="")
    assert "注意" not in lin.open(path).words


def test_contacts_of_an_office_role_are_not_offered_to_the_branch(visitor, in_db):
    with in_db:
        give("mai", Role.CLERK, "西樵镇")
        published("西樵镇", contact="麦小苗")
        die("麦小苗")
        path = f"/members/{member('麦小苗').id}"
    assert "西樵镇的，请告诉" in visitor("feng").open(path)
    assert warning_links(visitor("lin").open(path)) == [f"{path}/handover"]


def test_page_of_an_event_warns_only_its_keepers_and_only_while_it_is_to_come(visitor, in_db):
    with in_db:
        values = {"contact": NAME, "lecturer": lecturer(), **invited(NAME, "麦小苗")}
        events = [published(**values), plan_event(drawn_up(**values)), published(day=ago(1), **values)]
        paths = [event_pages(event, "")[0] for event in events]
        lecturer_path = f"/lecturers/{lecturer().id}"
        die()
    feng, mai, warnings = visitor("feng"), visitor("mai"), (CONTACT_WARNING, "讲师已不在", "受邀的何炳坤已不在")
    for reader, path, count in ((feng, paths[0], 3), (feng, paths[1], 3), (feng, paths[2], 0), (mai, paths[0], 0)):
        page = reader.open(path)
        assert sum(warning in page for warning in warnings) == count, page
    assert CONTACT_WARNING not in mai.open(f"{paths[0]}/text")
    assert "这位讲师已不在" in feng.open(lecturer_path)


def test_contact_of_another_person_brings_no_warning(lin, in_db):
    with in_db:
        die("谭永福")
        enrol("谭永福", short="西一")
        cases = [
            ("西一", "谭永福", "", False),  # the namesake
            ("东二", "谭永福", "", True),
            ("西一", NAME, "13900000002", False),  # the register knows his mobile
            ("西一", "苏雪梅", "13900000002", True),  # it does not know hers
            ("西一", "何叔", PHONE, True),
            ("西一", "邓建业", "", False),
        ]
        events = [published(short_name, contact=name, contact_phone=phone) for short_name, name, phone, _ in cases]
        paths = [event_pages(event, "")[0] for event in events]
        die()
        die("苏雪梅")
    assert [CONTACT_WARNING in lin.open(path) for path in paths] == [case[-1] for case in cases]


def test_judge_is_offered_again_when_the_death_is_withdrawn(lin, in_db):
    with in_db:
        path, member_id = proposed_judge().pages[0], member(NAME).id
        die()
        fact_id = one(Fact, member_id=member_id, kind=FactKind.DIED).id
    assert NAME not in lin.open(path)
    lin.fill_in(f"/members/{member_id}/facts/{fact_id}/withdraw", reason="登记错了")
    assert NAME in lin.open(path)


def test_dead_colleague_is_not_offered_as_second_collector(context):
    (station,) = entered(opened(), "东一")
    assert "周小敏" in other_collectors(station, account("lin"), today())
    die("周小敏")
    assert "周小敏" not in other_collectors(station, account("lin"), today())
