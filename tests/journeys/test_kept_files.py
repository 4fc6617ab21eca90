"""A chosen file survives the refusal of another field."""

from playwright.sync_api import expect

from tests.files.samples import photograph


def test_lesson_keeps_its_file_after_a_refusal(walker):
    lin = walker("lin").open("/lessons")
    expect(lin.page.locator("main a[href$='/file']")).to_have_count(0)
    page = lin.open("/lessons/new").page
    for name, text in (("title", "第一个支部"), ("speaker", "何炳坤"), ("minutes", "四十")):
        page.locator(f"[name={name}]").fill(text)
    page.locator("#upload").set_input_files({"name": "讲稿.jpg", "mimeType": "image/jpeg", "buffer": photograph()})
    page.get_by_role("button", name="保存").click()
    expect(page.locator("#minutes-error")).to_be_visible()
    page.locator("[name=minutes]").fill("40")
    page.get_by_role("button", name="保存").click()
    expect(page.locator("main a[href$='/file']").first).to_be_visible()
