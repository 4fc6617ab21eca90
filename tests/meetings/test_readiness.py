"""Check what a record lacks before it can be finalised, and give hints."""

import re
from datetime import timedelta

from tests.meetings.conftest import started
from tests.meetings.votes import mark
from xiqiao.core.clock import today
from xiqiao.meetings.readiness import hints


def test_criticism_that_others_would_read_is_pointed_out_at_any_kind_of_meeting(context):
    meeting = started("东一", headings=["开展批评与自我批评", "学习"])
    first, second = meeting.sitting.items[-2:]
    first.text, second.text = "李丽华说黄国权遇事推诿。", "学习上级文件。"
    told = [hint for hint in hints(meeting) if "含批评意见" in hint]
    assert [hint.endswith("也能看到内容：开展批评与自我批评。") for hint in told] == [True]
    first.is_criticism = True
    assert not any("含批评意见" in hint for hint in hints(meeting))


def test_an_absent_chair_a_thin_committee_and_a_late_entry_are_pointed_out(visitor, in_db):
    with in_db:
        key = mark(started("东一", kinds=("committee_meeting",), day=today() - timedelta(days=40)), present=0).id
    page = visitor("feng").open(f"/meetings/{key}")
    for words in ("主持人温家兴记为缺席", "不计入应开会议", "补录：会后 40 天", "没有一个人到会"):
        assert words in page


def test_what_is_missing_is_said_once_and_leads_to_where_it_is_filled_in(visitor, in_db):
    key = in_db(lambda: started("东一", headings=["修路"]).id)
    feng = visitor("feng")
    page = feng.open(f"/meetings/{key}")
    assert 'aria-disabled="true">提交主持人确认' in page.html
    assert feng.post(f"/meetings/{key}/confirmation/request").status == 409
    for words, address in (
        ("还没有填写结束时间", "facts"),
        ("没有写明到会情况", "attendance"),
        ("议题还没有内容", "agenda"),
    ):
        assert len(re.findall(rf'<a href="/meetings/{key}/minutes#{address}">[^<]*{words}', page.html)) == 1
        assert page.html.count(words) == 1
    assert "定稿前" not in visitor("chen").open(f"/meetings/{key}"), "it concerns those alone who write or confirm"
