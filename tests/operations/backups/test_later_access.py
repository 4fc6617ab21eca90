"""A restore revives no access, locks nobody out, and gives no printed id to another row."""

import os
import signal
from dataclasses import replace
from datetime import timedelta

import pytest
from flask_migrate import downgrade
from sqlalchemy import delete, select, text
from sqlalchemy.engine import make_url

from tests.accounts.access import disable, end_role, give, grant_of
from tests.appraisal.rounds.helpers import loaded, scoring
from tests.home.handing_over import handed_over, roles_of, withdraw
from tests.imports.books import book
from tests.imports.staged import taken_in
from tests.members.people import enter
from tests.organisation.helpers import end
from tests.outreach.telling import HEARD, arranged, heard
from tests.support import engines
from tests.support.batches import confirmed, rolled_back
from tests.support.cast import account, member, one, unit
from tests.support.days import ago, stop_clock
from tests.support.forked import forked
from xiqiao.accounts.admin.actions import issue_slip, reset_second_factor
from xiqiao.accounts.cards.actions import card_of, issue_card
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.accounts.grants.essential_roles import vacancies
from xiqiao.accounts.grants.queries import grants_of
from xiqiao.accounts.models import ActivationSlip, Grant
from xiqiao.accounts.sign_in.authentication import set_password
from xiqiao.accounts.sign_in.passwords import is_right_password
from xiqiao.appraisal.models import Judge
from xiqiao.appraisal.panel import slips
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.panel.models import JudgeSlip
from xiqiao.audit.queries import first_error
from xiqiao.calendar.feeds.actions import feed_by_code, make_feed, revoke_feeds
from xiqiao.calendar.feeds.models import FeedKind
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.lookups import one_or_404
from xiqiao.core.roles import Role
from xiqiao.home.handovers.queries import all_handovers
from xiqiao.imports.models import Batch
from xiqiao.members.facts import FactKind
from xiqiao.operations.backups import databases, replacing
from xiqiao.operations.backups.actions import create_backup
from xiqiao.operations.backups.later_access import read_access
from xiqiao.operations.backups.restore import restore
from xiqiao.operations.schema import MIGRATIONS, stored_revision
from xiqiao.organisation.mergers import undo_ending
from xiqiao.outreach.queries import arrangements
from xiqiao.resources.models import Route

pytestmark = pytest.mark.both_engines
LATER = "雨后的桑基鱼塘有白鹭 4729"


def restored(run, backup) -> str:
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output
    return output


def has_role(login: str) -> bool:
    return bool(grants_of(account(login).id))


def new_card(name: str) -> str:
    return issue_card(member(name), by=account("feng"), at=now()).code


def new_route_id(name: str) -> int:
    route = Route(name=name, theme="", search_key=name)
    db.session.add(route)
    db.session.flush()
    return route.id


def lose_database(settings) -> None:
    db.session.remove()
    db.engine.dispose()
    if settings.is_sqlite:
        settings.sqlite_path.unlink()
    else:
        databases.drop_database(make_url(settings.database_url).database)


def test_revoked_access_stays_revoked_and_the_rest_stays_valid(run, in_db, visitor):
    browser = visitor("wen")
    with in_db:
        revoked_card, kept_card = new_card("何炳坤"), new_card("麦小苗")
        feeds = [make_feed(FeedKind.TOWN, unit=None, theme=None, by=account(x), at=now()).code for x in ("gu", "wen")]
        issue_slip(account("hebo"), by=None, at=now())
        guest = slips.appoint_guest(scoring()[0], "外请", None, reason="增补", by=account("lin"), at=now())
        slips.issue_slip(guest, by=account("lin"), at=now())
        guest_id = guest.id
    backup = in_db(create_backup)
    with in_db:
        set_password(account("feng"), LATER, act="account.password_changed", at=now())
        account("liang").totp_secret = "A" * 32
        disable("mai")
        end_role("jie")
        later_card = new_card("何炳坤")
        revoke_feeds(account("gu"), by=None, at=now())
        issue_slip(account("hebo"), by=None, at=now())
        slip = one(JudgeSlip, judge_id=guest_id)
        slip.void_at, slip.void_reason = now(), "丢了"
        round_ = loaded(1)
        (guest,) = (judge for judge in round_.judges if judge.id == guest_id)
        dismiss_judge(guest, "调离", by=account("lin"), at=now())
    for _ in range(2):
        output = restored(run, backup)
        for words in ("动态口令：", "feng", "liang", "账号：mai", "授权：jie（", "个人卡：1 个", "--void-password"):
            assert words in output
        assert "例外" not in output
        assert "无从知道" not in output
        with in_db:
            assert is_right_password(account("feng").password_hash, LATER)
            assert (account("liang").totp_secret, account("mai").is_active) == ("A" * 32, False)
            assert (has_role("jie"), has_role("wen")) == (False, True)
            assert [bool(feed_by_code(code)) for code in feeds] == [False, True]
            assert one(ActivationSlip, account_id=account("hebo").id).is_void
            assert one(JudgeSlip, judge_id=guest_id).void_reason == "丢了"
            assert (one(Judge, id=guest_id).is_active, "退出的评委：外请" in output) == (False, True)
            new_card("冯月好")
            assert [bool(card_of(code)) for code in (revoked_card, kept_card, later_card)] == [False, True, False]
            assert first_error() is None
    browser.open("/me", status=303)


def test_members_who_left_after_the_backup_get_neither_account_nor_card_back(run, in_db):
    cards = in_db(lambda: (new_card("何炳坤"), new_card("麦小苗")))
    backup = in_db(create_backup)
    in_db(lambda: enter(member("何炳坤"), FactKind.DIED, str(ago(1))))
    for _ in range(2):
        output = restored(run, backup)
        assert ("停用的账号：hebo。" in output, "个人卡：1 个" in output) == (True, True)
        with in_db:
            assert [account(login).is_active for login in ("hebo", "mai")] == [False, True]
            assert [bool(card_of(code)) for code in cards] == [False, True]


def test_roles_that_a_merger_ended_come_back_but_not_those_revoked_before(run, in_db):
    with in_db:
        terms = {"since": ago(9), "until": None, "reason": "任命", "by": None, "at": now()}
        give_grant(account("jie"), Role.RECORDER, unit("东一"), **terms)
    backup = in_db(create_backup)
    in_db(lambda: end_role("feng"))
    in_db(lambda: end(unit("东一"), unit("东二"), on=ago(1)))
    restored(run, backup)
    assert in_db(lambda: (has_role("feng"), len(grants_of(account("jie").id)))) == (False, 2)


def test_role_that_was_ended_for_a_merger_still_to_come_stays_ended(run, in_db):
    backup = in_db(create_backup)
    in_db(lambda: grant_of("feng").end("东一并入东二以前先免去", by=None, at=now()))
    restored(run, backup)
    assert not in_db(lambda: has_role("feng"))


def test_last_holders_of_essential_roles_and_the_office_are_named_exceptions(run, in_db):
    backup = in_db(create_backup)
    with in_db:
        set_password(account("aan"), LATER, act="account.password_changed", at=now())
        grant_of("aan").end("调离", by=None, at=now())
        reset_second_factor(account("axi"), by=None, at=now())
        grant_of("lin").end("调离", by=None, at=now())
        grant_of("zhou").end("调离", by=None, at=now())
        disable("lin")
    for _ in range(3):
        exceptions = "".join(line for line in restored(run, backup).splitlines() if line.startswith("例外"))
        assert [login in exceptions for login in ("aan", "axi", "zhou", "lin")] == [True, True, True, False]
    with in_db:
        assert (vacancies(), has_role("zhou"), has_role("lin")) == ([], True, False)
        assert is_right_password(account("aan").password_hash, LATER)


def test_lost_database_is_stood_in_for_by_the_newest_backup(run, app, in_db, settings):
    backup = in_db(create_backup)
    in_db(lambda: disable("mai"))
    in_db(create_backup)
    with app.app_context():
        lose_database(settings)
    output = restored(run, backup)
    assert ("停用的账号：mai" in output, "以后的数据" in output) == (True, True)
    assert not in_db(lambda: account("mai").is_active)


def test_trying_an_older_backup_first_revives_nothing(run, in_db):
    older = in_db(create_backup)
    revoked_card, kept_card = in_db(lambda: (new_card("何炳坤"), new_card("麦小苗")))
    newer = in_db(create_backup)
    in_db(lambda: new_card("何炳坤"))
    in_db(lambda: set_password(account("feng"), LATER[::-1], act="account.password_changed", at=now()))
    restored(run, older)
    in_db(lambda: new_card("冯月好"))  # it gets the id of the revoked card
    in_db(lambda: set_password(account("feng"), LATER, act="account.password_changed", at=now()))
    assert "无从知道" not in restored(run, newer)
    with in_db:
        assert [bool(card_of(code)) for code in (revoked_card, kept_card)] == [False, True]
        assert is_right_password(account("feng").password_hash, LATER)


def test_deleted_former_database_is_stood_in_for_by_a_later_backup(run, in_db, monkeypatch):
    older = in_db(create_backup)
    card = in_db(lambda: new_card("何炳坤"))
    newer = in_db(create_backup)
    in_db(lambda: new_card("何炳坤"))
    in_db(create_backup)
    restored(run, older)
    monkeypatch.setattr("xiqiao.operations.backups.restore.former_databases", list)
    assert "无从知道" in restored(run, newer)
    assert not in_db(lambda: card_of(card))


def test_database_that_was_set_aside_before_the_backup_brings_back_no_password(run, app, in_db, settings):
    older = in_db(create_backup)
    for _ in range(5):  # its log is the longer one
        in_db(lambda: new_card("何炳坤"))
    restored(run, older)
    in_db(lambda: set_password(account("feng"), LATER, act="account.password_changed", at=now()))
    newer = in_db(create_backup)
    with app.app_context():
        lose_database(settings)
    restored(run, newer)
    assert in_db(lambda: is_right_password(account("feng").password_hash, LATER))


def test_suspension_outlasts_a_rollback_and_waits_for_its_decision(run, app, in_db):
    suspended_id = in_db(lambda: give("jie", Role.INSPECTOR, "樵东村").id)
    with app.app_context():
        downgrade(directory=str(MIGRATIONS), revision="0126")
        backup = create_backup()
    assert run("upgrade")[0] == 0
    assert "终止的授权：jie" in restored(run, backup)
    assert run("upgrade")[0] == 0
    assert in_db(lambda: one(Grant, is_suspended=True).id) == suspended_id


def test_ids_of_printed_codes_are_not_given_again(run, app, in_db, settings, monkeypatch):
    backup = in_db(create_backup)
    ids = [in_db(lambda: new_route_id("甲"))]
    restored(run, backup)
    ids.append(in_db(lambda: new_route_id("乙")))
    for hours in (1, 2):
        stop_clock(monkeypatch, backup.made_at + timedelta(hours=hours))
        with app.app_context():
            lose_database(settings)
        restored(run, backup)
        ids.append(in_db(lambda: new_route_id("丙")))
    assert (len(set(ids)), ids[1]) == (4, ids[0] + 1)


def test_rollback_restores_the_older_schema_without_the_revoked_access(run, app, in_db):
    with app.app_context():
        downgrade(directory=str(MIGRATIONS), revision="0126")
        backup = create_backup()
    assert run("upgrade")[0] == 0
    in_db(lambda: disable("mai"))
    in_db(lambda: end_role("jie"))
    route_id = in_db(lambda: new_route_id("甲"))
    assert "现在换回旧程序" in restored(run, backup)
    with app.app_context():
        assert stored_revision() == "0126"
        assert db.session.scalars(text("SELECT login FROM account WHERE disabled_at IS NOT NULL")).all() == ["mai"]
    assert run("upgrade")[0] == 0
    assert not in_db(lambda: has_role("jie"))
    assert in_db(lambda: new_route_id("乙")) > route_id
    assert "首尾相接" in run("doctor")[1]


@pytest.mark.parametrize("is_swapped", [False, True])
def test_killed_restore_loses_nothing_and_can_be_repeated(run, app, in_db, settings, engine, is_swapped):
    backup = in_db(create_backup)
    in_db(lambda: disable("mai"))
    in_db(lambda: new_route_id("甲"))
    step = "replace_postgresql" if engine == "postgresql" else "sync_folder" if is_swapped else "set_aside"
    real_step = getattr(replacing, step)

    def die(*arguments):
        if is_swapped or engine == "sqlite":
            real_step(*arguments)
        os.kill(os.getpid(), signal.SIGKILL)

    def restore_and_die():
        setattr(replacing, step, die)
        with engines.test_app(settings).app_context():
            restore(backup)

    with app.app_context():
        process = forked(restore_and_die)
    process.join()
    assert process.exitcode == -signal.SIGKILL
    assert in_db(lambda: db.session.scalars(select(Route.name).filter_by(name="甲")).all()) == (
        [] if is_swapped else ["甲"]
    )
    assert not in_db(lambda: account("mai").is_active)
    assert "首尾相接" in run("doctor")[1]
    assert "停用的账号：mai" in restored(run, backup)


def test_holder_whose_password_the_office_knows_does_not_count_as_the_last_one(run, in_db):
    backup = in_db(create_backup)
    with in_db:
        set_password(account("aan"), LATER, act="account.password_changed", at=now())
        account("aan").has_office_password = True
    assert "例外：没有沿用改过或作废的密码、动态口令：aan" in restored(run, backup)


def test_database_of_another_installation_is_no_later_state(context):
    state = read_access(db.session.connection())
    other = replace(state, first_entry=state.first_entry | {"hash": "0" * 64})
    assert (state.follows(state), other.follows(state)) == (True, False)


def test_two_restores_in_a_row_give_no_id_twice(run, in_db):
    backup = in_db(create_backup)
    lost_id = in_db(lambda: new_route_id("甲"))
    restored(run, backup)
    restored(run, backup)
    restored(run, in_db(create_backup))
    assert in_db(lambda: new_route_id("乙")) == lost_id + 1


def test_older_copy_and_then_a_newer_backup_leave_the_newer_passwords(run, app, in_db, settings, monkeypatch):
    older = in_db(create_backup)
    in_db(lambda: set_password(account("feng"), LATER, act="account.password_changed", at=now()))
    in_db(lambda: reset_second_factor(account("wen"), by=None, at=now()))
    newer = in_db(create_backup)
    with app.app_context():
        lose_database(settings)
    with monkeypatch.context() as patch:
        patch.setattr("xiqiao.operations.backups.restore.list_backups", list)  # the newer one is not at hand
        restored(run, older)
    in_db(lambda: reset_second_factor(account("jie"), by=None, at=now()))
    restored(run, newer)
    with in_db:
        assert is_right_password(account("feng").password_hash, LATER)
        assert [account(login).is_activated for login in ("wen", "jie", "gu")] == [False, False, True]


def test_restore_that_repairs_the_roll_back_of_a_roster_voids_no_card(run, in_db):
    roster = book(
        [["姓名", "性别", "所在支部", "入党日期", "转正日期"], ["陆阿金", "女", "东一", "2005-7-1", "2006-7-1"]]
    )
    batch_id = in_db(lambda: confirmed(taken_in(roster, "名册.xlsx", "members")).id)
    card = in_db(lambda: new_card("陆阿金"))
    backup = in_db(create_backup)
    in_db(lambda: rolled_back(db.session.get_one(Batch, batch_id)))
    assert "个人卡" not in restored(run, backup)
    assert in_db(lambda: bool(card_of(card)))


def test_role_that_an_undo_took_back_does_not_return(run, in_db):
    grant_id = in_db(lambda: give("mai", Role.RECORDER, "东一").id)
    backup = in_db(create_backup)
    in_db(lambda: db.session.execute(delete(Grant).filter_by(id=grant_id)).rowcount)  # as a withdrawn handover does
    for _ in range(2):
        assert "终止的授权：mai" in restored(run, backup)
        assert in_db(lambda: [grant.role for grant in grants_of(account("mai").id)]) == [Role.MEMBER]


def test_merger_in_the_database_of_an_earlier_release_is_undone_with_its_roles(run, app, in_db):
    backup = in_db(create_backup)
    in_db(lambda: end(unit("东一"), unit("东二"), on=ago(1)))
    with app.app_context():
        downgrade(directory=str(MIGRATIONS), revision="0137")
    restored(run, backup)
    assert in_db(lambda: has_role("feng"))


def backup_before_a_withdrawal(in_db):
    handover_id = in_db(lambda: handed_over("feng", "mai").id)
    backup = in_db(create_backup)
    in_db(lambda: withdraw(one_or_404(all_handovers(), handover_id)))
    return backup


def test_role_that_a_withdrawn_handover_gave_back_stays_until_it_is_ended_again(run, in_db):
    backup = backup_before_a_withdrawal(in_db)
    for _ in range(2):
        assert "feng（支部文书）。这些授权后来恢复过，现在仍然有效" in restored(run, backup)
        assert in_db(lambda: (roles_of("feng"), roles_of("mai"))) == ({"支部文书（东一）"}, set())
    in_db(lambda: end_role("feng"))
    restored(run, backup)
    assert not in_db(lambda: has_role("feng"))


def test_role_that_an_undo_gave_back_is_named_if_the_present_database_is_lost(run, app, in_db, settings):
    backup = backup_before_a_withdrawal(in_db)
    in_db(create_backup)
    in_db(lambda: end_role("feng"))
    with app.app_context():
        lose_database(settings)
    assert "备份里终止的授权：feng（支部文书）。这些授权后来恢复过，还要用的" in restored(run, backup)
    assert not in_db(lambda: has_role("feng"))


def test_no_role_is_given_back_beside_a_spared_holder(run, in_db):
    backup = backup_before_a_withdrawal(in_db)
    in_db(lambda: grant_of("axi").end("调离", by=None, at=now()))
    assert "还要用的请重新授权" in restored(run, backup)
    assert not in_db(lambda: has_role("feng"))


def test_no_role_is_given_back_at_a_unit_that_the_restore_ends_again(run, in_db):
    in_db(lambda: end(unit("东一"), unit("东二"), on=ago(1)))
    backup = in_db(create_backup)
    in_db(lambda: undo_ending(unit("东一"), by=account("lin"), at=now()))
    assert in_db(lambda: has_role("feng"))
    assert "后来恢复过" not in restored(run, backup)
    assert not in_db(lambda: has_role("feng"))


def test_restore_returns_no_seat_in_a_team_unless_its_village_has_ended_since(run, in_db, visitor):
    with in_db:
        arranged(names=("陈立民", "麦小苗"))
        arranged("樵西村")
        heard()
        village = f"/outreach/{unit('樵东村').id}"
    backup = in_db(create_backup)
    with in_db:
        arranged(names=("麦小苗",))
        end(unit("樵西村"), unit("樵园社区"))
    assert "退出驻点团队的：陈立民（樵东村）。" in restored(run, backup)
    assert HEARD in visitor("mai").open(village)
    assert HEARD not in visitor("chen").client.get(village).text
    with in_db:
        assert [series.invitees for series in arrangements(unit("樵西村"))] == [[member("陈立民")]]
        days = select(Event).where(Event.invitees.contains(member("陈立民")), Event.unit_id == unit("樵东村").id)
        assert not db.session.scalars(days).all()
