"""A 接龙 that is pasted from the group: what is proposed, entered, and withdrawn."""

import re
from datetime import date

from tests.calendar.answers import answer as reply_herself
from tests.calendar.answers import excuse, member
from tests.calendar.helpers import loaded, published
from tests.members.people import enrol
from tests.support.cast import account
from tests.support.days import ago
from tests.support.helpers import cases
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.chains.lines import read_chain
from xiqiao.calendar.chains.times import other_time_line
from xiqiao.calendar.replies.actions import summary_of
from xiqiao.calendar.replies.participants import expected_people

ROLL = {1: "李明", 2: "李明华", 3: "何秀英", 4: "何秀英", 5: "王芳"}
#: Line, and the people and the answer that are proposed for each name in it.
LINES = """
1. 李明 | 1参加
12、李明华 参加 | 2参加
3.李 明 13800001111 | 1参加
4. 东一-王芳同志[强] | 5
4. 东一-王芳同志👍 | 5参加
5. 王芳（请假，住院） | 5请假住院
5. 王芳因出差请假 | 5请假因出差
6. 王芳 不参加 | 5
6. 王芳 不请假 | 5
7. 王芳芳 请假 | 5
7. 一组 王芳 有事请假 | 5请假有事
7. 王芳 身体不适，请假 | 5请假身体不适
7. 王芳 来不了，请假，收稻 | 5请假来不了，收稻
7. 王芳 ✗ | 5
7. 王芳🙅 | 5
7. 有事向王芳请假 | 5
8. 李明、王芳 | 1参加 5参加
9. 李明代王芳请假 | 1 5
10. 何秀英 | 34参加
11. 花开富贵 请假 | 请假
联系人：王芳 | 5
"""


def proposed(text):
    return " ".join(
        "".join(map(str, line.member_ids)) + (line.answer.label + line.reason if line.answer else "")
        for line in read_chain(text, ROLL, ["东一"])
    )


def test_heading_in_a_chat_list_decides_whether_the_names_below_count_as_attending():
    for heading, answer in (
        ("病假：", None),
        ("❌：", None),
        ("外出务工：", None),
        ("二组：", "参加"),
        ("参加：", "参加"),
    ):
        line = read_chain(f"1. 李明\n{heading}\n1. 王芳", ROLL)[-1]
        assert (line.answer and line.answer.label, line.is_doubtful) == (answer, answer is None), heading


def test_contact_person_for_leave_in_a_chat_list_is_not_read_as_excused():
    assert read_chain("主题党日，如需请假请联系王芳\n1. 李明", ROLL)[0].answer is None


def test_line_of_a_chat_list_is_read_as_a_reply_only_if_it_is_unambiguous():
    for line, expected in cases(LINES):
        assert proposed(line) == expected, line
    assert proposed("#接龙\n\n1. 王芳\n2. 王芳 请假\n3. ") == "5 5请假"


def replies(key):
    event = loaded(key)
    summary = summary_of(event, expected_people(event))
    return {row.member.name: row.answer.label + row.reason for row in (*summary.attending, *summary.excused)}


def test_pasted_chat_list_does_not_overwrite_replies_that_members_gave_themselves(visitor):
    event = published(wants_reply=True, contact="冯月好", content="1. 何炳坤")
    excuse(event, "黄国权", "住院")
    key, feng = event.id, visitor("feng")
    path, text = f"/calendar/events/{key}", event_text(event) + "罗耀祥\n2. 李丽华 请假 带孙\n3. 黄国权\n4. 阿坤"
    page = feng.fill_in(f"{path}/replies", f"{path}/chain", status=200, text=text)
    assert re.search("黄国权（本人已回复请假）.*阿坤.*已认出 参加 1 人 罗耀祥 请假 1 人 李丽华", page.words)
    assert replies(key) == {"黄国权": "请假住院"}
    feng.submit(page, f"{path}/chain", status=303, **{"member-3": member("何炳坤").id})
    assert replies(key) == {"罗耀祥": "参加", "何炳坤": "参加", "李丽华": "请假带孙", "黄国权": "请假住院"}
    feng.fill_in(re.search(r"/undo/\d+", feng.open(f"{path}/replies").html)[0])
    assert replies(key) == {"黄国权": "请假住院"}


def test_saving_a_pasted_chat_list_warns_before_overwriting_a_newer_reply(visitor):
    key, feng = published(wants_reply=True).id, visitor("feng")
    path = f"/calendar/events/{key}"
    assert "还没有人接龙" in feng.post(f"{path}/chain", status=422, text=event_text(loaded(key)))
    page = feng.post(f"{path}/chain", status=200, text="1. 罗耀祥\n2. 李丽华")
    excuse(loaded(key), "罗耀祥")
    page = feng.submit(page, f"{path}/chain", status=422)
    assert ("罗耀祥刚回复了请假" in page, list(replies(key))) == (True, ["罗耀祥"])
    feng.submit(page, f"{path}/chain", status=303)
    assert replies(key) == {"罗耀祥": "参加", "李丽华": "参加"}


def test_namesakes_are_distinguished_by_birth_month_on_reply_and_arrival_lists(visitor):
    older = enrol("何健", short="东一", birth="1966-01-05").id
    enrol("何健", short="东一", birth="1991-02-05")
    path, feng = f"/calendar/events/{published(wants_reply=True).id}", visitor("feng")
    page = feng.post(f"{path}/chain", status=200, text="1. 何健")
    feng.submit(page, f"{path}/chain", status=303, **{"member-0": older})
    for part in ("replies", "arrivals"):
        notes = re.findall(r"(\w+) <small>([\d-]+)生", feng.open(f"{path}/{part}").html)
        assert sorted(notes) == [("何健", "1966-01"), ("何健", "1991-02")]


def test_names_below_a_leave_heading_in_a_chat_list_are_not_read_as_attending():
    for heading in (
        "请假：",
        "二、请假人员",
        "【请假】",
        "1月主题党日，不能参加的请在下面接龙",
        "来不了的：",
        "请假（2人）",
    ):
        lines = read_chain(f"1. 李明\n{heading}\n1. 王芳\n2. 李明华 准时\n参加：\n何秀英", ROLL)
        states = [(bool(line.answer), line.is_doubtful) for line in lines if not line.is_remark]
        assert states == [(True, False), (False, True), (False, True), (True, False)], heading
    for sentence in ("有关要求：请回复参加或请假", '不能来的加"请假"', "例 张三 请假"):
        assert proposed(f"{sentence}\n1. 王芳") == " 5参加", sentence


def test_pasted_chat_list_that_mentions_a_different_event_time_is_detected():
    day, hours = date(2027, 1, 5), (14 * 60 + 30, 16 * 60 + 30)
    others = ("时间：2027年2月14日（周日）14:30–16:30", "时间：2027年1月5日（周二）19:00–20:00", "时间：2026-01-05")
    touching = ("时间：1月5日 16:30–18:00", "时间：1月5日 13:00–14:30")
    for text in (*others, *touching, "1月5日上午开会", "12月主题党日，请回复"):
        assert other_time_line(f"#接龙\n{text}\n1. 王芳", day, hours) == text
    same = ("1月5日下午两点半", "1月5日2:30", "12月主题党日\n时间：2027年1月5日 14:00–16:00\n原定：12月5日")
    for text in (*same, "请1月3日前接龙", "1. 王芳 1月3日出差", ""):
        assert other_time_line(text, day, hours) == "", text


def test_marking_the_rest_of_a_chat_list_as_attending_skips_ambiguous_lines(visitor):
    key, feng = published(day=ago(1), wants_reply=True).id, visitor("feng")
    path = f"/calendar/events/{key}"
    text = "例 一组 张三\n1. 一组 关树根\n2. 李丽华[抱拳]\n3. 温家兴 ✗\n4. 罗耀祥 不去\n请假：\n1. 何炳坤"
    page = feng.fill_in(f"{path}/replies", f"{path}/chain", status=200, text=text)
    assert "其余 2 人选参加" in page
    assert not re.search(r'name="answer-\d+"[^>]* checked', page.html)
    assert "其余 1 人选参加" in feng.submit(page, f"{path}/chain", status=422, act=None, **{"answer-1": ""})
    page = feng.submit(page, f"{path}/chain", status=200, act="rest")
    assert replies(key) == {}
    feng.submit(page, f"{path}/chain", status=303)
    assert replies(key) == {"关树根": "参加", "李丽华": "参加"}
    page = feng.post(f"{path}/chain", status=200, text="时间：2020年1月5日\n1. 冯月好")
    assert ("不是这次活动的时间" in page, "人选参加" in page) == (True, False)
    assert "没有要登记的回复" in feng.submit(page, f"{path}/chain", status=422, act=None)


def test_pasting_a_newer_chat_list_can_change_a_reply_from_attending_to_excused(visitor):
    key, feng = published(wants_reply=True).id, visitor("feng")
    reply_herself(loaded(key), "罗耀祥")
    path = f"/calendar/events/{key}/chain"
    feng.submit(feng.post(path, text="1. 关树根\n2. 李丽华\n3. 麦小苗\n4. 郭美玲 请假"), path, status=303)
    open_lines = ["6. 罗耀祥 请假", "7. 郭美玲", "8. 黄国权 ✗", "9. 阿坤"]
    text = "1. 关树根\n2. 李丽华 请假 发烧\n3. 麦小苗\n4. 何炳坤\n5. 麦小苗 临时有事请假\n" + "\n".join(open_lines)
    page = feng.post(path, text=text, from_list="y")
    assert "有变化：李丽华由参加改为请假；麦小苗由参加改为请假。" in page
    assert re.search(f"{'.*'.join(open_lines)}.*已认出.*4 处要选", page.words)
    assert f"还有 4 行没有登记：{'；'.join(open_lines)}。" in feng.open(feng.submit(page, path).location)
    leaves = {"李丽华": "请假发烧", "麦小苗": "请假临时有事", "郭美玲": "请假"}
    assert replies(key) == dict.fromkeys(("关树根", "何炳坤", "罗耀祥"), "参加") | leaves


def test_chat_line_with_a_longer_name_shows_whom_it_takes(visitor):
    enrol("陈明", short="东一")
    path, feng = f"/calendar/events/{published(wants_reply=True).id}/chain", visitor("feng")
    for line in ("陈明亮 请假 住院", "陈明亮因病请假", "黄陈明 请假", "陈明亮", "陈明"):
        assert f"陈明 1. {line}" in feng.post(path, status=200, text=f"1. {line}").words, line


def test_newer_reply_of_the_clerks_namesake_is_not_overwritten_unseen(visitor, in_db):
    with in_db:
        account("feng").name = "何炳坤"
    path, feng = f"/calendar/events/{published(wants_reply=True).id}", visitor("feng")
    page = feng.post(f"{path}/chain", status=200, text="1. 何炳坤")
    visitor("hebo").fill_in(path, f"{path}/reply", answer="excused", reason="住院")
    assert "何炳坤刚回复了请假" in feng.submit(page, f"{path}/chain", status=422)


def test_reply_entered_for_the_clerks_namesake_is_not_taken_for_her_own(visitor):
    namesake_id = enrol("冯月好", short="东一", birth="1991-02-05").id
    key, feng = published(wants_reply=True).id, visitor("feng")
    path = f"/calendar/events/{key}/chain"
    pages = [feng.post(path, text=f"1. 冯月好 {words}") for words in ("参加", "请假", "请假 住院")]
    for page in pages:
        feng.submit(page, path, status=303, **{"member-0": namesake_id})
    assert replies(key) == {"冯月好": "请假住院"}
    assert "同名的冯月好已代回复请假" in feng.post(path, text="1. 冯月好")


def test_our_note_on_age_tells_namesakes_apart_only_in_brackets():
    def people(line):
        [read] = read_chain(line, ROLL, notes={3: "年长", 4: "年轻"})
        return list(read.member_ids)

    lines = ["1. 何秀英（年长）", "1. 何秀英(年轻) 请假", "1. 何秀英 年长不便，请假"]
    assert [people(line) for line in lines] == [[3], [4], [3, 4]]
