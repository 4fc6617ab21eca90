"""The office gives a line its role, and a hundred stations their figure with one paste."""

from sqlalchemy import select

from tests.appraisal.office_figures.helpers import PARTS
from tests.appraisal.rounds.helpers import judge_account
from tests.appraisal.short import PANEL, file_of
from tests.support.cast import unit
from xiqiao.core.db import db
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind


def test_office_enters_figures_for_a_hundred_stations_with_one_paste(walker, house, tmp_path):
    with house.app.app_context():
        for login in PANEL:
            judge_account(login)
        kind = PlaceKind.SERVICE_STATION
        names = list(db.session.scalars(select(Place.name).filter_by(kind=kind)))
        for number in range(len(names), 100):
            names.append(f"樵乐{number}")
            add_resource(Place(name=f"樵乐{number}经济社党群服务站", kind=kind, unit=unit("东一")), by=None)
        db.session.commit()
    content, file_name = file_of(*(row[:4] for row in PARTS))
    (tmp_path / file_name).write_bytes(content.getvalue())

    lin = walker("lin").open("/rounds/new")
    lin.page.locator("#file").set_input_files(tmp_path / file_name)
    lin.page.get_by_label("怎样计分：季度考核").select_option(label="党建办录入")
    lin.waits_for(lin.page.locator("#line-2").get_by_text("评委不打"))
    for heading in ("#places", "#judges"):
        lin.page.locator(f"{heading} button").click()
        lin.waits_for(lin.page.locator(f"{heading} ~ [data-of] input:checked + label").first)
    for level, threshold in ((5, "90"), (4, "80"), (3, "70")):
        lin.page.locator(f"#threshold_{level}").fill(threshold)
    lin.page.locator("#quota_5").fill("30%")
    for label, figure in (("加分上限", "10"), ("减分上限", "20"), ("总分上限", "不限"), ("最少评委数", "3")):
        lin.fill(label, figure)
    lin.page.get_by_text("全部评委平均", exact=True).click()
    lin.sees("100 个站点的 30% 是 30 个，小数舍去")
    lin.sees("五星：90 分以上，名额为参评站点的 30%（即 30 个")
    lin.sees("不给下一级使用")
    lin.step("roles")
    lin.press("开始评分")

    lin.page.locator(".buttons > a", has_text="党建办录入").click()
    lin.arrives("党建办录入")
    lin.page.locator("#pasted").fill("\n".join(f"{name}\t{60 + number * 0.4:.1f}" for number, name in enumerate(names)))
    lin.press("核对")
    lin.sees("对上 100 个站点")
    lin.step("checked")
    lin.press("保存")
    lin.sees("已保存 100 格")
    lin.sees_not("还没有录入")
