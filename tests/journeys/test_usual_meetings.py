"""Recording a meeting with the keyboard and few clicks."""

from collections import Counter
from io import BytesIO

from docx import Document
from playwright.sync_api import expect
from sqlalchemy import select, update

from tests.calendar.helpers import bring_home, published
from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph, tab_to, type_over
from tests.meetings.editor.clerk import minutes
from tests.meetings.helpers import started
from tests.members.people import enrol
from tests.support.days import ago
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.files.settings import DOCX
from xiqiao.meetings.attendance.models import AbsenceReason, Attendance, Presence
from xiqiao.meetings.models import Task
from xiqiao.meetings.votes.models import Vote

MINUTES = """关树根年老体弱请假，潘秀珍到镇里开会请假，其余同志都到会。
一、晒谷场的改建方案
温家兴通报了改建的初步方案。黄国权说，排水要先做。
经举手表决，赞成6票，反对1票，没有弃权，方案通过。
二、要办的事
方案由冯月好张榜公布，年底前。旧电线由罗耀祥负责更换，年底前完成。
建议开春后由黄国权牵头修路，下次再议。"""


def answer(clerk, question, words):
    clerk.page.locator(f"#{question}").get_by_role("button", name=words).first.click()
    clerk.waits_for(clerk.page.locator(f"#{question}.done"))


def test_attendance_is_marked_with_one_key_for_each_person(walker, house):
    with house.app.app_context():
        meeting = started("东一").id
    feng = walker("feng").open(f"/meetings/{meeting}/attendance")
    count = feng.page.locator(".person").count()
    feng.page.locator(".person input").first.focus()
    feng.page.keyboard.type("113")
    feng.sees("1 因病，2 公出，3 外出务工")
    feng.step("reason")
    feng.page.keyboard.type("2" + "1" * (count - 3))
    expect(feng.page.locator("#sheet-answer .saved")).to_be_visible()
    feng.press("保存")
    feng.arrives("十一月党员大会")
    marks = house.ask(select(Attendance.presence).where(Attendance.meeting_id == meeting))
    assert Counter(marks) == {Presence.PRESENT: count - 1, Presence.ABSENT: 1}
    assert house.ask(select(Attendance.absence).where(Attendance.presence == Presence.ABSENT)) == [AbsenceReason.DUTY]


def test_a_meeting_with_an_absence_a_vote_and_a_task_is_recorded_on_one_page(walker, house):
    with house.app.app_context():
        bring_home()
        db.session.commit()
    feng = walker("feng").open("/meetings/new?unit=4")
    main = feng.page.locator("#main")
    main.get_by_text("支部党员大会", exact=True).click()
    feng.page.locator("#day").fill("昨天")
    tab_to(feng.field("开始"), "1930")
    tab_to(feng.field("结束"), "2100")
    feng.field("原文").fill("时间：2026年5月8日9:00")
    feng.sees("2026年5月8日（周五）")
    feng.field("原文").fill("")
    expect(feng.page.locator("#days button")).to_have_count(1)
    assert [feng.page.locator(field).input_value() for field in ("#day", "#starts")] == ["昨天", "1930"]
    feng.press("开始记录")
    feng.arrives("支部党员大会")

    feng.fill("其他地点", "服务站二楼")
    feng.page.keyboard.press("Enter")
    feng.waits_for(feng.page.locator("#ask-place.done"))
    answer(feng, "ask-chair", "温家兴")
    answer(feng, "ask-recorder", "冯月好")
    main.locator("#attendance").get_by_text("关树根", exact=True).first.click()
    main.get_by_role("group", name="关树根：").get_by_text("因病", exact=True).click()
    feng.press("缺席 1 人，其余 9 人到会")
    feng.sees("应到 10 人，实到 9 人，缺席 1 人")
    type_over(feng.page.locator("#items textarea[name$=text]:visible"), "讨论麦小苗转正。")
    expect(feng.page.locator("#items .saved")).to_be_visible()

    main.get_by_text("有表决或选举").click()
    feng.follow("预备党员转正", within="#main")
    vote = feng.page.locator("#new-vote")
    vote.get_by_text("会上确实表决了").click()
    type_over(feng.field("赞成"), "7")
    tab_to(feng.field("反对"), "1")
    expect(vote).to_contain_text("，通过。")
    feng.step("vote")
    feng.press("保存表决")
    expect(feng.page.locator("#voting")).to_contain_text("麦小苗转为正式党员")

    answer(feng, "ask-votes", "此外都没有")

    main.get_by_text("交办一项任务").click()
    feng.fill("任务", "把村口的路量好")
    tab_to(feng.field("责任人"), "何炳坤")
    tab_to(feng.field("期限"), "月底")
    feng.page.keyboard.press("Enter")
    expect(feng.page.locator("#tasks .done")).to_have_count(1)
    expect(feng.field("任务")).to_be_focused()
    feng.page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
    expect(feng.field("任务")).to_be_focused()  # also after the frame in which other answers lead on
    expect(feng.page.locator("#missing")).to_have_count(0)
    feng.step("written")


def test_record_can_be_created_from_pasted_minutes_and_photographs(walker, house):
    with house.app.app_context():
        earlier = update(Event).where(Event.day < today())  # the dashboard asks for this record alone
        db.session.execute(earlier.values(state=EventState.DRAFT, published_at=None))
        published("东一", ago(1), kinds=("members_meeting",), title="议事", starts="19:30", ends="21:00")
    feng = walker("feng").open("/")
    feng.page.get_by_role("link", name="请记录：议事").click()
    feng.press("开始记录")
    feng.waits_for(feng.page.locator("#items"))
    expect(feng.page.locator("#items textarea[name$=text]:visible")).to_be_focused()
    feng.page.keyboard.insert_text(MINUTES)
    proposals = feng.page.locator("#rows [id^=proposal-]:not(.done)")
    expect(proposals).to_have_count(3)
    feng.step("proposals")
    expect(feng.page.locator(".proposed .value b")).to_contain_text(["东一党群服务站", "温家兴", "冯月好", "关树根"])
    feng.press("都对，记入这 4 项")
    feng.page.get_by_role("group", name="潘秀珍：").get_by_text("公出", exact=True).click()
    feng.waits_for(feng.page.locator("#attendance.done"))
    feng.fill("表决事项", "晒谷场的改建方案")
    assert proposals.first.locator("b").evaluate("figures => figures.getClientRects().length") == 1
    for left, words in ((2, "记为党员大会决议"), (1, "记入任务"), (0, "记入任务")):
        proposals.get_by_role("button", name=words).first.click()
        expect(proposals).to_have_count(left)
    answer(feng, "ask-votes", "此外都没有")
    with feng.page.expect_file_chooser() as chooser:
        feng.page.get_by_text("＋加照片").click()
    chooser.value.set_files([noisy_photograph(number, (200, 250)) for number in (1, 2)])
    expect(feng.page.locator("#photographs img")).to_have_count(2)
    feng.step("taken")
    feng.press("提交主持人确认")
    feng.sees("待温家兴确认")
    assert house.ask(select(Vote.in_favour)) == [6]
    assert house.ask(select(Task.owner_name).order_by(Task.id)) == ["冯月好", "罗耀祥"]


def test_recording_a_simple_meeting_takes_seven_clicks_and_no_typing(walker):
    feng = walker("feng").open("/")
    feng.follow("记录会议", within="#main")
    expect(feng.field("原文")).to_be_focused()
    feng.page.keyboard.insert_text(minutes("day-in-title"))
    feng.sees("2026年6月29日（周一）")
    feng.page.get_by_text("支部党员大会", exact=True).click()
    feng.step("pasted")
    expect(feng.page.locator("#day")).to_have_value("2026-06-29")
    feng.press("开始记录")
    feng.arrives("支部党员大会")
    feng.step("questions")
    feng.press("都对，记入这 3 项")
    feng.waits_for(feng.page.locator("#ask-place.done"))
    answer(feng, "attendance", "缺席 1 人")
    answer(feng, "ask-votes", "都没有")
    feng.step("ready")
    feng.press("提交主持人确认")
    feng.sees("待温家兴确认")


def test_recorder_can_mark_twelve_of_fifty_members_absent_on_a_phone(walker, house):
    names = [
        f"{family}{given}"
        for family in "赵钱孙吴郑"
        for given in ("春兰", "夏莲", "秋菊", "冬梅", "志远", "国华", "建平", "永康")
    ]
    with house.app.app_context():
        bring_home()
        for name in names:
            enrol(name, short="东一")
        db.session.commit()
    ill, away = "、".join(names[:6]), "、".join(names[6:12])
    feng = walker("feng", size=PHONE).open("/meetings/new")
    feng.field("原文").fill(
        f"地点：祠堂\n主持人：李丽华\n应到50人，实到38人。{ill}因病请假，{away}外出务工。\n一、商量修路。"
    )
    feng.page.get_by_text("支部党员大会", exact=True).click()
    feng.step("entry")
    feng.page.get_by_role("button", name="今天").click()
    feng.press("开始记录")
    feng.arrives("支部党员大会")
    feng.step("questions")
    for row, count in (("主持人", 2), ("出席情况", 1)):
        feng.follow(f"修改 {row}")
        feng.sees(f"原文写明的 {count} 项")
    feng.press("都对，记入这 1 项")
    feng.waits_for(feng.page.locator("#ask-place.done"))
    feng.page.locator("#ask-chair summary").click()
    feng.fill("其他主持人", "温家兴")
    answer(feng, "ask-chair", "确定")
    answer(feng, "ask-recorder", "冯月好")
    feng.step("ticked")
    answer(feng, "attendance", "缺席 12 人，其余 38 人到会")
    answer(feng, "ask-votes", "都没有")
    feng.press("提交主持人确认")
    feng.arrives("提交前核对")
    feng.step("check")
    feng.press("记录无误")
    feng.sees("没有待核对的地方")
    feng.press("提交主持人确认")
    feng.sees("待温家兴确认")
    wen = walker("wen", size=PHONE).open("/meetings/1/confirmation")
    wen.sees("请留意：主持人与原文不一致")
    wen.step("chair")
    reasons = house.ask(select(Attendance.absence).where(Attendance.presence == Presence.ABSENT))
    assert Counter(reasons) == {AbsenceReason.ILLNESS: 6, AbsenceReason.WORK_AWAY: 6}


def test_new_meeting_form_reads_a_word_file_and_keeps_photographs_after_an_error(walker):
    document = Document()
    document.add_paragraph(minutes("summary-decisions"))
    document.save(content := BytesIO())
    feng = walker("feng").open("/meetings/new")
    feng.page.locator("#file").set_input_files({"name": "记录.docx", "mimeType": DOCX, "buffer": content.getvalue()})
    feng.sees("2026年10月20日（周二）")
    expect(feng.page.locator("#days")).to_be_hidden()
    feng.page.get_by_text("支部党员大会", exact=True).click()
    feng.press("开始记录")
    feng.arrives("支部党员大会")
    feng.open("/meetings/1/documents/minutes").page.get_by_text("换成太阳能灯").click()
    expect(feng.page.locator("#summary")).to_contain_text("换成太阳能灯")
    feng.step("summary")

    feng.open("/meetings/new").page.locator("#file").set_input_files([noisy_photograph(1, (600, 800))])
    feng.page.get_by_role("button", name="今天").click()
    feng.press("开始记录")
    feng.sees("请选择会议类别")
    feng.page.get_by_text("支委会", exact=True).click()
    feng.press("开始记录")
    feng.waits_for(feng.page.get_by_alt_text("记录本第 1 页"))
    feng.step("book")


def test_question_about_self_criticism_can_be_answered_after_adding_a_photograph(walker):
    feng = walker("feng", size=PHONE).open("/meetings/new")
    feng.page.get_by_text("支委会", exact=True).click()
    feng.page.get_by_role("button", name="今天").click()
    feng.press("开始记录")
    feng.arrives("支委会")
    feng.page.locator("#photographs input[type=file]").set_input_files([noisy_photograph(1, (600, 800))])
    feng.sees("已添加 1 张")
    feng.page.locator("#criticism").get_by_role("button", name="没有").click()
    expect(feng.page.locator("#criticism.done")).to_contain_text("没有")
    feng.step("answered")


def test_start_button_stays_on_the_screen_if_the_text_has_many_days(walker):
    feng = walker("feng").open("/meetings/new")
    feng.page.set_viewport_size({"width": 1280, "height": 720})
    feng.field("原文").fill("时间：2026年5月8日9:00\n一、她3月2日申请，3月20日谈话，4月25日得到推荐。")
    feng.sees("4月25日（")
    expect(feng.page.get_by_role("button", name="开始记录")).to_be_in_viewport(ratio=1)
