"""Lines of 办事 on the dashboard, for whoever holds a matter, whoever brought it, and the office once it is late."""

from datetime import timedelta

from tests.matters.telling import (
    LINE,
    accepted,
    answered,
    begun,
    done,
    dropped,
    enter,
    joined,
    load,
    objected,
    rated,
    rejected,
    reported,
)
from tests.support import cast
from tests.support.cast import account, unit
from tests.support.days import ago, soon
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import working_days_before
from xiqiao.core.clock import today
from xiqiao.matters.dashboard import closed_matter_items, due_matter_items
from xiqiao.matters.models import Track
from xiqiao.meetings.duties.periods import Period


def test_dashboard_shows_one_pending_matter_by_title_and_several_as_a_count(visitor, in_db, matter):
    wen, title = visitor("wen"), in_db(lambda: load(matter).title)
    dashboard = wen.open("/")
    assert f"待受理：{title}" in dashboard
    assert f'href="/matters/{matter}"' in dashboard
    assert title not in visitor("feng").open("/")
    with in_db:
        reported().due_on = ago(30)
    assert "2 件事项待您办理 新反映 2 件 已逾期 30 天" in wen.open("/").words
    in_db(lambda: rejected(done(accepted(load(matter), unit("东一")))))
    assert "新反映 1 件，不满意 1 件" in wen.open("/")
    assert "/matters?only=own" in wen.open("/")
    in_db(lambda: dropped(load(matter + 1)))
    assert "反映人不满意" in wen.open("/")
    in_db(lambda: objected(load(matter + 1)))
    assert "不满意 2 件" in wen.open("/")
    in_db(lambda: begun(Track.FUNDED, at="西一", listed_as=""))
    assert "没有期限" in visitor("jie").open("/")
    in_db(lambda: reported(is_direct=True))
    assert "待受理：东一" in visitor("zhou").open("/"), "the office holds a direct report"


def test_dashboard_reminds_the_village_to_phone_a_reporter_until_the_answer_is_rated(visitor, in_db):
    wen = visitor("wen")
    of_branch = in_db(lambda: done(accepted(reported(), unit("东一")), by="feng").id)
    in_db(lambda: (answered(phone=""), answered(account=account("hebo"))))
    assert f"请打电话：{LINE}" in wen.open("/")
    assert "请打电话" not in visitor("feng").open("/"), "the village calls, whoever answered"
    in_db(lambda: joined(into=answered(phone=""), matter=reported()))  # the neighbour left a phone
    dashboard = wen.open("/")
    assert "请打电话：2 件事已有结果 反映人还不知道结果" in dashboard.words
    assert 'href="/matters?only=to_call&amp;state=all"' in dashboard
    assert f'href="/matters/{of_branch}"' in wen.open("/matters?only=to_call&state=all")
    assert "都打过再登记" not in wen.open(f"/matters/{of_branch}")
    in_db(lambda: [joined(reported(account=by), load(of_branch)) for by in (None, account("hebo"))])
    assert "有2位反映人要打电话，都打过再登记" in wen.open(f"/matters/{of_branch}")
    for key in (of_branch, of_branch + 3):
        enter(wen, key, satisfaction="satisfied")
    assert "请打电话" not in wen.open("/")


def test_office_dashboard_shows_an_overdue_matter_only_after_a_grace_period(visitor, in_db, matter):
    lin = visitor("lin")
    for days in (0, 1):
        with in_db:
            load(matter).due_on = working_days_before(today(), 2, known_days()) - timedelta(days)
        assert ("逾期未办：" in lin.open("/")) is (days == 1)
    with in_db:
        for number in range(5):
            accepted(reported(), title=f"灯{number}").due_on = ago(30 - number)
    assert "6 件事逾期未办 灯0、灯1、灯2、灯3、灯4等 已逾期 30 天" in lin.open("/").words
    assert "/matters?only=long_late" in lin.open("/")
    assert "逾期未办" not in visitor("wen").open("/")


def test_dropped_matter_stays_on_staff_and_reporter_dashboards_for_a_week(visitor, in_db):
    with in_db:
        matter = accepted(reported())
        joined(reported("公交站没有凳子", account=account("hebo")), matter)
        keys = [dropped(each).id for each in (load(matter.id), reported("井盖松了", account=account("mai")))]
    wen, hebo, mai = visitor("wen"), visitor("hebo"), visitor("mai")
    assert "没有办理，请看原因" in hebo.open("/matters")
    for days in (8, 7):
        with in_db:
            for key in keys:
                load(key).ended_on = load(key).steps_ended_on = ago(days)
        for reader, line in (
            (wen, f"请打电话：{LINE}"),
            (hebo, "未予办理：公交站没有凳子"),
            (mai, "未予办理：井盖松了"),
        ):
            assert (line in reader.open("/")) is (days == 7), line
    in_db(lambda: (answered(account=account("mai")), dropped(reported(account=account("mai")))))
    assert "已答复" in mai.open("/"), "an answer comes first"
    wen.post(f"/matters/{keys[0]}/note", status=409, text="只是记一笔")
    wen.fill_in(f"/matters/{keys[0]}/told", text="打过电话了")
    assert "请打电话" not in wen.open("/")


def test_town_overview_counts_matters_by_due_date_or_closing_date(app):
    with app.test_request_context():
        for days in (-1, 0, 7, 8):
            accepted(reported(), title=f"灯{days}").due_on = soon(days)
        answered().due_on = today()
        items = due_matter_items(cast.person("chen"), "late", "due", action="查看事项")
        assert [(item.title, item.detail, item.url) for item in items] == [
            ("逾期未办：灯-1", "", "/matters?only=late"),
            ("2 件事到期", "灯0、灯7", "/matters?only=due"),
        ]
        month = Period(today(), 1)
        for on in (ago(1), today(), month.until):
            rated(answered(is_direct=True)).ended_on = on
        dropped(reported())
        closed = closed_matter_items(cast.person("chen"), month)
        url = f"/matters?state=done&since={month.since}&until={month.until}&track=small"
        assert [(item.title, item.detail, item.due, item.url) for item in closed] == [
            ("2 件微实事办结", "直接交镇的事项", month.until, url)
        ]
