"""Import of units: new ones, corrections, conflicts, and the roll-back."""

from datetime import date, timedelta

import pytest
from sqlalchemy import delete, select

from tests.batches import actions, rolled_back
from tests.cast import unit
from tests.imports.books import book
from tests.imports.conftest import YEAR, import_all, office, take_in
from tests.imports.staged import read_now, reasons
from tests.members.test_importer import previewed
from tests.organisation.conftest import branch
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.roll_backs import roll_back, traces_of
from xiqiao.imports.staging import read_with_answers
from xiqiao.organisation.models import Term, Unit
from xiqiao.organisation.terms import begin_term, terms_of
from xiqiao.organisation.units import enable_units

__all__ = ["office", "take_in"]

UNITS_HEAD = ["简称", "全称", "类别", "上级", "启用日期"]


def test_the_phone_of_a_unit_comes_in_and_nobodys_own_does(context):
    previewed(
        "简称,对外电话,联系电话\n东一,0757-86880001,13800001014 | {{'对外电话': ['无', '075786880001']}}", "units"
    )


def test_units_come_in_below_each_other_and_go_again(take_in, office):
    rows = [
        UNITS_HEAD,
        ["新涌村", "中共西樵镇新涌村总支部委员会", "村", "西樵镇", None],
        ["新一", "中共西樵镇新涌村新一经济社支部委员会", "经济社党支部", "新涌村", "2026-1-1"],
        ["新一第一小组", None, "党小组", "新一", None],
        ["新二", None, "经济社党支部", "没有这个单位", None],
        ["新三", None, "村", "新一", None],
        ["东一", None, "经济社党支部", "樵东村", "2026-3-1"],
    ]
    batch = take_in(book(rows, sheet="单位"), "units")
    assert actions(batch) == [*[Action.NEW] * 3, Action.CONFLICT, Action.CONFLICT, Action.UPDATE]
    import_all(batch, office)
    assert unit("新一").enabled_on == YEAR
    assert unit("新涌村").contains(unit("新一"))
    rolled_back(batch)
    assert db.session.scalar(select(Unit.id).where(Unit.short_name == "新涌村")) is None
    assert unit("东一").enabled_on == date(today().year, 1, 1)


DERIVED = """全称,上级,组织形式,成立日期
新五经济社党支部,,, | 没有写上级
第二小组,,, | 没有写上级
广东省佛山市南海区西樵镇樵东村东一经济社党支部,,, | {{}}
新涌村党总支,新涌村,,{today} | '上级': ['', '西樵镇']
新湖中学党支部,机关,, | '上级': ['', '西樵镇']
新湖陶瓷党支部,新湖商会党委,联合党支部, | '上级': ['', '新湖商会']
第一党支部,樵东村,, | '樵东村第一党支部'
第一党支部,樵西村,, | '樵西村第一党支部'
樵西村联合党支部,樵西村,, | '上级': ['', '樵西村']
新湖两新联合党支部,新湖两新联合党支部,, | '上级': ['', '西樵镇']
第一小组,西一,, | '上级': ['', '西一']
新六党支部,东村,, | 没有找到上级
中共西樵镇樵西村西一经济社党支部委员会,,, | '全称': ['中共西樵镇樵西村西一经济社支部委员会'
新湖纺织公司党支部,,, | '简称': ['', '新湖纺织']
广州市新湖纺织有限公司党支部,,, | 已有单位使用简称“新湖纺织”
中共西樵镇第九支部委员会,樵园社区,党小组, | 组织形式应是
东二党支部,,, | {{}}"""


def test_a_list_of_full_names_tells_parents_forms_and_new_names(office):
    batch = previewed(DERIVED, "units")
    read_with_answers(batch, {}, {"“新五经济社党支部”的上级是哪个单位？": "樵东村"}, at=now())
    import_all(read_now(batch), office)
    assert unit("樵东村").contains(unit("新五"))
    assert (unit("新湖陶瓷").form.label, unit("新涌村").founded_on) == ("联合党支部", today())
    assert unit("西一").name == "中共西樵镇樵西村西一经济社党支部委员会"


def test_units_that_were_changed_since_are_not_taken_back(take_in, office):
    batch = take_in(book([["党组织全称"], ["新涌村党总支"]], sheet="单位"), "units")
    import_all(batch, office)
    begin_term(unit("新涌村"), began_on=YEAR, due_on=None, basis="批复", by=office())
    with pytest.raises(RuleBroken, match="别的记录用到了"), db.session.begin_nested():
        roll_back(batch, by=office(), at=now())
    enable_units([unit("新涌村")], enabled_on=YEAR, by=office())
    assert importers()["units"].why_not_undo(traces_of(batch)) == ["新涌村党总支：导入后又改过。"]


def test_names_that_are_taken_are_conflicts_of_their_rows(take_in, office):
    village, first = unit("樵东村").name, unit("东一").name
    rows = [
        UNITS_HEAD,
        ["东三", "中共东三", "经济社党支部", "樵东村", None],
        ["东三", "中共东三乙", "经济社党支部", village, None],
        ["东四", first, "经济社党支部", "樵西村", None],
        ["东二", first, "经济社党支部", "樵东村", None],
        ["东五", "中共东三", "经济社党支部", "樵西村", None],
        ["东六", "中共东六", "经济社党支部", "樵东村", None],
    ]
    batch = take_in(book(rows, sheet="单位"), "units")
    assert actions(batch) == [Action.NEW, *[Action.CONFLICT] * 4, Action.NEW]
    assert import_all(batch, office)[Action.NEW] == 2


def test_the_day_of_the_last_election_in_a_list_of_units_begins_their_terms(take_in, office):
    """Also of units that are there and have none; and it goes again with the list."""
    rows = [["党组织名称", "上级党组织", "最近换届时间"]]
    rows += [["新一党支部", "樵东村", "2024.3"], ["东二", "樵东村", "2024年3月15日"], ["东一", "樵东村", "2020-1-1"]]
    db.session.execute(delete(Term).where(Term.unit_id == unit("东二").id))
    db.session.commit()
    began = {term.began_on for term in terms_of(unit("东一").id)}
    assert began, "the demonstration has it"
    batch = take_in(book(rows), "units")
    assert actions(batch) == [Action.NEW, Action.UPDATE, Action.SAME]
    import_all(batch, office)
    (first,), (second,) = terms_of(unit("新一").id), terms_of(unit("东二").id)
    assert (first.began_on, second.began_on, second.due_on) == (date(2024, 3, 1), date(2024, 3, 15), date(2029, 3, 15))
    assert {term.began_on for term in terms_of(unit("东一").id)} == began
    assert actions(take_in(book(rows), "units")) == [Action.SAME] * 3
    begin_term(unit("西一"), began_on=today(), due_on=None, basis="批复", by=None).ended_on = today()
    rows_out = importers()["units"].current_records(today(), office())
    assert [row["elected_on"] for row in rows_out if row["short_name"] in ("东二", "西一")] == [date(2024, 3, 15), None]
    rolled_back(batch)
    assert terms_of(unit("东二").id) == []
    assert db.session.scalar(select(Unit.id).where(Unit.short_name == "新一")) is None


def test_a_row_that_contradicts_its_unit_is_a_conflict_and_a_vaguer_one_changes_nothing(take_in):
    branch("西二", founded_on=date(2012, 7, 15))
    head = ["简称", "全称", "类别", "上级", "成立日期", "当选日期", "功能型"]
    tomorrow = str(today() + timedelta(days=1))
    for row, sentence in [
        (["西二", None, "机关"], "类别不能改"),
        (["西二", None, None, None, tomorrow], "成立日期在今天以后"),
        (["西二", None, None, None, None, tomorrow], "当选日期在今天以后"),
        (["西二", None, None, None, None, None, "是"], "只有小区党支部"),
        (["西二", unit("西一").name], "两个不同的单位"),
        ([None, "新河党支部", None, "东一"], "下面只能设党小组"),
        (["东一", None, "经济社", "西樵镇"], "上级应是"),
    ]:
        assert sentence in reasons(take_in(book([head, row]), "units")), row
    assert "同一张表里已有这个单位" in reasons(take_in(book([head, ["西二"], ["西二", "西二党支部"]]), "units"))
    assert actions(take_in(book([head, ["西二", "西二党支部", None, None, "2012-7"]]), "units")) == [Action.SAME]
