"""申报 on pages: the branch fills in screen after screen, village and town review."""

import io

import pytest
from sqlalchemy import select

from tests.appraisal.applications import applying
from tests.appraisal.rounds import place_of, scoring
from tests.once import ids_of
from xiqiao.appraisal.models import SelfMark, Station, StationState
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.core.db import db


@pytest.fixture
def draft(in_db):
    """`draft("东一")`: round and station of a draft that was made beside the pages."""

    def make(*units, state=StationState.DRAFT):
        return in_db(lambda: ids_of(applying(*(units or ("东一",)), state=state)))

    return make


def indicator_ids(app):
    with app.app_context():
        return {each.number: each.id for each in db.session.scalars(select(Indicator))}


class TestTheApplication:
    @pytest.mark.parametrize("htmx", [False, True])
    def test_a_branch_fills_in_what_it_has_and_hands_in(self, app, visitor, draft, htmx):
        _, (key,) = draft()
        ids, feng = indicator_ids(app), visitor("feng")
        page = feng.open(f"/stations/{key}")
        assert "5 项都没填" in page
        path = f"/stations/{key}/self-marks"
        answer = feng.submit(
            feng.open(path), path, htmx, **{f"points_{ids['1']}": "１８.５ 分", f"note_{ids['2']}": "有坡道"}
        )
        assert answer.location.endswith(f"/stations/{key}")
        page = feng.open(f"/stations/{key}")
        assert "还有 4 项没填，已填的合计 18.5 分" in page
        assert 'value="有坡道"' in feng.open(path)
        answer = feng.submit(page, f"/stations/{key}/moves", htmx, act="apply")
        assert answer.location.endswith(f"/stations/{key}")
        page = feng.open(f"/stations/{key}")
        assert "待村审核" in page
        assert "填写自评" not in page
        for act, state in (("withdraw", "已撤回"), ("again", "申报草稿")):
            feng.fill_in(f"/stations/{key}", f"/stations/{key}/moves", act=act)
            assert f"东一服务站：{state}。" in feng.open(f"/stations/{key}")

    @pytest.mark.parametrize("wrong", ["21", "-1", "1.234"])
    def test_a_wrong_value_is_answered_in_place_and_the_rest_is_kept(self, app, visitor, draft, wrong):
        _, (key,) = draft()
        ids, feng, path = indicator_ids(app), visitor("feng"), f"/stations/{key}/self-marks"
        answer = feng.fill_in(
            path, status=422, **{f"points_{ids['1']}": wrong, f"points_{ids['2']}": "12", f"note_{ids['2']}": "有坡道"}
        )
        assert f'value="{wrong}"' in answer
        assert 'value="有坡道"' in answer
        with app.app_context():
            assert db.session.scalars(select(SelfMark)).all() == []

    def test_two_at_once_see_both_versions(self, app, visitor, draft):
        _, (key,) = draft()
        ids, feng, path = indicator_ids(app), visitor("feng"), f"/stations/{key}/self-marks"
        old = feng.open(path)
        feng.submit(feng.open(path), path, **{f"points_{ids['1']}": "18"})
        answer = feng.submit(old, path, status=409, **{f"points_{ids['1']}": "17"})
        assert "有人刚刚改过" in answer
        assert 'value="17"' in answer

    def test_papers_are_kept_for_those_who_have_some_and_go_out_as_attachments(self, visitor, draft):
        _, (key,) = draft()
        feng = visitor("feng")
        upload = (io.BytesIO(b"%PDF-1.4 nothing"), "制度.pdf")
        feng.fill_in(f"/stations/{key}", f"/stations/{key}/files", file=upload)
        page = visitor("liang").open(f"/stations/{key}")
        (link,) = [a["href"] for a in page.document.all("a") if "/files/" in a.get("href", "")]
        answer = visitor("liang").client.get(link)
        assert answer.headers["Content-Disposition"].startswith("attachment")
        assert "sandbox" in answer.headers["Content-Security-Policy"]
        assert visitor("jie").client.get(link).status_code == 404
        assert feng.submit(feng.open(f"/stations/{key}"), f"{link}/removal").status == 303
        assert visitor("liang").client.get(link).status_code == 404

    def test_the_note_for_the_whole_is_shown_to_those_who_review(self, visitor, draft):
        _, (key,) = draft()
        feng = visitor("feng")
        path = f"/stations/{key}/note"
        page = feng.open(path)
        feng.submit(page, path, note="今年新建", status=303)
        feng.submit(page, path, note="去年新建", status=409)
        assert "今年新建" in visitor("liang").open(f"/stations/{key}")


class TestEntering:
    def test_a_village_enters_places_of_its_own_and_no_others(self, visitor, in_db, draft):
        key, _ = draft()
        own, _ = in_db(lambda: [str(place_of(unit).id) for unit in ("东二", "西一")])
        wen, path = visitor("wen"), f"/rounds/{key}/stations/new"
        page = wen.open(path)
        assert "东二服务站" in page
        assert "西一服务站" not in page
        assert "东一服务站" not in page, "it is entered already"
        assert "直接参评" not in page, "that is the office's"
        answer = wen.submit(page, path, places=own, status=303)
        assert "申报草稿" in wen.open(answer.location)
        assert answer.location == "/stations/2"
        assert wen.submit(page, path, places="999999").status == 422

    def test_the_office_lets_places_take_part_at_once_or_apply(self, visitor, in_db, draft):
        key, _ = draft()
        ticked = in_db(lambda: [str(place_of(unit).id) for unit in ("东二", "西一")])
        lin, path = visitor("lin"), f"/rounds/{key}/stations/new"
        page = lin.open(path)
        assert "请勾选站点" in lin.submit(page, path, status=422)
        boxes = [box for box in lin.open(f"{path}?all=y").document.all("input") if box.get("name") == "places"]
        assert len(boxes) > 2
        assert all("checked" in box for box in boxes)
        assert lin.submit(page, path, places=ticked[0], status=303).location == f"/rounds/{key}"
        lin.submit(page, path, places=ticked[1], is_admitted=None, status=303)
        states = in_db(lambda: db.session.execute(select(Station.name, Station.state)).all())
        assert [name for name, state in states if state is StationState.QUALIFIED] == ["东二服务站"]


class TestTheVillageAndTheTown:
    @pytest.mark.parametrize("htmx", [False, True])
    def test_pass_and_return_many_with_one_opinion(self, visitor, draft, htmx):
        key, (first, second) = draft("东一", "东二", state=StationState.APPLIED)
        liang, path = visitor("liang"), f"/rounds/{key}"
        moves, both = f"{path}/stations/moves", {"chosen": [str(first), str(second)], "everything": None}
        assert all("有变动" in liang.post(moves, act="pass", everything=count) for count in "01")
        assert "没有勾选" in liang.post(moves, act="pass")
        assert "请写明理由" in liang.submit(liang.open(path), moves, htmx, **both, act="return", status=422)
        assert liang.submit(liang.open(path), moves, htmx, **both, opinion="齐").location.endswith(path)
        assert "等您审核" not in liang.open(path)
        assert visitor("lin").open(path).html.count("待镇初审") >= 2

    def test_the_office_is_not_asked_to_review_for_the_village(self, visitor, draft):
        key, (second, first) = draft("东二", "东一", state=StationState.APPLIED)
        lin, liang, path = visitor("lin"), visitor("liang"), f"/rounds/{key}"
        assert "等您审核" not in lin.open(path)
        assert "通过，报镇初审" in lin.open(f"/stations/{first}"), "it may, one by one"
        liang.fill_in(path, f"{path}/stations/moves", chosen=str(first), everything=None)
        assert "1 个站点的申报等您审核" in lin.open(path)
        moves = f"{path}/stations/moves"
        liang.post(moves, act="pass", chosen=str(first), status=403)
        lin.post(moves, act="pass", everything="1", status=303)
        liang.post(moves, act="return", chosen=[str(first), str(second)], opinion="缺面积", status=303)
        assert "东一 参评 东二服务站 东二 退回补正" in lin.open(path).words

    def test_answer_for_each_station_that_is_ticked(self, visitor, draft):
        key, (first,) = draft("东一", state=StationState.APPLIED)
        for login in ("feng", "jie", "gu"):
            answer = visitor(login).post(f"/rounds/{key}/stations/moves", chosen=str(first), act="pass", opinion="x")
            assert answer.status in (403, 422), login

    def test_a_village_does_not_decide_for_the_town(self, visitor, draft):
        _, (key,) = draft("东一", state=StationState.REVIEWED)
        for act in ("qualify", "reject", "return"):
            assert visitor("liang").post(f"/stations/{key}/moves", act=act, opinion="x").status == 403

    def test_the_town_rejects_by_the_list_of_vetoes(self, visitor, draft):
        _, (key,) = draft("东一", state=StationState.REVIEWED)
        lin = visitor("lin")
        page = lin.open(f"/stations/{key}")
        assert lin.submit(page, f"/stations/{key}/moves", act="reject").status == 422
        lin.submit(page, f"/stations/{key}/moves", act="reject", vetoes="班子成员受党纪处分", status=303)
        page = visitor("feng").open(f"/stations/{key}")
        assert "不予参评：班子成员受党纪处分" in page
        lin.post(f"/stations/{key}/moves", act="recall", vetoes="班子成员受党纪处分", status=422)  # no opinion

    def test_the_office_declares_what_does_not_apply_and_the_station_sees_it(self, visitor, draft):
        _, (key,) = draft("东一", state=StationState.APPLIED)
        zhou = visitor("zhou")
        path = f"/stations/{key}/inapplicable"
        page = zhou.open(path)
        assert "2 无障碍" in page
        assert "1 站点标识" not in page
        assert zhou.submit(page, path, reason="").status == 422
        zhou.submit(page, path, reason="没有台阶", status=303)
        assert "没有台阶" in visitor("feng").open(f"/stations/{key}")
        assert "没有（别的）可不适用" in zhou.open(path)


class TestAWrongDecisionOnThePage:
    def test_is_the_towns_to_take_back_and_is_not_offered_as_waiting(self, visitor, draft):
        key, (station,) = draft("东一", state=StationState.QUALIFIED)
        lin, path = visitor("lin"), f"/stations/{station}"
        assert 'name="chosen"' not in lin.open(f"/rounds/{key}")
        page = lin.open(path)
        assert "撤销决定，重新初审" in page
        assert "通过，报镇初审" not in page
        assert "刚刚有人办理过" in lin.post(f"{path}/moves", act="review", status=409), "from an old page"
        assert "请写明理由" in lin.submit(page, f"{path}/moves", act="recall", status=422)
        lin.submit(page, f"{path}/moves", act="recall", opinion="勾错站点", status=303)
        assert "勾错站点" in visitor("feng").open(path)
        assert "撤销决定" not in visitor("liang").open(path)
        assert visitor("liang").post(f"{path}/moves", act="recall", opinion="x").status in (403, 409)

    def test_a_station_leaves_and_returns_while_judges_score(self, visitor, in_db):
        key = in_db(lambda: scoring()[1][0].id)
        lin, judge, path = visitor("lin"), visitor("judge-b"), f"/stations/{key}"
        lin.fill_in(path, f"{path}/moves", act="leave", opinion="站点关停")
        assert "退出参评：站点关停" in lin.open(path)
        assert "东一服务站" not in judge.open("/sheets")
        assert "没有参评" in judge.open(f"/sheets/{key}")
        lin.fill_in(path, f"{path}/moves", act="return_to", opinion="照常开放")
        assert "东一服务站" in judge.open("/sheets")
