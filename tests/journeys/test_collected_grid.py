"""The office pastes the five 统一核查项 of the demo's table for a hundred stations."""

from playwright.sync_api import expect
from sqlalchemy import func, select

from tests.appraisal.office_figures.helpers import GRID
from tests.appraisal.rounds.helpers import judge_account, office
from tests.appraisal.short import PANEL
from tests.journeys.browser_user import PHONE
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

HEADERS = ("站点", "联系户", "值守", "走访", "满意", "基本满意", "不满意", "知道", "不知道")
#: Choice for a column, by its position. A survey takes the two columns after its first.
CHOICES = {
    1: "党员联系户（次数）",
    2: "开放与值守（次数）",
    3: "老党员与困难群众走访（次数）",
    4: "满意度（连着的 3 列：满意、基本满意、不满意的人数）",
    7: "知晓率（连着的 2 列：知道、不知道的人数）",
}


def begin_with(count):
    """Begin a round of so many stations, and return their names."""
    kind, village = PlaceKind.SERVICE_STATION, unit("东一")
    names = [f"樵乐{number}经济社党群服务站" for number in range(count)]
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
        names = begin_with(100)
    rows = [(name, n % 6, n % 3, n % 9, 8 - n % 4, n % 4, 2, 9, 1) for n, name in enumerate(names)]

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


def test_choice_renews_its_effect_in_place_and_stores_nothing(walker, house):
    with house.app.app_context():
        first, second = begin_with(2)
    lin = walker("lin", size=PHONE).open(GRID)
    lin.page.locator("#pasted").fill(f"站点\t甲\t乙\t丙\t值守\n{first}\t1\t1\t1\t0\n{second}\t1\t1\t1\t2")
    lin.press("核对")
    lin.sees("对上 2 个站点")
    choice, effect = lin.page.locator("#column-4"), lin.page.locator("#effect-4")
    choice.evaluate("choice => choice.scrollIntoView()")
    top = choice.bounding_box()["y"]
    choice.select_option(label="开放与值守（次数）")
    expect(effect).to_contain_text(f"{second} 2 → 2 次，得 4 分")
    choice.select_option(label="开放与值守（得分，折成次数）")
    expect(effect).to_contain_text(f"{second} 2 → 1 次，得 2 分")
    assert (choice.bounding_box()["y"], lin.page.evaluate("scrollY > 0")) == (top, True)
    lin.step("effect")
    with lin.without_network():
        choice.select_option(label="开放与值守（次数）")
        lin.waits_until_idle()
        expect(effect).to_have_text("正在计算，没有显示的请点“重新核对”。")
    assert house.ask(select(SharedMark.id).where(SharedMark.origin == SharedOrigin.COLLECTED)) == []
