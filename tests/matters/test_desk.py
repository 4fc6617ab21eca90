"""Lines of 办事 on the desk, for whoever holds a matter, whoever brought it, and the office once it is late."""

import pytest

from tests.matters.telling import (
    LINE,
    accepted,
    account,
    ago,
    answered,
    begun,
    done,
    dropped,
    enter,
    load,
    reported,
    unit,
)
from tests.matters.test_figures import joined, rejected
from xiqiao.core.text import brief_day
from xiqiao.matters.models import Track


def test_the_holder_has_the_only_one_by_name_and_several_by_number(visitor, in_db):
    matter = in_db(lambda: reported().id)
    title = in_db(lambda: load(matter).title)
    desk = visitor("wen").open("/")
    assert f"待受理：{title}" in desk
    assert f'href="/matters/{matter}"' in desk
    assert title not in visitor("feng").open("/")
    in_db(lambda: reported())
    desk = visitor("wen").open("/")
    assert "办事：2 件在您手上 新反映 2 件" in desk.words
    in_db(lambda: rejected(done(accepted(load(matter), unit("东一")))))
    assert "新反映 1 件，不满意 1 件" in visitor("wen").open("/")
    in_db(lambda: dropped(load(matter + 1)))
    assert "反映人不满意" in visitor("wen").open("/")
    in_db(lambda: begun(Track.FUNDED, at="西一", listed_as=""))
    assert "没有期限" in visitor("jie").open("/")


def test_whoever_left_a_phone_alone_is_to_be_called_until_somebody_has(visitor, in_db):
    wen = visitor("wen")
    of_branch = in_db(lambda: done(accepted(reported(), unit("东一")), by="feng").id)
    in_db(lambda: answered(phone="").id)
    assert f"请打电话：{LINE}" in wen.open("/")
    assert "请打电话" not in visitor("feng").open("/"), "the village calls, whoever answered"
    in_db(lambda: joined(into=answered(phone=""), matter=reported()))  # the neighbour left a phone
    desk = wen.open("/")
    assert f"请打电话：2 件事有结果了 先打这一件：{LINE}" in desk.words
    assert f'href="/matters/{of_branch}"' in desk
    assert "都打过再登记" not in wen.open(f"/matters/{of_branch}")
    in_db(lambda: [joined(reported(account=by), load(of_branch)) for by in (None, account("hebo"))])
    assert "有2位反映人要打电话，都打过再登记" in wen.open(f"/matters/{of_branch}")
    for key in (of_branch, of_branch + 2):
        enter(wen, key, satisfaction="satisfied")
    assert "请打电话" not in wen.open("/")


def test_whoever_left_a_phone_is_called_for_a_week_where_nothing_will_be_done(visitor, in_db):
    key, wen = in_db(lambda: dropped(accepted(reported())).id), visitor("wen")
    in_db(reported)
    for days in (8, 7):
        with in_db:
            load(key).ended_on = ago(days)
        assert (f"请打电话：{LINE}" in wen.open("/")) is (days == 7)
    wen.fill_in(f"/matters/{key}/note", text="打过电话了")
    assert "请打电话" not in wen.open("/")


def test_what_is_late_comes_to_the_office_some_days_after_it_came_to_the_holder(visitor, in_db):
    matter = in_db(lambda: reported().id)

    def due(days):
        load(matter).due_on = ago(days)

    in_db(lambda: due(1))
    assert "逾期没有办" not in visitor("lin").open("/")
    in_db(lambda: due(30))
    desk = visitor("lin").open("/")
    assert "逾期没有办：" in desk
    assert f"逾期 {brief_day(ago(30))}" in desk  # so it stands among what is late
    with in_db:
        for number in range(5):
            accepted(reported(), title=f"灯{number}").due_on = ago(40 - number)
    assert "6 件事逾期没有办 灯0、灯1、灯2、灯3、灯4等" in visitor("lin").open("/").words


@pytest.mark.parametrize("is_joined", [False, True])
def test_whoever_brought_it_is_told_for_a_week_that_nothing_will_be_done(visitor, in_db, is_joined):
    with in_db:
        matter = reported("公交站没有凳子", account=account("hebo"))
        key = dropped(load(joined(matter, reported()).joined_to_id) if is_joined else matter).id
    hebo = visitor("hebo")
    assert "没有办理，请看原因" in hebo.open("/matters")
    for days in (8, 7):
        with in_db:
            load(key).ended_on = ago(days)
        assert ("没有办理：公交站没有凳子" in hebo.open("/")) is (days == 7)
