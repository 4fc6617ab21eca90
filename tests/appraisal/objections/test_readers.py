"""Fields whose text reaches judges or a station say so, and those readers do find the text."""

from tests.appraisal.results.helpers import closed, marked_again, recomputed, signed, upheld
from tests.appraisal.rounds.helpers import JUDGES, loaded, loaded_station, office
from tests.appraisal.stars.helpers import STAR, object_
from tests.support.cast import account
from tests.support.log import log_entries
from xiqiao.appraisal.objections.forgetting import forget_objectors
from xiqiao.appraisal.objections.queries import whole_objections
from xiqiao.appraisal.results.review import decide_as_computed
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.core.db import db

OBJECTION = "/rounds/1/objections/1"


def test_answer_names_the_judges_who_read_it_and_the_log_hides_it(visitor, notice_up, in_db):
    object_(visitor("feng"), 3)
    lin = visitor("lin")
    assert "请评委重看的，评委看得到答复" in lin.open(STAR)
    assert "评委看得到答复" not in visitor("feng").open(STAR)
    lin.fill_in(STAR, OBJECTION, outcome="upheld", reply="公开栏已经更换")
    assert "公开栏已经更换" in visitor("judge-b").open("/")
    assert "这些评委和评审组组长看得到答复" in lin.open("/privacy")
    log = visitor("ashen").open("/log")
    assert ("退回评委b：（从略）" in log, "公开栏已经更换" in log) == (True, False)
    assert "公开栏已经更换" in in_db(lambda: "".join(entry.details for entry in log_entries()))


def test_correction_of_an_answer_says_which_answer_the_judges_read(visitor, notice_up):
    object_(visitor("feng"), 3)
    lin = visitor("lin")
    correction = f"{OBJECTION}/answer"
    lin.fill_in(STAR, OBJECTION, outcome="dismissed", reply="没有更换")
    assert "请评委重看的，评委看得到答复" in lin.open(correction)
    lin.fill_in(correction, outcome="upheld", reply="公开栏已经更换", reason="看错了")
    assert "评委看到的仍是原来的答复" in lin.open(correction)
    lin.fill_in(correction, outcome="upheld", reply="请再看一次", reason="写多了")
    assert "公开栏已经更换" in visitor("judge-b").open("/")


def test_answer_that_returns_no_sheet_names_no_judges(visitor, notice_up):
    object_(visitor("feng"), 0)
    page = visitor("lin").open(STAR)
    assert ("成立，请评委重看或更正" in page, "评委看得到答复" in page) == (True, False)


def test_reason_for_lost_points_names_the_station_that_reads_it(visitor, notice_up, in_db):
    def deduct():
        for login in JUDGES:
            marked_again(login, "25", "缺签到表")
        recomputed()

    in_db(lambda: upheld(1))
    for path in ("/sheets/1", "/sheets/day"):
        assert "站点看得到各项平均分和扣分原因，不署名" in visitor("judge-b").open(path), path
    in_db(deduct)
    page = visitor("feng").open(STAR)
    assert ("缺签到表" in page, "评委b" in page) == (True, False)


def test_reason_for_another_star_names_the_station_that_reads_it(visitor, in_db):
    in_db(closed)
    lin = visitor("lin")
    path = "/rounds/1/review/stars/1"
    assert "站点看得到" in lin.open(path)
    lin.fill_in(path, star=3, reason="台账补得太晚", minute="纪要3号")
    in_db(announce_decided)
    assert "台账补得太晚" in visitor("feng").open(STAR)


def announce_decided():
    round_ = loaded(1)
    decide_as_computed(round_, [loaded_station(2), loaded_station(3)], minute="纪要3号", **office())
    signed(round_)
    advance(round_, version=round_.version, **office())


def test_forgetting_an_objector_keeps_the_name_of_a_namesake_who_answered(visitor, notice_up, in_db):
    with in_db:
        account("lin").name = "冯月好"
    object_(visitor("feng"), 3)
    visitor("lin").fill_in(STAR, OBJECTION, outcome="dismissed", reply="没有更换")
    with in_db:
        objection = db.session.scalars(whole_objections()).unique().one()
        forget_objectors([objection], why="本人要求", by=None)
        assert (objection.objector_name, objection.replied_by_name) == ("", "冯月好")
