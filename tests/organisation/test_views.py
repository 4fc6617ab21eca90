"""The pages on which the office keeps the network: establish, change, move, dissolve, merge, elect."""

from datetime import timedelta

from tests.organisation.helpers import branch
from tests.support.cast import member, unit
from tests.support.days import ago
from tests.support.log import logged
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.storage.json_values import to_json_value
from xiqiao.organisation.mergers import end_unit_with_undo, undoable_ending
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.queries import states_of
from xiqiao.organisation.views import may_undo_ending

EAST, BRANCH, SECOND = 3, 4, 5
NEW = {"kind": "cooperative_branch", "form": "joint_branch", "name": "中共西樵镇樵东村东九经济社支部委员会",
       "short_name": "东九", "founded_on": "2020-01-01", "enabled_on": "2026-02-01", "phone": "86880009"}  # fmt: skip


def stored_fields(short_name):
    return {key: str(to_json_value(getattr(unit(short_name), key))) for key in NEW}


def test_office_creates_a_unit_with_the_form(visitor, in_db):
    person, path = visitor("lin"), f"/units/{EAST}/units/new"
    page = person.open(path)
    assert "请选择 经济社党支部 机关党支部 两新组织党支部 小区党支部 " in page.words
    assert "请选择 党支部 联合党支部 党总支 " in page.words
    assert page.form(path)["fields"]["enabled_on"] == str(today())
    assert "只有小区" in person.submit(page, path, status=422, is_functional="y", **NEW)
    assert person.fill_in(path, **NEW).location == f"/units/{EAST}"
    with in_db:
        assert stored_fields("东九") == NEW
        assert logged("unit.founded")[-1] == f"林素芬设立了经济社党支部 {NEW['name']}（联合党支部）"


def test_recorder_can_create_only_groups_in_their_own_branch(visitor, in_db):
    person = visitor("feng")
    path = f"/units/{BRANCH}/units/new"
    group = {"name": "东一经济社党支部第三小组", "short_name": "第三小组", "form": "group", "kind": "party_group"}
    person.fill_in(path, **group)
    in_db(lambda: setattr(unit("东一"), "kind", UnitKind.ORGAN_BRANCH))  # may have others below it
    assert "机关党支部" not in person.open(path)
    assert "不能再设单位" in visitor("lin").open("/units/2/units/new", status=409)
    person.open("/units/7/units/new", status=403)


def test_recorder_can_edit_the_phone_of_their_own_branch_only(visitor, in_db):
    person, path = visitor("feng"), f"/units/{BRANCH}/phone"
    with in_db:
        before = stored_fields("东一")
    assert "填写对外电话" in person.open(f"/units/{BRANCH}")
    person.fill_in(path, status=422, phone="问书记")
    person.fill_in(path, phone="0757-86881234")
    with in_db:
        assert stored_fields("东一") == before | {"phone": "075786881234"}
    person.open(f"/units/{SECOND}/phone", status=403)


def test_editing_a_unit_adds_a_history_entry_only_if_a_start_date_is_given(visitor, in_db):
    person, path = visitor("lin"), f"/units/{BRANCH}/edit"
    assert "只有小区" in person.fill_in(path, is_functional="y", status=422)
    form = person.open(path)
    assert [value for value, _ in form.form(path)["choices"]["form"] if value] == [
        "branch",
        "joint_branch",
        "general_branch",
        "committee",
    ]
    person.submit(form, path, **NEW)
    assert in_db(lambda: stored_fields("东九")) == NEW
    page = person.open(f"/units/{BRANCH}")
    assert "86880009" in visitor("hebo").open(f"/units/{BRANCH}"), "for everybody"
    assert "沿革" not in page
    assert f'data-draft-key="unit:{BRANCH}"' in page, "the browser need not keep it any more"
    person.submit(form, path, short_name="晚了一步", status=409)
    assert "请写明变更的依据。" in person.fill_in(path, short_name="东头", since=str(today()), status=422)
    person.fill_in(path, short_name="东头", since=str(ago(1)), basis="批复")
    assert in_db(lambda: logged("unit.edited")[-1]).startswith(f"林素芬变更了 {NEW['name']}（{day(ago(1))}）：批复")
    assert "批复" in person.open(f"/units/{BRANCH}").words.partition("沿革")[2]


def test_branch_can_be_moved_to_another_village_as_of_a_chosen_date(visitor, in_db):
    person, path = visitor("lin"), f"/units/{BRANCH}/move"
    assert (
        "请选择 樵东村 樵西村 樵园社区 樵泰社区 樵乐社区 山根社区 东碧社区 西樵社区 从哪天起" in person.open(path).words
    )
    moved = person.fill_in(path, parent_id="6", since=str(ago(1)), basis="区划调整")
    assert "撤回移动" in person.open(moved.location)
    with in_db:
        state = states_of(unit("东一"))[0]
        assert (state.parent_id, state.since, state.basis) == (6, ago(1), "区划调整")
        assert logged("unit.moved")[-1].startswith("林素芬")


def test_merger_form_moves_the_members_and_can_be_undone(visitor, in_db):
    person, path = visitor("lin"), f"/units/{SECOND}/end"
    assert "直接撤销 樵东村 / 东一 樵西村 / 西一 机关一支部 最后" in person.open(path).words
    assert "2 名党员" in person.fill_in(path, successor_id="0", on=str(today()), basis="撤并", status=422)
    person.fill_in(path, successor_id=str(BRANCH), on=str(ago(1)), basis="撤并")
    with in_db:
        assert (member("谭永福").branch_id, unit("东二").ended_on, unit("东二").ending_basis) == (
            BRANCH,
            ago(1),
            "撤并",
        )
    page = person.open(f"/units/{SECOND}")
    assert "变更" not in page.document.texts["a"]
    for action in ("edit", "move", "end"):
        assert "已经撤销或并入" in person.open(f"/units/{SECOND}/{action}", status=409)
    assert "撤回这次办理" not in visitor("feng").open(f"/units/{SECOND}")
    person.submit(page, f"{path}/withdrawal", status=303)
    page = person.open(f"/units/{SECOND}")
    assert "已撤回：" in page
    assert "请核对日历" in page
    with in_db:
        assert logged("unit.ended")[-1][:3] == logged("unit.merger_undone")[-1][:3] == "林素芬"
    assert in_db(lambda: member("谭永福").branch_id) == SECOND


def test_page_of_an_ended_unit_says_what_to_do_once_its_undo_is_gone(visitor, in_db):
    lin, path = visitor("lin"), f"/units/{SECOND}"
    lin.fill_in(f"{path}/end", successor_id=str(BRANCH), on=str(ago(1)), basis="撤并")
    assert "请另设单位" not in lin.open(path)
    with in_db:
        db.session.delete(undoable_ending(unit("东二"), now()))  # as `follow_mergers` does
        db.session.commit()
    assert "已经不能撤回。办错了的，请另设单位，再转接。" in lin.open(path)
    assert "请另设单位" not in visitor("feng").open(path)


def test_ending_a_unit_can_be_undone_for_thirty_days(office):
    for days, is_offered in (29, True), (31, False):
        place = branch(f"撤销{days}天")
        end_unit_with_undo(place, None, on=today(), basis="撤并", by=office, at=now() - timedelta(days=days))
        assert may_undo_ending(place) is is_offered
