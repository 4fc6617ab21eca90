"""The search answers questions from 常见问题 and the other manuals."""

import re
from dataclasses import replace

import pytest
from lxml import html

from xiqiao.config import OPTIONAL
from xiqiao.core.search.words import pieces_of
from xiqiao.home import search_views
from xiqiao.home.manuals.answers import with_answers
from xiqiao.home.manuals.library import QUESTIONS, manuals
from xiqiao.home.navigation import SEARCHED_LINKS

ANSWERED = (
    ("hebo", "怎么请假", "点“参加”或“请假”"),
    ("hebo", "我的党费交了没有", "上级平台"),
    ("hebo", "这个月党日去不了", "点“参加”或“请假”"),
    ("hebo", "这个月党日是哪天", "下次活动"),
    ("hebo", "多少分评五星", "搜索“各轮评定”"),
    ("gu", "怎么打分", "逐项打分"),
    ("gu", "分打错了怎么办", "修改评分"),
    ("feng", "党员转走了", "转接组织关系"),
    ("feng", "归档后发现写错了", "重新打开更正"),
    ("feng", "删除党员", "“经历”"),
    ("feng", "照片拍横了", "左转"),
    ("feng", "2026年全年的会议记录怎么打印", "打印手册"),
    ("feng", "两个候选人票数一样怎么办", "重新投票"),
    ("feng", "请假党员的书面意见算不算票", "计入票数"),
    ("feng", "预备党员要不要评等次", "不评等次"),
    ("feng", "新书记没有账号怎么确认记录", "打印送签"),
    ("feng", "我不当文书了怎么交给别人", "办交接"),
    ("feng", "两个支部合并后以前的会议记录在哪里", "留在原支部名下"),
    ("feng", "支部任期几年", "5 年"),
    ("feng", "换届能不能推迟", "上级党组织批准"),
    ("feng", "发展党员大会要几个人同意", "赞成票"),
    ("feng", "评议不合格的党员怎么处理", "等次不改变名册"),
    ("zhou", "怎么给文书重置密码", "干事不能办"),
    ("zhou", "补评", "只勾选要补评的站点"),
    ("zhou", "去年有多少星级站点", "往年年底的名单"),
    ("zhou", "光荣在党50年名单", "各类名单"),
    ("zhou", "红色文化年", "“全镇活动”名单"),
    ("zhou", "今年研学有多少人参加", "“全镇活动”名单"),
    ("zhou", "驻点记录怎么导出", "没有记录的原话"),
    ("zhou", "怎么写驻点记录", "写一条记录"),
    ("zhou", "作品怎么批量下载", "下载全部作品"),
    ("zhou", "年度复核结果怎么导出", "下载复核和变更的记录"),
    ("feng", "支委会要通报哪些任务", "下次党员大会要通报的"),
    ("feng", "几个人共用一台电脑", "搜索过的词"),
)


def answers(reader, question):
    """Map the URL of each answer to its text."""
    tree = html.fromstring(reader.open(f"/find?words={question}").html)
    return {link.get("href"): link.text_content() for link in tree.xpath("//ul[@aria-label='相关说明']//a")}


def test_first_answer_shows_its_text_and_links_to_its_passage(visitor):
    for login, question, wanted in ANSWERED:
        reader = visitor(login)
        url, text = next(iter(answers(reader, question).items()))
        path, _, anchor = url.partition("#")
        assert wanted in text, question
        assert wanted in html.fromstring(reader.open(path).html).get_element_by_id(anchor).text_content()


def test_row_shows_one_question_and_is_found_by_its_hidden_wordings(visitor):
    member = visitor("hebo")
    assert next(iter(answers(member, "怎么撤销请假").values())).startswith("请了假又能去，怎么改回复？ 党员")
    assert "撤销请假" not in member.open("/help/questions")


def test_study_tours_lead_to_their_routes_and_to_their_count(visitor):
    texts = "".join(answers(visitor("zhou"), "研学").values())
    assert ("红色线路" in texts, "“全镇活动”名单" in texts) == (True, True)


def test_answer_names_the_themes_of_the_campaign_since_none_bears_its_name(visitor):
    text = next(iter(answers(visitor("zhou"), "红色文化年").values()))
    assert "做红色达人、听红色党课、游红色西樵、传红色经典、建红色阵地" in text


@pytest.mark.long
def test_each_row_is_found_by_the_question_that_it_shows(visitor):
    clerk = visitor("feng")
    rows = manuals()[QUESTIONS].passages[1:]
    assert [row.title for row in rows if f"/help/questions#{row.anchor}" not in answers(clerk, row.title)] == []


def test_each_row_shows_one_question_that_fits_a_line_of_a_phone():
    titles = [row.title for row in manuals()[QUESTIONS].passages[1:]]
    assert [title for title in titles if not re.fullmatch("[^？]{4,14}？", title)] == []


def test_members_and_judges_get_no_passage_of_the_server_manual(visitor):
    urls = {login: "".join(answers(visitor(login), "备份怎么放到另一块盘")) for login in ("hebo", "gu", "zhou")}
    assert [login for login in urls if "/help/operations" in urls[login]] == ["zhou"]


def test_answer_is_not_followed_by_nothing_found(visitor):
    assert "没有找到" not in visitor("hebo").open("/find?words=怎么请假")


def test_names_dates_and_other_subjects_get_no_answer(visitor):
    clerk = visitor("feng")
    for words in ("", "怎么", "？", "何炳坤", "13月党课", "鱼塘拍卖", "张三丰转正", "怎么做红烧鲤鱼", "asdfgh"):
        assert answers(clerk, words) == {}, words


def test_records_stay_in_front_of_answers(visitor):
    page = visitor("feng").open("/find?words=主题党日").html
    assert page.index('<ul aria-label="活动"') < page.index('<ul aria-label="相关说明"')


def test_second_reading_drops_endings():
    assert pieces_of(["东一的党课记录"]) == ["东一", "党课"]


def test_answers_link_only_to_pages_that_the_reader_may_open(visitor):
    assert ["/members" in answers(visitor(login), "花名册在哪里找") for login in ("feng", "hebo")] == [True, False]


def test_answers_send_no_statement(visitor, statements, monkeypatch):
    sent = []

    def watched(*arguments):
        with statements() as seen:
            groups = with_answers(*arguments)
        sent.append(seen)
        return groups

    monkeypatch.setattr(search_views, "with_answers", watched)
    labels = {link.rule: link.label for link in SEARCHED_LINKS}.values()
    for reader in map(visitor, ("lin", "hebo")):
        for label in labels:
            answers(reader, f"{label}在哪里")
    assert sent == [[]] * 2 * len(labels)


def test_features_that_are_off_leave_the_questions_and_the_answers(app, visitor):
    clerk = visitor("feng")
    labels = ("反映一件事", "驻点直联", "请讲师", "提交作品", "登记慕课", "可以看“红色线路", "三亮卡")
    for feature, label in zip(OPTIONAL, labels, strict=True):
        for without in ("", feature):
            app.config["SETTINGS"] = replace(app.config["SETTINGS"], without=without)
            texts = "".join(answers(clerk, f"怎么{label}").values())
            assert (label in clerk.open("/help/questions"), label in texts) == (not without, not without), feature


def test_each_common_question_has_at_most_two_sentences_that_the_list_shows_whole():
    assert [row.title for row in manuals()[QUESTIONS].passages[1:] if row.text.count("。") > 1 or row.text[100:]] == []
