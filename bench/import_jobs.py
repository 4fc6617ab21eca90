"""The jobs of `bench.locks` that import a list and roll it back. Ten times the usual size is a large township's."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from itertools import cycle, islice

from sqlalchemy import select

from bench.data import name_of
from bench.rounds import bring_in_judges, open_places, planned_round, rubric_of
from bench.steps import Job, Steps, confirming, posting, signed_in, workbook
from tests.imports.staged import answered_page, uploaded
from tests.support.cast import account
from xiqiao.accounts.models import Account
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.core.app import Intranet
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.demo.round_maker import reload_round
from xiqiao.members.importing.elections import ADDITION
from xiqiao.members.models import Member, Post, Standing
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import branches, villages


def _imported(
    app: Intranet,
    label: str,
    kind: str,
    header: str,
    rows: Iterable[Sequence[object]],
    login: str = "lin",
    **fields: object,
) -> Steps:
    importer = signed_in(app, login)
    path = uploaded(importer, workbook(header, rows), kind=kind, **fields)
    yield label, confirming(importer, path)
    yield "  its roll-back", posting(importer, f"{path}/roll-back")


def _branch_names(app: Intranet) -> list[str]:
    with app.app_context():
        return [branch.name for branch in db.session.scalars(branches().where(~Unit.is_functional))]


def _numbered_branches(app: Intranet, size: int) -> Iterator[tuple[int, str]]:
    return enumerate(islice(cycle(_branch_names(app)), size))


def _new_name(number: int) -> str:
    return name_of(number) + chr(0x4E00 + number // 150)


def _members_without(app: Intranet, member_ids: object, size: int) -> list[tuple[str, str, str]]:
    """Return name, month of birth and branch of full members who are not among these."""
    with app.app_context():
        is_free = Member.standing == Standing.FULL, Member.birth.is_not(None), Member.id.not_in(member_ids)
        members = select(Member.name, Member.birth, Unit.name).join(Member.branch).where(*is_free)
        rows = db.session.execute(members.order_by(Member.name_pinyin).limit(size))
        return [(name, birth.iso[:7], branch) for name, birth, branch in rows]


def roster(app: Intranet, size: int) -> Steps:
    rows = [
        (_new_name(number), "女", "1970-3", branch, "2000-7-1", "2001-7-1")
        for number, branch in _numbered_branches(app, size)
    ]
    yield from _imported(
        app, "a roster of new members", "members", "姓名 性别 出生年月 所在支部 入党日期 转正日期", rows
    )


def posts(app: Intranet, size: int) -> Steps:
    """Add committee members (增补)."""
    rows = [(*member, "委员", today()) for member in _members_without(app, select(Post.member_id), size)]
    office = signed_in(app)
    path = uploaded(office, workbook("姓名 出生年月 单位 职务 任职日期", rows), kind="posts")
    answered_page(office, path, unit_0=ADDITION)
    yield "posts", confirming(office, path)
    yield "  its roll-back", posting(office, f"{path}/roll-back")


def accounts(app: Intranet, size: int) -> Steps:
    rows = _members_without(app, select(Account.member_id).where(Account.member_id.is_not(None)), size)
    yield from _imported(app, "a list of accounts", "accounts", "姓名 出生年月 所属单位", rows, login="axi")


def units(app: Intranet, size: int) -> Steps:
    rows = [(f"新设第{number}党支部", "党支部", "樵东村") for number in range(size)]
    yield from _imported(app, "units", "units", "名称 类别 上级", rows)


def places(app: Intranet, size: int) -> Steps:
    rows = [(f"第{number}号驿站", "党群服务站", branch) for number, branch in _numbered_branches(app, size)]
    yield from _imported(app, "places", "places", "名称 类别 所属单位", rows)


def lecturers(app: Intranet, size: int) -> Steps:
    rows = [(_new_name(number), branch, "入党故事") for number, branch in _numbered_branches(app, size)]
    yield from _imported(app, "lecturers", "lecturers", "姓名 所在单位 课题", rows)


def _place_names(app: Intranet, count: int) -> list[str]:
    with app.app_context():
        names = [f"第{number}号党群服务站" for number in range(count)]
        for place, name in zip(open_places(count), names, strict=True):
            place.name = place.search_key = name
        db.session.commit()
    return names


def routes(app: Intranet, size: int) -> Steps:
    rows = [(f"第{number // 5}条线路", "红色岁月", name, "讲解") for number, name in enumerate(_place_names(app, size))]
    yield from _imported(app, "routes, by stops", "routes", "线路 主题 途经点 教学内容", rows)


def lessons(app: Intranet, size: int) -> Steps:
    rows = [(f"第{number}课", "何炳坤", f"https://example.org/{number}") for number in range(size)]
    yield from _imported(app, "lessons", "lessons", "课题 主讲 视频网址", rows)


def holidays(app: Intranet, size: int) -> Steps:
    first_day = date(today().year + 2, 1, 1)
    rows = [(first_day + timedelta(days=number), "休", "假日") for number in range(size)]
    yield from _imported(app, "holidays", "days", "日期 休或班 名称", rows, day=first_day.year)


def single_events(app: Intranet, size: int) -> Steps:
    rows = [(f"志愿服务第{number}场", today() + timedelta(days=1 + number % 300), "祠堂") for number in range(size)]
    yield from _imported(app, "single events", "events", "标题 日期 地点", rows)


def meeting_register(app: Intranet, size: int) -> Steps:
    names, first_day = _branch_names(app), date(today().year - 3, 1, 5)
    rows = [
        (branch, first_day + timedelta(days=8 * (number // len(names))), "党课", 20, 18, f"第{number}次学习")
        for number, branch in _numbered_branches(app, size)
    ]
    yield from _imported(app, "a 台账", "meetings_workbook", "单位 日期 类别 应到 实到 标题", rows)


def past_stars(app: Intranet, size: int) -> Steps:
    rows = [(name, "四星", today().year - 5) for name in _place_names(app, size)]
    yield from _imported(app, "past stars", "star_history", "站点名称 星级 年度", rows)


def listed_stations(app: Intranet, size: int) -> Steps:
    names = _place_names(app, size)
    with app.app_context():
        round_ = planned_round("测速", rubric_of(22, account("zhou")), bring_in_judges()[:7], open_places(1))
        advance(reload_round(round_), version=round_.version, by=account("zhou"), at=now())
        db.session.commit()
    yield from _imported(app, "a round's stations", "stations", "名称 评定", [(name, "测速") for name in names])


def projects(app: Intranet, size: int) -> Steps:
    with app.app_context():
        names = [village.name for village in db.session.scalars(villages())]
    rows = [
        (f"第{number}号工程", name, f"{today().year}年12月") for number, name in enumerate(islice(cycle(names), size))
    ]
    yield from _imported(app, "projects", "projects", "项目名称 责任单位 完成时限", rows)


IMPORT_JOBS = {
    "roster": Job(roster, 600),
    "posts": Job(posts, 90),
    "accounts": Job(accounts, 60),
    "units": Job(units, 35),
    "places": Job(places, 35),
    "lecturers": Job(lecturers, 20),
    "routes": Job(routes, 10),
    "lessons": Job(lessons, 20),
    "holidays": Job(holidays, 4),
    "single-events": Job(single_events, 150),
    "register": Job(meeting_register, 1200),
    "past-stars": Job(past_stars, 30),
    "round-stations": Job(listed_stations, 12),
    "projects": Job(projects, 10),
}
