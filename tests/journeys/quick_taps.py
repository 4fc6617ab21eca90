"""Pages with controls that save in place, and ways to press them faster than the server responds."""

from collections import Counter
from dataclasses import replace
from io import BytesIO

from playwright.sync_api import expect

from tests.appraisal.rounds.helpers import LINES
from tests.calendar.helpers import bring_home, card_path, published
from tests.files.samples import photograph
from tests.journeys.judging import prepare
from tests.meetings.editor.helpers import answered, begun
from tests.meetings.helpers import task_given
from tests.meetings.ready import ready, with_pages
from tests.members.people import enrol
from tests.support.cast import unit
from tests.support.days import ago, soon
from tests.support.visitor import Visitor
from xiqiao.appraisal.rubrics.indicators import Gathering
from xiqiao.core.db import db

MINUTES = "/meetings/1/minutes"
TEXT = """在祠堂召开，温家兴主持，冯月好记录。
一、商量修路。
经举手表决，赞成7票，反对1票，弃权1票，方案通过。
二、商量装路灯。
经举手表决，赞成8票，反对1票，弃权0票，方案通过。
三、通报党费收缴情况。潘秀珍因病请假。
由何炳坤负责联系施工队，1月15日前完成。
由麦小苗负责张榜公布，1月20日前完成。"""
#: The texts and ticks of the page, without messages. Their order is ignored: answered rows stay until a reload.
SHOWN = """() => [...document.querySelectorAll('#main h1, #main h2, #main b, #main p, #main li, #main button')]
  .filter(part => !part.closest('noscript, #notices, [data-state], [data-draft-line], [data-wanted], .press-note'))
  .map(part => part.textContent.replace(/\\s+/g, '')).filter(Boolean)
  .concat([...document.querySelectorAll('#main :checked')].map(box => box.id))"""


def _clerk(house):
    with house.app.app_context():
        bring_home()  # an away member would be ticked as absent already
        db.session.commit()

    def visitor(login):
        person = Visitor(house.app)
        person.sign_in_as(login)
        return person

    return begun(visitor, TEXT)


def questions(house):
    """Like the functions below, store the data of a page, and return a login and the path."""
    _clerk(house)
    return "feng", MINUTES


def long_roll(house):
    with house.app.app_context():
        for letter in "一二三四五六七八九十甲乙丙丁戊己庚辛壬癸子丑":
            enrol(f"陈家{letter}", short=unit("东一").short_name)
        db.session.commit()
    return questions(house)


def proposals(house):
    answered(_clerk(house))
    return "feng", MINUTES


def differences(house):
    answered(_clerk(house))
    return "feng", "/meetings/1/check"


def attachments(house):
    with house.app.app_context():
        with_pages(ready("东一"), "甲.jpg", "乙.jpg", "丙.jpg")
    return "feng", "/meetings/1/files"


def photographs(house):
    _clerk(house)
    feng = Visitor(house.app)
    feng.sign_in_as("feng")
    feng.post("/meetings/1/photographs", photo=(BytesIO(photograph()), "甲.jpg"))
    return "feng", MINUTES


def open_tasks(house):
    with house.app.app_context():
        for days in (9, 8):
            task_given("东一", day=ago(days))
    _clerk(house)
    return "feng", "/meetings/3/minutes?change=followed"


def _event(house):
    with house.app.test_request_context():
        key, card = published(day=soon(2), title="主题党日", wants_reply=True).id, card_path()
        db.session.commit()
    return f"/calendar/events/{key}", card


def dashboard(house):
    _event(house)
    return "hebo", "/"


def event(house):
    return "hebo", _event(house)[0]


def card(house):
    return None, _event(house)[1]


def own_event(house):
    return "feng", _event(house)[0]


def clerks_list(house):
    return "feng", f"{_event(house)[0]}/replies"


def shared_marks(house):
    collected = (
        replace(LINES[2], number=number, title=f"核查{number}", gathering=Gathering.COLLECTED) for number in "23"
    )
    prepare(house.app, LINES[0], replace(LINES[1], number="4"), *collected)
    return "gu", "/stations/1/collecting"


def office_grid(house):
    prepare(house.app, *LINES[:3], replace(LINES[2], number="4", title="季度考核", gathering=Gathering.OFFICE))
    return "lin", "/rounds/1/figures"


def opened(walker, house, place):
    login, path = place(house)
    return walker(login).open(path)


def tap(person, selector):
    """Unfold a control, give its vote a subject, and click it without waiting for the page that it may lead to."""
    control = person.page.locator(selector).first
    control.evaluate("part => { while (part = part.parentElement.closest('details')) part.open = true; }")
    for subject in control.locator("xpath=ancestor::form//input[@name='subject']").all():
        subject.fill("修路")
    control.click(no_wait_after=True)


def choose(person, selector, *files):
    """Choose files through the browser's chooser, which the page may keep shut."""
    field = person.page.locator(selector)
    field.evaluate("part => { while (part = part.parentElement.closest('details')) part.open = true; }")
    with person.page.expect_file_chooser() as chooser:
        field.click()
    chooser.value.set_files(files)


def comes_to_rest(person):
    expect(person.page.locator("[data-pending], .on-its-way, .saving, .htmx-request, .htmx-settling")).to_have_count(0)
    person.page.wait_for_load_state()


def assert_same_as_reload(person):
    comes_to_rest(person)
    shown = Counter(person.page.evaluate(SHOWN))
    person.page.reload()
    reloaded = Counter(person.page.evaluate(SHOWN))
    assert shown == reloaded, f"only before the reload: {shown - reloaded}; only after it: {reloaded - shown}"


def lose_response(route):
    route.fetch(max_redirects=0)
    route.abort()
