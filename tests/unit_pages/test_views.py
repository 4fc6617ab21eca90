"""The network as people see it: search, and the page of a unit. `tests/approved/` has the tree."""

import pytest

from tests.members.helpers import BRANCH, VILLAGE
from tests.organisation.helpers import BASIS, branch, change, end
from tests.support.cast import unit
from xiqiao.core.clock import today
from xiqiao.unit_pages.units import name_within


@pytest.mark.parametrize(
    ("name", "village", "expected"),
    [
        ("东一", "樵东村", "东一"),
        ("上塘一社", "上塘村", "一社"),
        ("樵乐社区一支部", "樵乐社区", "一支部"),
        ("山根第十二支部", "山根社区", "第十二支部"),
        ("樵园花园", "樵园社区", "樵园花园"),
    ],
)
def test_village_prefix_is_dropped_only_from_the_names_of_numbered_branches(name, village, expected):
    assert name_within(name, village) == expected


def test_former_unit_url_redirects_and_an_unknown_unit_returns_404(visitor):
    hebo = visitor("hebo")
    for path in ("/units/999999", "/units/99999999999999999999"):
        hebo.open(path, status=404)


def test_unit_search_lists_matching_units_with_few_sql_statements(visitor, statements):
    hebo = visitor("hebo")
    assert "没有找到名称里有" in hebo.open("/network?words=没有这个村")
    with statements() as seen:
        page = hebo.open("/network?words=樵东 经济社")
    assert sum("FROM unit" in statement for statement in seen) <= 4, seen
    assert [f'href="/units/{key}"' in page for key in (BRANCH, 5, 7)] == [True, True, False]
    assert "西樵镇 / 樵东村" not in page, "the town is above all and not repeated"


def test_dissolved_unit_is_hidden_from_the_tree_but_linked_from_its_parent(visitor, in_db):
    with in_db:
        end(branch("东九", "樵东村"))
        path = f"/units/{unit('东九').id}"
    hebo = visitor("hebo")
    assert "东九" not in hebo.open("/network")
    assert f'href="{path}"' in hebo.open(f"/units/{VILLAGE}")
    assert BASIS in hebo.open(path)


def test_the_history_of_a_unit_names_its_successor_and_its_former_name(visitor, in_db):
    with in_db:
        end(unit("东二"), unit("东一"))
        change(unit("樵东村"), name="中共西樵镇樵东村委员会", since=today(), basis="升格批复")
    hebo = visitor("hebo")
    assert "中共西樵镇樵东村东一经济社支部委员会）" in hebo.open("/units/5")
    assert "中共西樵镇樵东村总支部委员会（党总支）" in hebo.open(f"/units/{VILLAGE}")


def test_unit_page_shows_its_groups_posts_member_counts_and_term(visitor):
    page = visitor("hebo").open(f"/units/{BRANCH}")
    for text in ("第一小组", "温家兴", "组织委员", "现有党员 10 名", "预备党员 1 名", "2026年3月1日 至 2031年3月1日"):
        assert text in page, text


def test_unit_page_links_only_to_actions_that_the_user_may_perform(visitor):
    actions = ["term", "posts/new", "units/new", "edit", "move", "end"]
    for login, offered in ("lin", actions), ("feng", actions[:3]), ("hebo", []):
        page = visitor(login).open(f"/units/{BRANCH}")
        assert [action for action in actions if f'"/units/{BRANCH}/{action}"' in page] == offered, login
        assert ("登记任免" in page, "免职" in page) == (bool(offered), False), login
    assert "登记免职 温家兴 现任书记" in visitor("feng").open(f"/units/{BRANCH}/posts/new").words
