"""Names of people, with the keys by which lists are sorted."""

from sqlalchemy import select

from tests.cast import account
from xiqiao.accounts.models import Account
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.settings import NAME_ORDER


def test_a_new_name_takes_its_place_by_strokes_or_by_pinyin_as_the_office_chose(office):
    def first_name():
        return db.session.scalar(select(Account.name).order_by(Account.name_order()))

    account("wen").name, account("jie").name = "丁一", "阿阿"
    assert first_name() == "丁一"
    change_rule(NAME_ORDER, "pinyin", today(), source="办公室", reason="试", drawn_from=0, by=office, at=now())
    assert first_name() == "阿阿"
