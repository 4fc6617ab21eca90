"""Presses before the first response, and responses that get lost: the page must say what its reload says."""

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys import quick_taps as places
from tests.journeys.hands import noisy_photograph
from tests.journeys.quick_taps import assert_same_as_reload, choose, comes_to_rest, lose_response, opened, tap
from tests.support.machine import PATIENCE
from xiqiao.appraisal.sheets.models import SharedMark, SharedOrigin
from xiqiao.files.models import File
from xiqiao.meetings.models import Meeting, RecordFile

PLACE, CHAIR, RECORDER = (f"#ask-{question} .offer" for question in ("place", "chair", "recorder"))
OTHER_CHAIR = "#ask-chair .other [value=何炳坤]"
ABSENTEE = "#attendance [data-counted] > label:has-text('潘秀珍')"
VOTE, TASK = "button:has-text('记为党员大会决议')", "button:has-text('记入任务')"
ATTEND, EXCUSE = (f".answer button:has-text('{label}')" for label in ("参加", "请假"))
#: The page, the controls that are pressed while the server is silent, and what the page then has how often.
ROWS = {
    "three questions": (places.questions, [PLACE, CHAIR, RECORDER], "#ask-place.done, #ask-chair.done, #ask-recorder.done", 3),
    "corrected answer": (places.questions, [CHAIR, OTHER_CHAIR], "#ask-chair .value:has-text('何炳坤')", 1),
    "answer and roll": (places.questions, [RECORDER, "[data-rest]"], "#attendance.done:has-text('实到 10 人')", 1),
    "roll and answer": (places.questions, ["[data-rest]", RECORDER], "#attendance.done, #ask-recorder.done", 2),
    "answer and tick": (places.questions, [RECORDER, ABSENTEE], "[name=ticked]:checked", 1),
    "tick and answers": (places.questions, [ABSENTEE, PLACE, CHAIR], "[name=ticked]:checked, #ask-chair.done", 2),
    "two votes": (places.proposals, [VOTE, f"{VOTE} >> nth=1"], ".vote.entered", 2),
    "corrected vote": (places.proposals, [".vote .aside", VOTE], ".vote.entered", 1),
    "two tasks": (places.proposals, [TASK, f"{TASK} >> nth=1"], "#tasks .done", 2),
    "criticism": (places.proposals, ["#ask-votes [value=y]", "#ask-votes [value=yes]"], "#criticism .value:has-text('限本支部')", 1),
    "check": (places.differences, [VOTE, f"{VOTE} >> nth=1"], VOTE, 0),
    "attachments": (places.attachments, ["#down-1", "button:has-text('删除：丙')"], "#papers li:last-child #up-1", 1),
    "dashboard": (places.dashboard, [ATTEND, EXCUSE], ".replied:text('已回复请假')", 1),
    "card": (places.card, [EXCUSE, ATTEND], ".replied:text('已回复参加')", 1),
}  # fmt: skip


@pytest.mark.parametrize(("place", "controls", "result", "count"), ROWS.values(), ids=ROWS)
def test_page_shows_what_is_stored_after_quick_presses(walker, house, place, controls, result, count):
    person = opened(walker, house, place)
    with house.silent():
        for control in controls:
            tap(person, control)
    expect(person.page.locator(result)).to_have_count(count)
    expect(person.page.locator(".press-note, #notices .bad")).to_have_count(0)
    assert_same_as_reload(person)


def test_forms_wait_while_a_redirect_loads_and_keep_what_is_typed(walker, house):
    gu = opened(walker, house, places.shared_marks)
    first, second = (gu.page.locator("section.item form").nth(number) for number in (0, 1))
    first.locator("[data-entry]").fill("20")
    first.get_by_label("另一位采集人").fill("麦小苗")
    loading = gu.page.evaluate_handle("() => document.querySelectorAll('section.item form')[1]")
    with house.silent():
        first.get_by_role("button", name="保存").click()
        loading.evaluate("""form => document.addEventListener('xiqiao:leaving', () => Promise.resolve().then(() => {
          form.querySelector('[data-entry]').value = '15';
          form.querySelector('[data-entry]').dispatchEvent(new Event('input', { bubbles: true }));
          form.querySelector('[type=submit]').click();
          sessionStorage.waited = form.querySelector('[type=submit]').getAttribute('aria-disabled');
        }))""")
        second.locator("[data-entry]").fill("1")
    expect(gu.page.locator("section.item form")).to_have_count(1)
    expect(first.locator("[data-entry]")).to_have_value("15")
    assert gu.page.evaluate("sessionStorage.waited") == "true"
    comes_to_rest(gu)
    assert house.ask(select(SharedMark.entry).where(SharedMark.origin == SharedOrigin.COLLECTED)) == ["20"]


def test_correction_after_a_press_is_quoted_when_its_form_is_gone(walker, house):
    gu = opened(walker, house, places.shared_marks)
    form = gu.page.locator("section.item form").first
    form.locator("[data-entry]").fill("20")
    form.get_by_label("另一位采集人").fill("麦小苗")
    with house.silent():
        form.get_by_role("button", name="保存").click()
        form.locator("[data-entry]").fill("25")
    expect(gu.page.locator("section.item .press-note")).to_contain_text("（25）没有存上")


def test_upload_and_a_press_take_turns(walker, house):
    feng = opened(walker, house, places.attachments)
    with house.late("/files") as is_stored:
        feng.page.locator("#file").set_input_files(
            {"name": "丁.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.4"}
        )
        assert is_stored.wait(PATIENCE)
        tap(feng, "button:has-text('删除：甲')")
    feng.sees("已删除 甲")
    expect(feng.page.locator("#papers li")).to_contain_text(["乙", "丙", "丁"])


PAGES = [noisy_photograph(number, (60, 80)) for number in (1, 2, 3)]
NAMES = [page["name"] for page in PAGES]
HEICS = [{"name": f"{name}.heic", "mimeType": "image/heic", "buffer": b"\0\0\0\x18ftypheic"} for name in "子丑"]
UPLOADED = select(File.name).where(File.name.startswith("IMG")).order_by(File.id)
CAPTION, CAPTIONS = "#words-1", select(RecordFile.words).order_by(RecordFile.id)
#: The page, its file field, and the end of the URL of the uploads.
UPLOAD_ROWS = {
    "photographs": (places.questions, "#photo", "/photographs"),
    "attachments": (places.attachments, "#file", "/files"),
    "event": (places.own_event, "#file", "/files"),
}


@pytest.mark.parametrize(("place", "field", "path"), UPLOAD_ROWS.values(), ids=UPLOAD_ROWS)
def test_files_chosen_during_an_upload_are_stored_or_named(walker, house, place, field, path):
    feng = opened(walker, house, place)
    with house.late(path) as is_stored:
        choose(feng, field, PAGES[0])
        assert is_stored.wait(PATIENCE)
        choose(feng, field, *HEICS, PAGES[1])
        choose(feng, field, PAGES[2])
    feng.sees("已添加 3 ")
    for heic in HEICS:
        expect(feng.page.locator(".notice", has_text=heic["name"])).to_contain_text("兼容性最佳")
    assert house.ask(UPLOADED) == NAMES


def test_form_that_leaves_the_page_is_held_back_during_an_upload(walker, house):
    feng = opened(walker, house, places.open_tasks)
    with house.late("/photographs") as is_stored:
        choose(feng, "#photo", PAGES[0])
        assert is_stored.wait(PATIENCE)
        tap(feng, ".followed li button")
        feng.sees("照片还在上传")
    feng.sees("已添加 1 张")
    comes_to_rest(feng)
    expect(feng.page.locator(".followed li button")).to_have_count(2)


def test_chooser_stays_shut_during_a_press_and_an_open_one_outlasts_its_field(walker, house):
    feng = opened(walker, house, places.questions)
    choosers = []
    feng.page.on("filechooser", lambda chooser: choosers.append(chooser))
    with feng.page.expect_file_chooser():
        tap(feng, "#photo")
    with house.silent():
        tap(feng, CHAIR)
        tap(feng, "#photo")
        feng.sees("上一步还在发送，请稍后再选文件")
        (chooser,) = choosers
        chooser.set_files(PAGES)
    feng.sees("已添加 3 张")
    feng.sees_not("上一步还在发送")
    expect(feng.page.locator(".shots li")).to_have_count(3)


def test_failed_file_is_named_and_does_not_block_the_next(walker, house):
    feng = opened(walker, house, places.attachments)
    feng.forgiven = ("500", "ERR_FAILED")
    feng.page.evaluate("() => { xiqiao.longer = () => 0; }")
    errors = [{"status": 500, "headers": {"X-Xiqiao": "1"}}] * 3  # a route that expires would race with the next upload
    feng.page.route("**/files", lambda route: route.fulfill(**errors.pop()) if errors else route.continue_())
    choose(feng, "#file", *PAGES[:2])
    feng.sees("已添加 1 个")
    feng.sees(f"{NAMES[0]}：传了几次都没有传上去")
    assert house.ask(UPLOADED) == [NAMES[1]]

    feng.page.on("dialog", lambda dialog: dialog.accept())
    with house.late("/files"):
        choose(feng, "#file", PAGES[2])
        feng.open("/more").sees(f"离开页面时还没有传完{NAMES[2]}")


def test_pages_chosen_one_by_one_all_begin_the_record(walker, house):
    feng = walker("feng").open("/meetings/new")
    choose(feng, "#file", PAGES[0])
    choose(feng, "#file", HEICS[0], PAGES[1])
    expect(feng.page.locator("[name=page]:checked + label")).to_have_text(NAMES[:2])
    feng.sees("子.heic：")


def test_pages_that_are_too_large_are_named_and_do_not_block_the_next_choice(walker, house):
    house.app.config["MAX_CONTENT_LENGTH"] = 30_000
    feng = walker("feng").open("/meetings/new")
    choose(feng, "#file", {"name": "扫描.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.4".ljust(30_000)})
    choose(feng, "#file", PAGES[0])
    feng.sees(f"扫描.pdf、{NAMES[0]}。请")
    for page in PAGES[:2]:
        choose(feng, "#file", page)
    expect(feng.page.locator("[name=page]:checked + label")).to_have_text(NAMES[:2])


def test_enter_in_a_caption_takes_its_turn_after_an_upload(walker, house):
    """The second caption is the value with which the field was rendered."""
    feng = opened(walker, house, places.photographs)
    for number, caption in enumerate(("会场", "")):
        with house.late("/photographs") as is_stored:
            choose(feng, "#photo", PAGES[number])
            assert is_stored.wait(PATIENCE)
            feng.page.locator(CAPTION).fill(caption)
            feng.page.keyboard.press("Enter")
            assert feng.page.locator(".htmx-request").count() == 0
        feng.waits_for(feng.page.locator("#photographs-answer .saved"))
        assert house.ask(CAPTIONS)[0] == caption
    tap(feng, CHAIR)
    feng.waits_for(feng.page.locator("#ask-chair.done"))


def test_turn_ends_when_an_upload_replaces_the_form_that_is_saving(walker, house):
    """Both responses wait for the end of a word in another form."""
    feng = opened(walker, house, places.photographs)
    method = feng.context.new_cdp_session(feng.page)
    with feng.page.expect_response("**/words"), house.late("/photographs") as is_stored:
        choose(feng, "#photo", PAGES[0])
        assert is_stored.wait(PATIENCE)
        feng.page.locator(CAPTION).fill("会场")
        tap(feng, "#main textarea")
        method.send("Input.imeSetComposition", {"text": "sanhui", "selectionStart": 6, "selectionEnd": 6})
    method.send("Input.insertText", {"text": "散会"})
    tap(feng, CHAIR)
    tap(feng, "a:has-text('查看记录')")
    feng.page.wait_for_url("**/meetings/1")
    expect(feng.page.locator("#main")).to_contain_text("散会")
    assert (house.ask(CAPTIONS), house.ask(select(Meeting.chair_name))) == (["会场", ""], ["温家兴"])


def test_turn_ends_and_the_form_works_again_when_rendering_a_response_throws(walker, house):
    feng = opened(walker, house, places.photographs)
    feng.forgiven = ("broken swap", "htmx:")
    break_once = """() => document.addEventListener('htmx:beforeSwap', ({ detail }) => {
      detail.serverResponse = { replace() { throw new Error('broken swap'); } };
    }, { once: true })"""
    feng.page.evaluate(break_once)
    with feng.page.expect_event("pageerror"):
        feng.page.locator(CAPTION).fill("会")
        feng.page.keyboard.press("Enter")
    feng.page.locator(CAPTION).fill("会场")
    feng.page.keyboard.press("Enter")
    feng.waits_for(feng.page.locator("#photographs-answer .saved"))
    assert house.ask(CAPTIONS) == ["会场"]

    feng.page.evaluate(break_once)
    tap(feng, CHAIR)
    feng.sees("不知道办成了没有")
    tap(feng, CHAIR)
    feng.waits_for(feng.page.locator("#ask-chair.done"))


def test_forms_wait_and_keep_their_text_while_a_redirect_to_an_anchor_loads(walker, house):
    feng = opened(walker, house, places.open_tasks)
    tap(feng, "#ask-place .other input.control")
    feng.page.keyboard.insert_text("文化室")
    feng.page.evaluate("""() => addEventListener('popstate', () => {
      const button = document.querySelectorAll('.followed li button')[1];
      sessionStorage.waited = button.getAttribute('aria-disabled');
      button.click();
    })""")
    with feng.page.expect_event("load"):
        tap(feng, ".followed li button")
    assert feng.page.evaluate("sessionStorage.waited") == "true"
    expect(feng.page.get_by_label("其他地点")).to_have_value("文化室")
    expect(feng.page.locator(".followed li button")).to_have_count(1)
    assert_same_as_reload(feng)


def test_ticks_after_a_press_outlast_its_redirect(walker, house):
    feng = opened(walker, house, places.clerks_list)
    for name in ("李丽华", "潘秀珍"):
        tap(feng, f".names label:has-text('{name}')")
        with house.silent():
            tap(feng, "[value=attend]")
            expect(feng.page.locator("[value=excused]")).to_have_attribute("aria-disabled", "true")
            if name == "潘秀珍":
                tap(feng, ".names label:has-text('何炳坤')")
        feng.waits_for(feng.page.locator(f".names label:has-text('{name}'):has-text('参加')"))
    expect(feng.page.locator(".names :checked + label")).to_contain_text(["何炳坤"])
    feng.sees("已选 1 项")
    feng.sees("后来的改动没有保存")
    feng.step("late")
    tap(feng, "[value=excused]")
    feng.waits_for(feng.page.locator(".names label:has-text('何炳坤'):has-text('请假')"))


def test_typing_during_a_response_stays_with_its_focus(walker, house):
    feng = opened(walker, house, places.questions)
    field = feng.page.get_by_label("其他地点")
    with house.silent():
        tap(feng, CHAIR)
        tap(feng, "#ask-place .other input.control")
        field.fill("村部")
    feng.waits_for(feng.page.locator("#ask-chair.done"))
    comes_to_rest(feng)
    feng.page.keyboard.insert_text("二楼")
    feng.page.keyboard.press("Enter")
    expect(feng.page.locator("#ask-place .value > span")).to_have_text("村部二楼")


def test_fold_that_is_opened_during_a_response_stays_open(walker, house):
    feng = opened(walker, house, places.questions)
    with house.silent():
        tap(feng, CHAIR)
        feng.page.get_by_text("勾选线上参加的人").click()
    feng.waits_for(feng.page.locator("#ask-chair.done"))
    expect(feng.page.get_by_text("潘秀珍 线上")).to_be_visible()


def test_typing_in_the_grid_outlasts_its_check(walker, house):
    lin = opened(walker, house, places.office_grid)
    cells = lin.page.locator(".figure-grid input.control")
    cells.nth(0).fill("1")
    with house.silent():
        lin.press("核对")
        cells.nth(1).fill("2")
    lin.sees("重新核对")
    assert [cells.nth(number).input_value() for number in (0, 1)] == ["1", "2"]


def test_thirty_quick_ticks_are_all_stored(walker, house):
    feng = opened(walker, house, places.long_roll)
    names = feng.page.locator("#attendance [data-counted] > label")
    with house.silent():
        tap(feng, CHAIR)
        tap(feng, "#attendance [data-counted] > label")
    for number in range(1, 30):
        names.nth(number).dispatch_event("click")
    comes_to_rest(feng)
    feng.page.reload()
    expect(feng.page.locator("[name=ticked]:checked")).to_have_count(30)


def test_untick_during_a_response_is_saved(walker, house):
    feng = opened(walker, house, places.questions)
    tap(feng, ABSENTEE)
    feng.waits_for(feng.page.locator("#attendance .saved"))
    with house.silent():
        tap(feng, CHAIR)
        tap(feng, ABSENTEE)
    feng.waits_for(feng.page.locator("#ask-chair.done"))
    feng.waits_for(feng.page.locator("#attendance .saved"))
    expect(feng.page.locator("[name=ticked]:checked")).to_have_count(0)
    assert_same_as_reload(feng)


def test_kept_typing_does_not_overwrite_a_value_that_was_stored_meanwhile(walker, house):
    feng = opened(walker, house, places.questions)
    with house.silent():
        tap(feng, CHAIR)
        tap(feng, "#facts [name$=chair_name]")
        feng.page.keyboard.insert_text("何炳坤")
    feng.sees("有人刚刚改过")
    assert house.ask(select(Meeting.chair_name)) == ["温家兴"]


def test_note_about_a_lost_response_stays_until_the_question_is_answered_again(walker, house):
    feng = opened(walker, house, places.questions)
    feng.forgiven, late = ("ERR_FAILED", "htmx:"), []
    feng.page.route("**/answers", lambda route: (late.append(route.request), route.abort()), times=1)
    tap(feng, CHAIR)
    note = feng.page.locator("#ask-chair .press-note")
    expect(note).to_contain_text("“温家兴”没有收到回音")
    tap(feng, PLACE)
    feng.waits_for(feng.page.locator("#ask-place.done"))
    expect(note).to_be_visible()
    feng.step("unknown")
    tap(feng, OTHER_CHAIR)
    feng.waits_for(feng.page.locator("#ask-chair.done"))
    expect(note).to_have_count(0)

    sent = late[0]  # it arrives after all
    response = feng.page.request.fetch(sent.url, method="POST", headers=sent.headers, data=sent.post_data_buffer)
    assert (response.status, house.ask(select(Meeting.chair_name))) == (409, ["何炳坤"])


def test_repeated_autosave_does_not_reload_the_page_before_a_waiting_answer(walker, house):
    """The server responds to the repetition with a redirect."""
    feng = opened(walker, house, places.questions)
    feng.forgiven, held, loads = ("ERR_FAILED", "htmx:"), [], []
    feng.page.on("load", lambda page: loads.append(page))
    feng.page.route("**/absences", lambda route: held.append(route), times=1)
    tap(feng, "[data-rest]")
    tap(feng, CHAIR)
    lose_response(held[0])
    expect(feng.page.locator("#attendance.done, #ask-chair.done")).to_have_count(2)
    expect(feng.page.locator(".press-note")).to_have_count(0)
    assert not loads
    assert_same_as_reload(feng)


def test_waiting_vote_is_not_listed_as_unsaved_after_an_autosave(walker, house):
    feng = opened(walker, house, places.proposals)
    with house.silent():
        tap(feng, TASK)
        tap(feng, "#main textarea")
        feng.page.keyboard.press("Control+End")
        feng.page.keyboard.insert_text("散会。")
        tap(feng, "#ask-votes [value=y]")
        tap(feng, VOTE)
    expect(feng.page.locator(".vote.entered")).to_have_count(1)
    assert_same_as_reload(feng)


def test_last_reply_is_stored_after_two_lost_responses(walker, house):
    hebo = opened(walker, house, places.dashboard)
    hebo.forgiven = ("ERR_FAILED", "htmx:")
    hebo.page.route("**/reply", lose_response, times=2)
    for button, name in ((EXCUSE, "请假"), (ATTEND, "参加")):
        tap(hebo, button)
        expect(hebo.page.locator(".answer .press-note")).to_contain_text(f"“{name}”没有收到回音")
    hebo.step("unknown")
    tap(hebo, EXCUSE)
    hebo.sees("已回复请假")
    assert_same_as_reload(hebo)


def test_message_about_an_earlier_reply_goes_when_the_reply_changes(walker, house):
    hebo = opened(walker, house, places.event)
    tap(hebo, EXCUSE)
    hebo.sees("已回复请假")
    hebo.page.reload()
    hebo.fill("请假原因", "住院")
    with hebo.page.expect_navigation(), house.silent():
        hebo.press("保存原因")
        tap(hebo, ATTEND)
    hebo.sees("已回复参加")
    hebo.sees_not("已回复：请假")


def test_refusal_stays_in_sight_and_the_next_press_says_that_it_was_not_sent(walker, house):
    feng = opened(walker, house, places.questions)
    with house.silent():
        tap(feng, "#ask-place .other button")
        tap(feng, CHAIR)
    expect(feng.page.locator("#ask-chair .press-note")).to_contain_text("没有发出去")
    feng.sees("请先填写")
    assert house.ask(select(Meeting.chair_name)) == [""]


def test_link_waits_for_the_presses_and_a_silent_server_gets_a_sentence(walker, house):
    feng = opened(walker, house, places.questions)
    with house.silent():
        tap(feng, CHAIR)
        tap(feng, OTHER_CHAIR)
        tap(feng, "a:has-text('查看记录')")
        feng.page.evaluate("() => { const now = Date.now; Date.now = () => now() + 11000; }")
        feng.sees("请刷新页面，看看办成了没有")
        feng.look("silent")
    feng.page.wait_for_url("**/meetings/1")
    assert house.ask(select(Meeting.chair_name)) == ["何炳坤"]
