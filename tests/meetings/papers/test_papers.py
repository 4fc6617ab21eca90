"""Documents of a record: what stands in them, and that those of a settled record are rendered from its version."""

import re
from datetime import timedelta

import pytest

from tests.meetings.duties.helpers import rule_changed
from tests.meetings.helpers import loaded, started
from tests.meetings.papers.helpers import ADMITTED, name_of, words_of
from tests.meetings.ready import a_vote, criticised, finalised, ready
from tests.support.actions import confirm
from tests.support.cast import member
from tests.support.days import ago
from tests.support.log import logged
from xiqiao.core.clock import today
from xiqiao.documents.blocks import text_of
from xiqiao.meetings.models import MINUTES
from xiqiao.meetings.papers.blocks import stored_item_blocks
from xiqiao.meetings.papers.record import first_sheet_blocks, record_papers
from xiqiao.meetings.settings import LECTURE_APART
from xiqiao.meetings.votes.models import Assessment, Grade
from xiqiao.meetings.workflow.content import record_of

DAY = ago(3)


def with_votes_and_grades():
    meeting = ready("东一")
    meeting.votes += [a_vote(), a_vote(position=2, subject="接收梁某", **ADMITTED)]
    meeting.assessments.append(
        Assessment(position=1, name="何炳坤", member_id=member("何炳坤").id, grade=Grade.EXCELLENT)
    )
    confirm(meeting)
    return meeting


def test_lecture_in_a_members_meeting_gets_its_own_sheet_if_the_rule_is_enabled(context):
    meeting = started("东一", kinds=("members_meeting", "party_lecture"))
    meeting.number = 2
    record = record_of(meeting, reads_criticism=True)
    rule_changed(LECTURE_APART, False, today())
    heads = {paper.title: dict(paper.blocks[0].pairs) for paper in record_papers(record)}
    assert [(title, head["一并召开"], "次数" in head) for title, head in heads.items()] == [
        ("支部党员大会会议记录", "党课", True),
        ("党课记录", "支部党员大会", False),
    ]
    assert "一并召开：党课" in text_of(first_sheet_blocks(record))
    record.starts += timedelta(days=3)
    assert len(record_papers(record)) == 1


def test_meeting_record_shows_pasted_minutes_including_their_header(context):
    meeting = ready("东一", observers="何站长")
    item = meeting.sitting.items[0]
    item.text = head = "东一经济社十一月党员大会记录\n地点：东一党群服务站\n温家兴主持，冯月好记录\n列席：何站长"
    for title, text in (("修路", f"{head}\n"), (MINUTES, f"{head}\n")):
        item.title = title
        assert text_of(stored_item_blocks(item)) == f"{text}{item.points}\n决议：{item.decision}"


def test_documents_of_a_final_record_are_rendered_from_its_frozen_version(visitor, hold, in_db):
    key = hold(finalised, "东一")
    in_db(lambda: setattr(loaded(key).sitting, "place", "后来改的地点"))
    feng = visitor("feng")
    for name in ("print", "sign-in"):
        assert "东一党群服务站" in feng.open(f"/meetings/{key}/documents/{name}")
    assert "东一党群服务站" in words_of(feng.client.get(f"/meetings/{key}/documents/record.docx").data)


def test_documents_page_of_a_meeting_has_a_working_link_to_every_document(visitor, hold, in_db):
    url, feng = f"/meetings/{hold(with_votes_and_grades)}/documents", visitor("feng")
    page, documents = feng.open(url), []
    for link in dict.fromkeys(a["href"] for a in page.document.all("a") if a["href"].startswith(f"{url}/")):
        if link.endswith(".docx"):
            response = feng.client.get(link)
            title = words_of(response.data).split()[0]
            documents.append(f"{link} {name_of(response)}: {title}".replace(f" 十一月党员大会 东一 {DAY}", "…"))
        else:
            documents.append(f"{link} {feng.open(link).document.text('h1')}")
    assert (
        "\n".join(documents).replace(url, "")
        == """\
/print 打印会议记录
/record.docx 会议记录… 第1版.docx: 支部党员大会会议记录
/minutes 会议纪要
/minutes.docx 会议纪要….docx: 十一月党员大会纪要
/sign-in 签到表
/sign-in.docx 签到表….docx: 签
/assessment 空白测评表
/assessment.docx 空白测评表….docx: 民主评议党员测评表
/ballot 空白选票
/ballot.docx 空白选票….docx: 表
/assessment-summary 民主评议党员汇总表
/assessment-summary.docx 民主评议党员汇总表….docx: 民主评议党员汇总表
/votes/1/report 报告单
/votes/2/report 报告单
/votes/2/ballot 表决票
/votes/2/resolution 写入入党志愿书的决议
/votes/2/request 报党委的请示"""
    )
    assert '复制<span class="visually-hidden">会议决议</span>' in page
    feng.client.get("/meetings/1/versions/1/record.docx")
    assert in_db(lambda: logged("access.")) == [
        "冯月好导出了会议 十一月党员大会 的会议记录，内有 1 人的测评票数和等次",
        "冯月好导出了会议 十一月党员大会 的民主评议汇总表，1 人",
        "冯月好导出了会议 十一月党员大会 的民主评议汇总表，1 人",
        "冯月好导出了会议 十一月党员大会 的会议记录，内有 1 人的测评票数和等次",
    ]


def test_ballots_and_vote_papers_are_served_at_their_urls(visitor, hold):
    url, feng = f"/meetings/{hold(with_votes_and_grades)}/documents", visitor("feng")
    assert [">李某<" in feng.open(f"{url}/{key}?names=李某") for key in ("ballot", "assessment")] == [True, False]
    assert ["沿虚线" in feng.open(f"{url}/{key}") for key in ("votes/2/ballot", "votes/2")] == [True, False]
    assert name_of(feng.client.get(f"{url}/votes/2/request.docx")).startswith("报党委的请示 接收梁某 十一月")
    for path in ("votes/99", "votes/1/request", "other"):
        feng.open(f"{url}/{path}", status=404)
    assert 'id="vote-2"' in feng.open("/meetings/1")


def test_record_without_grades_has_no_assessment_summary_and_logs_no_export(visitor, begin, in_db):
    url, feng = f"/meetings/{begin()}/documents", visitor("feng")
    assert "没有登记民主测评" in feng.open(f"{url}/assessment-summary", status=409)
    assert re.match("草稿，.+ 冯月好打印", words_of(feng.client.get(f"{url}/record.docx").data))
    assert in_db(lambda: logged("access.")) == []


@pytest.mark.parametrize("kind", ["life_meeting", "member_review"])
def test_items_of_life_and_review_meetings_are_criticism_by_default(visitor, begin, kind):
    key = begin("东一", kinds=(kind,))
    feng = visitor("feng")
    feng.post(f"/meetings/{key}/items", title="会议内容")
    feng.fill_in(f"/meetings/{key}/minutes", f"/meetings/{key}/items/1", act="save", **{"item1-text": "何某批评张某"})
    for login, reads in (("feng", True), ("liang", False)):
        asked = visitor(login)
        assert ("何某批评张某" in asked.open(f"/meetings/{key}")) is reads, login
        assert "1. 会议内容" in asked.open(f"/meetings/{key}"), "what an item is called is no secret"


def test_criticism_is_printed_only_in_the_full_record_for_authorised_readers(visitor, hold, in_db):
    key = hold(criticised)
    in_db(lambda: confirm(loaded(key)))
    for reader in map(visitor, ("zhou", "feng")):
        assert "不写入本件" in reader.post("/meetings/many", act="print", chosen=key)
        assert "先修屋顶" in reader.post("/meetings/many", act="print", chosen=key, criticism="y")
    office_print = visitor("zhou").open(f"/meetings/{key}/documents/print")
    assert ("先修屋顶" in office_print, "会印出批评意见" in office_print) == (True, True)
    assert "会印出批评意见" not in visitor("feng").open(f"/meetings/{key}/documents/print")
    for login, reads in (("feng", True), ("liang", False)):
        asked = visitor(login)
        assert ("先修屋顶" in asked.open(f"/meetings/{key}/documents/print")) is reads
        for file in ("documents", "versions/1"):
            response = asked.client.get(f"/meetings/{key}/{file}/record.docx")
            assert ("先修屋顶" in words_of(response.data)) is reads, file
        for passed_on in ("", "/minutes"):
            page = asked.open(f"/meetings/{key}/documents{passed_on}")
            assert ("先修屋顶" in page, "十二月动工" in page) == (False, False), passed_on
            assert "批评与自我批评的内容不写入本件" in page
        assert "十二月动工" not in words_of(asked.client.get(f"/meetings/{key}/documents/minutes.docx").data)
