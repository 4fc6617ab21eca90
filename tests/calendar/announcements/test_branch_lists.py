"""Readers of a branch's 参加, 请假 and 未回复 on the page of a notice, on the intranet and on the public server."""

import json
import re
from datetime import timedelta

import pytest
import time_machine

from tests.calendar.answers import activity, answer, excuse, replies
from tests.calendar.helpers import edit, invited, loaded, published, whole_days
from tests.members.people import enrol, enter, transfer
from tests.rulebook.rules import set_rule
from tests.support.actions import cancel_event
from tests.support.cast import account, member, unit
from tests.support.days import ago, soon
from xiqiao.accounts.cards.actions import card_holders, issue_card, revoke_card, valid_cards
from xiqiao.calendar.announcements.pictures import notice_picture
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.models import Answer, Audience
from xiqiao.calendar.planning.invitations import invitations_of, join
from xiqiao.calendar.replies.branch_lists import are_replies_shown, has_branch_lists
from xiqiao.calendar.settings import REPLIES_SHOWN
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind, LeftOutClass, LeftOutScope
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.queries import last_row_id

LINE = "本支部可能看得到您的回复"
#: A member of each branch who is never a reader here, so that only a list can name them.
WITNESSES = {"东一": "温家兴", "东二": "苏雪梅", "西一": "邓建业"}
#: Later than the party days of the cast.
FAR = 900

on_both_servers = pytest.mark.parametrize("app", ["intranet", "public"], indirect=True)


def switch(is_on, valid_from=None):
    set_rule(REPLIES_SHOWN, is_on, valid_from)
    db.session.commit()


def asking(*args, **more):
    return published(*args, wants_reply=True, **more)


def notice(phone, event):
    return phone.open(f"/p/{event.uid}")


def branches_on(phone, event):
    page = notice(phone, event)
    listed = [branch for branch, name in WITNESSES.items() if name in page]
    assert page.html.count('class="branch-list"') == len(listed)
    return listed


@on_both_servers
def test_each_remembered_participant_reads_only_the_list_of_her_own_branch(phone_of, visitor):
    switch(True)
    own, town = asking(), asking("西樵镇", soon(8))
    ended, moved, hosted = map(phone_of, ("潘秀珍", "郭美玲", "冼婉仪"))
    issue_card(member("潘秀珍"), by=account("lin"), at=now())
    transfer(member("郭美玲"), "东二")
    enter(member("冼婉仪"), FactKind.HOSTED, ago(9).isoformat(), place=unit("东一"))
    only_opened = visitor()
    only_opened.open("/c/" + issue_card(member("关树根"), by=account("lin"), at=now()).code)
    readers = {
        "member": (phone_of("李丽华"), ["东一"], ["东一"]),
        "stranger, or a forwarded link": (visitor(), [], []),
        "card that was only opened": (only_opened, [], []),
        "another branch": (phone_of("谭永福"), [], ["东二"]),
        "ended card": (ended, [], []),
        "transferred member": (moved, [], ["东二"]),
        "member of another branch who is hosted here": (hosted, [], ["西一"]),
        "shared phone": (phone_of("罗耀祥", "何炳坤", "区文杰"), ["东一"], ["东一", "西一"]),
    }
    for case, (phone, *expected) in readers.items():
        assert [branches_on(phone, event) for event in (own, town)] == expected, case
    begun = asking(day=ago(1), **whole_days(3))
    assert [name in notice(readers["member"][0], begun) for name in ("温家兴", "郭美玲")] == [True, False]
    switch(False)
    for case, (phone, *_) in readers.items():
        assert branches_on(phone, town) == [], f"rule off: {case}"


@on_both_servers
def test_guest_of_a_joint_day_reads_its_own_list_once_it_has_joined(phone_of):
    switch(True)
    joint = asking("西一", soon(FAR), audience=["西一", "东一"], co_holders=[unit("东一")])
    asking("东一", soon(FAR))
    host, guest = phone_of("区文杰"), phone_of("李丽华")
    assert (branches_on(host, joint), branches_on(guest, joint)) == (["西一"], [])
    join(invitations_of(loaded(joint.id))[0], by=account("feng"), at=now())
    assert (branches_on(host, joint), branches_on(guest, joint)) == (["西一"], ["东一"])


@on_both_servers
def test_list_has_no_reason_and_follows_a_tap_at_once(phone_of, app, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://dangjian.example/")
    switch(True)
    event, phone = asking(audience=["第一小组"]), phone_of("罗耀祥")
    excuse(event, "黄国权", "住院")
    page = notice(phone, event)
    assert ("参加 0 请假 1 黄国权 未回复" in page.words, "住院" in page, "李丽华" in page) == (True, False, False)
    part = phone.submit(page, page.document.forms[0]["action"], htmx=True, status=200)
    assert re.search('id="branch-lists" hx-swap-oob.*参加 1</strong> 罗耀祥', part.html, re.DOTALL)
    names, url = re.search(
        'id="reminder-1".*还没回复的，请点链接回复，或者告诉支部能不能来：(.*)\n(.*)</p>', part.html
    ).groups()
    assert set(names.split("、")) & {"温家兴", "罗耀祥", "黄国权"} == {"温家兴"}
    assert url == f"https://dangjian.example/p/{event.uid}"


def test_only_a_running_event_that_asks_whole_units_for_replies_has_a_list(phone_of):
    switch(True)
    phone, cancelled, closed = phone_of("温家兴"), asking(), asking()
    cancel_event(cancelled, "台风")
    events = {
        "cancelled": cancelled,
        "past": asking(day=ago(1)),
        "no replies": published(),
        "sign-up": activity(),
        "committee": asking(kinds=("committee_meeting",)),
    }
    for case, event in events.items():
        assert ("未回复" in notice(phone, event), has_branch_lists(loaded(event.id), now())) == (False, False), case
    tab = notice(phone, closed)
    edit(loaded(closed.id), audience=Audience.INVITED, invitees=[member("温家兴")])
    assert "黄国权" not in phone.submit(tab, tab.document.forms[0]["action"], htmx=True, status=200)
    assert not has_branch_lists(loaded(closed.id), now())


def test_list_stays_without_its_reminder_until_the_event_ends(phone_of):
    switch(True)
    event, phone = asking(), phone_of("李丽华")
    seen = []
    for moment in (event.starts_at - timedelta(minutes=1), event.starts_at, event.ends_at):
        with time_machine.travel(moment):
            page = notice(phone, event)
        seen.append(("温家兴" in page, "复制提醒到微信" in page))
    assert seen == [(True, True), (True, False), (False, False)]


def older_count(phone, event):
    return sum(map(int, re.findall(r"另有 (\d+) 人早先已经回复", notice(phone, event).words)))


def test_reply_from_before_the_rule_is_counted_without_name_and_its_author_is_not_reminded(phone_of):
    event, phone, author = asking(), phone_of("李丽华"), phone_of("罗耀祥")
    excuse(event, "罗耀祥")
    switch(True)
    page = notice(phone, event)
    assert ("参加 0 请假 0 未回复" in page.words, "温家兴" in page, "罗耀祥" in page) == (True, True, False)
    assert (older_count(phone, event), "已回复请假" in notice(author, event)) == (1, True)


def test_reply_is_older_if_it_was_given_before_the_last_switching_on(phone_of):
    event, phone = asking("西樵镇"), phone_of("李丽华", "区文杰")
    answer(event, "罗耀祥")
    switch(True, ago(30))
    assert older_count(phone, event) == 1, "an earlier first day does not reach back"
    excuse(loaded(event.id), "罗耀祥")
    papers = {"source": "新的文件", "reason": "改依据", "version": last_row_id(REPLIES_SHOWN)}
    change_rule(REPLIES_SHOWN, True, today(), **papers, by=account("axi"), at=now())
    assert older_count(phone, event) == 0, "a new source switches nothing"
    switch(False, ago(40))
    assert (older_count(phone, event), branches_on(phone, event)) == (0, ["东一", "西一"]), "this row is not in force"
    switch(False)
    switch(True)
    assert (older_count(phone, event), branches_on(phone, event)) == (1, ["东一", "西一"])


def test_rule_with_a_later_first_day_counts_from_that_day(phone_of):
    switch(True, soon(2))
    event, phone = asking(), phone_of("李丽华")
    answer(event, "罗耀祥")
    assert (are_replies_shown(), branches_on(phone, event)) == (False, [])
    with time_machine.travel(now() + timedelta(days=2)):
        assert (older_count(phone, event), branches_on(phone, event)) == (1, ["东一"])


def test_replies_of_people_who_are_not_expected_reach_the_clerk_without_changing_the_expected_count(phone_of, visitor):
    switch(True)
    enter(member("冼婉仪"), FactKind.HOSTED, ago(9).isoformat(), place=unit("东一"))
    left_out = {"left_out_class": LeftOutClass.BEDRIDDEN, "left_out_scope": LeftOutScope.EVERY_MEETING}
    enter(member("郭美玲"), FactKind.LEFT_OUT, ago(9).isoformat(), consent_on=ago(9), approval_on=ago(9), **left_out)
    own, village, phone, feng = asking(), asking("樵东村"), phone_of("李丽华"), visitor("feng")
    for event in (own, village):
        path = f"/calendar/events/{event.id}"
        expected = re.search(r"应到 \d+ 人", feng.open(path).words)[0]
        assert "郭美玲" not in notice(phone, event)
        answer(loaded(event.id), "冼婉仪")
        answer(loaded(event.id), "郭美玲")
        assert ("应到以外 1 郭美玲参加" in notice(phone, event).words, "冼婉仪" in notice(phone, event)) == (
            True,
            False,
        )
        assert (expected in feng.open(path).words, "应到以外参加 2" in feng.open(path).words) == (True, True)
        feng.fill_in(f"{path}/replies", chosen=[member("冼婉仪").id], act="excused")
        words = feng.open(f"{path}/replies").words
        assert ("冼婉仪 应到以外，请假" in words, "郭美玲 应到以外，参加" in words) == (True, True)


def test_clerk_of_one_branch_reads_no_unexpected_reply_of_another(visitor):
    enter(member("冼婉仪"), FactKind.HOSTED, ago(9).isoformat(), place=unit("东二"))
    event = asking("樵东村")
    excuse(event, "冼婉仪", "住院")
    path = f"/calendar/events/{event.id}/replies"
    assert ["冼婉仪" in visitor(login).open(path) for login in ("wen", "feng")] == [True, False]


def test_list_and_reminders_tell_namesakes_apart_without_their_birth(phone_of, visitor):
    switch(True)
    older = enrol("陈志强", short="东一", birth="1960-01-01")
    enrol("陈志强", short="东一", birth="1985-01-01")
    event, feng = asking(), visitor("feng")
    path = f"/calendar/events/{event.id}/replies"
    feng.fill_in(path, chosen=[older.id], act="attend")
    page = notice(phone_of("李丽华"), event)
    assert ("参加 1 陈志强（年长）" in page.words, "1985" in page.words) == (True, False)
    for words in (page.words, feng.open(path).words):
        assert re.findall("陈志强（..）", words.partition("还没回复的")[2])[0] == "陈志强（年轻）"


def test_leave_on_a_page_that_was_opened_earlier_keeps_the_reason_that_the_clerk_has_entered(phone_of, visitor):
    switch(True)
    event, phone, key = asking(), phone_of("李丽华"), member("李丽华").id
    page = notice(phone, event)
    visitor("feng").fill_in(f"/calendar/events/{event.id}/replies", chosen=[key], act="excused", reason="住院")
    action = page.document.forms[0]["action"]
    phone.submit(page, action, status=303, answer="excused")
    assert replies(event) == {key: (Answer.EXCUSED, "住院")}
    words = phone.open(action.removesuffix("/reply")).words
    assert words.index("保存原因") < words.index(LINE), "the warning does not stand above the reason"
    phone.submit(page, action, status=303, answer="excused", reason="")
    assert replies(event) == {key: (Answer.EXCUSED, "")}


def test_every_page_with_reply_buttons_says_that_the_branch_reads_the_reply(phone_of, visitor):
    event, closed = asking(day=soon(1)), asking(**invited("何炳坤"))
    phone, hebo = phone_of("何炳坤"), visitor("hebo")
    card = re.search(r'/c/\d+(?=")', notice(phone, event).html)[0]
    pages = [(phone, path) for path in (f"/p/{event.uid}", card, f"{card}/events/{event.id}")]
    pages += [(phone, f"{card}/events/{closed.id}"), (hebo, "/"), (hebo, f"/calendar/events/{event.id}")]
    assert [LINE in browser.open(path) for browser, path in pages] == [False] * 6
    assert "看得到谁参加" not in phone.open("/privacy")
    switch(True)
    assert [LINE in browser.open(path) for browser, path in pages] == [True] * 6
    assert "看得到谁参加" in phone.open("/privacy")


def give_cards(short):
    for holder in card_holders(unit(short)):
        issue_card(holder, by=account("lin"), at=now())


def test_notice_drops_its_chain_only_if_it_has_a_link_and_a_list_and_most_of_every_branch_have_cards(context):
    def has_chain(event, url="https://dangjian.example/p/1"):
        event = loaded(event.id)
        in_text, in_picture = ("接龙" in text for text in (event_text(event, url), str(notice_picture(event, url))))
        assert in_text == in_picture
        return in_text

    event, village, group = asking(), asking("樵东村"), asking(audience=["第一小组"])
    if len(card_holders(unit("东一"))) % 2:
        enrol("陈志强", short="东一")
    give_cards("东一")
    assert has_chain(event), "the rule is off"
    switch(True)
    assert [*map(has_chain, (event, group, village)), has_chain(event, "")] == [False, False, True, True]
    give_cards("东二")
    assert not has_chain(village)
    cards = list(valid_cards([holder.id for holder in card_holders(unit("东一"))]).values())
    for card in cards[len(cards) // 2 + 1 :]:
        revoke_card(card, "丢了", by=account("lin"), at=now())
    assert not has_chain(event), "one more than half"
    revoke_card(cards[0], "丢了", by=account("lin"), at=now())
    assert has_chain(event), "half"
    give_cards("东一")
    unit("东一").is_functional = True
    assert has_chain(event)


def test_clerk_can_choose_the_notice_with_a_chain(visitor, app, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://dangjian.example/")
    switch(True)
    feng, path = visitor("feng"), f"/calendar/events/{asking().id}"
    assert [text in feng.open(path) for text in ("#接龙", "粘贴接龙", "带接龙的通知")] == [True, True, False]
    give_cards("东一")
    assert [text in feng.open(path) for text in ("#接龙", "粘贴接龙", "代为回复")] == [False, False, True]
    for page in (feng.open(path), feng.open(f"{path}/text")):
        assert ("#接龙" in page, f"{path}/text?chain=y" in page) == (False, True)
    page = feng.open(f"{path}/text?chain=y")
    [picture] = (
        json.loads(button["data-picture"]) for button in page.document.all("button") if "data-picture" in button
    )
    assert ("#接龙" in page, picture["requests"][-1][:2], picture["codeLabel"]) == (
        True,
        "接龙",
        "长按识别：回复和详情",
    )


@pytest.mark.both_engines
def test_list_needs_as_many_statements_for_100_members_as_for_10(phone_of, statements):
    switch(True)
    event, phone, counts = asking(), phone_of("李丽华"), []
    for new_names in ([], [f"党员{chr(0x4E00 + number)}" for number in range(90)]):
        for name in new_names:
            enrol(name, short="东一")
        for name in ("罗耀祥", *new_names[:40]):
            answer(loaded(event.id), name)
        notice(phone, event)  # fills the caches
        with statements() as seen:
            page = notice(phone, event)
        counts.append(len(seen))
    assert ("参加 41" in page, counts[0]) == (True, counts[1])
