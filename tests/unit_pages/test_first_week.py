"""建档进度: the steps of an office's first week. `tests/approved/` has the page of the demonstration."""

import re
from datetime import date

from sqlalchemy import delete, update

from tests.support.cast import account, member, unit
from tests.support.visitor import links_on
from xiqiao.accounts.models import Account, Grant
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Standing
from xiqiao.organisation.models import Unit
from xiqiao.unit_pages.first_week import setup_steps, waiting_accounts_by_unit

NEVER_ACTIVATED = update(Account).values(password_hash=None, password_changed_at=None)


def test_setup_step_links_to_the_import_list_if_the_user_may_not_start_the_import(visitor):
    for login, path in ("lin", "/imports/posts/new"), ("axi", "/imports"):
        page = visitor(login).open("/first-week")
        assert re.search(rf'href="{path}"[^>]*>导入职务', page.html)


def test_setup_page_links_only_to_what_its_reader_may_open(visitor, in_db):
    in_db(lambda: setattr(unit("东一"), "enabled_on", None))
    for login, is_office in ("lin", True), ("zhou", True), ("axi", False):
        reader = visitor(login)
        page = reader.open("/first-week")
        assert ("郭美玲" in page, "/first-week/enable" in page) == (is_office, is_office), "she alone has no group"
        assert [link for link in {*links_on(page, "/")} if reader.client.get(link).status_code >= 400] == [], login
    assert "请党建办办理" in page


def test_start_date_of_duties_is_set_for_all_units_that_lack_one(visitor, in_db):
    in_db(lambda: setattr(unit("东一"), "enabled_on", None))
    lin = visitor("lin")
    lin.fill_in("/first-week/enable", enabled_on="2026-2-3")
    with in_db:
        assert [unit(short).enabled_on for short in ("东一", "东二")] == [date(2026, 2, 3), date(today().year, 1, 1)]
    assert "单位都填了启用日期。" in lin.open("/first-week/enable")


def test_accounts_of_guests_and_former_members_do_not_count_as_awaiting_activation(app):
    with app.test_request_context():
        db.session.execute(NEVER_ACTIVATED.where(Account.login.in_(["hebo", "mai"])))
        assert (waiting_accounts_by_unit(), setup_steps(today())[-1].is_done) == ([(unit("东一"), 2)], False)
        account("hebo").is_guest = True
        member("麦小苗").standing = Standing.MOVED_OUT
        assert (waiting_accounts_by_unit(), setup_steps(today())[-1].is_done) == ([], True)


def test_empty_installation_has_only_the_first_of_seven_setup_steps_done(app):
    with app.test_request_context():
        db.session.execute(update(Unit).values(ended_on=today(), ending="dissolved"))
        db.session.execute(NEVER_ACTIVATED)
        assert [step.is_done for step in setup_steps(today())] == [True] + [False] * 6


def test_system_administrator_prints_slips_for_accounts_awaiting_activation(visitor, in_db):
    with in_db:
        db.session.execute(NEVER_ACTIVATED.where(Account.login.in_(["hebo", "mai"])))
    assert "请系统管理员打印" in visitor("lin").open("/first-week")
    slips = visitor("axi").fill_in("/first-week", "/accounts/slips", status=200)
    assert [name in slips for name in ("何炳坤", "麦小苗", "冯月好")] == [True, True, False]


def test_setup_page_shows_what_is_missing_to_start_each_main_job(visitor):
    words = visitor("lin").open("/first-week").words
    assert re.search(
        "已开始 主题党日日历 未开始 会议记录 还差第一份记录。 记录会议.*星级评定 还差考评表.*发起评定", words
    )
    assert "还差第一份记录。请党建办办理。" in visitor("axi").open("/first-week").words


def test_branch_counts_as_having_a_clerk_if_its_village_has_one(app):
    def step():
        return next(step for step in setup_steps(today()) if "文书" in step.title)

    with app.test_request_context():
        db.session.execute(delete(Grant).where(Grant.account_id != account("lin").id))
        assert step().done == 0
        db.session.execute(update(Grant).values(role="recorder", unit_id=unit("樵东村").id))
        missing = {name for name, _ in step().missing}
        assert (unit("东一").name in missing, unit("西一").name in missing) == (False, True)


def test_new_meeting_page_lets_the_office_choose_a_branch_of_a_village(visitor, in_db):
    assert f'/meetings/new?unit={in_db(lambda: unit("东一").id)}"' in visitor("lin").open("/meetings/new").html
