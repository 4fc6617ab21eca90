"""Records that are begun and answered on their pages."""

from tests.meetings.editor.clerk import Clerk


def begun(visitor, text="商量修路。", kind="支部党员大会", login="feng", path="/meetings/new", **more):
    return Clerk(visitor(login), path).tick(kind).press("开始记录", text=text, day="昨天", **more)


def answered(clerk):
    return clerk.choose("place", "祠堂").choose("chair", "温家兴").choose("recorder", "冯月好").press("0 人")
