"""Conflicting, refused and unsent marks: the judge decides, and nothing is replaced in silence."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys.hands import go_on
from tests.journeys.judging import calm, card, line, marks_of, tap
from tests.support.cast import person
from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Inapplicable, Judge
from xiqiao.appraisal.panel.models import Absence
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.queries import judged_indicators, whole_sheets
from xiqiao.core.clock import now
from xiqiao.core.db import db


class TestTwoMarksOfOneIndicator:
    def test_quick_successive_taps_by_one_judge_cause_no_conflict(self, gu, house):
        """The second tap comes after the mark was stored and before the page has the response."""
        gu.page.evaluate("""() => {
            const marks = window.xiqiao.marks, settle = marks.settle;
            const again = [...document.querySelectorAll('fieldset.score-card')]
                .find(card => card.textContent.includes('公开栏')).querySelector('input[value="2"]');
            marks.settle = (...all) => settle(...all).then(record => {
                if (record && record.state === 'saved') { marks.settle = settle; again.click(); }
                return record;
            });
        }""")
        tap(gu, "公开栏", "−1")
        line(gu, "已保存")
        expect(card(gu, "公开栏").locator("input:checked")).to_have_value("2")
        assert marks_of(house.app) == {"公开栏": "2"}

        # B is saved; C, tapped by mistake, hangs on the way, and arrives when B was tapped again.
        tap(gu, "无障碍与适老", "B")
        line(gu, "已保存")
        gu.context.route("**/marks/**", lambda route: route.abort())
        with gu.context.expect_event("requestfailed", lambda request: "/marks/" in request.url) as hanging:
            tap(gu, "无障碍与适老", "C")
        late = hanging.value
        line(gu, "待上传 1")
        gu.context.unroute("**/marks/**")
        tap(gu, "无障碍与适老", "B")
        line(gu, "已保存")
        names = ("x-csrftoken", "x-drawn-for", "content-type", "hx-request")
        said = {"method": "POST", "body": late.post_data, "headers": {each: late.headers[each] for each in names}}
        response = gu.page.evaluate(
            "([url, said]) => fetch(url, said).then(response => response.status)", [late.url, said]
        )
        calm(gu)
        assert response == 409
        assert marks_of(house.app) == {"公开栏": "2", "无障碍与适老": "B"}

    def test_offline_mark_needs_confirmation_before_overwriting_a_newer_mark(self, gu, walker, house):
        """The newer mark has the value that the phone tried to send before."""
        computer = walker("gu")
        computer.open("/sheets/1")
        with gu.without_network():
            tap(gu, "无障碍与适老", "C")
            line(gu, "待上传 1")
            gu.comes_true("xiqiao.marks.mine().then(all => all[0].tried.length > 0)")
            tap(gu, "无障碍与适老", "A")
            tap(computer, "无障碍与适老", "C")
            line(computer, "已保存")
        gu.sees("您填的：A 2 分　已保存的：C 0.66 分")
        calm(gu)
        gu.step("both")
        assert marks_of(house.app) == {"无障碍与适老": "C"}
        gu.press("保留我填的")
        line(gu, "已保存")
        assert marks_of(house.app) == {"无障碍与适老": "A"}

    def test_latest_mark_wins_when_a_judge_scores_in_two_browser_tabs(self, gu, house):
        """A in one tab, then D in the other, both without a network; a reason in the first one changes no mark."""
        first, second = gu.page, gu.context.new_page()
        second.goto("/sheets/1")
        with gu.without_network():
            tap(gu, "无障碍与适老", "A")
            line(gu, "待上传 1")
            gu.page = second
            tap(gu, "无障碍与适老", "D")
            line(gu, "待上传 1")
        line(gu, "已保存")
        gu.page = first
        gu.page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
        expect(card(gu, "无障碍与适老").locator("input:checked")).to_have_value("D")
        line(gu, "已保存")
        card(gu, "无障碍与适老").locator("[data-why] > summary").click()
        go_on(card(gu, "无障碍与适老").locator("[data-reason]"), "没有坡道")
        line(gu, "正在保存")
        line(gu, "已保存")
        calm(gu)
        assert marks_of(house.app) == {"无障碍与适老": "D"}


class TestWhatWasRefused:
    def test_refused_mark_can_be_resent_or_discarded(self, gu, house):
        """The judge was marked as absent by mistake while the phone was offline."""

        def judge(session):
            found = select(Judge).join(Account, Account.id == Judge.account_id).where(Account.login == "gu")
            return session.scalars(found).one().id

        with gu.without_network():
            tap(gu, "无障碍与适老", "B")
            line(gu, "待上传 1")
            house.change(
                lambda session: session.add(
                    Absence(judge_id=judge(session), station_id=1, reason="没看到人", by_name="林", at=now())
                )
            )
        line(gu, "1 项没有收")
        house.change(lambda session: session.delete(session.get(Absence, (judge(session), 1))))
        card(gu, "无障碍与适老").get_by_role("button", name="重新上传").click()
        line(gu, "已保存")
        calm(gu)
        assert marks_of(house.app) == {"无障碍与适老": "B"}

        field = card(gu, "站点标识").locator("input[data-entry]")
        field.fill("0.5")
        line(gu, "已保存")
        card(gu, "站点标识").evaluate("card => { card.dataset.limits = '{}'; }")  # so that only the server refuses
        field.fill("0.3")
        line(gu, "1 项没有收")
        with gu.without_network():
            card(gu, "站点标识").get_by_role("button", name="放弃").click()
            line(gu, "已保存")
            expect(field).to_have_value("0.5")
        calm(gu)

    def test_refused_mark_for_an_inapplicable_indicator_can_be_discarded(self, gu, house):
        with gu.without_network():
            card(gu, "无障碍与适老").locator("[data-why] > summary").click()
            go_on(card(gu, "无障碍与适老").locator("[data-reason]"), "坡道太陡")
            tap(gu, "无障碍与适老", "B")
            line(gu, "待上传 1")
            gu.page.goto("about:blank")

            def declare(session):
                (found,) = session.scalars(select(Indicator).where(Indicator.title == "无障碍与适老"))
                session.add(
                    Inapplicable(
                        station_id=1, indicator_id=found.id, reason="没有坡道", minute="", by_name="林", at=now()
                    )
                )

            house.change(declare)
        gu.open("/sheets/1")
        gu.sees("B（坡道太陡）。“无障碍与适老”对东一服务站不适用")
        gu.press("提交")
        gu.arrives("提交评分表")
        gu.page.get_by_role("button", name="放弃：东一服务站").click()
        line(gu, "已保存")
        calm(gu)


class TestHandingIn:
    def test_sheet_submission_waits_for_unsent_marks(self, gu, house):
        with house.app.app_context():
            (sheet,) = db.session.scalars(whole_sheets())
            for indicator in judged_indicators(sheet.station.round):
                entry = {"tier": "A", "yesno": "是", "survey": "8,1"}.get(indicator.kind.value, "0")
                enter_mark(sheet, indicator, MarkEntry(entry, "都好"), by=person("gu"), at=now())
            db.session.commit()
        gu.open("/sheets/1")
        gu.context.route("**/marks/**", lambda route: route.abort())
        tap(gu, "无障碍与适老", "D")
        line(gu, "待上传 1")
        gu.press("提交")
        gu.sees("还有 1 项没有上传")
        gu.context.unroute("**/marks/**")
        gu.page.evaluate("window.dispatchEvent(new Event('online'))")
        line(gu, "已保存")
        gu.sees_not("还有 1 项没有上传")

        gu.context.route("**/marks/**", lambda route: route.abort())
        tap(gu, "无障碍与适老", "C")
        line(gu, "待上传 1")
        gu.open("/sheets/1/submission")
        line(gu, "待上传 1")
        expect(gu.page.get_by_role("button", name="确认提交")).to_be_disabled()
        gu.context.unroute("**/marks/**")
        gu.page.get_by_text("立即上传", exact=True).dispatch_event("click")  # hidden by now if it went by itself
        expect(gu.page.get_by_role("button", name="确认提交")).to_be_enabled()
        gu.press("确认提交")
        gu.sees("改好以后要再提交")
        calm(gu)
        gu.step("locked")
        assert marks_of(house.app)["无障碍与适老"] == "C"
