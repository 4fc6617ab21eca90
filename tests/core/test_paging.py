"""Pages of lists, and ticked rows."""

import pytest
from flask import g
from sqlalchemy import select

from xiqiao.accounts.models import Account
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.paging import count_all, paginate, slice_of, ticked_rows

FOUR = select(Account.id).where(Account.id <= 4).order_by(Account.id)


def test_full_last_page_has_no_next_page(context):
    for number, size, rows, has_more, total in [
        (1, 2, [1, 2], True, 4),
        (2, 2, [3, 4], False, 4),
        (1, 4, [1, 2, 3, 4], False, None),
    ]:
        page = paginate(FOUR, number, size)
        assert page == slice_of([1, 2, 3, 4], number, size)
        assert (page.rows, page.has_more, count_all(FOUR, page, number)) == (rows, has_more, total)


def test_selecting_all_rows_is_refused_if_there_are_too_many_or_the_filter_is_invalid(app, monkeypatch):
    with app.test_request_context(method="POST", data={"everything": "y"}):
        assert ticked_rows(FOUR, Account.id) == [1, 2, 3, 4]
        monkeypatch.setattr("xiqiao.core.http.before_lock.USUAL_TICKS", 3)
        with pytest.raises(RuleBroken, match="最多勾选 3 项"):
            ticked_rows(FOUR, Account.id)
        g.unread_condition = "年度：不对。"
        with pytest.raises(RuleBroken, match="更正后再勾选"):
            ticked_rows(FOUR, Account.id)
    with app.test_request_context("/?chosen=3&chosen=5&chosen=1"):
        assert ticked_rows(FOUR, Account.id) == [1, 3]
