"""The list of members, and one member's page: who sees whom, and whose phone."""

import re

from sqlalchemy import func, select

from tests.members.helpers import BRANCH, ELSEWHERE, HEBO, PHONE, SHUGEN
from tests.rulebook.rules import set_rule
from tests.support.cast import member
from tests.support.log import log_entries
from xiqiao.audit.models import Entry
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.members.models import Fact
from xiqiao.rulebook.settings import NAME_ORDER


def test_member_search_does_not_find_members_of_other_branches(visitor):
    assert "没有符合条件的党员" in visitor("feng").open("/members?words=区文杰&standing=all")


def test_reviewers_cannot_edit_members_and_plain_members_cannot_open_lists(visitor, stored):
    key = stored(select(Fact.id).filter_by(member_id=HEBO))[0]
    for login, prefix, paths in [
        (
            "liang",
            f"/members/{HEBO}",
            f"/transfer /facts/new /facts/new/died /facts/{key}/correct /facts/{key}/withdraw",
        ),
        ("liang", "", "/members/enrol/4 /units/4/group /units/4/roster"),
        ("hebo", "", "/members /units/4/roll /lists /lists/probation /lists/fifty-years /lists/party-birthdays"),
    ]:
        for path in paths.split():
            visitor(login).open(prefix + path, status=403)


def test_member_list_shows_only_the_members_who_match_each_filter(visitor):
    lin = visitor("lin")
    for query, found, not_found in [
        ("words=he bing", "何炳坤", "冯月好"),
        ("words=东一书记", "温家兴", "罗耀祥"),
        ("words=东一 罗", "罗耀祥", "温家兴"),
        ("unit=4", "/members/enrol/4", "苏雪梅"),
        ("unit=15", "温家兴", "何炳坤"),
        ("standing=probationary", "麦小苗", "何炳坤"),
        ("standing=all", "周外来", "没有符合"),
        ("", "何炳坤", "周外来"),
        ("standing=no_phone", "罗耀祥", "何炳坤"),
        ("standing=no_phone", "罗耀祥", "周外来"),
        ("unit=5&words=何", "没有符合条件的党员", "苏雪梅"),
        ("standing=nonsense&number=-3&unit=x", "何炳坤", "没有符合"),
    ]:
        page = lin.open(f"/members?{query}")
        assert found in page, query
        assert not_found not in page, query


def test_member_pages_return_404_for_users_of_another_village(visitor, stored):
    jie, old_count = visitor("jie"), stored(select(func.count(Entry.seq)))
    paths = ["/edit", "/facts/new/away", "/transfer", "/visits/new"]
    for path in [*paths, "", "/facts/new"]:
        jie.open(f"/members/{HEBO}{path}", status=404)
    for path in [*paths, "/phone", "/facts/9/correct", "/facts/9/withdraw"]:
        assert jie.post(f"/members/{HEBO}{path}", since="2026-1-1", basis="x").status == 404, path
    assert stored(select(func.count(Entry.seq))) == old_count
    (key,) = stored(select(Fact.id).where(Fact.member_id == ELSEWHERE).limit(1))
    visitor("lin").open(f"/members/{HEBO}/facts/{key}/correct", status=404)


def test_members_can_view_their_own_page_but_cannot_change_anything(visitor):
    person = visitor("hebo")
    page = person.open(f"/members/{HEBO}")
    assert "1971年10月1日" in page
    assert f"党龄 {later(today(), months=-9).year - 1971} 年" in page
    assert "修改资料" not in page
    person.open(f"/members/{HEBO}/edit", status=403)
    person.open(f"/members/{SHUGEN}", status=404)


def test_phone_is_masked_and_revealing_it_is_logged_without_the_number(visitor, stored, in_db):
    person = visitor("feng")
    page = person.open(f"/members/{HEBO}")
    assert PHONE not in page
    assert "138****1014" in page
    response = person.submit(page, f"/members/{HEBO}/phone", status=200)
    assert PHONE in response
    assert in_db(lambda: log_entries()[-1].act) == "member.phone_read"
    assert not in_db(lambda: [entry for entry in log_entries() if PHONE in entry.details])
    liang = visitor("liang")
    assert "查看手机号" not in liang.open(f"/members/{HEBO}"), "a reviewer reads the rest"
    assert liang.post(f"/members/{HEBO}/phone").status == 403


def test_no_list_shows_a_full_phone_number(visitor):
    for path in ("/members", f"/units/{BRANCH}/roll", "/visits", f"/units/{BRANCH}"):
        assert PHONE not in visitor("lin").open(path)


def test_renamed_member_is_sorted_by_the_configured_name_order(visitor, in_db):
    with in_db:
        member("何炳坤").name, member("关树根").name = "丁一", "阿阿"
    assert re.search("丁一.*冯月好.*阿阿", visitor("lin").open("/members").words)
    in_db(lambda: set_rule(NAME_ORDER, "pinyin"))
    assert re.search("阿阿.*丁一.*冯月好", visitor("lin").open("/members").words)
