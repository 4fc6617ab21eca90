"""评审组: who may be appointed, who was not there, and what becomes of n."""

import re
from datetime import timedelta

import pytest

from tests.appraisal.results import closed
from tests.appraisal.rounds import (
    account,
    entered,
    filled,
    judge_account,
    judge_of,
    loaded,
    moved_to,
    office,
    planned,
    recused,
    refused,
    scoring,
    submitted,
)
from tests.cast import one
from tests.once import told_once
from xiqiao.accounts.models import Grant
from xiqiao.accounts.roles import Role
from xiqiao.appraisal.rounds import panel
from xiqiao.appraisal.rounds.panel import appoint_judge, dismiss_judge, name_chair, reinstate_judge
from xiqiao.appraisal.rounds.queries import appointable_accounts, own_judge
from xiqiao.appraisal.rounds.recusals import note_absence, take_back_absence
from xiqiao.appraisal.rounds.seats import seats_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.submissions import submit_sheet, take_back
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db


class TestAppointing:
    def test_takes_the_role_of_a_judge_and_a_free_seat(self, context, monkeypatch):
        round_ = planned()
        with refused("没有“评委”角色"):
            appoint_judge(round_, account("hebo"), background="", is_chair=False, **office())
        with refused("已经是这一轮的评委"):
            appoint_judge(round_, account("judge-b"), background="", is_chair=False, **office())
        judge = judge_of(round_, "judge-b")
        dismiss_judge(judge, "调离", **office())
        assert (judge.left_reason, own_judge(round_, judge.account_id)) == ("调离", None)
        assert not verdict("declare_recusal", judge.account, judge)
        for action in (lambda: dismiss_judge(judge, "调离", **office()), lambda: name_chair(judge, by=account("lin"))):
            with refused("已经不在评审组里"):
                action()
        with refused("没有“评委”角色"):
            reinstate_judge(judge, "回来", **office(at=now() - timedelta(days=2)))
        monkeypatch.setattr(panel, "MOST_JUDGES", 5)
        with refused("最多 5 人"):
            appoint_judge(round_, account("gu"), background="", is_chair=False, **office())

    def test_and_all_other_changes_end_with_the_scoring(self, context):
        round_, (station, *_) = closed()
        judge = judge_of(round_, "judge-b")
        for action, words in (
            (lambda: appoint_judge(round_, account("gu"), background="", is_chair=False, **office()), "不能再变"),
            (lambda: dismiss_judge(judge, "调离", **office()), "不能再变"),
            (lambda: name_chair(judge, by=account("lin")), "不能再变"),
            (lambda: note_absence(judge, station, "大雨", **office()), "只在评分阶段"),
            (lambda: take_back_absence(judge, station, by=account("lin")), "不能再改"),
            (lambda: recused(round_, station, "judge-b"), "由组长按"),
        ):
            with refused(words):
                action()
        judge.left_at, judge.left_reason = now(), "调离"
        with refused("不能再变"):
            reinstate_judge(judge, "回来", **office())

    def test_again_makes_no_second_hit_of_the_search(self, in_db, visitor):
        in_db(lambda: [planned(title=title) for title in ("头一轮", "又一轮")])
        page = visitor("lin").open("/find?words=评委b")
        assert re.findall("评委，(.)一轮", page.words) == ["又"]

    def test_offers_those_who_hold_it_and_sit_not_yet(self, context):
        round_ = planned()
        assert [account.login for account in appointable_accounts(round_, today())] == ["gu"]
        assert appointable_accounts(round_, today() - timedelta(days=4000)) == []
        gu = account("gu")
        grant = one(Grant, account_id=gu.id, role=Role.JUDGE)
        grant.until = today()
        assert [appointable_accounts(round_, today() + timedelta(days=days)) for days in (0, 1)] == [[gu], []]
        db.session.commit()
        for row, values in (
            (gu, {"disabled_at": now(), "disabled_reason": "调离"}),
            (grant, {"ended_at": now(), "ended_reason": "调离"}),
            (grant, {"delegated_from_id": 1}),
        ):
            for name, value in values.items():
                setattr(row, name, value)
            assert appointable_accounts(loaded(1), today()) == [], values
            db.session.rollback()


class TestAbsence:
    def test_is_none_of_who_has_handed_in_a_sheet_though_they_took_it_back(self, context):
        round_, (station,) = scoring("东一")
        filled(round_, station, "judge-c", {})
        for _ in range(2):
            note_absence(judge_of(round_, "judge-c"), station, "只有草稿", **office())
        sheet = submitted(round_, station, "judge-b")
        judge = judge_of(round_, "judge-b")
        with refused("没有登记未到站"):
            take_back_absence(judge, station, by=account("lin"))
        with refused("请组长退回以后"):
            note_absence(judge, station, "大雨", **office())
        take_back(sheet, **office("judge-b"))
        with refused("请组长退回以后"):
            note_absence(judge, station, "大雨", **office())


class TestAJudgeWhoWasDismissedByMistake:
    def test_returns_with_all_that_was_saved(self, context):
        round_, (first, second) = scoring("东一", "东二")
        judge = judge_of(round_, "judge-b")
        submitted(round_, first, "judge-b")
        draft = filled(round_, second, "judge-b", {"3": "21"})
        dismiss_judge(judge, "调离", **office())
        assert [seats.judges for seats in seats_of(round_, [first, second]).values()] == [5, 4], "what was handed in"
        reinstate_judge(judge, "点错了人", **office())
        submit_sheet(draft, drawn_from=draft.version, **office("judge-b"))
        assert [seats.judges for seats in seats_of(round_, [first, second]).values()] == [5, 5]
        with refused("还在评审组里"):
            reinstate_judge(judge, "再来", **office())

    def test_gets_a_letter_once_judges_score(self, context):
        round_ = planned()
        dismiss_judge(judge_of(round_, "judge-b"), "调离", **office())
        moved_to(round_, Stage.APPLYING)
        entered(round_, "东一")
        moved_to(round_, Stage.SCORING)
        judge = judge_of(round_, "judge-b")
        assert judge.letter is None
        judge.is_chair = True  # as if another had taken the chair since
        reinstate_judge(judge, "点错了人", **office())
        assert (judge.letter, judge.is_chair) == ("E", False)


# -- pages


@told_once(lambda *ids: ids)
def judged_by_gu(stage, units):
    round_ = planned()
    appoint_judge(round_, account("gu"), background="群众代表", is_chair=False, **office())
    moved_to(round_, Stage.APPLYING)
    stations = entered(round_, *units)
    moved_to(round_, stage)
    return round_.id, [station.id for station in stations]


@pytest.fixture
def round_of_gu(in_db):
    """A round in which gu judges too, in a stage of one's choice; 樵园社区 is gu's own."""
    return lambda stage=Stage.SCREENING, units=("东一", "东二"): in_db(lambda: judged_by_gu(stage, units))


class TestThePage:
    def test_shows_the_office_the_count_of_each_station_and_a_judge_the_names_alone(self, visitor, round_of_gu):
        path = f"/rounds/{round_of_gu()[0]}/panel"
        assert "服务站：6 名评委，回避 0，未到站 0，计 6 名" in visitor("lin").open(path)
        page = visitor("gu").open(path)
        assert "评委a" in page
        assert "名评委，回避" not in page
        assert "聘请评委" not in page

    def test_the_office_appoints_and_lets_go(self, visitor, round_of_gu, in_db):
        key, _ = round_of_gu()
        ticked = in_db(lambda: [str(judge_account(f"judge-{letter}").id) for letter in "gf"])
        lin = visitor("lin")
        path = f"/rounds/{key}/panel/judges/new"
        page = lin.open(path)
        assert "组长" not in page.document.text("label"), "there is a chair already"
        assert "请勾选评委" in lin.submit(page, path, status=422)
        lin.submit(page, path, accounts=ticked, background="党代表", status=303)
        panel_path = f"/rounds/{key}/panel"
        for act, has_left in (("leaving", True), ("return", False)):
            link = f"{panel_path}/judges/8/{act}"
            assert link in lin.open(panel_path)
            lin.fill_in(link, status=422, reason="")
            lin.fill_in(link, reason="出差")
            assert ("退出：出差" in lin.open(panel_path)) == has_left

    def test_a_new_chair_takes_a_reason_while_judges_score(self, visitor, round_of_gu, in_db):
        round_of_gu(Stage.SCORING)
        new = str(in_db(lambda: judge_account("judge-f").id))
        other = str(in_db(lambda: judge_account("judge-g").id))
        lin, path = visitor("lin"), "/rounds/1/panel/judges"
        lin.fill_in(f"{path}/1/leaving", reason="调离")
        for page, fields, chair in (
            ("new", {"accounts": other, "chair_id": new, "background": "群众"}, "评委f"),
            ("2/chair", {}, "评委b"),
        ):
            assert "要写明原因" in lin.fill_in(f"{path}/{page}", status=422, **fields)
            lin.fill_in(f"{path}/{page}", reason="补位", **fields)
            assert in_db(lambda: [judge.name for judge in loaded(1).active_judges if judge.is_chair]) == [chair]
        assert in_db(lambda: [judge.background for judge in loaded(1).judges[-2:]]) == ["群众"] * 2
        assert visitor("ashen").open("/log").words.count("补位") == 3


class TestDeclaring:
    @pytest.mark.parametrize("htmx", [False, True])
    def test_a_judge_declares_one_and_takes_it_back(self, visitor, round_of_gu, htmx):
        key, (first, _) = round_of_gu()
        gu = visitor("gu")
        path = f"/rounds/{key}/panel/own"
        page = gu.open(path)
        assert gu.submit(page, path, htmx, reason="").status == 422
        answer = gu.submit(page, path, htmx, stations=str(first), kind="relative", reason="站长是表兄")
        assert answer.location.endswith(path)
        page = gu.open(path)
        assert "近亲属：站长是表兄" in page
        assert "表兄" not in visitor("judge-b").open(path)
        (form,) = [form for form in page.document.forms if form["action"].endswith("/withdrawal")]
        visitor("judge-b").post(form["action"], status=403)
        gu.submit(page, form["action"], htmx)
        assert "本人撤回：站长是表兄" in gu.open(path)
        assert "待确认" in gu.open(path)

    def test_the_chair_decides_and_the_judge_cannot_undo_it(self, visitor, round_of_gu):
        key, (first, _) = round_of_gu()
        gu = visitor("gu")
        lin = visitor("lin")
        path = f"/rounds/{key}/panel/own"
        form_values = {"stations": str(first), "kind": "relative"}
        gu.fill_in(path, reason="站长是表兄", **form_values)
        page = lin.open(f"/rounds/{key}/panel")
        link = f"/rounds/{key}/panel/recusals/1"
        assert link in page
        assert "6 名评委，回避 1，未到站 0，计 5 名" in page
        page = lin.open(link)
        lin.submit(page, link, state="dismissed", reason="查无此关系", status=303)
        assert "查无此关系" in lin.submit(page, link, status=409), "a stale page overwrites no decision"
        answer = gu.submit(gu.open(path), path, reason="还是要回避", **form_values)
        assert answer.status == 422
        assert "组长已经认定" in answer

    def test_nobody_declares_for_another_or_without_a_seat(self, visitor, round_of_gu):
        key, _ = round_of_gu()
        visitor("lin").open(f"/rounds/{key}/panel/own", status=404)
        visitor("gu").open(f"/rounds/{key}/panel/recusals/7", status=403)


def test_the_office_notes_who_was_not_there_at_several_stations_at_once(visitor, round_of_gu):
    key, (first, second) = round_of_gu(Stage.SCORING)
    zhou = visitor("zhou")
    path = f"/rounds/{key}/panel/absences/new"
    page = zhou.open(f"{path}?judge=1")
    assert zhou.open(f"{path}?judge=2").form(path)["fields"]["judge_id"] == "2"
    assert zhou.submit(page, path, reason="大雨").status == 422
    zhou.submit(page, path, stations=[str(first), str(second)], reason="大雨", status=303)
    page = zhou.open(f"/rounds/{key}/panel")
    assert "未到站 1，计 5 名" in page
    assert "评委a，东二服务站：大雨 （周小敏登记）" in page.words
    assert "未到站 0，计 6 名" not in page
    form = next(form for form in page.document.forms if form["action"].endswith("/removal"))
    assert zhou.submit(page, form["action"]).status == 303
    assert "未到站 0，计 6 名" in zhou.open(f"/rounds/{key}/panel")
