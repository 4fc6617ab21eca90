"""A reopened score sheet, and a report that became a project, go on correctly from a restored backup."""

import pytest

from tests.appraisal.results.helpers import marked_again, recomputed, scored, sheet_of, signed, together
from tests.appraisal.rounds.helpers import JUDGES, loaded, loaded_station, moved_to, office
from tests.appraisal.short import scores
from tests.appraisal.stars.helpers import STAR, object_
from tests.matters.telling import accepted, done, finished, load, proposed, rated, receipt_url, reported
from xiqiao.appraisal.results.review import decide_as_computed
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.operations.backups.actions import create_backup


def restore(run, backup):
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output


def test_sheet_that_its_judge_reopened_survives_closing_an_objection_and_two_restores(run, in_db, visitor):
    in_db(lambda: scored({"东一": ["20"] * 5}))
    visitor("judge-b").fill_in("/sheets/1", "/sheets/1/withdrawal")
    reopened = in_db(create_backup)
    assert "1 张评分表未提交：评委b 1" in visitor("lin").post(
        "/rounds/1/advance", version=in_db(lambda: loaded(1).version)
    )

    draft_id = in_db(lambda: sheet_of(loaded_station(1), "judge-b").id)
    visitor("lin").fill_in(f"/rounds/1/sheets/{draft_id}/reopening/withdrawal", reason="点错了")
    visitor("lin").fill_in("/rounds/1", "/rounds/1/advance")
    assert in_db(scores) == [("88.50", 4)]
    assert "修改评分" not in visitor("judge-b").open("/sheets/1")

    restore(run, reopened)
    judge = visitor("judge-b")
    judge.fill_in("/sheets/1", **{"m3-entry": "25"})
    judge.fill_in("/sheets/1/submission")
    visitor("lin").fill_in("/rounds/1", "/rounds/1/advance")
    with in_db:
        round_, stations = together(loaded(1), [loaded_station(1)])
        decide_as_computed(round_, stations, minute="纪要〔2026〕3号", **office())
        signed(round_)
        moved_to(round_, Stage.NOTICE)
    object_(visitor("feng"), 3)
    visitor("lin").fill_in(STAR, "/rounds/1/objections/1", outcome="upheld", reply="请重看")
    returned = in_db(create_backup)
    in_db(lambda: marked_again("judge-b", "1"))

    restore(run, returned)
    assert visitor("judge-b").open("/sheets/1").form("/sheets/1")["fields"]["m3-entry"] == "25"
    with in_db:
        for login in JUDGES:
            marked_again(login, "30")
        recomputed()
    assert "修改评分" not in visitor("judge-b").open("/sheets/1")
    assert "现在得分 98.50，星级待定。" in visitor("feng").open(STAR)


@pytest.mark.both_engines
def test_joined_report_follows_its_project_through_rejection_reopening_and_a_restore(run, in_db, visitor):
    def act(login, matter_id, name, **fields):
        visitor(login).fill_in(f"/matters/{matter_id}/{name}", **fields)

    def assert_receipts_say(words):
        assert [words in visitor("wen").open(url).words for url in receipts] == [True, True]

    with in_db:
        reports = [accepted(reported(), title=title) for title in ("山塘渗漏", "塘基冒水")]
        leak_id, main_id = (report.id for report in reports)
        receipts = [receipt_url(report) for report in reports]
        project_id = proposed(reports[0]).id
    act("wen", leak_id, "joining", other=main_id)
    in_db(lambda: rated(done(load(main_id))))
    act("lin", project_id, "closing", text="今年没有资金")
    rejected = in_db(create_backup)
    act("lin", project_id, "reopening", text="资金到了")
    in_db(lambda: finished(load(project_id)))
    assert_receipts_say("已办结")

    restore(run, rejected)
    assert_receipts_say("已转重点项目 一件小事解决不了，已经报为镇重点项目候选，这次没有列入清单")
    act("wen", main_id, "reopening", text="又冒水了")
    assert_receipts_say("正在重新办理")
    act("lin", project_id, "reopening", text="资金到了")
    in_db(lambda: rated(done(done(load(main_id)))))
    assert_receipts_say("已办结")  # 重新办理 has unlinked the refused project
    act("wen", leak_id, "parting")
    assert ["已办结" in visitor("wen").open(url).words for url in receipts] == [False, True], "the project left too"
