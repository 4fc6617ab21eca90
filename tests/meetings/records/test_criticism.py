"""Each record of a joint meeting has its own answer on criticism, and the text is closed while any has 有.

东一 (feng) and 东二 (deng) have their own accounts. The village (liang) looks after 东三 and 东四, and wrote the text.
"""

import re

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import text

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded, started
from tests.meetings.ready import made_ready, page_called
from tests.meetings.village import open_account
from tests.members.people import enrol
from tests.support.actions import confirm, reopen, void
from tests.support.cast import person, unit
from tests.support.once import stored_once
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attachments.actions import add_attachments
from xiqiao.meetings.models import CRITICISM, MINUTES
from xiqiao.meetings.proposals.answers import answer_criticism
from xiqiao.meetings.proposals.questions import criticism_stamp
from xiqiao.meetings.records.items import write_item
from xiqiao.meetings.workflow.sheets import ids_with_current_sheet
from xiqiao.operations.schema import MIGRATIONS
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import Unit, UnitKind

CRITICAL = "大家批评某同志酒后打人。"


@stored_once
def begin():
    open_account("deng", "邓秀兰", "东二")
    village = db.session.get_one(Unit, unit("东一").parent_id)
    for name in ("东三", "东四"):
        create_unit(UnitKind.COOPERATIVE_BRANCH, f"{name}党支部", name, village)
        enrol(f"何{name}", short=name)
    meeting = started("东一", "东二", "东三", "东四", headings=[MINUTES])
    item = meeting.sitting.minutes
    write_item(meeting, item, {"text": "租金迟了两个月才入账。"}, version=item.version, by=person("liang"), at=now())
    for key in range(1, 5):
        loaded(key).ask_again(CRITICISM)


def write(login, words, key=1):
    meeting = loaded(key)
    item = meeting.sitting.minutes
    write_item(meeting, item, {"text": words}, version=item.version, by=person(login), at=now())


def begin_critical(writer="liang"):
    """Begin the records, and let this account write a text that seems critical."""
    begin()
    write(writer, CRITICAL)


def press(presses):
    """Give answers such as feng1有: the login, the record, the answer."""
    for login, key, answer in re.findall(r"([a-z]+)(\d)(没?有)", presses):
        meeting = loaded(int(key))
        answer_criticism(meeting, is_criticism=answer == "有", stamp=criticism_stamp(meeting), by=person(login))


def outcome():
    """Return 有, 无 or 问 (still asked) for each record, and whether the text is closed."""
    records = [loaded(key) for key in range(1, 5)]
    answers = ("有" if each.states_criticism else "无" if each.has_answered(CRITICISM) else "问" for each in records)
    return "".join(answers), records[0].sitting.minutes.is_criticism


@pytest.mark.parametrize(
    ("presses", "answers", "is_closed"),
    [
        ("liang3没有", "问问无无", False),
        ("liang3有", "问问有有", True),
        ("liang3有 liang4没有", "问问无无", False),
        ("deng2没有", "问无问问", False),
        ("feng1有 deng2没有", "有无问问", True),
        ("feng1有 liang3没有", "有问无无", True),
        ("feng1有 zhou2没有", "有无问问", True),
        ("feng1有 zhou1没有", "无问问问", False),
        ("feng1有 deng2没有 feng1没有", "无问问问", False),
        ("feng1有 deng2有 feng1没有", "无有问问", True),
        ("liang3没有 feng1有", "有问无无", True),
        ("liang3有 zhou4有 liang3没有", "问问无有", True),
        ("liang1有", "有问有有", True),
        ("liang1有 liang1没有", "问问无无", False),
    ],
)
def test_answer_counts_only_for_the_records_that_the_account_looks_after(context, presses, answers, is_closed):
    begin()
    press(presses)
    assert outcome() == (answers, is_closed)


def test_yes_is_withdrawn_only_by_its_giver_or_an_insider(context):
    begin()
    press("feng1有")
    with pytest.raises(RuleBroken, match="东一的记录已经注明有批评意见"):
        press("liang1没有")


def test_village_cannot_say_no_for_a_branch_with_its_own_account(visitor, in_db):
    in_db(begin)
    liang = Clerk(visitor("liang"), "/meetings/1/minutes")
    assert "东一有自己的账号" in liang.page
    assert not any(offer == "没有" or offer.startswith("都没有") for offer in liang.offers())
    with pytest.raises(RuleBroken, match="东一有自己的账号"):
        in_db(lambda: press("liang1没有"))
    assert in_db(outcome) == ("问问问问", False)


def test_branch_is_asked_after_the_village_unticks_what_it_closed(context):
    begin()
    press("liang1有")
    item = loaded(1).sitting.minutes
    write_item(loaded(1), item, {"is_criticism": False}, version=item.version, by=person("liang"), at=now())
    assert outcome() == ("问问问问", False)


def test_giver_withdraws_her_yes_from_a_record_that_became_void(context):
    begin()
    press("liang3有")
    void(loaded(4), "没有参加")
    press("liang3没有")
    assert outcome() == ("问问无问", False)


def test_page_says_whose_yes_keeps_the_text_closed(visitor, in_db):
    with in_db:
        begin()
        press("feng1有")
    deng = Clerk(visitor("deng"), "/meetings/2/minutes")
    assert "东一记为有批评意见" in deng.page
    assert "没有 东一记为有，限本支部和党建办查看" in deng.press("没有", "criticism").page.words
    assert "才入账" not in visitor("ji").open("/meetings/2")


@pytest.mark.parametrize(
    ("writer", "presses", "answers", "is_closed"),
    [
        ("liang", "feng1没有 deng2没有", "无无问问", True),
        ("liang", "liang3没有 deng2没有", "问无无无", True),
        ("liang", "liang3没有 deng2没有 feng1没有", "无无无无", False),
        ("liang", "feng1没有 deng2没有 zhou3没有 zhou4没有", "无无无无", False),
        ("feng", "deng2没有", "问无问问", True),
        ("feng", "feng1没有", "无问无无", True),
        ("feng", "feng1没有 deng2没有", "无无无无", False),
        ("feng", "feng1有 deng2没有", "有无有有", True),
        ("feng", "feng1有 deng2没有 feng1没有", "无问无无", True),
    ],
)
def test_critical_text_waits_for_every_record_and_its_writer_answers_for_those_without_staff(
    context, writer, presses, answers, is_closed
):
    begin_critical(writer)
    press(presses)
    assert outcome() == (answers, is_closed)


@pytest.mark.parametrize(("first", "stale"), [("feng1有", 1), ("zhou1有", 2)])
def test_no_from_a_page_that_was_opened_before_a_yes_is_refused(context, first, stale):
    begin_critical()
    stamp, version = criticism_stamp(loaded(stale)), loaded(stale).sitting.minutes.version
    press(first)
    with pytest.raises(RuleBroken, match="刚刚改过"):
        answer_criticism(loaded(stale), is_criticism=False, stamp=stamp, by=person("zhou"))
    assert outcome() == ("有问问问", True)
    assert loaded(stale).sitting.minutes.version > version  # nor can that page untick the item


@pytest.mark.parametrize("presses", ["feng1没有", "feng1没有 deng2没有"])
def test_new_critical_words_ask_everybody_again(context, presses):
    begin_critical("feng")
    press(presses)
    write("deng", f"{CRITICAL}又批评了另一位同志。")
    press("deng2没有")
    assert outcome()[1]
    assert not loaded(1).has_answered(CRITICISM)


def test_second_critical_sentence_closes_a_shared_item_with_a_box_and_unticking_does_not_open_it(context):
    def change(**values):
        write_item(meeting, item, values, version=item.version, by=person("zhou"), at=now())

    meeting = started("东一", "东二", headings=["发言"])
    [item] = meeting.sitting.items
    change(text=CRITICAL)
    press("zhou1没有")
    assert not item.is_criticism
    change(text=f"{CRITICAL}又批评了另一位同志。")
    with pytest.raises(RuleBroken, match="各份记录都答“没有”"):
        change(is_criticism=False)
    assert item.is_criticism


def test_file_that_is_added_while_the_text_waits_needs_a_new_answer_of_its_record_alone(context):
    begin_critical()
    press("feng1没有 liang3没有")
    add_attachments(loaded(1), [page_called("材料.jpg")], by=person("feng"), at=now())
    press("deng2没有")
    assert outcome() == ("问无无无", True)


def test_voiding_an_unanswered_record_opens_nothing_but_a_new_no_does(context):
    begin_critical("feng")
    press("feng1没有")
    void(loaded(2), "没有参加")
    assert outcome() == ("无问无无", True)
    press("feng1没有")
    assert outcome() == ("无问无无", False)


def test_record_becomes_final_without_waiting_and_opens_with_the_last_no(visitor, in_db):
    def outsider_reads():
        return {
            "酒后打人" in visitor("ji").open(f"/meetings/1{page}") for page in ("", "/versions/1", "/documents/record")
        }

    with in_db:
        begin_critical("feng")
        press("feng1没有")
    assert "东二还没有回答" in visitor("feng").open("/meetings/1/minutes")
    in_db(lambda: confirm(made_ready(loaded(1))))
    assert "东二还没有回答" in visitor("feng").open("/meetings/1")
    assert outsider_reads() == {False}
    in_db(lambda: press("deng2没有"))
    assert outsider_reads() == {True}


@pytest.mark.parametrize("unlock", [reopen, void])
def test_waiting_words_that_are_deleted_instead_of_answered_stay_closed_in_the_version(visitor, in_db, unlock):
    with in_db:
        begin_critical("feng")
        press("feng1没有")
        confirm(made_ready(loaded(1)))
        unlock(loaded(1), "删去酒后打人的话")
        write("deng", "学习了党章。", key=2)
        press("deng2没有")
        assert not outcome()[1]
    for page in ("", "/versions", "/versions/1"):
        assert "酒后打人" not in visitor("ji").open(f"/meetings/1{page}")
    assert "酒后打人" in visitor("zhou").open("/meetings/1/versions/1")


def test_last_no_leaves_a_printed_sheet_valid(visitor, in_db):
    with in_db:
        begin_critical("feng")
        press("feng1没有")
        made_ready(loaded(1))
    Clerk(visitor("feng"), "/meetings/1/minutes").press("打印送签")
    with in_db:
        assert ids_with_current_sheet((1,))
        press("deng2没有")
    assert in_db(lambda: (outcome()[1], list(ids_with_current_sheet((1,))))) == (False, [1])


def migrate_shared_answer():
    """Go back to one answer for all records, as 1.23.0 stored it, and upgrade."""
    db.session.commit()
    downgrade(str(MIGRATIONS), "0154")
    db.session.execute(text("""UPDATE meeting SET answers = '["criticism"]' WHERE state = 'draft'"""))
    db.session.commit()
    upgrade(str(MIGRATIONS))


@pytest.mark.both_engines
def test_stored_yes_stands_against_a_neighbour_until_its_giver_withdraws_it(context):
    begin()
    press("deng2没有")
    confirm(made_ready(loaded(2)))
    press("feng1有")
    migrate_shared_answer()
    assert outcome() == ("有无有有", True)
    press("zhou3没有")
    assert outcome() == ("有无无有", True)
    press("feng1没有")
    assert outcome() == ("无无问问", False)


def test_village_is_not_asked_to_paste_a_text_that_is_only_closed(visitor, in_db):
    with in_db:
        begin_critical("feng")
    page = Clerk(visitor("liang"), "/meetings/3/minutes").page
    assert "原文已经有了" in page
    assert "粘贴整篇记录" not in page
