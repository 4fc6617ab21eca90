"""A judge on foot, with a phone and without a network: whatever happens, each mark arrives once."""

from socket import SHUT_RDWR
from threading import Event

from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys.judging import begun, calm, card, line, marks_of, tap, versions
from tests.support.machine import PATIENCE
from xiqiao.appraisal.sheets.models import ScoreSheet


class TestScoring:
    def test_each_kind_of_mark_and_its_reason_can_be_entered_with_one_tap(self, gu, house):
        gu.step("empty")
        for title in ("场所面积与安全", "功能布置"):  # one that has to wait is passed over
            gu.follow("下一未评项")
            expect(card(gu, title)).to_be_focused()
        for title, name in (
            ("服务清单", "A"),
            ("值班在岗", "是"),
            ("党员联系户", "5 次"),
            ("三会一课", "8"),
            ("公开栏", "−2"),
        ):
            tap(gu, title, name)
        for reason in ("内容过期", "资料不全", "资料不全"):
            tap(gu, "公开栏", reason)
        expect(card(gu, "公开栏").locator("[data-reason]")).to_have_value("内容过期")
        line(gu, "已保存")
        gu.step("filled")
        assert marks_of(house.app) == {
            "服务清单": "A",
            "值班在岗": "是",
            "党员联系户": "5",
            "三会一课": "8",
            "公开栏": "2",
        }

    def test_submitting_by_keyboard_waits_until_pending_marks_are_saved(self, gu, house):
        held = []
        gu.context.route("**/marks/*", lambda route: held.append(route), times=1)
        field = card(gu, "站点标识").locator("input[data-entry]")
        field.focus()
        gu.page.keyboard.type("0.5")
        radio = card(gu, "无障碍与适老").locator("input[type=radio]").first
        radio.focus()
        gu.page.keyboard.press("Space")
        gu.page.keyboard.press("ArrowRight")
        gu.page.get_by_role("button", name="提交", exact=True).press("Enter")
        gu.sees("正在保存，存好就到提交页…")
        gu.step("on-its-way")
        held[0].continue_()
        gu.arrives("提交评分表")
        assert marks_of(house.app) == {"无障碍与适老": "B", "站点标识": "0.5"}


class TestWithoutANetwork:
    def test_unsent_marks_are_kept_for_their_judge_when_the_session_expires(self, gu, house):
        """Somebody else uses the tablet before the judge signs in again."""
        gu.end_session("gu")
        tap(gu, "无障碍与适老", "B")
        expect(gu.page.get_by_role("dialog")).to_contain_text("填写的内容会自动保存")
        line(gu, "待上传 1")
        calm(gu)
        gu.step("expired")
        begun(gu.enter("mai"))
        line(gu, "已保存")
        expect(card(gu, "无障碍与适老").locator("input:checked")).to_have_count(0)
        assert (marks_of(house.app, "gu"), marks_of(house.app, "mai")) == ({}, {})
        gu.enter("gu").open("/sheets/day")
        line(gu, "已保存")
        assert marks_of(house.app, "gu") == {"无障碍与适老": "B"}

    def test_pressing_a_link_or_button_while_offline_shows_a_notice_on_the_score_sheet(self, gu):
        tap(gu, "无障碍与适老", "B")
        line(gu, "已保存")
        with gu.without_network():
            gu.page.locator("a.back:visible").first.click()
            gu.sees("这一页要有网络才打得开")
            gu.press("提交")
            gu.sees("有网络时再按提交")
            expect(card(gu, "无障碍与适老")).to_be_visible()
            expect(gu.page.locator("html")).to_have_css("overscroll-behavior-y", "contain")
        expect(gu.page.locator("html")).to_have_css("overscroll-behavior-y", "auto")
        calm(gu)

    def test_unsent_marks_can_be_exported_to_a_file_and_imported(self, gu, house):
        gu.context.route("**/marks/**", lambda route: route.abort())
        tap(gu, "无障碍与适老", "B")
        line(gu, "待上传 1")
        calm(gu)
        gu.open("/leave")
        gu.sees("还有 1 项评分没有上传")
        calm(gu)
        gu.step("leaving")
        with gu.page.expect_download() as waiting:
            gu.press("导出到文件")
        path = waiting.value.path()
        gu.page.get_by_label("放弃这些评分，或者已经导出，退出").check()
        gu.press("放弃并退出")
        gu.arrives("登录")
        calm(gu)
        gu.enter("gu").open("/sheets/import")
        gu.page.locator("input[type=file]").set_input_files(
            {"name": "评分.json", "mimeType": "application/json", "buffer": path.read_bytes()}
        )
        gu.press("导入")
        gu.sees("导入结果")
        gu.step("imported")
        assert marks_of(house.app) == {"无障碍与适老": "B"}

    def test_lost_response_creates_no_duplicate_mark_or_sheet(self, gu, house):
        stored, is_cut_off, respond = [], Event(), house.server.app

        def break_off(environ, start_response):
            said = respond(environ, start_response)
            if "/marks/" in environ["PATH_INFO"]:
                stored.append(marks_of(house.app))
                is_cut_off.set()
                environ["werkzeug.socket"].shutdown(SHUT_RDWR)
                raise ConnectionResetError
            return said

        house.server.app = break_off
        tap(gu, "无障碍与适老", "B")
        line(gu, "待上传 1")
        assert is_cut_off.wait(PATIENCE)
        assert stored[0] == {"无障碍与适老": "B"}, "the phone has not heard of it"
        tap(gu, "公开栏", "−1")
        line(gu, "待上传 2")
        house.server.app = respond
        gu.page.evaluate("window.dispatchEvent(new Event('online'))")  # it may have tried by itself already
        line(gu, "已保存")
        calm(gu)
        assert marks_of(house.app) == {"无障碍与适老": "B", "公开栏": "1"}
        assert versions(house.app) == 2
        assert len(house.ask(select(ScoreSheet.id))) == 1
