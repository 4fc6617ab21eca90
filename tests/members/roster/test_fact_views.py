"""Pages on which facts about a member are entered, corrected and withdrawn; and transfers."""

import re
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.members.helpers import BRANCH, HEBO, SHUGEN, stored_member
from tests.members.people import assert_refused, enrol, enter, probationer
from tests.support.days import ago
from xiqiao.accounts.models import Account
from xiqiao.core.clock import now, today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day as words_of
from xiqiao.members.facts import DECIDED, FactKind, LeftOutClass, LeftOutScope
from xiqiao.members.models import Fact, Member, Standing
from xiqiao.members.register.probation import date_warnings, kinds_not_offered, refuse_odd_probation, usual_confirmation
from xiqiao.members.roster import transfer_views

OF_HEBO = f"/members/{HEBO}"
TRANSFER = f"/members/{SHUGEN}/transfer"
OTHER = 7  # 西一


def of_kind(kind, key=HEBO):
    return select(Fact).where(Fact.member_id == key, Fact.kind == kind, Fact.superseded_at.is_(None))


def fact_id(stored, kind, key=HEBO):
    """The latest of this kind."""
    return max(fact.id for fact in stored(of_kind(kind, key)))


def test_each_fact_kind_has_a_form_that_validates_empty_input(visitor):
    person = visitor("lin")
    choice = person.open(f"{OF_HEBO}/facts/new").html
    for kind in FactKind:
        path = f"{OF_HEBO}/facts/new/{kind.value}"
        if kind is FactKind.AFFILIATION:
            person.open(path, status=404)
            continue
        assert choice.count(f'{path}"') == (kind.value not in ("joined", "confirmed", "probation_extended")), kind
        response = person.fill_in(path, status=422)
        assert "请填写日期。" in response, kind
        assert ("属于哪一种：请选择。" in response) is (kind is FactKind.LEFT_OUT), kind
        assert ("请填写延长到哪天。" in response) is (kind is FactKind.PROBATION_EXTENDED), kind
        fields = response.form(path)["fields"]
        assert ("until" in fields) is (kind.value not in ("joined", "confirmed", "died", "left_party")), kind
        assert ("consent_on" in fields) is (kind in DECIDED[1:]), kind


def test_member_fact_form_offers_only_units_that_suit_the_kind_of_fact(lin, stored):
    path = f"{OF_HEBO}/facts/new"
    for kind, offered, unsuitable in ("group", "第一小组", "西一"), ("participation", "樵园花园", "西一"):
        options = lin.open(f"{path}/{kind}").document.text("option")
        assert (offered in options, unsuitable in options) == (True, False)
    lin.fill_in(f"{path}/hosted?basis=决议", f"{path}/hosted", since="2026-1-1", unit_id=OTHER)
    assert [(fact.unit_id, fact.basis) for fact in stored(of_kind("hosted"))] == [(OTHER, "决议")]


def test_death_can_be_registered_and_then_withdrawn_with_a_reason(visitor, stored):
    person, yesterday = visitor("feng"), ago(1)
    person.fill_in(f"{OF_HEBO}/facts/new/died", since=f"{yesterday.month}月{yesterday.day}日", basis="家属告知")
    assert [fact.since for fact in stored(of_kind("died"))] == [yesterday], "a day without a year is the last one"
    page = person.open(OF_HEBO)
    assert re.findall("已去世|安排走访|党龄", page.words) == ["已去世"]
    back = f"{OF_HEBO}/facts/{fact_id(stored, 'died')}/withdraw"
    assert "请写明原因。" in person.fill_in(back, status=422)
    person.fill_in(back, reason="同名登记错了")
    assert "同名登记错了" in person.open(OF_HEBO)
    assert stored_member(stored, HEBO).standing is Standing.FULL
    assert "已经更正或撤回" in person.fill_in(back.replace("withdraw", "correct"), reason="登记错了", status=422)


def test_joining_date_can_be_corrected_from_an_exact_day_to_a_month(visitor, stored):
    feng = visitor("feng")
    for shown in ("1971-10-01", "1971-10"):
        path = f"{OF_HEBO}/facts/{fact_id(stored, 'joined')}/correct"
        assert feng.open(path).form(path)["fields"]["since"] == shown
        feng.fill_in(path, since="1971-10", reason="档案只有年月")
    assert re.search("（2 条）.*冯月好.*更正：档案只有年月", feng.open(OF_HEBO).words)


def test_only_the_office_can_change_the_branch_of_an_affiliation(visitor, stored):
    path = f"{OF_HEBO}/facts/{fact_id(stored, 'affiliation')}/correct"
    visitor("feng").fill_in(path, unit_id=OTHER, reason="x", status=422)
    visitor("feng").fill_in(path, since="2014-1-1", until=date(today().year - 1, 12, 28), reason="x")
    path = f"{OF_HEBO}/facts/{fact_id(stored, 'affiliation')}/correct"
    visitor("lin").fill_in(path, unit_id=OTHER, reason="登记时选错了支部")
    assert stored_member(stored, HEBO).branch_id == OTHER


def test_branch_can_register_and_withdraw_a_transfer_dated_in_an_earlier_year(visitor, stored):
    visitor("feng").fill_in(TRANSFER, to_id=OTHER, since="2025-06-01", basis="介绍信")
    visitor("lin").fill_in(TRANSFER, to_id=BRANCH, since="2025-12-01", basis="介绍信")
    path = f"/members/{SHUGEN}/facts/{fact_id(stored, 'affiliation', SHUGEN)}/withdraw"
    visitor("feng").fill_in(path, reason="办错了")
    assert stored_member(stored, SHUGEN).branch_id == OTHER


def test_full_membership_form_is_prefilled_with_the_end_of_probation_and_todays_date(visitor, stored, in_db):
    joined = ago(370)
    key = in_db(lambda: probationer("麦小苗", str(joined), short="东一").id)
    person, path = visitor("lin"), f"/members/{key}/facts/new/confirmed"
    page = person.open(path)
    fields = page.form(path)["fields"]
    assert (fields["since"], fields["consent_on"]) == (str(later(joined, years=1)), str(today()))
    assert "请填写日期。" in person.fill_in(f"/members/{key}/facts/new/died", status=422), "only 转正 is proposed"
    person.submit(page, path, basis="西樵委〔2026〕9号", status=303)
    assert f"{words_of(today())}批准" in person.open(f"/members/{key}")
    assert f"“转为正式党员”{words_of(today())}决定，在那以后才算。" in person.open(f"/units/{BRANCH}/roll")
    old = f"{OF_HEBO}/facts/new/confirmed"
    assert person.open(old).form(old)["fields"]["consent_on"] == ""
    person.fill_in(old, since="1972-10-1", basis="档案")
    assert [fact.consent_on for fact in stored(of_kind("confirmed"))] == [None], "it only lacked in the register"


def test_confirmation_date_is_proposed_only_within_a_year_of_the_end_of_probation(context):
    member, ends = probationer("黄示例", "2024-03-10"), date(2025, 3, 10)
    proposed = [usual_confirmation(member, ends + timedelta(days=days)) for days in (-1, 0, 365, 366)]
    assert proposed == [None, ends, ends, None]
    refuse_odd_probation(member, Fact(kind=FactKind.CONFIRMED, since=date(2025, 3, 1)))  # its month is enough
    assert_refused("3月10日才满", refuse_odd_probation, member, Fact(kind=FactKind.CONFIRMED, since=date(2025, 2, 28)))
    extension = enter(member, FactKind.PROBATION_EXTENDED, "2025-03-10", "2025-09-10")
    assert_refused("9月10日才满", refuse_odd_probation, member, Fact(kind=FactKind.CONFIRMED, since=ends))
    extension.superseded_at, extension.superseded_reason = now(), "撤回"
    assert usual_confirmation(member, ends) == ends
    refuse_odd_probation(member, extension)


def test_confirmation_without_a_joining_date_is_saved_with_a_warning(context):
    member = enrol("黄示例", joined="", confirmed="")
    assert enter(member, FactKind.CONFIRMED, str(ago(9)), consent_on=ago(5)).consent_on == ago(5)
    assert kinds_not_offered(member) == [FactKind.CONFIRMED, FactKind.PROBATION_EXTENDED]
    assert date_warnings(member) == ["没有入党日期，请按党员档案补上。"]


def test_early_confirmation_is_saved_only_after_the_user_ticks_the_checkbox(visitor, stored, in_db):
    joined = later(today(), months=-8)
    key = in_db(lambda: probationer("黄示例", str(joined), short="东一").id)
    person, path = visitor("lin"), f"/members/{key}/facts/new/confirmed"
    page = person.open(path)
    assert [page.form(path)["fields"][name] for name in ("since", "consent_on")] == ["", ""]
    assert path in person.open(f"/members/{key}/facts/new").html
    response = person.submit(page, path, since=today(), basis="批复", status=422)
    assert f"黄示例的预备期到{words_of(later(joined, years=1))}才满。" in response
    person.submit(response, path, is_sure="y", status=303)
    assert [fact.consent_on for fact in stored(of_kind("confirmed", key))] == [today()]
    assert "转正日期早了，请核对。" in person.open(f"/members/{key}")


def test_probation_can_be_extended_only_once_and_by_six_to_twelve_months(visitor, stored, in_db):
    key = in_db(lambda: probationer("黄示例", "2025-10-10", short="东一").id)
    person, path = visitor("lin"), f"/members/{key}/facts/new/probation_extended"
    page, values = person.open(path), {"since": "2026-10-10", "basis": "支部大会决议"}
    for until in ("2027-10-11", "2027-4-8"):
        response = person.submit(page, path, until=until, status=422, **values)
        assert "预备期只能延长半年到一年，到2027年4月9日至2027年10月10日之间。" in response, until
    person.submit(page, path, until="2027-4-9", status=303, **values)
    assert "只能延长一次" in person.submit(page, path, until="2027-10-10", status=422, **values)
    correcting = f"/members/{key}/facts/{fact_id(stored, 'probation_extended', key)}/correct"
    person.fill_in(correcting, until="2027-10-10", reason="写错了")


def test_member_page_shows_when_the_member_has_no_vote(visitor, in_db, stored):
    in_db(lambda: enter(db.session.get(Member, HEBO), FactKind.DISCIPLINARY_PROBATION, "2026-12-01"))
    feng = visitor("feng")
    assert "留党察看期间（2026年12月1日起）没有表决权" in feng.open(OF_HEBO)
    feng.fill_in(f"{OF_HEBO}/facts/{fact_id(stored, 'disciplinary_probation')}/withdraw", reason="登记错了")
    assert "没有表决权" not in feng.open(OF_HEBO)


@pytest.mark.parametrize("change", ["facts/new/disciplinary_probation", "facts/new/suspended", "transfer"])
def test_disciplining_or_transferring_a_secretary_opens_the_handover(lin, change):
    response = lin.fill_in(f"/members/1/{change}", since=ago(1), basis="决定", to_id=OTHER)
    assert "handover" in response.location


def test_quorum_exemption_stores_the_dates_of_both_approvals(visitor, stored):
    path, person = f"{OF_HEBO}/facts/new/left_out", visitor("lin")
    values = {
        "since": "2026-3-1",
        "left_out_class": LeftOutClass.BEDRIDDEN.value,
        "left_out_scope": LeftOutScope.EVERY_MEETING.value,
        "basis": "家属申请",
    }
    response = person.fill_in(path, consent_on=ago(-1), status=422, **values)
    assert "不能在今天以后" in response
    person.submit(response, path, consent_on=ago(0), approval_on=ago(-1), status=422)
    person.submit(response, path, consent_on="2026-4-12", approval_on="2026.4.13", status=303)
    assert "自理（所有党员大会）" in person.open(OF_HEBO)
    assert "家属申请；上级同意：2026年4月12日；党员大会通过：2026年4月13日" in person.open(OF_HEBO)
    person.fill_in(f"{OF_HEBO}/facts/{fact_id(stored, 'left_out')}/correct", until="2026-9-1", reason="好转")
    assert [(fact.consent_on, fact.until) for fact in stored(of_kind("left_out"))] == [
        (date(2026, 4, 12), date(2026, 9, 1))
    ]
    (old_fact,) = stored(of_kind("left_out", SHUGEN))
    person.fill_in(f"/members/{SHUGEN}/facts/{old_fact.id}/correct", until=today(), reason="好转")
    assert old_fact.consent in person.open(f"/members/{SHUGEN}"), "words from before the days were asked for"


def test_correcting_a_fact_keeps_a_group_that_the_form_no_longer_offers(visitor, stored):
    (group,) = [fact.unit_id for fact in stored(of_kind("group"))]
    office = visitor("lin")
    office.fill_in(f"{OF_HEBO}/transfer", to_id=OTHER, since=today(), basis="介绍信")
    office.fill_in(f"{OF_HEBO}/facts/{fact_id(stored, 'group')}/correct", basis="支部会议记录", reason="补依据")
    assert [(fact.unit_id, fact.basis) for fact in stored(of_kind("group"))] == [(group, "支部会议记录")]


def test_transfer_form_offers_a_search_if_there_are_many_branches(visitor, stored, monkeypatch):
    monkeypatch.setattr(transfer_views, "MOST_CHOICES", 2)
    feng = visitor("feng")
    assert "没有找到名称里有“东九”的支部。" in feng.open(f"{TRANSFER}?words=东九")
    assert "没有找到" in feng.open(f"{TRANSFER}?words=党建办"), "it is no branch"
    assert "转到：请选择。" in feng.fill_in(TRANSFER, status=422), "nobody leaves the town by default"
    assert "不收身份证号" in feng.fill_in(TRANSFER, destination="440621199001011234", status=422)
    page = feng.open(f"{TRANSFER}?words=xy")
    assert [option["value"] for option in page.document.all("option")] == ["", "0", str(OTHER)]
    feng.submit(page, TRANSFER, to_id=OTHER, since=today(), basis="介绍信", status=303)
    assert stored(select(Fact.unit_id).filter_by(since=today(), basis="介绍信")) == [OTHER]


def test_receiving_branch_can_withdraw_a_wrong_transfer(visitor, stored):
    feng, values = visitor("feng"), {"since": today(), "basis": "介绍信"}
    feng.fill_in(TRANSFER, to_id=OTHER, **values)
    feng.open(f"/members/{SHUGEN}", status=404)
    jie = visitor("jie")
    second_response = jie.fill_in(TRANSFER, status=422, to_id=BRANCH, **values)
    assert "请在“经历”里撤回" in second_response, "no second move on one day"
    response = jie.fill_in(
        f"/members/{SHUGEN}/facts/{fact_id(stored, 'affiliation', SHUGEN)}/withdraw", reason="选错了人"
    )
    assert (stored_member(stored, SHUGEN).branch_id, stored_member(stored, SHUGEN).is_present) == (BRANCH, True)
    jie.open(response.location)


@pytest.mark.parametrize("to", [{"to_id": OTHER}, {"to_id": "0", "destination": "乐从镇"}])
def test_member_transfer_can_be_undone_by_the_link_shown_after_saving(visitor, stored, to):
    feng = visitor("feng")
    old_group_id = stored_member(stored, HEBO).group_id
    response = feng.fill_in(f"{OF_HEBO}/transfer", since=today(), basis="介绍信", **to)
    (undo,) = re.findall('<a href="([^"]+)">撤回转接</a>', feng.open(response.location).html)
    feng.fill_in(undo)
    assert stored(select(Account.unit_id).where(Account.member_id == HEBO)) == [BRANCH]
    restored = stored_member(stored, HEBO)
    assert (restored.branch_id, restored.group_id, restored.is_present) == (BRANCH, old_group_id, True)


def test_only_joining_and_confirmation_ask_whether_two_figures_are_a_year(visitor, stored):
    office = visitor("lin")
    question = "是2012年5月，还是12月5日？"
    correction = f"{OF_HEBO}/facts/{fact_id(stored, FactKind.JOINED)}/correct"
    for path in (f"{OF_HEBO}/facts/new/joined", f"{OF_HEBO}/facts/new/confirmed", correction):
        response = office.fill_in(path, status=422, since="12.5", basis="档案", reason="写错了")
        assert question in response, path
        assert response.form(path)["fields"]["since"] == "12.5"
    office.fill_in(f"{OF_HEBO}/facts/new/away", since="12.5", basis="本人报告")
    assert [(fact.since.month, fact.since.day) for fact in stored(of_kind(FactKind.AWAY))] == [(12, 5)]
