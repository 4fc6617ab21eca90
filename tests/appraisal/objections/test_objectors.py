"""Readers of an objector's name and phone on the 反馈单."""

import pytest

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
