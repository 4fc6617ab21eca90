"""民主测评: tallies of all members are typed at once."""

from tests.meetings.editor import review
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import begun
from tests.meetings.helpers import loaded
from tests.meetings.votes.helpers import versions
from tests.support.log import logged_facts

URL = "/meetings/1/assessments"


def test_assessment_form_saves_all_tallies_and_can_grade_the_rest_as_qualified(recorder_of, in_db):
    feng = recorder_of(kinds=("member_review",), absent=["关树根"])
    page = feng.open(URL)
    for words in ("到会填测评票的 9 人", "正式党员 9 人", "麦小苗：参加测评，不评定等次"):
        assert words in page
    assert page.form(URL)["fields"]["basic_2"] == ""
    typed = {"excellent_2": "3", "qualified_2": "2", "basic_2": "0", "invalid_2": "1", "grade_2": "excellent"}
    refused = feng.submit(page, URL, status=422, qualified_3="10", **typed)
    assert "多于到会的 9 人" in refused
    assert feng.submit(refused, URL, qualified_3="", others="y").location == "/meetings/1/minutes#assessments"
    assert feng.open(URL).form(URL)["fields"].items() >= typed.items()
    summaries = in_db(lambda: [row.summary_text for row in loaded(1).assessments])
    assert summaries == ["优秀 3、合格 2、废票 1；评定为优秀", *["评定为合格"] * 8]
    assert in_db(lambda: logged_facts("assessment.saved")) == [("冯月好", 9)]
    assert "麦小苗：参加测评，不评定等次" in feng.open("/meetings/1")


def test_rest_can_stay_without_a_grade_and_a_stored_grade_outlasts_that(visitor, in_db):
    def grades():
        return {row.name: row.grade.label for row in loaded(1).assessments}

    feng = begun(visitor, review.TEXT, kind="民主评议党员").press("登记民主测评").press("其余暂不评定")
    assert len(in_db(grades)) == 7
    feng = Clerk(feng.visitor, URL)
    ungraded = feng.tree.xpath("//*[@id='grade-4']//input[@checked]")
    assert [box.getnext().text for box in ungraded] == ["冯月好", "黄国权"]
    ungraded[0].checked = False
    feng.press("保存，其余").open(URL).press("其余暂不评定")
    assert [in_db(grades).get(name) for name in ("冯月好", "黄国权", "温家兴")] == ["合格", None, "优秀"]


def test_concurrent_assessment_edit_shows_both_versions_to_choose_from(visitor, feng, in_db):
    feng.fill_in(URL, excellent_2="3", basic_5="1")
    page = feng.open(URL)
    visitor("wen").fill_in(URL, grade_2="excellent")
    response = feng.submit(page, URL, status=409, basic_3="1")
    assert versions(response) == ["优秀 3", "优秀 3；评定为优秀", "基本合格 1", "没有登记"]
    assert 'href="#excellent_3"' in response
    feng.submit(response, URL, status=303)
    assert in_db(lambda: [row.summary_text for row in loaded(1).assessments]) == ["优秀 3", "基本合格 1", "基本合格 1"]
