"""A batch is undone whole, the later first, or not at all."""

import pytest
from sqlalchemy import select

from tests.accounts.access import disable
from tests.imports.books import HE, LU, book, roster
from tests.imports.staged import stored_batch
from tests.support.batches import confirmed, rolled_back
from tests.support.cast import account, member, unit
from tests.support.log import log_entries
from xiqiao.accounts.models import Account
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.batches.roll_backs import roll_back_obstacles, traces_of
from xiqiao.imports.importers import KEYS_AT_ONCE, Confirmed, importers
from xiqiao.imports.models import BatchState, StagedRow
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member, PostKind
from xiqiao.members.posts.actions import take_post
from xiqiao.members.register.fact_queries import facts_of


def test_import_rollback_undoes_the_whole_batch(take_in):
    confirmed(take_in(roster(HE)))
    batch = confirmed(take_in(roster([*HE[:3], "2005-7-2", "2006-7-1", "13900000009"], LU)))
    rolled_back(batch)
    assert db.session.scalar(select(Member.id).where(Member.name == "卢阿银")) is None
    back = member("陆阿金")
    assert (back.joined.iso, back.phone, back.version) == ("2005-07-01", "13900000001", 3)
    assert batch.received_at <= batch.confirmed_at <= batch.rolled_back_at
    entry = log_entries()[-1]
    assert (entry.act, entry.actor_name, entry.facts) == ("import.rolled_back", "林素芬", {"kind": "党员"})
    assert [trace["title"] for trace in traces_of(batch)] == ["陆阿金", "卢阿银"]
    assert roll_back_obstacles(batch, []) == ["这份名单没有导入，或者已经撤回。"]
    assert f"撤回导入（第 {batch.id} 批）" in str([(fact.basis, fact.superseded_reason) for fact in facts_of(back.id)])
    with pytest.raises(RuleBroken, match="只有已导入"):
        rolled_back(batch)


def test_overlapping_imports_can_be_rolled_back_only_in_reverse_order(take_in, read_again):
    confirmed(take_in(roster([*HE, "木工"], more="备注")))
    assert member("陆阿金").note == "木工"
    confirmed(take_in(book("单位 姓名 职务 任职日期|东二 谭永福 委员 2026-3-1"), "posts"))
    second = take_in(roster([*HE[:3], "2005-7-3", "2006-7-1", "13900000008"]))
    first = confirmed(take_in(roster([*HE[:3], "2005-7-2", "2006-7-1", "13900000009"])))
    second = confirmed(read_again(second))  # uploaded earlier, and confirmed later
    with pytest.raises(RuleBroken, match="1 处"):
        rolled_back(first)
    for _ in range(2):
        rolled_back(confirmed(take_in(roster([*HE[:3], "2005-7-3", "2006-7-1", "13900000007"]))))
    for batch, joined, phone in ((second, "2005-07-02", "13900000009"), (first, "2005-07-01", "13900000001")):
        rolled_back(batch)
        back = member("陆阿金")
        assert (back.joined.iso, back.phone) == (joined, phone)
        assert sum(fact.kind is FactKind.JOINED and fact.superseded_at is None for fact in facts_of(back.id)) == 1


def test_edit_between_two_batches_blocks_the_roll_back_of_the_first(take_in):
    first = confirmed(take_in(roster(HE)))
    member("陆阿金").bump_version()
    db.session.commit()
    rolled_back(confirmed(take_in(roster([*HE[:5], "13900000009"]))))
    with pytest.raises(RuleBroken, match="1 处"):
        rolled_back(first)


def test_roll_back_is_refused_if_an_imported_member_has_an_account_or_post(take_in):
    with_account, with_post = confirmed(take_in(roster(LU))), confirmed(take_in(roster(HE)))
    someone = member("卢阿银")
    db.session.add(Account(login="lu", name="卢阿银", member_id=someone.id, unit_id=someone.branch_id, opened_at=now()))
    take_post(member("陆阿金"), unit("东二"), PostKind.DEPUTY_SECRETARY, since=today(), basis="批复", by=None)
    db.session.commit()
    for batch, name, why in ((with_account, "卢阿银", "已经开通账号"), (with_post, "陆阿金", "现任副书记")):
        with pytest.raises(RuleBroken, match="1 处"):
            rolled_back(batch)
        assert roll_back_obstacles(batch, traces_of(batch))[0].startswith(f"{name}：{why}")
        assert member(name).is_present
    disable("lu")
    rolled_back(with_account)
    assert not member("卢阿银").is_present


def test_roll_back_of_a_large_batch_stays_within_the_sql_parameter_limit(context, statements):
    """No statement names more of its rows than a database takes at once."""
    traces = [{"id": 10**6 + number, "title": "某某", "version": 1} for number in range(2 * KEYS_AT_ONCE + 1)]
    for kind in ("members", "posts", "accounts", "units"):
        importer = importers()[kind]
        with statements() as seen:
            assert len(importer.why_not_undo(traces)) == len(traces), kind
            if kind not in ("units", "accounts"):  # of these each is read
                importer.undo(traces, Confirmed(1, account("lin"), now(), "撤回"))
        assert max(each.count("?") for each in seen) <= KEYS_AT_ONCE, kind


def test_import_rollback_does_not_change_the_undo_data_of_unrelated_batches(take_in):
    confirmed(take_in(roster(HE)))
    trace = {"id": member("陆阿金").id, "version": 1}
    others = [stored_batch(kind="posts", state=BatchState.CONFIRMED), stored_batch(state=BatchState.ROLLED_BACK)]
    db.session.add_all(StagedRow(batch_id=other.id, sheet="表", number=2, title="", trace=trace) for other in others)
    rolled_back(confirmed(take_in(roster([*HE[:5], "13900000009"]))))
    assert [*map(traces_of, others)] == [[trace]] * 2
