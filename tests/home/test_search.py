"""One search for everything: what is found, in which order, and never what one may not open."""

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import planned
from tests.calendar.conftest import loaded as loaded_event
from tests.meetings.conftest import task_given
from tests.turns import by_turns
from xiqiao.calendar.catalogue import kind_of
from xiqiao.calendar.models import OUTREACH, Audience, EventState
from xiqiao.core.db import db
from xiqiao.core.search import Hit, search
from xiqiao.core.search_conditions import word_parameters
from xiqiao.core.text import brief_day
from xiqiao.core.transactions import reading
from xiqiao.members.queries import visible_members
from xiqiao.members.search import matching_members
from xiqiao.organisation.queries import find_units
from xiqiao.resources.models import Lecturer

#: Single characters and letters find the most: whatever somebody may find stands among them.
SHORT = ("东", "会", "党", "年", "温", "路", "w", "x", "d")


def found(person, words):
    return {group.name: [hit.title for hit in group.hits] for group in search(person, words)}


LIKELIEST = (
    ("lin", "东一", "单位", "东一"),
    ("lin", "dy", "单位", "东一"),
    ("lin", "qiaodong", "单位", "樵东村"),
    ("lin", "何炳坤", "人", "何炳坤"),
    ("lin", "hbk", "人", "何炳坤"),
    ("lin", "HeBing", "人", "何炳坤"),
    ("hebo", "wjx", "人", "温家兴"),
    ("lin", "报告厅", "地点", "樵山文化中心报告厅"),
    ("lin", "东一经济社党群服务站", "地点", "东一经济社党群服务站"),
    ("hebo", "清洁家园", "活动", "清洁家园志愿服务"),
    ("axi", "feng", "人", "冯月好"),
    ("lin", "应开", "页面", "应开会议"),
)


def test_the_likeliest_hit_stands_first(app, person):
    with app.test_request_context(), reading():
        for login, words, group, title in LIKELIEST:
            first = search(person(login), words)[0]
            assert (first.name, first.hits[0].title) == (group, title), f"{login}: {words}"


CALLED = {
    "东一": ("东一支部", "东一党支部", "东一经济社党支部", "东一社", "樵东村东一党支部", "中共西樵镇樵东村东一经济社支部委员会"),
    "西一": ("西一支部", "西一 党支部"),
    "机关一支部": ("机关支部", "机关一党支部", "机关第一党支部"),
    "樵乐社区": ("樵乐社区党委", "樵乐居委会", "樵乐社区居民委员会"),
    "樵东村": ("樵东村党总支", "樵东村委会", "樵东村民委员会", "樵东村委"),
    "西樵镇": ("西樵镇党委", "镇党委"),
}  # fmt: skip


def test_a_unit_is_found_by_what_people_call_it(app, person):
    with app.test_request_context(), reading():
        first = {word: search(person("lin"), word)[:1] for words in CALLED.values() for word in words}
    for name, words in CALLED.items():
        for word in words:
            assert [(group.name, group.hits[0].title) for group in first[word]] == [("单位", name)], word
            assert name in [unit.short_name for unit in find_units(word)], word


def test_words_are_found_that_were_written_without_a_space_or_with_a_form_of_address(app, person):
    with app.test_request_context():
        meeting = task_given("东一").meeting
        meeting.sitting.title, day = "党课：农村工作", meeting.day
        db.session.commit()
    month = f"{day.month}月"
    with app.test_request_context(), reading():
        for words in f"东一党课|东一支部的党课|樵东党课|东一{month}党课|东一 党课 {month}|{day.year}年党课".split("|"):
            assert found(person("lin"), words)["会议"] == ["党课：农村工作"], words
            assert "会议" not in found(person("jie"), words), words
        for words in ("东一经济合作社党课", "东一联合党支部的党课"):
            assert found(person("lin"), words)["会议"] == ["党课：农村工作"], words
        for words in ("老温", "温家兴电话", "温家兴 电话", "温家兴的联系电话", "温支书"):
            assert found(person("lin"), words)["人"][0] == "温家兴", words
        assert found(person("lin"), "东一书记的电话")["人"] == ["温家兴"]
        assert next(iter(found(person("lin"), "东二书记").items())) == ("单位", ["东二"]), "nobody holds the post"


def test_a_letter_alone_finds_only_names_that_begin_with_it(app, person):
    with app.test_request_context(), reading():
        hits = [hit for group in search(person("hebo"), "w") for hit in group.hits]
        assert {hit.title for hit in hits} >= {"温家兴"}
        assert [hit.title for hit in hits if " w" not in f" {hit.names}"] == []


def test_a_name_is_found_that_was_written_with_other_characters(app, person):
    with app.test_request_context(), reading():
        for words, group, title in (
            ("文加星", "人", "温家兴"),
            ("何丙坤 东一", "人", "何炳坤"),
            ("东一何丙坤", "人", "何炳坤"),
            ("樵冬村", "单位", "樵东村"),
            ("报告听", "地点", "樵山文化中心报告厅"),
        ):
            (first, *_) = search(person("feng"), words)
            assert (first.name, first.hits[0].title) == (group, title), words
            assert first.hits[0].note.startswith("读音相同，"), words
        assert found(person("hebo"), "潘秀真") == {}, "nor is 潘秀珍"


def test_what_the_calendar_tells_everybody_of_outreach_is_found_and_no_more(app, person):
    with app.test_request_context():
        event = loaded_event(1)
        event.title, event.audience, event.kinds = "反诈宣传", Audience.INVITED, [kind_of(OUTREACH)]
        event.lecturer_id = None
        db.session.commit()
        (group,) = search(person("hebo"), "反诈")
        assert [(hit.title, hit.url) for hit in group.hits] == [("反诈宣传", "/outreach")]
        event.lecturer = db.session.scalars(select(Lecturer).where(Lecturer.name != "何炳坤")).first()
        db.session.commit()
        assert "反诈宣传" in found(person("lin"), event.lecturer.name)["活动"]
        seen = found(person("hebo"), event.lecturer.name).get("活动", [])
        assert "反诈宣传" not in seen, "who speaks is for those who are invited"
        event.lecturer = None
        event.state, event.published_at = EventState.DRAFT, None
        db.session.commit()
        assert found(person("hebo"), "反诈") == {}


def test_judges_are_found_by_those_who_read_every_panel(app, person):
    with app.test_request_context():
        judge = planned(title="2025年经济社党群服务站星级评定").judges[1]
        db.session.commit()
        name = judge.name
        for login in ("lin", "chen"):
            hits = [hit for group in search(person(login), name) for hit in group.hits]
            assert ("评委，2025年经济社站", f"/rounds/{judge.round_id}/panel") in [(hit.note, hit.url) for hit in hits]
        for login in ("hebo", "feng", "wen"):
            assert "评委" not in str(search(person(login), name)), login


def test_pages_are_found_by_what_people_call_them(app, person):
    with app.test_request_context(), reading():
        for case in [
            "改密码:我的账号",
            "放假:节假日",
            "花名册:党员名单",
            "评委:各轮评定",
            "五星:现有星级",
            "请假:日程",
        ]:
            words, label = case.split(":")
            assert label in found(person("lin"), words)["页面"], words
        assert found(person("hebo"), "路灯") == {"页面": ["反映一件事"]}
        assert found(person("lin"), "通讯录 联系人")["页面"] == ["三级网络"], "every word must fit"
        assert "党员名单" not in str(found(person("hebo"), "花名册"))


def test_a_day_finds_its_events_and_records_and_its_page(app, person):
    with app.test_request_context():
        event, meeting = loaded_event(1), task_given("东一").meeting
        event.day = event.last_day = day = meeting.day
        db.session.commit()
        title, heading = event.title, meeting.sitting.title
    word = f"{day.month}月{day.day}日"
    with app.test_request_context(), reading():
        for words in (
            word,
            f"{day.month} 月 {day.day} 日",
            f"{day:%Y-%m-%d}",
            f"{day:%Y%m%d}",
            f"{day.year}年{word}",
            f"{word} {title[:2]}",
        ):
            of_day = found(person("lin"), words)
            assert title in of_day["活动"], words
            assert title[:2] in words or heading in of_day["会议"], words
            assert title[:2] in words or f"{brief_day(day)}的日程" in of_day["页面"], words
            assert "会议" not in found(person("jie"), words), "a record of another village"


def test_the_list_of_records_and_the_calendar_have_the_day_that_was_looked_for(visitor, in_db):
    meeting, day = in_db(lambda: ((task := task_given("东一")).meeting.id, task.meeting.day))
    lin, link = visitor("lin"), f'href="/meetings/{meeting}"'
    assert link in lin.open(f"/meetings?search={day.month}月{day.day}日")
    assert link in lin.open(f"/meetings?search={day.month}月")
    assert link in lin.open(f"/find?words={day.month} 月")
    assert link not in lin.open("/meetings?search=2020-1-9")
    assert link not in lin.open("/meetings?search=2020年1月")
    (url,) = [a["href"] for a in lin.open(f"/find?words={day}").document.all("a") if "day=" in a["href"]]
    assert f"{day.month}月{day.day}日 周" in lin.open(url)


def test_people_are_found_by_their_name_with_their_unit_or_post(app, person):
    together = {
        "何炳坤": ("何炳坤 东一", "东一 何炳坤", "何炳坤 东一支部", "hbk 东一", "何 樵东村"),
        "温家兴": ("温书记", "温 书记", "东一书记", "东一支部书记", "温家兴书记", "东一 温书记"),
        "罗耀祥": ("罗委员", "罗组织委员", "第一小组组长", "罗组长"),
    }
    with app.test_request_context(), reading():
        for name, words in together.items():
            for word in words:
                assert found(person("lin"), word)["人"] == [name], word
                listed = db.session.scalars(matching_members(visible_members(person("lin")), word))
                assert [member.name for member in listed] == [name], word
        assert found(person("hebo"), "温书记") == {"人": ["温家兴"]}, "who holds a post is on the page of the unit"
        for word in ("东一", "西一书记 何炳坤", "何炳坤 西一", "何书记"):
            assert "人" not in found(person("lin"), word), word
        assert "人" not in found(person("hebo"), "潘秀珍 东一")


def test_february_is_not_looked_for_in_the_title_of_december():
    assert [word_parameters([word])["within0"] for word in ("2月", "3月")] == [None, "%3月%"]


def test_a_hit_is_nearer_the_more_of_a_name_was_typed():
    hit = Hit("温家兴", "/", names="wenjiaxing wjx")
    typed = ["温家兴", "wjx", "温家", "wen", "家兴", "jia", "罗"]
    assert [hit.distance([words]) for words in typed] == [0, 0, 1, 1, 2, 2, 3]


@pytest.mark.parametrize(("login", "most"), [("lin", 13), ("feng", 17), ("hebo", 10)])
def test_few_statements_are_sent_whatever_the_word(visitor, statements, login, most):
    """The search is asked again at each typed word."""
    someone, sent = visitor(login), {}
    for words in ("东一", "温家兴", "wjx", "w", "东", "党课", "12月28日", "东一党课", "东一12月党课", "老温", "温佳兴"):
        someone.open(f"/find?words={words}", htmx=True)
        with statements() as seen:
            someone.open(f"/find?words={words}", htmx=True)
        sent[words] = len([line for line in seen if not line.startswith(("PRAGMA", "BEGIN", "SET"))])
    assert max(sent.values()) <= most, sent


def test_signs_and_nonsense_find_nothing(app, person):
    with app.test_request_context(), reading():
        for words in ("", "  ", "！？", "%", "_", "\\", "'", "a-b-c-d-e-f-g-h-i-j", "东" * 5000):
            assert search(person("lin"), words) == [], words


@pytest.mark.parametrize("login", by_turns(["hebo", "feng", "jie", "wen", "gu", "ji", "axi", "aan"], shares=4))
def test_everything_that_somebody_finds_opens(app, visitor, person, login):
    with app.test_request_context():
        task_given("东一")
        db.session.commit()
    browser = visitor(login)
    with app.test_request_context(), reading():
        someone = person(login)
        urls = {hit.url for words in SHORT for group in search(someone, words) for hit in group.hits}
        urls |= {url for words in SHORT for group in search(someone, words) for _, url in group.lists}
    assert urls
    assert {url: status for url in urls if (status := browser.client.get(url).status_code) not in (200, 303)} == {}


def test_what_is_for_others_alone_is_neither_found_nor_counted(app, person):
    with app.test_request_context():
        event = loaded_event(1)
        event.title, event.audience = "约谈", Audience.INVITED
        task_given("东一")
        assert found(person("lin"), "约谈") == {"活动": ["约谈"]}
        assert found(person("hebo"), "约谈") == {}
        assert "会议" in found(person("feng"), "东一")
        assert "会议" not in found(person("jie"), "东一")


def test_the_page_works_without_a_script_and_a_part_of_it_with_one(visitor):
    lin = visitor("lin")
    page = lin.open("/find?words=wjx")
    assert '<a class="hit" href="/members/' in page.html
    part = lin.client.get("/find?words=wjx", headers={"HX-Request": "true"}).text
    assert '<a class="hit" href="/members/' in part
    assert "<h1" not in part
    assert 'aria-label="地点"' in lin.open("/find?words=东一", htmx=True).html, "not the first group alone"
    assert "内容里找“灯陇村”" in lin.open("/find?words=灯陇村").html
    assert "电话号码查不到人" in lin.open("/find?words=138 0000 0001").html
    too_long = lin.open("/find?words=" + "东" * 61)
    assert "超出 1 个字" in too_long
    assert "东" * 61 in too_long, "what was typed is kept"
