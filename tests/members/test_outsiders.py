"""Words and offers for outsiders, and for the 功能型 branch in which they take part."""

import re

from tests.calendar.helpers import published
from tests.imports.staged import staged_rows, taken_in
from tests.members.people import appoint, enrol, take_part, transfer
from tests.members.register.helpers import undo_fact
from tests.members.stays import ESTATE, outsider, staff, stop
from tests.organisation.helpers import group_of
from tests.support.cast import member, person, unit
from tests.support.days import ago
from tests.support.visitor import links_on
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind
from xiqiao.members.search import members_found


def test_outsider_who_stopped_is_nowhere_said_to_have_left_the_town(visitor, in_db):
    with in_db:
        guest = outsider("雷永康")
        appoint(guest, PostKind.SECRETARY, "2025-01-01", ESTATE)
        account_id = staff("lei", ESTATE, Role.SECRETARY, holder=guest).id
        staff("estate", ESTATE)
        event_id = published(ESTATE, ago(5)).id
        page = f"/members/{stop(guest, until=ago(2)).id}"
        paste = f"/units/{unit(ESTATE).id}/participants"
    zhou = visitor("zhou")
    pages = [
        *map(zhou.open, (page, f"{page}/facts/new/died", f"{page}/handover", "/members?standing=all&words=雷永康")),
        zhou.open(f"/calendar/events/{event_id}/sign-in-sheet"),
        zhou.fill_in(paste, status=200, text="雷永康", basis="报到"),
        visitor("estate").open("/"),
        visitor("axi").open("/accounts?words=雷永康"),
        visitor("axi").open(f"/accounts/{account_id}"),
    ]
    for response in pages:
        words = response.words.replace("已转出本镇 停止党籍", "")  # choices of the filter
        assert ("不再参加" in words, "已转出本镇" in words, "未转正" in words) == (True, False, False), response


def test_filter_and_search_tell_an_outsider_from_a_leaver_and_a_mistake(app, visitor, in_db):
    with in_db:
        stopped, leaver, mistake = stop(outsider("莫不来")), enrol("莫转出"), outsider("莫登错")
        transfer(leaver, None, days=1, destination="外市")
        undo_fact(mistake, FactKind.PARTICIPATION)
        outsider("莫还在")
        pages = {"stopped": [f"/members/{stopped.id}"], "moved_out": [f"/members/{leaver.id}"]}
    zhou = visitor("zhou")
    for standing, expected in pages.items():
        assert links_on(zhou.open(f"/members?standing={standing}"), "/members/") == expected
    with in_db, app.test_request_context():
        notes = {hit.title: hit.note.partition("，")[2] for hit in members_found(person("zhou"), ["莫"])}
    assert notes == {"莫不来": "不再参加", "莫转出": "已转出本镇", "莫登错": "登记有误", "莫还在": "组织关系在外"}


def test_only_a_member_of_the_town_with_a_day_of_joining_is_called_unconfirmed(visitor, in_db):
    with in_db:
        expected = {
            outsider("雷永康").id: "未登记",
            enrol("任碧云", short=ESTATE, kind=FactKind.PARTICIPATION, confirmed="").id: "未登记",
            enrol("莫不详", joined="", confirmed="").id: "未登记",
            member("麦小苗").id: "未转正",
            member("何炳坤").id: "—",
        }
    zhou = visitor("zhou")
    for member_id, words in expected.items():
        assert f"转正日期 {words}" in zhou.open(f"/members/{member_id}").words


def test_roster_row_of_an_outsider_points_to_a_transfer(context):
    outsider("雷永康")
    roster = "姓名,性别,出生年月,支部,入党日期\n雷永康,女,1980-05-05,东二,2010-07-01"
    (row,) = staged_rows(taken_in(roster.encode(), "名单.csv", "members"))
    assert "组织关系在外。转过来了的，请办理转接" in str(row.changed)


def test_estate_is_offered_no_group_and_its_year_counts_no_members(visitor, in_db):
    with in_db:
        estate_id, branch_id = unit(ESTATE).id, unit("东一").id
        group_ids = {estate_id: group_of(unit(ESTATE), "一栋小组").id, branch_id: unit("第一小组").id}
    zhou = visitor("zhou")
    for unit_id, group_id in group_ids.items():
        year = zhou.open(f"/meetings/books/{unit_id}").words
        offers = [
            "设立党小组" in zhou.open(f"/units/{unit_id}"),
            "编入党员" in zhou.open(f"/units/{group_id}"),
            'name="group_id"' in zhou.open(f"/members/enrol/{unit_id}"),
            *(
                zhou.client.get(path).status_code == 200
                for path in (f"/units/{group_id}/group", f"/units/{unit_id}/units/new")
            ),
            "党员大会到会率" in year,
            re.search(r"党员 \d+ 人", year) is not None,
            re.search(r"正式党员 \d", zhou.open(f"/meetings/books/{unit_id}/book").words) is not None,
        ]
        assert offers == [unit_id == branch_id] * len(offers)


def test_estate_sees_a_month_of_birth_only_to_tell_namesakes_apart(visitor, in_db):
    with in_db:
        take_part("谭永福", "苏雪梅")
        outsider("苏雪梅")
        staff("estate", ESTATE)
        paths = [f"/units/{unit(short).id}/posts/new" for short in (ESTATE, "东一")]
    page = visitor("estate").open(paths[0])
    assert [text in page for text in ("谭永福", "1970-03", "1982-10", "1980-05")] == [True, False, True, True]
    assert "生）" not in visitor("feng").open(paths[1])
