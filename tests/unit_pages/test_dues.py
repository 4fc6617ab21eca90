"""需要办理 on the page of a unit, and the terms that dashboards announce."""

import re
from datetime import date

from sqlalchemy import delete, update

from tests.members.helpers import BRANCH, VILLAGE
from tests.members.people import appoint, enter, transfer
from tests.organisation.helpers import elect
from tests.support.cast import member, one, unit
from tests.support.days import ago
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Post, PostKind
from xiqiao.organisation.models import Term, UnitForm
from xiqiao.unit_pages.dues import dues_of
from xiqiao.unit_pages.units import standing_counts


def test_unit_page_lists_open_issues_with_their_reason_and_a_link(visitor, in_db):
    with in_db:
        one(Post, unit_id=BRANCH, kind="secretary").until = date(2026, 3, 2)
        elect(unit("东二"), date(2020, 1, 1), date(2023, 1, 1))
    lin = visitor("lin")
    for key, parts in [
        (BRANCH, ["还没有登记书记。", "1 名党员还没有编入党小组。", f"/units/{BRANCH}/group"]),
        (
            5,
            [
                "2023年1月1日任期已满，还没有登记换届。",
                "正式党员 2 名，不足 3 名，应与邻近",
                "（试行）》（2018年）第二章",
            ],
        ),
        (VILLAGE, ["党总支一般应有党员 50 名以上，现有 12 名。"]),
    ]:
        page = lin.open(f"/units/{key}")
        assert [part for part in parts if part not in page] == []
    assert lin.fill_in("/units/5/term", began_on="2026.3.1", basis="批复").location == "/units/5"
    assert "任期已满" not in lin.open("/units/5")


def test_joint_branch_with_too_few_members_is_not_told_to_form_another(visitor, in_db):
    with in_db:
        unit("东二").form = UnitForm.JOINT_BRANCH
    assert "正式党员 2 名，不足 3 名，应报上级党组织调整。" in visitor("lin").open("/units/5")


def test_lapsed_posts_are_shown_only_to_editors_of_the_unit(visitor, in_db):
    with in_db:
        transfer(member("温家兴"), "西一")
        enter(member("罗耀祥"), FactKind.DISCIPLINARY_PROBATION, "2026-12-01")
        enter(member("李丽华"), FactKind.SUSPENDED, "2026-12-01")
    page = visitor("feng").open(f"/units/{BRANCH}")
    assert "温家兴还登记着书记：这一天组织关系不在这里。" in page
    assert "罗耀祥还登记着组织委员：留党察看期间" in page
    assert "李丽华还登记着宣传委员：2026年12月1日起停止党籍。" in page
    for login in ("hebo", "jie", "axi"):
        assert "需要办理" not in visitor(login).open(f"/units/{BRANCH}"), login


def test_unit_page_does_not_report_a_secretary_or_term_as_missing_if_one_starts_soon(visitor, in_db):
    with in_db:
        elect(unit("樵东村"), ago(-7))
        appoint(member("何炳坤"), PostKind.SECRETARY, ago(-7), "樵东村")
    assert "还没有登记" not in visitor("lin").open(f"/units/{VILLAGE}")


def test_unit_page_shows_no_open_issues_if_nothing_is_due(visitor, in_db):
    with in_db:
        unit("东一").enabled_on = None  # or its meetings would be due
        member("郭美玲").group_id = unit("第二小组").id
        garden_id = unit("樵园花园").id
    for key in (BRANCH, garden_id):
        assert "需要办理" not in visitor("lin").open(f"/units/{key}")


def test_due_elections_are_shown_to_the_office_and_to_the_units_concerned(visitor, in_db):
    with in_db:
        db.session.execute(update(Term).values(due_on=ago(-1000)))
        elect(unit("东二"), date(2026, 4, 1), ago(1))
        elect(unit("西一"), date(2026, 4, 1), ago(-60))
    for login, title, expected in [
        ("lin", "2 个单位待换届", ["东二", "西一"]),
        ("liang", "东二待换届", ["东二"]),
        ("jie", "西一待换届", ["西一"]),
    ]:
        person = visitor(login)
        line = person.open("/").html.split(title)[1].partition("</li>")[0]
        assert ("逾期" in line) is ("东二" in expected), login
        page = person.open("/network/terms")
        assert [short for short in ("东二", "西一") if f"{short}经济社" in page] == expected, login
    assert re.search("任期已满.*请筹备换届", visitor("lin").open("/network/terms").words)
    assert "待换届" not in visitor("feng").open("/")
    assert "没有任期将满的单位" in visitor("hebo").open("/network/terms")


def test_unit_page_shows_an_election_reminder_six_months_before_the_term_ends(app):
    """Half a year before 31 August is no day of February."""
    with app.test_request_context():
        branch = unit("东二")
        term = elect(branch, date(2025, 4, 1), date(2026, 8, 31))
        for on, is_announced in (date(2026, 2, 28), False), (date(2026, 3, 1), True), (term.due_on, True):
            assert ("请筹备换届" in str(dues_of(branch, on, [], term, standing_counts(branch)))) is is_announced, on


def test_election_reminder_counts_the_readers_units_without_a_term(visitor, in_db):
    with in_db:
        db.session.execute(delete(Term).where(Term.unit_id.in_([unit("东二").id, unit("西一").id])))
    assert "10 个单位还没有登记本届的当选日期，无法提醒：樵东村、东二、" in visitor("lin").open("/network/terms")
    page = visitor("liang").open("/network/terms")
    assert "2 个单位还没有登记本届的当选日期，无法提醒：樵东村、东二。" in page
    assert "登记了任期的单位里，到2027年6月27日为止没有任期将满的单位" in page
    assert "无法提醒" not in visitor("feng").open("/network/terms")
