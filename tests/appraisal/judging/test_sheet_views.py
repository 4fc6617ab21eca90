"""评分 on a phone, as pages: a plain form for the whole sheet, one mark by itself, handing in, withdrawing."""

import re

import pytest

from tests.appraisal.papers import FULL, fields, saved
from tests.appraisal.results.helpers import downloaded
from tests.appraisal.rounds.helpers import loaded, office
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.queries import last_marks

pytestmark = pytest.mark.usefixtures("scoring_with_figures")

A, B = "judge-a", "judge-b"


@pytest.fixture
def sheet_page(visitor):
    """评委a with the sheet of 东一 before them."""
    judge = visitor(A)
    path = "/sheets/1"
    judge.fill_in(path, f"{path}/beginning")
    return judge, path, judge.open(path)


def send(sheet_page, number, **more):
    """As the page sends one mark by itself."""
    judge, path, page = sheet_page
    values = {"entry": "20", "reason": "", "drawn_from": "0", "token": page.form(path)["fields"]["token"], **more}
    return judge.post(f"{path}/marks/{number}", htmx=True, **values).response


class TestTheList:
    def test_sheet_list_shows_only_own_stations_with_their_progress(self, sheet_page):
        judge, path, page = sheet_page
        judge.submit(page, path, **fields({"3": "25"}), status=303)
        listed = judge.open("/sheets/day")
        assert re.findall(r'<progress value="(\d)"', listed.html) == ["1", "0", "0"]
        assert all(label in listed for label in ("申报回避", "打印纸质评分表", "导入从手机导出的评分文件"))
        assert "评过的：" not in listed

    def test_sheet_list_is_empty_for_a_user_who_is_not_a_judge(self, visitor):
        page = visitor("feng").open("/sheets/day")
        assert "今天没有要评的站点" in page
        assert "东一服务站" not in page


class TestTheSheet:
    def test_form_drops_an_untouched_reason_with_its_deduction(self, sheet_page, in_db):
        judge, path, _ = sheet_page

        def reason_after(**typed):
            judge.fill_in(path, **{f"m3-{name}": text for name, text in typed.items()})
            return in_db(lambda: last_marks(1)[3].reason)

        assert reason_after(entry="20", reason="缺台账") == "缺台账"
        assert reason_after(entry="25") == "缺台账"
        assert reason_after(entry="30") == ""
        assert reason_after(reason="台账齐全") == "台账齐全"
        assert reason_after(entry="") == ""

    def test_sheet_shows_shared_marks_without_input_fields(self, visitor):
        judge = visitor(A)
        path = "/sheets/2"
        judge.fill_in(path, f"{path}/beginning")
        page = judge.open(path)
        assert "三月党员大会" in page
        assert "统一核查项还没有录入" in page
        assert "m5-drawn" not in page.form(path)["fields"]

    def test_score_sheet_can_be_saved_as_a_plain_html_form(self, app, sheet_page):
        judge, path, page = sheet_page
        assert "三会一课完成率：无数据，请按纸质资料评分。" in page
        given = fields({**FULL, "1": "1.5"}) | {"m1-reason": "门牌缺失"}
        judge.submit(page, path, **given, status=303)
        assert saved(app) == {**FULL, "1": "1.5"}
        again = judge.open(path)
        assert ">4</span> / 4" in again
        assert "门牌缺失" in again
        judge.submit(again, path, **{"m1-reason": "门牌破损"}, status=303)
        assert "门牌破损" in judge.open(path), "the reason alone was changed"

    def test_invalid_score_sheet_is_not_saved_and_keeps_the_typed_values(self, app, sheet_page):
        judge, path, page = sheet_page
        response = judge.submit(page, path, **fields({"3": "30.5", "2": "B"}), status=422)
        assert "满分 30 分" in response
        assert response.form(path)["fields"]["m3-entry"] == "30.5"
        assert response.form(path)["fields"]["m2-entry"] == "B"
        assert saved(app) == {}

    def test_stale_score_sheet_is_refused_and_shows_the_typed_and_the_saved_mark(self, app, sheet_page):
        judge, path, page = sheet_page
        judge.fill_in(path, **fields({"3": "20"}))
        judge.submit(page, path, status=303)  # what was left as it was rendered overwrites nothing
        response = judge.submit(page, path, **fields({"3": "25", "2": "A"}), status=409)
        assert "您填的：25" in response
        assert "已保存的：20" in response
        assert saved(app) == {"3": "20"}
        judge.submit(response, path, status=303)  # in sight of both
        assert saved(app) == {"3": "25", "2": "A"}

    def test_score_sheet_with_a_forged_token_is_refused_with_a_message(self, app, sheet_page):
        judge, path, page = sheet_page
        for token in ("", "0" * 30, "假"):
            response = judge.submit(page, path, **fields({"3": "20"}), token=token, status=409)
            assert "不是从您现在的这张评分表" in response, token
        assert saved(app) == {}

    @pytest.mark.parametrize("why", ["您已不在这一轮的评审组里", "阶段，不能再改"])
    def test_locked_sheet_shows_the_reason_and_is_not_listed_on_the_day_page(self, sheet_page, in_db, why):
        judge, path, _ = sheet_page
        send(sheet_page, "3")
        with in_db:
            round_ = loaded(1)
            if "评审组" in why:
                dismiss_judge(round_.judges[0], "调离", **office())
            else:
                round_.stage = Stage.STOPPED
        assert why in judge.open(path)
        assert "评过的：2026年星级评定 东一服务站" in judge.open("/sheets/day").words
        assert "试评：" not in judge.open("/sheets/day")
        assert "今天没有要评" in judge.open("/sheets/day")
        assert judge.client.get("/sheets/day/marks").json["marks"] == []

    def test_sheet_is_inaccessible_to_other_judges_and_the_office(self, sheet_page, visitor):
        _, path, page = sheet_page
        token = page.form(path)["fields"]["token"]
        assert "您还没有开始" in visitor(B).post(path, token=token, status=409)
        visitor("lin").open(path, status=404)
        visitor("lin").post(path, token=token, status=404)


class TestOneMark:
    def test_single_mark_is_saved_and_returned_as_json(self, sheet_page):
        response = send(sheet_page, "3", entry="２5.5")
        assert response.json["sentence"].startswith("已保存 ")
        stored = {"number": 1, "entry": "25.5", "reason": "", "points": "25.5", "attempt": ""}
        assert response.json == {"sentence": response.json["sentence"], **stored}

    def test_saving_a_stale_mark_gives_409_with_the_stored_mark(self, sheet_page):
        assert send(sheet_page, "3", drawn_from="1").json["stored"]["number"] == 0
        for version in ("0", "0", "1"):  # sent again or unchanged, it is one mark
            assert send(sheet_page, "3", drawn_from=version, attempt="123").json["number"] == 1
        response = send(sheet_page, "3", entry="25", attempt="456")
        assert response.status_code == 409
        assert (response.json["stored"]["entry"], response.json["stored"]["attempt"]) == ("20", "123")

    def test_delayed_request_does_not_overwrite_a_newer_mark(self, app, sheet_page):
        """20 is stored; 25 hangs on its way while the judge goes back to 20; then 25 arrives."""
        send(sheet_page, "3", attempt="1")
        back = [send(sheet_page, "3", drawn_from="1", attempt="3", overtakes="1") for _ in range(2)]
        late = send(sheet_page, "3", entry="25", drawn_from="1", attempt="2")
        assert [each.json["number"] for each in back] == [2, 2]
        assert late.status_code == 409
        assert saved(app) == {"3": "20"}

    def test_invalid_mark_is_refused_with_a_message(self, app, sheet_page):
        for number, more, word in (
            ("3", {"entry": "31"}, "满分 30 分"),
            ("3", {"entry": "0.3"}, "0.5 分一档"),
            ("3", {"entry": "1" * 41}, "太长"),
            ("3", {"reason": "长" * 301}, "最多 300"),
            ("3", {"drawn_from": "-1"}, "介于"),
            ("3", {"token": "0" * 30}, "不是从您现在的这张评分表"),
            ("4", {"entry": "8,1"}, "不由评委打分"),
            ("99", {}, "不在这一轮的考评表里"),
        ):
            response = send(sheet_page, number, **more)
            assert response.status_code == 422, more
            assert word in response.json["refusal"], more
            assert not response.json.get("closed"), f"phones send again what only a closed sheet refused: {more}"
        assert saved(app) == {}


class TestHandingIn:
    def test_incomplete_sheet_lists_what_is_missing_and_cannot_be_submitted(self, sheet_page):
        judge, path, page = sheet_page
        judge.submit(page, path, **fields({"3": "25", "1": "0.5"}), status=303)
        asked = judge.open(f"{path}/submission")
        judge.open(f"{path}/document", status=409)
        assert "2 无障碍" in asked
        assert "扣分没有写原因" in asked
        assert 'aria-disabled="true"' in asked
        token = page.form(path)["fields"]["token"]
        assert "还有 2 项未评" in judge.post(f"{path}/submission", token=token, status=422)
        judge.fill_in(path, **fields({"2": "A", "5": "20"}))
        assert "扣分要写明原因" in judge.post(f"{path}/submission", token=token, status=422)

    def test_submission_locks_the_sheet_until_it_is_withdrawn(self, app, sheet_page):
        judge, path, page = sheet_page
        response = judge.submit(page, path, **fields(FULL), **{"m3-reason": "资料齐全"}, act="submit", status=303)
        assert response.location == f"{path}/submission"
        assert "不是从您现在的这张评分表" in judge.fill_in(response.location, token="0", status=422)
        judge.fill_in(response.location)
        locked = judge.open(path)
        assert "评分结束以前可以自己修改" in locked
        assert "3 党员作用 30 30 30 资料齐全" in downloaded(judge, f"{path}/document")
        assert "不能再改" not in locked, "until scoring closes it can be withdrawn"
        assert "修改评分" in locked
        assert re.search(r"我的评分 [\d.]+ 分 还剩 2 个站点 下一站：东二", locked.words)
        assert 'input type="radio"' not in locked.html
        assert "已提交" in judge.open("/sheets/day")
        old = page.form(path)["fields"]["token"]
        assert judge.post(path, token=old, **fields({"3": "1"})).status in (409, 422)
        judge.post(f"{path}/withdrawal", token="0", status=409)
        for _ in range(2):  # a finger that taps twice
            assert judge.submit(locked, f"{path}/withdrawal", status=303).location == path
        assert saved(app) == FULL
        assert "资料齐全" in judge.open(path)
        late = judge.post(f"{path}/marks/3", entry="1", drawn_from="1", token=old).response
        assert "不是从您现在的这张评分表" in late.json["refusal"]
