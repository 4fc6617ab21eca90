"""评审组: who may be appointed, who was not there, and what becomes of n."""

from datetime import timedelta

import pytest

from tests.appraisal.results import closed
from tests.appraisal.rounds import (
    account,
    entered,
    filled,
    judge_account,
    judge_of,
    moved_to,
    office,
    planned,
    recused,
    refused,
    scoring,
    submitted,
)
from tests.once import told_once
from xiqiao.appraisal.rounds.panel import appoint_judge, dismiss_judge, name_chair, reinstate_judge
from xiqiao.appraisal.rounds.queries import appointable_accounts
from xiqiao.appraisal.rounds.recusals import note_absence, take_back_absence
from xiqiao.appraisal.rounds.seats import seats_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.submissions import submit_sheet, take_back
from xiqiao.core.clock import now, today


class TestAppointing:
    def test_takes_the_role_of_a_judge(self, context):
        round_ = planned()
        with refused("没有“评委”角色"):
            appoint_judge(round_, account("hebo"), background="", is_chair=False, **office())
        with refused("已经是这一轮的评委"):
            appoint_judge(round_, account("judge-b"), background="", is_chair=False, **office())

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

    def test_offers_those_who_hold_it_and_sit_not_yet(self, context):
        round_ = planned()
        assert [account.login for account in appointable_accounts(round_, today())] == ["gu"]
        assert appointable_accounts(round_, today() - timedelta(days=4000)) == []
        gu = account("gu")
        gu.disabled_at, gu.disabled_reason = now(), "调离"
        assert appointable_accounts(round_, today()) == []

    def test_a_new_chair_follows_the_old_one(self, context):
        round_ = planned()
        name_chair(judge_of(round_, "judge-b"), by=account("lin"))
        assert [judge.account.login for judge in round_.judges if judge.is_chair] == ["judge-b"]


class TestAbsence:
    def test_is_none_of_who_has_handed_in_a_sheet_though_they_took_it_back(self, context):
        round_, (station,) = scoring("东一")
        sheet = submitted(round_, station, "judge-b")
        judge = judge_of(round_, "judge-b")
        with refused("请组长退回以后"):
            note_absence(judge, station, "大雨", **office())
        take_back(sheet, **office("judge-b"))
        with refused("请组长退回以后"):
            note_absence(judge, station, "大雨", **office())


def test_who_left_after_handing_in_a_sheet_counts_there(context):
    round_, (first, second) = scoring("东一", "东二")
    submitted(round_, first, "judge-b")
    dismiss_judge(judge_of(round_, "judge-b"), "调离", **office())
    seats = seats_of(round_, [first, second])
    assert [seats[station.id].judges for station in (first, second)] == [5, 4]


class TestAJudgeWhoWasDismissedByMistake:
    def test_returns_with_all_that_was_saved(self, context):
        round_, (first, second) = scoring("东一", "东二")
        judge = judge_of(round_, "judge-b")
        submitted(round_, first, "judge-b")
        draft = filled(round_, second, "judge-b", {"3": "21"})
        dismiss_judge(judge, "调离", **office())
        reinstate_judge(judge, "点错了人", **office())
        submit_sheet(draft, drawn_from=draft.version, **office("judge-b"))
        seats = seats_of(round_, [first, second])
        assert [seats[station.id].judges for station in (first, second)] == [5, 5]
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
        page = lin.open(f"/rounds/{key}/panel")
        (link,) = [a["href"] for a in page.document.all("a") if "leaving" in a.get("href", "")][-1:]
        assert lin.submit(lin.open(link), link, reason="").status == 422
        lin.fill_in(link, reason="出差")
        page = lin.open(f"/rounds/{key}/panel")
        assert "已退出" in page
        (link,) = [a["href"] for a in page.document.all("a") if a.get("href", "").endswith("/return")]
        assert lin.submit(lin.open(link), link, reason="").status == 422
        lin.fill_in(link, reason="点错了人")
        assert "已退出" not in lin.open(f"/rounds/{key}/panel")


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
        gu.submit(page, form["action"], htmx)
        assert "待确认" in gu.open(path)

    def test_the_chair_decides_and_the_judge_cannot_undo_it(self, visitor, round_of_gu):
        key, (first, _) = round_of_gu()
        gu = visitor("gu")
        lin = visitor("lin")
        path = f"/rounds/{key}/panel/own"
        form_values = {"stations": str(first), "kind": "relative"}
        gu.fill_in(path, reason="站长是表兄", **form_values)
        page = lin.open(f"/rounds/{key}/panel")
        link = next(
            a["href"] for a in page.document.all("a") if "/recusals/" in a.get("href", "") and "new" not in a["href"]
        )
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
    page = zhou.open(path)
    judge = page.first_choice("judge_id")
    assert zhou.submit(page, path, judge_id=judge, reason="大雨").status == 422
    zhou.submit(page, path, judge_id=judge, stations=[str(first), str(second)], reason="大雨", status=303)
    page = zhou.open(f"/rounds/{key}/panel")
    assert "未到站 1，计 5 名" in page
    assert "未到站 0，计 6 名" not in page
    form = next(form for form in page.document.forms if form["action"].endswith("/removal"))
    assert zhou.submit(page, form["action"]).status == 303
    assert "未到站 0，计 6 名" in zhou.open(f"/rounds/{key}/panel")
