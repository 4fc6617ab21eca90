"""Imports, handovers, transfers and mergers of the register, with their undos, across a backup and its restore."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import delete

from tests.accounts.access import give
from tests.home.handing_over import roles_of
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.members.people import appoint, enrol, transfer
from tests.organisation.helpers import branch, change, elect
from tests.support.cast import account, member, unit
from tests.support.days import stop_clock
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.meetings.yearbook.member_figures import member_figures
from xiqiao.members.importing.admissions import ADMITTED, BOTH_KINDS, MOVED_IN
from xiqiao.members.importing.elections import ELECTION
from xiqiao.members.models import Post, PostKind
from xiqiao.members.posts.holders import posts_held
from xiqiao.operations.backups.actions import create_backup
from xiqiao.organisation.terms import latest_term

OLD_DAY, NEW_DAY = date(2026, 3, 1), date(2026, 12, 1)
OFFICERS = """所在村,支部,姓名,职务,任职日期
樵东村,第一支部,何炳坤,书记,2026-12-1
樵东村,第一支部,钱乙,组织委员,2026-12-1
樵东村,第一支部,孙丙,宣传委员,2026-12-1
樵西村,第一支部,钱乙,书记,2026-12-1"""


def restore(run, backup):
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output


def namesake_branches():
    """Give two villages a 第一支部 with a 钱乙 each, and return their ids. 冯月好 leads the first."""
    east, west = unit("东一"), branch("西九")
    db.session.execute(delete(Post).where(Post.unit_id == east.id))
    for name, short in (("钱乙", "东一"), ("孙丙", "东一"), ("王辛", "西九")):
        enrol(name, short=short)
    enrol("钱乙", short="西九", birth="1970-01-01", is_other_person=True)
    elect(west, OLD_DAY)
    for place, name in ((east, "冯月好"), (west, "王辛")):
        appoint(member(name), PostKind.SECRETARY, since=OLD_DAY, short=place.short_name)
    give("feng", Role.SECRETARY, "东一")
    for place in (east, west):
        change(place, short_name="第一支部")
    return east.id, west.id


def test_election_by_list_with_its_handover_undo_and_a_merger(run, visitor, in_db):
    east_id, west_id = in_db(namesake_branches)

    def state():
        """Return the 书记 and the term's start of both branches, and who has the role of the first."""
        posts = [post for key in (east_id, west_id) for post in posts_held(key, today())]
        assert all(post.member.branch_id == post.unit_id for post in posts)
        names = [post.member.name for post in posts if post.kind is PostKind.SECRETARY]
        holders = [login for login in ("feng", "hebo") if "书记（樵东村 / 第一支部）" in roles_of(login)]
        return names, {latest_term(key).began_on for key in (east_id, west_id)}, holders

    old, new = (["冯月好", "王辛"], {OLD_DAY}), (["何炳坤", "钱乙"], {NEW_DAY})
    before = in_db(create_backup)
    lin = visitor("lin")
    batch = uploaded(lin, OFFICERS.encode(), "posts", name="换届.csv")
    assert "樵西村 / 第一支部书记" in answered_page(lin, batch, unit_0=ELECTION)
    form = in_db(lambda: f"/accounts/{account('feng').id}/handover")
    assert form in confirmed_page(lin, batch)
    handover = lin.fill_in(form).location
    visitor("aan").fill_in(handover, f"{handover}/confirmation")
    assert in_db(state) == (*new, ["hebo"])
    after = in_db(create_backup)
    visitor("aan").fill_in(handover, f"{handover}/withdrawal")
    lin.fill_in(f"{batch}/roll-back")
    assert in_db(state) == (*old, ["feng"])
    restore(run, after)
    assert in_db(state) == (*new, ["feng"]), "the withdrawal has decided who has the role"
    lin = visitor("lin")
    lin.fill_in(f"/units/{east_id}/end", successor_id=in_db(lambda: unit("东二").id), on="2026-12-26", basis="批复")
    assert "换届以后，任免或任期又有变动" in lin.post(f"{batch}/roll-back")
    restore(run, before)
    assert in_db(state) == (*old, ["feng"])


def test_admissions_of_last_year_outlast_a_transfer_and_back(run, visitor, in_db, monkeypatch):
    def figures():
        years = (member_figures(("/",), date(year, 1, 1), date(year, 12, 31)) for year in (2026, 2027))
        return [(counts[unit("西九").id, "admitted"], counts[unit("西九").id, "moved_in"]) for counts in years]

    in_db(lambda: (branch("西九"), enrol("汤德明", short="西九")))
    before = in_db(create_backup)
    stop_clock(monkeypatch, datetime(2027, 1, 6, 10, tzinfo=ZoneInfo("Asia/Shanghai")))
    lin = visitor("lin")
    roster = "姓名,性别,所在支部,入党时间\n柯小满,女,西九,2026.12.20\n薛远帆,男,西九,2026.4.12"
    batch = uploaded(lin, roster.encode(), name="名册.csv", day="2027-01-02")
    answered_page(lin, batch, unit_0=BOTH_KINDS)
    answered_page(lin, batch, unit_0=ADMITTED, unit_1=MOVED_IN)
    confirmed_page(lin, batch)
    assert in_db(figures) == [(1, 0), (0, 1)]
    in_db(lambda: transfer(member("柯小满"), "西一", days=2))
    away = in_db(create_backup)
    path, home_id = in_db(lambda: (f"/members/{member('柯小满').id}/transfer", unit("西九").id))
    lin.fill_in(path, to_id=home_id, since="2027-01-06", basis="介绍信")
    assert in_db(figures) == [(1, 0), (0, 2)]
    restore(run, away)
    assert in_db(figures) == [(1, 0), (0, 1)]
    restore(run, before)
    assert in_db(figures) == [(0, 0), (0, 0)]
