"""Absentees, counts and candidates that the readers leave over."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from tests.meetings.reading.examples import HELD
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.models import MINUTES, AgendaItem
from xiqiao.meetings.proposals.questions import RecordText
from xiqiao.meetings.reading import marks
from xiqiao.meetings.reading.head import (
    count_heads,
    expected_counts,
    head_of,
    stated_absences,
    stated_person,
    title_of,
)
from xiqiao.meetings.reading.text import Minutes, RollName
from xiqiao.meetings.reading.unread import uncertain_counts, unread_absences, unread_presence
from xiqiao.meetings.reading.votes import read_votes

NAMES = ["罗耀祥", "梁小红", "何炳文", "关树根", "何棠", "麦明", "黄燕萍", "区志峰"]
ELECTION = "以无记名投票选举支部委员，应选2名。\n"
TALLY = "罗耀祥8票，梁小红7票，何炳文4票"


def unread(text):
    head = head_of(text)
    return unread_absences(head, marks.away_in(head, NAMES), marks.sentences_in(text))


def one_press(text):
    """Return the absentees that one press would store; None if attendance is asked."""
    return None if unread(text) else stated_absences(head_of(text), NAMES, NAMES)


def election(text):
    return next(read_votes(Minutes(text, [*map(RollName, range(len(NAMES)), NAMES, strict=False)], HELD)))


@pytest.mark.parametrize(
    ("rows", "quoted"),
    [
        ("缺席：黃燕萍（病假）", ""),
        ("未到人员：黃燕萍（病假）", ""),
        ("缺席情况：黃燕萍病假", ""),
        ("黃燕萍因病请假", ""),
        ("缺席：黃燕萍 區志峰", ""),
        ("请假人数：2", ""),
        ("缺席：何棠 区志锋", ""),
        ("何棠和区志锋因事请假", ""),
        ("缺席：何棠，在广州住院", ""),
        ("缺席：何棠等", ""),
        ("缺席：何棠，1人事假", ""),
        ("缺席：何棠区志锋", ""),
        ("何棠在家，区志锋在广州，其余都到会", ""),
        ("缺席：何棠、陶　叔", ""),
        ("缺席：何棠、孙全", ""),
        ("缺席：麦明（病假）、麦明华（事假）", ""),
        ("区志锋，何棠因病请假", ""),
        ("何棠请假，区志锋无法到会", ""),
        ("实到7人，区志锋年老体弱", ""),
        ("参加人员：罗耀祥、区志锋（公出）", ""),
        ("主持人：罗耀祥（书记请假）", ""),
        ("缺席：何棠（病假）；麦明（年老体弱）", "麦明（年老体弱）"),
        ("缺席：何棠；区志锋：在广州", "区志锋：在广州"),
        ("缺席：何棠。区志锋", "区志锋"),
        ("实到8人\n议题：\n1.学习\n2.讨论\n缺席：何棠（病假）", "缺席：何棠（病假）"),
        ("实到8人\n一、学习\n大家学习了党章。\n缺席人员：黃燕萍", "缺席人员：黃燕萍"),
        ("缺席：无\n一、学习\n二、小结\n缺席：区志锋", "缺席：区志锋"),
        ("实到8人\n一、学习\n二、小结\n缺席：区志锋，实到8人", "缺席：区志锋，实到8人"),
        ("缺席（区志锋）", "缺席（区志锋）："),
        ("缺席：何棠（病假），区志锋（时间冲突）", ""),
        ("缺席：何棠（病假）；区志锋（列席镇人大会议）", "区志锋（列席镇人大会议）"),
        ("缺席：何棠\n区志锋（时间冲突）", "区志锋（时间冲突）"),
        ("缺席：何棠\n区志锋（年老体弱）\n一、学习", "区志锋（年老体弱）"),
    ],
)
def test_row_with_more_than_its_absentees_is_quoted(rows, quoted):
    assert unread(f"地点：祠堂\n{rows}") == [quoted or rows]


@pytest.mark.parametrize(
    ("rows", "absent"),
    [
        ("缺席：", []),
        ("缺席：\n会议议题\n学习党章", []),
        ("缺席人员（注明原因）：无", []),
        ("缺席情况：全部到齐", []),
        ("请假0人，缺席0人", []),
        ("缺席：无\n地点：镇医院\n列席：区志锋（培训中心）", []),
        ("缺席：无\n主题\t学习", []),
        ("缺席：无\n其他\t无", []),
        ("缺席：何棠（因病），已请假", ["何棠"]),
        ("缺席：1人（何棠，病假）", ["何棠"]),
        ("除何棠因病请假外，其余党员都到会", ["何棠"]),
        ("何棠因病请假，其余7名党员均按时参加，符合规定人数，会议有效", ["何棠"]),
        ("何棠因病请假。会议学习了党章。", ["何棠"]),
        ("缺席：何棠　列席：秦立，方静", ["何棠"]),
        ("缺席：何棠　会议主题：学习", ["何棠"]),
        ("缺席：何棠\n参加人员：罗耀祥，梁小红，何棠", ["何棠"]),
        ("缺席：何棠\n到会率：87.5%", ["何棠"]),
        ("缺席：何棠\n罗耀祥 主持学习会", ["何棠"]),
        ("缺席：何棠\n重温誓词", ["何棠"]),
        ("一、学习\n上次会议缺席：区志锋\n二、小结\n缺席：无", []),
        ("缺席：何棠\n罗耀祥（主持人）：现在开会", ["何棠"]),
        ("何棠、麦明等2人在外务工，未能到会", ["何棠", "麦明"]),
        ("何棠、麦明外出务工。何棠、麦明会前向支部交了书面意见", ["何棠", "麦明"]),
        ("何棠因病请假\n麦明因事请假", ["何棠", "麦明"]),
        ("缺席人员：\n1.何棠（因病）\n2.麦明（因事）\n一、学习", ["何棠", "麦明"]),
    ],
)
def test_row_that_was_read_whole_keeps_its_press(rows, absent):
    assert list(one_press(f"应到8人，实到{8 - len(absent)}人\n{rows}")) == absent


def test_padded_names_are_read_with_their_role_and_reason():
    head = head_of("主持人：麦　明\n实到7人\n何　棠因病请假")
    assert stated_person(head, "chair", NAMES) == "麦明"
    assert stated_absences(head, NAMES, NAMES)["何棠"].label == "因病"


@pytest.mark.parametrize(
    "row",
    [
        "应到/实到：8/6",
        "应参加/实际参加：8/6",
        "党员总数/到会人数：8/6",
        "应到会/实到会：8人/6人参加",
        "应到/实到：八/六",
        "应到（实到）：8（6）",
        "应到、实到：8，6",
        "应到/实到：8 6 缺席：无",
        "应到、实到人数分别为8人和6人",
        "应到/实到：8（含预备党员）/6",
        "应到/实到\t8\t6",
        "实到8人\n应到/实到/缺席：8人/6人/2人",
    ],
)
def test_count_beside_another_figure_is_uncertain_and_gets_no_press(row):
    assert (len(uncertain_counts(head_of(row))), one_press(row)) == (1, None)


@pytest.mark.parametrize(
    "row", ["应到/实到：8/8", "应到、实到8人（100%）", "实到8人 3月5日", "实到8人，2名群众列席", "实到8人 19:30"]
)
def test_figure_with_a_meaning_of_its_own_leaves_the_count_certain(row):
    assert one_press(row) == {}


def test_share_of_the_expected_is_no_count():
    shares = ["超过应到人数的80%", "占应到人数的87.5%", "超过应到人数的五分之四", "超过应到人数的百分之八十"]
    assert expected_counts(["应到8人", *shares]) == {8}


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("时间：3月5日　地点：祠堂\n主持人：何棠\n一、学习\n" * 2, 2),
        ("时间：3月5日\n地点：祠堂\n主持人：何棠\n下次会议时间：4月5日\n下次会议地点：祠堂\n主持人：何棠", 1),
        ("时间：3月5日\n地点：祠堂\n主持人：何棠\n一、晚会\n时间：4月5日\n地点：球场\n主持人：", 1),
    ],
)
def test_meetings_are_counted_by_their_filled_labels(text, count):
    assert count_heads(text) == count


@pytest.mark.parametrize(
    ("text", "title"),
    [
        ("南 岸党支部\n10月主题党日\n时间：10月5日", "南岸党支部10月主题党日"),
        ("支委会记录\n地点：南岸祠堂", "支委会记录"),
        ("一、参观南岸", ""),
    ],
)
def test_title_ends_before_the_first_label_or_topic(text, title):
    assert title_of(text) == title


@pytest.mark.parametrize(
    ("tally", "names"),
    [
        ("1.罗耀祥 4票\n2.梁小红 8票", "梁小红"),
        ("1.罗耀祥 8票\n2.梁小红 7票\n3.何炳文 5票\n4.关树根 4票", "梁小红、何炳文、关树根"),
        ("一、罗耀祥8票\n二、梁小红7票\n三、何炳文5票", "梁小红、何炳文"),
        (f"{TALLY}（其中流动票箱1张），关树根5票", "关树根"),
        (f"{TALLY}（含流动投票），关树根 5", "关树根"),
        (f"关树根获得全部选票，{TALLY}", "关树根"),
        (f"关树根（现任书记）8票，{TALLY}", "关树根"),
        (f"{TALLY}，原书记关树根5票", "关树根"),
        (f"{TALLY}，原书记关树根 五", "关树根"),
        (f"{TALLY}，关树根在选举中获5票", "关树根"),
        (f"{TALLY}，得5票的是关树根", "关树根"),
        (f"{TALLY}，麦　明5票", "麦明"),
        (f"监票人关树根。{TALLY}，另选他人：关树根1票", "关树根"),
        (f"监票人关树根，计票人麦明，发出8张，收回8张。{TALLY}", ""),
        (f"关树根宣布计票结果：{TALLY}", ""),
        (f"{TALLY}。关树根3月10日前报镇党委", ""),
        (f"{TALLY}。关树根代表新一届支委讲话", ""),
        (f"{TALLY}。选举书记，关树根3票", ""),
        (f"{TALLY}。\n二、修路\n关树根说要修3米宽", ""),
        (f"关树根说有3人请假。开始投票。{TALLY}", ""),
    ],
)
def test_member_with_a_figure_beside_a_tally_draws_a_doubt(tally, names):
    assert election(ELECTION + tally).doubt == (names and f"票数旁边还写着{names}，请核对是不是候选人")


HEADS = [
    "应到8人，实到8人\n缺席：无{}",
    "应到8人，实到7人\n缺席人员及原因：何棠（病假）{}",
    "应到8人，实到7人，何棠因病请假{}",
    "何棠因病请假{}，其余都到会",
    "实到6人\n请假：何棠、麦明{}\n列席：秦立",
    "实到7人\n缺席人员：\n1.何棠（因病）{}\n一、学习",
    "[表格]\n实到人数｜7\n缺席｜何　棠{}\n[/表格]",
]
SEPARATORS = st.sampled_from([*"、，,；;。 　/和\n", "，以及"])
#: No name of the roll. Some differ from one by a character, and some consist of words about absence.
STRANGERS = st.sampled_from(["黃燕萍", "区志锋", "陶叔", "陶　叔", "孙有为", "何棠华", "全会民", "𠮷田"])
REASONS = st.sampled_from(["", "（病假）", "（年老体弱）", "因事请假", "：外出务工", "同志出差"])
MEMBERS = st.sampled_from(["关树根", "麦明", "麦　明", "4.关树根", "书记关树根", "关树根同志"])
VOTES = st.sampled_from(["5票", " 5", "：五票", "获5票", "全票", "（现任书记）5票", "得票数为5", "5票（当选）"])


@st.composite
def additions(draw):
    """Draw the reader, a text that gets one press, and that text with one more absentee or candidate."""
    separator = draw(SEPARATORS)
    if draw(st.booleans()):
        head = draw(st.sampled_from(HEADS))
        return one_press, head.format(""), head.format(separator + draw(STRANGERS) + draw(REASONS))
    entry = draw(MEMBERS) + draw(VOTES)
    tally = draw(st.sampled_from([TALLY, TALLY.replace("，", "\n"), "罗耀祥得8票"]))
    longer_tally = draw(st.sampled_from([entry + separator + tally, tally + separator + entry]))
    return elected_with_one_press, ELECTION + tally, ELECTION + longer_tally


def elected_with_one_press(text):
    vote = election(text)
    return None if vote.doubt else vote.candidates


@given(st.lists(additions(), min_size=8, max_size=8))
@example([(one_press, "实到8人\n缺席：无", "实到8人\n缺席：无、黃燕萍")])
def test_one_more_absentee_or_candidate_changes_the_result_or_ends_the_single_press(cases):
    for read, text, longer_text in cases:
        assert read(text) is not None, text
        assert read(longer_text) != read(text), longer_text


@pytest.mark.parametrize(
    ("words", "is_understood"),
    [
        ("应到8人，实到8人，符合规定人数，会议有效", True),
        ("参加人员：各党支部全体党员，应到8人，实到8人", True),
        ("应到8人，实到7人，其中何棠因病请假", True),
        ("应到8人，实到8人。其中预备党员1人。", True),
        ("应到8人，实到8人，主持人：罗耀祥", True),
        ("出席：罗耀祥（支部书记）、梁小红同志、何　棠、麦明", True),
        ("出席：罗耀祥（主持）、梁小红（记录）、麦明", True),
        ("时间：12月5日 应到8人 实到8人 列席1人", True),
        ("出席：梁小红（视频）、罗耀祥（主持）", False),
        ("应到8人 实到8人（视频2人） 列席1人", False),
        ("应到8人，实到8人，其中2人视频参会并由麦明记录", False),
        ("应到8人，实到8人。其中2人视频参会、1人列席。", False),
        ("应到8人，实到8人，其中何棠、麦明通过视频参会", False),
        ("应到8人，实到8人（现场5人，腾讯会议3人）", False),
        ("应到8人，实到8人。其中两人通过视频参会。", False),
        ("应到8人，实到8人，两人通过视频参加主题党日", False),
        ("应到8人，何棠请假，实到7人（2人连线）", False),
        ("出席：罗耀祥、梁小红（视频）", False),
        ("出席：罗耀祥、梁小红。其中梁小红在电话里听会。", False),
    ],
)
def test_head_count_or_list_of_those_present_is_understood_whole_or_asked(words, is_understood):
    text = f"地点：祠堂\n{words}\n一、观看视频。其中一段讲防汛。"
    assert (unread_presence(head_of(text), NAMES, marks.sentences_in(text)) == []) == is_understood


def afar(text):
    lines = [Attendance(name=name, is_expected=True, is_entitled=True) for name in NAMES]
    return RecordText(None, [AgendaItem(title=MINUTES, text=text, decision="")], lines).unread_presence


@pytest.mark.parametrize(
    ("before", "words", "after"),
    [
        ("", "地点：腾讯会议", "\n应到8人，实到8人\n一、讨论麦明同志转正。"),
        ("", "会议以视频方式召开", "。应到8人，实到8人。大家学习了文件。"),
        ("应到8人，实到8人。", "罗耀祥、梁小红通过视频参会", "。\n一、学习文件。"),
        ("应到8人，实到8人\n", "会议方式：视频会议", ""),
        ("应到8人，实到8人\n", "会议形式：线上（腾讯会议）", "\n一、学习文件。"),
        ("应到8人，实到8人。", "罗耀祥在工地上收看", "。\n一、学习文件。"),
        ("应到8人，实到8人。", "罗耀祥在工地上收看", "。大家学习了文件。"),
        ("应到8人，实到8人。", "有2人在分会场", "。\n1.学习文件。"),
        ("应到8人，实到8人\n", "备注：罗耀祥在工地上收看", "\n一、学习文件。"),
        ("应到8人，实到8人\n", "会议号 123 456 789", "\n一、学习文件。"),
        ("应到8人，实到8人\n一、学习文件。\n", "注：罗耀祥通过视频参会", "。"),
        ("应到8人，实到8人\n一、学习文件。\n", "罗耀祥通过钉钉会议系统在线参加", "。"),
        ("应到8人，实到8人\n一、学习文件。\n", "罗耀祥通过视频方式全程参加", "。"),
    ],
)
def test_words_on_joining_from_afar_are_quoted_instead_of_taking_the_head_count(before, words, after):
    assert any(words in sentence for sentence in afar(before + words + after))


@pytest.mark.parametrize(
    "text",
    [
        "地点：远程教育室\n应到8人，实到8人\n一、学习文件。",
        "会议议题：观看警示教育视频\n应到8人，实到8人\n一、学习文件。",
        "联系电话：86881234\n应到8人，实到8人\n一、学习文件。",
        "应到8人，实到8人\n一、传达区视频会议精神。",
        "应到8人，实到8人\n一、学习。观看视频后大家发言。",
        "应到8人，实到8人。罗耀祥传达了镇里的通知，说要用微信缴费。",
        "应到8人，实到8人\n1、罗耀祥上党课。",
    ],
)
def test_ordinary_words_leave_the_head_count_alone(text):
    assert afar(text) == []
