"""Score sheets on devices whose store fails."""

from playwright.sync_api import expect

from tests.journeys.browser_user import PHONE
from tests.journeys.judging import SHORT, begun, calm, hands_in, line, marks_of, prepare, rate, tap


def test_marks_are_saved_even_if_indexeddb_cannot_be_opened(walker, house):
    prepare(house.app)
    gu = walker("gu", size=PHONE)
    gu.context.add_init_script("""IDBFactory.prototype.open = function () {
        const request = { error: new DOMException('disk', 'UnknownError') };
        setTimeout(() => request.onerror && request.onerror(), 0);
        return request;
    };""")
    begun(gu)
    tap(gu, "无障碍与适老", "B")
    line(gu, "已保存")
    gu.errors = []
    assert marks_of(house.app) == {"无障碍与适老": "B"}


def test_a_full_disk_loses_no_mark(gu, house):
    """A mark that does not fit on the disk waits in the page, which says so."""
    with gu.without_network():
        tap(gu, "公开栏", "−1")
        line(gu, "待上传 1")
        gu.page.evaluate("""() => {
            const put = IDBObjectStore.prototype.put;
            IDBObjectStore.prototype.put = function (...all) {
                const request = put.apply(this, all);
                this.transaction.abort();
                return request;
            };
        }""")
        tap(gu, "无障碍与适老", "B")
        line(gu, "待上传 2，本机不能保存，请不要关闭这一页")
    line(gu, "已保存")
    calm(gu)
    assert marks_of(house.app) == {"公开栏": "1", "无障碍与适老": "B"}


def test_sheet_can_be_submitted_from_a_phone_with_full_storage(walker, house):
    prepare(house.app, *SHORT)
    gu = walker("gu", size=PHONE).open("/sheets/day#s1")
    gu.page.evaluate("() => { IDBObjectStore.prototype.put = function () { this.transaction.abort(); }; }")
    rate(gu.page)
    line(gu, "已保存")
    with gu.without_network():
        gu.press("提交")
        gu.sees("这台手机存不下，有网络时再按提交。")
    gu.press("提交")
    gu.page.wait_for_url("**/sheets/1/submission")
    assert len(marks_of(house.app)) == 4


def test_day_page_stays_on_the_right_station_if_indexeddb_hangs(walker, house):
    """The judge is not sent to the plain sheet either, which needs a network."""
    prepare(house.app, *SHORT)
    gu = walker("gu", size=PHONE)
    gu.context.add_init_script("""const open = IDBFactory.prototype.open;
        IDBFactory.prototype.open = function (...all) { return window.isStuck ? {} : open.apply(this, all); };
        window.isStuck = location.search === '?stuck';""")
    gu.open("/sheets/day?stuck")
    gu.page.get_by_role("link", name="东一服务站").click()
    expect(gu.page.locator("fieldset.score-card:visible")).to_have_count(4)
    gu.open("/sheets/day#s1")
    rate(gu.page)
    hands_in(gu)
    gu.page.get_by_role("link", name="下一站").click()
    rate(gu.page)
    line(gu, "已保存")
    gu.page.evaluate("() => { xiqiao.submissions.mine = () => new Promise(() => {}); }")
    gu.press("提交")
    expect(gu.page.get_by_role("heading", name="西一服务站")).to_be_visible()
    expect(gu.page.locator("[data-outcome]")).not_to_contain_text("✓ 已提交")
