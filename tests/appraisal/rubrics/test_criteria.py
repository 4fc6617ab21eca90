"""How offices write what a line is worth, and what is read from it."""

from decimal import Decimal

import pytest

from xiqiao.appraisal.rubric_files.full_points import points_in, without_points
from xiqiao.appraisal.rubrics.criteria import read_wording
from xiqiao.appraisal.rubrics.draft_lines import marking_text
from xiqiao.appraisal.rubrics.indicators import IndicatorKind as K
from xiqiao.appraisal.rubrics.indicators import Scale, Tier, answers_text, points_text


@pytest.mark.parametrize(
    ("most", "text", "per", "cap"),
    [
        (8, "每缺一项扣1分，最多扣8分", "1", None),
        (8, "每处扣 ０．５ 分，扣分不超过３分。", "0.5", "3"),
        (8, "每处扣0.5，累计扣满4分为止", "0.5", "4"),
        (8, "每缺一项扣1分，本项最多扣4分", "1", "4"),
        (5, "每缺一项扣0.5分，扣完3分为止", "0.5", "3"),
        (6, "每处扣半分", "0.5", None),
        (5, "每发现一处问题，扣1分，扣完本项分值为止。", "1", None),
        (5, "1.制度上墙；2.台账齐全。少一项扣2.5分（5分）", "2.5", None),
        (5, "每月至少开展1次，少1次扣1分", "1", None),
        (5, "达到100%得5分，每降低5个百分点扣1分", "1", None),
        (5, "到会率不足2/3的，扣1分/次", "1", None),
        (5, "群众反映没有回复的，1件扣2分", "2", None),
        (5, "未按时上报一次扣1分", "1", None),
        (5, "一处错误扣1分", "1", None),
        (5, "每低于平均值1个百分点扣1分", "1", None),
        (5, "抽查10名党员，1人不知晓的扣1分", "1", None),
        (5, "每有一项未完成的扣1分", "1", None),
        (6, "没有台账扣6分；台账每缺一个月扣4分", "4", None),
        (5, "缺失的不得分，不规范的每处扣0.5分", "0.5", None),
        (5, "不达标的扣5分", "5", None),
        (5, "每处扣2分，最多扣2分", "2", "2"),
        ("2.5", "每缺一项扣25%", "0.63", None),
        (4, "标识不醒目，每处-0.5分", "0.5", None),
        (8, "每月走访不少于10户。缺一次扣 1。每半年公开一次", "1", None),
    ],
)
def test_deduction_step_and_cap_are_read_from_the_criteria(most, text, per, cap):
    reading = read_wording(text, Decimal(most))
    assert (reading.kind, reading.question) == (K.DEDUCT, "")
    assert (points_text(reading.scale.per), reading.scale.cap and points_text(reading.scale.cap)) == (per, cap)


@pytest.mark.parametrize(
    ("most", "text", "kind", "words"),
    [
        (4, "满分4分，视情况给分", K.MANUAL, "打 0 到 4 分"),
        (8, "每处扣1分，最多扣4分", K.DEDUCT, "每处扣 1，最多 4"),
        (4, "资料齐全，酌情打分。", K.MANUAL, "打 0 到 4 分"),
        (6, "满意率×6", K.MANUAL, "打 0 到 6 分"),
        (8, "特色品牌：好的5-8分，一般的2-4分，没有的0分。", K.MANUAL, "只打 0、2、3、4、5、6、7、8 分"),
        (10, "优秀8～10分；合格6～5分；不合格不得分", K.MANUAL, "只打 0、5、6、8、9、10 分"),
        (15, "优15分、良10分、中5分、差0分", K.MANUAL, "只打 0、5、10、15 分"),
        (10, "优秀得10分，良好得7分，一般得4分，差的不得分", K.TIER, "优秀 10 分、良好 7 分、一般 4 分、差 0 分"),
        (5, "达到80%以上得5分，60%以上得3分，60%以下不得分", K.TIER, "达到80%以上 5 分、60%以上 3 分、60%以下 0 分"),
        (5, "是否悬挂统一门牌（是5分，否0分）", K.TIER, "是 5 分、否 0 分"),
        (5, "有制度得2分，有台账得3分", K.MANUAL, "打 0 到 5 分"),
        (15, "共15分。（1）有场所（5分）（2）有标识（5分）（3）有制度上墙（5分）", K.MANUAL, "打 0 到 15 分"),
        (30, "按月开支委会，8分；按季开党员大会，12分；上党课，10分", K.MANUAL, "打 0 到 30 分"),
        (10, "优秀（10分）、良好（6分）、一般（4分）", K.TIER, "优秀 10 分、良好 6 分、一般 4 分"),
        (4, "每开展一场得0.5分，最多得4分", K.COUNT, "每次 0.5，最多 4"),
        (6, "每次得2分，最多计3次", K.COUNT, "每次 2，最多 6"),
        (6, "满意0.6/人", K.COUNT, "每次 0.6，最多 6"),
        (4, "走访有回应，每人次 0.5 封顶 4", K.COUNT, "每次 0.5，最多 4"),
        (15, "现场访问10人，满意1人得1.5分", K.COUNT, "每次 1.5，最多 15"),
        (5, "每月开展1次得5分，否则不得分", K.YESNO, "做到 5，没做到 0"),
        (5, "本项5分，未达标不得分", K.YESNO, "做到 5，没做到 0"),
        (10, "好10分、较好8分、一般6分", K.TIER, "好 10 分、较好 8 分、一般 6 分"),
        (10, "90分以上得10分，80-89分得8分，其余得5分", K.TIER, "90分以上 10 分、80-89分 8 分、其余 5 分"),
        (4, "未做到不得分", K.YESNO, "做到 4，没做到 0"),
        (6, "随机访谈20人，满意0.3/人", K.SURVEY, "问 20 人，每人：满意 0.3 分"),
    ],
)
def test_marking_method_is_read_from_the_criteria(most, text, kind, words):
    reading = read_wording(text, Decimal(most))
    assert (reading.kind, reading.question) == (kind, "")
    assert marking_text(reading.kind, reading.scale) == words


@pytest.mark.parametrize(
    ("most", "text"),
    [
        # A deduction that is not said to repeat.
        (8, "年初没有订学习计划的扣3分"),
        (5, "没有开党员大会的扣2分；没有做民主评议的扣3分"),
        (5, "未按要求每月开展主题党日的扣2分"),
        (5, "未做到每季度召开1次的扣2分"),
        (5, "任何一项不达标扣2分"),
        (6, "有一项未完成即扣2分"),
        (6, "如有一次缺席的扣2分"),
        (5, "未配备1名专职党务工作者扣2分"),
        (5, "一户一档不健全的扣2分"),
        (5, "未实现“最多跑一次”的扣2分"),
        (5, "全年一次党课都没有讲的扣3分"),
        (5, "未落实每名党员联系群众制度的扣2分"),
        # Several rates, a range, or a limit of unclear reach.
        (15, "每少开1次扣2分；记录不规范的每次扣0.5分，最多扣3分"),
        (5, "每发现一处扣3-5分"),
        (8, "每缺一项扣2分，每项最多扣2分"),
        (6, "每发现一处减1分；无台账不得分，最多扣3分"),
        (10, "每次扣1分，累计3次扣5分"),
        (5, "发现1起扣1分，发现3起以上不得分"),
        # Other words about points.
        (15, "1.有办公用房（5分）；2.有专职人员（5分）；3.按月公开，漏1次扣2分（5分）"),
        (4, "每缺一项扣1分，情节严重的酌情处理"),
        (10, "好得10分，一般得6分，差得2分；弄虚作假扣5分"),
        (10, "优秀、良好、一般分别得10分、8分、6分，差的不得分"),
        (10, "完成率100%得10分，未完成的按比例扣分，低于60%不得分"),
        (5, "完成得满分，完成一半的按比例，未完成不得分"),
        (6, "访10人，满意0.6/人，有投诉扣2分"),
        # No list of grades.
        (4, "信息被区里采用1条加1分，最高4分"),
        (3, "全年走访1轮（1分），走访2轮以上（3分）"),
        (5, "国家级得5分，省级得3分，其他不得分，可累加"),
        # No count from 0 to the full points.
        (4, "每项工作均完成的得2分"),
        (5, "每次得1分，3次封顶"),
        (5, "每月开放不少于20天得5分"),
        (4, "每开展一场得4分"),
        (10, "每年开展活动12次以上得10分，8-11次得8分，4-7次得6分"),
        (10, "基础分6分，每增加1项加1分"),
        (10, "完成任务得10分，每超1项加1分"),
        (10, "每开展1次得2分，最多3次"),
        (10, "每项得1-2分"),
    ],
)
def test_line_is_scored_freely_unless_one_reading_accounts_for_all_its_points(most, text):
    reading = read_wording(text, Decimal(most))
    assert (reading.question, marking_text(reading.kind, reading.scale)) == ("", f"打 0 到 {most} 分")


def test_stated_kind_stays_and_asks_if_its_criteria_are_not_understood():
    text = "没有开会的扣2分；没有评议的扣3分"
    assert read_wording(text, Decimal(5), kind=K.DEDUCT).question == "每处扣几分？"
    assert read_wording(text, Decimal(5), kind=K.MALUS).scale.per == 1


OPEN = ("怎么给分？", ["评委打 0 到 1 分", "做到给 1 分，没做到 0 分"])


@pytest.mark.parametrize(
    ("text", "kind", "asked"),
    [
        *(
            (text, None, OPEN)
            for text in ("随机访问5名群众。", "环境十分整洁", "", "未公示扣10分", "每次得2分", "每次迟到1分钟")
        ),
        ("好1分，较好1分，差0.5分", None, OPEN),
        ("每场得0.1分，最多得0.5分", None, OPEN),
        ("看现场", K.DEDUCT, ("每处扣几分？", ["0.5 分", "1 分", "评委打 0 到 1 分"])),
        ("优秀、合格、不合格", K.TIER, ("怎么给分？", ["评委打 0 到 1 分", "分 A、B、C、D 四档"])),
        ("清单具体；A/B/C/D", None, OPEN),
        ("A、B、C三档，分别得1、0.8、0分", None, OPEN),
        ("访10人，满意每人0.1分，基本满意每人0.08分", None, OPEN),
        ("访10人，满意0.1分/人，一般0.05分/人", None, OPEN),
        ("随机访3人", K.SURVEY, ("怎么给分？", ["评委打 0 到 1 分"])),
        ("随机访20人", K.SURVEY, ("怎么给分？", ["评委打 0 到 1 分"])),
    ],
)
def test_unclear_criteria_give_a_question_with_proposed_answers(text, kind, asked):
    reading = read_wording(text, Decimal(1), kind=kind)
    assert (reading.question, [proposal.label for proposal in reading.proposals]) == asked
    assert all(not proposal.scale.missing_measures(proposal.kind) for proposal in reading.proposals)


@pytest.mark.parametrize(
    ("text", "answers"),
    [
        ("满意1分/人", "满意=1"),
        ("了解1分/人", "了解=1"),
        ("知道1分/人，不知道0分/人", "知道=1、不知道=0"),
        ("了解1分/人，不了解0分/人", "了解=1、不了解=0"),
    ],
)
def test_survey_has_only_the_answers_that_its_criteria_name(text, answers):
    assert answers_text(read_wording(f"随机访5人，{text}", Decimal(5)).scale.answers) == answers


def test_explicit_indicator_kind_governs_how_criteria_are_read():
    assert read_wording("抽查2次，每次2分", Decimal(4), kind=K.COUNT).scale.per == 2
    assert read_wording("满意率×6", Decimal(6)).scale.step == Decimal("0.01")
    assert read_wording("满意0.6/人", Decimal(6), kind=K.SURVEY, people=10).scale.people == 10
    assert read_wording("整洁有序", Decimal(4), kind=K.MANUAL).scale.step == 0.5
    assert read_wording("市级以上表彰加1分", Decimal(5), kind=K.BONUS).scale.per == 1
    assert read_wording("每缺一项扣1分", Decimal(5), kind=K.YESNO).scale == Scale(Decimal(5))
    tiers = read_wording("好得4分，差得1分", Decimal(4), kind=K.TIER).scale.tiers
    assert tiers == (Tier("好", 100), Tier("差", 25))
    assert read_wording("有制度得2分，有台账得3分", Decimal(5), kind=K.TIER).kind is K.TIER


@pytest.mark.parametrize(
    ("text", "points"),
    [
        ("功能齐全（满分 6 分）", 6),
        ("分值：3分，缺一项扣1分", 3),
        ("本项共10分，其中制度分值4分，记录分值6分", 10),
        ("满分10分，每缺一项扣1分，合计10分扣完为止", 10),
        ("制度满分5分；台账满分5分", 10),
        ("每处扣1分，每项扣分不超过2分", None),
        ("配合工作十五分", None),
        ("①书记在岗（20分）②委员有分工（10分）③按月开会（10分）", 40),
        ("班子建设（共10分）：书记在岗（4分），委员有分工（6分）", 10),
        ("书记在岗（4分），委员有分工（6分），合计10分", 10),
        ("班子建设（20分）。①书记在岗（10分）②委员有分工（10分）", 20),
        ("班子建设（20分）：（1）书记在岗（15分）；（2）委员有分工（5分）", 20),
        ("按月开支委会，8分；按季开党员大会，12分；上党课，10分", 30),
        ("优秀（10分）、良好（6分）、一般（4分）", 10),
        ("卫生好得14分，一般得8分", 14),
        ("配合镇里工作10分，视情况给分", 10),
        ("每次加2分，最高5分", 5),
        ("最多访5人，每人2分", None),
        ("有制度得2分，有台账得3分", None),
    ],
)
def test_maximum_points_are_read_from_the_criteria_text(text, points):
    assert points_in(text) == points


@pytest.mark.parametrize(
    ("text", "title"),
    [
        ("1.标识醒目。(2分)", "标识醒目"),
        ("1.2025年计划上墙（2分）", "2025年计划上墙"),
        ("12.4国家宪法日活动（2分）", "12.4国家宪法日活动"),
        ("台账齐全（每缺一项扣1分）（5分）", "台账齐全（每缺一项扣1分）"),
        ("有台账（满分5分）", "有台账"),
        ("有品牌（5分），每个得0.5分（封顶1分）", "有品牌，每个得0.5分（封顶1分）"),
        ("班子团结40分（好40分，差0分）", "班子团结40分（好40分，差0分）"),
        ("共10分，有制度（2分）", "共10分，有制度（2分）"),
    ],
)
def test_only_numbering_and_points_are_stripped_from_an_indicator_title(text, title):
    assert without_points(text) == title


@pytest.mark.parametrize("kind", [K.BONUS, K.MALUS])
def test_bonus_or_malus_criterion_without_numbers_needs_no_clarification(kind):
    reading = read_wording("受到区级以上通报", Decimal(10), kind=kind)
    assert (reading.question, reading.scale.per) == ("", 10)
