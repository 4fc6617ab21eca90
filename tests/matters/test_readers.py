"""Nobody reads what is not for them: a word of its own stands in each confidential place, every button that moves,
joins or converts is pressed with what its form proposes, and then people look everywhere."""

import io
import re
import zipfile

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from tests.conventions.routes import filled, rows
from tests.matters.telling import enter, reported, step_url
from tests.meetings.helpers import task_given
from tests.outreach import telling as telling_outreach
from tests.support.log import log_entries
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.models import Matter, Track
from xiqiao.meetings.models import Task
from xiqiao.members.models import Visit

#: Where each word stands, and who may read it beside the office.
SECRETS = {
    "高利贷": {"feng", "wen", "liang"},  # found when a member was visited
    "传销": {"chen", "wen", "liang"},  # heard by the team of the village
    "酗酒": {"feng", "wen"},  # said in criticism, where wen took the chair
    "戒酒": {"chen", "wu", "ji", "liang", "wen", "feng", "ashen"},  # the task that came of it
    "钟秀兰": {"wen", "liang"},  # of the villager, in the text, the place and the name
    "婆媳": {"wen", "liang"},
    "哮喘": {"wen", "liang"},  # of a neighbour who reported the same
    "贪污": set(),  # straight to the town
    "假公章": set(),  # the same, of another who was joined to it
    "电工打人": {"wen", "liang"},  # said of the answer
}
LOOKING = ("wen", "hebo", "ashen", "jie", "ji", "chen", "mai", "feng", "liang", "wu", "gu")
#: What somebody types where a form proposes nothing.
PLAIN = "路灯要修"


def press(person, url, page="", **said):
    """Send the form of a page with its proposed values, and plain words in empty required fields."""
    shown = person.open(page or url)
    fields = shown.form(url)["fields"]
    empty = {name: PLAIN for name in ("title", "text", "goal") if fields.get(name) == ""}
    return person.submit(shown, url, status=303, **(empty | said)).location


def tell():
    """Words of every kind, before anybody has pressed a button."""
    lamp, name = "我叫钟秀兰，村口第二盏路灯不亮，婆媳吵架没人接孙子", "钟秀兰"
    one = reported(text=lamp, name=name, place="钟秀兰家门口")
    two = reported(text="村口第二盏路灯不亮，没人接孙子，我有哮喘", name="李伯")
    three = reported(text="村口第二盏路灯不亮，有人贪污电费", is_direct=True)
    four = reported(text="村口第二盏路灯不亮，有人贪污，用假公章", is_direct=True)
    team = telling_outreach.arranged().unit_id
    telling_outreach.heard(note="村口第二盏路灯不亮，有人搞传销")
    visit = db.session.scalars(select(Visit).where(Visit.member_id.is_not(None))).first()
    visit.note, visit.made_on, visit.made_by = "家里借了高利贷", visit.planned_for, "冯月好"
    for _ in range(2):
        task = task_given("东一", kinds=("life_meeting",), problem="酗酒误事")
        task.text = "谈话，帮他戒酒"
    return [matter.id for matter in (one, two, three, four)], team, one.report.receipt


def step(in_db, key):
    return {"url": step_url(in_db, key), "page": f"/matters/{key}"}


def press_everything(visitor, in_db, keys, receipt):
    one, two, three, four = keys
    wen, lin, feng, chen = (visitor(login) for login in ("wen", "lin", "feng", "chen"))
    for person, key in ((wen, one), (wen, two), (lin, three)):
        press(person, **step(in_db, key))  # 受理
    for person, key, into in ((wen, two, one), (lin, four, three)):
        press(person, f"/matters/{key}/joining", into=str(into))
    assert lin.post(f"/matters/{three}/joining", into=str(one)).status == 422
    visits = in_db(lambda: dict(db.session.execute(select(Visit.id, Visit.unit_id)).all()))
    for key, village in visits.items():
        press(chen if village else feng, f"/visits/{key}/matter")
    tasks = in_db(lambda: db.session.scalars(select(Task.id)).all())
    for key, track in zip(tasks, ("", "?track=project"), strict=True):
        press(feng, f"/tasks/{key}/matter", f"/tasks/{key}/matter{track}")
    press(wen, f"/matters/{one}/proposal")
    projects = in_db(lambda: db.session.scalars(select(Matter.id).where(Matter.track == Track.PROJECT)).all())
    for key in projects:
        press(lin, **step(in_db, key))  # 筛选
        press(lin, **step(in_db, key), ends_on=today().isoformat(), reason="就近")  # 定责
    press(wen, **step(in_db, one))  # 答复
    villager, code = visitor(), f"/m/{receipt}"
    press(villager, f"{code}/rating", code, satisfaction="dissatisfied", text="电工打人")
    press(wen, f"/matters/{one}/note")
    press(wen, f"/matters/{one}/extension", days="1")
    return [*keys, *projects]


#: Where words of 办事, and what they come from, could stand.
PLACES = ("/matters", "/projects", "/outreach", "/tasks", "/visits", "/town", "/log", "/network")


def urls(matters, village):
    """Yield the URLs of all pages on matters, and of searches for each word."""
    year = today().year
    yield from ("/", "/matters?state=all", "/matters/list.xlsx?state=all", f"/projects/{year}/list.xlsx")
    yield from (f"/outreach/{village}", f"/projects/{year}/{today().month}")
    yield from (f"/search?words={word}" for word in SECRETS)
    for method, path, _, examples in rows():
        if method == "GET" and path.startswith(PLACES) and "file_code" not in path and "step_id" not in path:
            several = [[str(key), "wording"] for key in matters] if "<int:matter_id>" in path else [examples]
            yield from (filled(path, each) for each in several)


def words_of(response):
    """Also of a workbook or a Word file; without what the page repeats of the question."""
    data = response.get_data()
    if data[:2] == b"PK":
        book = zipfile.ZipFile(io.BytesIO(data))
        return "".join(book.read(name).decode("utf-8", "ignore") for name in book.namelist())
    return re.sub(r'value="[^"]*"|words=[^"&]*', "", data.decode("utf-8", "ignore"))


def leaks(visitor, pages, logins):
    found = set()
    for login in logins:
        person = visitor(login)
        for page in pages:
            response = person.client.get(page)
            assert response.status_code < 500, (login, page)
            text = words_of(response)
            found |= {(login, word, page) for word, readers in SECRETS.items() if word in text and login not in readers}
    return found


@pytest.mark.long
def test_no_matter_text_leaks_to_other_readers_after_any_action(visitor, in_db):
    keys, village, receipt = in_db(tell)
    pages = dict.fromkeys(urls(press_everything(visitor, in_db, keys, receipt), village))
    assert leaks(visitor, pages, LOOKING) == set()


#: Words that stand nowhere but in who brought the matter.
NAME, PHONE = "佘赛花", "13988887777"


def test_reporter_name_and_phone_appear_in_no_page_search_or_log(visitor, in_db):
    """Canary words in each page, list, search, workbook and entry of the log that others can open."""
    key = in_db(lambda: reported(text=f"井盖松了，打{PHONE}找我", name=NAME, phone=PHONE).id)
    pages = [
        "/",
        "/matters?state=all",
        f"/matters?words={NAME}",
        f"/search?words={NAME}",
        "/search?words=井盖",
        "/log",
        f"/matters/{key}",
        f"/matters/{key}/note",
    ]
    for login in ("lin", "wen", "jie", "feng", "chen", "ashen", "hebo"):  # others have the rights of one of these
        person = visitor(login)
        for path in pages:
            html = person.client.get(path).get_data(as_text=True).replace(f'value="{NAME}"', "")  # what was asked for
            assert NAME not in html, (login, path)
            if login not in ("lin", "wen"):
                assert PHONE not in html, (login, path)
        book = person.client.get("/matters/list.xlsx?state=all")
        if book.status_code == 200:
            cells = str(list(load_workbook(io.BytesIO(book.data)).active.values))
            assert "东一，" in cells or login == "jie"
            assert not any(word in cells for word in (NAME, PHONE, "井盖"))
    log = in_db(lambda: "".join(entry.details + entry.ref_title for entry in log_entries()))
    assert (NAME in log, PHONE in log) == (False, False)
    shown = visitor("wen").fill_in(f"/matters/{key}", f"/matters/{key}/reporter", status=200)
    assert PHONE in shown
    assert in_db(lambda: log_entries("matter.reporter_read"))


def test_direct_report_is_hidden_from_the_village(visitor, in_db):
    key = in_db(lambda: reported(text="村里的账目没有公开", is_direct=True).id)
    for login in ("wen", "liang", "feng", "jie"):
        visitor(login).open(f"/matters/{key}", status=404)
        assert "账目" not in visitor(login).open("/matters?state=all")
    zhou = visitor("zhou")
    page = zhou.open(f"/matters/{key}")
    assert "直接交镇" in page
    assert "/proposal" not in page, "the village reads the list of projects"
    assert '<option value="3"' not in page, "樵东村"
    enter(zhou, key, status=422, to=3)
