"""Reporters and objectors are forgotten on request, and by a rule after their matter has ended."""

from datetime import timedelta
from runpy import run_path

import pytest
from sqlalchemy import delete, select, text

from tests.appraisal.results.helpers import announced
from tests.matters.telling import accepted, answered, done, dropped, edit, joined, load, rated, receipt_url, reported
from tests.rulebook.rules import set_rule
from tests.support.cast import account, person, unit
from tests.support.database import stored_rows
from tests.support.log import logged
from xiqiao.appraisal.objections.actions import (
    ObjectionFacts,
    object_for_station,
    receive_objection,
    withdraw_own_objection,
)
from xiqiao.appraisal.results.models import Objection
from xiqiao.audit.models import HiddenEntry
from xiqiao.audit.queries import first_error
from xiqiao.config import ROOT
from xiqiao.core.clock import now, today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.matters.models import MatterOrigin, Report
from xiqiao.matters.reports.actions import report_matter
from xiqiao.matters.reports.forgetting import forget_reporters
from xiqiao.matters.reports.joining import join_public_report
from xiqiao.matters.workflow.closing import object_to_dropping
from xiqiao.operations import nightly
from xiqiao.operations.privacy.forgetting import BY_UPGRADE, forget_expired
from xiqiao.operations.privacy.settings import FORGETTING, MONTHS_KEPT
from xiqiao.rulebook.definitions import EVER
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import in_force

YEAR_ON = later(today(), years=1)


def reporters():
    return db.session.scalars(select(Report.name).order_by(Report.matter_id)).all()


def tables_with(*words):
    db.session.flush()
    return sorted(name for name, rows in stored_rows().items() if any(word in str(rows) for word in words))


def with_a_joined_report():
    """Return the id and the receipt of a report that 何炳坤 joined by himself, and that was answered and rated."""
    first = accepted(reported())
    second = reported(name="", phone="", account=account("hebo"))
    join_public_report(second, first.id, by=person("hebo"), at=now())
    rated(done(load(first.id)))
    return first.id, receipt_url(first)


def test_office_can_erase_the_reporters_of_a_matter_and_of_reports_joined_to_it(visitor, in_db):
    key, receipt = in_db(with_a_joined_report)
    assert "何炳坤" not in visitor("chen").open(f"/matters/{key}"), "who only reads the matter sees no reporter"
    zhou, path = visitor("zhou"), f"/matters/{key}/reporter/removal"
    assert f'href="{path}"' in zhou.post(f"/matters/{key}/reporter")
    visitor("wen").post(path, status=403, is_final="y")
    assert "请勾选" in zhou.fill_in(path, status=422)
    assert in_db(reporters) == ["陈大妈", "何炳坤"]
    zhou.fill_in(path, is_final="y")
    with in_db:
        assert tables_with("陈大妈", "13800009999") == []
        assert [name for name in tables_with("何炳坤", "13800001014") if name.startswith("matter")] == []
        assert db.session.scalars(select(Report.account_id)).all() == [None, None]
        entries = logged("matter.reporter_forgotten")
        assert entries == [
            f"周小敏删除了 微实事 {today().year}-{serial} 的反映人姓名、电话和账号关联（本人要求）" for serial in (1, 2)
        ]
    assert "换好了" in visitor().open(receipt)
    assert "已经删除" in zhou.open(path)


def entries_of(auditor, name):
    return auditor.open(f"/log?actor={name}").words.partition("不再显示")[2]


@pytest.mark.both_engines
@pytest.mark.parametrize("is_by_upgrade", [False, True])
def test_log_no_longer_connects_an_erased_reporter_with_her_report(visitor, in_db, is_by_upgrade):
    with in_db:
        hebo, target = account("hebo"), accepted(reported())
        own, kept = (
            report_matter(
                unit("东一"), text="灯", place="", origin=MatterOrigin.ACCOUNT, account=hebo, by=hebo, at=now()
            )
            for _ in range(2)
        )
        join_public_report(load(own.id), target.id, by=hebo, at=now())
        target = dropped(load(target.id))
        own, target = load(own.id), load(target.id)
        object_to_dropping(own, target, "还是要办", edit(target, "hebo"))
        own_id, codes = own.id, [f"微实事 {matter.code}" for matter in (target, own, kept)]
    auditor = visitor("ashen")
    assert [code in entries_of(auditor, "何炳坤") for code in codes] == [True, True, True]
    with in_db:
        forget_reporters([load(own_id)], why="本人要求", by=account("zhou"))
        if is_by_upgrade:
            hide_as_the_upgrade_does()
        assert first_error() is None
    assert [code in entries_of(auditor, "何炳坤") for code in codes] == [False, False, True]
    assert f"删除了 {codes[1]} 的反映人" in auditor.open(f"/log?thing=matter {own_id}").words


def hide_as_the_upgrade_does():
    db.session.flush()
    db.session.execute(delete(HiddenEntry))
    (migration,) = (ROOT / "xiqiao/migrations/versions").glob("*_words_that_stay_gone.py")
    for name in ("HIDE_REPORTERS", "HIDE_OBJECTORS"):
        db.session.execute(text(run_path(str(migration))[name]))


def test_one_reporter_can_be_removed_without_the_others(visitor, in_db):
    key, _ = in_db(with_a_joined_report)
    visitor("zhou").fill_in(f"/matters/{key}/reporter/removal", is_final="y", is_only_own="y")
    assert in_db(reporters) == ["", "何炳坤"]


@pytest.mark.both_engines
def test_reporters_are_erased_a_year_after_closing_and_never_while_open(context):
    first, second, third = (reported(name=name) for name in "甲乙丙")
    joined(third, second)
    joined(load(second.id), first)
    dropped(load(first.id))
    rated(answered(name="丁"))
    joined(reported(name="戊"), reported(name="己"))
    forget_expired(YEAR_ON - timedelta(days=1))
    assert reporters() == [*"甲乙丙丁戊己"]
    for _ in range(2):
        forget_expired(YEAR_ON)
    assert reporters() == ["", "", "", "", *"戊己"]
    assert len(logged("matter.reporter_forgotten")) == 4


def test_nightly_job_erases_reporters_after_the_retention_period(context):
    dropped(reported()).steps_ended_on = later(today(), months=-3)
    for months, is_on, expected in ((12, True, "陈大妈"), (3, False, "陈大妈"), (3, True, "")):
        for rule, value in ((MONTHS_KEPT, months), (FORGETTING, is_on)):
            if in_force(rule) != value:
                set_rule(rule, value)
        nightly._do_daily_work()
        assert reporters() == [expected], (months, is_on)


def test_objectors_are_erased_after_the_retention_period_or_on_request(visitor, in_db):
    with in_db:
        round_, (station, *_) = announced()
        facts = ObjectionFacts(station, "何秀芳", "分数偏低", today(), "13800008888")
        key = receive_objection(round_, facts, by=person("lin"), at=now()).id
        own = object_for_station(station, None, "清单修订过", by=person("feng"), at=now())
        withdraw_own_objection(own, by=person("feng"), at=now())
        forget_expired(YEAR_ON)
        assert (own.objector_id, "objection" in tables_with("冯月好")) == (None, False)
        assert db.session.get(Objection, key).objector_name == "何秀芳", "it is still open"
        path, star = f"/rounds/{round_.id}/objections/{key}/objector/removal", f"/stations/{station.id}/star"
    zhou = visitor("zhou")
    assert f'href="{path}"' in zhou.open(star)
    zhou.fill_in(path, status=422)
    zhou.fill_in(path, is_final="y")
    assert in_db(lambda: tables_with("何秀芳", "13800008888")) == []
    page = zhou.open(star)
    assert (page.words.count("异议人信息已删除"), "分数偏低" in page, path in page) == (2, True, False)


def switch_off_as_the_upgrade_does():
    texts = {"source": "升级", "reason": "升级", "changed_by_name": "系统"}
    db.session.add(
        RuleRow(key=FORGETTING.key, value=False, valid_from=EVER, changed_by_id=BY_UPGRADE, changed_at=now(), **texts)
    )


def test_dashboard_proposes_automatic_erasure_of_reporters_until_the_office_decides(visitor, in_db):
    lin, path = visitor("lin"), "/privacy/forgetting"
    assert (path in lin.open("/"), in_db(lambda: in_force(FORGETTING))) == (False, True)
    for answer in ("off", "on"):
        in_db(switch_off_as_the_upgrade_does)
        assert path in lin.open("/")
        lin.fill_in(path, answer=answer)
        assert (path in lin.open("/"), in_db(lambda: in_force(FORGETTING))) == (False, answer == "on")


def test_only_the_system_administrator_reads_a_birth_month_on_the_page_of_an_account(visitor, in_db):
    path = f"/accounts/{in_db(lambda: account('hebo').id)}"
    assert ["1948-03" in visitor(login).open(path) for login in ("axi", "aan", "feng")] == [True, False, False]
