"""The network as people see it: the tree level by level, search, a unit's page with what is due, the first week."""

from datetime import date, timedelta

import pytest
from sqlalchemy import delete, select, update
from sqlalchemy.orm import joinedload

from tests.cast import account, unit
from tests.members.people import enter
from xiqiao.accounts.models import Account
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member, Post, PostKind, Standing
from xiqiao.members.posts import leave_post, take_post
from xiqiao.network.first_week import MOST_NAMED, setup_steps, waiting_accounts_by_unit
from xiqiao.network.units import name_within
from xiqiao.organisation.mergers import end_unit
from xiqiao.organisation.models import Term, Unit, UnitKind
from xiqiao.organisation.terms import begin_term, present_term
from xiqiao.organisation.units import create_unit, edit_unit

EAST, BRANCH = 3, 4  # 樵东村, and its branch 东一


@pytest.fixture
def change(app):
    """`change(action)`: something happens in the register, and is saved."""

    def make(action):
        with app.app_context():
            action()
            db.session.commit()

    return make


def never_activated(*logins):
    """These accounts, or all, as they were before anybody set a password."""
    accounts = update(Account).values(password_hash=None, password_changed_at=None)
    db.session.execute(accounts.where(Account.login.in_(logins)) if logins else accounts)


def links(answer):
    return [attributes.get("href") for attributes in answer.document.all("a")]


def first_of(page):
    """The link that the page names as the next step."""
    return next(link for link in page.document.all("a") if "primary" in link.get("class", ""))["href"]


# -- the tree


def test_villages_and_branches_stand_on_one_page_by_kind_and_lead_to_their_own(visitor):
    page = visitor("hebo").open("/network")
    assert {f"/units/{EAST}", f"/units/{BRANCH}", "/units/5"} <= set(links(page))
    assert "第一小组" not in page, "groups stand on the page of their branch"
    assert "第一小组" in visitor("hebo").open(f"/units/{BRANCH}")


@pytest.mark.parametrize(
    ("name", "village", "expected"),
    [
        ("东一", "樵东村", "东一"),
        ("上塘一社", "上塘村", "一社"),
        ("樵乐社区一支部", "樵乐社区", "一支部"),
        ("山根第十二支部", "山根社区", "第十二支部"),
        ("樵园花园", "樵园社区", "樵园花园"),
    ],
)
def test_a_branch_is_called_without_its_village_where_a_number_is_left(name, village, expected):
    assert name_within(name, village) == expected


def test_a_page_from_before_is_led_to_the_village_that_it_asks_for(visitor):
    assert visitor("hebo").open(f"/network/{EAST}/below", status=303).location == f"/units/{EAST}"


@pytest.mark.parametrize("path", ["/units/999999", "/network/999999/below", "/units/99999999999999999999", "/units/0"])
def test_a_unit_that_is_not_there_is_not_found(visitor, path):
    visitor("hebo").open(path, status=404)


def test_a_unit_is_found_by_parts_of_its_name_and_by_pinyin(visitor):
    person = visitor("hebo")
    for words, expected, not_found in [
        ("东一", "东一", "西一"),
        ("qdc", "樵东村", "樵西村"),
        ("QDC", "樵东村", "樵西村"),
        ("ｑｄｃ", "樵东村", "樵西村"),
        ("dy", "东一", "东二"),
        ("qiaodong", "樵东村", "樵西村"),
        ("樵东 经济社", "东一", "西一"),
        ("经济社 樵东", "东二", "西一"),
        ("“樵东村”，东二。", "东二", "西一"),
        ("机关第一", "机关一支部", "东一"),
    ]:
        names = " ".join(person.open(f"/network?words={words}").document.texts.get("a", []))
        assert (expected in names, not_found in names) == (True, False), words


def test_a_search_that_finds_many_asks_once_where_they_stand(visitor, statements):
    person = visitor("hebo")
    person.open("/network?words=樵")
    with statements() as seen:
        page = person.open("/network?words=樵")
    assert len([each for each in seen if "FROM unit" in each]) <= 4, seen
    assert "西樵镇 / 樵东村" not in page, "the town is above all and not repeated"


def test_a_search_that_finds_nothing_says_so_and_leads_back(visitor):
    person = visitor("hebo")
    for words in ("没有这个村", "%", "_", "\\", "'", "x" * 40):
        page = person.client.get("/network", query_string={"words": words}).get_data(as_text=True)
        assert ("没有找到名称里有" in page, "查看全部" in page) == (True, True), words


def go_away(name):
    query = select(Member).where(Member.name == name).options(joinedload(Member.branch))
    member = db.session.scalars(query).one()
    transfer_member(member, unit("西一"), since=today(), basis="介绍信", by=account("lin"), at=now())


def test_who_moved_away_still_holding_a_post_is_due(visitor, change):
    person = visitor("lin")
    assert "还登记着" not in person.open(f"/units/{BRANCH}")
    change(lambda: go_away("温家兴"))
    assert "温家兴还登记着书记：这一天组织关系不在这里。" in person.open(f"/units/{BRANCH}")


def test_what_is_due_is_told_to_those_who_keep_the_unit_alone(visitor, change):
    def punish():
        for name, kind in (("罗耀祥", FactKind.DISCIPLINARY_PROBATION), ("李丽华", FactKind.SUSPENDED)):
            member = db.session.scalars(select(Member).where(Member.name == name)).one()
            enter(member, kind, "2026-12-01")

    change(punish)
    for login in ("lin", "wen", "feng"):
        page = visitor(login).open(f"/units/{BRANCH}")
        assert "罗耀祥还登记着组织委员：留党察看期间" in page, login
        assert "李丽华还登记着宣传委员：2026年12月1日起停止党籍。" in page, login
    for login in ("hebo", "mai", "jie", "gu", "axi"):
        person = visitor(login)
        for path in (f"/units/{BRANCH}", "/units/5", f"/units/{EAST}"):
            page = person.open(path)
            assert "需要办理" not in page, (login, path)
            assert not any(each and each.endswith(("/term", "/new", "/end", "/group")) for each in links(page)), login


def test_a_dissolved_unit_leaves_the_tree_but_its_page_and_its_parents_history_know_it(visitor, change):
    def dissolve():
        dissolved_unit = create_unit(
            UnitKind.COOPERATIVE_BRANCH, "中共西樵镇樵东村东九经济社支部委员会", "东九", unit("樵东村")
        )
        end_unit(dissolved_unit, None, on=today(), basis="西樵委〔2026〕9号", by=account("lin"))

    change(dissolve)
    person = visitor("hebo")
    assert "东九" not in person.open("/network")
    assert "没有找到" in person.open("/network?words=东九")
    village = person.open(f"/units/{EAST}")
    assert "东九经济社支部委员会" in village
    with person.app.app_context():
        href = f"/units/{unit('东九').id}"
    assert href in links(village)
    page = person.open(href)
    assert "西樵委〔2026〕9号" in page
    assert "以前的记录都在" in page


def test_a_merged_unit_names_its_successor(visitor, change):
    change(lambda: end_unit(unit("东二"), unit("东一"), on=today(), basis="批复", by=account("lin")))
    assert "中共西樵镇樵东村东一经济社支部委员会）" in visitor("hebo").open("/units/5")


# -- a unit's page


def test_a_units_page_says_what_it_is_who_holds_what_and_how_many_belong_to_it(visitor):
    page = visitor("hebo").open(f"/units/{BRANCH}")
    for text in (
        "中共西樵镇樵东村东一经济社支部委员会",
        "经济社党支部",
        "温家兴",
        "组织委员",
        "现有党员 10 名",
        "预备党员 1 名",
        "2026年3月1日 至 2031年3月1日",
    ):
        assert text in page, text


def test_members_are_counted_once_and_through_all_levels(visitor):
    assert "现有党员 12 名" in visitor("hebo").open(f"/units/{EAST}")


def test_a_functional_branch_counts_no_member_and_owes_nothing(app, visitor):
    with app.app_context():
        key = unit("樵园花园").id
    page = visitor("lin").open(f"/units/{key}")
    assert "不计应到" in page
    assert "需要办理" not in page


def test_only_who_may_sees_what_can_be_done(visitor):
    paths = {f"/units/{BRANCH}/{action}" for action in ("edit", "move", "end", "term", "posts/new", "units/new")}
    paths_by_login = {
        login: paths & set(links(visitor(login).open(f"/units/{BRANCH}"))) for login in ("lin", "feng", "hebo")
    }
    assert paths_by_login["lin"] == paths
    assert paths_by_login["feng"] == {f"/units/{BRANCH}/{action}" for action in ("term", "posts/new", "units/new")}
    assert paths_by_login["hebo"] == set()


def without_secretary():
    post = db.session.scalars(select(Post).where(Post.unit_id == BRANCH, Post.kind == "secretary")).one()
    db.session.refresh(post, ["member", "unit"])
    leave_post(post, until=today(), basis="调离", by=account("lin"))
    post.until = date(2026, 3, 2)


def old_term():
    begin_term(unit("东二"), began_on=date(2020, 1, 1), due_on=date(2023, 1, 1), basis="旧", by=None)


def first_term_to_come():
    since = today() + timedelta(days=7)
    begin_term(unit("樵东村"), began_on=since, due_on=None, basis="批复", by=None)
    elected = db.session.get_one(Member, account("hebo").member_id, options=[joinedload(Member.branch)])
    take_post(elected, unit("樵东村"), PostKind.SECRETARY, since=since, basis="批复", by=None)


def test_a_first_secretary_to_come_is_no_lack(visitor, change):
    change(first_term_to_come)
    assert "还没有登记" not in visitor("lin").open(f"/units/{EAST}")


@pytest.mark.parametrize(
    ("happens", "path", "sentence", "leads_to"),
    [
        (without_secretary, f"/units/{BRANCH}", "还没有登记书记。", f"/units/{BRANCH}/posts/new"),
        (lambda: None, f"/units/{BRANCH}", "1 名党员还没有编入党小组。", f"/units/{BRANCH}/group"),
        (lambda: None, "/units/5", "还没有登记本届的当选日期", "/units/5/term"),
        (lambda: None, "/units/5", "《中国共产党支部工作条例（试行）》第二章", None),
        (lambda: None, "/units/5", "正式党员 2 名，不足 3 名，应与邻近单位成立联合党支部。", None),
        (lambda: None, f"/units/{EAST}", "党总支一般应有党员 50 名以上，现有 12 名。", None),
        (old_term, "/units/5", "2023年1月1日任期已满，还没有登记换届。", "/units/5/term"),
    ],
    ids=["no secretary", "without group", "no term", "source", "too small", "small 总支", "term over"],
)
def test_what_is_due_stands_on_top_with_its_reason_and_the_way_to_settle_it(
    visitor, change, happens, path, sentence, leads_to
):
    change(happens)
    page = visitor("lin").open(path)
    assert "需要办理" in page
    assert sentence in page
    assert leads_to is None or leads_to in links(page)


def test_a_unit_in_order_owes_nothing(visitor, change):
    """东一 with its last member in a group, before its meetings are counted."""
    change(lambda: db.session.execute(update(Unit).where(Unit.id == BRANCH).values(enabled_on=None)))
    change(
        lambda: db.session.execute(update(Member).where(Member.name == "郭美玲").values(group_id=unit("第二小组").id))
    )
    assert "需要办理" not in visitor("lin").open(f"/units/{BRANCH}")


def test_a_village_renamed_shows_both_names_in_its_history(visitor, change):
    def rename():
        village = unit("樵东村")
        edit_unit(
            village,
            name="中共西樵镇樵东村委员会",
            short_name="樵东村",
            form=village.form,
            is_functional=False,
            founded_on=village.founded_on,
            enabled_on=village.enabled_on,
            since=today(),
            basis="升格批复",
            drawn_from=village.version,
            by=account("lin"),
        )

    change(rename)
    page = visitor("hebo").open(f"/units/{EAST}")
    assert "沿革" in page
    assert "中共西樵镇樵东村总支部委员会（党总支）" in page
    assert "升格批复" in page


# -- the first week


def test_the_first_week_says_what_is_missing_by_name_and_leads_to_it(visitor):
    page = visitor("lin").open("/first-week")
    assert "下一步：单位登记了书记" in page
    assert "中共西樵镇樵东村东二经济社支部委员会" in page
    assert "/units/5" in links(page)
    assert "郭美玲" in page
    assert first_of(page) == "/imports/posts/new"
    assert first_of(visitor("axi").open("/first-week")) == "/imports", "who may not import it finds what they may"


def test_all_units_without_a_day_get_theirs_at_once(visitor, change):
    change(lambda: db.session.execute(update(Unit).where(Unit.id.in_((EAST, BRANCH))).values(enabled_on=None)))
    lin, pages = visitor("lin"), set()
    page = lin.open("/first-week/enable")
    assert "个单位一起填写" in page
    lin.submit(page, "/first-week/enable", status=303, enabled_on="2026-1-1")
    days = select(Unit.enabled_on).where(Unit.id.in_((EAST, BRANCH)))
    change(lambda: pages.update(db.session.scalars(days)))
    assert pages == {date(2026, 1, 1)}
    assert "单位都填了启用日期。" in lin.open("/first-week/enable")


def test_no_more_than_a_few_are_named_and_the_rest_is_a_number(visitor, change):
    change(lambda: db.session.execute(update(Member).where(Member.branch_id == BRANCH).values(group_id=None)))
    page = visitor("lin").open("/first-week")
    assert page.html.count("/members/") == MOST_NAMED
    change(lambda: db.session.execute(update(Member).where(Member.id == 3).values(branch_id=5)))
    assert visitor("lin").open("/first-week").html.count("/members/") == 9


@pytest.fixture
def request_context(app):
    """For what names addresses."""
    with app.test_request_context():
        yield


def test_guests_and_people_who_left_do_not_wait_for_activation(request_context):
    of_members = select(Account).where(Account.member_id.is_not(None)).order_by(Account.id)
    guest, former = db.session.scalars(of_members.limit(2))
    guest.password_hash = former.password_hash = None
    guest.password_changed_at = former.password_changed_at = None
    assert sum(count for _, count in waiting_accounts_by_unit()) == 2
    assert not setup_steps(today())[-1].is_done
    guest.is_guest = True
    db.session.get_one(Member, former.member_id).standing = Standing.MOVED_OUT
    assert not waiting_accounts_by_unit()
    assert setup_steps(today())[-1].is_done


def test_the_steps_count_what_is_there(request_context):
    by_title = {step.title: step for step in setup_steps(today())}
    assert by_title["党支部登记了党员"].is_done
    assert (by_title["单位登记了书记"].done, by_title["单位登记了书记"].total) == (3, 13)
    assert not by_title["设了党小组的支部，党员都编了组"].is_done
    assert by_title["账号已激活"].is_done
    db.session.execute(update(Unit).where(Unit.kind == "party_group").values(ended_on=today(), ending="dissolved"))
    assert not [step for step in setup_steps(today()) if "党小组" in step.title], "it could never be done"


def test_in_an_empty_office_nothing_is_done_and_the_next_step_is_to_enter_the_units(request_context):
    for model in (Post, Term):
        db.session.execute(delete(model))
    db.session.execute(update(Account).values(member_id=None))
    db.session.execute(update(Unit).values(ended_on=today(), ending="dissolved"))
    never_activated()
    first_steps = setup_steps(today())
    assert [step.is_done for step in first_steps] == [False] * len(first_steps)
    assert first_steps[0].title == "录入村、社区和党支部"


def test_waiting_accounts_are_listed_by_unit_and_their_slips_printed_by_the_system_administrator(visitor, change):
    change(lambda: never_activated("hebo", "mai"))
    office = visitor("lin").open("/first-week")
    assert "2 个" in office
    assert "请系统管理员打印" in office
    person = visitor("axi")
    page = person.open("/first-week")
    form = next(form for form in page.document.forms if form["action"] == "/accounts/slips")
    slips = person.post("/accounts/slips", **form["fields"])
    assert slips.status == 200
    assert "何炳坤" in slips
    assert "麦小苗" in slips
    assert "冯月好" not in slips, "who is activated needs no slip"


def test_dues_end_with_a_new_term(visitor, change):
    change(old_term)
    person = visitor("lin")
    form = person.open("/units/5/term")
    refusal = person.submit(form, "/units/5/term", began_on="二〇二六年", basis="批复", status=422)
    assert "请写成 2026-7-1 这样的日期。" in refusal
    answer = person.submit(form, "/units/5/term", htmx=True, began_on="2026.3.1", basis="批复")
    assert answer.location == "/units/5"
    page = person.open("/units/5")
    assert "任期已满" not in page
    with person.app.app_context():
        assert present_term(5, today()).began_on == date(2026, 3, 1)
