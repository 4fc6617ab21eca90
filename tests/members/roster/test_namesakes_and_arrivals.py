"""Namesakes on pages, and the ways into a branch: 新发展, 转入, and the transfer of a 流动党员."""

from datetime import date

import pytest

from tests.members.helpers import BRANCH, HEBO
from tests.members.people import assert_refused, enrol, enter, transfer
from tests.members.register.helpers import correct, undo_fact
from tests.organisation.helpers import branch
from tests.support.cast import member, one, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.meetings.yearbook.figures import YearFigures
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact
from xiqiao.members.register.typed_names import members_named, names_of
from xiqiao.organisation.unit_choice import unit_choices

ENROL = f"/members/enrol/{BRANCH}"
YEAR = today().year


def stay(name, kind):
    return one(Fact, member_id=member(name).id, kind=kind, superseded_at=None)


def test_namesakes_differ_by_month_or_branch_and_others_show_neither(visitor, in_db):
    with in_db:
        ids = [enrol("张伟", short="东一", birth=birth).id for birth in ("1970-05", "1981-05")]
        ids.append(enrol("张伟", short="东二", birth="1981-05", is_other_person=True).id)
    lin = visitor("lin")
    for page in ("facts/new/died", "transfer", "facts/new"):
        for member_id, name in zip(
            [*ids, HEBO], ("张伟（1970-05生）", "张伟（东一）", "张伟（东二）", "何炳坤"), strict=True
        ):
            assert name in lin.open(f"/members/{member_id}/{page}").words, page
    words = lin.open(f"/units/{BRANCH}/roll").words
    assert ("张伟（1981-05生）" in words, words.count("生）")) == (True, 2)
    words = visitor("wu").open(f"/units/{BRANCH}/roll").words
    assert ("张伟（年长）" in words, "生）" in words) == (True, False)


def test_typed_names_tell_namesakes_of_one_month_apart_by_branch(context):
    twins = [enrol("张伟", short=short, is_other_person=True) for short in ("东一", "东二")]
    assert members_named(names_of(twins), "names") == twins
    assert members_named("东二的张伟", "names") == twins[1:]


def test_units_of_one_name_are_offered_with_their_villages(context):
    east, west = branch("甲", "樵东村"), branch("乙")
    west.short_name = "甲"
    assert [choice.label for choice in unit_choices([east, west, unit("东一")])] == [
        "樵东村 / 甲",
        "樵西村 / 甲",
        "东一",
    ]


def test_namesake_elsewhere_is_enrolled_after_a_tick(visitor, in_db):
    in_db(lambda: enrol("陆金"))
    feng = visitor("feng")
    assert "是另一个人" not in feng.open(ENROL)
    values = {"name": "陆金", "sex": "female", "birth": "1980-5", "confirmed": "2011-7", "basis": "介绍信"}
    refused = feng.fill_in(ENROL, status=422, **values)
    assert 'name="is_other_person"' in refused
    feng.submit(refused, ENROL, status=303, is_other_person="y")
    assert "就在本支部" in feng.fill_in(ENROL, status=422, is_other_person="y", **values)


@pytest.mark.parametrize(("arrival", "first", "gains"), [("admitted", 5, [1, 0]), ("moved_in", 20, [0, 1])])
def test_enrolment_asks_how_a_probationer_came(visitor, in_db, arrival, first, gains):
    def counts():
        total = YearFigures(unit("东一"), YEAR, today()).total.counts
        return total["admitted"], total["moved_in"]

    feng, before = visitor("feng"), in_db(counts)
    refused = feng.fill_in(
        ENROL, status=422, name="陆金", sex="male", joined=f"{YEAR}-3-5", since=f"{YEAR}-3-20", basis="批复"
    )
    assert "是新发展的，还是转入的" in refused
    feng.submit(refused, ENROL, status=303, arrival=arrival)
    with in_db:
        assert stay("陆金", "affiliation").since == date(YEAR, 3, first)
        assert [new - old for new, old in zip(counts(), before, strict=True)] == gains


def test_corrected_joining_moves_only_the_stays_that_began_on_it(context):
    values = {"short": "东一", "joined": f"{YEAR}-03-15", "confirmed": "", "group": unit("第一小组")}
    admitted, came = enrol("陆金", since=f"{YEAR}-03-15", **values), enrol("陆银", since=f"{YEAR}-06-01", **values)
    for month in (2, 4):
        for person in (admitted, came):
            correct(person, FactKind.JOINED, 0, since=date(YEAR, month, 15))
        starts = [stay(name, kind).since for name in ("陆金", "陆银") for kind in ("affiliation", "group")]
        assert starts == [date(YEAR, month, 15)] * 2 + [date(YEAR, 6, 1)] * 2


@pytest.mark.parametrize("to", ["东一", "东二"])
def test_guest_stay_ends_with_the_transfer_into_the_town_and_follows_its_date(context, to):
    guest = enrol("覃海", short="东二", kind=FactKind.HOSTED)
    transfer(guest, to, days=10)
    assert stay("覃海", "hosted").until == ago(11)
    for days in (20, 5):
        correct(guest, FactKind.AFFILIATION, 0, since=ago(days))
        assert stay("覃海", "hosted").until == ago(days + 1)
    undo_fact(guest, FactKind.AFFILIATION)
    assert stay("覃海", "hosted").until is None


def test_tick_keeps_the_guest_stay(visitor, in_db):
    path = f"/members/{in_db(lambda: enrol('覃海', short='东二', kind=FactKind.HOSTED).id)}/transfer"
    lin = visitor("lin")
    assert "仍作为流动党员在东二参加活动" in lin.open(path)
    lin.fill_in(path, to_id=BRANCH, since="今天", basis="介绍信", keeps_guest_stays="y")
    assert in_db(lambda: stay("覃海", "hosted").until) is None


@pytest.mark.both_engines
def test_both_clerks_see_a_transfer_and_the_receiving_one_is_told(visitor, in_db):
    in_db(lambda: transfer(member("区文杰"), "东一"))
    in_db(lambda: transfer(member("黄国权"), "东二"))
    feng = visitor("feng")
    assert feng.open("/").words.count("区文杰从别的支部转入") == 1
    east, other = in_db(lambda: (unit("东一").name, unit("东二").name))
    assert f"黄国权 {day(today())} {east} {other}" in feng.open("/lists/transfers").words
    assert "黄国权" not in visitor("jie").open("/lists/transfers")


def test_transfer_before_the_start_names_it_and_a_death_ends_stay_and_post_on_pages(visitor, in_db):
    lin, key = visitor("lin"), in_db(lambda: enrol("陆金").id)
    values = {"to_id": 0, "destination": "外市", "since": "2019-6-1", "basis": "介绍信"}
    assert "2020年1月1日才开始，日期要在它之后。那一天不对的，请在“经历”里更正" in lin.fill_in(
        f"/members/{key}/transfer", status=422, **values
    )
    key = in_db(lambda: enter(member("温家兴"), FactKind.DIED, str(today())).member_id)
    assert "书记 温家兴 已去世" in lin.open(f"/units/{BRANCH}").words
    assert f"{day(today())}去世" in lin.open(f"/members/{key}").words


def test_only_the_receiving_branch_is_told_of_an_arrival(visitor, in_db):
    in_db(lambda: transfer(member("黄国权"), "东二"))
    assert "从别的支部转入" not in visitor("feng").open("/")


def test_page_of_a_unit_does_not_say_that_the_holder_of_a_post_has_left_the_party(visitor, in_db):
    in_db(lambda: enter(member("温家兴"), FactKind.LEFT_PARTY, str(today())))
    assert "书记 温家兴 已不在册" in visitor("hebo").open(f"/units/{BRANCH}").words


def test_admission_needs_its_day_and_a_corrected_one_leaves_the_first_stay_a_day(visitor, in_db):
    values = {"name": "陆金", "sex": "male", "is_probationary": "y", "arrival": "admitted", "basis": "批复"}
    assert "支部大会通过的那天" in visitor("feng").fill_in(ENROL, status=422, **values)
    with in_db:
        admitted = enrol("陆银", short="东一", joined=str(ago(90)), confirmed="", since=str(ago(90)))
        transfer(admitted, "东二", days=30)
        assert_refused("一天也不剩", correct, admitted, FactKind.JOINED, since=ago(30))


def test_clerk_is_not_told_who_or_where_a_namesake_in_another_branch_is(visitor, in_db):
    in_db(lambda: enrol("陆金"))
    values = {"name": "陆金", "sex": "female", "birth": "1980-5", "confirmed": "2011-7", "basis": "介绍信"}
    refused = visitor("feng").fill_in(ENROL, status=422, **values)
    assert ("请与党建办核对" in refused, "西一" in refused.words) == (True, False)
