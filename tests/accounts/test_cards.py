"""个人卡: each member has one valid card; void cards answer as if they had never existed."""

import re

import pytest
from sqlalchemy import select

from tests.cast import account, member, one, unit
from xiqiao.accounts.cards import Card, card_of, issue_card, revoke_card, valid_cards
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.models import Standing


def issue(name):
    return issue_card(member(name), by=account("lin"), at=now())


def acts():
    return list(db.session.scalars(select(Entry.act).where(Entry.act.startswith("card.")).order_by(Entry.seq)))


def test_another_card_voids_the_one_before(context):
    first, second = issue("罗耀祥"), issue("罗耀祥")
    assert (card_of(first.code), card_of(second.code)) == (None, second)
    assert (first.revoked_reason, second.issued_by_name) == ("换发新卡", account("lin").name)
    assert list(valid_cards([first.member_id]).values()) == [second]
    assert acts()[-2:] == ["card.issued"] * 2


@pytest.mark.parametrize("standing", [Standing.SUSPENDED, Standing.DIED])
def test_the_card_of_whoever_left_or_died_opens_nothing_and_gets_no_successor(context, standing):
    card = issue("罗耀祥")
    member("罗耀祥").standing = standing
    db.session.flush()
    assert card_of(card.code) is None
    with pytest.raises(RuleBroken, match=f"罗耀祥{standing.label}，不能制发个人卡"):
        issue("罗耀祥")


def test_the_recorder_makes_shows_and_voids_a_card(visitor, in_db):
    key = in_db(lambda: member("罗耀祥").id)
    feng, path = visitor("feng"), f"/members/{key}/card"
    assert f'href="{path}"' in feng.open(f"/members/{key}")
    feng.fill_in(path)
    page = feng.open(path)
    code = in_db(lambda: valid_cards([key])[key].code)
    assert f"/c/{code}" in page
    refused = feng.submit(page, f"{path}/revocation", status=422, reason="")
    assert f"/c/{code}" in refused
    feng.submit(page, f"{path}/revocation", status=303, reason="遗失")
    assert "现在没有有效的个人卡" in feng.open(path)
    assert feng.post(f"{path}/revocation", reason="遗失").status == 409
    assert in_db(lambda: one(Card, member_id=key).revoked_reason) == "遗失"
    assert visitor().client.get(f"/c/{code}").status_code == 404
    lost = in_db(lambda: issue("罗耀祥").code)
    feng.post(path, status=303)
    assert lost not in feng.open(path)


def test_a_branch_prints_for_all_its_members_good_ones_as_they_are(visitor, in_db):
    branch = in_db(lambda: unit("东一").id)
    old_code = in_db(lambda: issue("罗耀祥").code)
    feng, path = visitor("feng"), f"/units/{branch}/cards"
    assert f'href="{path}"' in feng.open(f"/units/{branch}")
    printed = feng.fill_in(path, status=200)
    assert printed.html.count('alt="个人卡二维码：') == 10
    feng.fill_in(path, status=200)
    with in_db:
        assert card_of(old_code)
        assert acts()[-3:] == ["card.issued", "card.printed", "card.printed"]
        assert acts().count("card.issued") == 10


def seen(client, path):
    """The page without what differs at each drawing of any page, and without the address itself."""
    answer = client.get(path)
    return answer.status_code, re.sub(r"I[jm][\w-]{40,}\.[\w-]+\.[\w-]+", "", answer.text).replace(path, "")


def test_a_void_an_altered_and_an_invented_code_answer_with_the_same_bytes(visitor, in_db):
    def void():
        card = issue("罗耀祥")
        revoke_card(card, "遗失", by=account("lin"), at=now())
        return card.code

    def dead():
        code = issue("潘秀珍").code
        member("潘秀珍").standing = Standing.DIED
        return code

    good = in_db(lambda: issue("黄国权").code)
    altered = good[:-1] + ("0" if good[-1] != "0" else "1")
    codes = [in_db(void), in_db(dead), altered, "999-" + "0" * 30, "x"]
    visitor().open(f"/c/{good}")
    client = visitor().client
    for page in ("", "/events/1"):
        assert [status for status, _ in {seen(client, f"/c/{code}{page}") for code in codes}] == [404]
