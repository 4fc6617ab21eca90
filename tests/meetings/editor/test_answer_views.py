"""The questions of a record: ways in, criticism and hours."""

from io import BytesIO

import pytest
from docx import Document

from tests.calendar.helpers import published
from tests.files.samples import photograph
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import answered, begun
from tests.meetings.helpers import loaded, task_given
from tests.meetings.ready import awaiting
from tests.support.cast import account, unit
from tests.support.days import ago
from xiqiao.calendar.guides.actions import publish_guide, save_guide
from xiqiao.core.clock import now
from xiqiao.documents.blocks import text_of
from xiqiao.meetings.papers.record import first_sheet_blocks
from xiqiao.meetings.records.display import Record
from xiqiao.meetings.workflow.content import content_of, record_of

PAGE = "/meetings/1/minutes"
CRITICISM = "李丽华：何炳坤开展批评不够大胆。"


def is_read_outside(visitor, words):
    return words in visitor("ji").open("/meetings/1")


def test_recording_a_planned_event_takes_five_clicks(visitor, in_db):
    event = in_db(lambda: published("东一", ago(1), kinds=("members_meeting",), place_words="祠堂").id)
    feng = Clerk(visitor("feng"), f"/calendar/events/{event}").press("开始记录")
    assert all(words in feng.page.words for words in ("祠堂 活动安排的地点", "温家兴 书记"))
    feng.visitor.fill_in(PAGE, "/meetings/1/items/1", **{"item1-text": "商量修路。"})
    feng.open(PAGE).press("都对").press("1 人").press("都没有").press("提交主持人确认")
    assert ("待主持人确认" in feng.page, feng.clicks) == (True, 5)


def test_meeting_times_are_optional_but_an_end_time_needs_a_start_time(visitor, in_db):
    assert "请也写开始时间" in begun(visitor, ends="21:00").page
    answered(begun(visitor)).press("都没有").press("登记纸质签字").press("登记签字并定稿")
    assert in_db(lambda: record_of(loaded(1), reads_criticism=True).time_text).endswith("）")


def test_absent_count_must_match_the_ticked_members(visitor, in_db):
    feng = begun(visitor).absent("关树根", "因病").press("3 人")
    assert "现在勾选了 2 人缺席" in feng.page
    assert in_db(lambda: {line.presence for line in loaded(1).attendance}) == {None}
    feng.press("缺席 2 人，其余 8 人到会")
    assert "应到 10 人，实到 8 人，缺席 2 人" in feng.page


def test_text_with_new_criticism_is_restricted_until_the_recorder_reviews_it(visitor):
    feng = begun(visitor, CRITICISM)
    assert not is_read_outside(visitor, "不够大胆")
    liang = Clerk(visitor("liang"), PAGE)
    assert "不够大胆" not in liang.page
    liang.visitor.post("/meetings/1/answers", status=409, question="criticism", value="no")
    stale = Clerk(feng.visitor, PAGE)
    feng.press("没有", "criticism").press("保存", "items", **{"item1-text": f"{CRITICISM}商量修路。"})
    assert is_read_outside(visitor, "不够大胆")
    feng.press("保存", "items", **{"item1-text": f"{CRITICISM}何炳坤作了自我批评。"})
    assert "批评意见" in feng.open_questions
    assert "原文或回答刚刚改过" in stale.press("没有", "criticism").page
    feng.press("有", "criticism").press("保存", "items", **{"item1-text": "不够大胆。"})
    assert not is_read_outside(visitor, "不够大胆")


def test_recorder_can_mark_undetected_criticism_by_hand(visitor):
    begun(visitor, "何炳坤太懒。").press("有对个人的批评意见")
    assert not is_read_outside(visitor, "太懒")


def test_life_meeting_stays_restricted_even_if_the_recorder_answers_no_criticism(visitor):
    feng = begun(visitor, "何炳坤太懒。", "组织生活会")
    for question in ("criticism", "neither"):
        feng.visitor.post("/meetings/1/answers", status=303, question=question, value="no")
    feng.press("保存", "items")
    assert not is_read_outside(visitor, "太懒")


def test_record_check_page_does_not_quote_restricted_text_to_outsiders(visitor):
    answered(begun(visitor, f"关树根住院请假。{CRITICISM}")).press("有", "criticism").press("没有表决")
    liang = Clerk(visitor("liang"), PAGE).press("提交主持人确认")
    assert (liang.differences, "住院" in liang.page, "记录无误" in liang.offers()) == (["1. 出席情况"], False, False)


def test_photographed_minutes_serve_as_content_and_start_restricted(visitor, in_db):
    pages = [(BytesIO(photograph(colour)), f"{colour}.jpg") for colour in ("red", "green")]
    feng = begun(visitor, "", file=pages)
    visitor("ji").open("/meetings/1/files/1", 403)
    answered(feng).press("都没有").press("登记纸质签字").press("登记签字并定稿")
    visitor("ji").open("/meetings/1/files/1")
    paper = Document(BytesIO(feng.visitor.open("/meetings/1/documents/record.docx").response.data))
    assert [shape.width.mm > 100 for shape in paper.inline_shapes] == [True, True]


@pytest.mark.parametrize(("answers", "printed"), [(["都没有"], 1), (["有对个人的批评意见", "没有表决"], 0)])
def test_yearbook_prints_photographed_minutes_unless_they_contain_criticism(answers, printed, visitor, in_db):
    feng = answered(begun(visitor, "", file=[(BytesIO(photograph("red")), "记录本.jpg")]))
    for button in (*answers, "登记纸质签字", "登记签字并定稿"):
        feng = feng.press(button)
    branch_id = in_db(lambda: unit("东一").id)
    book = Document(BytesIO(feng.visitor.open(f"/meetings/books/{branch_id}/book.docx").response.data))
    assert len(book.inline_shapes) == printed


def test_photographed_minutes_are_still_printed_after_a_task_note_is_added(visitor, in_db):
    in_db(lambda: task_given("东一", day=ago(20)))
    feng = begun(visitor, "", file=[(BytesIO(photograph("red")), "记录本.jpg")])
    note = feng.tree.xpath("//*[@class='followed']//textarea")[0]
    feng.press("保存", note.name.removesuffix("-text"), **{note.name: "都已办完。"})
    paper = Document(BytesIO(feng.visitor.open("/meetings/2/documents/record.docx").response.data))
    assert "都已办完。" in [paragraph.text for paragraph in paper.paragraphs]
    assert len(paper.inline_shapes) == 1


def test_a_word_file_becomes_the_text_with_its_tables_and_numbers(visitor):
    document = Document()
    document.add_paragraph().add_run("会议记录").bold = True
    table = document.add_table(2, 2)
    table.cell(0, 0).text, table.cell(0, 1).text = "时间", "2026年9月21日"
    table.cell(1, 0).merge(table.cell(1, 1)).text = "修路\n装灯"
    for words in ("先量", "再修"):
        numbers = document.add_paragraph(words)._p.get_or_add_pPr().get_or_add_numPr()
        numbers.get_or_add_numId().val = document.styles["List Number"].element.pPr.numPr.numId.val
    document.save(content := BytesIO())
    feng = Clerk(visitor("feng"), "/meetings/new").press("读取原文", file=[(BytesIO(content.getvalue()), "记录.docx")])
    assert feng.tree.get_element_by_id("text").value.split() == [
        "[粗]会议记录[/粗]", "[表格]", "时间｜2026年9月21日", "修路[换行]装灯｜[并左]", "[/表格]", "1.", "先量", "2.", "再修",
    ]  # fmt: skip
    assert feng.offers("days")[0].startswith("2026年9月21日")


@pytest.mark.parametrize("name", ["记录.doc", "记录.wps"])
def test_legacy_word_file_is_refused_with_advice_and_the_text_is_kept(name, visitor):
    feng = begun(visitor, "已写的", file=[(BytesIO(b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" * 9), name)])
    assert (feng.page.status, "另存为 .docx" in feng.page, "已写的" in feng.page) == (422, True, True)


def test_lecturer_is_checked_against_the_text_and_can_be_corrected(visitor, in_db):
    feng = (
        answered(begun(visitor, "主讲人：党校王老师。", "党课"))
        .press("温家兴", "lecturer")
        .press("都没有")
        .press("提交主持人确认")
    )
    assert feng.differences == ["1. 授课人|主讲人：党校王老师|温家兴"]
    feng.press("改为党校王老师")
    assert "授课人：党校王老师" in in_db(lambda: text_of(first_sheet_blocks(Record(content_of(loaded(1))))))


def test_record_with_an_earlier_layout_is_printed_as_it_was_signed(visitor, in_db):
    begun(visitor, "应到10人，实到4人。\n上党课，主讲人：王老师。", "党课")
    content = in_db(lambda: content_of(loaded(1)))

    def paper(layout):
        return in_db(lambda: text_of(first_sheet_blocks(Record(content | {"layout": layout}))))

    now, before = paper(8), paper(7)
    assert ("实到4人" in now, "授课人：王老师" in now) == (True, False)
    assert ("实到4人" in before, "授课人：王老师" in before) == (False, True)


def test_record_submitted_before_the_upgrade_is_checked_only_if_it_is_returned(visitor, in_db):
    with in_db:
        meeting = awaiting("东一")
        meeting.sitting.items[-1].text = "赞成7票，反对1票。"
        meeting.answers = None
    wen = Clerk(visitor("wen"), "/meetings/1/confirmation")
    assert wen.red_buttons == ["确认定稿"]
    wen.visitor.fill_in("/meetings/1/giving-back", note="再看看")
    assert len(wen.open("/meetings/1/check").differences) == 1


def test_editor_suggests_the_monthly_guide_topic_for_a_party_day(visitor, in_db):
    def party_day(day, topic):
        guide = save_guide(day.year, day.month, {"topic": topic}, version=None, by=account("zhou"))
        publish_guide(guide, by=account("zhou"), at=now())
        return published("东一", day).id

    in_db(lambda: party_day(ago(540), "学雷锋"))
    event = in_db(lambda: party_day(ago(500), "守护河涌"))
    feng = Clerk(visitor("feng"), f"/calendar/events/{event}").press("开始记录")
    assert ("学雷锋" in feng.page, in_db(lambda: loaded(1).sitting.minutes.subjects or "")) == (False, "")
    assert "守护河涌 当月主题" in feng.page.words
    feng.press("都对")
    assert in_db(lambda: loaded(1).sitting.minutes.subjects) == "守护河涌"
