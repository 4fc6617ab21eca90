"""Accounts in the search field, for people who may list accounts."""

from collections.abc import Iterator, Sequence

from flask import url_for
from sqlalchemy import Select, or_

from xiqiao.accounts.lists import visible_accounts
from xiqiao.accounts.local_accounts import keeps_local_accounts
from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person, verdict
from xiqiao.core.search.conditions import find_rows, has_word, is_called
from xiqiao.core.search.registry import Hit, finds
from xiqiao.core.search.words import spellings


def _matching_accounts(word_count: int, person: Person, _keeps_local: bool) -> Select[int, str, str, str]:
    """Select the accounts whose name or login contains each search word. The words are bound later, by number.

    A person who may list members finds them in another group of results, so their accounts are left out here.
    `_keeps_local` is part of the key under which the statement is cached, since a rule changes what is visible.
    """
    accounts = visible_accounts(person)
    for number in range(word_count):
        accounts = accounts.where(or_(has_word(number, Account.login), is_called(Account, number)))
    if verdict("list_members", person):
        accounts = accounts.where(Account.member_id.is_(None))
    columns = Account.id, Account.name, Account.name_pinyin, Account.login
    return accounts.with_only_columns(*columns).order_by(None).order_by(Account.name_pinyin, Account.id)


@finds("人", "list_accounts", "account.index", list_label="账号")
def find_accounts(person: Person, words: Sequence[str]) -> Iterator[Hit]:
    for account_id, name, pinyin, login in find_rows(_matching_accounts, words, person, keeps_local_accounts(person)):
        yield Hit(
            title=name,
            url=url_for("account.show", account_id=account_id),
            note=f"账号 {login}",
            names=f"{spellings(pinyin)} {login}",
        )
