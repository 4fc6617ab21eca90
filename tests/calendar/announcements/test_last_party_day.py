"""Order of a 个人卡, and the last 主题党日 on it."""

from tests.calendar.answers import excuse
from tests.calendar.helpers import at, card_path, hush, invited, publish_topic, published
from tests.support.actions import cancel_event
from tests.support.cast import account, unit
from tests.support.days import ago, soon
from xiqiao.calendar.planning.invitations import invitations_of, join
from xiqiao.core.clock import now


def test_card_has_the_next_meeting_first_and_then_the_last_party_day(visitor):
    hush()
    published(day=ago(40), content="更早的内容")
    last = published(day=ago(9), content="重温入党誓词", teaching="党章第一章", wants_reply=True)
    publish_topic(last.day, "永葆初心")
    excuse(last, "何炳坤", "住院", at=at(ago(10)))
    cancel_event(published(day=ago(5), content="取消的内容"), "台风")
    published(day=ago(4), content="受邀的内容", **invited("何炳坤"))
    published("东二", ago(3), content="别处的内容")
    published(day=soon(10), place_words="祠堂")
    phone = visitor()
    page = phone.open(card_path())
    words = ('class="when-where"', "祠堂", "记住我", "上次主题党日", "永葆初心", "重温入党誓词", "党章第一章")
    assert sorted(words, key=page.html.index) == list(words)
    assert not any(word in page for word in ("的内容", "住院", "请假", "缺席", "已补课"))


def test_long_texts_of_the_last_party_day_add_less_than_a_kilobyte(visitor):
    hush()
    path = card_path()
    before = len(visitor().open(path).html.encode())
    event = published(day=ago(9), title="名" * 60, content="容" * 4000, teaching="教" * 2000)
    page = visitor().open(path)
    assert 0 < len(page.html.encode()) - before < 900
    assert "容" * 4000 in visitor().open(f"{path}/events/{event.id}")


def test_only_the_guest_is_warned_of_a_joining(visitor):
    published("东一", soon(900))
    joint = published("西一", soon(900), audience=["西一", "东一"], co_holders=[unit("东一")])
    join(invitations_of(joint)[0], by=account("feng"), at=now())
    pages = (visitor().open(f"{card_path(name)}/events/{joint.id}") for name in ("何炳坤", "邓建业"))
    assert ["联合举行" in page for page in pages] == [True, False]
