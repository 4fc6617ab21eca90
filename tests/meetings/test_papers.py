"""Documents of a record: what stands in them, and that those of a settled record are drawn from its version."""

import io

import pytest
from docx import Document

from tests.actions import confirm
from tests.meetings.conftest import loaded
from tests.meetings.ready import a_vote, criticised, finalised, ready
from xiqiao.core.clock import now
from xiqiao.core.paper import Signatures, text_of
from xiqiao.core.word import word_of
from xiqiao.meetings.documents.record_papers import record_papers
from xiqiao.meetings.records import record_of
from xiqiao.meetings.settings import LECTURE_APART
from xiqiao.rulebook.actions import change_rule


def words_of(content: bytes) -> str:
    """All text of a Word file, tables and headers included, in the order of the page."""
    document = Document(io.BytesIO(content))
    header = [paragraph.text for paragraph in document.sections[0].header.paragraphs]
    found = [element.text or "" for element in document.element.body.iter() if element.tag.endswith("}t")]
    return "\n".join(header + found)


def read(meeting):
    return record_of(meeting, reads_criticism=True)


def with_vote(**more):
    meeting = ready("东一", **more)
    meeting.votes.append(a_vote(scrutineer="罗耀祥", teller="李丽华"))
    confirm(meeting)
    return meeting


def test_what_was_held_together_is_one_sheet_that_names_all_kinds(context):
    for kinds, title, number, signed in (
        (
            ("committee_meeting", "members_meeting"),
            "支部党员大会、支委会会议记录",
            "支部党员大会",
            ("主持人", "记录人"),
        ),
        (("party_day", "party_lecture"), "党课、主题党日记录", "党课", ("主持人", "授课人", "记录人")),
    ):
        meeting = finalised("东一", kinds=kinds)
        (paper,) = record_papers(read(meeting))
        assert (paper.title, paper.blocks[-1]) == (title, Signatures(signed))
        words = text_of(paper.blocks)
        assert f"次数：{number}{meeting.day.year}年第1次" in words
        assert "一并召开" not in words


def test_a_lecture_held_with_a_members_meeting_has_a_sheet_of_its_own(person):
    meeting = finalised("东一", kinds=("members_meeting", "party_lecture"))
    words = words_of(word_of(record_papers(read(meeting))))
    assert "支部党员大会会议记录" in words
    assert "党课记录" in words
    assert words.count("主持人（签字）") == 2
    assert words.count("年第1次") == 1  # the number is that of the first kind
    change_rule(LECTURE_APART, False, meeting.day, source="镇", reason="省纸", drawn_from=0, by=person("lin"), at=now())
    assert len(record_papers(read(meeting))) == 1


def test_documents_of_a_settled_record_are_drawn_from_its_version(visitor, hold, in_db):
    key = hold(finalised, "东一")
    in_db(lambda: setattr(loaded(key).sitting, "place", "后来改的地点"))
    feng = visitor("feng")
    for name in ("print", "sign-in"):
        page = feng.open(f"/meetings/{key}/documents/{name}")
        assert "东一党群服务站" in page
        assert "后来改的地点" not in page
    assert "后来改的地点" not in words_of(feng.client.get(f"/meetings/{key}/documents/record.docx").data)


def test_every_document_can_be_had_from_one_page(visitor, hold):
    key = hold(with_vote)
    feng = visitor("feng")
    page = feng.open(f"/meetings/{key}/documents")
    links = {a["href"] for a in page.document.all("a") if a.get("href", "").startswith(f"/meetings/{key}/documents/")}
    assert len(links) == 11
    for link in links:
        answer = feng.client.get(link)
        assert answer.status_code == 200, link
        if link.endswith(".docx"):
            assert len(Document(io.BytesIO(answer.data)).element.body) > 3
    assert '复制<span class="visually-hidden">会议决议</span>' in page.html
    assert ">李某<" in feng.open(f"/meetings/{key}/documents/ballot?names=李某")
    for path in ("votes/99", "votes/1/request", "other"):
        feng.open(f"/meetings/{key}/documents/{path}", status=404)


@pytest.mark.parametrize("kind", ["life_meeting", "member_review"])
def test_minutes_pasted_where_members_criticise_are_criticism_though_nobody_ticked_it(visitor, begin, kind):
    key = begin("东一", kinds=(kind,))
    feng = visitor("feng")
    feng.post(f"/meetings/{key}/items", title="会议内容")
    page = feng.open(f"/meetings/{key}/minutes")
    save = next(form["action"] for form in page.document.all("form") if form["action"].rsplit("/")[-2] == "items")
    feng.submit(page, save, act="save", **{f"item{save.rsplit('/')[-1]}-text": "何某批评张某"})
    for login, reads in (("feng", True), ("liang", False)):
        asked = visitor(login)
        assert ("何某批评张某" in asked.open(f"/meetings/{key}")) is reads, login
        assert "1. 会议内容" in asked.open(f"/meetings/{key}"), "what an item is called is no secret"
        assert "何某批评张某" not in asked.open(f"/meetings/{key}/documents"), "what is copied from here is passed on"
        assert ("何某批评张某" in asked.open(f"/meetings/{key}/documents/print")) is reads, login
        word = asked.client.get(f"/meetings/{key}/documents/record.docx")
        assert ("何某批评张某" in words_of(word.data)) is reads, login
        assert (f'href="/meetings/{key}#' in asked.open("/search?words=批评张某")) is reads, login


def test_criticism_stands_in_the_record_alone_and_there_for_the_branch_and_the_office(visitor, hold, in_db):
    key = hold(criticised)
    in_db(lambda: confirm(loaded(key)))
    assert "不写入本件" in visitor("zhou").open(f"/meetings/documents/print?chosen={key}"), "the office passes them on"
    for login, reads in (("feng", True), ("liang", False)):
        asked = visitor(login)
        assert ("先修屋顶" in asked.open(f"/meetings/{key}/documents/print")) is reads
        for file in ("documents", "versions/1"):
            answer = asked.client.get(f"/meetings/{key}/{file}/record.docx")
            assert ("先修屋顶" in words_of(answer.data)) is reads, file
        for passed_on in ("", "/minutes"):
            page = asked.open(f"/meetings/{key}/documents{passed_on}")
            assert ("先修屋顶" in page, "十二月动工" in page) == (False, False), passed_on
            assert "批评与自我批评的内容不写入本件" in page
        assert "十二月动工" not in words_of(asked.client.get(f"/meetings/{key}/documents/minutes.docx").data)
