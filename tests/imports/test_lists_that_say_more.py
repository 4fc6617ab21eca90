"""Lists that say in passing what must not be missed: whose rows they are, who left, what was not held."""

from itertools import product

from tests.imports.books import HEAD, across, book
from tests.imports.conftest import import_all, member, only, outcome_of
from tests.imports.staged import staged_rows
from xiqiao.imports.importers import Action
from xiqiao.imports.sentences import ROW_BY_ROW
from xiqiao.members.import_matches import IS_OTHER, IS_SAME

PEOPLE = ["序号", "姓名", "性别", "出生年月", "入党时间", "转正时间"]


def person(at, name):
    return [at, name, "男", f"196{at}-03", "1993-7-1", "1994-7-1"]


def test_below_a_heading_nobody_belongs_to_the_branch_above_it(take_in):
    """However the heading is written, merged or not: it names the branch, or it is asked which it is."""
    named = [
        "东二党支部2人",
        "东二党支部 共2人",
        "东二党支部 书记：谭永福",
        "支部：东二  书记：谭永福",
        "党支部名称：东二",
    ]
    named += ["东二经济社党支部：2人", "（二）东二", "东二党支部（书记：谭永福，党员12名）"]
    asked = ["离退休人员", "其他", "外出务工", "以下为借调人员", "2026年新来的"]
    # Four lists, since a word that stands alone in several headings is asked; 外出务工 may be a name, where names stand.
    for some, (is_merged, first) in product(range(4), [(True, 0), (False, 0), (False, 1)]):
        headings = [each for each in named + asked if not first or len(each) > 4 or each == "其他"][some::4]
        rows, merged = [["樵东村党员名册"], PEOPLE], []
        for sign, heading in zip("金银铜铁", headings, strict=False):
            rows += [["东一党支部"], person(1, f"简一{sign}"), [heading], person(2, f"简二{sign}")]
            merged += [f"A{len(rows) - 1}:F{len(rows) - 1}"] if is_merged else []
        rows = [row[first:] if len(row) > 1 else row for row in rows]
        batch = take_in(book(rows, "Sheet1", across(*merged) if is_merged else None))
        read = [row for row in staged_rows(batch) if row.number and row.action is not Action.ABSENT]
        for heading, above, below in zip(headings, read[::2], read[1::2], strict=True):
            assert above.changed["支部"][1] == "东一", (heading, is_merged, first)
            if heading in named:
                assert below.changed.get("支部", "asked")[1] == "东二", (heading, is_merged, first)
            else:
                assert below.action is Action.CONFLICT, (heading, is_merged, first)
        assert len(batch.questions) == len({*headings} & {*asked}), (headings, is_merged, first)


def test_whether_a_corrected_month_of_birth_is_another_person_is_asked(take_in, office, read_again):
    head = ["姓名", "性别", "出生年月", "入党日期", "转正日期", "手机"]
    was = ["简五平", "男", "1965-03", "1993-7-1", "1994-7-1", "13900061005"]
    import_all(take_in(only([was], head=head)), office)
    of_him = [
        ["简五平", "男", "1965-04", "1993-7-1", "1994-7-1", "13900061005"],
        ["简五平", "男", "1956-03", "1993-7-1", "1994-7-1", None],
        ["简五平", "男", "1965-04", "1992-7-1", "1993-7-1", "13900061005"],
    ]
    for row in of_him:
        batch = take_in(only([row], head=head))
        (question,) = batch.questions
        assert ("简五平", Action.CONFLICT) in outcome_of(batch), row
        assert ("简五平", Action.ABSENT) not in outcome_of(batch), row
        assert ("简五平", Action.UPDATE) in outcome_of(read_again(batch, units={question: IS_SAME})), row
        assert ("简五平", Action.NEW) in outcome_of(
            read_again(take_in(only([row], head=head)), units={question: IS_OTHER})
        ), row
    other = ["简五平", "男", "1988-04", "2015-7-1", "2016-7-1", "13900061999"]
    for rows in ([other], [was, of_him[0]], [of_him[0], was]):  # who joined at another time; both stand in the list
        assert ("简五平", Action.NEW) in outcome_of(take_in(only(rows, head=head))), rows
    batch = take_in(only([of_him[0]], head=head))
    import_all(read_again(batch, units=dict.fromkeys(batch.questions, IS_SAME)), office)
    assert member("简五平").birth.iso == "1965-04"


def test_whether_a_corrected_name_is_another_person_is_asked(take_in, office, read_again):
    head = ["姓名", "性别", "出生年月", "入党日期", "转正日期", "手机"]
    was = ["简秀辉", "女", "1965-03", "1993-7-1", "1994-7-1", "13900061005"]
    import_all(take_in(only([was], head=head)), office)
    for name, phone in [("简秀晖", None), ("简绣辉", None), ("简瑞香", "13900061005")]:
        batch = take_in(only([[name, *was[1:5], phone]], head=head))
        (question,) = batch.questions
        found = dict(outcome_of(batch))
        assert (found[name], found.get("简秀辉")) == (Action.CONFLICT, None), name
        assert ("简秀辉", Action.SAME) in outcome_of(read_again(batch, units={question: IS_SAME})), name
        again = dict(
            outcome_of(read_again(take_in(only([[name, *was[1:5], phone]], head=head)), units={question: IS_OTHER}))
        )
        assert (again[name], again["简秀辉"]) == (Action.NEW, Action.ABSENT), name
    batch = take_in(only([["简秀晖", "女", None, *was[3:5], None]], head=head))
    assert len(batch.questions) == 1, "most rosters have the birth in the ID number alone"
    sister = ["简秀晖", *was[1:5], None]
    for rows in ([was, sister], [["简秀晖", "女", "1967-05", *was[3:5], None]], [["简瑞香", *was[1:5], None]]):
        assert Action.NEW in dict(outcome_of(take_in(only(rows, head=head)))).values(), rows


def test_months_that_excel_has_cut_are_asked_once_for_their_column(take_in, read_again):
    people = [
        [f"简{at}平", "男", float(f"197{year}.1"), "1993-7-1", "1994-7-1"] for year, at in enumerate("一二三四五六")
    ]
    content = book([HEAD[:5], *people], sheet="东二")
    batch = take_in(content)
    (question,) = batch.questions
    assert batch.questions[question] == ["1月", "10月", ROW_BY_ROW]

    def births(batch):
        rows = [row for row in staged_rows(batch) if row.number]
        return [row.changed["出生年月"][1] if row.action is Action.NEW else None for row in rows]

    assert births(read_again(batch, units={question: "10月"})) == [f"197{year}-10" for year in range(6)]
    batch = read_again(take_in(content), units={question: ROW_BY_ROW})
    assert len(batch.questions) == 6
    asked = dict(zip(batch.questions, ["1月", "10月"], strict=False))
    assert births(read_again(batch, units=asked)) == ["1970-01", "1971-10", None, None, None, None]


def test_a_project_that_is_put_off_is_one_and_one_that_was_given_up_is_none(take_in):
    rows = [["项目名称", "责任单位", "备注"], ["停车场", "樵东村", "延期"], ["路灯", "樵东村", "已取消"]]
    assert outcome_of(take_in(book(rows), "projects")) == [("停车场", Action.NEW), ("路灯", Action.ERROR)]


def test_meetings_that_nobody_attended_are_no_records(take_in):
    rows = [["支部", "日期", "类别", "议题", "应到", "实到", "备注"]]
    rows += [["东二", "2025-2-5", "支委会", "甲", 3, 0, None], ["东二", "2025-3-5", "支委会", "乙", 3, 3, "因台风取消"]]
    rows += [["东二", "2025-4-5", "支委会", "传达取消年终检查的通知", 3, 3, None]]
    found = [row.action for row in staged_rows(take_in(book(rows), "meetings_workbook"))]
    assert found == [Action.CONFLICT, Action.ERROR, Action.NEW]


def test_who_left_an_office_does_not_take_it_again(take_in):
    rows = [["支部", "姓名", "职务", "任职时间", "备注"], ["东二", "苏雪梅", "组织委员", "2025.1.1", "已免职"]]
    assert outcome_of(take_in(book(rows), "posts")) == [("苏雪梅", Action.ERROR)]
