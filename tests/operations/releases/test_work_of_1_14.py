"""Work that was begun in release 1.14.0 (ebe7159bc, schema 0124) is finished after the upgrade.

It was left on 27 December 2026. Records 1 to 3 are final ones of 东一: a split scan, a registered election that is
called 大会选举, and a later ballot for an award. Record 4 is a draft of its 支委会. The 功能型 branch 樵园花园 has the
final record 5 and the draft 6, each with three participants. 李丽华's transfer to 东二 was corrected from 1 to 26
December on its new half alone. 梁彩霞 was given 纪检监督 at 樵东村.
"""

from datetime import date
from pathlib import Path

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.papers.helpers import words_of
from tests.members.register.helpers import undo_fact, valid
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import member, one, unit
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import content_in, is_unchanged
from xiqiao.members.facts import FactKind
from xiqiao.members.register.roll_queries import roll

#: The result of `papers_and_readers` in the release.
RELEASED = Path(__file__).with_name("ebe7159bc-record.txt")
FINAL_IDS = (1, 2, 3, 5)


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("ebe7159bc", engine)) as app:
        yield app


def papers_and_readers(visitor):
    """Yield the words of the final records, and who may open the scanned pages and the estate's record."""
    clients = {login: visitor(login).client for login in ("lin", "feng", "liang", "hebo", "ji", "jie")}
    for key in FINAL_IDS:
        yield words_of(clients["lin"].get(f"/meetings/{key}/versions/1/record.docx", buffered=True).data)
    for path in ("/meetings/1/files/2", "/meetings/1/files/3", "/meetings/5"):
        readers = [login for login, client in clients.items() if client.get(path, buffered=True).status_code == 200]
        yield f"{path}: {' '.join(readers)}"


def test_final_records_keep_their_words_and_readers(visitor, in_db):
    assert in_db(lambda: all(is_unchanged(one(MeetingVersion, meeting_id=key)) for key in FINAL_IDS))
    # 梁彩霞 read the estate's record by the role that the upgrade suspends.
    expected = RELEASED.read_text("utf-8").strip().removesuffix("liang ji") + "ji"
    assert " ".join(papers_and_readers(visitor)).split() == expected.split()


def test_award_is_asked_about_once_and_the_registered_election_never(visitor):
    feng = Clerk(visitor("feng"), "/")
    assert "待登记：推选优秀共产党员" in feng.page
    assert "大会选举" not in feng.page
    assert "登记换届" not in feng.open("/meetings/4/minutes").offers()
    feng.press("说明投票用途").press("保存", vote_2="0")
    assert (feng.path, "说明投票用途" in feng.offers()) == ("/meetings/4/minutes", False)
    assert "表决结果待登记" not in feng.open("/").page
    assert "是不是本单位的委员" not in feng.open("/meetings/2").page


def test_draft_of_a_functional_branch_becomes_final_with_its_participants(lin, in_db):
    lin.fill_in("/meetings/6/confirmation/paper")
    assert in_db(lambda: [content_in(one(MeetingVersion, meeting_id=key))["figures"]["present"] for key in (5, 6)]) == [
        0,
        3,
    ]


def test_final_record_of_a_functional_branch_counts_its_participants_once_reopened(lin):
    lin.fill_in("/meetings/5/reopening", reason="改正人数")
    lin.fill_in("/meetings/5/confirmation/paper")
    old, new = (
        words_of(lin.client.get(f"/meetings/5/versions/{number}/record.docx", buffered=True).data) for number in (1, 2)
    )
    assert ("实到 0 人" in old, "参加 3 人" in new, "实到 0 人" in new) == (True, True, False)


def rolls_in_the_gap():
    rolls = {short: roll(unit(short), date(2026, 12, 25)) for short in ("东一", "东二", "第二小组")}
    return [
        short
        for short, lines in rolls.items()
        if member("李丽华").id in {line.member_id for line in lines if line.is_expected}
    ]


def test_gap_of_a_half_corrected_transfer_is_found_and_closed_as_the_upgrade_notes_say(visitor, lin, in_db):
    assert "更正 李丽华 的组织关系（东二）" in visitor("ashen").open("/log?act=member.fact_corrected")
    with in_db:
        assert rolls_in_the_gap() == []
        old_stay = valid(member("李丽华"), FactKind.AFFILIATION)[0]
        page = f"/members/{old_stay.member_id}"
        form = f"{page}/facts/{old_stay.id}/correct"
    history = lin.open(page)
    assert all(text in history for text in ("2026年11月30日", "2026年12月26日", form))
    lin.fill_in(form, until="2026-12-25", reason="补上空档")
    with in_db:
        assert rolls_in_the_gap() == ["东一", "第二小组"]
        undo_fact(member("李丽华"), FactKind.AFFILIATION)
        assert member("李丽华").group_id == unit("第二小组").id


def test_inspectors_grant_at_a_village_waits_for_the_security_administrator(visitor):
    assert "梁彩霞的授权已暂停" in visitor("aan").open("/")
