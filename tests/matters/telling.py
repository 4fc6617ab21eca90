"""Matters for tests, prepared by the actions of the product."""

import re
from decimal import Decimal

import pytest
from sqlalchemy import func, select

from tests.support.cast import account, one, person, unit
from tests.support.database import InDatabase
from tests.support.days import ago, soon
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.models import Matter, MatterOrigin, Satisfaction, Track
from xiqiao.matters.projects.actions import plan_project, propose
from xiqiao.matters.projects.rules import project_snapshot
from xiqiao.matters.queries import read_whole
from xiqiao.matters.reports.actions import report_matter
from xiqiao.matters.reports.joining import join
from xiqiao.matters.reports.stations import station_code
from xiqiao.matters.settings import PUBLIC_FORM
from xiqiao.matters.steps import decision_list, next_step
from xiqiao.matters.workflow.accepting import accept
from xiqiao.matters.workflow.actions import Edit, begin_matter, finish_step
from xiqiao.matters.workflow.closing import drop, object_to_dropping, rate, reopen
from xiqiao.matters.workflow.notices import post_notice
from xiqiao.matters.workflow.undo import undo_step
from xiqiao.resources.models import Place
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.models import RuleRow

LAMP = "村口第二盏路灯不亮，晚上看不见路。"


def reported(text=LAMP, at="东一", name="陈大妈", phone="13800009999", place="祠堂旁边", **more):
    """Report a 微实事 as somebody who scanned the code at a station."""
    matter = report_matter(
        unit(at), text=text, place=place, origin=MatterOrigin.STATION, name=name, phone=phone, by=None, at=now(), **more
    )
    return read_whole(matter)


#: What the village writes for everybody else.
LINE = "村口的路灯不亮"


def accepted(matter, to=None, by="wen", title=LINE):
    accept(matter, next_step(matter.steps), to=to, theme="环境", title=title, edit=edit(matter, by))
    return matter


def done(matter, text="换好了。", by="wen", **entered):
    """Finish the next step with a text."""
    finish_step(matter, next_step(matter.steps), text, **entered, edit=edit(matter, by))
    return matter


def answered(**more):
    return done(accepted(reported(**more)))


def dropped(matter):
    drop(matter, "归物业管", edit(matter))
    return read_whole(matter)


def rated(matter, satisfaction=Satisfaction.SATISFIED, by="wen"):
    rate(matter, satisfaction, "又不亮了", edit=edit(matter, by))
    return read_whole(matter)


def begun(track=Track.VILLAGE, at="樵东村", title="五八科创园改造方案", listed_as="村4"):
    listed = next((each for each in decision_list(today()) if each.code == listed_as), None)
    return read_whole(
        begin_matter(
            track,
            unit(at),
            title=title,
            text="旧厂房改造成科创园。",
            origin=MatterOrigin.CADRES,
            decision=listed,
            by=account("wen"),
            at=now(),
        )
    )


def load(matter_id):
    return read_whole(db.session.get_one(Matter, matter_id))


def chosen(title="穗丰市场停车场", at="西樵镇"):
    """Return a project on the list, for which nobody is responsible yet."""
    return done(begun(Track.PROJECT, at=at, title=title, listed_as=""), "群众反映集中。", by="lin")


def planned(milestones=((30, "完成设计"), (90, "完工验收")), to="樵东村", **more):
    """Return a project with milestones, each that many days from today."""
    project = chosen(**more)
    until = [(soon(days), name) for days, name in milestones]
    plan(project, until, reason="就近", to=to, planned=Decimal(250_000), goal="新增 80 个车位")
    return read_whole(project)


def proposed(report):
    """Propose the report as a project, and return that."""
    report = load(report.id)
    return load(propose(report, "整条路一起改", title="整条路的改造", edit=edit(report)).id)


def finished(project):
    """List, plan and finish a candidate."""
    plan(done(load(project.id), "列入", by="lin"), [], reason="")
    return done(done(load(project.id), ""), "修好了。", by="lin", satisfaction=Satisfaction.SATISFIED)


def step_url(in_db, key):
    """Return the URL of the next step."""
    step = in_db(lambda: next_step(load(key).steps).id)
    return f"/matters/{key}/steps/{step}"


def enter(person, key, **fields):
    """Send the form of the next step."""
    return person.fill_in(f"/matters/{key}", step_url(InDatabase(person.app), key), **fields)


def edit(matter, by="wen"):
    """Return the edit of somebody who has just opened the page of the matter. `by` None: a villager."""
    return Edit(by and person(by), now(), matter.version)


def refusal(act, *arguments, **keywords):
    with pytest.raises(RuleBroken) as error:
        act(*arguments, **keywords)
    return error.value.sentence


def unfolded(page):
    """Return the page without its folded parts."""
    return re.sub(r"<details(?! open).*?</details>", "", page.html, flags=re.DOTALL)


def rejected(matter):
    return rated(matter, Satisfaction.DISSATISFIED, None)


def joined(matter, into):
    join(matter, into, edit(matter))
    return read_whole(matter)


def objected(matter):
    object_to_dropping(matter, matter, "还是要办", edit(matter, None))
    return read_whole(matter)


def taken_up_again(matter):
    reopen(matter, "还是要办", edit(matter))
    return read_whole(matter)


def plan(project, milestones, last=90, reason="雨季", to="樵东村", **facts):
    """Plan a project as the office. It ends `last` days from today."""
    facts = {"starts_on": today(), "ends_on": soon(last), **facts}
    plan_project(project, unit(to), facts, milestones, reason=reason, edit=edit(project, "lin"))


def switch(is_on):
    """Open or close the public form."""
    lin = account("lin")
    seen = db.session.scalar(select(func.max(RuleRow.id))) or 0
    change_rule(PUBLIC_FORM, is_on, today(), source="镇办会议", reason="试运行", version=seen, by=lin, at=now())


def code_of(name="东一经济社党群服务站"):
    return station_code(one(Place, name=name))


def receipt_url(matter):
    return f"/m/{matter.report.receipt}"


def funded(days_ago=0):
    """Return a 民生微实事 whose next step is its notice."""
    matter = begun(Track.FUNDED)
    for _ in range(3):
        done(matter, on=ago(days_ago))
    return matter


def posted(matter, text="拟修文化楼", days_ago=0):
    """Post the notice that is the next step."""
    post_notice(matter, next_step(matter.steps), text=text, place="公开栏", on=ago(days_ago), edit=edit(matter))
    return read_whole(matter)


def undone(matter, name="", by="wen"):
    """Undo the last step, or the one with this name."""
    step_id = next(step.id for step in matter.steps if step.name == name) if name else None
    undo_step(matter, "日期写错了", step_id, edit=edit(matter, by))
    return read_whole(matter)


def snapshot_today(project):
    return project_snapshot(project, today(), today())
