"""Feedback on a press of a button, and uploads of photographs."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.files.samples import picture
from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph
from tests.matters import telling
from tests.matters.telling import code_of, switch
from xiqiao.accounts.models import Account
from xiqiao.core.clock import today
from xiqiao.core.db import db

#: Press a button twice; return the text of the page after 0.2 s.
PRESS_TWICE = """async name => {
  const all = ['main button', 'header a'].flatMap(kind => [...document.querySelectorAll(kind)]);
  const pressed = all.find(each => each.textContent === name);
  pressed.click();
  pressed.click();
  await new Promise(done => setTimeout(done, 200));
  return document.body.innerText;
}"""


def test_button_shows_progress_at_once_and_ignores_a_second_press(walker, house):
    """The form for signing in, one that htmx sends, and a link."""
    guest, feng = walker(size=PHONE), walker("feng")
    guest.open("/sign-in")
    guest.fill("账号或手机号", "feng")
    guest.fill("密码", "不对")
    feng.open("/suggestions/new")
    feng.fill("您的意见或建议", "字再大一点。")
    for person, name, path, says in (
        (guest, "登录", "/sign-in", "正在发送…"),
        (feng, "提交", "/suggestions/new", "正在发送…"),
        (feng, "提醒", "/calendar/bell", "正在打开…"),
    ):
        asked = []
        person.page.on("request", lambda request, asked=asked: asked.append(request.url))
        with house.silent():
            assert says in person.page.evaluate(PRESS_TWICE, name), name
            person.look(name)
        expect(person.page.get_by_text(says)).to_have_count(0)
        assert asked.count(f"{house.url}{path}") == 1, (name, asked)


def test_back_button_returns_to_the_page_that_a_form_was_submitted_from(walker, house):
    (hebo,) = house.ask(select(Account.member_id).where(Account.login == "hebo"))
    feng = walker("feng").open(f"/members/{hebo}")
    name = feng.page.locator("h1").inner_text()
    feng.press("查看手机号")
    feng.arrives(f"{name}的手机号")
    feng.page.go_back()
    feng.arrives(name)


def test_report_photographs_are_shrunk_and_uploaded_again_after_a_network_failure(walker, house):
    """One picture is larger than the server accepts."""
    with house.app.app_context():
        switch(True)
        db.session.commit()
        station = f"/s/{code_of()}"
    house.app.config["MAX_CONTENT_LENGTH"] = 2_000_000
    large = picture("PNG", (1000, 800), compress_level=0)
    assert len(large) > house.app.config["MAX_CONTENT_LENGTH"]
    villager = walker(size=PHONE, has_touch=True).open(station)
    villager.fill("什么事", "井盖松了")
    villager.forgiven = ("ERR_",)
    villager.page.route("**/photographs", lambda route: route.abort())
    cover = {"name": "井盖.png", "mimeType": "image/png", "buffer": large}
    villager.page.locator("#photo").set_input_files([cover, noisy_photograph(2, (200, 250))])
    villager.sees("没有传上去，会再试")
    villager.press("提交")
    villager.sees("传完会自动提交")
    villager.look("cut-off")
    asked = []
    villager.page.once("dialog", lambda dialog: (asked.append(dialog.type), dialog.dismiss()))
    villager.page.evaluate("setTimeout(() => location.assign('/'))")
    villager.page.wait_for_event("dialog")
    villager.page.unroute("**/photographs")
    villager.arrives(f"回执 {today().year}-1")
    villager.step("receipt")
    assert asked == ["beforeunload"]
    with house.app.app_context():
        files = [(each.name, each.mime) for each in telling.load(1).files]
    assert files == [("井盖.png", "image/jpeg"), ("IMG_0002.jpg", "image/jpeg")]
