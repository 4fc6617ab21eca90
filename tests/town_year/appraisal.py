"""The steps of `docs/appraisal.zh-CN.md`: a round from the office's table to the signed list and a 反馈单."""

from statistics import mean

from tests.town_year import material
from tests.town_year.material import CLERK, MARKS, OFFICE_FIGURES, STATIONS


def score_of(index):
    """Return the score of a station by the office's 办法: the judges' mean, 30 % of 日常考核, and 加分."""
    daily, bonus = OFFICE_FIGURES[index]
    return mean(sum(marks[index]) for marks in MARKS.values()) + daily * 30 / 100 + bonus


def at_round(town):
    office = town.signed_in("dangjian")
    office.click("评定")
    office.click_name("2026年服务站")
    return office


def begin_round(town):
    """Return the office, with the judges' slips before it."""
    office = town.signed_in("dangjian")
    office.click("评定", "发起评定")
    office.attach("考评表", "考评表.xlsx", material.scoring_table())
    office.click("读取考评表")
    assert "分数线和名额还没有填" in office.text
    for star, threshold in (("五星", "90"), ("四星", "80"), ("三星", "70")):
        office.fill("分数线", threshold, near=star)
    office.choose("不限名额", "全部评委平均")
    for label, figure in (("加分上限", "10"), ("减分上限", "0"), ("总分上限", "不限"), ("最少评委数", "3")):
        office.fill(label, figure)
    office.select("怎样计分：日常考核", "党建办录入")
    office.click("全选", near="站点")
    first, *others = MARKS
    office.fill("没有账号的评委，第 1 名", first)
    office.click("添加评委")
    assert "三星：70 分以上。 哪一级都没有评上的" in office.text
    for number, name in enumerate(others, 2):
        office.fill(f"没有账号的评委，第 {number} 名", name)
    office.click("开始评分", "制发评委条")
    return office


def score(town, slips):
    for name, marks in MARKS.items():
        judge = town.scan(slips, near=name)
        judge.click("开始评分")
        for station, (rooms, service) in zip(STATIONS, marks, strict=True):
            judge.click_name(station)
            judge.click("开始评分")
            assert "日常考核" not in judge.text
            judge.fill("得分 ：阵地建设", str(rooms))
            judge.fill("得分 ：服务群众", str(service))
            judge.click("提交", "确认提交", "今天的评分")


def enter_office_figures(town):
    office = at_round(town)
    office.click("更多操作", "党建办录入")
    rows = (f"{name}\t{daily}\t{bonus or ''}" for name, (daily, bonus) in zip(STATIONS, OFFICE_FIGURES, strict=True))
    office.fill("从 Excel 粘贴", "\n".join(("站点\t日常考核\t加分项", *rows)))
    office.click("核对")
    office.fill("事由", "获区级表彰")
    office.click("保存")


def sign_list(town):
    office = at_round(town)
    office.click("结束评分并计算星级", "更多操作", "下载签字表")
    paper = material.word_text(office.download)
    for index, (station, star) in enumerate(zip(STATIONS, ("五星", "四星", "未评上星级"), strict=True)):
        assert f"{station}{score_of(index):.2f}{star}" in paper
    assert all(name in paper for name in MARKS)
    office.click("确认已签字")
    assert "星级已生效" in office.text


def read_feedback(town):
    clerk = town.signed_in(CLERK)
    clerk.click("评定")
    assert "河湾西" not in clerk.text
    clerk.click_name("河湾东")
    daily, bonus = OFFICE_FIGURES[0]
    assert f"五星 {score_of(0):.2f} 分" in clerk.text
    assert f"{daily * 30 // 100} / 30" in clerk.row("日常考核")
    assert f"各项得分合计 {score_of(0) - bonus:.2f} 加分 获区级表彰 +{bonus}" in clerk.text
    assert not any(name in clerk.text for name in MARKS)
