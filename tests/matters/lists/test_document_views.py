"""Pages for the members of a village: notices of decisions, projects, what was done this month."""

import io
import re
from datetime import date
from functools import partial
from types import SimpleNamespace

from openpyxl import load_workbook

from tests.matters.deciding import finished
from tests.matters.telling import LAMP, accepted, begun, done, dropped, plan, planned, rated, reported, switch
from tests.support.cast import account, member, unit
from tests.support.days import ago
from tests.support.helpers import cases
from tests.support.visitor import links_on
from xiqiao.core.clock import now, today
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.paging import paginate
from xiqiao.documents.blocks import text_of
from xiqiao.matters.handling.papers import finished_paper, form_papers, notice_paper, plan_text, publisher
from xiqiao.matters.lists import views
from xiqiao.matters.models import MatterState, Track
from xiqiao.matters.queries import public_decisions


def test_members_can_read_the_decision_notices_of_their_own_village(visitor, in_db):
    decision = in_db(lambda: finished().id)
    in_db(lambda: begun(title="还没有定的事"))
    in_db(lambda: rated(done(accepted(reported(), title="还没有定的事"))))
    hebo = visitor("hebo")
    page = hebo.open("/matters")
    assert "五八科创园改造方案" in page
    assert "还没有定的事" not in page
    hung = hebo.open(f"/matters/{decision}/notices")
    assert hung.words.count("请在公开期内向樵东村或者") == 2
    assert "换好了。" in visitor("wen").open(f"/matters/{decision}/steps/5/notice")
    for login, path in (("wen", "1/steps/4"), ("wen", "2/steps/11"), ("jie", "1/steps/5")):
        visitor(login).open(f"/matters/{path}/notice", status=404)
    visitor("jie").open("/matters/1/form", status=404)
    hebo.open(f"/matters/{decision + 1}/notices", status=404)
    in_db(lambda: setattr(member("何炳坤"), "branch", unit("西一")))
    hebo.open(f"/matters/{decision}/notices", status=404)


def test_members_see_projects_of_their_village_only_once_published(visitor, in_db):
    with in_db:
        plan(planned(), [], is_public=True)
        plan(planned(title="村里提的", at="东一"), [], to="西樵镇", is_public=True)
        hidden = planned(title="不再公示的")
        for is_public in (True, False):
            plan(hidden, [], is_public=is_public)
    page = visitor("hebo").open("/matters")
    assert [title in page for title in ("穗丰市场停车场", "村里提的", "不再公示的")] == [True, True, False]
    for other in ("gu", "axi"):
        in_db(lambda other=other: setattr(account(other), "unit", unit("樵东村")))
        assert "穗丰市场停车场" not in visitor(other).open("/matters"), "no member of the village"
    in_db(lambda: setattr(member("何炳坤"), "branch", unit("西一")))
    assert "穗丰市场停车场" not in visitor("hebo").open("/matters"), "of another village"


def test_monthly_sheet_lists_finished_village_reports_by_their_public_titles(visitor, in_db):
    def finish(title, **more):
        rated(done(accepted(reported(**more), title=title), "换好了，陈大妈知道。"))

    with in_db:
        finish("村口牌坊的路灯")
        finish("祠堂的水管")
        finish("村里的账目", is_direct=True)
        finish("西一的井盖", at="西一")
        finish("")
        done(done(done(planned(at="樵东村"))))
        dropped(accepted(reported(), title="不修的井盖"))
        reported()
        unit("樵东村").phone = "0757-86800000"
        paper = finished_paper(unit("樵东村"), SimpleNamespace(since=today(), until=today()), "")
        assert "还有1件正在办。\n有事请打0757" in text_of(paper.blocks)
        switch(True)
    wen, url = visitor("wen"), f"/matters/done/3/{today().year}/{today().month}"
    assert f'href="{url}"' in wen.open("/matters")
    sheet = wen.open(url)
    for word in ("还有1件正在办", "扫码，或者打0757-86800000", "水管 东一", f"樵东村村民委员会 {day(today())}"):
        assert word in sheet.words, word
    for hidden in ("东一，", "账目", "井盖", "停车场", "陈大妈", LAMP, "祠堂旁边"):
        assert hidden not in sheet, hidden
    assert sheet.html.index("村口牌坊的路灯") < sheet.html.index("水管")
    former = eve(today().replace(day=1))
    sheet = wen.open(f"/matters/done/3/{former.year}/{former.month}")
    assert ("正在办" in sheet, "水管" in sheet) == (False, False), "that was so today"
    assert day(former) in sheet
    assert f'/done/3/{former.year}/{former.month}"' in wen.open("/matters")


def test_decision_list_download_uses_readable_labels(lin):
    rows = list(load_workbook(io.BytesIO(lin.client.get("/matters/decisions.xlsx").data)).active.values)
    assert (rows[1][3], rows[2][3], rows[2][7]) == ("决策主体", "村（社区）", "否")


def test_plan_text_omits_the_title_and_masks_phones():
    matter = SimpleNamespace(title="修桥", text="打13800009999")
    assert plan_text(matter, "修桥") == plan_text(matter, "打") == "打138****9999"


def test_signature_area_has_two_to_four_rows_depending_on_attendance(context):
    matter = begun()
    for present, rows in ((None, 4), (3, 2), (13, 3), (40, 4)):
        matter.steps[0].present = present
        assert ("参会人员签字", "\n\n" * rows) in form_papers(matter)[0].blocks[1].pairs


def test_default_tracks_have_the_expected_holders_deadlines_and_skip_rules(context):
    for track, steps in cases("""
        small       | village 1, village 0 freely, holder 5 freely, holder 1, village 5 explained, village 0
        funded      | village 0, village 10, village 15, village 3, holder 0, village 15
        project     | town 0, town 15, town 10, town 15
        village     | unit 5, unit 5 explained, unit 10, unit 15, unit 3, unit 0
        cooperative | unit 5, village 5, unit 15, unit 3, unit 0
    """):
        rows = (f"{step.level.value} {step.days} {step.skipping.value}" for step in begun(Track(track)).steps)
        assert ", ".join(rows).replace(" no", "") == steps


def test_public_decision_list_includes_cooperatives_and_shows_the_newest_first(context):
    decisions = [begun(Track.COOPERATIVE, at="东二", listed_as="社1"), begun()]
    for days, matter in enumerate(decisions):
        matter.state, matter.ended_on = MatterState.DONE, ago(days)
    assert db.session.scalars(public_decisions(unit("东一"))).all() == decisions


def test_public_notice_that_ended_early_is_printed_with_its_actual_dates(context):
    matter = begun()
    step = matter.steps[4]
    step.since, step.done_on, step.until, step.entered_at = ago(3), ago(2), ago(1), now()
    step.text, step.sentence, step.remark = "方案", "公开栏", "没有"
    _, facts = zip(*form_papers(matter)[4].blocks[1].pairs, strict=True)
    days = f"{day(ago(3))}至{day(ago(2))}"
    assert (facts[0], *facts[2:-1]) == (matter.unit.name, matter.title, days, "方案", "公开栏", "没有")
    assert notice_paper(matter, step).blocks[-1].day == day(ago(3))


def test_printed_decision_form_names_each_kind_of_meeting(context):
    matter = begun()
    for vote, name in cases("""
        village_consultation   | 村“两委”会议
        village_members        | 党员大会
        resolution             | 党员大会
        committee              | 支部委员会会议
        collective             | 集体经济组织成员（代表）大会
        cooperative_households | 户代表会议
    """):
        matter.steps[0].entry = f"voting.{vote}"
        assert f"会议形式：{name}\n参会人员：应到　　人" in form_papers(matter)[0].blocks[1].text


def test_publisher_name_for_the_town_is_the_full_name_of_its_party_committee(context):
    assert publisher(unit("西樵镇")) == "中共西樵镇委员会"


def test_link_of_a_months_closed_matters_keeps_the_month_on_each_page_and_in_the_download(visitor, in_db, monkeypatch):
    with in_db:
        for month, number in ((9, 30), (10, 1), (10, 31), (11, 1)):
            rated(done(accepted(reported(), title=f"路灯{month}-{number}"))).ended_on = date(2026, month, number)
    monkeypatch.setattr(views, "paginate", partial(paginate, size=1))
    chen = visitor("chen")
    (url,) = links_on(chen.open("/town/2026/10"), "/matters?")
    first_page = chen.open(url)
    (next_url,) = (link for link in links_on(first_page, "/matters?") if "number=2" in link)
    pages = first_page, chen.open(next_url)
    assert [re.findall(r"路灯[\d-]+", page.words) for page in pages] == [["路灯10-31"], ["路灯10-1"]]
    (download,) = links_on(first_page, "/matters/list.xlsx")
    sheet = load_workbook(io.BytesIO(chen.client.get(download).data)).active
    assert re.findall(r"路灯[\d-]+", str(list(sheet.values))) == ["路灯10-31", "路灯10-1"]
    assert 'value="上个月某天"' in chen.open("/matters?state=done&since=上个月某天")
