"""A pasted 组织生活会 with its 议题 and its fix, and a 有 that another record's 没有 does not overrule."""

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import kinds_of, loaded
from tests.readers.scene_joint import begin
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.meetings.proposals.questions import criticism_stamp


def play(stage):
    topics_and_fix(stage)
    standing_yes(stage)


def paste(stage, days_ago, text):
    """Begin a 组织生活会 of 东一, and return the path of its record."""
    with stage.app.app_context():
        values = {"units": [unit("东一").id], "kinds": kinds_of("life_meeting")[0].id}
    return stage.send("feng", "/meetings/new", day=ago(days_ago), text=text, **values).removesuffix("/minutes")


def topics_and_fix(stage):
    """Give one of two offered tasks in other words, answer 议题 with and without the hint, and print the list."""
    words = stage.marked("life", "problem", "sentence", "offer", "task", "subjects", "closed-subjects")
    fixes = (
        f"1. {words['problem']}。由李丽华负责{words['sentence']}，月底前完成。",
        f"2. 由何炳坤负责{words['offer']}，月底前完成。",
    )
    record = paste(stage, 16, "\n".join(fixes))
    feng = Clerk(stage.visitor("feng"), f"{record}/minutes")
    feng.press("交给李丽华").press("交办", text=words["task"]).press("确定议题", value=words["subjects"])
    stage.watch(feng.tree.xpath("//a[starts-with(@href, '/tasks/')]/@href")[0])
    stage.assert_shown("liang", f"{record}/documents/record", "life.subjects")
    for login, tick, is_printed in (
        ("zhou", {}, False),
        ("zhou", {"criticism": "y"}, True),
        ("ji", {"criticism": "y"}, False),
    ):
        printed = stage.visitor(login).post("/meetings/many", act="print", chosen=record.rpartition("/")[2], **tick)
        assert (words["offer"] in printed) is is_printed
    other = paste(stage, 17, "对照检查。")
    stage.press("feng", f"{other}/answers", question="subjects", value=words["closed-subjects"])


def standing_yes(stage):
    """Let 东一 answer 有 in a joint meeting, and the office 没有 in the record of another branch."""
    _, (own, host, _) = begin(stage, "standing-yes", 18, "navy", stage.marker("standing-yes.text"))
    stage.press("feng", f"/meetings/{own}/answers", question="criticism", value="yes")
    with stage.app.app_context():
        stamp = criticism_stamp(loaded(host))
    stage.press("zhou", f"/meetings/{host}/answers", question="criticism", value="no", stamp=stamp)
    assert stage.text_of("standing-yes.text") not in stage.visitor("ji").open(f"/meetings/{host}")
