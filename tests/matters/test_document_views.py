"""Pages for the members of a village: notices of decisions, projects, what was done this month."""

from types import SimpleNamespace

from tests.cast import account, member, unit
from tests.matters.deciding import finished
from tests.matters.telling import LAMP, accepted, begun, done, dropped, plan, planned, rated, reported, switch
from xiqiao.core.clock import today
from xiqiao.core.dates import eve
from xiqiao.matters.village_papers import finished_paper


def test_members_read_the_notices_of_what_their_village_has_decided(visitor, in_db):
    decision = in_db(lambda: finished().id)
    in_db(lambda: begun(title="还没有定的事"))
    in_db(lambda: rated(done(accepted(reported(), title="还没有定的事"))))
    hebo = visitor("hebo")
    page = hebo.open("/matters")
    assert "五八科创园改造方案" in page
    assert "还没有定的事" not in page
    hung = hebo.open(f"/matters/{decision}/notices")
    assert "换好了。" in hung
    assert hung.html.count("公开时间") == 2
    assert "换好了。" in visitor("wen").open(f"/matters/{decision}/steps/5/notice")
    visitor("wen").open(f"/matters/{decision}/steps/4/notice", status=404)
    hebo.open(f"/matters/{decision + 1}/notices", status=404)
    in_db(lambda: setattr(member("何炳坤"), "branch", unit("西一")))
    assert "五八科创园改造方案" not in hebo.open("/matters")
    hebo.open(f"/matters/{decision}/notices", status=404)


def test_members_read_of_projects_once_they_were_made_public(visitor, in_db):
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


def test_the_sheet_of_a_month_lists_the_finished_reports_of_the_village_by_their_public_titles(visitor, in_db):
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
        switch(True)
        reported()
        unit("樵东村").phone = "0757-86800000"
        assert "还有1件" in str(finished_paper(unit("樵东村"), SimpleNamespace(since=today(), until=today()), ""))
    wen, address = visitor("wen"), f"/matters/done/3/{today().year}/{today().month}"
    assert f'href="{address}"' in wen.open("/matters")
    sheet = wen.open(address)
    for word in ("还有1件正在办", "扫码，或者打0757-86800000", "樵东村村民委员会"):
        assert word in sheet, word
    for hidden in ("东一，", "账目", "井盖", "停车场", "陈大妈", LAMP, "祠堂旁边"):
        assert hidden not in sheet, hidden
    assert sheet.html.index("村口牌坊的路灯") < sheet.html.index("水管")
    former = eve(today().replace(day=1))
    sheet = wen.open(f"/matters/done/3/{former.year}/{former.month}")
    assert ("正在办" in sheet, "水管" in sheet) == (False, False), "that was so today"
