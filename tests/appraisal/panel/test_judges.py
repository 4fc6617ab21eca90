"""评审组: judges are appointed, leave and return, take the chair, or are absent."""

import re
from datetime import timedelta

from tests.appraisal.results.helpers import closed
from tests.appraisal.rounds.helpers import (
    appointed,
    dismissed,
    entered,
    filled,
    judge_account,
    judge_of,
    loaded,
    moved_to,
    office,
    opened,
    planned,
    recused,
    refused,
    scoring,
    submitted,
)
from tests.appraisal.short import short_round
from tests.support.cast import one, person
from tests.support.days import ago, soon
from xiqiao.accounts.models import Grant
from xiqiao.appraisal.panel import actions as panel
from xiqiao.appraisal.panel.actions import name_chair, reinstate_judge
from xiqiao.appraisal.panel.recusals import note_absence, undo_absence
from xiqiao.appraisal.panel.seats import seats_of
from xiqiao.appraisal.queries import appointable_accounts, own_judge
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.submissions import submit_sheet, withdraw_sheet
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role

PANEL = "/rounds/1/panel"


class TestAppointing:
    def test_appointment_requires_the_judge_role_and_a_free_seat(self, context, monkeypatch):
        round_ = planned()
        with refused("没有“评委”角色"):
            appointed(round_, "hebo")
        with refused("已经是这一轮的评委"):
            appointed(round_, "judge-b")
        judge = dismissed(round_, "judge-b")
        assert (judge.left_reason, own_judge(round_, judge.account_id)) == ("调离", None)
        assert not verdict("declare_recusal", judge.account, judge)
        for action in (lambda: dismissed(round_, "judge-b"), lambda: name_chair(judge, by=person("lin"))):
            with refused("已经不在评审组里"):
                action()
        with refused("没有“评委”角色"):
            reinstate_judge(judge, "回来", **office(at=now() - timedelta(days=2)))
        monkeypatch.setattr(panel, "MOST_JUDGES", 5)
        with refused("最多 5 人"):
            appointed(round_, "gu")

    def test_panel_cannot_change_after_scoring_closes(self, context):
        round_, (station, *_) = closed()
        judge = judge_of(round_, "judge-b")
        for action, words in (
            (lambda: appointed(round_, "gu"), "不能再变"),
            (lambda: dismissed(round_, "judge-b"), "不能再变"),
            (lambda: name_chair(judge, by=person("lin")), "不能再变"),
            (lambda: note_absence(judge, station, "大雨", **office()), "只在评分阶段"),
            (lambda: undo_absence(judge, station, by=person("lin")), "不能再改"),
            (lambda: recused(round_, station, "judge-b"), "由组长按"),
        ):
            with refused(words):
                action()
        judge.left_at, judge.left_reason = now(), "调离"
        with refused("不能再变"):
            reinstate_judge(judge, "回来", **office())

    def test_judge_of_two_rounds_appears_once_in_search_results(self, in_db, lin):
        in_db(lambda: [planned(title=title) for title in ("头一轮", "又一轮")])
        page = lin.open("/find?words=评委b")
        assert re.findall("评委，(.)一轮", page.words) == ["又"]

    def test_appointable_accounts_have_the_judge_role_and_are_not_on_the_panel(self, context):
        round_ = planned()
        assert [account.login for account in appointable_accounts(round_, today())] == ["gu"]
        assert appointable_accounts(round_, ago(4000)) == []
        gu = person("gu")
        grant = one(Grant, account_id=gu.id, role=Role.JUDGE)
        grant.until = today()
        assert [appointable_accounts(round_, soon(days)) for days in (0, 1)] == [[gu], []]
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


def test_judge_cannot_be_marked_absent_after_submitting_or_withdrawing_a_sheet(context):
    round_, (station,) = scoring("东一")
    filled(round_, station, "judge-c", {})
    for _ in range(2):
        note_absence(judge_of(round_, "judge-c"), station, "只有草稿", **office())
    sheet = submitted(round_, station, "judge-b")
    judge = judge_of(round_, "judge-b")
    with refused("没有登记未到站"):
        undo_absence(judge, station, by=person("lin"))
    with refused("请组长退回以后"):
        note_absence(judge, station, "大雨", **office())
    withdraw_sheet(sheet, **office("judge-b"))
    with refused("请组长退回以后"):
        note_absence(judge, station, "大雨", **office())


class TestAJudgeWhoWasDismissedByMistake:
    def test_reinstated_judge_keeps_submitted_sheets_and_drafts(self, context):
        round_, (first, second) = scoring("东一", "东二")
        submitted(round_, first, "judge-b")
        draft = filled(round_, second, "judge-b", {"3": "21"})
        judge = dismissed(round_, "judge-b")
        assert [seats.judges for seats in seats_of(round_, [first, second]).values()] == [5, 4], "what was handed in"
        reinstate_judge(judge, "点错了人", **office())
        submit_sheet(draft, version=draft.version, **office("judge-b"))
        assert [seats.judges for seats in seats_of(round_, [first, second]).values()] == [5, 5]
        with refused("还在评审组里"):
            reinstate_judge(judge, "再来", **office())

    def test_reinstated_judge_is_assigned_a_letter_code_and_does_not_become_chair(self, context):
        round_ = opened()
        judge = dismissed(round_, "judge-b")
        entered(round_, "东一")
        moved_to(round_, Stage.SCORING)
        assert judge.letter is None
        judge.is_chair = True  # as if another had taken the chair since
        reinstate_judge(judge, "点错了人", **office())
        assert (judge.letter, judge.is_chair) == ("E", False)


class TestThePage:
    def test_panel_page_shows_counts_to_the_office_and_only_names_to_judges(self, lin, visitor, in_db):
        in_db(scoring)
        assert "服务站：5 名评委，回避 0，未到站 0，计 5 名" in lin.open(PANEL)
        page = visitor("judge-b").open(PANEL)
        assert [words for words in ("评委a", "名评委，回避", "添加评委") if words in page] == ["评委a"]

    def test_judges_can_be_appointed_dismissed_and_reinstated_on_the_panel_page(self, lin, in_db):
        in_db(opened)
        ticked = in_db(lambda: [str(judge_account(f"judge-{letter}").id) for letter in "gf"])
        page = lin.fill_in(f"{PANEL}/judges/new", status=422)
        assert "请勾选评委" in page
        assert "组长" not in page.document.text("label"), "there is a chair already"
        lin.fill_in(f"{PANEL}/judges/new", accounts=ticked)
        for act, has_left in (("leaving", True), ("return", False)):
            link = f"{PANEL}/judges/7/{act}"
            assert link in lin.open(PANEL)
            lin.fill_in(link, status=422)
            lin.fill_in(link, reason="出差")
            assert ("退出：出差" in lin.open(PANEL)) == has_left

    def test_changing_the_chair_during_scoring_needs_a_reason(self, lin, visitor, in_db):
        in_db(lambda: dismissed(scoring()[0], "judge-a"))
        new, other = in_db(lambda: [str(judge_account(f"judge-{letter}").id) for letter in "fg"])
        for path, fields, chair in (
            (f"{PANEL}/judges/new", {"accounts": other, "chair_id": new, "background": "群众"}, "评委f"),
            (f"{PANEL}/judges/2/chair", {}, "评委b"),
        ):
            assert "要写明原因" in lin.fill_in(path, status=422, **fields)
            lin.fill_in(path, reason="补位", **fields)
            assert in_db(lambda: [judge.name for judge in loaded(1).active_judges if judge.is_chair]) == [chair]
        assert in_db(lambda: [judge.background for judge in loaded(1).judges[-2:]]) == ["群众"] * 2
        assert visitor("ashen").open("/log").words.count("补位") == 3

    def test_absences_of_a_judge_can_be_added_together_and_removed_one_by_one(self, visitor, in_db):
        in_db(lambda: scoring("东一", "东二"))
        zhou, path = visitor("zhou"), f"{PANEL}/absences/new"
        zhou.fill_in(f"{path}?judge=2", path, status=422, reason="大雨")
        zhou.fill_in(f"{path}?judge=2", path, stations=["1", "2"], reason="大雨")
        assert "评委b，东二服务站：大雨 （周小敏登记）" in zhou.open(PANEL).words
        zhou.fill_in(PANEL, f"{PANEL}/judges/2/absences/1/removal")
        assert re.findall(r"未到站 (\d)，计 (\d) 名", zhou.open(PANEL).words) == [("0", "5"), ("1", "4")]


def test_adding_a_judge_asks_for_a_name_if_no_account_is_eligible(in_db, lin):
    with in_db:
        for candidate in appointable_accounts(loaded(short_round().id), today()):
            candidate.disabled_at = now()
            candidate.disabled_reason = "调离"
    assert lin.client.get("/rounds/1/panel/judges/new").location == "/rounds/1/judge-slips/new"
