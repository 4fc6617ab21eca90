"""Lines of 办事 on the desk, for whoever holds a matter, whoever brought it, and the office once it is late."""

from datetime import timedelta

from tests.matters.telling import LINE, accepted, account, answered, done, edit, load, reported, step_url, unit
from xiqiao.core.clock import now, today
from xiqiao.core.text import brief_day
from xiqiao.matters.closing import drop
from xiqiao.matters.joining import join
from xiqiao.matters.models import MatterOrigin
from xiqiao.matters.reports import report_matter


def test_the_holder_has_the_only_one_by_name_and_several_by_number(visitor, in_db):
    matter = in_db(lambda: reported().id)
    title = in_db(lambda: load(matter).title)
    desk = visitor("wen").open("/")
    assert f"待受理：{title}" in desk
    assert f'href="/matters/{matter}"' in desk
    assert title not in visitor("feng").open("/")
    in_db(lambda: reported(text="井盖松了"))
    desk = visitor("wen").open("/")
    assert "办事：2 件在您手上" in desk
    assert "新反映 2 件" in desk


def test_whoever_left_a_phone_alone_is_to_be_called_until_somebody_has(visitor, in_db):
    wen = visitor("wen")
    of_branch = in_db(lambda: done(accepted(reported(), unit("东一")), by="feng").id)
    in_db(lambda: answered(text="没有留电话", phone="").id)
    assert f"请打电话：{LINE}" in wen.open("/")
    assert "请打电话" not in visitor("feng").open("/"), "the village calls, whoever answered"

    def join_one():
        """Of these two the neighbour left a phone."""
        own, other = answered(phone=""), reported(text="井盖松了")
        join(other, own, edit(other))

    in_db(join_one)
    desk = wen.open("/")
    assert "请打电话：2 件事有结果了" in desk
    assert f'href="/matters/{of_branch}"' in desk
    assert "都打过再登记" not in wen.open(f"/matters/{of_branch}")

    def join_another():
        other = reported(phone="13800008888")
        join(other, load(of_branch), edit(other))

    in_db(join_another)
    assert "有2位反映人要打电话，都打过再登记" in wen.open(f"/matters/{of_branch}")
    for key in (of_branch, of_branch + 2):
        wen.fill_in(f"/matters/{key}", step_url(in_db, key), satisfaction="satisfied")
    assert "请打电话" not in wen.open("/")


def test_whoever_left_a_phone_is_called_also_where_nothing_will_be_done(visitor, in_db):
    def given_up():
        matter = accepted(reported())
        drop(matter, "归物业管", edit(matter))
        return matter.id

    key, wen = in_db(given_up), visitor("wen")
    assert f"请打电话：{LINE}" in wen.open("/")
    in_db(lambda: setattr(load(key), "ended_on", today() - timedelta(days=200)))
    assert "请打电话" not in wen.open("/"), "not for ever"
    in_db(lambda: setattr(load(key), "ended_on", today()))
    path = f"/matters/{key}/note"
    wen.fill_in(path, text="打过电话了")
    assert "请打电话" not in wen.open("/")


def test_what_is_late_comes_to_the_office_some_days_after_it_came_to_the_holder(visitor, in_db):
    matter = in_db(lambda: reported().id)

    def due(days):
        load(matter).due_on = today() - timedelta(days=days)

    in_db(lambda: due(1))
    assert "逾期没有办" not in visitor("lin").open("/")
    in_db(lambda: due(30))
    desk = visitor("lin").open("/")
    assert "逾期没有办：" in desk
    assert f"逾期 {brief_day(today() - timedelta(days=30))}" in desk  # so it stands among what is late


def test_whoever_brought_it_is_told_for_a_week_that_nothing_will_be_done(visitor, in_db):
    def given_up():
        by = account("hebo")
        report_matter(unit("东一"), "公交站没有凳子", "", MatterOrigin.ACCOUNT, account=by, by=by, at=now())
        matter = load(1)
        drop(matter, "归物业管", edit(matter))

    in_db(given_up)
    hebo = visitor("hebo")
    assert "没有办理：公交站没有凳子" in hebo.open("/")
    assert "没有办理，请看原因" in hebo.open("/matters")
    in_db(lambda: setattr(load(1), "ended_on", today() - timedelta(days=8)))
    assert "没有办理：" not in hebo.open("/")
