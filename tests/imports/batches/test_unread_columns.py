"""The preview names unread columns first, and does not claim that everything was read."""

from runpy import run_path

import pytest

from tests.imports.books import book
from tests.imports.staged import confirmed_page, taken_in, uploaded
from tests.support.batches import confirmed
from tests.support.database import stored_rows
from xiqiao.config import ROOT
from xiqiao.core.db import db
from xiqiao.imports.batches import preview
from xiqiao.imports.batches.actions import discard

HEAD = ["标题", "日期"]
ROWS = [["义诊", "2027-3-9"], ["植树", "2027-3-12"]]


def plan_with(*headers):
    return book([[*HEAD, *headers], *([*row, *["某某"] * len(headers)] for row in ROWS)])


def test_unread_column_is_named_above_the_rows_and_changes_the_heading(lin, monkeypatch):
    monkeypatch.setattr(preview, "FINDINGS_SHOWN", 0)  # as if many other notes came first
    path = uploaded(lin, plan_with("授课地点", "<b>形式"), "events")
    page = lin.open(path)
    assert page.document.text("h1") == "2 个可以导入"
    assert "没有读：授课地点、&lt;b&gt;形式。要读的，请点 看各列" in page.words.partition("义诊")[0]
    assert "没有读：授课地点" in confirmed_page(lin, path)
    assert lin.open(uploaded(lin, plan_with("授课地点"), "events")).document.text("h1") == "没有要导入的"


def test_posts_of_a_roster_are_not_called_unread_and_are_offered_afterwards(lin):
    path = uploaded(lin, book("姓名 性别 转正日期 支部 党内职务|陆金 女 2006-7 东二 书记"))
    assert "没有读" not in lin.open(path)
    assert confirmed_page(lin, path).html.count('href="/imports/posts/new"') == 1


def test_column_without_a_header_changes_the_heading(lin):
    page = lin.open(uploaded(lin, plan_with(None), "events"))
    assert (page.document.text("h1"), "请写上表头再传" in page) == ("2 个可以导入", True)


def test_line_numbers_weekdays_and_private_columns_are_not_called_unread(lin):
    path = uploaded(lin, plan_with("序号", "星期", "身份证号", "住址"), "events")
    page = lin.open(path)
    assert (page.document.text("h1"), "没有读" in page) == ("2 个都读好了", False)
    assert "本系统不收：身份证号、住址。" in page
    fields = lin.open(f"{path}/columns").form(f"{path}/answers")["fields"]
    assert [key for name, key in fields.items() if name.startswith("column_")] == ["title", "day"]


@pytest.mark.parametrize("finish", [confirmed, lambda batch: discard(batch, by=None)])
def test_finished_import_keeps_no_cell_of_an_unread_column(context, finish):
    roster = book(
        [
            ["姓名", "性别", "所在支部", "入党日期", "转正日期", "健康状况"],
            ["陆阿金", "女", "东一", "2005-7-1", "2006-7-1", "高血压"],
        ]
    )
    batch = taken_in(roster, "名册.xlsx", "members")
    stored_headings = batch.headings
    assert "高血压" in str(stored_headings)
    finish(batch)
    db.session.flush()
    assert "高血压" not in str(stored_rows())

    batch.headings = stored_headings  # as earlier releases left it
    waiting = taken_in(roster, "名册.xlsx", "members")
    (migration,) = (ROOT / "xiqiao/migrations/versions").glob("*_words_that_stay_gone.py")
    run_path(str(migration))["remove_samples"](db.session.connection())
    db.session.expire_all()
    assert ["高血压" in str(each.headings) for each in (batch, waiting)] == [False, True]
