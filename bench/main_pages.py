"""The pages of the three main jobs, in a small and a large case: `python -m bench.main_pages [FOLDER]`.

Each case runs in a copy of a township. FOLDER is the instance of one that is there already, and stays as it is.
"""

import sys
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import timedelta
from functools import partial
from pathlib import Path
from statistics import median

from sqlalchemy import func, select, update

from bench.bulk_jobs import move_members, published_event
from bench.data import installation
from bench.engines import copied
from bench.rounds import Size, bring_in_judges, hold, open_places
from bench.steps import posting, signed_in
from bench.township import COUNTS, ROUNDS, Cost
from tests.meetings.helpers import started
from tests.support.cast import unit
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.appraisal.models import Station
from xiqiao.core.app import Intranet
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.meetings.models import MINUTES
from xiqiao.members.models import PRESENT, Member
from xiqiao.resources.models import Place, PlaceKind

INDICATORS, JUDGES = 22, 5


def branch_pages(app: Intranet, size: int) -> Iterator[Cost]:
    """Yield the clerk's pages in a branch of that many members, each of whom speaks, is graded and replies."""
    with app.app_context():
        branch_id = unit("东一").id
        present = select(Member.id, Member.name).where(Member.standing.in_(PRESENT))
        own_ids = db.session.scalars(present.filter_by(branch_id=branch_id)).all()
        members = dict(db.session.execute(present.order_by(Member.branch_id != branch_id, Member.id).limit(size)).all())
        move_members([key for key in own_ids if key not in members], unit("东二").id)
        move_members([*members], branch_id)
        names = [*members.values()]
        meeting = started(kinds=("life_meeting", "member_review"), headings=[MINUTES])
        meeting.sitting.items[0].text = _minutes(names)
        path = f"/meetings/{meeting.id}"
        db.session.commit()
    clerk = signed_in(app, "feng")
    yield Cost("the editor", partial(clerk.client.get, f"{path}/minutes"))
    yield Cost("民主评议", partial(clerk.client.get, f"{path}/assessments"))
    event_path, _ = published_event(clerk, branch_id, today() + timedelta(days=20))
    chain = "\n".join(f"{number}. {name}{' 请假' * (number % 7 == 0)}" for number, name in enumerate(names, 1))
    yield Cost("核对接龙", posting(clerk, f"{event_path}/chain", 200, text=chain))


def _minutes(names: list[str]) -> str:
    chair, recorder, *others, absentee = names
    return "\n".join(
        [
            f"主持人：{chair}　记录人：{recorder}",
            f"{absentee}因病请假，其余党员到会。",
            *(f"{name}：今年参加学习不够主动，联系群众不多，明年改进。" for name in others),
            f"民主评议：{chair}、{others[0]}评为优秀，其余党员合格。",
            f"问题：学习不经常。整改措施：每月集中学习一次。责任人：{chair}。",
        ]
    )


def round_pages(app: Intranet, size: int) -> Iterator[Cost]:
    """Yield the pages of a round in a town of that many stations."""
    with app.app_context():
        db.session.execute(update(Place).filter_by(kind=PlaceKind.SERVICE_STATION).values(kind=PlaceKind.OTHER))
        judges, places = bring_in_judges()[:JUDGES], open_places(size)
        last_station = select(func.max(Station.id))
        hold(Size("已结束", size, INDICATORS), judges, places)
        closed_id = db.session.scalar(last_station)
        hold(Size("正在评分", size, INDICATORS, drafts=1), judges, places)
        open_id, login = db.session.scalar(last_station), judges[0].login
        db.session.commit()
    office = signed_in(app).client
    yield Cost("发起评定", partial(office.get, "/rounds/short/examples/station"))
    yield Cost("a judge's sheet", partial(signed_in(app, login).client.get, f"/sheets/{open_id}"))
    yield Cost("反馈单", partial(office.get, f"/stations/{closed_id}/star"))


def _measure(app: Intranet, row: Cost, size: int) -> None:
    with app.app_context():
        engine = db.engine
    length = len(row.ask().data)
    for _ in range(ROUNDS):
        row.time()
    for _ in range(COUNTS):
        row.count(engine)
    print(f"{size:5}{min(row.times):8.1f}{median(row.calls):9}{median(row.sql):5}{length // 1000:6}  {row.name}")


def main(folder: str = "") -> None:
    with ExitStack() as stack:
        if not folder:
            township = installation(1, is_filled=False)
            stack.callback(drop, township)
        print(f"{'size':>5}{'CPU ms':>8}{'calls':>9}{'SQL':>5}{'KB':>6}")
        for pages, size in ((branch_pages, 5), (branch_pages, 80), (round_pages, 10), (round_pages, 300)):
            settings = copied(Path(folder) if folder else township.instance)
            stack.callback(drop, settings)
            app = create_app(settings)
            app.extensions["is_demo"] = False  # a real installation has no sign-in shortcuts
            for row in pages(app, size):
                _measure(app, row, size)


if __name__ == "__main__":
    main(*sys.argv[1:2])
