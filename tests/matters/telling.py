"""Matters for tests, told in the actions that everybody uses."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest

from tests.cast import account, unit
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.accepting import accept
from xiqiao.matters.actions import Edit, begin_matter, finish_step
from xiqiao.matters.closing import drop, rate
from xiqiao.matters.models import Matter, MatterOrigin, Satisfaction, Track
from xiqiao.matters.project_changes import plan_project
from xiqiao.matters.queries import read_whole
from xiqiao.matters.reports import report_matter
from xiqiao.matters.steps import decision_list, next_step

LAMP = "村口第二盏路灯不亮，晚上看不见路。"


def reported(text=LAMP, at="东一", name="陈大妈", phone="13800009999", place="祠堂旁边", **more):
    """Report a 微实事 as somebody who scanned the code at a station."""
    matter = report_matter(
        unit(at), text=text, place=place, origin=MatterOrigin.STATION, name=name, phone=phone, by=None, at=now(), **more
    )
    return read_whole(matter)


#: What the village writes for everybody else.
LINE = "村口的路灯不亮"


def accepted(matter, to=None, by="wen", title=LINE, **more):
    step = next_step(matter.steps)
    accept(matter, step, to=to, theme="环境", title=title, **more, edit=edit(matter, by))
    return matter


def done(matter, text="换好了。", by="wen", **entered):
    """Finish the next step with a text."""
    step = next_step(matter.steps)
    finish_step(matter, step, text, **entered, edit=edit(matter, by))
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
    until = [(today() + timedelta(days=days), name) for days, name in milestones]
    facts = {
        "starts_on": today(),
        "ends_on": today() + timedelta(days=100),
        "planned": Decimal(250_000),
        "goal": "新增 80 个车位",
    }
    plan_project(project, unit(to), facts, until, reason="就近", edit=edit(project, "lin"))
    return read_whole(project)


def step_url(in_db, key):
    """Return the address of the next step."""
    step = in_db(lambda: next_step(load(key).steps).id)
    return f"/matters/{key}/steps/{step}"


def enter(person, key, **fields):
    """Send the form of the next step."""
    with person.app.app_context():
        step = next_step(load(key).steps).id
    return person.fill_in(f"/matters/{key}", f"/matters/{key}/steps/{step}", **fields)


def ago(days):
    return today() - timedelta(days=days)


def edit(matter, by="wen"):
    """Return the edit of somebody who has just opened the page of the matter. `by` None: a villager."""
    return Edit(by and account(by), now(), matter.version)


def refusal(act, *arguments, **keywords):
    with pytest.raises(RuleBroken) as error:
        act(*arguments, **keywords)
    return error.value.sentence


def unfolded(page):
    """Return the page without its folded parts."""
    return re.sub(r"<details(?! open).*?</details>", "", page.html, flags=re.DOTALL)
