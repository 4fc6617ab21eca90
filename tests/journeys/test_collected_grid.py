"""The office pastes the five 统一核查项 of the demo's table for a hundred stations."""

from sqlalchemy import func, select

from tests.appraisal.rounds.helpers import judge_account, office
from tests.appraisal.short import PANEL
from tests.support.cast import unit
from xiqiao.appraisal.new_round.actions import begin_round
from xiqiao.appraisal.rounds.planning import new_round
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.sheets.models import SharedMark, SharedOrigin
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.demo.round_maker import make_rubric
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind

HEADERS = ("站点", "联系户", "值守", "走访", *("满意", "基本满意", "不满意") * 2)
#: Choice for a column, by its position. A survey takes the two columns after its first.
CHOICES = {
    1: "党员联系户（次数）",
    2: "开放与值守（次数）",
    3: "老党员与困难群众走访（次数）",
    4: "满意度（连着的 3 列：满意、基本满意、不满意的人数）",
    7: "知晓率（连着的 3 列：满意、基本满意、不满意的人数）",
}


def begin_hundred():
    """Begin a round of a hundred stations, and return their names."""
    kind, village = PlaceKind.SERVICE_STATION, unit("东一")
    names = [f"樵乐{number}经济社党群服务站" for number in range(100)]
    places = [add_resource(Place(name=name, kind=kind, unit=village), by=None) for name in names]
    year = today().year
    round_ = new_round(Category.STATION, year, "星级评定")
    round_.rubric = make_rubric(Category.STATION, **office())
    round_.is_short = True
    round_.since, round_.until = today().replace(month=1, day=1), today().replace(month=12, day=31)
    begin_round(round_, places=places, accounts=[*map(judge_account, PANEL)], guests=(), **office())
    db.session.commit()
    return names


def test_office_pastes_five_collected_items_for_a_hundred_stations(walker, house):
    with house.app.app_context():
        names = begin_hundred()
    rows = [(name, n % 6, n % 3, n % 9, 8 - n % 4, n % 4, 2, 9, 1, 0) for n, name in enumerate(names)]

    lin = walker("lin").open("/rounds/1/collecting")
    lin.follow("各站一起录入")
    lin.arrives("党建办录入")
    lin.page.locator("#pasted").fill("\n".join("\t".join(map(str, row)) for row in (HEADERS, *rows)))
    lin.press("核对")
    lin.sees("对上 100 个站点")
    for position, label in CHOICES.items():
        lin.page.locator(f"#column-{position}").select_option(label=label)
    lin.press("重新核对")
    lin.sees("500 格有改动")
    lin.look("checked")
    assert not lin.scrolls_sideways()
    lin.fill("另一位采集人", "周小敏")
    lin.press("保存")
    lin.sees("已保存 500 格")
    with house.app.app_context():
        assert db.session.scalar(select(func.count()).where(SharedMark.origin == SharedOrigin.COLLECTED)) == 500
