"""受理, 交办 and 退回, and the titles under which others read a report."""

from datetime import date

import pytest

from tests.matters.telling import LAMP, LINE, accepted, begun, done, edit, load, planned, rated, refusal, reported
from tests.support.cast import unit
from tests.support.log import log_entries, logged
from xiqiao.core.clock import today
from xiqiao.matters.holders import author_unit_name, units_to_hand_to, units_to_make_responsible
from xiqiao.matters.models import NO_LIMIT, Matter, Satisfaction
from xiqiao.matters.reports.texts import forwarding_text, proposed_title
from xiqiao.matters.reports.titles import title_of
from xiqiao.matters.steps import steps_now
from xiqiao.matters.workflow.accepting import hand_over, reword, send_back

#: The place and the words of a report, and what others read of it.
LINES = [
    ("村口牌坊", "进来第二盏路灯不亮三天了", "村口牌坊的路灯"),
    ("村口牌坊的路灯", "不亮", "村口牌坊的路灯"),
    ("", "东二鱼塘边的护栏断了", "东二的护栏"),
    ("", "东二到东一的路灯不亮", "东一的路灯"),
    ("祠堂旁边", "很吵", "祠堂旁边"),
    ("", "很吵", ""),
    ("", "西一的路灯不亮", "东一的路灯"),
    ("", "樵东村东二的路灯不亮", "东二的路灯"),
    ("东二", "路灯不亮", "东二的路灯"),
    ("村口第二盏", "灯不亮", "村口的灯"),
    ("", "村口第二盏路灯不亮", "村口的路灯"),
    ("", "村口陈大文家的路灯不亮", "东一的路灯"),
    ("钟秀兰家后面", "我叫钟秀兰，水沟堵了", "东一的水沟"),
    ("二巷3栋502", "井盖松了", "东一的井盖"),
    ("市场门口，８６２３４５６７", "停车难", "市场门口的停车"),
    ("市场门口 微信zxl8899", "停车难", "东一的停车"),
    ("就在东一祠堂后面", "井盖松了", "东一祠堂后面的井盖"),
    ("村口公厕", "堵了，路灯也不亮", "村口公厕的路灯"),
    ("村口公厕", "堵了", "村口公厕"),
    ("陈大文鱼塘", "很臭", ""),
    ("李秀英家门口路灯", "不亮", "东一的路灯"),
    ("李秀英和陈大文中间的巷口", "很吵", ""),
    ("学校门口何老师那里", "很吵", ""),
    ("关树根家门口", "很吵", ""),
    ("", "陈桥生家很吵", ""),
    ("", "一棵大树倒了，挡住路", "东一的树"),
    ("市场门口" * 25, "很吵", "市场门口" * 14 + "市场门…"),
    ("市场门口" * 24 + "陈大文", "很吵", ""),
]


def test_proposed_title_uses_only_words_from_the_configured_word_lists(context):
    for place, text, line in LINES:
        assert proposed_title(Matter(unit=unit("东一"), text=text, place=place)) == line, (place, text)


def test_text_for_forwarding_a_report_omits_the_name_and_phone_of_the_reporter(context):
    matter = reported("路灯杆倒了，我是陈大妈，电话8688 1234", place="小学后门斜坡12号，１３８ 0000 9999")
    assert forwarding_text(matter) == "", "nobody has put it into words for others"
    matter = accepted(matter)
    matter.due_on = date(2126, 12, 23)
    assert forwarding_text(matter).splitlines() == [
        LINE,
        "情况：路灯杆倒了，我是****，电话****",
        "地点：东一，小学后门斜坡12号，****",
        "请在2126年12月20日 周五前办好",
        "办好请告诉樵东村",
    ]
    matter.due_on = NO_LIMIT
    matter.holder.phone = "0757-86800000"
    assert forwarding_text(matter).endswith("请尽快办好\n办好请告诉樵东村：0757-86800000")
    matter.holder, matter.due_on = unit("东一"), today()
    assert forwarding_text(matter).endswith("尽快办好\n办好请告诉东一：0757-86800000"), "the phone of its village"
    assert forwarding_text(done(matter)) == ""


def test_rewording_a_matter_keeps_the_old_text_for_a_decision_but_not_for_a_report(context):
    for matter, kept in ((reported(), []), (begun(), ["五八科创园改造方案\n旧厂房改造成科创园。"])):
        for text in ("换灯", ""):
            reword(matter, "村口的路灯", text=text, edit=edit(matter))
        assert (load(matter.id).title, matter.text) == ("村口的路灯", "换灯")
        assert [step.text for step in matter.steps if step.name == "更正"] == kept
    assert [entry.act for entry in log_entries("matter.re")][1:3] == ["matter.reworded", "matter.renamed"]


def test_typed_title_is_never_mistaken_for_a_provisional_title(context):
    assert "日期" in refusal(accepted, reported(), title="路灯不亮，12月22日")
    assert begun(title="召开村民大会，3月5日").has_title


def test_returning_a_reopened_report_does_not_duplicate_the_handover_step(context):
    matter = rated(done(accepted(reported(), unit("樵西村")), by="lin"), Satisfaction.DISSATISFIED, by="lin")
    send_back(matter, "不归我们管", edit(matter, "lin"))
    assert [step.name for step in steps_now(matter.steps)] == ["交办", "办理", "答复"]


def test_matter_can_be_sent_back_only_once(context):
    matter = accepted(reported(), to=unit("东一"))
    due = matter.due_on
    send_back(matter, "不归我们管", edit(matter, "feng"))
    assert (matter.holder, matter.due_on, matter.steps[-2].text) == (unit("樵东村"), due, "不归我们管")
    assert matter.steps[1].sentence == "交东一办"
    assert "东一" in logged("matter.handed")[0]
    for other in (matter, accepted(reported(), unit("樵东村")), done(accepted(reported(), unit("樵西村")))):
        assert "只有交办来、还没有答复" in refusal(send_back, other, "不归我们管", edit(other))
    hand_over(matter, steps_now(matter.steps)[0], unit("东一"), "", edit(matter))
    assert "已经退回过一次" in refusal(send_back, matter, "还是不归我们管", edit(matter, "feng"))


def test_direct_report_cannot_be_handed_to_the_reporters_village(context):
    matter = reported(is_direct=True)
    assert "直接交镇" in refusal(accepted, matter, unit("东一"), "lin")
    assert units_to_hand_to(reported(is_direct=True)) == [unit("樵西村")]
    assert not reported(at="西樵镇", is_direct=True).is_hidden_from(unit("西樵镇"))


@pytest.mark.parametrize(
    ("text", "title"),
    [
        (LAMP, "村口第二盏路灯不亮，晚上看不见路"),
        ("请打13800009999找我。路灯不亮", "请打138****9999找我"),
        ("路" * 24, "路" * 24),
        ("路" * 25, "路" * 23 + "…"),
        ("！井盖松了\n很危险", "井盖松了"),
        ("？？", "？？"),
        ("1、校门口没地方停车\n2、饭太硬", "校门口没地方停车"),
        ("一、二队的路灯不亮", "一、二队的路灯不亮"),
        ("1、十字路口的灯坏了", "十字路口的灯坏了"),
        ("1.5米高的墙要倒了", "1.5米高的墙要倒了"),
    ],
)
def test_default_title_is_the_first_sentence_with_phones_masked(text, title):
    assert title_of(text) == title


def test_author_unit_is_the_lowest_unit_at_which_the_user_has_a_role(person, monkeypatch):
    wen, units = person("wen"), [unit("樵东村"), unit("东一")]
    monkeypatch.setattr(wen, "reach", lambda *_: [each.path for each in units])
    assert [author_unit_name(wen, each) for each in units] == ["樵东村", "东一"]


def test_only_eligible_units_are_offered_as_holder_or_responsible_unit(context):
    assert units_to_hand_to(reported()) == list(map(unit, ("东一", "樵西村", "西樵镇")))
    offered = {each.short_name for each in units_to_make_responsible(planned(at="西一", to="东一"))}
    assert offered & {"东一", "东二", "西一", "樵西村"} == {"东一", "西一", "樵西村"}
