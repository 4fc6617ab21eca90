"""A village whose one clerk, 苏凤仪, records for all its branches."""

from datetime import date
from io import BytesIO

from tests.files.samples import photograph
from tests.meetings.editor.clerk import Clerk
from tests.members.people import appoint, enrol
from tests.support.cast import member, unit
from tests.support.once import stored_once
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.demo.township import Character, open_cast_account
from xiqiao.members.models import PostKind
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind

VILLAGE = "榕湾村"
BRANCHES = [f"{VILLAGE}第{number}党支部" for number in "一二三四五六"]
SURNAMES = "谭简霍罗区邵"
NAMES = ("伟明", "秀英", "桂芳", "建新", "玉珍", "俊杰", "少芬")
SIGN = "都对，没有表决和批评意见，打印送签"


def open_account(login, name, short, role=Role.RECORDER):
    return open_cast_account(Character(login, name, "", role, short, short), {short: unit(short)}, now())


def add_branch(index):
    """Add a branch of seven members with a committee."""
    name = BRANCHES[index]
    create_unit(UnitKind.COOPERATIVE_BRANCH, name, name, unit(VILLAGE), enabled_on=date(2026, 10, 1))
    members = [enrol(SURNAMES[index] + given, short=name) for given in NAMES]
    posts = PostKind.SECRETARY, PostKind.ORGANISATION_OFFICER, PostKind.PUBLICITY_OFFICER
    for person, post in zip(members, posts, strict=False):
        appoint(person, post, short=name)
    db.session.commit()


@stored_once
def build_village(count=3):
    create_unit(UnitKind.VILLAGE, f"{VILLAGE}党委", VILLAGE, unit("西樵镇"))
    for index in range(count):
        add_branch(index)
    open_account("su", "苏凤仪", VILLAGE)
    db.session.commit()


def open_secretarys_account(index):
    name = SURNAMES[index] + NAMES[0]
    open_account("secretary", name, BRANCHES[index], Role.SECRETARY).member_id = member(name).id
    db.session.commit()


def joint_minutes(count=3, *, absent="谭玉珍（外出务工）、霍少芬（生病）", present=None, more=""):
    expected = count * len(NAMES)
    return (
        "榕湾村12月主题党日活动记录\n时间：2026年12月5日 19:30-21:00\n地点：村党群服务中心\n"
        f"主持人：谭伟明 记录人：苏凤仪\n参加人员：各党支部全体党员，应到{expected}人，实到{present or expected - 2}人\n"
        f"请假：{absent}\n一、重温入党誓词，交纳党费。\n二、学习村规民约修订稿。\n{more}"
    )


def begin_jointly(visitor, text, *, count=3, kind="主题党日", colours=("red", "green")):
    """Go from the dashboard to the joint page. The choice of files counts as a press."""
    clerk = Clerk(visitor("su"), "/").press("记录会议").paste(text)
    clerk.clicks += 2
    clerk.tick(str(count), kind)
    files = [(BytesIO(photograph(colour)), f"{colour}.jpg") for colour in colours]
    return clerk.press("开始记录，图片是现场照片", file=files)
