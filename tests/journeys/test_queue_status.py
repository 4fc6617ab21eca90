"""A judge's marks are found on the device, and the status line agrees with the lines below it."""

from playwright.sync_api import expect

from tests.journeys.judging import calm, card, deduct, line, marks_of, prepare, tap


def test_own_marks_are_sent_even_if_key_ranges_find_nothing(gu, house):
    gu.page.evaluate("""() => {
      IDBKeyRange.bound = () => IDBKeyRange.only('');
      return xiqiao.marks.put({ key: `${xiqiao.account()}0/1/1`, state: 'refused' }); // of another account
    }""")
    with gu.without_network():
        tap(gu, "公开栏", "−1")
        line(gu, "待上传 1")
    line(gu, "已保存")
    calm(gu)
    assert marks_of(house.app) == {"公开栏": "1"}

    gu.page.evaluate("() => { xiqiao.marks.device.read = async () => []; }")
    tap(gu, "功能布置", "−1")
    expect(card(gu, "功能布置")).to_contain_text("待上传")
    line(gu, "待上传")


def test_list_does_not_say_saved_while_a_submission_waits(walker, house):
    prepare(house.app, deduct("1", "站点标识", 100, 10, "不规范每处扣 10"))
    gu = walker("gu").open("/sheets/day#s1")
    tap(gu, "站点标识", "不扣")
    line(gu, "已保存")
    with gu.without_network():
        gu.press("提交")
        gu.page.wait_for_url("**#s1-done")
        gu.follow("站点")
        line(gu, "待上传")
    line(gu, "已保存")
    calm(gu)
