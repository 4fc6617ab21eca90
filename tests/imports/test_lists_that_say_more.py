"""Lists that say in passing what must not be missed: whose rows they are, who left, what was not held."""

import pytest

from tests.imports.books import HE, HEAD, LU, book, table
from tests.imports.conftest import import_all, member, only, outcome_of
from tests.imports.staged import staged_rows
from xiqiao.imports.importers import Action
from xiqiao.members.import_matches import IS_OTHER, IS_SAME


def test_below_a_heading_nobody_belongs_to_the_branch_above_it(take_in):
    """However the heading is written: it names the branch, or it is asked which it is."""
    named = "东二党支部2人|东二党支部 书记：谭永福|党支部名称：东二|东二经济社党支部：2人|东二党支部（书记：谭永福，党员12名）"
    asked = "离退休人员|其他|外出务工|以下为借调人员|2026年新来的"
    for headings, expected in {named: Action.NEW, asked: Action.CONFLICT}.items():
        for heading in headings.split("|"):
            rows = [["序号", *HEAD], ["东一党支部"], [1, *HE], [heading], [2, *LU]]
            above, below, *_ = staged_rows(take_in(book(rows, "Sheet1")))
            assert (above.changed["支部"][1], below.action) == ("东一", expected), heading
            assert below.changed.get("支部") in (None, ["", "东二"]), heading


@pytest.fixture
def outcome(take_in, read_again):
    """Return a function that reads a roster, gives an answer to its one question, and returns names and actions."""

    def read(*rows, answer=None):
        batch = take_in(only(table(*rows)))
        if answer is not None:
            (question,) = batch.questions
            batch = read_again(batch, units={question: answer})
        return {(name, action.value) for name, action in outcome_of(batch) if name.startswith("简")}

    return read


def test_whether_a_corrected_month_of_birth_is_another_person_is_asked(take_in, office, read_again, outcome):
    was = "简五平 男 1965-03 1993-7-1 1994-7-1 13900061005"
    import_all(take_in(only(table(was))), office)
    corrected = was.replace("-03", "-04")
    for row in (corrected, "简五平 男 1956-03 1993-7-1 1994-7-1", "简五平 男 1965-04 1992-7-1 1993-7-1 13900061005"):
        assert outcome(row) == {("简五平", "conflict")}, row
        assert outcome(row, answer=IS_SAME) == {("简五平", "update")}, row
        assert ("简五平", "new") in outcome(row, answer=IS_OTHER), row
    other = "简五平 男 1988-04 2015-7-1 2016-7-1 13900061999"
    for rows in ([other], [was, corrected], [corrected, was]):  # who joined at another time; both stand in the list
        assert ("简五平", "new") in outcome(*rows), rows
    batch = take_in(only(table(corrected)))
    import_all(read_again(batch, units=dict.fromkeys(batch.questions, IS_SAME)), office)
    assert member("简五平").birth.iso == "1965-04"


def test_whether_a_corrected_name_is_another_person_is_asked(take_in, office, outcome):
    facts = "女 1965-03 1993-7-1 1994-7-1"
    was = f"简秀辉 {facts} 13900061005"
    import_all(take_in(only(table(was))), office)
    for name, phone in {"简秀晖": "_", "简绣辉": "_", "简瑞香": "13900061005"}.items():
        row = f"{name} {facts} {phone}"
        assert outcome(row) == {(name, "conflict")}
        assert outcome(row, answer=IS_SAME) == {("简秀辉", "same")}, name
        assert outcome(row, answer=IS_OTHER) == {(name, "new"), ("简秀辉", "absent")}
    assert outcome("简秀晖 女 _ 1993-7-1 1994-7-1", answer=IS_SAME), (
        "most rosters have the birth in the ID number alone"
    )
    for rows in (f"{was}|简秀晖 {facts}", "简秀晖 女 1967-05 1993-7-1 1994-7-1", f"简瑞香 {facts}"):
        assert "new" in dict(outcome(rows)).values(), rows


def test_a_project_that_is_put_off_is_one_and_one_that_was_given_up_is_none(take_in):
    rows = table("项目名称 责任单位 备注|停车场 樵东村 延期|路灯 樵东村 已取消")
    assert outcome_of(take_in(book(rows), "projects")) == [("停车场", Action.NEW), ("路灯", Action.ERROR)]


def test_meetings_that_nobody_attended_are_no_records(take_in):
    rows = table(
        "支部 日期 类别 议题 应到 实到 备注",
        "东二 2025-2-5 支委会 甲 3 0",
        "东二 2025-3-5 支委会 乙 3 3 因台风取消",
        "东二 2025-4-5 支委会 传达取消年终检查的通知 3 3",
    )
    found = [row.action for row in staged_rows(take_in(book(rows), "meetings_workbook"))]
    assert found == [Action.CONFLICT, Action.ERROR, Action.NEW]
