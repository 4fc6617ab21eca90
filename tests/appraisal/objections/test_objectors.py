"""Readers of an objector's name and phone on the 反馈单."""

import re

import pytest

from tests.appraisal.stars.helpers import STAR, object_
from xiqiao.appraisal.objections.objectors import objector_text
from xiqiao.appraisal.results.models import Objection

READER, COLLEAGUE = 1, 2


@pytest.mark.parametrize(
    ("objector_id", "name", "phone", "for_office", "for_others"),
    [
        (READER, "陈小梅", "", "您", "您"),
        (READER, "陈小梅", "13800001234", "您　13800001234", "您　138****1234"),
        (COLLEAGUE, "陈小梅", "", "陈小梅", "陈小梅"),
        (COLLEAGUE, "陈小梅", "13800001234", "陈小梅　13800001234", "陈小梅　138****1234"),
        (None, "陈小梅", "", "陈小梅", "陈某某"),
        (None, "陈小梅", "13800001234", "陈小梅　13800001234", "陈某某　138****1234"),
        (None, "", "", "异议人信息已删除", "异议人信息已删除"),
    ],
)
def test_display_of_objector_name_and_phone_depends_on_who_reads_it(objector_id, name, phone, for_office, for_others):
    objection = Objection(objector_id=objector_id, objector_name=name, objector_phone=phone)
    assert objector_text(objection, reader_id=READER, may_keep=True) == for_office
    assert objector_text(objection, reader_id=READER, may_keep=False) == for_others


def test_log_no_longer_connects_an_erased_objector_with_her_objection(visitor, notice_up, in_db):
    def is_listed():
        return "异议" in visitor("ashen").open("/log?actor=冯月好").words.partition("不再显示")[2]

    object_(visitor("feng"), 3)
    assert is_listed()
    visitor("lin").fill_in("/rounds/1/objections/1/objector/removal", is_final="y")
    assert not is_listed()


@pytest.mark.both_engines
def test_station_still_reads_its_objection_and_the_answer_once_the_objector_is_erased(visitor, notice_up):
    station, lin = visitor("feng"), visitor("lin")
    object_(station, 3)
    lin.fill_in("/rounds/1/objections/1/objector/removal", is_final="y")
    assert "更正登记" not in lin.open(STAR)
    lin.open("/rounds/1/objections/1/facts", 404)
    lin.fill_in(STAR, "/rounds/1/objections/1", reply="核对过，没有错", outcome="dismissed")
    words = station.open(STAR).words.partition("扣分项")[2]
    assert re.search("异议人信息已删除.*核对过，没有错", words)
    assert "冯月好" not in words
