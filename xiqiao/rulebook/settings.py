"""Rules of the whole office, which belong to no single feature: wording, order of names."""

from xiqiao.rulebook.definitions import First, declare
from xiqiao.rulebook.kinds import Choice, Wording

HABITS = "办公习惯和用语"
#: Words for campaigns that a township must not run: 《创建示范活动管理办法（试行）》, in force since 20 April 2022.
CAMPAIGN_WORDS = ("创建", "示范", "授牌")


def campaign_doubts(text: str, text_name: str = "名称") -> list[str]:
    """Return a warning if the text has words that a township may not use without a basis.

    The warning calls the text by `text_name`.
    """
    quoted_words = "、".join(f"“{word}”" for word in CAMPAIGN_WORDS if word in text)
    if not quoted_words:
        return []
    return [
        f"{text_name}里有{quoted_words}。《创建示范活动管理办法（试行）》（2022年4月20日）规定乡镇（街道）不得开展创建示范活动；"
        "等级评定、年度考核不在其内。请核对用语，有上级依据的可以保留。"
    ]


class AppraisalWords(Wording):
    """Wording for the name of the appraisal, which warns of campaign words."""

    def doubts(self, text: str) -> list[str]:
        return campaign_doubts(text)


NAME_ORDER = declare(
    "office.name_order",
    "人名排序",
    group=HABITS,
    kind=Choice({"strokes": "姓氏笔画", "pinyin": "拼音"}),
    first=[First("strokes", "办公惯例：正式名单按姓氏笔画")],
    explanation="名单按姓氏笔画或拼音排列。",
)
APPRAISAL_LABEL = declare(
    "office.appraisal_label",
    "评定工作的名称",
    group=HABITS,
    kind=AppraisalWords(20),
    first=[First("星级评定", "《创建示范活动管理办法（试行）》（2022年）：等级评定不在创建示范活动之列")],
    explanation="页面和打印件上怎样称呼党群服务站的评定。不要使用“创建”“示范”等字样。",
)
