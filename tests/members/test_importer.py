"""The preview of rosters and of lists of posts, row by row. Whole lists are tested in tests/imports."""

from datetime import date

import pytest
from flask import current_app

from tests.batches import confirmed, rolled_back
from tests.cast import member, one, unit
from tests.imports.staged import open_questions, read_now, staged_rows, taken_in
from tests.members.people import enrol, enter
from tests.members.previews import checked_preview
from tests.organisation.conftest import group_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches import digest_of_rows
from xiqiao.imports.columns import also
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.rereading import read_with_answers
from xiqiao.imports.roll_backs import traces_of
from xiqiao.members.facts import FactKind
from xiqiao.members.import_matches import CREATE, WHETHER_TO_CREATE
from xiqiao.members.import_posts import PostsImporter, read_post
from xiqiao.members.importer import departures_to_enter, standing_reader
from xiqiao.members.models import Fact, Member, Post
from xiqiao.organisation.models import Term

#: A line of a list, and words of its preview.
ROSTER = """所在支部,姓名,性别,出生年月,入党日期,转正日期,手机,人员类别,备注
东一,何炳坤,女,,,,13900000009,, | '手机': ['138****1014', '13900000009']
东一,莫今日,女,1999-01,{today},,,,木工 | '类别': ['', '预备党员']
东一,莫木工,女,1980-01,2005-7-1,2006-7-1,,,木工 | '备注': ['', '木工']
东一,莫木工,女,1980-01,2005-7-1,2006-7-1,,, | 出现了两次
东一,莫年少,女,1990-01-02,2008-1-1,2009-1-1,,, | 入党时不满 18 岁
东一,莫成年,女,1990-01-02,2008-1-2,2009-1-2,,, | '2009-01-02']}}
东一,莫提前,女,1980-01,2005-7-1,2006-6-1,,, | 转正日期早了
东一,莫预备,女,1980-01,2005-7-1,2006-7-1,,预备党员, | 写着预备党员
东一,莫正式,女,1980-01,{today},,,正式党员, | 没有转正日期
东一,莫兄弟（小）,女,,,,,, | {{}}
东一,莫兄弟（大）,女,,,,13900000008,, | '手机': ['无'
东一,莫同名,女,1980-01,,,,, | 有几个同名的人
东一,莫当年,女,1980-01,2005-7-1,2005,,, | 转正日期怎么算
东一,莫来年,女,1980-01,2005-7-1,2099,,, | 没有转正日期，请补上
东一,罗耀祥,男,,2099-1-1,,,, | 在今天以后
东一,莫颠倒,女,1980-01,2005-7-1,2004-7-1,,, | 早于入党日期"""
GROUPS = """所在支部,姓名,党小组,出生年月,人员类别
东一,何炳坤,第一小组,1948-03, | '党小组': ['第二小组', '第一小组']
东一,郭美玲,新小组,, | {{
东二,李丽华,,,已转出 | {{
东一,潘秀珍,,,已去世 | {{
东一,罗耀祥,,,已去世 | """
POSTS = """单位,党小组,姓名,职务,任职日期,依据
东一,,冯月好,书记,2026-12-1,88号 | 温家兴，任职到2026年11月30日
东一,,黄国权,青年委员, | 东一委员'], '任职日期': ['', '2026年3月1日
东一,,郭美玲,委员,{today} | 东一委员
东一,,何炳坤,组长,2026-12-1 | 东一第二小组组长
东一,第九小组,何炳坤,组长,2026-12-1 | 不清楚是哪个党小组
东一,,郭美玲,组长,2026-12-1 | 不清楚是哪个党小组
东二,,谭永福,组长,2026-12-1 | 东二新组组长
西一,,潘秀珍,委员,2026-12-1 | 西一委员
东一,,周外来,委员,2026-12-1 | 名册里没有
东一,,潘秀珍,委员,2026-12-1 | 有 2 个叫这个名字
东二,,谭永福,书记,2026-5-31 | 苏雪梅在这段时间任书记
东二,,苏雪梅,书记,2026-6-1 | 东二书记
东二,,苏雪梅,委员,2026-5-31 | 苏雪梅在这段时间任委员
东二,,谭永福,副书记,2100-1-1 | 在今天以后
东一,,区文杰,副书记,2026-12-1 | 组织关系不在这个支部
东一,第一小组,区文杰,组长,2026-12-1 | 组织关系不在这个支部
东一,,麦小苗,副书记,{today} | 预备党员没有
第一小组,,温家兴,书记,2026-12-1 | 没有“书记”这个职务"""


def test_the_preview_of_a_roster_names_changes_doubts_and_conflicts(context):
    for name in ("莫同名（大）", "莫同名（小）", "莫兄弟（大）", "莫兄弟（小）"):
        enrol(name, short="东一", birth="1980-01")
    batch = checked_preview(ROSTER, "members")
    absent_ids = {row.target_id for row in staged_rows(batch) if row.action is Action.ABSENT}
    assert member("冯月好").id in absent_ids
    assert absent_ids.isdisjoint(member(name).id for name in ("罗耀祥", "莫同名（大）"))
    old_version = member("何炳坤").version
    batch = confirmed(batch)
    assert one(Member, phone="13900000009", sex="female", version=old_version + 1)
    assert one(Fact, member_id=one(Member, name="莫木工", note="木工").id, since=today(), entered_by_name="林素芬")
    rolled_back(batch)
    assert one(Member, phone="13800001014", sex="male", version=old_version + 2)


def test_the_question_about_a_likely_member_names_unknown_dates_in_words(context):
    known = member("何炳坤")
    known.joined = None
    roster = "所在支部,姓名,性别,出生年月\n东一,何炳坤,男,1949-03"
    (question,) = open_questions(taken_in(roster.encode(), "名单.csv", "members"))
    assert question.endswith("出生，不知何时入党）是同一个人吗？")


@pytest.mark.parametrize(
    "title",
    also("监委会委员 社委委员 团委委员 纪委委员 政协委员 团支部委员 共青团委员 工会委员 妇联委员 原委员 候补委员"),
)
def test_members_of_other_bodies_do_not_join_the_committee(title):
    with pytest.raises(ValueError):  # noqa: PT011  # the sentence is that of any unknown choice
        read_post(title)


def test_a_preview_is_outdated_by_a_change_of_what_it_was_compared_with(context):
    for kind, model, column in [
        ("members", Fact, "since"),
        ("posts", Fact, "until"),
        ("posts", Post, "since"),
        ("posts", Term, "began_on"),
    ]:
        digest = digest_of_rows(importers()[kind].sources())
        setattr(one(model, id=1), column, date(2026, 1, 2))
        assert digest_of_rows(importers()[kind].sources()) != digest, (kind, model)


def test_a_yes_or_no_is_read_by_its_header():
    standings = [standing_reader(header)(cell) for header in ("是否预备", "是否转正") for cell in "是否"]
    assert standings == ["probationary", "full", "full", "probationary"]


def test_a_roster_moves_a_member_to_another_group_until_it_is_taken_back(context):
    checked_preview("所在支部,姓名,人员类别\n东一,黄国权,已去世 | ", "members")
    batch = checked_preview(GROUPS, "members")
    read_with_answers(batch, {}, {WHETHER_TO_CREATE: CREATE}, at=now())
    batch = confirmed(read_now(batch))
    enter(member("潘秀珍"), FactKind.DIED, str(today()))
    assert one(Member, name="何炳坤", group_id=unit("第一小组").id)
    former_stay = one(Fact, batch_id=batch.id, unit_id=unit("第二小组").id)
    assert former_stay.basis == one(Fact, id=former_stay.replaces_id).basis
    with current_app.test_request_context():
        assert [step.title for step in departures_to_enter(batch)] == ["登记罗耀祥的变动"]
    rolled_back(batch)
    assert one(Member, name="何炳坤", group_id=unit("第二小组").id)
    assert (member("郭美玲").group_id, unit("新小组").ended_on) == (None, today())


def test_imported_posts_are_handed_out_and_not_taken_back_once_left(context):
    enrol("潘秀珍", short="东一")
    enrol("潘秀珍", short="西一", birth="1975-02")
    group_of(unit("东二"), "新组")
    for kind in ("secretary", "committee_member"):
        span = {"since": date(2026, 1, 1), "until": date(2026, 5, 31)}
        db.session.add(Post(unit=unit("东二"), member=member("苏雪梅"), kind=kind, **span))
    batch = confirmed(checked_preview(POSTS, "posts"))
    assert one(Post, basis="88号").member_id == member("冯月好").id
    assert one(Post, since=today(), batch_id=batch.id).basis, "that of the batch"
    assert one(Post, left_basis="88号").until == date(2026, 11, 30)
    one(Post, kind="committee_member", since=today()).until = today()
    assert PostsImporter().why_not_undo(traces_of(batch)) == ["郭美玲：已经登记免职或撤销任职。"]
    names = {post["name"] for post in PostsImporter().current_records(today(), None)}
    assert ("黄国权" in names, "郭美玲" in names) == (True, False)
    assert date(2026, 12, 1) in [post["since"] for post in PostsImporter().current_records(today(), None)]
