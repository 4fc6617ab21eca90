"""Removed words that still stand in the 原文 or in the event: the question points to them, and she can remove them."""

import pytest

from tests.calendar import helpers as calendar
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.ready import ready
from tests.support.actions import confirm, reopen
from tests.support.days import ago
from xiqiao.meetings.records.removed_words import removed_words

CHECK = "/meetings/1/check"
TITLE, PLACE = "看望吸毒的陈伯", "吸毒的陈伯家"


@pytest.mark.parametrize(
    ("old", "new", "removed"),
    [
        (PLACE, "陈伯家", ["吸毒的"]),
        (TITLE, "看望党员", ["吸毒的陈伯"]),
        ("腾讯会议 密码8823", "腾讯会议", ["密码8823"]),
        ("陈伯吸毒。修路。陈伯吸毒。", "陈伯吸毒。修路。", ["陈伯吸毒"]),
        ("先修路，后修桥。", "后修桥，先修路。", []),
        ("修路用四万元", "修路用六万元", []),
        ("陈伯家", "东街的陈伯家", []),
        ("陈伯家", "", ["陈伯家"]),
    ],
)
def test_removed_words_are_runs_of_lost_letters(old, new, removed):
    assert [*removed_words(old, new)] == removed


def correct_record(holder="东一", text="听取修缮方案。", is_criticism=False, **event_values):
    """Finalise the record of an event, reopen it, and remove private words from its title and place.

    Return the URL of the event.
    """
    event = calendar.published(holder, ago(3), audience=["东一"], title="看望；陈伯", place_words="祠堂")
    calendar.edit(event, **event_values)
    meeting = ready("东一", title=TITLE, place=PLACE)
    meeting.sitting.event = event
    meeting.sitting.items[-1].text, meeting.sitting.items[-1].is_criticism = text, is_criticism
    confirm(meeting)
    reopen(meeting, "更正")
    loaded(1).sitting.title, loaded(1).sitting.place = "看望党员", "陈伯家"
    return f"/calendar/events/{event.id}"


def recorded_event():
    return calendar.loaded(loaded(1).sitting.event_id)


def leftovers(clerk):
    lines = clerk.tree.xpath("//section[@id='old-words']//p[b]")
    return [(line.findtext("b"), *line.xpath("a/@href")) for line in lines]


@pytest.mark.parametrize(("text", "is_criticism", "count"), [(PLACE, False, 1), (PLACE, True, 0), ("陈伯家", False, 0)])
def test_question_links_to_an_open_text_that_still_has_the_words(visitor, in_db, text, is_criticism, count):
    in_db(lambda: correct_record(text=f"地点：{text}", is_criticism=is_criticism))
    clerk = Clerk(visitor("feng"), CHECK)
    assert "原来的话" in clerk.open_questions
    sentence = "删去的“吸毒的陈伯”还在原文里，点“是”以后别人也看得到。"
    assert leftovers(clerk) == [(sentence, "/meetings/1/minutes?change=text#agenda")] * count


def test_organiser_corrects_the_held_event_without_an_announcement(visitor, in_db):
    event_url = in_db(lambda: correct_record(title=TITLE, own_topic=TITLE, place_words=PLACE))
    told, revision = in_db(lambda: (calendar.told_of(recorded_event()), recorded_event().feed_revision))
    assert told[-1].count("吸毒") == 1
    ((sentence, url),) = leftovers(Clerk(visitor("feng"), CHECK))
    assert "还在活动的名称或地点里" in sentence
    assert url in visitor("feng").client.get(event_url).text
    visitor("feng").fill_in(url, title="看望党员", place_words="陈伯家")
    assert not leftovers(Clerk(visitor("feng"), CHECK))
    assert "吸毒" not in visitor("ji").client.get(event_url).text
    with in_db:
        event = recorded_event()
        assert (event.title, event.place_words) == ("看望党员", "陈伯家")
        assert event.feed_revision > revision
        _, change = calendar.told_of(event)
        assert change.endswith("，名称已更新；地点已改为（旧地点不再显示）。")
    log = visitor("ashen").open("/log")
    assert "吸毒" not in log
    assert all(words in log for words in ("发布了活动 看望党员", "会议记录 看望党员 定稿", "重新打开会议记录 看望党员"))
    assert "看望党员" not in visitor("ashen").open("/log?thing=吸毒")
    assert "发布了活动" in visitor("ashen").open("/log?thing=看望党员")


def test_clerk_is_told_who_corrects_the_event_of_another_unit(visitor, in_db):
    event_url = in_db(lambda: correct_record("樵东村", title=TITLE))
    ((sentence, url),) = leftovers(Clerk(visitor("feng"), CHECK))
    assert (sentence.endswith("请樵东村或党建办更正。"), url) == (True, event_url)
    visitor("feng").open(f"{event_url}/correction", status=403)


def test_event_that_is_not_held_cannot_be_changed_silently(visitor, in_db):
    event_url = in_db(lambda: f"/calendar/events/{calendar.published().id}")
    assert "点“修改”" in visitor("feng").fill_in(f"{event_url}/correction", place_words="别处", status=422)


def test_second_tab_does_not_bring_the_old_title_back(visitor, in_db):
    event_url = in_db(lambda: correct_record(title=TITLE))
    feng = visitor("feng")
    stale_page = feng.open(f"{event_url}/correction")
    feng.fill_in(f"{event_url}/correction", title="看望党员")
    feng.submit(stale_page, f"{event_url}/correction", place_words="别处", status=409)
    assert in_db(lambda: recorded_event().title) == "看望党员"
