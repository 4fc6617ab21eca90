"""A decision of last month, entered today from its paper: by the pages, from the list to the last sheet."""

import re
from datetime import timedelta

from tests.matters.telling import enter, load, step_url, unit
from tests.matters.test_votes import all_there, settled
from xiqiao.core.clock import today
from xiqiao.core.text import day
from xiqiao.matters.figures import complete_decisions

FIGURES = {"method": "hands", "entitled": "9", "present": "8", "in_favour": "8", "text": "同意发包方案。"}


def ago(days):
    return (today() - timedelta(days=days)).isoformat()


def test_a_decision_of_last_month_is_entered_from_the_list_to_the_last_paper_and_one_step_again(visitor, in_db):
    wen, village = visitor("wen"), in_db(lambda: unit("樵东村").id)
    assert "鱼塘" not in wen.open("/matters?track=village")
    begun = {"unit_id": str(village), "listed_as": "村4", "title": "鱼塘发包方案", "text": "三十亩鱼塘重新发包。"}
    page = wen.fill_in("/matters/new/village", **begun).location
    key = int(page.rsplit("/", 1)[1])
    enter(wen, key, on=ago(40), **FIGURES)
    enter(wen, key, on=ago(38), **FIGURES)
    record = wen.fill_in(page, f"{step_url(in_db, key)}/record", on=ago(35)).location
    there = in_db(lambda: all_there(record))
    first = re.search(r'href="([^"]*votes/new\?decision=[^"]*)"', wen.open(f"{record}/minutes").html)[1]
    vote = first.split("&")[0]
    wen.fill_in(first.replace("&amp;", "&"), vote, method="hands", in_favour=str(there))
    in_db(lambda: settled(record))
    assert f'href="{page}">回去办' in wen.open(record).html
    enter(wen, key)  # the vote is chosen already
    enter(wen, key, on=ago(33), **{**FIGURES, "entitled": "40", "present": "33", "in_favour": "33"})
    enter(wen, key, on=ago(32), where="村务公开栏")
    result = enter(wen, key, status=422, on=ago(15))
    assert "请写明公开的内容。" in result, "what was decided is not what came of it"
    assert result.form(step_url(in_db, key))["fields"]["where"] == "村务公开栏", "it hangs where the last one hung"
    enter(wen, key, on=ago(15), text="三十亩都包出去了。", remark="有人问租金，已经答复")
    assert "有人问租金，已经答复" in wen.open(page)

    address = f"{page}/taking-back"
    form = wen.open(address)
    step = next(value for value, name in options(form) if name.startswith("两委商议"))
    wen.submit(form, address, status=303, step=step, text="日期抄错了")
    again = wen.open(page).form(step_url(in_db, key))["fields"]
    assert {name: again[name] for name in ("on", "entitled", "present", "in_favour", "text")} == {
        **{name: FIGURES[name] for name in ("entitled", "present", "text")},
        "on": ago(38),
        "in_favour": "",
    }, "what was written stands there, and votes are counted anew"
    late = enter(wen, key, status=422, on=ago(34), **FIGURES)
    assert "日期晚于下一步“党员大会审议”" in late
    enter(wen, key, on=ago(37), **FIGURES)
    sheets = wen.open(f"{page}/form").html
    days = [today() - timedelta(days=days) for days in (40, 37, 35, 33, 32, 15)]
    shown = [sheets.find(f"{day.year}年{day.month}月{day.day}日") for day in days]
    assert -1 < shown[0] < shown[1] < shown[2] < shown[3] < shown[4] < shown[5]
    assert f"党员群众建议，{day(days[0])}" in wen.open(page), "it was raised with its first step at the latest"
    ended_on = in_db(lambda: load(key).ended_on)
    assert ended_on < today(), "a notice hung until its last day"
    assert in_db(lambda: complete_decisions([unit("樵东村")], ended_on, ended_on))[village][:2] == (1, 1)
    sheet = wen.open(f"/matters/done/{village}/{ended_on.year}/{ended_on.month}")
    assert f"{days[0].month}月{days[0].day}日" in sheet


def test_what_was_proposed_last_month_begins_on_its_day_and_is_not_late_at_once(visitor, in_db):
    wen, address = visitor("wen"), "/matters/new/village"
    begun = {"listed_as": "村4", "title": "鱼塘发包方案", "text": "三十亩鱼塘重新发包。"}
    begun["unit_id"] = str(in_db(lambda: unit("樵东村").id))
    form = wen.open(address)
    assert form.form(address)["fields"]["on"] == today().isoformat()
    tomorrow = (today() + timedelta(days=1)).isoformat()
    assert "日期不能在今天以后" in wen.submit(form, address, status=422, on=tomorrow, **begun)
    page = wen.submit(form, address, status=303, on=ago(42), **begun).location
    assert f"党员群众建议，{day(today() - timedelta(days=42))}" in wen.open(page)
    assert "逾期" not in wen.open(page)
    key, address = int(page.rsplit("/", 1)[1]), f"{page}/taking-back"
    due = in_db(lambda: load(key).due_on)
    early = enter(wen, key, status=422, on=ago(43), **FIGURES)
    assert "日期早于提出日期" in early
    wen.submit(early, step_url(in_db, key), status=303, on=ago(40), **FIGURES)
    wen.fill_in(address, text="日期抄错了")
    assert in_db(lambda: load(key).due_on) == due, "nor once its first step was taken back"


def options(page):
    return re.findall(r'<option[^>]* value="(\d+)"[^>]*>([^<]*)<', page.html)
