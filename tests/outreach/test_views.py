"""A note of one field, which becomes a matter in one press; read by those whom it is for."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.outreach import telling
from tests.outreach.telling import HEARD
from xiqiao.audit.models import Entry
from xiqiao.core.clock import today
from xiqiao.core.dates import WEEKDAYS
from xiqiao.core.db import db
from xiqiao.core.text import day
from xiqiao.matters.models import Matter
from xiqiao.members.models import Visit
from xiqiao.outreach.queries import arrangements


def noted(person, village, **more):
    path = f"/outreach/{village}/visits/new"
    return person.fill_in(path, note=HEARD, **more)


def visit_id(app):
    with app.app_context():
        return db.session.scalars(select(Visit.id).where(Visit.unit_id.is_not(None))).one()


def test_a_note_of_one_field_becomes_a_matter_that_leads_back_to_it(app, visitor, team):
    chen = visitor("chen")
    page = chen.open(f"/outreach/{team}/visits/new")
    fields = page.form(f"/outreach/{team}/visits/new")["fields"]
    assert fields.keys() - {"csrf_token", "form_key", "drawn_for", "draft_key", "version", "whole"} == {
        "note",
        "made_on",
    }
    assert fields["made_on"] == today().isoformat()
    village = chen.open(noted(chen, team).location)
    assert HEARD in village
    visit = visit_id(app)
    address, need = f"/visits/{visit}/matter", "晚班车站要装路灯"
    assert f'href="{address}"' in village.html
    page = chen.open(address)
    assert page.form(address)["fields"]["text"] == HEARD, "the village and the office have read it"
    for _ in range(2):  # pressed twice, it is one
        chen.submit(page, address, status=303, text=need)
    with app.app_context():
        matter = db.session.scalars(select(Matter)).one()
        assert (matter.text, matter.unit_id) == (need, team)
    wen = visitor("wen")
    assert f'href="/outreach/visits/{visit}"' in wen.open(f"/matters/{matter.id}")
    assert "陈立民" in wen.submit(wen.open(f"/matters/{matter.id}"), f"/matters/{matter.id}/reporter"), "whom to ask"
    assert HEARD in wen.open(f"/outreach/visits/{visit}")
    assert f'href="/outreach/visits/{visit}"' not in visitor("ji").open(f"/matters/{matter.id}")


def test_a_team_member_who_may_not_read_the_matter_returns_to_the_village(app, visitor, in_db):
    village, hebo = in_db(lambda: telling.arranged(names=["何炳坤"]).unit_id), visitor("hebo")
    noted(hebo, village)
    address = f"/visits/{visit_id(app)}/matter"
    assert not hebo.open(f"{address}?track=project").form(address)["fields"]["text"], "projects have more readers"
    assert hebo.fill_in(address).location == f"/outreach/{village}"


def test_what_was_heard_is_read_by_the_team_the_village_and_the_office_alone(app, visitor, team):
    noted(visitor("chen"), team)
    visit = visit_id(app)
    for login in ("chen", "liang", "wen", "zhou"):
        assert HEARD in visitor(login).open(f"/outreach/{team}"), login
    for login in ("jie", "feng", "hebo", "ji", "wu", "axi"):
        reader = visitor(login)
        assert HEARD not in reader.open(f"/outreach/{team}"), login
        reader.open(f"/outreach/visits/{visit}", status=404)
        assert reader.post(f"/visits/{visit}/matter").status == 404, login
    assert HEARD not in visitor("zhou").open("/visits"), "走访慰问 is a list of its own"
    with app.app_context():
        assert not [entry for entry in db.session.scalars(select(Entry.details)) if "路灯" in entry]


def test_a_note_that_cannot_be_is_answered_in_place_and_keeps_its_words(visitor, team):
    path, chen = f"/outreach/{team}/visits/new", visitor("chen")
    page = chen.open(path)
    for values, sentence in [
        ({"note": " "}, "请写一句话。"),
        ({"note": "长" * 2001}, "最多 2000 个字。"),
        ({"made_on": "2100-1-1"}, "走访日期不能在今天以后。"),
    ]:
        refusal = chen.submit(page, path, status=422, **{"note": HEARD, **values})
        assert sentence in refusal, values
        assert refusal.form(path)["fields"]["note"] == values.get("note", HEARD).strip(), values


def test_the_village_adds_to_what_the_team_heard_and_rewrites_nothing(app, visitor, team):
    chen, wen = visitor("chen"), visitor("wen")
    noted(chen, team)
    path = f"/outreach/visits/{visit_id(app)}"
    assert f'href="{path}">补充</a>' in wen.open(f"/outreach/{team}").html
    assert f'href="{path}">修改</a>' in chen.open(f"/outreach/{team}").html
    page = wen.open(path)
    assert page.form(path)["fields"]["note"] == ""
    wen.submit(page, path, status=303, note="没有这回事", made_on="2026-1-1")
    assert "请写明要补充的。" in wen.fill_in(path, status=422, note="")
    with app.app_context():
        visit = db.session.get(Visit, visit_id(app))
        assert (visit.made_by, visit.made_on) == ("陈立民", today())
        assert visit.note == f"{HEARD}\n{day(today())}，温家兴补充：没有这回事"


def test_a_note_written_by_mistake_is_taken_away_by_its_writer_until_others_go_on_with_it(app, visitor, team):
    zhou, wen = visitor("zhou"), visitor("wen")
    noted(zhou, team)
    path = f"/outreach/visits/{visit_id(app)}"
    old_page = zhou.open(path)
    assert f"{path}/withdrawal" not in wen.open(path).html
    assert wen.post(f"{path}/withdrawal").status == 409
    zhou.submit(old_page, f"{path}/withdrawal", status=303)
    assert HEARD not in zhou.open(f"/outreach/{team}")
    noted(zhou, team)
    path = f"/outreach/visits/{visit_id(app)}"
    old_page = zhou.open(path)
    wen.fill_in(path, note="已经去看过")
    assert "不能删除" in zhou.submit(old_page, f"{path}/withdrawal", status=409)


def test_a_village_whose_team_comes_no_more_says_so(app, visitor, team):
    zhou, path = visitor("zhou"), f"/calendar/series/{latest(app).id}/end"
    assert f'href="{path}"' in zhou.open(f"/outreach/{team}").html
    tomorrow = (today() + timedelta(days=1)).isoformat()
    zhou.fill_in(path, since=tomorrow, reason="团队撤回")
    assert latest(app).until == today()
    assert path not in zhou.open(f"/outreach/{team}").html, "it is ended once"


def test_a_village_gets_team_and_day_in_one_form_and_an_unknown_name_is_said(visitor):
    zhou, path = visitor("zhou"), "/outreach/3/arrangement"
    page = zhou.open(path)
    assert page.form(path)["fields"]["weekday"] == "1"
    assert "无此人（名册里没有）" in zhou.submit(page, path, status=422, team="陈立民\n无此人")
    shown_page = zhou.open(
        zhou.submit(page, path, status=303, team="陈立民 林素芬、周　小敏", contact="林素芬").location
    )
    assert "每周二 15:00–18:30" in shown_page
    assert "写驻点记录" in visitor("chen").open(f"/calendar/events/{event_of(zhou)}")
    assert "陈立民" in zhou.open(path).form(path)["fields"]["team"]


def test_on_the_day_of_a_change_the_pages_say_when_the_team_comes_next(visitor, in_db):
    yesterday, next_weekday = (today().weekday() - 1) % 7, (today().weekday() + 3) % 7
    village = in_db(lambda: telling.arranged(weekday=yesterday).unit_id)
    zhou, path = visitor("zhou"), f"/outreach/{village}/arrangement"
    fields = {"weekday": str(next_weekday), "starts_minute": "15:00", "ends_minute": "17:30"}
    shown_page = zhou.open(zhou.fill_in(path, **fields).location)
    for page in (shown_page, zhou.open("/outreach")):
        assert f"每周{WEEKDAYS[next_weekday]} 15:00–17:30" in page
        assert f"每周{WEEKDAYS[yesterday]} 15:00–18:30" not in page


def event_of(person):
    from xiqiao.calendar.models import Event

    with person.app.app_context():
        return db.session.scalars(select(Event.id).where(Event.title == "驻点直联").order_by(Event.day)).first()


def test_the_team_stays_when_its_series_is_changed_in_the_calendar(app, visitor, team):
    zhou, path = visitor("zhou"), f"/calendar/series/{latest(app).id}/change"
    dates = zhou.submit(zhou.open(path), path, starts="14:00", reason="天黑得早")
    zhou.submit(dates, path, status=303)
    changed_series = latest(app)
    assert (changed_series.rhythm_text, [member.name for member in changed_series.invitees]) == (
        "每周二 14:00–18:30",
        ["陈立民"],
    )


def latest(app):
    with app.app_context():
        return arrangements()[-1]


# -- 主题直联


@pytest.fixture
def theme(in_db, team):
    """A theme of these days; 樵东村 and 樵西村 have been visited under it."""

    def tell():
        telling.arranged("樵西村", ["林素芬"])
        telling.themed()
        for village in ("樵东村", "樵西村"):
            telling.heard(village, by="zhou", note=f"{village}有人接到冒充社保的电话。")

    in_db(tell)


def test_one_page_says_who_has_been_where_and_gives_words_to_those_concerned(visitor, theme):
    for login, read in (("zhou", {"樵东村", "樵西村"}), ("chen", {"樵东村"}), ("jie", {"樵西村"}), ("feng", set())):
        page = visitor(login).open("/outreach/themes")
        assert "反诈宣传" in page
        for village in ("樵东村", "樵西村"):
            assert f"<h3>{village}</h3>" in page, login
            assert (f"{village}有人接到" in page) is (village in read), (login, village)
    visitor("hebo").open("/outreach/themes", status=403)


def test_a_note_belongs_to_the_theme_in_whose_time_the_team_was_there(app, visitor, team, theme):
    chen, path = visitor("chen"), f"/outreach/{team}/visits/new"
    chen.fill_in(path, note=HEARD, made_on="2026-01-05")
    assert HEARD not in chen.open("/outreach/themes")
    with app.app_context():
        path = f"/outreach/visits/{db.session.scalars(select(Visit.id).where(Visit.note == HEARD)).one()}"
    chen.fill_in(path, made_on=today().isoformat())
    assert HEARD in chen.open("/outreach/themes"), "the day was wrong"


def test_what_has_nothing_to_do_with_the_theme_that_runs_is_kept_apart(visitor, in_db, team, theme):
    chen, path = visitor("chen"), f"/outreach/{team}/visits/new"
    assert "反诈宣传" in chen.open(path), "it says to what the note will belong"
    chen.fill_in(path, note=HEARD)
    assert HEARD in chen.open("/outreach/themes")
    path = f"/outreach/visits/{in_db(lambda: db.session.scalar(select(Visit.id).where(Visit.note == HEARD)))}"
    for is_apart in (True, False):
        chen.fill_in(path, is_apart="y" if is_apart else None)
        assert (HEARD in chen.open("/outreach/themes")) is not is_apart
        assert HEARD in chen.open(f"/outreach/{team}")
    chen.fill_in(path, is_apart="y")
    chen.fill_in(path, note=f"{HEARD}晚上更暗。")
    assert "晚上更暗" not in chen.open("/outreach/themes"), "a correction leaves it where it is"


def test_the_office_makes_a_theme_known_in_one_form(visitor, team):
    zhou, path = visitor("zhou"), "/outreach/themes/new"
    fields = {"title": "防汛提醒", "since": "2027-5-1", "until": "2027-5-20"}
    for until in ("2027-4-30", "2027-12-1"):
        assert 'href="#until"' in zhou.fill_in(path, status=422, **fields | {"until": until})
    assert "防汛提醒" in zhou.open(zhou.fill_in(path, **fields).location)


def test_an_evening_ends_in_the_evening_and_a_stale_page_shows_the_new_arrangement(visitor, team):
    zhou, path = visitor("zhou"), f"/outreach/{team}/arrangement"
    page = zhou.open(path)
    assert 'href="#ends_minute"' in zhou.submit(page, path, status=422, ends_minute="15:00")
    sent = zhou.submit(page, path, status=303, starts_minute="晚上7点", ends_minute="9点", place_words="文化楼")
    assert "19:00–21:00" in zhou.open(sent.location)
    refused = zhou.submit(page, path, status=409)
    assert "文化楼" in refused
    zhou.submit(refused, path, status=303)
